# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Keeps the logs of a scenario that failed or was late, before its sandbox is removed."""

import os
import pathlib
import shutil
import time
import unittest

DEFAULT_DIRECTORY = pathlib.Path(__file__).resolve().parents[2] / "build/lanes/kept"
RUN = f"{time.strftime('%Y%m%d-%H%M%S')}-{os.getpid()}"


def _directories(test: unittest.TestCase) -> set[pathlib.Path]:
    """The directories of the test's sandboxes and programs, those of raft nodes included."""
    owners = list(vars(test).values())
    owners += [node for owner in owners for node in getattr(owner, "nodes", ())]
    found = {pathlib.Path(owner.folder) for owner in owners if hasattr(owner, "folder")}
    return {one for one in found if found.isdisjoint(one.parents)}


def keep(test: unittest.TestCase, report: str) -> pathlib.Path:
    """Copies the report and every log to a new directory, SCENARIO/RUN/NUMBER; returns it."""
    parent = pathlib.Path(os.environ.get("BATON_KEPT_LOGS", DEFAULT_DIRECTORY)) / test.id().replace("/", "_")[:200] / RUN
    target = parent / str(len(list(parent.glob("*"))) + 1)
    target.mkdir(parents=True)
    (target / "failure.txt").write_text(report, encoding="utf-8")
    for directory in _directories(test):
        try:
            for log in (*directory.rglob("*.log"), *directory.rglob("log")):
                shutil.copyfile(log, target / "-".join(log.relative_to(directory.parent).parts))
        except OSError as error:  # the servers still run, and may remove files
            print(f"not all logs of {directory} are kept: {error}")
    return target
