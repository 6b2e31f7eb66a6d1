# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m manual --baton BIN [--write] [-k NAME]`. Without --write, a page whose output is out of date fails."""

import argparse
import importlib
import pathlib
import pkgutil
import sys
import unittest

from sandbox import CannotBeHad, programs
from system import stage
from system.__main__ import available, conclude, run

from . import examples
from .page import Page


def scenarios() -> list[Page]:
    directory = pathlib.Path(__file__).with_name("pages")
    modules = [importlib.import_module(f"manual.pages.{one.name}") for one in pkgutil.iter_modules([str(directory)])]
    return [test for module in modules for group in unittest.defaultTestLoader.loadTestsFromModule(module) for test in group]


def commands_without_scenario(tests: list[Page]) -> list[str]:
    missing = []
    for page in examples.pages():
        text = page.read_text(encoding="utf-8")
        covered = [one for test in tests for name, sections in {test.page: test.sections, **test.later_pages}.items()
                   if (examples.DOCS / name).resolve() == page.resolve() for one in examples.examples_in(text, sections)]
        missing += [f"{page.name}: {one.command}" for one in examples.examples_in(text) if one not in covered]
    return missing


def fetch_programs(tests: list[Page]) -> None:
    for flavor in {test.flavor or stage.OPTIONS.flavor for test in tests}:
        available(flavor)
    programs.fetch("haproxy", print)


def main() -> int:
    parser = argparse.ArgumentParser(prog="manual", description=__doc__)
    parser.add_argument("--baton", required=True)
    parser.add_argument("--write", action="store_true", help="write the output into the pages")
    parser.add_argument("-k", dest="name", default="", help="only scenarios that have this in their name")
    options = parser.parse_args(namespace=stage.OPTIONS)
    Page.writes = options.write
    tests = scenarios()
    if not options.name and (missing := commands_without_scenario(tests)):
        print("No scenario in tests/manual/pages runs these commands:", *missing, sep="\n", file=sys.stderr)
        return 1
    chosen = [test for test in tests if options.name in test.id()]
    try:
        fetch_programs(chosen)
    except CannotBeHad as error:
        print(error)
        return error.exit_code
    return conclude(run(chosen, 2))


if __name__ == "__main__":
    sys.exit(main())
