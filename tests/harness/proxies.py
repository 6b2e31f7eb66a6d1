# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Real HAProxy in both ways that Baton steers it, and a stand-in for ProxySQL, which neither Debian nor conda-forge has.

Each has `settings()` for Baton, and `master(alias)`: the one server that it sends writes to, or None.
"""

import contextlib
import csv
import pathlib
import re
import shlex
import signal
import socket
import socketserver
import threading

import pymysql
from sandbox import Sandbox, process, programs

from .baton import free_port
from .program import LOOPBACK, Program, Unanswered

SECONDS = 10  # for one answer


class HaProxy(Program):
    """Clients connect to `address`. A subclass gives the lines of the backend `writer`."""

    def __init__(self, parent: pathlib.Path) -> None:
        super().__init__(parent)
        self.socket, self.admin_port = self.folder / "s", free_port()

    def backend(self) -> list[str]:
        raise NotImplementedError

    def command_line(self) -> list[str]:
        lines = ["global", "  maxconn 200", "  nbthread 1", f"  stats socket {self.socket} level admin",
                 f"  stats socket ipv4@{LOOPBACK}:{self.admin_port} level admin",
                 "defaults", "  mode tcp", "  retries 0", "  timeout connect 2s", "  timeout check 2s", "  timeout client 1h", "  timeout server 1h",
                 "frontend mysql", f"  bind {self.address}", "  default_backend writer", "backend writer", *self.backend()]
        (self.folder / "haproxy.cfg").write_text("\n".join(lines) + "\n", encoding="utf-8")
        return [*programs.argv("haproxy"), "-db", "-f", str(self.folder / "haproxy.cfg")]

    def ready(self) -> bool:
        return bool(self.servers())

    def tell(self, command: str) -> str:
        with socket.socket(socket.AF_UNIX) as line:
            line.settimeout(SECONDS)
            line.connect(str(self.socket))
            line.sendall(f"{command}\n".encode())
            with line.makefile() as answer:
                return answer.read()

    def servers(self) -> dict[str, str]:
        """The state of each server of the backend, by its address."""
        rows = csv.DictReader(self.tell("show stat writer 4 -1").splitlines())
        return {row["addr"]: row["status"] for row in rows}

    def master(self, _alias: str) -> str | None:
        used = [address for address, status in self.servers().items() if not status.startswith(("DOWN", "MAINT", "DRAIN"))]
        return used[0] if len(used) == 1 else None


class HaProxyAsking(HaProxy):
    """It lists all servers, and asks Baton's agent about each."""

    name = "HAProxy agent"

    def __init__(self, parent: pathlib.Path, alias: str, servers: list[str]) -> None:
        super().__init__(parent)
        self._alias, self._servers, self._agent_port = alias, servers, free_port()
        self._group: list[tuple[int, int]] = []

    def settings(self) -> dict:
        return {"HAProxyAgentAddress": f"{LOOPBACK}:{self._agent_port}"}

    def settings_of_node(self, http_port: int) -> dict:
        """Instead of `settings()`, for each node of a group, before HAProxy starts: it then asks the agent of the one that leads."""
        self._group.append((free_port(), http_port))
        return {"HAProxyAgentAddress": f"{LOOPBACK}:{self._group[-1][0]}"}

    def backend(self) -> list[str]:
        lines = [f"  default-server agent-check agent-addr {LOOPBACK} agent-port {self._agent_port} agent-inter 100ms "
                 "on-marked-down shutdown-sessions"]
        lines += [f'  server db{number} {address} agent-send "{self._alias} {address}\\n"' for number, address in enumerate(self._servers, 1)]
        if self._group:
            lines += ["listen agent", f"  bind {LOOPBACK}:{self._agent_port}", "  option httpchk GET /api/leader-check"]
            lines += [f"  server baton{number} {LOOPBACK}:{agent} check port {http} inter 200ms rise 1 fall 1"
                      for number, (agent, http) in enumerate(self._group, 1)]
        return lines


class HaProxyTold(HaProxy):
    """It has one server, whose address Baton sets. Until then, and after each start, that is a port where nothing listens."""

    name = "HAProxy runtime"

    def __init__(self, parent: pathlib.Path, alias: str) -> None:
        super().__init__(parent)
        self._alias, self._nowhere = alias, f"{LOOPBACK}:{free_port()}"

    def settings(self) -> dict:
        return {"HAProxyRuntimeSockets": [str(self.socket)], "HAProxyWriterServers": {self._alias: "writer/master"}}

    def backend(self) -> list[str]:
        return [f"  server master {self._nowhere}"]

    def master(self, _alias: str) -> str | None:
        found = super().master(_alias)
        return None if found == self._nowhere else found


class HaProxyOfManual(HaProxy):
    """The manual's sample below Debian's defaults, in master-worker mode as Debian runs it. Baton uses the master socket."""

    name = "HAProxy master"
    _MANUAL = pathlib.Path(__file__).resolve().parents[2] / "resources/docs"
    _DEFAULTS = "defaults\n mode http\n option httplog\n timeout connect 5000\n timeout client 50000\n timeout server 50000\n"

    def settings(self) -> dict:
        return {"HAProxyRuntimeSockets": [str(self.folder / "m")], "HAProxyWriterServers": {"shop": "shop/master"}}

    def sample(self, page: str = "applications.md") -> str:
        return re.search(r"```haproxy\n(.*?)```", (self._MANUAL / page).read_text(encoding="utf-8"), re.DOTALL)[1]

    def command_line(self) -> list[str]:
        sample = self.sample().replace("bind :3306", f"bind {self.address}").replace("master 127.0.0.1:1", f"master {LOOPBACK}:{self.admin_port}")
        config, program = self.folder / "haproxy.cfg", self.folder / "haproxy"
        config.write_text(f"global\n maxconn 200\n nbthread 1\n stats socket {self.socket} level admin\n{self._DEFAULTS}{sample}", encoding="utf-8")
        # A reload executes argv[0], which has to go through the package's loader again.
        loader, *rest = programs.argv("haproxy")
        program.write_text(f'#!/bin/sh\nexec {shlex.quote(loader)} --argv0 "$0" {shlex.join(rest)} "$@"\n', encoding="utf-8")
        program.chmod(0o755)
        return [str(program), "-W", "-S", str(self.folder / "m"), "-db", "-f", str(config)]

    def servers(self) -> dict[str, str]:
        return {row["addr"]: row["status"] for row in csv.DictReader(self.tell("show stat shop 4 -1").splitlines())}

    def reload(self) -> None:
        def worker() -> list[str]:
            with contextlib.suppress(OSError):
                return re.findall(r"\nPid: (\d+)", self.tell("show info"))
            return []
        before = worker()
        process.send(self.pid, self._mark, signal.SIGUSR2)
        process.wait_until(lambda: worker() not in (before, []), 60, "HAProxy does not reload")


class HaProxyHolding(HaProxyOfManual):
    """With the lines that the manual gives for holding traffic."""

    def settings(self) -> dict:
        return super().settings() | {"HAProxyHoldTraffic": True}

    def sample(self, page: str = "switching.md") -> str:
        return HaProxyOfManual.sample(self, "applications.md") + HaProxyOfManual.sample(self, page)


class HaProxyReading(HaProxyHolding):
    """With the manual's backend for readers at `read_address`, and with `checks` one that uses the agent check."""

    def __init__(self, parent: pathlib.Path, servers: list[str], checks: bool = False) -> None:
        super().__init__(parent)
        self._servers, self.read_address, self._agent_port = servers, f"{LOOPBACK}:{free_port()}", free_port()
        self.checks = checks

    def settings(self) -> dict:
        agent = {"HAProxyAgentAddress": f"{LOOPBACK}:{self._agent_port}"} if self.checks else {}
        return super().settings() | agent | {"PublishReaders": True, "HAProxyReaderBackends": {"shop": "shop_readers"}}

    def sample(self, page: str = "readers.md") -> str:
        head = HaProxyOfManual.sample(self, page).split("  server ")[0].replace("bind :3307", f"bind {self.read_address}")
        lines = [f"  server db{number} {address}" for number, address in enumerate(self._servers)]
        if self.checks:
            lines += ["backend asking", "  mode tcp", f"  default-server agent-check agent-addr {LOOPBACK} agent-port {self._agent_port}"]
            lines += [f'  server db{number} {address} agent-inter 100ms agent-send "shop {address} reader\\n"'
                      for number, address in enumerate(self._servers)]
        return super().sample() + head + "\n".join(lines) + "\n"

    def readers(self, backend: str = "shop_readers") -> set[str]:
        rows = csv.DictReader(self.tell(f"show stat {backend} 4 -1").splitlines())
        return {row["addr"] for row in rows if not row["status"].startswith(("DOWN", "MAINT", "DRAIN"))}


# mysql_servers as ProxySQL 2 has it.
_COLUMNS = """hostgroup_id INT NOT NULL DEFAULT 0, hostname VARCHAR(255) NOT NULL, port INT NOT NULL DEFAULT 3306,
    gtid_port INT NOT NULL DEFAULT 0, status VARCHAR(20) NOT NULL DEFAULT 'ONLINE', weight INT NOT NULL DEFAULT 1,
    compression INT NOT NULL DEFAULT 0, max_connections INT NOT NULL DEFAULT 1000, max_replication_lag INT NOT NULL DEFAULT 0,
    use_ssl INT NOT NULL DEFAULT 0, max_latency_ms INT NOT NULL DEFAULT 0, comment VARCHAR(255) NOT NULL DEFAULT '',
    PRIMARY KEY (hostgroup_id, hostname, port)"""
_COPIES = {b"LOAD MYSQL SERVERS TO RUNTIME": "runtime_mysql_servers", b"SAVE MYSQL SERVERS TO DISK": "disk_mysql_servers"}
# A connection is in use while it has a row in `sessions`. The lock lets no client take one during a load.
_STATISTICS = ["CREATE TABLE sessions (id INT AUTO_INCREMENT PRIMARY KEY, hostgroup INT, srv_host TEXT, srv_port INT, began DATETIME(3))",
               "CREATE VIEW stats_mysql_connection_pool AS SELECT hostgroup, COUNT(*) AS ConnUsed FROM sessions GROUP BY hostgroup",
               """CREATE VIEW stats_mysql_processlist AS SELECT 'app' AS user, '127.0.0.1' AS cli_host, id AS cli_port, hostgroup, srv_host,
               '' AS l_srv_host, 0 AS l_srv_port, TIMESTAMPDIFF(MICROSECOND, began, NOW(3)) DIV 1000 AS time_ms FROM sessions"""]
_TAKE = """DO GET_LOCK('runtime', 60); INSERT INTO sessions SELECT NULL, hostgroup_id, hostname, port, NOW(3) FROM runtime_mysql_servers
    WHERE hostgroup_id = {} AND status = 'ONLINE' LIMIT 1; DO RELEASE_LOCK('runtime'); SELECT * FROM sessions WHERE id = LAST_INSERT_ID()"""
_QUERY, _PREPARE = b"\x03", b"\x16"


class _Rewriter(socketserver.BaseRequestHandler):
    """Passes a connection on to the server behind, with ProxySQL's two statements put into SQL."""

    def handle(self) -> None:
        with contextlib.suppress(OSError), socket.create_connection((LOOPBACK, self.server.behind)) as behind:
            threading.Thread(target=self._answer, args=(behind,), daemon=True).start()
            try:
                with self.request.makefile("rb") as packets:
                    while len(head := packets.read(4)) == 4:
                        body = packets.read(int.from_bytes(head[:3], "little"))
                        body = self._rewritten(body) if head[3] == 0 else body
                        behind.sendall(len(body).to_bytes(3, "little") + head[3:] + body)
            finally:
                behind.shutdown(socket.SHUT_RDWR)

    def _answer(self, behind: socket.socket) -> None:
        with contextlib.suppress(OSError):
            while data := behind.recv(65536):
                self.request.sendall(data)
        with contextlib.suppress(OSError):
            self.request.shutdown(socket.SHUT_RDWR)

    @staticmethod
    def _rewritten(command: bytes) -> bytes:
        if command[:1] == _PREPARE:
            return _QUERY + b"SIGNAL SQLSTATE '28000' SET MESSAGE_TEXT = 'the admin interface prepares no statements'"
        table = _COPIES.get(command[1:].upper()) if command[:1] == _QUERY else None
        return _QUERY + f"CALL fill_{table}()".encode() if table else command


class ProxySqlStandIn:
    """A MariaDB server with ProxySQL's tables of servers, behind `address`. It routes nothing: clients ask `master()` where to write.

    It is started, killed and hung as a Program is.
    """

    name = "ProxySQL"
    USER, PASSWORD, HOSTGROUP = "radmin", "radmin-sandbox", 10

    def __init__(self, sandbox_name: str, baton: str, alias: str, options: tuple[str, ...] = ()) -> None:
        self._alias = alias
        self._sandbox = Sandbox.up(sandbox_name, nodes=1, baton=baton, replace=True, options=("--init-connect=USE main", *options))
        self._node = self._sandbox.master
        self.log = self._node.log
        self.tables_address = self._node.address  # without LOAD and SAVE, but with TLS if `options` set it up
        try:
            self._node.sql(self._schema())
            self._front = socketserver.ThreadingTCPServer((LOOPBACK, 0), _Rewriter)
        except BaseException:
            self._sandbox.down()
            raise
        self._front.daemon_threads, self._front.behind = True, self._node.port
        self.address = f"{LOOPBACK}:{self._front.server_address[1]}"
        threading.Thread(target=self._front.serve_forever, args=(0.1,), daemon=True).start()

    def _schema(self) -> str:
        statements = ["CREATE DATABASE main", "USE main", f"CREATE TABLE mysql_servers ({_COLUMNS})",
                      f"CREATE USER {self.USER} IDENTIFIED BY '{self.PASSWORD}'", f"GRANT SELECT, EXECUTE ON main.* TO {self.USER}",
                      f"GRANT INSERT, UPDATE, DELETE ON main.mysql_servers TO {self.USER}", "SET GLOBAL innodb_flush_log_at_trx_commit = 1"]
        statements += [f"CREATE TABLE {layer}mysql_replication_hostgroups (writer_hostgroup INT)" for layer in ("", "runtime_")]
        for table in _COPIES.values():
            statements += [f"CREATE TABLE {table} LIKE mysql_servers",
                           f"CREATE PROCEDURE fill_{table}() BEGIN DO GET_LOCK('runtime', 60); START TRANSACTION; DELETE FROM {table}; "
                           f"INSERT INTO {table} SELECT * FROM mysql_servers; COMMIT; DO RELEASE_LOCK('runtime'); END"]
        return "; ".join(statements + _STATISTICS)

    def settings(self) -> dict:
        return {"ProxySQLAdminAddresses": [self.address], "ProxySQLAdminUser": self.USER, "ProxySQLAdminPassword": self.PASSWORD,
                "ProxySQLWriterHostgroups": {self._alias: str(self.HOSTGROUP)}}

    def sql(self, text: str) -> list[dict]:
        try:
            return self._node.sql(f"USE main; {text}", SECONDS)
        except pymysql.err.OperationalError as error:
            raise Unanswered(f"{self.name}: {error}") from error

    def rows(self, table: str, hostgroup: int = HOSTGROUP) -> list[str]:
        """The addresses of a hostgroup that are online."""
        found = self.sql(f"SELECT hostname, port FROM {table} WHERE hostgroup_id = {hostgroup} AND status = 'ONLINE'")
        return [f"{row['hostname']}:{row['port']}" for row in found]

    def master(self, _alias: str) -> str | None:
        found = self.rows("runtime_mysql_servers")
        return found[0] if len(found) == 1 else None

    @contextlib.contextmanager
    def connection_in_use(self):
        """Waits for an online writer as a query does, and gives its address. Meanwhile the connection counts as used."""
        session, = process.wait_until(lambda: self.sql(_TAKE.format(self.HOSTGROUP)), process.HANG_LIMIT, "no writer is online")
        try:
            yield f"{session['srv_host']}:{session['srv_port']}"
        finally:
            self.sql(f"DELETE FROM sessions WHERE id = {session['id']}")

    def spawn(self) -> None:
        if not self._node.alive:
            self._node.spawn()

    def await_ready(self) -> None:
        self._node.await_ready()

    def kill9(self) -> None:
        self._node.end()

    def hang(self) -> None:
        self._node.fault("hang")

    def resume(self) -> None:
        self._node.fault("resume")

    def close(self) -> None:
        self._sandbox.down()
        self._front.shutdown()
        self._front.server_close()
