# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An application that knows one way to find its master, and no server."""

import contextlib
import itertools
import threading
import time

import pymysql
from sandbox import Ack, Writer, now
from sandbox.writer_process import ACCOUNT

from .program import AWAY
from .proxies import HaProxy

RETRY_SECONDS = 0.02


def connect(address: str, timeout: float) -> pymysql.Connection:
    host, port = address.rsplit(":", 1)
    return pymysql.connect(host=host, port=int(port), autocommit=True, database="test_baton", connect_timeout=timeout,
                           read_timeout=timeout, write_timeout=timeout, **ACCOUNT)


class Finder(Writer):
    """A Writer in a thread. It keeps its connection until a write fails; then it connects to its HAProxy, or asks its store, again."""

    def __init__(self, sandbox, way, alias: str, rate: float = 20, timeout: float = 1) -> None:
        super().__init__(sandbox, rate, timeout=timeout)
        self.way, self._alias = way, alias
        self._ids, self._ended = itertools.count(self._first_id), threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def start(self, seconds: float = 0) -> "Finder":
        """Does not wait for a first row: nothing may be published yet."""
        self._thread.start()
        return self

    def stop(self) -> None:
        self._ended.set()
        self._thread.join()

    def _run(self) -> None:
        while not self._ended.wait(RETRY_SECONDS):
            try:
                address = self.way.address if isinstance(self.way, HaProxy) else self.way.master(self._alias)
                if address:
                    with contextlib.closing(connect(address, self._timeout)) as connection:
                        self._write(connection.cursor())
            except (pymysql.MySQLError, *AWAY) as error:
                self._errors.append({"at": now(), "text": str(error)})

    def _write(self, cursor) -> None:
        cursor.execute("SELECT CONCAT(@@report_host, ':', @@port)")
        node = cursor.fetchone()[0]
        while True:
            row, sent = next(self._ids), now()
            cursor.execute(f"INSERT INTO acknowledged VALUES ({row}, {time.time_ns() // 1_000_000})")
            self._acks.append(Ack(row, sent, now(), node))
            if self._ended.wait(1 / self._rate):
                return
