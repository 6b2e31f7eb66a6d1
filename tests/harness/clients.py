# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applications that write through a proxy and never retry."""

import contextlib
import itertools
import threading
import time

import pymysql
from sandbox import TooLate, now, process

from .finder import connect
from .proxysql import ProxySql

TIMEOUT = 30
_IDS = itertools.count(1)


class Clients:
    """Four clients, two with autocommit and two with short transactions. Through HAProxy they connect for each transaction."""

    def __init__(self, proxy, pause: float = 0.01, reads: bool = False, table: str = "acknowledged") -> None:
        """With `reads`, a fifth one reads through the proxy's `read_address`."""
        self.errors: list[str] = []
        self.rows: list[int] = []
        self.times: list[float] = []  # of the acknowledgements
        self._proxy, self._pause, self._table = proxy, pause, table
        self._ended = threading.Event()
        self._threads = [threading.Thread(target=self._run, args=(number % 2 == 0,), daemon=True) for number in range(4)]
        self._threads += [threading.Thread(target=self._read, daemon=True)] if reads else []
        self.read_from: set[int] = set()  # ports

    def __enter__(self) -> "Clients":
        for thread in self._threads:
            thread.start()
        self.await_writes()
        return self

    def __exit__(self, *_) -> None:
        self._ended.set()
        for thread in self._threads:
            thread.join()

    def await_writes(self, count: int = 8) -> None:
        wanted = len(self.rows) + count
        process.wait_until(lambda: len(self.rows) >= wanted, process.HANG_LIMIT, f"the clients write: {self.errors[-1:]}")

    def lost(self, master) -> set[int]:
        return set(self.rows) - {row["id"] for row in master.sql(f"SELECT id FROM test_baton.{self._table}")}

    def _run(self, autocommit: bool) -> None:
        sessions: list = []  # the one with ProxySQL, until it fails
        while not self._ended.wait(self._pause):
            row = next(_IDS)
            insert = f"INSERT INTO {self._table} VALUES ({row}, {time.time_ns() // 1_000_000})"
            try:
                with self._executor(sessions) as execute:
                    for statement in [insert] if autocommit else ["BEGIN", insert, "DO SLEEP(0.005)", "COMMIT"]:
                        execute(statement)
                    self.rows.append(row)
                    self.times.append(now())
            except (pymysql.MySQLError, OSError, TooLate) as error:
                self.errors.append(str(error))
                sessions.clear()
        for session in sessions:
            session.close()

    def _read(self) -> None:
        while not self._ended.wait(self._pause):
            try:
                with connect(self._proxy.read_address, TIMEOUT) as connection, connection.cursor() as cursor:
                    cursor.execute("SELECT @@port")
                    self.read_from.add(cursor.fetchone()[0])
            except (pymysql.MySQLError, OSError) as error:
                self.errors.append(f"reading: {error}")

    @contextlib.contextmanager
    def _executor(self, sessions: list):
        if isinstance(self._proxy, ProxySql):
            sessions[:] = sessions or [self._proxy.session()]
            yield sessions[0].execute
        else:
            with connect(self._proxy.address, TIMEOUT) as connection:
                yield connection.cursor().execute
