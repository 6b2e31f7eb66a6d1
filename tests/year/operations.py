# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What operators and applications do to a cluster. Each operation gets the cluster, and the number behind its name."""

import concurrent.futures
import contextlib
import functools
import time
from collections.abc import Callable, Iterator

import pymysql
from harness import Baton, wire
from harness.forgetter import Forgetter
from sandbox import Ack, Node, now
from sandbox.flavours.base import REPLICATION_USER
from sandbox.grants import ACCOUNT
from sandbox.topology import WRITER, WRITER_PASSWORD
from system import servers

from . import faults
from .cluster import Cluster, Response
from .injection import await_new_master, promise_for
from .view import ALIAS, Impossible, within

SWITCH = "graceful-master-takeover-auto"
TICK = "EVENT test_baton.tick ON SCHEDULE EVERY 1 SECOND DO INSERT INTO test_baton.acknowledged VALUES (UUID_SHORT() & (~0 >> 1), 0)"
GROUP = "aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
HEAVY_ROWS = 30_000  # of a table that takes a while to be copied
SOON = 5  # seconds until threads that were started have connected
BY_ITSELF = 20  # seconds in which a server that can do so replicates again
UNTIL_KNOWN = 60  # seconds until the next raft leader has finished a change, or rolled it back
PURGED = 1236  # the error of an IO thread whose source lacks the binary logs that it needs


def promised(cluster: Cluster, wanted: Callable[[], bool], *arguments: str) -> Response:
    """Runs a command. With exit code 0 it has done what it says, and otherwise nothing. If it says that it does not know, either."""
    before = cluster.picture()
    response = cluster.command(*arguments)

    def is_right() -> bool:
        return (response.code == 0 or response.unknown) and wanted() or response.code != 0 and cluster.picture() == before
    if cluster.alone and not within(is_right, UNTIL_KNOWN if response.unknown else SOON):
        cluster.complain("commands", f"{arguments[0]} exited with {response.code} ({response.said[-300:]}), "
                                     f"and {before} became {cluster.picture()}")
    return response


@contextlib.contextmanager
def _ignoring_the_dead(cluster: Cluster) -> Iterator[None]:
    """A server that another event ends just now does not keep the operator from the next one."""
    try:
        yield
    except (Impossible, pymysql.OperationalError) as error:
        if cluster.alone:
            raise
        cluster.note(str(error))


# ---- switchovers and moves -----------------------------------------------------------------------
def switch(cluster: Cluster, number: int) -> None:
    master, replica = cluster.master(), cluster.replica(number)
    response = promised(cluster, lambda: cluster.writable() == [replica] and servers.follows(master, replica),
                        SWITCH, "-i", master.address, "-d", replica.address)
    if response.code == 0:
        cluster.changed = (replica, master)


def _switch_with_lost_response(cluster: Cluster, *arguments: str) -> Response:
    """The client asks again."""
    node, network, cluster.changed = cluster.active(), cluster.sb.network, None
    with contextlib.ExitStack() as stack:
        with wire.entered(network.namespace("ctl")) if network else contextlib.nullcontext():
            lossy = stack.enter_context(Forgetter(node.client.port, SWITCH, cluster.ip_of(node)))
        return cluster.command(SWITCH, *arguments, port=lossy.port)


def unheard(cluster: Cluster, number: int) -> None:
    master, replica = cluster.master(), cluster.replica(number)
    response = _switch_with_lost_response(cluster, "-i", master.address, "-d", replica.address)
    if cluster.alone and not response.unknown and cluster.writable() != [master if response.code else replica]:
        cluster.complain("commands", f"{SWITCH} exited with {response.code} after a lost response: {cluster.picture()}")


def unheard_best(cluster: Cluster, _: int) -> None:
    """The client leaves the choice to Baton: one switchover, not two."""
    cluster.master()
    before = len(cluster.ask("audit-recovery") or [])
    _switch_with_lost_response(cluster, "-alias", ALIAS)
    if cluster.alone and (made := len(cluster.ask("audit-recovery") or []) - before) > 1:
        cluster.complain("commands", f"{SWITCH} was asked for once, its response was lost, and {made} switchovers were made")


def _refuses_switchover(cluster: Cluster, number: int, state: str, into: tuple[str, ...], out_of: str) -> None:
    master, replica = cluster.master(), cluster.replica(number)
    if cluster.kind.family == "mariadb" or cluster.replicas(replica):
        raise Impossible("this needs a MySQL server without replicas")
    _despite_read_only(cluster, replica, *into)
    if cluster.command(SWITCH, "-i", master.address, "-d", replica.address).code == 0:
        cluster.complain("commands", f"{replica.name} was promoted {state}")
    _despite_read_only(cluster, replica, out_of)


def _despite_read_only(cluster: Cluster, node: Node, *statements: str) -> None:
    before = node.value("SELECT @@GLOBAL.super_read_only")
    cluster.sql(node, "SET GLOBAL super_read_only = 0", *statements, f"SET GLOBAL super_read_only = {before}")


def offline(cluster: Cluster, number: int) -> None:
    _refuses_switchover(cluster, number, "in offline_mode", ("SET GLOBAL offline_mode = ON",), "SET GLOBAL offline_mode = OFF")


def member(cluster: Cluster, number: int) -> None:
    joining = ("INSTALL PLUGIN group_replication SONAME 'group_replication.so'", f"SET GLOBAL group_replication_group_name = '{GROUP}'")
    _refuses_switchover(cluster, number, "as an offline member of a group", joining, "UNINSTALL PLUGIN group_replication")


def move(cluster: Cluster, number: int) -> None:
    moved = cluster.replica(number)
    others = [node for node in cluster.replicas(cluster.master()) if node is not moved]
    if not others:
        raise Impossible("there is no other replica")
    _relocate(cluster, moved, others[number % len(others)])


def _relocate(cluster: Cluster, moved: Node, below: Node) -> None:
    before = cluster.source(moved)

    def is_below() -> bool:
        """Threads that somebody had stopped stay so."""
        return cluster.source(moved) is below if moved.name in cluster.stopped else servers.follows(moved, below)
    if promised(cluster, is_below, "relocate", "-i", moved.address, "-d", below.address).code == 0 and before:
        cluster.changed = (moved, before)


def gather(cluster: Cluster, _: int) -> None:
    """Every replica goes directly below the master."""
    master = cluster.master()
    deep = [node for node in cluster.running if node is not master and cluster.belongs(node, master) and cluster.source(node) is not master]
    if not deep:
        raise Impossible("all are directly below the master")
    for node in deep:
        _relocate(cluster, node, master)


def undo(cluster: Cluster, _: int) -> None:
    if not cluster.changed:
        raise Impossible("there is nothing to undo")
    (node, before), cluster.changed = cluster.changed, None
    promised(cluster, lambda: servers.follows(node, before), "undo", "-i", node.address)


# ---- threads, passwords, logs --------------------------------------------------------------------
def stop(cluster: Cluster, number: int) -> None:
    replica = cluster.replica(number)
    if cluster.setup.semi_sync and not {node.name for node in cluster.below(cluster.master())} - cluster.stopped - {replica.name}:
        raise Impossible(f"commits would wait for {replica.name}")
    cluster.stopped.add(replica.name)
    cluster.sql(replica, f"STOP {cluster.kind.replica_word}{('', ' IO_THREAD', ' SQL_THREAD')[number % 3]}")


def start(cluster: Cluster, _: int) -> None:
    stopped = [node for node in cluster.running if node.name in cluster.stopped]
    if not stopped:
        raise Impossible("no operator has stopped any threads")
    for node in stopped:
        with _ignoring_the_dead(cluster):
            source = cluster.source(node)
            cluster.stopped.discard(node.name)
            if source is None or source.state != "running":  # a recovery gave it up
                _attach(cluster, node)
            elif not servers.follows(node, source):
                response = promised(cluster, functools.partial(servers.follows, node, source), "start-replica", "-i", node.address)
                if response.code != 0 and not cluster.alone:  # its source may have died just then
                    cluster.stopped.add(node.name)


def password(cluster: Cluster, _: int) -> None:
    """The replication account gets another one, as a careful person does it: everywhere."""
    _require_all(cluster)
    master, cluster.secret = cluster.master(), f"changed-{time.time_ns()}"
    cluster.sql(master, f"ALTER USER '{REPLICATION_USER}'@'%' IDENTIFIED BY '{cluster.secret}'",
                f"UPDATE test_baton.account SET secret = '{cluster.secret}'")
    for node in cluster.sb.nodes:  # one that another event restarts gets it when it runs again
        if node is not master and not within(lambda one=node: one.name in cluster.outside or _set_password(cluster, one), SOON * 2):
            cluster.note(f"{node.name} keeps the old password")


def _set_password(cluster: Cluster, node: Node) -> bool:
    if cluster.secret and servers.source_of(node):
        kind = cluster.kind
        cluster.sql(node, f"STOP {kind.replica_word}", f"{kind.change_source} {kind.source_word}_PASSWORD='{cluster.secret}'",
                    *([] if node.name in cluster.stopped else [f"START {kind.replica_word}"]))
    return True


def own_password(cluster: Cluster, _: int) -> None:
    """Baton's own account: the servers first, then the configuration file."""
    _require_all(cluster)
    secret = f"own-{time.time_ns()}"
    cluster.sql(cluster.master(), f"ALTER USER '{ACCOUNT}'@'%' IDENTIFIED BY '{secret}'")
    with cluster.locks["baton"]:
        for name, node in cluster.batons.items():
            cluster.leader()
            with faults.lasting(cluster, "restart", [name], []):
                node.settings["MySQLTopologyPassword"] = secret


def _require_all(cluster: Cluster) -> None:
    if unaware := cluster.outside | cluster.stopped:
        raise Impossible(f"{', '.join(sorted(unaware))} would not learn of it")


def purge(cluster: Cluster, _: int) -> None:
    master = cluster.master()
    cluster.command("flush-binary-logs", "-i", master.address)
    cluster.command("purge-binary-logs", "-i", master.address, "-binlog", "latest")


# ---- applications --------------------------------------------------------------------------------
@contextlib.contextmanager
def _session(cluster: Cluster, node: Node, user: str = WRITER, secret: str = WRITER_PASSWORD) -> Iterator[Callable[[str], int]]:
    """An error ends the block, and is only noted: Baton may end the session."""
    connection = pymysql.connect(unix_socket=str(node.socket), user=user, password=secret, autocommit=True, read_timeout=60,
                                 database="test_baton")

    def run(text: str) -> int:
        cluster.note(f"{node.name}, as {user}> {text}")
        return connection.cursor().execute(text)
    try:
        yield run
    except pymysql.MySQLError as error:
        cluster.note(str(error))
    finally:
        with contextlib.suppress(pymysql.MySQLError):
            connection.close()


def lock(cluster: Cluster, seconds: int) -> None:
    with _session(cluster, cluster.master(), "root", "") as run:
        run("FLUSH TABLES WITH READ LOCK")
        time.sleep(seconds)


def transaction(cluster: Cluster, seconds: int) -> None:
    row, master = next(cluster.numbers), cluster.master()
    with _session(cluster, master) as run:
        run("BEGIN")
        run(f"INSERT INTO acknowledged VALUES ({row}, 0)")
        time.sleep(seconds)
        sent = now()
        run("COMMIT")
        cluster.other_acks.append(Ack(row, sent, now(), master.address))


def alter(cluster: Cluster, _: int) -> None:
    with _session(cluster, cluster.master()) as run:
        run("CREATE TABLE IF NOT EXISTS heavy (id INT AUTO_INCREMENT PRIMARY KEY, pad VARCHAR(250)) ENGINE=InnoDB")
        run("INSERT INTO heavy (pad) VALUES (REPEAT('x', 250))")
        while not run(f"SELECT 1 FROM heavy LIMIT {HEAVY_ROWS}, 1"):
            run("INSERT INTO heavy (pad) SELECT pad FROM heavy")
        run("ALTER TABLE heavy FORCE, ALGORITHM=COPY")


def event(cluster: Cluster, _: int) -> None:
    """It writes every second, with an application's privileges."""
    cluster.sql(master := cluster.master(), "DROP EVENT IF EXISTS test_baton.tick")  # it may be root's
    with _session(cluster, master) as run:
        run(f"CREATE {TICK}")


def event_of_root(cluster: Cluster, _: int) -> None:
    """It writes every second, and read_only does not keep it from that."""
    cluster.sql(cluster.master(), "DROP EVENT IF EXISTS test_baton.tick", f"CREATE DEFINER='root'@'localhost' {TICK}")


def errant(cluster: Cluster, number: int) -> None:
    """Somebody writes to a replica, and repairs that as the manual says."""
    replica, row = cluster.replica(number), -next(cluster.numbers)
    if cluster.below(replica):
        raise Impossible(f"{replica.name} has replicas, which would get it too")
    insert = f"INSERT INTO test_baton.acknowledged VALUES ({row}, 0)"
    if cluster.kind.family == "mariadb":
        with _ignoring_the_dead(cluster):
            cluster.sql(replica, insert)
        if replica.name not in cluster.outside:  # otherwise `return` takes care of it
            cluster.command("reset-replica", "-i", replica.address)
            _attach(cluster, replica)
        return
    with _ignoring_the_dead(cluster):
        _despite_read_only(cluster, replica, insert)
    cluster.command("gtid-errant-inject-empty", "-i", replica.address)

    def delete_on(node: Node) -> bool:
        if node.name not in cluster.outside:
            _despite_read_only(cluster, node, "SET SESSION sql_log_bin = 0", f"DELETE FROM test_baton.acknowledged WHERE id = {row}")
        return True
    for node in (replica, *cluster.below(replica)):  # one may have been moved there meanwhile
        within(functools.partial(delete_on, node), BY_ITSELF)  # another event may be restarting it


# ---- faults with an operator's part, or with checks of their own ---------------------------------
def lose_master(cluster: Cluster) -> None:
    promise = promise_for(cluster, master := cluster.master())
    with faults.lasting(cluster, "down", [master.name], []) as outage:
        await_new_master(cluster, master.name, outage.began, promise)


def second_baton(cluster: Cluster, _: int) -> None:
    """Another Baton with its own backend is active while the master dies. It is a little slower."""
    if cluster.setup.policy:
        raise Impossible("a Baton with another backend does not know the policy")
    master = cluster.master()
    with Baton(cluster.sb, cluster.program, {"PreFailoverProcesses": ["sleep 2"]}) as other:
        for node in (master, *cluster.replicas(master)):
            other.discover(node.name)
        cluster.note("a second Baton monitors the cluster")
        lose_master(cluster)
        if other.recoveries():
            other.wait_recovered(master.name, 60)


def kill_replicas(cluster: Cluster, _: int) -> None:
    with faults.lasting(cluster, "kill", faults.resolve(cluster, "replicas"), []):
        since = now()
        has_resumed = bool(within(lambda: cluster.first_commit(since), 10))
    if has_resumed != (cluster.setup.policy == "lossless"):
        cluster.complain("stall", f"under {cluster.setup.policy}, commits {'complete' if has_resumed else 'wait'} without a replica")


def downtime(cluster: Cluster, _: int) -> None:
    """An operator restarts the master, and says so before: no replica takes over."""
    master = cluster.master()
    if not cluster.replicas(master):
        raise Impossible("a read-only server without replicas is not a master")
    with cluster.locks["downtime"]:  # another operator would end it too early
        cluster.command("begin-downtime", "-i", master.address, "-reason", "update", "-duration", "10m")
        if not within(lambda: (cluster.ask(f"instance/{master.address.replace(':', '/')}") or {}).get("IsDowntimed"), 10):
            cluster.complain("commands", f"begin-downtime -i {master.name} had no effect")
        with faults.lasting(cluster, "restart", [master.name], []):
            pass
        if cluster.alone and any(node is not master for node in cluster.writable()):
            cluster.complain("commands", f"{master.name} was replaced, although it was in downtime")
        if cluster.setup.semi_sync and not cluster.setup.policy:  # its own configuration is a replica's
            enable = ("enable-semi-sync-master", "-i", master.address)
            within(lambda: servers.source_of(master) or cluster.attempt(*enable).code == 0, BY_ITSELF)
        cluster.command("end-downtime", "-i", master.address)


def yield_lead(cluster: Cluster, number: int) -> None:
    with cluster.locks["baton"]:
        cluster.group.lead_by(cluster.group.others(cluster.leader())[number % 2])


# ---- bringing servers back -----------------------------------------------------------------------
def bring_back(cluster: Cluster, _: int) -> None:
    """The servers that are outside are started, and replicate again: by themselves, by `rejoin`, or after a rebuild."""
    master = cluster.master()
    outside = [node for node in cluster.sb.nodes if node.name in cluster.outside and node is not master]
    if not outside:
        raise Impossible("no server is outside")
    for node in outside:
        if node.state == "dead":
            cluster.start_server(node)
            cluster.stopped.discard(node.name)
    for node in (*outside, *outside):  # one that had replicas could not be rebuilt at first
        _attach(cluster, node)
        cluster.outside.discard(node.name)


def _attach(cluster: Cluster, node: Node) -> None:
    """As a person does it, who looks first whether anything has to be done."""
    def belongs() -> bool:
        return cluster.belongs(node, cluster.master())
    has_source = (source := cluster.source(node)) and source.state == "running"
    if within(belongs, BY_ITSELF if cluster.setup.rejoins or has_source else 1):
        return
    _set_password(cluster, node)
    if has_source and node.replica_status().io_errno == PURGED:  # its source was rebuilt meanwhile
        cluster.command("reset-replica", "-i", node.address)
        _rebuild(cluster, node, "-d", cluster.master().address)
        return
    refusal, destination = "", []

    def rejoined() -> bool:
        nonlocal refusal, destination
        code, refusal = cluster.command("rejoin", "-i", node.address, *destination)
        if cluster.setup.policy and "does not respond" in refusal:
            follow_advice(cluster)
        if "name the new master" in refusal:
            destination = ["-d", cluster.master().address]
        return code == 0 or "baton rebuild" in refusal or belongs()
    if within(rejoined, BY_ITSELF) and "baton rebuild" in refusal and not within(belongs, 1):
        _rebuild(cluster, node, *destination)
    cluster.changed = None  # undo would roll this rejoin back


def _rebuild(cluster: Cluster, node: Node, *destination: str) -> None:
    """A server that the clone plugin has copied ends, and is started."""
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        asked = pool.submit(cluster.command, "rebuild", "-i", node.address, *destination)
        while not asked.done():
            within(lambda: asked.done() or node.state == "dead", 60)
            if node.state == "dead":
                cluster.start_server(node)
    if asked.result().code == 0 and not within(lambda: cluster.belongs(node, cluster.master()), BY_ITSELF):
        cluster.complain("commands", f"rebuild exited with 0, and {node.name} does not replicate: {servers.describe(node)}")


def detach(cluster: Cluster, number: int) -> None:
    """A replica leaves its master, for `rebuild`."""
    replica, cluster.changed = cluster.replica(number), None
    if cluster.below(replica):
        raise Impossible(f"{replica.name} has replicas")
    if cluster.command("reset-replica", "-i", replica.address).code != 0:
        _attach(cluster, replica)
        raise Impossible(f"{replica.name} was not detached")
    cluster.detached = replica


def rebuild(cluster: Cluster, number: int) -> None:
    """Rebuilds the detached replica, unless that is done. With 2 it is the last try, after which the replica must be back."""
    if not (node := cluster.detached):
        raise Impossible("no replica is detached")
    with _ignoring_the_dead(cluster):
        if not within(lambda: cluster.belongs(node, cluster.master()), 1):
            _rebuild(cluster, node, "-d", cluster.master().address)
    if number == 2:
        _attach(cluster, node)


def follow_advice(cluster: Cluster) -> None:
    """Starts the master if a policy forbids the failover, and restarts an old one that Baton cannot fence."""
    refusals = " ".join(one["evidence"]["gate"]["why"] for one in cluster.ask("v2/findings") or [])
    # A commit of a scheduled event keeps MySQL from becoming read-only, and Baton may not end the sessions of root.
    waiting = "SELECT COUNT(*) FROM information_schema.PROCESSLIST WHERE USER = 'root' AND INFO LIKE 'INSERT%' AND TIME >= 5"
    for node in cluster.sb.nodes:
        if node.state == "running" and f"{node.address} was replaced: Baton makes it read-only" in refusals and node.value(waiting):
            node.end()
        elif node.state != "dead" or f"Bring {node.address} back" not in refusals:
            continue
        cluster.note(f"Baton says: {refusals}")
        cluster.start_server(node)
