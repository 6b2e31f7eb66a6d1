# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Acts that could end in a second master, or in one that applications cannot use."""
import concurrent.futures
import contextlib
import sqlite3
import time
from collections.abc import Callable

from harness import Baton
from sandbox import Node, process

from . import faults
from .fleet import Fleet, Impossible
from .mishaps import STEP

GROUP = "aaaaaaaa-aaaa-aaaa-aaaa-aaaaaaaaaaaa"
OUTAGE = 8  # seconds; longer than a plan may go without a record


def _require_single_node(fleet: Fleet) -> None:
    if fleet.given.raft or not fleet.alone:
        raise Impossible("this needs a single Baton, and no other act at the same time")


def _without_backend(fleet: Fleet, steps: int, action: Callable[[], object]) -> None:
    """Locks the backend once the service has logged so many steps of the action."""
    _require_single_node(fleet)
    size = fleet.baton.log.stat().st_size
    with concurrent.futures.ThreadPoolExecutor(1) as pool, contextlib.closing(sqlite3.connect(fleet.baton.store, timeout=60)) as backend:
        running = pool.submit(action)
        process.wait_until(lambda: len(STEP.findall(fleet.baton.log_text(size))) >= steps or running.done(), 300, "the act hangs", 0.001)
        backend.execute("BEGIN IMMEDIATE")
        fleet.typed(f"the backend accepts no writes for {OUTAGE} s")
        time.sleep(OUTAGE)
        backend.rollback()
        running.result()


def backend_in_switch(fleet: Fleet, steps: int) -> None:
    arguments = ("graceful-master-takeover-auto", "-i", fleet.master().address, "-d", fleet.replica(steps).address)
    fleet.changed = None
    _without_backend(fleet, steps, lambda: fleet.attempt(*arguments, api=f"http://{fleet.baton.settings['ListenAddress']}"))


def backend_in_failover(fleet: Fleet, steps: int) -> None:
    _without_backend(fleet, steps, lambda: faults.kill(fleet, 0))


def second_baton(fleet: Fleet, _: int) -> None:
    """Another Baton with its own backend is active while the master dies. It is a little slower."""
    _require_single_node(fleet)
    if fleet.given.policy:
        raise Impossible("a Baton with another backend does not know the policy")
    master = fleet.master()
    with Baton(fleet.sb, fleet.baton.binary, {"PreFailoverProcesses": ["sleep 2"]}) as other:
        other.discover(master.name)
        for replica in fleet.replicas(master):
            other.discover(replica.name)
        fleet.typed("a second Baton watches the cluster")
        faults.kill(fleet, 0)
        if other.recoveries():
            other.wait_recovered(master.name, 60)


def offline(fleet: Fleet, which: int) -> None:
    """An operator tries to switch over to a replica in offline_mode."""
    master, replica = fleet.master(), fleet.replica(which)
    if fleet.kind.family == "mariadb" or not fleet.alone or fleet.replicas(replica):
        raise Impossible("this needs a MySQL server without replicas, and no other act at the same time")
    fleet.sql(replica, "SET GLOBAL offline_mode = ON")
    if fleet.command("graceful-master-takeover-auto", "-i", master.address, "-d", replica.address).code == 0:
        fleet.complain(1, f"{replica.name} was promoted in offline_mode")
    fleet.sql(replica, "SET GLOBAL offline_mode = OFF")


def _change_plugin(fleet: Fleet, node: Node, statement: str) -> None:
    before = node.sql("SELECT @@GLOBAL.super_read_only AS value")[0]["value"]
    for one in ("SET GLOBAL super_read_only = 0", statement, f"SET GLOBAL super_read_only = {before}"):
        fleet.sql(node, one)


def member(fleet: Fleet, which: int) -> None:
    """An operator tries to switch over to a replica that is an offline member of a replication group."""
    master, replica = fleet.master(), fleet.replica(which)
    if fleet.kind.family == "mariadb" or not fleet.alone or fleet.replicas(replica):
        raise Impossible("this needs a MySQL server without replicas, and no other act at the same time")
    _change_plugin(fleet, replica, "INSTALL PLUGIN group_replication SONAME 'group_replication.so'")
    fleet.sql(replica, f"SET GLOBAL group_replication_group_name = '{GROUP}'")
    if fleet.command("graceful-master-takeover-auto", "-i", master.address, "-d", replica.address).code == 0:
        fleet.complain(1, f"{replica.name} was promoted as a member of a group")
    _change_plugin(fleet, replica, "UNINSTALL PLUGIN group_replication")
