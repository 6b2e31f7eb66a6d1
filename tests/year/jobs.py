# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling restarts, scheduled switchovers and paused failovers, alone and disturbed."""

import contextlib
import threading
from collections.abc import Callable, Iterator
from typing import Any

from harness import ApiError
from harness.restarter import Restarter
from sandbox import Node, now

from . import faults, operations
from .cluster import Cluster
from .injection import await_new_master, promise_for
from .view import ALIAS, Impossible, within

JOB_LIMIT = 300  # seconds
LEAD_TIME = 10  # seconds from scheduling a switchover until it is due, if another one is to come first
HELD_BACK = 5  # seconds for which a dead master must stay unreplaced; a failover takes less than one

Job = dict[str, Any]


def _submit(cluster: Cluster, path: str) -> Job:
    cluster.note(f"curl /api/{cluster.named(path)}")
    try:
        return cluster.active().client.call(path)
    except ApiError as error:
        raise Impossible(cluster.named(str(error))) from error


def _await_end(cluster: Cluster, job: Job, *expected: str) -> Job:
    """Complains unless the job stops in one of these states. A job that has not ended by then is aborted."""
    def stopped() -> bool:
        job.update(cluster.ask(f"v2/job/{job['id']}") or {})
        return job["state"] not in ("scheduled", "running")
    within(stopped, JOB_LIMIT)
    cluster.note(f"baton -c job -job {job['id']}   # {cluster.named(job['line'])}")
    cluster.changed = None
    if job["state"] not in expected:
        cluster.complain("commands", f"a job is not {' or '.join(expected)}: {job['line']}")
    if job["state"] in ("scheduled", "running", "paused"):
        cluster.ask(f"abort-job/{job['id']}")
    return job


def _check_master(cluster: Cluster, job: Job, address: str) -> None:
    if [node.address for node in cluster.writable()] != [address]:
        cluster.complain("commands", f"{address} should be the master after '{job['line']}': {cluster.picture()}")


def _last_master(job: Job) -> str:
    return [task["newMaster"] for task in job["tasks"] if task["newMaster"]][-1]


# ---- rolling restarts ----------------------------------------------------------------------------
@contextlib.contextmanager
def _rolling(cluster: Cluster, query: str = "", meanwhile: Callable[[Node], None] = lambda _node: None) -> Iterator[tuple[Job, list[str]]]:
    """Starts a job, and gives it with the names of the servers that it restarts. `meanwhile` is called while the first one is down."""
    may_start = threading.Event()
    with Restarter(cluster.sb) as restarter:
        restarter.between = lambda _node: may_start.wait(JOB_LIMIT)
        try:
            job = _submit(cluster, f"rolling-restart/{ALIAS}{query}")
            if within(lambda: restarter.restarted, JOB_LIMIT / 5):
                meanwhile(cluster.sb.node(restarter.restarted[0]))
        finally:
            may_start.set()
        yield job, restarter.restarted


def _roll_through(cluster: Cluster, query: str = "", meanwhile: Callable[[Node], None] = lambda _node: None) -> None:
    with _rolling(cluster, query, meanwhile) as (job, restarted):
        if _await_end(cluster, job, "done")["state"] != "done":
            return
    planned = [cluster.named(task["server"]) for task in job["tasks"] if not task["newMaster"]]
    if restarted != planned:
        cluster.complain("commands", f"a rolling restart of {planned} is done, and has restarted {restarted}")
    _check_master(cluster, job, _last_master(job))


def rolling(cluster: Cluster, which: int) -> None:
    """Number 2 ends with a switchover back to the first master."""
    _roll_through(cluster, "?switch-back=1" if which == 2 else "")


def switch_in_rolling(cluster: Cluster, _: int) -> None:
    """An operator tries to switch over to the server that is being restarted."""
    def switch_to(node: Node) -> None:
        response = cluster.attempt(operations.SWITCH, "-i", cluster.master().address, "-d", node.address)
        if "is being restarted by job" not in response.said:
            cluster.complain("commands", f"a switchover to {node.name} was not refused for its restart: {response.said[-300:]}")
    _roll_through(cluster, meanwhile=switch_to)


def kill_baton_in_rolling(cluster: Cluster, _: int) -> None:
    def kill_baton(_: Node) -> None:
        with faults.lasting(cluster, "kill", [cluster.name_of(cluster.leader())], []):
            pass
    _roll_through(cluster, meanwhile=kill_baton)


def kill_in_rolling(cluster: Cluster, _: int) -> None:
    """The master dies while a replica is down for its restart. That replica comes back below the dead master."""
    if cluster.setup.semi_sync and not cluster.setup.policy:
        raise Impossible("the last acknowledged rows could be only on the replica that is down")

    def kill_master(node: Node) -> None:
        with contextlib.suppress(Impossible):  # without a failover, the job goes on
            operations.lose_master(cluster)
            cluster.outside.add(node.name)
    master = cluster.master()
    with _rolling(cluster, meanwhile=kill_master) as (job, _restarted):
        _await_end(cluster, job, "done" if master.state == "running" else "aborted")


# ---- scheduled switchovers -----------------------------------------------------------------------
def schedule(cluster: Cluster, which: int) -> None:
    master, replica = cluster.master(), cluster.replica(which)
    job = _submit(cluster, f"schedule-switchover/{ALIAS}/{replica.address.replace(':', '/')}?at=%2B2s&window=20s")
    state = _await_end(cluster, job, "done", "dropped", "aborted")["state"]
    if cluster.alone:
        _check_master(cluster, job, replica.address if state == "done" else master.address)


def switch_before_schedule(cluster: Cluster, which: int) -> None:
    """An operator switches over before a scheduled switchover is due, which must then be dropped."""
    master, due = cluster.master(), now() + LEAD_TIME
    job = _submit(cluster, f"schedule-switchover/{ALIAS}?at=%2B{LEAD_TIME}s&window=20s")
    operations.switch(cluster, which)
    writers = cluster.writable()
    if len(writers) != 1 or writers == [master] or now() >= due:
        _await_end(cluster, job, "done", "dropped", "aborted")
        return
    _check_master(cluster, _await_end(cluster, job, "dropped"), writers[0].address)


# ---- failovers that are held back ----------------------------------------------------------------
def _kill_while_held(cluster: Cluster, hold: tuple[str, ...], release: tuple[str, ...]) -> None:
    promise_for(cluster, master := cluster.master())
    if cluster.command(*hold).code != 0:
        cluster.complain("commands", f"{hold[0]} failed")
    with faults.lasting(cluster, "down", [master.name], []):
        if within(cluster.writable, HELD_BACK):
            cluster.complain("commands", f"{master.name} was replaced after {hold[0]}")
        cluster.command(*release)
        await_new_master(cluster, master.name, now())


def kill_in_pause(cluster: Cluster, _: int) -> None:
    pause = ("pause-failover", "-alias", ALIAS, "-owner", "operator", "-reason", "storage")
    _kill_while_held(cluster, pause, ("resume-failover", "-alias", ALIAS))


def kill_while_disabled(cluster: Cluster, _: int) -> None:
    _kill_while_held(cluster, ("disable-global-recoveries",), ("enable-global-recoveries",))
