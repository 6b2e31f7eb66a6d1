# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The states an untidy replica can be in, and how a real server is brought into each."""

import contextlib
import threading
from typing import Callable, NamedTuple

import pymysql
from sandbox.flavours import flavour
from sandbox.flavours.base import REPLICATION_USER

from .. import servers


# MySQL's error for a replica when one of several workers failed and another one stopped because of that.
WORKER_GAVE_UP = 3030


class State(NamedTuple):
    """How a server is brought into a state. `prepare(test, node, until_death)`: what until_death holds is released when
    the master is dead."""

    title: str
    prepare: Callable
    is_ready: Callable = lambda node: True  # before the master may die
    afterwards: Callable | None = None  # what must still hold of it below the new master
    lasts: float = 0  # seconds that it must have lasted
    receives: bool = True  # whether it hears the master until the end
    told: str = ""  # the finding that it is before the master dies
    stays_apart: str = ""  # why it neither follows in the end nor is reported


def word(node) -> str:
    return flavour(node.flavor).replica_word


def status(node) -> dict:
    """The status of its only link, whatever the link's name; keys in the old words on every server."""
    kind = flavour(node.flavor)
    row = node.sql("SHOW ALL SLAVES STATUS" if kind.family == "mariadb" else kind.show_replica)[0]
    plain = {key.replace("Replica_", "Slave_").replace("Source_", "Master_"): value for key, value in row.items()}
    return plain


def threads(node) -> tuple[bool, bool]:
    """Whether receiver and applier run, or try to."""
    now = status(node)
    return now["Slave_IO_Running"] != "No", now["Slave_SQL_Running"] != "No"


def stops(*which: str):
    def prepare(_test, node, _until) -> None:
        for thread in which:
            node.sql(f"STOP {word(node)} {thread}")
    return prepare


def change(node, options: str) -> None:
    """Changes its link, with both threads stopped."""
    kind = flavour(node.flavor)
    for statement in (f"STOP {word(node)}", f"{kind.change_source} {options}", f"START {word(node)}"):
        node.sql(statement)


def delay(_test, node, _until) -> None:
    """Delays the replica; on new servers GTID_ONLY also keeps it from storing its master's coordinates."""
    gtid_only = ", REQUIRE_ROW_FORMAT=1, GTID_ONLY=1" if word(node) == "REPLICA" else ""
    change(node, f"{flavour(node.flavor).source_word}_DELAY=3600{gtid_only}")


def is_as_delayed(node) -> bool:
    """Whether the setting that had to be switched off, to apply everything at once, is back."""
    return (word(node) != "REPLICA"
            or int(node.value("SELECT GTID_ONLY FROM performance_schema.replication_connection_configuration")) == 1)


def by_coordinates(_test, node, _until) -> None:
    change(node, "MASTER_USE_GTID=no")


def refuse(test, node, _until) -> None:
    """The master refuses the replica's account, whose password was changed."""
    with servers.root_session(test.sb.master) as session:
        session("SET sql_log_bin=0")
        session(f"DROP USER '{REPLICATION_USER}'@'%'")
    for what in ("STOP", "START"):
        node.sql(f"{what} {word(node)} IO_THREAD")


@contextlib.contextmanager
def root_may_write(node):
    """MySQL's replicas in the sandbox are super_read_only."""
    strict = flavour(node.flavor).family != "mariadb" and word(node) == "REPLICA"
    if strict:
        node.sql("SET GLOBAL super_read_only = 0")
    yield
    if strict:
        node.sql("SET GLOBAL super_read_only = 1")


def duplicate(_test, node, _until) -> None:
    """A row that was written on the replica by hand comes from the master, too."""
    with root_may_write(node), servers.root_session(node) as session:
        session("SET sql_log_bin=0")
        session("INSERT INTO test_baton.acknowledged VALUES (101, 7)")


def written_to(_test, node, _until) -> None:
    """Its applier stands, and its own writes take gtid_current_pos past all that its master writes."""
    node.sql(f"STOP {word(node)} SQL_THREAD")
    with servers.root_session(node) as session:
        session("SET GLOBAL gtid_strict_mode = 0")
        for row in range(1001, 1061):
            session(f"INSERT INTO test_baton.acknowledged VALUES ({row}, 7)")


def busy(test, node, _until) -> None:
    """One worker waits for a long query before it can change a table, and all later transactions wait for that."""
    node.sql(f"STOP {word(node)} SQL_THREAD")
    parallel = "slave_parallel_threads" if flavour(node.flavor).family == "mariadb" else "replica_parallel_workers"
    with contextlib.suppress(Exception):  # MySQL 5.6 has another name for it; one worker shows the same
        node.sql(f"SET GLOBAL {parallel} = 4")
    node.sql(f"START {word(node)} SQL_THREAD")

    def read() -> None:
        with contextlib.suppress(pymysql.MySQLError):  # the failover may end this session
            node.sql("SELECT SLEEP(4) FROM test_baton.acknowledged LIMIT 1")
    reading = threading.Thread(target=read, daemon=True)
    reading.start()
    test.addCleanup(reading.join)
    test.wait(lambda: node.sql("SELECT 1 AS x FROM information_schema.PROCESSLIST WHERE INFO LIKE 'SELECT SLEEP%'"), 5, "it reads")
    test.sb.master.sql("ALTER TABLE test_baton.acknowledged ADD COLUMN more INT NULL DEFAULT 0")


def locked(test, node, _until) -> None:
    """An application holds a lock for as long as the test lasts. To kill a session of root, Baton would need SYSTEM_USER."""
    [connection] = test.enterContext(servers.crowd(node, 1))
    connection.query("LOCK TABLES test_baton.acknowledged READ")


def behind(test, node, until) -> None:
    """Its applier is behind when the master dies, and catches up two seconds later."""
    lock = contextlib.ExitStack()
    session = lock.enter_context(servers.root_session(node))
    session("LOCK TABLES test_baton.acknowledged READ")
    end = threading.Timer(2, lock.close)
    until.callback(end.start)
    test.addCleanup(end.join)


def purged(test, node, _until) -> None:
    """It was away for so long that its master has purged the logs that it needs."""
    node.sql(f"STOP {word(node)} IO_THREAD")
    master = test.sb.master
    master.sql("INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (99, 0)")
    master.sql("FLUSH BINARY LOGS")
    newest = master.sql("SHOW BINARY LOGS")[-1]["Log_name"]

    def gone() -> bool:  # purging has to wait until no replica reads the log
        master.sql(f"PURGE BINARY LOGS TO '{newest}'")
        return master.sql("SHOW BINARY LOGS")[0]["Log_name"] == newest
    test.wait(gone, 20, "the master purges its binary logs")
    node.sql(f"START {word(node)} IO_THREAD")


def misnamed(_test, node, _until) -> None:
    restart_with(node, "--report-host=no-such-host.invalid")


def restored(_test, node, _until) -> None:
    """It is being restored: it has no master yet, and no data."""
    node.sql(f"STOP {word(node)}")
    node.sql(f"RESET {word(node)} ALL")
    with root_may_write(node), servers.root_session(node) as session:
        session("SET sql_log_bin=0")
        session("DELETE FROM test_baton.acknowledged")


def filtered(_test, node, _until) -> None:
    if node.flavor == "mysql56":  # has no statement for it
        restart_with(node, "--replicate-ignore-db=elsewhere")
        return
    node.sql(f"STOP {word(node)}")
    node.sql("SET GLOBAL replicate_ignore_db='elsewhere'" if flavour(node.flavor).family == "mariadb"
             else "CHANGE REPLICATION FILTER REPLICATE_IGNORE_DB=(elsewhere)")
    node.sql(f"START {word(node)}")


def restart_with(node, option: str) -> None:
    node.fault("stop")
    node.argv.append(option)
    node.fault("start")


def unlogged(_test, node, _until) -> None:
    restart_with(node, "--skip-log-replica-updates" if word(node) == "REPLICA" else "--skip-log-slave-updates")


def logged_in_part(_test, node, _until) -> None:
    restart_with(node, "--binlog-ignore-db=elsewhere")


def named(_test, node, _until) -> None:
    """The same link, under a name."""
    kind = flavour(node.flavor)
    source = servers.source_of(node).rsplit(":", 1)
    for statement in (f"STOP {word(node)}", f"RESET {word(node)} ALL"):
        node.sql(statement)
    change_link, start = kind.attach(source[0], int(source[1]), True, True, "", 4)[-2:]
    if kind.family == "mariadb":
        node.sql(change_link.replace("CHANGE MASTER TO", "CHANGE MASTER 'east' TO"))
        node.sql(f"{start} 'east'")
    else:
        node.sql(f"{change_link} FOR CHANNEL 'east'")
        node.sql(f"{start} FOR CHANNEL 'east'")


def acknowledged(_test, node, _until) -> None:
    """Its my.cnf makes commits wait for acknowledgements, as on a master, and a replica gets none."""
    side = "master" if flavour(node.flavor).family == "mariadb" else "source"
    with root_may_write(node):
        if side == "source":
            node.sql("INSTALL PLUGIN rpl_semi_sync_source SONAME 'semisync_source.so'")
        node.sql(f"SET GLOBAL rpl_semi_sync_{side}_timeout = 3600000")
        node.sql(f"SET GLOBAL rpl_semi_sync_{side}_enabled = 1")


def received(node) -> tuple[str, int]:
    """How far it has read its master's log."""
    now = status(node)
    return now["Master_Log_File"], int(now["Read_Master_Log_Pos"])


def has_received(node) -> bool:
    """What it has received is more than what it has applied."""
    now = status(node)
    return int(now["Read_Master_Log_Pos"]) > int(now["Exec_Master_Log_Pos"])


STATES = {
    "applier-stopped": State("SQL thread stopped", stops("SQL_THREAD"), has_received,
                             lambda node: threads(node) == (True, False)),
    "receiver-stopped": State("IO thread stopped", stops("IO_THREAD"),
                              afterwards=lambda node: threads(node) == (False, True), receives=False),
    "both-stopped": State("both threads stopped", stops("IO_THREAD", "SQL_THREAD"),
                          afterwards=lambda node: threads(node) == (False, False), receives=False),
    "refused": State("IO thread denied access (1045)", refuse, lambda node: int(status(node)["Last_IO_Errno"]) != 0, lasts=11,
                     receives=False),
    "purged": State("needs purged binlogs (1236)", purged, lambda node: int(status(node)["Last_IO_Errno"]) in (1236, 13114),
                    lasts=11, receives=False),
    "duplicate-key": State("SQL thread error (1062)", duplicate,
                           lambda node: int(status(node)["Last_SQL_Errno"]) in (1062, WORKER_GAVE_UP)),
    "delayed": State("delayed by an hour", delay, has_received,
                     lambda node: int(status(node)["SQL_Delay"]) == 3600 and is_as_delayed(node)),
    "by-coordinates": State("replicates by position (MariaDB)", by_coordinates,
                            afterwards=lambda node: status(node)["Using_Gtid"] == "Slave_Pos"),
    "written-to": State("written to with SQL thread stopped (MariaDB)", written_to, has_received),
    "long-transaction": State("parallel workers wait for a long transaction", busy, has_received),
    "locked": State("SQL thread blocked by a lock", locked, has_received),
    "far-behind": State("far behind", behind, has_received, lasts=16),
    "filtered": State("replication filters", filtered),
    "no-log": State("log_slave_updates off", unlogged),
    "logs-in-part": State("binlog filters", logged_in_part),
    "named-channel": State("named channel", named),
    "misnamed": State("unreachable report_host", misnamed),
    "waits-for-acknowledgements": State("blocked as a semi-sync master", acknowledged, has_received,
                                        told="LockedSemiSyncReplica"),
    "restored": State("being restored", restored, receives=False, stays_apart="an operator has taken it out of the cluster",
                      afterwards=lambda node: servers.source_of(node) is None and not servers.writeable(node)),
    "away": State("down", lambda test, node, until: test.sb.fault(node.name, "kill9"), receives=False),
}
