# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Baton whose time of day is wrong, while the machine's stays right."""

import os
import pathlib
import struct
import subprocess

from .baton import Baton

SOURCE = pathlib.Path(__file__).parents[1] / "data/raft/wrongclock.c"
TOLD = "that of the other raft nodes"  # in the log of a node whose clock is wrong


class MistimedBaton(Baton):
    """Runs with `clock`, a library that shifts the time of day by the seconds in the file `shift`."""

    clock: pathlib.Path
    shift: pathlib.Path

    def command_line(self, arguments: list[str]) -> list[str]:
        # AddressSanitizer wants to be the first library.
        sanitizer = f"ASAN_OPTIONS={os.environ.get('ASAN_OPTIONS', '')}:verify_asan_link_order=0"
        return ["env", f"LD_PRELOAD={self.clock}", sanitizer, *super().command_line(arguments)]


def mistime(node: Baton, ahead: int) -> None:
    """The node's clock is that many seconds ahead: from its next start, and at once if it was started after an earlier call."""
    if not isinstance(node, MistimedBaton):
        clock, shift = node.folder / "wrongclock.so", node.folder / "wrongclock.shift"
        subprocess.run(["cc", "-shared", "-fPIC", f'-DSHIFT="{shift}"', "-o", clock, SOURCE], check=True)
        shift.touch()
        node.__class__, node.clock, node.shift = MistimedBaton, clock, shift
    with node.shift.open("r+b") as file:  # in place: the node has mapped it
        file.write(struct.pack("i", ahead))
