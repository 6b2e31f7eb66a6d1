# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling restarts, scheduled switchovers and paused failovers, alone and disturbed."""

import contextlib
import threading
from collections.abc import Callable, Iterator
from typing import Any

from harness import ApiError
from harness.restarter import Restarter
from sandbox import Node

from . import deeds, faults
from .fleet import ALIAS, Fleet, Impossible, now

JOB_LIMIT = 300  # seconds
LEAD_TIME = 10  # seconds from scheduling a switchover until it is due, if another one is to come first
HELD_BACK = 5  # seconds for which a dead master must stay unreplaced; a failover takes less than one

Job = dict[str, Any]


def _require_alone(fleet: Fleet) -> None:
    if not fleet.alone:
        raise Impossible("this needs no other act at the same time")


def _submit(fleet: Fleet, path: str) -> Job:
    fleet.typed(f"curl /api/{fleet.named(path)}")
    try:
        return fleet.active().client.call(path)
    except ApiError as error:
        raise Impossible(fleet.named(str(error))) from error


def _await_end(fleet: Fleet, job: Job, *expected: str) -> Job:
    """Complains unless the job stops in one of these states. A job that has not ended by then is aborted."""
    def stopped() -> bool:
        job.update(fleet.ask(f"v2/job/{job['id']}") or {})
        return job["state"] not in ("scheduled", "running")
    fleet.within(stopped, JOB_LIMIT)
    fleet.typed(f"baton -c job -job {job['id']}   # {fleet.named(job['line'])}")
    fleet.changed = None
    if job["state"] not in expected:
        fleet.complain(4, f"a job is not {' or '.join(expected)}: {job['line']}")
    if job["state"] in ("scheduled", "running", "paused"):
        fleet.ask(f"abort-job/{job['id']}")
    return job


def _check_master(fleet: Fleet, job: Job, address: str) -> None:
    if [node.address for node in fleet.writers()] != [address]:
        fleet.complain(4, f"{address} should be the master after '{job['line']}': {fleet.picture()}")


def _last_master(job: Job) -> str:
    return [task["newMaster"] for task in job["tasks"] if task["newMaster"]][-1]


# ---- rolling restarts ----------------------------------------------------------------------------
@contextlib.contextmanager
def _rolling(fleet: Fleet, query: str = "", meanwhile: Callable[[Node], None] = lambda _node: None) -> Iterator[tuple[Job, list[str]]]:
    """Starts a job, and gives it with the names of the servers that it restarts. `meanwhile` is called while the first one is down."""
    _require_alone(fleet)
    may_start = threading.Event()
    with Restarter(fleet.sb) as restarter:
        restarter.between = lambda _node: may_start.wait(JOB_LIMIT)
        try:
            job = _submit(fleet, f"rolling-restart/{ALIAS}{query}")
            if fleet.within(lambda: restarter.restarted, JOB_LIMIT / 5):
                meanwhile(fleet.sb.node(restarter.restarted[0]))
        finally:
            may_start.set()
        yield job, restarter.restarted


def _roll_through(fleet: Fleet, query: str = "", meanwhile: Callable[[Node], None] = lambda _node: None) -> None:
    with _rolling(fleet, query, meanwhile) as (job, restarted):
        if _await_end(fleet, job, "done")["state"] != "done":
            return
    planned = [fleet.named(task["server"]) for task in job["tasks"] if not task["newMaster"]]
    if restarted != planned:
        fleet.complain(4, f"a rolling restart of {planned} is done, and has restarted {restarted}")
    _check_master(fleet, job, _last_master(job))


def rolling(fleet: Fleet, which: int) -> None:
    """Number 2 ends with a switchover back to the first master."""
    _roll_through(fleet, "?switch-back=1" if which == 2 else "")


def switch_in_rolling(fleet: Fleet, _: int) -> None:
    """An operator tries to switch over to the server that is being restarted."""
    def switch_to(node: Node) -> None:
        answer = fleet.attempt(deeds.SWITCH, "-i", fleet.master().address, "-d", node.address)
        if "is being restarted by job" not in answer.said:
            fleet.complain(4, f"a switchover to {node.name} was not refused for its restart: {answer.said[-300:]}")
    _roll_through(fleet, meanwhile=switch_to)


def kill_baton_in_rolling(fleet: Fleet, _: int) -> None:
    _roll_through(fleet, meanwhile=lambda _node: faults.baton_killed(fleet, 0))


def kill_in_rolling(fleet: Fleet, _: int) -> None:
    """The master dies while a replica is down for its restart. That replica comes back below the dead master."""
    if fleet.given.semi_sync and not fleet.given.policy:
        raise Impossible("the last acknowledged rows could be only on the replica that is down")

    def kill_master(node: Node) -> None:
        with contextlib.suppress(Impossible):  # without a failover, the job goes on
            faults.kill(fleet, 0)
            fleet.outside.add(node.name)
    master = fleet.master()
    with _rolling(fleet, meanwhile=kill_master) as (job, _restarted):
        _await_end(fleet, job, "done" if master.state == "running" else "aborted")


# ---- scheduled switchovers -----------------------------------------------------------------------
def schedule(fleet: Fleet, which: int) -> None:
    master, replica = fleet.master(), fleet.replica(which)
    job = _submit(fleet, f"schedule-switchover/{ALIAS}/{replica.address.replace(':', '/')}?at=%2B2s&window=20s")
    state = _await_end(fleet, job, "done", "dropped", "aborted")["state"]
    if fleet.alone:
        _check_master(fleet, job, replica.address if state == "done" else master.address)


def switch_before_schedule(fleet: Fleet, which: int) -> None:
    """An operator switches over before a scheduled switchover is due, which must then be dropped."""
    _require_alone(fleet)
    master, due = fleet.master(), now() + LEAD_TIME
    job = _submit(fleet, f"schedule-switchover/{ALIAS}?at=%2B{LEAD_TIME}s&window=20s")
    deeds.switch(fleet, which)
    writers = fleet.writers()
    if len(writers) != 1 or writers == [master] or now() >= due:
        _await_end(fleet, job, "done", "dropped", "aborted")
        return
    _check_master(fleet, _await_end(fleet, job, "dropped"), writers[0].address)


# ---- failovers that are held back ----------------------------------------------------------------
def _kill_while_held(fleet: Fleet, hold: tuple[str, ...], release: tuple[str, ...]) -> None:
    _require_alone(fleet)
    master, _ = faults.doomed(fleet)
    if fleet.command(*hold).code != 0:
        fleet.complain(4, f"{hold[0]} failed")
    began = fleet.fault(master, "kill9")
    if fleet.within(fleet.writers, HELD_BACK):
        fleet.complain(4, f"{master.name} was replaced after {hold[0]}")
    fleet.command(*release)
    if not fleet.within(lambda: fleet.acknowledged_since(began, master), faults.TAKEOVER):
        fleet.complain(5, f"no replica took over from {master.name} within {faults.TAKEOVER} s after {release[0]}")


def kill_in_pause(fleet: Fleet, _: int) -> None:
    pause = ("pause-failover", "-alias", ALIAS, "-owner", "operator", "-reason", "storage")
    _kill_while_held(fleet, pause, ("resume-failover", "-alias", ALIAS))


def kill_while_disabled(fleet: Fleet, _: int) -> None:
    _kill_while_held(fleet, ("disable-global-recoveries",), ("enable-global-recoveries",))
