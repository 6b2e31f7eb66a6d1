# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A store or a proxy as a process on loopback: started, killed, hung and started again with the data it had."""

import http.client
import pathlib
import signal
import tempfile

from sandbox import SandboxError, TooLate, process

from .baton import free_port

LOOPBACK = "127.0.0.1"


class Unanswered(OSError):
    """A program is there and did not do what it was asked."""


# What asking a program raises while it is away, or not yet ready.
AWAY = (OSError, http.client.HTTPException)


class Program:
    """Not started when made. A subclass gives `command_line` and `ready`."""

    name = ""

    def __init__(self, parent: pathlib.Path) -> None:
        self.folder = pathlib.Path(tempfile.mkdtemp(prefix=f"{self.name.split()[0].lower()}-", dir=parent))
        self.log = self.folder / "log"
        self.port = free_port()
        self.address = f"{LOOPBACK}:{self.port}"
        self.pid: int | None = None
        self._mark = ""

    def command_line(self) -> list[str]:
        """Writes what configuration it needs. The last word names something in its folder, by which the process is recognised."""
        raise NotImplementedError

    def ready(self) -> bool:
        """Whether it serves; may raise one of AWAY instead of saying no."""
        raise NotImplementedError

    def spawn(self) -> None:
        """Starts it and does not wait for it."""
        argv = self.command_line()
        self._mark = argv[-1]
        self.pid = process.spawn(argv, self.log)

    def await_ready(self, seconds: float = 60) -> None:
        def serves() -> bool:
            if process.state(self.pid, self._mark) == "dead":
                raise SandboxError(f"{self.name} ended; the end of its log:\n{process.tail(self.log)}")
            try:
                return self.ready()
            except AWAY:
                return False
        try:
            process.wait_until(serves, seconds, f"{self.name} does not serve")
        except TooLate as error:
            raise TooLate(f"{error}; the end of its log:\n{process.tail(self.log)}") from error

    def kill9(self) -> None:
        """Ends it, however it is, and waits for its end. Fine when it is dead."""
        process.send(self.pid, self._mark, signal.SIGKILL, 30)

    def hang(self) -> None:
        process.send(self.pid, self._mark, signal.SIGSTOP)

    def resume(self) -> None:
        process.send(self.pid, self._mark, signal.SIGCONT)

    def close(self) -> None:
        self.kill9()
