# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The engines a case can run on: each hands out empty, migrated backends, fills them, and is asked what is in them."""

import contextlib
import itertools
import pathlib
import queue
import re
import shutil
import sqlite3
import sys
import tempfile

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1]))

from sandbox import CannotBeHad, Sandbox  # noqa: E402  the path is set above
from sandbox.flavours import flavour  # noqa: E402

ACCOUNT = ("compat", "compat")
# What a migrated backend begins with.
KEPT = {"baton_schema", "orchestrator_db_deployments", "active_node"}


def verb(table: str) -> str:
    """Tables in KEPT may already have the row that is to be inserted."""
    return "REPLACE" if table in KEPT else "INSERT"


class Sqlite:
    """A file for each case, copied from one that is migrated once."""

    def __init__(self, migrate) -> None:
        self._folder = tempfile.TemporaryDirectory(prefix="baton-compat-")
        self._template = pathlib.Path(self._folder.name, "template.sqlite3")
        self._numbers = itertools.count()
        migrate(self.settings(self._template))
        with contextlib.closing(sqlite3.connect(self._template)) as connection:
            connection.execute("PRAGMA wal_checkpoint(TRUNCATE)")

    @staticmethod
    def settings(store: pathlib.Path) -> dict:
        return {"BackendDB": "sqlite", "SQLite3DataFile": str(store)}

    @contextlib.contextmanager
    def backend(self):
        store = pathlib.Path(self._folder.name, f"{next(self._numbers)}.sqlite3")
        shutil.copyfile(self._template, store)
        with contextlib.closing(sqlite3.connect(store)) as connection:
            yield SqliteBackend(self.settings(store), connection)
        store.unlink()

    def close(self) -> None:
        self._folder.cleanup()


class SqliteBackend:
    times = False  # whether a time column that must be given also needs a value

    def __init__(self, settings: dict, connection: sqlite3.Connection) -> None:
        self.settings, self._connection = settings, connection

    def columns(self, table: str) -> list[tuple[str, str, bool]]:
        """(name, type, whether an INSERT must name it)."""
        found = self._connection.execute(f"PRAGMA table_info({table})").fetchall()
        return [(name, kind, bool(not_null) and default is None and not (key and kind.upper() == "INTEGER"))
                for _, name, kind, not_null, default, key in found]

    def insert(self, table: str, values: dict) -> None:
        names, marks = ", ".join(values), ", ".join("?" * len(values))
        self._connection.execute(f"{verb(table)} INTO {table} ({names}) VALUES ({marks})", list(values.values()))

    def commit(self) -> None:
        self._connection.commit()

    def query(self, sql: str) -> list[tuple]:
        return self._connection.execute(sql).fetchall()


class Server:
    """A database for each case that runs at a time, on one sandboxed server; emptied between cases."""

    def __init__(self, flavor: str, baton: str, jobs: int, migrate) -> None:
        flavour(flavor).fetch(print)
        self._sandbox = Sandbox.up(f"compat-{flavor}", flavor=flavor, nodes=1, baton=baton, replace=True)
        self._node = self._sandbox.master
        user, password = ACCOUNT
        self._node.sql(f"CREATE USER '{user}'@'%' IDENTIFIED BY '{password}'")
        self._node.sql(f"GRANT ALL ON *.* TO '{user}'@'%'")
        self._free = queue.Queue()
        try:
            for number in range(jobs):
                name = f"compat_{number}"
                self._node.sql(f"CREATE DATABASE {name}")
                migrate(self.settings(name))
                self._free.put(name)
        except BaseException:
            self.close()
            raise

    def settings(self, database: str) -> dict:
        host, _, port = self._node.address.rpartition(":")
        user, password = ACCOUNT
        return {"BackendDB": "mysql", "MySQLOrchestratorHost": host, "MySQLOrchestratorPort": int(port),
                "MySQLOrchestratorDatabase": database, "MySQLOrchestratorUser": user, "MySQLOrchestratorPassword": password}

    @contextlib.contextmanager
    def backend(self):
        name = self._free.get()
        try:
            backend = ServerBackend(self.settings(name))
            backend.clear()
            yield backend
            backend.close()
        finally:
            self._free.put(name)

    def close(self) -> None:
        self._sandbox.down()


class ServerBackend:
    times = True

    def __init__(self, settings: dict) -> None:
        import pymysql
        self.settings = settings
        self._connection = pymysql.connect(
            host=settings["MySQLOrchestratorHost"], port=settings["MySQLOrchestratorPort"], charset="utf8mb4",
            user=settings["MySQLOrchestratorUser"], password=settings["MySQLOrchestratorPassword"],
            database=settings["MySQLOrchestratorDatabase"], autocommit=True, init_command="SET time_zone = '+00:00'")

    def clear(self) -> None:
        for (table,) in self.query("SHOW TABLES"):
            if table not in KEPT:
                self._run(f"DELETE FROM {table}")
        self._run("UPDATE active_node SET hostname = '', token = '', first_seen_active = '1971-01-01', last_seen_active = '1971-01-01'")

    def columns(self, table: str) -> list[tuple[str, str, bool]]:
        found = self.query("SELECT column_name, data_type, is_nullable, column_default, extra FROM information_schema.columns "
                           f"WHERE table_schema = DATABASE() AND table_name = '{table}' ORDER BY ordinal_position")
        return [(name, kind, nullable == "NO" and default is None and "auto_increment" not in extra)
                for name, kind, nullable, default, extra in found]

    def insert(self, table: str, values: dict) -> None:
        names, marks = ", ".join(values), ", ".join(["%s"] * len(values))
        self._run(f"{verb(table)} INTO {table} ({names}) VALUES ({marks})", list(values.values()))

    def commit(self) -> None:
        pass

    def query(self, sql: str) -> list[tuple]:
        return list(self._run(re.sub(r"strftime\('%s', (\w+)\)", r"UNIX_TIMESTAMP(\1)", sql)).fetchall())

    def _run(self, sql: str, values: list | None = None):
        cursor = self._connection.cursor()
        cursor.execute(sql, values)
        return cursor

    def close(self) -> None:
        self._connection.close()
