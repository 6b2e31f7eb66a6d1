# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A small file system in memory, which a test can fill."""

import contextlib
import os
import pathlib
import subprocess
from collections.abc import Iterator

from .baton import Baton


class CannotMount(Exception):
    """The right to mount is missing."""


@contextlib.contextmanager
def mounted(folder: pathlib.Path, megabytes: int) -> Iterator[pathlib.Path]:
    """Makes the folder, which is a file system of that size for as long as the block lasts."""
    folder.mkdir()
    mount = ["mount", "-t", "tmpfs", "-o", f"size={megabytes}m", "baton-test", str(folder)]
    done = subprocess.run(mount, capture_output=True, text=True, check=False)
    if done.returncode:
        raise CannotMount(f"no file system can be mounted here: {' '.join(done.stderr.split())}")
    try:
        yield folder
    finally:
        subprocess.run(["umount", "--lazy", str(folder)], check=False)


def keep_on(disk: pathlib.Path, node: Baton) -> None:
    """Before its first start: a raft node has its store and its log there."""
    node.store = disk / "baton.sqlite"
    node.settings |= {"SQLite3DataFile": str(node.store), "RaftDataDir": str(disk / "raft")}


@contextlib.contextmanager
def filled(disk: pathlib.Path) -> Iterator[None]:
    """Nothing is free on that small disk for as long as the block lasts."""
    if not os.path.ismount(disk):
        raise ValueError(f"{disk} is no file system of its own")
    filler = disk / "filler"
    subprocess.run(["dd", "if=/dev/zero", f"of={filler}", "bs=1M"], capture_output=True, check=False)
    try:
        yield
    finally:
        filler.unlink()
