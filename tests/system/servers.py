# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the servers themselves say: which are writeable, what each replicates from, and which rows it has."""

import contextlib
import threading

import pymysql

from sandbox.flavours.base import IS_READ_ONLY
from sandbox.flavours import flavour
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.grants import ACCOUNT, PASSWORD
from sandbox.topology import WRITER, WRITER_PASSWORD


CREDENTIALS_QUERY = f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"
LOST = (2006, 2013)  # the connection


def asked(node, question: str) -> list[dict]:
    """Asks twice if the connection is lost, because Baton ends all sessions on a master that it fences."""
    try:
        return node.sql(question, 5)
    except pymysql.err.OperationalError as error:
        if error.args[0] not in LOST:
            raise
    return node.sql(question, 5)


def writeable(node) -> bool:
    return int(asked(node, f"SELECT {IS_READ_ONLY} AS closed")[0]["closed"]) == 0


def ended_or_closed(node) -> bool:
    """Whether the server is read-only or gone. MySQL ends itself when it cannot log (binlog_error_action), and refuses
    connections just before."""
    try:
        return not node.alive or not writeable(node)
    except pymysql.err.OperationalError:
        return not node.alive


def source_of(node) -> str | None:
    """host:port that it replicates from, running or not; None when it has no source."""
    rows = asked(node, flavour(node.flavor).show_replica)
    if not rows:
        return None
    word = "Source" if "Source_Host" in rows[0] else "Master"
    return f"{rows[0][word + '_Host']}:{rows[0][word + '_Port']}"


def delay_of(node) -> int:
    """Its configured delay in seconds."""
    return int(node.sql(flavour(node.flavor).show_replica, 5)[0]["SQL_Delay"])


def waits_for_replicas(node) -> bool:
    """Whether its commits wait for acknowledgements."""
    rows = node.sql("SHOW GLOBAL VARIABLES WHERE Variable_name IN ('rpl_semi_sync_master_enabled', 'rpl_semi_sync_source_enabled')")
    return [row["Value"] for row in rows] == ["ON"]


def follows(node, master) -> bool:
    """Whether both threads run, below that master."""
    if source_of(node) != master.address:
        return False
    status = node.replica_status()
    return (status.io, status.sql) == ("Yes", "Yes")


def one_master(nodes, lost=()):
    """The only writeable server among the running ones when all others, but for `lost`, follow it; else None."""
    running = [node for node in nodes if node.state == "running"]
    masters = [node for node in running if writeable(node)]
    if len(masters) != 1 or source_of(masters[0]) is not None:
        return None
    others = [node for node in running if node is not masters[0] and node.name not in lost]
    return masters[0] if all(follows(node, masters[0]) for node in others) else None


def rows_of(node) -> set[int]:
    """The writer's rows it has."""
    return {row["id"] for row in node.sql("SELECT id FROM test_baton.acknowledged")}


def describe(node) -> str:
    if node.state != "running":
        return f"{node.name} {node.address}: {node.state}"
    status = node.replica_status()
    what = f"from {source_of(node)}: {status}" if status else "replicates from nobody"
    sessions = node.sql("SELECT USER AS who, STATE AS state, INFO AS info FROM information_schema.PROCESSLIST "
                        "WHERE INFO IS NOT NULL AND ID <> CONNECTION_ID()")
    return f"{node.name} {node.address}: {'writeable' if writeable(node) else 'read-only'}, {what}, busy: {sessions}"


def stop_receivers(nodes) -> None:
    for node in nodes:
        node.sql(f"STOP {flavour(node.flavor).replica_word} IO_THREAD")


def below_again(node, master) -> None:
    """Makes an old master without transactions of its own a replica of the new one, as an operator would."""
    kind = flavour(node.flavor)
    node.sql("SET GLOBAL read_only=1")
    own = ["SET GLOBAL gtid_slave_pos=@@GLOBAL.gtid_binlog_pos"] if kind.family == "mariadb" else []
    attach = kind.attach(master.host, master.port, True, False, "", 4)
    for statement in own + [one for one in attach if "gtid_slave_pos=@@" not in one]:
        node.sql(statement)


@contextlib.contextmanager
def root_session(node):
    """A connection that stays open when others are ended; `session("SQL")` gives rows."""
    connection = pymysql.connect(unix_socket=str(node.socket), user="root", autocommit=True, read_timeout=60,
                                 cursorclass=pymysql.cursors.DictCursor)

    def session(text: str) -> list[dict]:
        with connection.cursor() as cursor:
            cursor.execute(text)
            return list(cursor.fetchall())
    try:
        yield session
    finally:
        with contextlib.suppress(Exception):
            connection.close()


@contextlib.contextmanager
def crowd(node, count: int):
    """That many connections of an application, open and idle."""
    connections = []
    try:
        for _ in range(count):
            connections.append(pymysql.connect(host=node.host, port=node.port, user=WRITER, password=WRITER_PASSWORD))
        yield connections
    finally:
        for connection in connections:
            with contextlib.suppress(Exception):
                connection.close()


def try_as_baton(node) -> int:
    """The error number Baton's account gets when it connects; 0 when it is let in."""
    try:
        pymysql.connect(host=node.host, port=node.port, user=ACCOUNT, password=PASSWORD, connect_timeout=3).close()
    except pymysql.MySQLError as error:
        return error.args[0]
    return 0


def kill_connections(session, among: str = "1=1") -> int:
    """Ends all client connections but the session's own and the servers' own threads; returns how many."""
    own = session("SELECT CONNECTION_ID() AS id")[0]["id"]
    rows = session(f"SELECT ID AS id FROM information_schema.PROCESSLIST WHERE ID <> {own} AND ({among}) "
                   "AND USER NOT IN ('system user', 'event_scheduler')")
    for row in rows:
        with contextlib.suppress(pymysql.MySQLError):  # it may have ended by itself
            session(f"KILL {row['id']}")
    return len(rows)


class LocalClient:
    """A client on the master's own machine: it writes over the unix socket, one row after another, as fast as told."""

    def __init__(self, node, first_id: int, pause: float = 0.02) -> None:
        self.node, self.acknowledged = node, []
        self._next, self._pause, self._stop = first_id, pause, threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self) -> "LocalClient":
        self._thread.start()
        return self

    def __exit__(self, *_) -> None:
        self._stop.set()
        self._thread.join(10)

    def _run(self) -> None:
        with contextlib.suppress(pymysql.MySQLError, OSError):
            connection = pymysql.connect(unix_socket=str(self.node.socket), user=WRITER, password=WRITER_PASSWORD,
                                         autocommit=True, read_timeout=2, write_timeout=2)
            with connection.cursor() as cursor:
                while not self._stop.wait(self._pause):
                    cursor.execute(f"INSERT INTO test_baton.acknowledged VALUES ({self._next}, 0)")
                    self.acknowledged.append(self._next)
                    self._next += 1
