# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What befalls the servers and Baton, and how what was away comes back."""

import concurrent.futures
import functools
from typing import Any

from sandbox import Node
from sandbox.process import PATIENCE
from system import servers

from .fleet import Answer, Fleet, Impossible, now, passing_over_the_dead
from .remedies import follow_remedy

TAKEOVER = 60  # seconds after which no replica will take over any more
BY_ITSELF = 20  # seconds in which a server that can do so follows again
PURGED = 1236  # the error of an IO thread whose source lacks the binary logs that it needs


# ---- the master goes -----------------------------------------------------------------------------
def kill(fleet: Fleet, _: int) -> None:
    master, worst = doomed(fleet)
    taken_over(fleet, master, fleet.fault(master, "kill9"), worst)


def restart(fleet: Fleet, _: int) -> None:
    """Clean, but the replicas notice, and Baton is quicker than a server that starts."""
    master, _ = doomed(fleet)
    fleet.fault(master, "stop")
    fleet.fault(master, "start")


def hang(fleet: Fleet, which: int) -> None:
    """For so many seconds, or until another server takes writes."""
    master, _ = doomed(fleet)
    began = fleet.fault(master, "hang")
    fleet.within(lambda: fleet.acknowledged_since(began, master), which)
    fleet.fault(master, "resume")


def doomed(fleet: Fleet) -> tuple[Node, int]:
    """The master that is about to go, and in how many milliseconds another server is promised to take writes.

    Raises Impossible where Baton says that it would not take over.
    """
    master = fleet.master()
    fleet.command("ack-all-recoveries", "-reason", "seen")

    def ready() -> Any:
        found = [one for one in fleet.ask("v2/readiness") or [] if one["master"] and key(one["master"]) == master.address]
        return found[0] if found and found[0]["ready"] else None
    if not fleet.within(ready, 20):
        said = [one["text"] for one in fleet.ask("v2/readiness") or []]
        raise Impossible(f"Baton is not ready: {fleet.named(' '.join(said))}")
    promise = ready()
    fleet.typed(f"baton -c readiness   # {fleet.named(promise['text'])}" if promise else "baton -c readiness")
    fleet.faults.append((now(), master.address))
    fleet.outside.add(master.name)
    return master, int(promise["worstOutageMs"]) if promise else TAKEOVER * 1000


def taken_over(fleet: Fleet, master: Node, began: float, worst: int) -> None:
    """Waits until another server takes writes, in the time that was promised."""
    if not fleet.within(lambda: fleet.acknowledged_since(began, master), TAKEOVER):
        # What another act did meanwhile may have used up the others: then the questions tell whether all is well.
        if fleet.alone:
            fleet.complain(5, f"Baton was ready, {master.name} died, and no replica took over within {TAKEOVER} s")
        return
    outage = (fleet.acknowledged_since(began, master) - began) * 1000
    if fleet.alone and outage > worst * PATIENCE:
        fleet.complain(5, f"nobody could write for {outage:.0f} ms, and {worst} ms were promised at worst")


def key(one: dict[str, Any]) -> str:
    return f"{one['Hostname']}:{one['Port']}"


# ---- others go -----------------------------------------------------------------------------------
def kill_replica(fleet: Fleet, which: int) -> None:
    replica = fleet.replica(which)
    fleet.outside.add(replica.name)
    fleet.fault(replica, "kill9")


def restart_replica(fleet: Fleet, which: int) -> None:
    replica = fleet.replica(which)
    fleet.fault(replica, "stop")
    fleet.fault(replica, "start")


def downtime(fleet: Fleet, _: int) -> None:
    """The master is restarted by an operator who says so before: no replica takes over, and it takes writes again."""
    master = fleet.master()
    if not fleet.replicas(master):
        raise Impossible("a read-only server without replicas is not a master")
    if not fleet.at_restart.acquire(blocking=False):
        raise Impossible("the other operator would end the downtime too early")
    try:
        restart_in_downtime(fleet, master)
    finally:
        fleet.at_restart.release()


def restart_in_downtime(fleet: Fleet, master: Node) -> None:
    fleet.command("begin-downtime", "-i", master.address, "-reason", "update", "-duration", "10m")
    if not fleet.within(lambda: (fleet.ask(f"instance/{master.address.replace(':', '/')}") or {}).get("IsDowntimed"), 10):
        fleet.complain(4, f"begin-downtime -i {master.name} had no effect")
    fleet.faults.append((now(), master.address))
    with passing_over_the_dead(fleet):
        fleet.fault(master, "stop")
        fleet.fault(master, "start")
        if fleet.alone and any(node is not master for node in fleet.writers()):
            fleet.complain(4, f"{master.name} was replaced, though it was in downtime")
        if fleet.given.semi_sync and not fleet.given.policy:  # its own configuration is a replica's
            fleet.within(lambda: servers.source_of(master) or fleet.attempt("enable-semi-sync-master", "-i", master.address).code == 0, BY_ITSELF)
    fleet.command("end-downtime", "-i", master.address)


def baton_killed(fleet: Fleet, _: int) -> None:
    with fleet.at_baton:
        baton = fleet.leader()
        fleet.typed("kill -9 BATON; baton http")
        baton.kill9()
        baton.start(60)


def baton_restarted(fleet: Fleet, _: int) -> None:
    with fleet.at_baton:
        baton = fleet.leader()
        fleet.typed("systemctl restart baton")
        baton.stop(60)
        baton.start(60)


# ---- and come back -------------------------------------------------------------------------------
def come_back(fleet: Fleet, _: int) -> None:
    """A server that is away is started, and follows again: by itself, by `rejoin`, or copied anew."""
    master = fleet.master()
    away = [node for node in fleet.sb.nodes if node.name in fleet.outside and node is not master]
    if not away:
        raise Impossible("no server is away")
    for node in away:
        if node.state == "dead":
            fleet.fault(node, "start")
            fleet.stopped.discard(node.name)
    for node in (*away, *away):  # one that had replicas could not be copied at first
        attach(fleet, node)
        fleet.outside.discard(node.name)


def attach(fleet: Fleet, node: Node) -> None:
    """As a person does it, who looks first whether anything has to be done."""
    def follows() -> bool:
        return fleet.belongs(node, fleet.master())
    source = fleet.above(node)
    if fleet.within(follows, BY_ITSELF if fleet.given.rejoins or (source and source.state == "running") else 1):
        return
    fleet.tell_password(node)
    if source and source.state == "running" and node.replica_status().io_errno == PURGED:  # its source was rebuilt meanwhile
        fleet.command("reset-replica", "-i", node.address)
        rebuild(fleet, node, "-d", fleet.master().address)
        return
    refused, named = "", []

    def rejoined() -> bool:
        nonlocal refused, named
        answer = fleet.command("rejoin", "-i", node.address, *named)
        refused = answer.said
        if fleet.given.policy and "does not respond" in refused:
            follow_remedy(fleet)
        if "name the new master" in refused:
            named = ["-d", fleet.master().address]
        return answer.code == 0 or "rebuild -i" in refused or follows()
    if fleet.within(rejoined, BY_ITSELF) and "rebuild -i" in refused and not fleet.within(follows, 1):
        rebuild(fleet, node, *named)
    fleet.changed = None  # undo would take back this rejoin


def rebuild(fleet: Fleet, node: Node, *named: str) -> Answer:
    """What it has alone is given up. A server that the clone plugin has copied ends, and is started."""
    with concurrent.futures.ThreadPoolExecutor(1) as people:
        asked = people.submit(fleet.command, "rebuild", "-i", node.address, *named)
        while not asked.done():
            fleet.within(lambda: asked.done() or node.state == "dead", 60)
            if node.state == "dead":
                fleet.fault(node, "start")
    if asked.result().code == 0 and not fleet.within(lambda: fleet.belongs(node, fleet.master()), BY_ITSELF):
        fleet.complain(4, f"rebuild ended with 0, and {node.name} does not follow: {servers.describe(node)}")
    return asked.result()


def errant(fleet: Fleet, which: int) -> None:
    """Somebody writes to a replica; then that is put right as the manual says."""
    replica, note = fleet.replica(which), -fleet.next_note()
    if any(fleet.above(node) is replica for node in fleet.running):
        raise Impossible(f"{replica.name} has replicas, which would get it, too")
    row = f"INSERT INTO test_baton.notes VALUES ({note})"
    if fleet.kind.family == "mariadb":
        with passing_over_the_dead(fleet):
            fleet.sql(replica, row)
        if replica.name not in fleet.outside:  # otherwise the act that brings it back will see
            fleet.command("reset-replica", "-i", replica.address)
            attach(fleet, replica)
        return
    closed = replica.value("SELECT @@GLOBAL.super_read_only")
    opened, closed_again = "SET GLOBAL super_read_only = 0", f"SET GLOBAL super_read_only = {closed}"
    with passing_over_the_dead(fleet):
        fleet.sql(replica, opened, row, closed_again)
    fleet.command("gtid-errant-inject-empty", "-i", replica.address)

    def forgotten(node: Node) -> bool:
        if node.name not in fleet.outside:
            fleet.sql(node, opened, "SET SESSION sql_log_bin = 0", f"DELETE FROM test_baton.notes WHERE id = {note}", closed_again)
        return True
    for node in (replica, *(one for one in fleet.running if fleet.above(one) is replica)):  # one may have been moved there meanwhile
        fleet.within(functools.partial(forgotten, node), BY_ITSELF)  # another act may be restarting it
