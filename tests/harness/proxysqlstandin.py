# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A stand-in for ProxySQL 2: its tables on a MariaDB server, its monitor, its query rules, and how it lends connections to sessions."""

import collections
import contextlib
import re
import select
import socket
import socketserver
import threading
import time

import pymysql
from sandbox import Sandbox, TooLate, process
from sandbox.flavours.base import IS_READ_ONLY
from sandbox.topology import WRITER, WRITER_PASSWORD

from .finder import connect
from .program import AWAY, LOOPBACK, Unanswered
from .proxysql import LOAD, READERS, SECONDS, WRITERS, ProxySql, RealProxySql, real_program

# mysql_servers as ProxySQL 2 has it.
_COLUMNS = """hostgroup_id INT NOT NULL DEFAULT 0, hostname VARCHAR(255) NOT NULL, port INT NOT NULL DEFAULT 3306,
    gtid_port INT NOT NULL DEFAULT 0, status VARCHAR(20) NOT NULL DEFAULT 'ONLINE', weight INT NOT NULL DEFAULT 1,
    compression INT NOT NULL DEFAULT 0, max_connections INT NOT NULL DEFAULT 1000, max_replication_lag INT NOT NULL DEFAULT 0,
    use_ssl INT NOT NULL DEFAULT 0, max_latency_ms INT NOT NULL DEFAULT 0, comment VARCHAR(255) NOT NULL DEFAULT '',
    PRIMARY KEY (hostgroup_id, hostname, port)"""
_COPIES = {LOAD.encode(): "live_servers", b"SAVE MYSQL SERVERS TO DISK": "disk_mysql_servers"}
_DELAY = "mysql-auto_increment_delay_multiplex"
_DELAY_SECONDS = 10
_ALSO_READER = "mysql-monitor_writer_is_also_reader"
_KILLS = "mysql-kill_backend_connection_when_disconnect"
_TIMEOUTS_FOR_READ_ONLY = 3  # of 1.2 s each
_PING_ERRORS_FOR_SHUNNING = 3
_CONNECT_ERRORS_FOR_SHUNNING, _SHUN_SECONDS = 5, 10  # the errors within a second
_SHUN_SECONDS_WHILE_CLIENTS_WAIT = 2
_LAG_WHEN_NULL = 60
_ACCESS_DENIED, _NO_SERVER = 1045, 9001
_ROW = "hostgroup_id, hostname, port"
_ROW_OF_SESSION = "hostgroup, srv_host, srv_port"
# A connection is in use while it has a row in `sessions`. The lock lets no client take one during a load.
# `live_servers` is what has been loaded. `lagging` outlasts a load, and a deleted row shows while a session has a connection there.
_TABLES = ["""CREATE TABLE sessions (id INT AUTO_INCREMENT PRIMARY KEY, hostgroup INT, srv_host TEXT, srv_port INT, spoke DATETIME(3),
           l_srv_port INT, until DATETIME(3), is_dropped BOOL)""",
           "CREATE VIEW in_use AS SELECT * FROM sessions WHERE until IS NULL OR until > NOW(3)",
           f"CREATE TABLE lagging (hostgroup_id INT, hostname VARCHAR(255), port INT, PRIMARY KEY ({_ROW}))",
           f"""CREATE VIEW runtime_mysql_servers AS SELECT {_ROW}, gtid_port,
           IF(status = 'ONLINE' AND max_replication_lag AND ({_ROW}) IN (SELECT * FROM lagging), 'SHUNNED', status) AS status,
           weight, compression, max_connections, max_replication_lag, use_ssl, max_latency_ms, comment FROM live_servers
           UNION SELECT {_ROW_OF_SESSION}, 0, 'OFFLINE_HARD', 1, 0, 1000, 0, 0, 0, '' FROM in_use
           WHERE ({_ROW_OF_SESSION}) NOT IN (SELECT {_ROW} FROM live_servers)""",
           f"""CREATE TABLE counters (hostgroup_id INT, hostname VARCHAR(255), port INT, ConnOK INT DEFAULT 0, ConnERR INT DEFAULT 0,
           Bytes_data_recv INT DEFAULT 0, PRIMARY KEY ({_ROW}))""",
           f"""CREATE VIEW stats_mysql_connection_pool AS SELECT hostgroup_id AS hostgroup, hostname AS srv_host, port AS srv_port, status,
           (SELECT COUNT(*) FROM in_use WHERE ({_ROW_OF_SESSION}) = (r.hostgroup_id, r.hostname, r.port)) AS ConnUsed,
           IFNULL(ConnOK, 0) AS ConnOK, IFNULL(ConnERR, 0) AS ConnERR, IFNULL(Bytes_data_recv, 0) AS Bytes_data_recv
           FROM runtime_mysql_servers AS r LEFT JOIN counters USING ({_ROW})""",
           "CREATE TABLE mysql_users AS SELECT 1 AS transaction_persistent",
           """CREATE TABLE mysql_query_rules (rule_id INT, active INT, match_digest TEXT, destination_hostgroup INT, cache_ttl INT,
           apply INT)""",
           f"GRANT SELECT ON main.* TO {WRITER}",
           f"""CREATE VIEW stats_mysql_processlist AS SELECT '{WRITER}' AS user, '{LOOPBACK}' AS cli_host, id AS cli_port, hostgroup,
           srv_host, IF(l_srv_port, '{LOOPBACK}', '') AS l_srv_host, l_srv_port,
           TIMESTAMPDIFF(MICROSECOND, spoke, NOW(3)) DIV 1000 AS time_ms FROM in_use""",
           "CREATE TABLE global_variables (variable_name TEXT, variable_value TEXT)",
           f"INSERT INTO global_variables VALUES ('{_DELAY}', '5'), ('mysql-multiplexing', 'true'), ('{_ALSO_READER}', 'true'), "
           f"('mysql-query_retries_on_failure', '1'), ('{_KILLS}', 'true'), ('mysql-monitor_ping_interval', '8000'), "
           "('mysql-monitor_replication_lag_interval', '10000'), "
           f"('mysql-monitor_username', '{WRITER}'), ('mysql-monitor_password', '{WRITER_PASSWORD}')",
           "CREATE DATABASE disk", "CREATE VIEW disk.mysql_servers AS SELECT * FROM main.disk_mysql_servers",
           f"GRANT SELECT ON disk.* TO {ProxySql.USER}", f"GRANT UPDATE ON main.global_variables TO {ProxySql.USER}",
           "CREATE VIEW runtime_global_variables AS SELECT * FROM global_variables",
           "CREATE TABLE mysql_replication_hostgroups (writer_hostgroup INT, reader_hostgroup INT)",
           "CREATE VIEW runtime_mysql_replication_hostgroups AS SELECT * FROM mysql_replication_hostgroups"]
_DROP_CONNECTIONS = f"""DELETE FROM live_servers WHERE status = 'OFFLINE_HARD';
    UPDATE sessions SET is_dropped = TRUE WHERE ({_ROW_OF_SESSION}) NOT IN (SELECT {_ROW} FROM live_servers)"""
_TAKE = f"""DO GET_LOCK('runtime', 60); INSERT INTO sessions SELECT NULL, {_ROW}, NOW(3), 0, NULL, FALSE
    FROM runtime_mysql_servers WHERE hostgroup_id = {{}} AND status = 'ONLINE' AND weight > 0 ORDER BY -LOG(RAND()) / weight LIMIT 1;
    DO RELEASE_LOCK('runtime'); SELECT *, (SELECT variable_value FROM global_variables WHERE variable_name = '{_DELAY}') AS delay
    FROM sessions WHERE id = LAST_INSERT_ID()"""
_COPY_ROW = """INSERT IGNORE INTO live_servers SELECT {to}, hostname, port, gtid_port, IF(status = 'SHUNNED', 'ONLINE', status),
    weight, compression, max_connections, max_replication_lag, use_ssl, max_latency_ms, comment FROM live_servers
    WHERE hostgroup_id = {source} AND {server}"""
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

    def _rewritten(self, command: bytes) -> bytes:
        if command[:1] == _PREPARE:
            return _QUERY + b"SIGNAL SQLSTATE '28000' SET MESSAGE_TEXT = 'the admin interface prepares no statements'"
        if command[:1] == _QUERY and all(line.startswith(b"--") for line in command[1:].splitlines()):
            return _QUERY + b"SIGNAL SQLSTATE '28000' SET MYSQL_ERRNO = 1045, MESSAGE_TEXT = 'the statement is only a comment'"
        if command[1:] in (b"LOAD MYSQL VARIABLES TO RUNTIME", b"SAVE MYSQL VARIABLES TO DISK"):
            return _QUERY + b"DO 0"
        table = _COPIES.get(command[1:].upper()) if command[:1] == _QUERY else None
        return _QUERY + f"CALL fill_{table}()".encode() if table else command


class _Client(_Rewriter):
    """A client of the port for applications. The server behind only logs it in, and formats the first row of each result."""

    def setup(self) -> None:
        self._sessions = {hostgroup: self.server.proxy.session(hostgroup) for hostgroup in (WRITERS, READERS)}
        self._is_in_transaction = False

    def finish(self) -> None:
        for session in self._sessions.values():
            session.close()

    def _rewritten(self, command: bytes) -> bytes:
        if command[:1] != _QUERY:
            return command
        try:
            rows = self._execute(command[1:].decode())
        except pymysql.MySQLError as error:
            return _QUERY + f"SIGNAL SQLSTATE 'HY000' SET MYSQL_ERRNO = {error.args[0]}, MESSAGE_TEXT = {error.args[1]!r}".encode()
        return _QUERY + (f"SELECT {', '.join(repr(str(cell)) for cell in rows[0])}" if rows else "DO 0").encode()

    def _execute(self, statement: str) -> tuple:
        """A transaction stays in the account's default hostgroup, unless transaction_persistent is 0."""
        proxy, hostgroup = self.server.proxy, WRITERS
        rule = next((rule for rule in proxy.sql("SELECT * FROM mysql_query_rules WHERE active ORDER BY rule_id")
                     if re.search(rule["match_digest"], statement, re.IGNORECASE)), {})
        if not (self._is_in_transaction and proxy.sql("SELECT 1 FROM mysql_users WHERE transaction_persistent")):
            hostgroup = rule.get("destination_hostgroup") or WRITERS
        self._is_in_transaction = _is_in_transaction_after(statement, self._is_in_transaction)
        until, rows = proxy.cache.get(statement, (0, ()))
        if until < time.monotonic():
            rows = self._sessions[hostgroup].execute(statement)
            if rule.get("cache_ttl"):
                proxy.cache[statement] = (time.monotonic() + rule["cache_ttl"] / 1000, rows)
        return rows


def _is_in_transaction_after(statement: str, was_in_one: bool) -> bool:
    return statement in ("BEGIN", "START TRANSACTION") or (was_in_one and statement not in ("COMMIT", "ROLLBACK"))


class _Session:
    """It has a connection during a statement or transaction, for some statements after one that made an id, and while it is pinned."""

    def __init__(self, proxy: "ProxySqlStandIn", hostgroup: int) -> None:
        self._proxy, self._hostgroup = proxy, hostgroup
        self._pool: dict[str, pymysql.Connection] = {}
        self._taken: dict | None = None
        self._is_pinned = self._is_in_transaction = False
        self._kept_for, self._kept_until = 0, 0.0

    def execute(self, statement: str) -> tuple:
        try:
            connection = self._connection()
            with connection.cursor() as cursor:
                with self._proxy.running(self._taken["id"], connection._sock):
                    cursor.execute(statement)
                self._proxy.count(self._taken, "Bytes_data_recv")
                self._keep_or_return(statement, connection, bool(cursor.lastrowid))
                return cursor.fetchall()
        except (pymysql.MySQLError, OSError):
            self.close()
            raise

    def leave(self) -> None:
        address = f"{self._taken['srv_host']}:{self._taken['srv_port']}"
        connection = self._pool[address]
        if self._proxy.variables()[_KILLS] == "true":
            with connect(address, SECONDS) as killer:
                killer.cursor().execute(f"KILL {connection.thread_id()}")
        else:
            connection._sock.shutdown(socket.SHUT_RDWR)

    def close(self) -> None:
        self._return()
        for connection in self._pool.values():
            with contextlib.suppress(pymysql.MySQLError):
                connection.close()
        self._pool.clear()

    def _connection(self) -> pymysql.Connection:
        if self._kept_for and time.monotonic() > self._kept_until and not (self._is_pinned or self._is_in_transaction):
            self._return()
        if not self._taken:
            self._taken = self._proxy.take_connection(self._hostgroup)
        elif self._proxy.is_dropped(self._taken["id"]):
            raise pymysql.err.OperationalError(2013, "Lost connection to MySQL server during query")
        address = f"{self._taken['srv_host']}:{self._taken['srv_port']}"
        if address in self._pool and select.select([self._pool[address]._sock], [], [], 0)[0] and not self._taken["l_srv_port"]:
            del self._pool[address]  # an idle connection that the server has ended
        if address not in self._pool:
            self._pool[address] = self._proxy.connect_to(self._taken)
            self._pool[address]._read_timeout = process.HANG_LIMIT
        return self._pool[address]

    def _keep_or_return(self, statement: str, connection: pymysql.Connection, has_made_id: bool) -> None:
        self._is_pinned |= statement.startswith("SET @")
        self._is_in_transaction = _is_in_transaction_after(statement, self._is_in_transaction)
        self._kept_for = int(self._taken["delay"]) if has_made_id else max(0, self._kept_for - 1)
        self._kept_until = time.monotonic() + _DELAY_SECONDS
        if not (self._is_pinned or self._is_in_transaction or self._kept_for):
            self._return()
            return
        until = "NULL" if self._is_pinned or self._is_in_transaction else f"NOW(3) + INTERVAL {_DELAY_SECONDS} SECOND"
        self._taken["l_srv_port"] = port = connection._sock.getsockname()[1]
        self._proxy.sql(f"UPDATE sessions SET spoke = NOW(3), l_srv_port = {port}, until = {until} WHERE id = {self._taken['id']}")

    def _return(self) -> None:
        taken, self._taken, self._kept_for = self._taken, None, 0
        self._is_pinned = self._is_in_transaction = False
        if taken:
            self._proxy.sql(f"DELETE FROM sessions WHERE id = {taken['id']}")


class ProxySqlStandIn(ProxySql):
    """It is started, killed and hung as a Program is."""

    def __init__(self, sandbox_name: str, baton: str, alias: str, options: tuple[str, ...] = (), host: str = LOOPBACK) -> None:
        self._running: dict[int, socket.socket] = {}
        self._timeouts: collections.Counter = collections.Counter()
        self._ping_errors: collections.Counter = collections.Counter()
        self._connect_errors: dict[str, list[float]] = {}
        self._shunned: dict[str, tuple[float, float]] = {}  # since and until
        self.cache: dict[str, tuple[float, tuple]] = {}  # by statement: until when its rows are valid
        self.alias, self._closed = alias, threading.Event()
        self._sandbox = Sandbox.up(sandbox_name, nodes=1, baton=baton, replace=True, options=("--init-connect=USE main", *options))
        self._node = self._sandbox.master
        self.log = self._node.log
        self.tables_address = self._node.address  # without LOAD and SAVE, but with TLS if `options` set it up
        try:
            self._node.sql(self._schema())
            self._fronts = [socketserver.ThreadingTCPServer((host, 0), kind) for kind in (_Rewriter, _Client)]
        except BaseException:
            self._sandbox.down()
            raise
        self.address, self.clients = (f"{host}:{front.server_address[1]}" for front in self._fronts)
        for front in self._fronts:
            front.daemon_threads, front.behind, front.proxy = True, self._node.port, self
            threading.Thread(target=front.serve_forever, args=(0.1,), daemon=True).start()
        threading.Thread(target=self._check_lag_of_all, daemon=True).start()
        threading.Thread(target=self._end_dropped_queries, daemon=True).start()
        threading.Thread(target=self._ping_all, daemon=True).start()

    def variables(self) -> dict[str, str]:
        return {row["variable_name"]: row["variable_value"] for row in self.sql("SELECT * FROM global_variables")}

    def take_connection(self, hostgroup: int) -> dict:
        """The session's row. While a client waits, a server that has failed is tried again sooner."""
        def take() -> list[dict]:
            taken = self.sql(_TAKE.format(hostgroup))
            for address, (since, _) in [] if taken else list(self._shunned.items()):
                if time.monotonic() - since > _SHUN_SECONDS_WHILE_CLIENTS_WAIT:
                    self._change_status(address, "SHUNNED", "ONLINE")
            return taken
        try:
            return process.wait_until(take, SECONDS, "no server is online")[0]
        except TooLate as error:
            raise pymysql.err.OperationalError(_NO_SERVER, f"Max connect timeout reached while reaching hostgroup {hostgroup}") from error

    def is_dropped(self, session: int) -> bool:
        return not self.sql(f"SELECT id FROM sessions WHERE id = {session} AND NOT is_dropped")

    def count(self, session: dict, column: str) -> None:
        self.sql(f"INSERT INTO counters ({_ROW}, {column}) "
                 f"VALUES ({session['hostgroup']}, '{session['srv_host']}', {session['srv_port']}, 1) "
                 f"ON DUPLICATE KEY UPDATE {column} = {column} + 1")

    def connect_to(self, session: dict) -> pymysql.Connection:
        address = f"{session['srv_host']}:{session['srv_port']}"
        try:
            connection = connect(address, SECONDS)
        except pymysql.MySQLError:
            self.count(session, "ConnERR")
            now = time.monotonic()
            self._connect_errors[address] = [at for at in self._connect_errors.get(address, []) if now - at < 1] + [now]
            if len(self._connect_errors[address]) >= _CONNECT_ERRORS_FOR_SHUNNING:
                self._shun(address, _SHUN_SECONDS)
            raise
        self.count(session, "ConnOK")
        return connection

    def _connect_as_monitor(self, address: str, variables: dict[str, str]) -> pymysql.Connection:
        host, port = address.rsplit(":", 1)
        return pymysql.connect(host=host, port=int(port), user=variables["mysql-monitor_username"],
                               password=variables["mysql-monitor_password"], connect_timeout=1, read_timeout=1, write_timeout=1)

    def _change_status(self, address: str, before: str, after: str) -> None:
        self.sql(f"DO GET_LOCK('runtime', 60); UPDATE live_servers SET status = '{after}' WHERE status = '{before}' "
                 f"AND CONCAT(hostname, ':', port) = '{address}'; DO RELEASE_LOCK('runtime')")

    def _shun(self, address: str, seconds: float) -> None:
        self._change_status(address, "ONLINE", "SHUNNED")
        self._shunned[address] = (time.monotonic(), time.monotonic() + seconds)
        self.sql(f"UPDATE sessions SET is_dropped = TRUE WHERE CONCAT(srv_host, ':', srv_port) = '{address}' "
                 f"AND ({_ROW_OF_SESSION}) IN (SELECT {_ROW} FROM live_servers WHERE status = 'SHUNNED')")

    def _check_lag_of_all(self) -> None:
        checked = time.monotonic()
        while not self._closed.wait(0.5):
            with contextlib.suppress(*AWAY, pymysql.MySQLError):
                variables = self.variables()
                if time.monotonic() - checked >= int(variables["mysql-monitor_replication_lag_interval"]) / 1000:
                    checked = time.monotonic()
                    for row in self.sql("SELECT * FROM live_servers WHERE max_replication_lag > 0 AND status NOT LIKE 'OFFLINE%'"):
                        with contextlib.suppress(pymysql.MySQLError):
                            self._check_lag(row, variables)

    def _check_lag(self, row: dict, variables: dict[str, str]) -> None:
        """On MySQL 8.4 the statement fails, and nothing is shunned."""
        with self._connect_as_monitor(f"{row['hostname']}:{row['port']}", variables) as connection:
            cursor = connection.cursor(pymysql.cursors.DictCursor)
            cursor.execute("SHOW SLAVE STATUS")
            lag = (cursor.fetchone() or {}).get("Seconds_Behind_Master", 0)
        key = f"({row['hostgroup_id']}, '{row['hostname']}', {row['port']})"
        is_lagging = (_LAG_WHEN_NULL if lag is None else lag) > row["max_replication_lag"]
        self.sql(f"INSERT IGNORE INTO lagging VALUES {key}" if is_lagging else f"DELETE FROM lagging WHERE ({_ROW}) = {key}")

    def _ping_all(self) -> None:
        """It runs also without mysql_replication_hostgroups."""
        pinged = time.monotonic()
        while not self._closed.wait(0.5):
            with contextlib.suppress(*AWAY, pymysql.MySQLError):
                variables = self.variables()
                if time.monotonic() - pinged >= int(variables["mysql-monitor_ping_interval"]) / 1000:
                    pinged = time.monotonic()
                    for row in self.sql("SELECT DISTINCT hostname, port FROM runtime_mysql_servers WHERE status NOT LIKE 'OFFLINE%'"):
                        self._ping(f"{row['hostname']}:{row['port']}", variables)
                for address, (_, until) in list(self._shunned.items()):
                    if until < time.monotonic() and self._ping_errors[address] < _PING_ERRORS_FOR_SHUNNING:
                        self._change_status(address, "SHUNNED", "ONLINE")
                        del self._shunned[address]

    def _ping(self, address: str, variables: dict[str, str]) -> None:
        try:
            self._connect_as_monitor(address, variables).close()
            self._ping_errors[address] = 0
        except pymysql.MySQLError as error:
            self._ping_errors[address] = 0 if error.args[0] == _ACCESS_DENIED else self._ping_errors[address] + 1
        if self._ping_errors[address] >= _PING_ERRORS_FOR_SHUNNING:
            self._shun(address, 0)

    @contextlib.contextmanager
    def running(self, session: int, connection: socket.socket):
        self._running[session] = connection
        try:
            yield
        finally:
            del self._running[session]

    def _end_dropped_queries(self) -> None:
        """An idle session keeps its connection, with its locks, until its client speaks."""
        while not self._closed.wait(0.2):
            for session, connection in list(self._running.items()):
                with contextlib.suppress(*AWAY):
                    if self.is_dropped(session) and session in self._running:
                        connection.shutdown(socket.SHUT_RDWR)

    def _schema(self) -> str:
        statements = ["CREATE DATABASE main", "USE main", f"CREATE TABLE mysql_servers ({_COLUMNS})",
                      f"CREATE USER {self.USER} IDENTIFIED BY '{self.PASSWORD}'", f"GRANT SELECT, EXECUTE ON main.* TO {self.USER}",
                      f"GRANT INSERT, UPDATE, DELETE ON main.mysql_servers TO {self.USER}", "SET GLOBAL innodb_flush_log_at_trx_commit = 1"]
        for table in _COPIES.values():
            statements += [f"CREATE TABLE {table} LIKE mysql_servers",
                           f"CREATE PROCEDURE fill_{table}() BEGIN DO GET_LOCK('runtime', 60); START TRANSACTION; DELETE FROM {table}; "
                           f"INSERT INTO {table} SELECT * FROM mysql_servers; {_DROP_CONNECTIONS}; COMMIT; DO RELEASE_LOCK('runtime'); END"]
        return "; ".join(statements + _TABLES)

    def sql(self, text: str) -> list[dict]:
        for statement, table in _COPIES.items():
            text = text.replace(statement.decode(), f"CALL fill_{table}()")
        text = re.sub("; (LOAD|SAVE) MYSQL (VARIABLES|USERS|QUERY RULES) TO (RUNTIME|DISK)", "", text)
        try:
            return self._node.sql(f"USE main; {text}", SECONDS)
        except pymysql.err.OperationalError as error:
            raise Unanswered(f"{self.name}: {error}") from error

    def session(self, hostgroup: int = WRITERS) -> _Session:
        return _Session(self, hostgroup)

    def start_monitor(self) -> None:
        super().start_monitor()
        threading.Thread(target=self._monitor, daemon=True).start()

    def _monitor(self) -> None:
        """Five times as often as the real one, so that it meets more of Baton's steps."""
        while not self._closed.wait(0.2):
            with contextlib.suppress(*AWAY):
                variables = self.variables()
                for row in self.sql("SELECT DISTINCT hostname, port FROM runtime_mysql_servers "
                                    f"WHERE hostgroup_id IN ({WRITERS}, {READERS}) AND status NOT LIKE 'OFFLINE%'"):
                    if self._ping_errors[f"{row['hostname']}:{row['port']}"] >= _PING_ERRORS_FOR_SHUNNING:
                        continue
                    with contextlib.suppress(pymysql.MySQLError):
                        self._follow_read_only(row["hostname"], row["port"], variables)

    def _is_read_only(self, address: str, variables: dict[str, str]) -> bool:
        try:
            with self._connect_as_monitor(address, variables) as connection, connection.cursor() as cursor:
                cursor.execute(f"SELECT {IS_READ_ONLY}")
                self._timeouts[address] = 0
                return bool(cursor.fetchone()[0])
        except pymysql.MySQLError as error:
            self._timeouts[address] += "timed out" in str(error)
            if self._timeouts[address] < _TIMEOUTS_FOR_READ_ONLY:
                raise
            return True

    def _follow_read_only(self, host: str, port: int, variables: dict[str, str]) -> None:
        is_read_only = self._is_read_only(f"{host}:{port}", variables)
        server = f"hostname = '{host}' AND port = {port}"
        statements = [_COPY_ROW.format(source=READERS, to=WRITERS, server=server), "SET @added = ROW_COUNT()",
                      f"DELETE FROM live_servers WHERE @added AND hostgroup_id = {READERS} AND {server} "
                      f"AND ('{_ALSO_READER}', 'false') IN (SELECT * FROM global_variables)"]
        if is_read_only:
            statements = [_COPY_ROW.format(source=WRITERS, to=READERS, server=server),
                          f"DELETE FROM live_servers WHERE hostgroup_id = {WRITERS} AND {server}"]
        self.sql(f"DO GET_LOCK('runtime', 60); {'; '.join(statements)}; {_DROP_CONNECTIONS}; DO RELEASE_LOCK('runtime')")

    def spawn(self) -> None:
        if not self._node.alive:
            self._node.spawn()
            self._node.await_ready()
            self.sql("DELETE FROM sessions; DELETE FROM lagging; DELETE FROM counters; START TRANSACTION; DELETE FROM mysql_servers; "
                     f"INSERT INTO mysql_servers SELECT * FROM {self.SAVED}; {LOAD}")

    def await_ready(self) -> None:
        self._node.await_ready()

    def kill9(self) -> None:
        self._node.end()

    def hang(self) -> None:
        self._node.fault("hang")

    def resume(self) -> None:
        self._node.fault("resume")

    def close(self) -> None:
        self._closed.set()
        self._sandbox.down()
        for front in self._fronts:
            front.shutdown()
            front.server_close()


def any_proxysql(sandbox: Sandbox, baton: str, alias: str, host: str = LOOPBACK) -> ProxySql:
    """The real one, which is not started yet, if the PATH has it. Its admin interface listens on `host`."""
    if real_program():
        return RealProxySql(sandbox.folder, alias, host)
    return ProxySqlStandIn(f"{sandbox.name}-proxysql", baton, alias, host=host)
