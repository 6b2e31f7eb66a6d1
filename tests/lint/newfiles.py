# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which files the external linters check: those that the baseline commit does not have, under this or an earlier path."""

import pathlib
import subprocess

BASELINE = "7eec7e4d"


class Unavailable(Exception):
    """A check cannot run on this machine. That is a failure in CI, and a named skip elsewhere."""


def _git(root: pathlib.Path, *arguments: str) -> list[str]:
    done = subprocess.run(["git", "-c", "safe.directory=*", "-c", "core.quotePath=false", *arguments],
                          cwd=root, capture_output=True, text=True, check=False)
    if done.returncode:
        raise Unavailable(f"git {arguments[0]}: {done.stderr.strip()}; a shallow clone needs git fetch --unshallow")
    return [line for line in done.stdout.splitlines() if line]


def exempt_paths(root: pathlib.Path, baseline: str = BASELINE) -> set[str]:
    """Today's paths of the baseline's files. Moves are followed commit by commit, so later edits do not make a file new."""
    paths = set(_git(root, "ls-tree", "-r", "--name-only", baseline))
    moves = ("--name-status", "--find-renames", "-l0", "--diff-filter=DR")
    committed = _git(root, "log", "--reverse", "--topo-order", "--format=", *moves, f"{baseline}..HEAD")
    for line in committed + _git(root, "diff", *moves, "HEAD"):
        _, old, *new = line.split("\t")
        if old in paths:
            paths.remove(old)
            paths.update(new)
    return paths
