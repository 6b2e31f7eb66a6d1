# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The tests that tests/config/effects.tsv names for each configuration key exist."""

import re

from .sources import Problem, Source

TABLE = "tests/config/effects.tsv"


def slots(text: str) -> set[str]:
    """`TstClass::function` of every test class of a file."""
    found = set()
    for match in re.finditer(r"^class (Tst\w+)\b.*?^};", text, re.MULTILINE | re.DOTALL):
        found |= {f"{match[1]}::{name}" for name in re.findall(r"^\s+void (\w+)\(\)", match[0], re.MULTILINE)}
    return found


def tests(sources: list[Source]) -> set[str]:
    """Every name that the table may use."""
    found = {"configuration:production", "configuration:reload"}
    for source in sources:
        parts = source.path.split("/")
        if parts[:3] == ["tests", "compat", "cases"]:
            found.add(parts[3])
        elif parts[:3] == ["tests", "config", "broken"]:
            found.add("configuration:" + source.name.removesuffix(".json"))
        elif parts[:2] == ["tests", "system"] and source.suffix == ".py":
            module = source.name.removesuffix(".py")
            found |= {f"{module}:{name}" for name in re.findall(r"^    def (test_\w+)\(", source.text, re.MULTILINE)}
        elif parts[0] == "tests" and source.suffix == ".cpp":
            found |= slots(source.text)
    return found


def effects(sources: list[Source]) -> list[Problem]:
    found = []
    known = tests(sources)
    for source in sources:
        if source.path != TABLE:
            continue
        for number, line in enumerate(source.lines, 1):
            columns = line.split("\t")
            if line.startswith("#"):
                continue
            if len(columns) != 3 or columns[1] not in ("works", "none") or not columns[2]:
                found.append(Problem(TABLE, number, "expected key, works|none, and tests or a reason, between tabs"))
            elif columns[1] == "works":
                found += [Problem(TABLE, number, f"{columns[0]}: there is no test {test}")
                          for test in columns[2].split(", ") if test not in known]
    return found
