# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m lint [--tidy [BASE]] [--self-test]`: every rule; the last line is `N passed, N failed`."""

import argparse
import sys
import unittest

from . import effects, examples, formatting, gotchas, layers, sources, texts, translations

# (name, what it demands, rule)
RULES = (
    ("top-level", "the rooms and their few companions, nothing else", layers.top_level),
    ("includes", "includes run one way, from the root of the repository", layers.includes),
    ("links", "libraries link what they may include", layers.links),
    ("listed", "every C++ file is built", layers.listed),
    ("sizes", "no file above 600 lines", texts.sizes),
    ("licences", "two SPDX lines at the top of every source", texts.licences),
    ("marks", "no mark of unfinished work without its issue", texts.marks),
    ("registries", "no host name of a package registry", texts.registries),
    ("machine-paths", "no path of one machine", texts.machine_paths),
    ("reloads", "the parts of a service follow a reload", texts.reloads),
    ("skips", "a skipped test says why", texts.skips),
    ("waits", "tests wait for conditions, not for time", texts.waits),
    ("borrowed", "what a call returned is kept before it is referred to", texts.borrowed),
    ("headers", "#pragma once, no using namespace", texts.headers),
    ("names", "a class name stands for one class", layers.names),
    ("registered", "every test class is registered", texts.registered),
    ("python", "Python parses", texts.python),
    ("effects", "tests that are named for configuration keys exist", effects.effects),
    ("gotchas", "tests that are named for mended defects exist", gotchas.gotchas),
    ("document-links", "links in documents lead somewhere", texts.document_links),
    ("papers", "what is cited is in the repository", texts.papers),
    ("translations", "every text of the console in every language, finished", translations.translations),
    ("service-words", "what the service says of plans in every language", translations.service_words),
    ("scripts", "bash reads every script", formatting.scripts),
    ("format", "clang-format has nothing to change", formatting.formats),
)


def main() -> int:
    parser = argparse.ArgumentParser(prog="lint", description="Checks the sources without building them.")
    parser.add_argument("--tidy", nargs="?", const="HEAD", metavar="BASE", help="also clang-tidy on files changed since BASE")
    parser.add_argument("--self-test", action="store_true", help="also check that each rule catches its bad examples")
    chosen = parser.parse_args()
    found = sources.repository()
    rules = list(RULES)
    if chosen.tidy:
        rules.append(("tidy", "clang-tidy has nothing to say", lambda files: formatting.tidy(files, chosen.tidy)))
    passed = failed = 0
    if not formatting.formatter():
        print(f"format: left out, needs clang-format {formatting.FORMAT_VERSION}")
        rules = [row for row in rules if row[0] != "format"]
    for name, demand, rule in rules:
        problems = rule(found)
        for problem in problems:
            print(f"{problem}  [{name}: {demand}]")
        failed += bool(problems)
        passed += not problems
    if chosen.self_test:
        result = unittest.TextTestRunner(stream=sys.stdout, verbosity=0).run(
            unittest.defaultTestLoader.loadTestsFromModule(examples))
        bad = len(result.failures) + len(result.errors)
        passed += result.testsRun - bad
        failed += bad
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
