# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A program on a pseudo-terminal, with a user who waits for each prompt."""

import os
import select
import subprocess
import termios

from sandbox import TooLate, process


class Terminal:
    """`screen` is all that the user has seen so far, echoed input included."""

    def __init__(self, argv: list[str]) -> None:
        self._keyboard, device = os.openpty()
        self.child = subprocess.Popen(["setsid", "--ctty", *argv], stdin=device, stdout=device, stderr=device)
        os.close(device)
        self._shown, self._answered = b"", 0

    def __enter__(self) -> "Terminal":
        return self

    def __exit__(self, *_) -> None:
        self.child.kill()
        self.child.wait()
        os.close(self._keyboard)

    @property
    def screen(self) -> str:
        return self._shown.decode(errors="replace").replace("\r\n", "\n")

    @property
    def echoes(self) -> bool:
        return bool(termios.tcgetattr(self._keyboard)[3] & termios.ECHO)

    def expect(self, prompt: str, end: bytes = b": ") -> None:
        while prompt.encode() not in self._shown[self._answered:] or not self._shown.endswith(end):
            if not self._read():
                raise AssertionError(f"it ended without asking {prompt!r}:\n{self.screen}")

    def answer(self, prompt: str, text: str, end: str = "\n") -> None:
        self.expect(prompt)
        self._answered = len(self._shown)
        os.write(self._keyboard, (text + end).encode())

    def finish(self) -> int:
        """Waits for the program's end; its exit code."""
        while self._read():
            pass
        return self.child.wait(process.HANG_LIMIT)

    def _read(self) -> bool:
        if not select.select([self._keyboard], [], [], process.HANG_LIMIT)[0]:
            raise TooLate(f"no more output after:\n{self.screen}")
        try:
            more = os.read(self._keyboard, 65536)
        except OSError:  # the program has closed its side
            return False
        self._shown += more
        return bool(more)
