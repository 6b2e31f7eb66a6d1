# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Faults that befall a cluster under writes. Each returns when all that it broke is repaired, so that the result can be checked."""

import contextlib
import sqlite3
import time
from typing import Callable, NamedTuple

from sandbox import process

from .. import servers


class Ordeal(NamedTuple):
    title: str
    befall: Callable  # of the test: breaks, waits for what has to come of it, repairs
    short: tuple[str, ...] = ()  # the servers on which the short form has it; with a + they acknowledge
    replaced: bool | None = True  # whether n1 is not the master any more; None: either may be right
    home: str = "ctl"  # on whose machine the application runs
    safeguards: dict = {}  # Baton's settings where replicas acknowledge
    timeouts: str = "shipped"  # the servers'
    is_held: bool = False  # whether a failover waits, before it changes anything, until it is told to go on


def taken_over(test) -> None:
    """Waits until another server takes writes."""
    ack = test.application.await_ack(time.monotonic(), 40, other_than="n1")


def back_in_time(test, name: str) -> None:
    """Starts a replica that was away, and waits until it does not look for the old master any more."""
    test.sb.fault(name, "start")
    node, old = test.sb.node(name), test.sb.master
    test.wait(lambda: servers.source_of(node) != old.address, 40, f"{name} follows the new master")


def killed(test) -> None:
    test.sb.fault("n1", "kill9")
    taken_over(test)
    test.sb.fault("n1", "start")


def hung(test) -> None:
    test.sb.fault("n1", "hang")
    taken_over(test)
    test.sb.fault("n1", "resume")


def isolated(test) -> None:
    test.sb.fault("n1", "isolate")
    taken_over(test)
    test.sb.fault("n1", "heal")


def without_replication(test) -> None:
    """Packets between the master and its replicas vanish until every replica has noticed."""
    replicas = test.sb.nodes[1:]
    for node in replicas:
        test.sb.cut("n1", node.name)
    test.wait(lambda: all(node.replica_status().io == "Connecting" for node in replicas), 30, "the replicas have lost their master")
    for node in replicas:
        test.sb.mend("n1", node.name)


def relay_logs_lost(test) -> None:
    """A replica with received but unapplied transactions dies with the master, and loses its relay logs."""
    replica = test.sb.node("n2")
    with servers.root_session(replica) as session:
        session("LOCK TABLES test_baton.acknowledged READ")
        count = len(test.application.acks())
        test.wait(lambda: len(test.application.acks()) > count + 20, 20, "writes go on")
        test.sb.fault("n1", "kill9")
        test.sb.fault("n2", "kill9")
    for path in replica.data.glob("relay*"):
        path.unlink()
    taken_over(test)
    back_in_time(test, "n2")
    test.sb.fault("n1", "start")


def two_dead(test) -> None:
    """The master dies together with the only replica that has received its last writes."""
    for name in ("n3", "n4"):
        test.sb.cut("n1", name)
    count = len(test.application.acks())
    test.wait(lambda: len(test.application.acks()) > count + 10, 20, "writes go on")
    test.sb.fault("n1", "kill9")
    test.sb.fault("n2", "kill9")
    if test.acknowledging:
        test.wait_finding("n1", lambda one: "MaxLostTransactions" in one["evidence"]["gate"]["why"], "the loss is refused", 30)
        test.sb.fault("n2", "start")
        # Only an operator can know that it had applied its relay log before it died.
        test.wait_finding("n1", lambda one: "in the restart of" in one["evidence"]["gate"]["why"], "the possible loss is refused", 30)
        test.baton.api(f"recover/{test.sb.node('n1').host}/{test.sb.node('n1').port}")
        taken_over(test)
    else:
        taken_over(test)
        test.sb.fault("n2", "start")
    for name in ("n3", "n4"):
        test.sb.mend("n1", name)
    test.sb.fault("n1", "start")


def flaps(test) -> None:
    """The master hangs whenever Baton has seen it well, and goes on whenever Baton has noticed."""
    for _ in range(4):
        test.sb.fault("n1", "hang")
        test.wait(lambda: test.baton.recoveries() or test.baton.finding("n1"), 30, "Baton notices")
        test.sb.fault("n1", "resume")
        test.wait(lambda: test.baton.recoveries() or test.baton.instance("n1")["IsLastCheckValid"], 30, "Baton sees it again")


def successor_dies(test) -> None:
    """The successor dies between the decision and the first step."""
    test.sb.fault("n1", "kill9")
    test.wait(test.failover_begins.exists, 40, "a failover begins")
    chosen = test.baton.dossier(test.baton.recoveries()[0]["UID"])["plan"]["successor"]
    successor = test.sb.node(f"{chosen['host']}:{chosen['port']}")
    test.sb.fault(successor.name, "kill9")
    test.failover_goes_on.touch()
    taken_over(test)
    back_in_time(test, successor.name)
    test.sb.fault("n1", "start")


def unseen(test) -> None:
    """Baton is cut off when the master dies. The application runs on another machine, and loses only its master."""
    test.sb.cut("ctl", "all")
    test.wait_finding("n1", lambda one: one["evidence"]["verdict"] == "no-witness", "Baton knows that it is cut off", 40)
    test.sb.fault("n1", "kill9")
    test.assertEqual(test.baton.recoveries(), [])
    test.sb.mend("ctl", "all")
    taken_over(test)
    test.sb.fault("n1", "start")


def baton_dies_at(kind: str) -> Callable:
    def befall(test) -> None:
        test.sb.fault("n1", "kill9")
        await_step(test, kind)
        test.baton.kill9()
        test.baton.start()
        taken_over(test)
        test.sb.fault("n1", "start")
    return befall


def await_step(test, kind: str) -> None:
    """Waits until a recovery has recorded that it begins such a step."""
    sql = "SELECT 1 FROM baton_step WHERE kind = ? AND recovery_uid NOT LIKE 'canary:%'"
    with contextlib.closing(sqlite3.connect(test.baton.store, timeout=10)) as store:
        process.wait_until(lambda: store.execute(sql, (kind,)).fetchone(), 40, f"a step {kind} begins", 0.0005)


ORDEALS = (
    Ordeal("the master is killed", killed, short=("mariadb",)),
    Ordeal("the master hangs", hung),
    Ordeal("the master is isolated", isolated),
    Ordeal("the replicas are cut off from the master", without_replication, short=("mariadb+",), replaced=False, timeouts="tuned"),
    Ordeal("the master dies, and a replica loses its relay logs", relay_logs_lost, short=("mysql97+",), timeouts="tuned"),
    Ordeal("the master dies with its best replica", two_dead, short=("mariadb+", "mariadb"),
           safeguards={"MaxLostTransactions": 0}, timeouts="tuned"),
    Ordeal("the master comes and goes", flaps, replaced=None),
    Ordeal("the successor dies during the failover", successor_dies, short=("mysql97",), timeouts="tuned", is_held=True),
    Ordeal("the master dies while Baton is cut off from everybody", unseen, short=("mariadb",), home="n4"),
    Ordeal("Baton is killed when it stops receivers", baton_dies_at("stop-receiver")),
    Ordeal("Baton is killed when it lets the successor apply", baton_dies_at("drain")),
    Ordeal("Baton is killed when it promotes", baton_dies_at("set-writeable"), short=("mariadb+",)),
    Ordeal("Baton is killed when it lets others follow", baton_dies_at("point-to")),
)
