# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 counts.py LOG...`: how many different tests the logs of a run name.

A test counts once, however many data rows, servers, backends or sanitizers it has run with.
"""

import pathlib
import re
import sys

_RESULTS = re.compile(
    r"""^(?:\d+:\ )?(?:
        (?:PASS|FAIL!|XPASS|SKIP)\ +:\ (\S+::(?!initTestCase|cleanupTestCase)\w+)\(  # Qt Test
      | case\ (.+):\ (?:passed|FAILED)$                                              # compat, lint, fuzz
      | (?:ok|FAILED|skipped)\ +(\w+:\ .+?)\ \([\d.]+\ s\)                           # scenarios
      | test_\w+\ \(([\w.]+)\)                                                       # unittest
    )""", re.MULTILINE | re.VERBOSE)


def test_names(log: str) -> set[str]:
    return {"".join(groups) for groups in _RESULTS.findall(log)}


if __name__ == "__main__":
    logs = [path.read_text(encoding="utf-8", errors="replace") for path in map(pathlib.Path, sys.argv[1:]) if path.is_file()]
    print(len(test_names("\n".join(logs))))
