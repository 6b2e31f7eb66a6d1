# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""ProxySQL as the scenarios see it: through its admin interface and its clients. Neither Debian nor conda-forge has the real one."""

import contextlib
import pathlib
import shutil
import socket

import pymysql
from sandbox.topology import WRITER, WRITER_PASSWORD

from .baton import free_port
from .finder import connect
from .program import LOOPBACK, Program, Unanswered

SECONDS = 10  # for one answer
LOAD, SAVE = "LOAD MYSQL SERVERS TO RUNTIME", "SAVE MYSQL SERVERS TO DISK"
WRITERS, READERS = 10, 20  # hostgroups


def real_program() -> str | None:
    return shutil.which("proxysql")


class ProxySql:
    """What the real one and the stand-in share. `address` is that of the admin interface, and `clients` that for applications."""

    name = "ProxySQL"
    USER, PASSWORD = "radmin", "radmin-sandbox"
    SAVED = "disk.mysql_servers"
    address: str
    clients: str
    alias: str

    def sql(self, text: str) -> list[dict]:
        """Runs statements of the admin interface."""
        raise NotImplementedError

    def session(self, hostgroup: int = WRITERS):
        """A client's session, with `execute(statement)` and `close()`. With `leave()`, another thread disconnects it during a statement."""
        raise NotImplementedError

    def settings(self) -> dict:
        return {"ProxySQLAdminAddresses": [self.address], "ProxySQLAdminUser": self.USER, "ProxySQLAdminPassword": self.PASSWORD,
                "ProxySQLWriterHostgroups": {self.alias: str(WRITERS)}}

    def load(self, rows: list[tuple[int, str, int]]) -> None:
        self.sql(f"INSERT INTO mysql_servers (hostgroup_id, hostname, port) VALUES {', '.join(map(str, rows))}; {LOAD}; {SAVE}")

    def start_monitor(self) -> None:
        """Lets ProxySQL move servers between the two hostgroups by their read_only."""
        self.sql(f"INSERT INTO mysql_replication_hostgroups (writer_hostgroup, reader_hostgroup) VALUES ({WRITERS}, {READERS}); {LOAD}")
        self.sql(SAVE)

    def set_variable(self, name: str, value: str) -> None:
        self.sql(f"UPDATE global_variables SET variable_value = '{value}' WHERE variable_name = '{name}'; LOAD MYSQL VARIABLES TO RUNTIME")

    def rows(self, table: str = "runtime_mysql_servers", hostgroup: int = WRITERS) -> list[str]:
        """The addresses of a hostgroup that are online."""
        found = self.sql(f"SELECT hostname, port FROM {table} WHERE hostgroup_id = {hostgroup} AND status = 'ONLINE'")
        return [f"{row['hostname']}:{row['port']}" for row in found]

    def master(self, _alias: str) -> str | None:
        found = self.rows()
        return found[0] if len(found) == 1 else None


class _RealSession:
    def __init__(self, address: str, hostgroup: int) -> None:
        self._connection, self._hostgroup = connect(address, 3 * SECONDS), hostgroup

    def execute(self, statement: str) -> tuple:
        with self._connection.cursor() as cursor:
            cursor.execute(f"/* hostgroup={self._hostgroup} */ {statement}")
            return cursor.fetchall()

    def leave(self) -> None:
        self._connection._sock.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        with contextlib.suppress(pymysql.MySQLError):
            self._connection.close()


class RealProxySql(Program, ProxySql):
    """The `proxysql` of the PATH, at its defaults."""

    name = "ProxySQL"

    def __init__(self, parent: pathlib.Path, alias: str, host: str) -> None:
        super().__init__(parent)
        self._host, self.address = host, f"{host}:{self.port}"
        self.alias, self.clients = alias, f"{LOOPBACK}:{free_port()}"

    def command_line(self) -> list[str]:
        config = self.folder / "proxysql.cnf"
        config.write_text(f'''datadir="{self.folder}"
admin_variables={{admin_credentials="{self.USER}:{self.PASSWORD}" mysql_ifaces="{self.address}" pgsql_ifaces="{LOOPBACK}:{free_port()}"}}
mysql_variables={{threads=1 interfaces="{self.clients}" monitor_username="{WRITER}" monitor_password="{WRITER_PASSWORD}"}}
pgsql_variables={{threads=1 interfaces="{LOOPBACK}:{free_port()}"}}
mysql_users=({{username="{WRITER}" password="{WRITER_PASSWORD}" default_hostgroup={WRITERS}}})
''', encoding="utf-8")
        return [str(real_program()), "--foreground", "--no-version-check", "--config", str(config)]

    def ready(self) -> bool:
        return bool(self.sql("SELECT 1"))

    def sql(self, text: str) -> list[dict]:
        try:
            with pymysql.connect(host=self._host, port=self.port, user=self.USER, password=self.PASSWORD, autocommit=None,
                                 connect_timeout=SECONDS, read_timeout=SECONDS) as connection:
                cursor = connection.cursor(pymysql.cursors.DictCursor)
                for statement in text.split("; "):
                    cursor.execute(statement)
                return list(cursor.fetchall())
        except pymysql.err.OperationalError as error:
            raise Unanswered(f"{self.name}: {error}") from error

    def session(self, hostgroup: int = WRITERS) -> _RealSession:
        return _RealSession(self.clients, hostgroup)
