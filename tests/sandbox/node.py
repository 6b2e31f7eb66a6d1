# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One real server of a sandbox: its address, its process, administrator's SQL, and faults."""

import dataclasses
import pathlib
import signal
import time

from . import admin, process
from .errors import SandboxError
from .flavours import ReplicaStatus, flavour

FAULTS = ("kill9", "stop", "start", "hang", "resume", "isolate", "heal")


@dataclasses.dataclass
class Node:
    """What is kept of a node. `role` and `source` tell how it began; what it is now, the server itself knows."""

    name: str
    flavor: str
    host: str
    port: int
    role: str
    source: str | None
    server_id: int
    folder: str
    argv: list[str] = dataclasses.field(default_factory=list)
    namespace: str | None = None
    # The network of a sandbox with namespaces, for isolate and heal.
    network: object = dataclasses.field(default=None, repr=False, compare=False)

    @property
    def address(self) -> str:
        return f"{self.host}:{self.port}"

    @property
    def data(self) -> pathlib.Path:
        return pathlib.Path(self.folder) / "data"

    @property
    def socket(self) -> pathlib.Path:
        return pathlib.Path(self.folder) / "s"

    @property
    def my_cnf(self) -> pathlib.Path:
        """The option file, which the server reads only in a sandbox with `own_my_cnf`."""
        return pathlib.Path(self.folder) / "my.cnf"

    @property
    def log(self) -> pathlib.Path:
        """The server's error log."""
        return pathlib.Path(self.folder) / "error.log"

    # ---- process -----------------------------------------------------------------------------------
    @property
    def _mark(self) -> str:
        return f"--datadir={self.data}"

    @property
    def pid(self) -> int | None:
        """The pid of the server last started here, dead or alive."""
        try:
            return int((pathlib.Path(self.folder) / "started.pid").read_text(encoding="ascii"))
        except (OSError, ValueError):
            return None

    @property
    def state(self) -> str:
        """'running', 'stopped' (hung by SIGSTOP) or 'dead'."""
        return process.state(self.pid, self._mark)

    @property
    def alive(self) -> bool:
        return self.state != "dead"

    def spawn(self) -> None:
        """Starts the server and does not wait for it."""
        if self.alive:
            raise SandboxError(f"{self.name} is running already")
        # Left by a killed server; MySQL 9 would believe a stale lock as long as some process has that number.
        for stale in (self.socket, self.socket.with_name("s.lock"), pathlib.Path(self.folder) / "server.pid"):
            stale.unlink(missing_ok=True)
        inside = ["ip", "netns", "exec", self.namespace] if self.namespace else []
        pid = process.spawn(inside + self.argv, self.log, process.LARGE_PAGES)
        (pathlib.Path(self.folder) / "started.pid").write_text(f"{pid}\n", encoding="ascii")

    def await_ready(self, seconds: float = 60) -> None:
        """Waits until the server answers on its socket; its log's tail is in the error when it does not."""
        deadline = time.monotonic() + seconds
        while not admin.answers(self.socket):
            dead = self.state == "dead"
            if dead or time.monotonic() > deadline:
                what = "did not start" if dead else f"does not answer after {seconds:.0f} s"
                raise SandboxError(f"{self.name} ({self.flavor}) {what}; the end of its log:\n{process.tail(self.log)}")
            time.sleep(0.02)

    def end(self) -> None:
        """Kills the server, however it is, and waits for its end. Fine when there is none."""
        process.send(self.pid, self._mark, signal.SIGKILL, 30)

    # ---- faults ------------------------------------------------------------------------------------
    def fault(self, what: str) -> float:
        """Does something to the server; returns the moment (CLOCK_MONOTONIC, seconds) just before it was done.

        kill9 and stop return when the process has ended, hang when it has stopped, start when the server answers.
        """
        began = time.monotonic()
        if what == "start":
            self.spawn()
            self.await_ready()
        elif what == "kill9":
            self._signal(signal.SIGKILL, 30)
        elif what == "stop":
            self._signal(signal.SIGTERM, 120)
        elif what == "hang":
            self._signal(signal.SIGSTOP)
        elif what == "resume":
            self._signal(signal.SIGCONT)
        elif what in ("isolate", "heal"):
            if self.network is None:
                raise SandboxError(f"{what} needs a sandbox with network namespaces: sandbox up … --netns")
            getattr(self.network, what)(self.name)
        else:
            raise SandboxError(f"no such fault: {what} (there are {', '.join(FAULTS)})")
        return began

    def _signal(self, number: int, await_end: float | None = None) -> None:
        if not process.send(self.pid, self._mark, number, await_end):
            raise SandboxError(f"{self.name} is not running")

    # ---- SQL ---------------------------------------------------------------------------------------
    def sql(self, text: str, timeout: float = 60.0) -> list[dict]:
        """Runs SQL as root over the unix socket; the rows of its last result, each a dictionary."""
        return admin.query(self.socket, text, timeout)

    def value(self, text: str, timeout: float = 60.0):
        """The first column of the first row, or None."""
        rows = self.sql(text, timeout)
        return next(iter(rows[0].values())) if rows else None

    def replica_status(self) -> ReplicaStatus | None:
        """The node's own replication status; None when it has no source."""
        kind = flavour(self.flavor)
        rows = self.sql(kind.show_replica)
        return kind.replica_status(rows[0]) if rows else None

    def binlog_position(self) -> tuple[str, int]:
        """File and position its own binary log has come to."""
        row = self.sql(flavour(self.flavor).show_source)[0]
        return row["File"], int(row["Position"])

    def gtid_executed(self) -> str:
        """The GTIDs it has, in the flavour's own form ('' where there are none)."""
        return str(self.value(flavour(self.flavor).gtid_executed_sql) or "").replace("\n", "")

    def record(self) -> dict:
        """What goes into the state file."""
        fields = {field.name: getattr(self, field.name) for field in dataclasses.fields(self) if field.name != "network"}
        return fields | {"pid": self.pid, "socket": str(self.socket), "log": str(self.log)}
