# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m lint [--tidy] [--self-test]`: every rule; the last line is `N passed, N failed`."""

import argparse
import os
import sys
import unittest

from . import (benchexamples, checkerexamples, checkers, effects, examples, formatting, gotchas, javascript, layers, mutationexamples,
               newfiles, runnerexamples, sources, texts, tidy, translations)


def on_new_files(rule):
    return lambda found: rule(newfiles.new_files(found))


# (name, what it demands, rule)
RULES = (
    ("top-level", "only the known directories and files", layers.top_level),
    ("includes", "includes run one way, from the root of the repository", layers.includes),
    ("model-order", "includes within model/ run one way", layers.model_order),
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
    ("test-helpers", "tests wait and click through the shared functions", texts.test_helpers),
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
    ("verdict-words", "every text of an assessment in every language", translations.verdict_words),
    ("messages", "no code decides by the text of a message", texts.message_matches),
    ("scripts", "bash reads every script", formatting.scripts),
    ("format", "clang-format has nothing to change", formatting.formats),
    ("exemptions", "every file that the linters skip exists", newfiles.exemptions),
    ("ruff", "ruff accepts new Python files", on_new_files(checkers.ruff)),
    ("shellcheck", "shellcheck accepts new scripts", on_new_files(checkers.shellcheck)),
    ("actionlint", "actionlint accepts the workflows", checkers.actionlint),
    ("ansible-lint", "ansible-lint accepts the role", checkers.ansible_lint),
    ("eslint", "eslint accepts all JavaScript", javascript.eslint),
    ("tsc", "all JavaScript is typed, and tsc --strict accepts it", javascript.tsc),
    ("qmllint", "qmllint accepts new QML sources", on_new_files(checkers.qmllint)),
)


def outcome_of(name: str, demand: str, rule, found) -> str:
    """Runs a rule and prints its problems. Returns passed, failed or skipped."""
    try:
        problems = rule(found)
    except newfiles.Unavailable as error:
        if not os.environ.get("CI"):
            print(f"skipped rule {name}: {error}")
            return "skipped"
        problems = [error]
    for problem in problems:
        print(f"{problem}  [{name}: {demand}]")
    print(f"case rule {name}: {'FAILED' if problems else 'passed'}")
    return "failed" if problems else "passed"


def main() -> int:
    parser = argparse.ArgumentParser(prog="lint", description="Checks the sources without building them.")
    parser.add_argument("--tidy", action="store_true", help="also clang-tidy on new files")
    parser.add_argument("--only-tidy", action="store_true", help="clang-tidy, and no other rule")
    parser.add_argument("--self-test", action="store_true", help="also check that each rule catches its bad examples")
    chosen = parser.parse_args()
    found = sources.repository()
    rules = [] if chosen.only_tidy else list(RULES)
    if chosen.tidy or chosen.only_tidy:
        rules.append(("tidy", "clang-tidy accepts new C++ files", on_new_files(tidy.tidy)))
    outcomes = [outcome_of(*row, found) for row in rules]
    passed, failed, skipped = map(outcomes.count, ("passed", "failed", "skipped"))
    if chosen.self_test:
        result = unittest.TextTestRunner(stream=sys.stdout, verbosity=2).run(
            unittest.TestSuite(map(unittest.defaultTestLoader.loadTestsFromModule,
                                   (examples, benchexamples, checkerexamples, mutationexamples, runnerexamples))))
        for test, why in result.skipped:
            print(f"skipped {test.id()}: {why}")
        bad = len(result.failures) + len(result.errors)
        passed += result.testsRun - bad - len(result.skipped)
        failed += bad
        skipped += len(result.skipped)
    print(f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else ""))
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
