# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A client that writes and keeps account of what was acknowledged: the measure of every failover.

It runs as a process of its own (writer_process.py), in a sandbox with namespaces where Baton lives, and finds the
server that accepts writes by itself. All times are CLOCK_MONOTONIC in seconds, comparable between processes.
"""

import json
import pathlib
import signal
import subprocess
import sys
import tempfile
import threading
import time
from typing import NamedTuple

from .errors import SandboxError, TooLate
from .process import tail, wait_until


def now() -> float:
    """The writer's clock."""
    return time.monotonic()


class Ack(NamedTuple):
    """An acknowledged row: when it was sent, when the answer came, and from which server (host:port)."""

    id: int
    sent: float
    at: float
    node: str


class Writer:
    """Inserts rows into test_baton.acknowledged. Use it in a `with` block, or start() and stop() it."""

    _newest_id = 0

    def __init__(self, sandbox, rate: float = 100.0, nodes: list[str] | None = None, first_id: int | None = None,
                 timeout: float = 1.0, home: str = "ctl", retry: float = 0.005) -> None:
        """nodes: names of the candidates (default: all); first_id: by default a number that no other writer uses; home:
        the member on whose machine it runs, where the sandbox has namespaces; retry: seconds between attempts on a server that refuses."""
        self._sandbox, self._rate, self._timeout = sandbox, rate, timeout
        self._candidates = [sandbox.node(name) for name in nodes] if nodes else list(sandbox.nodes)
        if first_id is None:  # the numbers of two writers lie farther apart than one writer ever counts
            first_id = Writer._newest_id = max(time.time_ns() // 1_000_000 * 1000, Writer._newest_id + 1_000_000)
        self._first_id, self._home, self._retry = first_id, home, retry
        self._process: subprocess.Popen | None = None
        self._file: pathlib.Path | None = None
        self._read, self._acks, self._errors = 0, [], []
        self._reading = threading.Lock()

    def start(self, seconds: float = 10) -> "Writer":
        """Starts it and waits for its first acknowledgement, unless `seconds` is 0."""
        folder = pathlib.Path(tempfile.mkdtemp(prefix="writer-", dir=self._sandbox.folder))
        self._file, log = folder / "acknowledged.jsonl", folder / "log"
        self._file.touch()
        argv = [sys.executable, str(pathlib.Path(__file__).with_name("writer_process.py")), str(self._file),
                str(self._rate), str(self._first_id), str(self._timeout), str(self._retry), *(node.address for node in self._candidates)]
        with open(log, "wb") as output:
            self._process = subprocess.Popen(self._sandbox.argv_in(self._home, argv), stdin=subprocess.PIPE, stdout=output,
                                             stderr=output, start_new_session=True)
        try:
            wait_until(lambda: not seconds or self.acks() or self._process.poll() is not None, seconds, "the writer's first row")
            if self._process.poll() is not None:
                raise SandboxError("the writer ended")
        except SandboxError as error:
            self.stop()
            raise type(error)(f"{error}: {tail(log)} {self._errors[-3:]}") from error
        return self

    def stop(self) -> None:
        """Ends it; what it recorded stays readable. Fine when it is stopped already."""
        if self._process is None:
            return
        self._process.stdin.close()  # it ends when this pipe does, so it cannot outlive a test that dies
        try:
            self._process.wait(3)
        except subprocess.TimeoutExpired:
            self._process.kill()
            self._process.wait()
        self._take()
        self._process = None

    def pause(self) -> None:
        """Suspends it (for tests that need a moment without writes)."""
        self._process.send_signal(signal.SIGSTOP)

    def resume(self) -> None:
        self._process.send_signal(signal.SIGCONT)

    def __enter__(self) -> "Writer":
        return self if self._process else self.start()

    def __exit__(self, *_) -> None:
        self.stop()

    # ---- what it recorded --------------------------------------------------------------------------
    def acks(self) -> list[Ack]:
        """All acknowledgements so far, in the order they came."""
        if self._process is not None:
            with self._reading:
                self._take()
        return self._acks

    def acknowledged(self) -> list[int]:
        """The acknowledged ids."""
        return [ack.id for ack in self.acks()]

    def errors(self) -> list[dict]:
        """Failures of the connection in use: {"at", "node", "errno", "text"}."""
        self.acks()
        return self._errors

    def last_ack_before(self, moment: float) -> Ack | None:
        return next((ack for ack in reversed(self.acks()) if ack.at < moment), None)

    def first_ack_after(self, moment: float, seconds: float = 0, node: str | None = None,
                        other_than: str | None = None) -> Ack | None:
        """The first acknowledgement of a row *sent* after the moment; waits up to `seconds` for it, else None.

        node / other_than: only from that node / from any but that one (names or addresses).
        """
        only = self._sandbox.node(node).address if node else None
        without = self._sandbox.node(other_than).address if other_than else None

        def found() -> Ack | None:
            return next((ack for ack in self.acks() if ack.sent >= moment and only in (None, ack.node)
                         and ack.node != without), None)
        if not seconds:
            return found()
        try:
            return wait_until(found, seconds, "", 0.005)
        except SandboxError:
            return None

    def await_ack(self, moment: float, seconds: float, node: str | None = None, other_than: str | None = None) -> Ack:
        """The same for callers that need one: TooLate if none comes."""
        ack = self.first_ack_after(moment, seconds, node, other_than)
        if ack is None:
            raise TooLate(f"no write was accepted within {seconds:g} s{f' by {node}' if node else ''}")
        return ack

    def lost(self, node: str, among: list[Ack] | None = None) -> list[int]:
        """Acknowledged ids (or those of `among`) that the node does not have."""
        wanted = [ack.id for ack in (self.acks() if among is None else among)]
        if not wanted:
            return []
        rows = self._sandbox.node(node).sql(f"SELECT id FROM test_baton.acknowledged WHERE id BETWEEN {min(wanted)} "
                                            f"AND {max(wanted)}")
        there = {row["id"] for row in rows}
        return [one for one in wanted if one not in there]

    def _take(self) -> None:
        """Reads what was appended since the last time, whole lines only."""
        with open(self._file, "rb") as handle:
            handle.seek(self._read)
            fresh = handle.read()
        whole = fresh[:fresh.rfind(b"\n") + 1]
        self._read += len(whole)
        for line in whole.splitlines():
            record = json.loads(line)
            if "id" in record:
                self._acks.append(Ack(**record))
            else:
                self._errors.append(record)
