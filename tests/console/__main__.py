# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m console --baton BIN [--console BIN] [--keep FOLDER] [-k NAME]…`: the real console on real servers.

The console is the `console-driver` beside `baton`, unless named. With --keep the pictures stay. Exit code 0 when all
passed, 1 when not, 69 when there is no Xvfb. The last line counts.
"""

import argparse
import os
import pathlib
import shutil
import sys
import unittest

from system import core, stage
from system.__main__ import conclude, run, sentence

from . import OPTIONS, desktop, plannedwork, statement, states, window

CANNOT_BE_HAD = 69


def main() -> int:
    parser = argparse.ArgumentParser(prog="console", description=__doc__)
    parser.add_argument("--baton", default=os.environ.get("BATON_BIN"))
    parser.add_argument("--console")
    parser.add_argument("--core", action="store_true", help="only the scenarios of ./dev test")
    parser.add_argument("--keep", help="a folder for the pictures of the one test that is chosen")
    parser.add_argument("-k", dest="names", action="append", default=[], metavar="NAME")
    options = parser.parse_args()
    if options.core and options.names:
        parser.error("-k chooses among all scenarios: leave out --core")
    if not options.baton:
        parser.error("which Baton? Give --baton, or set BATON_BIN")
    if not shutil.which("Xvfb"):
        print("there is no Xvfb: install the package xvfb")
        return CANNOT_BE_HAD
    stage.OPTIONS.flavor, stage.OPTIONS.baton = "mariadb", options.baton
    OPTIONS.console = options.console or str(pathlib.Path(options.baton).absolute().with_name("console-driver"))
    OPTIONS.keep = options.keep
    tests = [test for module in (window, desktop, plannedwork, statement, states)
             for group in unittest.defaultTestLoader.loadTestsFromModule(module) for test in group
             if not options.names or any(word in sentence(test) or word in test.id() for word in options.names)]
    return conclude(run(core.chosen(tests, core.IN_THE_CONSOLE) if options.core else tests, 2))


if __name__ == "__main__":
    sys.exit(main())
