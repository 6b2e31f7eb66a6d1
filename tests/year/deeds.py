# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people do to a fleet: commands, and work on the servers. Each gets the fleet and the number that stands behind its name."""

import time
from collections.abc import Callable

import pymysql
from harness.forgetter import Forgetter
from sandbox import Ack, Node
from sandbox.flavours.base import REPLICATION_USER
from sandbox.grants import ACCOUNT
from system import servers

from .faults import attach
from .fleet import ALIAS, Answer, Fleet, Impossible, now, passing_over_the_dead

SWITCH = "graceful-master-takeover-auto"
TICK = "EVENT test_baton.tick ON SCHEDULE EVERY 1 SECOND DO INSERT INTO test_baton.ticks VALUES (UUID_SHORT())"
DOUBLINGS = 15  # of a table that takes a while to be copied
SOON = 5  # seconds until threads that were started have connected
UNTIL_KNOWN = 60  # seconds until the next raft leader has finished a change, or taken it back


def promised(fleet: Fleet, wanted: Callable[[], bool], *arguments: str) -> Answer:
    """Runs a command: it does what it says when it ends with 0, and otherwise everything is as it was. If it says that it does not know, either."""
    before = fleet.picture()
    answer = fleet.command(*arguments)
    if not fleet.alone:
        return answer
    if answer.code == 0 and not fleet.within(wanted, SOON):
        fleet.complain(4, f"{arguments[0]} ended with 0, and it is not so: {fleet.picture()}")
    if answer.unknown and not fleet.within(lambda: fleet.picture() == before or wanted(), UNTIL_KNOWN):
        fleet.complain(4, f"{arguments[0]} is neither done nor undone: {before} became {fleet.picture()}")
    if answer.code != 0 and not answer.unknown and not fleet.within(lambda: fleet.picture() == before, SOON):
        fleet.complain(4, f"{arguments[0]} failed ({answer.said[-300:]}), and changed {before} into {fleet.picture()}")
    return answer


# ---- places --------------------------------------------------------------------------------------
def switch(fleet: Fleet, which: int) -> None:
    master, replica = fleet.master(), fleet.replica(which)
    answer = promised(fleet, lambda: fleet.writers() == [replica] and servers.follows(master, replica),
                      SWITCH, "-i", master.address, "-d", replica.address)
    if answer.code == 0:
        fleet.changed = (replica, master)


def unheard(fleet: Fleet, which: int) -> None:
    """The switch is made, its answer is lost, and the client asks again."""
    master, replica = fleet.master(), fleet.replica(which)
    fleet.changed = None
    with Forgetter(fleet.active().client.port, SWITCH) as network:
        answer = fleet.command(SWITCH, "-i", master.address, "-d", replica.address, api=f"http://127.0.0.1:{network.port}")
    if fleet.alone and not answer.unknown and fleet.writers() != [master if answer.code else replica]:
        fleet.complain(4, f"{SWITCH}, whose first answer was lost, ended with {answer.code}: {answer.said[-300:]}; {fleet.picture()}")


def unheard_best(fleet: Fleet, _: int) -> None:
    """The same where the client leaves the choice to Baton: one switch, not two."""
    fleet.master()
    fleet.changed = None
    before = len(fleet.ask("audit-recovery") or [])
    with Forgetter(fleet.active().client.port, SWITCH) as network:
        answer = fleet.command(SWITCH, "-alias", ALIAS, api=f"http://127.0.0.1:{network.port}")
    made = len(fleet.ask("audit-recovery") or []) - before
    if fleet.alone and made > 1:
        fleet.complain(4, f"{SWITCH} was asked for once, its answer was lost, and {made} switches were made ({answer.code}: {answer.said[-300:]})")


def move(fleet: Fleet, which: int) -> None:
    moved = fleet.replica(which)
    others = [node for node in fleet.replicas(fleet.master()) if node is not moved]
    if not others:
        raise Impossible("there is no other replica")
    place(fleet, moved, others[which % len(others)])


def place(fleet: Fleet, moved: Node, below: Node) -> None:
    before = fleet.above(moved)

    def follows() -> bool:
        """What somebody had stopped stays so."""
        return fleet.above(moved) is below if moved.name in fleet.stopped else servers.follows(moved, below)
    answer = promised(fleet, follows, "relocate", "-i", moved.address, "-d", below.address)
    if answer.code == 0 and before:
        fleet.changed = (moved, before)


def gather(fleet: Fleet, _: int) -> None:
    """Every replica goes directly below the master."""
    master = fleet.master()
    deep = [node for node in fleet.running if node is not master and fleet.belongs(node, master) and fleet.above(node) is not master]
    if not deep:
        raise Impossible("all are directly below the master")
    for node in deep:
        place(fleet, node, master)


def undo(fleet: Fleet, _: int) -> None:
    if not fleet.changed:
        raise Impossible("there is nothing to undo")
    (node, before), fleet.changed = fleet.changed, None
    promised(fleet, lambda: servers.follows(node, before), "undo", "-i", node.address)


# ---- threads, passwords, logs --------------------------------------------------------------------
def stop(fleet: Fleet, which: int) -> None:
    replica = fleet.replica(which)
    thread = ("", " IO_THREAD", " SQL_THREAD")[which % 3]
    master = fleet.master()
    others = [node for node in fleet.running if node is not replica and node.name not in fleet.stopped and fleet.above(node) is master]
    if fleet.given.semi_sync and not others:
        raise Impossible(f"commits would wait for {replica.name}")
    fleet.stopped.add(replica.name)
    fleet.sql(replica, f"STOP {fleet.kind.replica_word}{thread}")


def start(fleet: Fleet, _: int) -> None:
    stopped = [node for node in fleet.running if node.name in fleet.stopped]
    if not stopped:
        raise Impossible("no threads were stopped by hand")
    for node in stopped:
        with passing_over_the_dead(fleet):
            source = fleet.above(node)
            fleet.stopped.discard(node.name)
            if source is None or source.state != "running":  # a recovery gave it up
                attach(fleet, node)
            elif not servers.follows(node, source):
                answer = promised(fleet, lambda one=node, above=source: servers.follows(one, above), "start-replica", "-i", node.address)
                if answer.code != 0 and not fleet.alone:  # its source may have died just then
                    fleet.stopped.add(node.name)


def password(fleet: Fleet, which: int) -> None:
    """The replication account gets another one, as a careful person does it: everywhere."""
    all_there(fleet)
    master = fleet.master()
    fleet.secret = f"changed-{which}-{time.time_ns()}"
    fleet.sql(master, f"ALTER USER '{REPLICATION_USER}'@'%' IDENTIFIED BY '{fleet.secret}'", f"UPDATE test_baton.account SET secret = '{fleet.secret}'")
    for node in fleet.sb.nodes:
        # One that another act restarts is told when it runs again.
        if node is not master and not fleet.within(lambda one=node: one.name in fleet.outside or fleet.tell_password(one), SOON * 2):
            fleet.typed(f"({node.name} was not told)")


def own_password(fleet: Fleet, which: int) -> None:
    """Baton's own account: the servers first, then the configuration file."""
    all_there(fleet)
    secret = f"own-{which}-{time.time_ns()}"
    fleet.sql(fleet.master(), f"ALTER USER '{ACCOUNT}'@'%' IDENTIFIED BY '{secret}'")
    with fleet.at_baton:
        fleet.typed("MySQLTopologyPassword is changed, and Baton is restarted")
        fleet.restart_batons(MySQLTopologyPassword=secret)


def all_there(fleet: Fleet) -> None:
    if unaware := fleet.outside | fleet.stopped:
        raise Impossible(f"{', '.join(sorted(unaware))} would not learn of it")


def purge(fleet: Fleet, _: int) -> None:
    master = fleet.master()
    fleet.command("flush-binary-logs", "-i", master.address)
    fleet.command("purge-binary-logs", "-i", master.address, "-binlog", "latest")


# ---- applications --------------------------------------------------------------------------------
def lock(fleet: Fleet, which: int) -> None:
    master = fleet.master()
    fleet.typed(f"{master.name}> FLUSH TABLES WITH READ LOCK   # for {which} s")
    with servers.root_session(master) as session:
        try:
            session("FLUSH TABLES WITH READ LOCK")
            time.sleep(which)
            session("UNLOCK TABLES")
        except pymysql.MySQLError as error:
            fleet.typed(f"{master.name}> {error}")


def transaction(fleet: Fleet, which: int) -> None:
    """One that is open for some seconds: it ends as a whole, or not at all."""
    note, master = fleet.next_note(), fleet.master()
    with fleet.client(master) as say:
        try:
            say("BEGIN")
            say(f"INSERT INTO notes VALUES ({note})")
            time.sleep(which)
            sent = now()
            say("COMMIT")
            fleet.noted.append(Ack(note, sent, now(), master.address))
        except pymysql.MySQLError as error:
            fleet.typed(f"  {error}")


def alter(fleet: Fleet, _: int) -> None:
    """A table that takes a while to be copied."""
    with fleet.client(fleet.master()) as say:
        try:
            say("CREATE TABLE IF NOT EXISTS heavy (id INT AUTO_INCREMENT PRIMARY KEY, pad VARCHAR(250)) ENGINE=InnoDB")
            say("INSERT INTO heavy (pad) VALUES (REPEAT('x', 250))")
            for _ in range(DOUBLINGS - fleet.doublings):
                say("INSERT INTO heavy (pad) SELECT pad FROM heavy")
                fleet.doublings += 1
            say("ALTER TABLE heavy FORCE, ALGORITHM=COPY")
        except pymysql.MySQLError as error:
            fleet.typed(f"  {error}")


def event(fleet: Fleet, _: int) -> None:
    """It writes every second, with an application's rights."""
    master = fleet.master()
    fleet.sql(master, "DROP EVENT IF EXISTS test_baton.tick")  # it may be root's
    with fleet.client(master) as say:
        say(f"CREATE {TICK}")


def event_of_root(fleet: Fleet, _: int) -> None:
    """It writes every second, with all rights: read_only does not keep it from that."""
    fleet.sql(fleet.master(), "DROP EVENT IF EXISTS test_baton.tick", f"CREATE DEFINER='root'@'localhost' {TICK}")
