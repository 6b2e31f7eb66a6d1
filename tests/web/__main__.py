# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m web --baton BIN [--flavor FLAVOR] [-k NAME]`. Screenshots go to build/web-screenshots."""

import argparse
import sys
import unittest

from system import stage
from system.__main__ import available, conclude, run

from . import operating, overview, scenarios, states


def main() -> int:
    parser = argparse.ArgumentParser(prog="web", description=__doc__)
    parser.add_argument("--baton", required=True)
    parser.add_argument("--flavor", default="mariadb")
    parser.add_argument("-k", dest="name", default="")
    options = parser.parse_args(namespace=stage.OPTIONS)
    available(options.flavor)
    tests = [test for module in (scenarios, operating, overview, states)
             for group in unittest.defaultTestLoader.loadTestsFromModule(module) for test in group]
    return conclude(run([test for test in tests if options.name in test.id()], 1))


if __name__ == "__main__":
    sys.exit(main())
