# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The writer's own process: writer_process.py FILE RATE FIRST_ID TIMEOUT RETRY HOST:PORT...

Appends to FILE one JSON line per acknowledged row, {"id", "sent", "at", "node"}, and one per failure of the
connection in use, {"at", "node", "errno", "text"}; times are CLOCK_MONOTONIC. Ends when its standard input does.
Knows nothing of sandboxes, so it runs anywhere.
"""

import itertools
import json
import os
import sys
import threading
import time

import pymysql

ACCOUNT = {"user": "writer", "password": "writer-sandbox"}
CANNOT_WRITE = (1290, 1836, 1792)  # read-only in its flavours


class Journal:
    """The file; one system call per line, so that lines are whole and nothing is lost with the process."""

    def __init__(self, path: str) -> None:
        self._file = os.open(path, os.O_WRONLY | os.O_APPEND | os.O_CREAT, 0o644)

    def add(self, **record) -> None:
        os.write(self._file, (json.dumps(record) + "\n").encode())


class Target:
    """One server and at most one connection to it."""

    def __init__(self, address: str, timeout: float, journal: Journal, ids) -> None:
        self.address, self._timeout, self._journal, self._ids = address, timeout, journal, ids
        self._connection = None

    def write(self) -> None:
        """Inserts one row and records its acknowledgement. Raises what pymysql raises.

        After a failure the id is never used again, because that row may exist.
        """
        if self._connection is None:
            host, port = self.address.rsplit(":", 1)
            self._connection = pymysql.connect(host=host, port=int(port), autocommit=True, database="test_baton",
                                               connect_timeout=self._timeout, read_timeout=self._timeout,
                                               write_timeout=self._timeout, **ACCOUNT)
        try:
            row, sent = next(self._ids), time.monotonic()
            with self._connection.cursor() as cursor:
                cursor.execute(f"INSERT INTO acknowledged VALUES ({row}, {time.time_ns() // 1_000_000})")
        except (pymysql.MySQLError, OSError) as error:
            if errno_of(error) not in CANNOT_WRITE:
                self.close()
            raise
        self._journal.add(id=row, sent=sent, at=time.monotonic(), node=self.address)

    def close(self) -> None:
        connection, self._connection = self._connection, None
        if connection is not None:
            try:
                connection._force_close()  # a hung server must not delay the end of the connection
            except OSError:
                pass


def errno_of(error: Exception) -> int:
    return error.args[0] if error.args and isinstance(error.args[0], int) else 0


def search(addresses: list[str], make, retry: float) -> Target:
    """Tries all servers at once, each in a thread of its own, until one accepts a row; returns that one."""
    found, winner, lock = threading.Event(), [], threading.Lock()

    def attempt(target: Target) -> None:
        while not found.is_set():
            try:
                target.write()
            except (pymysql.MySQLError, OSError):
                found.wait(retry)
                continue
            with lock:
                if not winner:
                    winner.append(target)
                    found.set()
                    return
            break
        target.close()

    for address in addresses:
        threading.Thread(target=attempt, args=(make(address),), daemon=True).start()
    found.wait()
    return winner[0]


def main() -> None:
    path, rate, first, timeout, retry, *addresses = sys.argv[1:]
    journal, ids = Journal(path), itertools.count(int(first))

    def make(address: str) -> Target:
        return Target(address, float(timeout), journal, ids)

    threading.Thread(target=lambda: (sys.stdin.buffer.read(), os._exit(0)), daemon=True).start()
    target, due = search(addresses, make, float(retry)), time.monotonic()
    while True:
        due = max(due + 1 / float(rate), time.monotonic() - 0.1)  # after an outage it does not catch up
        time.sleep(max(0.0, due - time.monotonic()))
        try:
            target.write()
        except (pymysql.MySQLError, OSError) as error:
            journal.add(at=time.monotonic(), node=target.address, errno=errno_of(error), text=str(error))
            target.close()
            target = search(addresses, make, float(retry))


if __name__ == "__main__":
    main()
