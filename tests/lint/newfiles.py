# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files the external linters check: all but those in exempt.txt, which are older than the linters."""

from .sources import Problem, Source

EXEMPT_LIST = "tests/lint/exempt.txt"


class Unavailable(Exception):
    """A check cannot run on this machine. That is a failure in CI, and a named skip elsewhere."""


def _exempt_paths(sources: list[Source]) -> list[str]:
    return [line for source in sources if source.path == EXEMPT_LIST for line in source.lines if not line.startswith("#")]


def new_files(sources: list[Source]) -> list[Source]:
    exempt = set(_exempt_paths(sources))
    return [source for source in sources if source.path not in exempt]


def exemptions(sources: list[Source]) -> list[Problem]:
    """A line without its file would exempt the next file of that name."""
    paths = {source.path for source in sources}
    return [Problem(EXEMPT_LIST, 0, f"{path} does not exist: remove its line, or change it if the file was moved")
            for path in _exempt_paths(sources) if path not in paths]
