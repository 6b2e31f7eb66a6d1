# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What befalls the nodes of a raft group: alone, together with the master, and in the middle of a plan. Each act brings them back."""

import concurrent.futures
import contextlib
import re
import time
from collections.abc import Callable, Iterator

from harness import Baton
from harness.raftgroup import wipe
from sandbox import process

from . import deeds, faults
from .fleet import Impossible, now, passing_over_the_dead
from .group import RaftFleet

GOES_ON = 60  # seconds in which the others must decide again
FROZEN = 7  # seconds
# In a log: a step that has ended, or a hook that begins.
STEP = re.compile(r"INFO (?:Recovery \d+: )?([a-z-]+ \S+: .*s\)|\w+: running: .*)$", re.MULTILINE)

Mishap = Callable[[RaftFleet, Baton], contextlib.AbstractContextManager[None]]


# ---- what happens to a node, for as long as the block lasts ---------------------------------------
@contextlib.contextmanager
def killed(fleet: RaftFleet, node: Baton) -> Iterator[None]:
    node.kill9()
    fleet.typed(f"kill -9 {fleet.called(node)}")
    try:
        yield
    finally:
        start(fleet, node)


@contextlib.contextmanager
def hung(fleet: RaftFleet, node: Baton) -> Iterator[None]:
    node.suspend()
    fleet.hung.add(node)
    fleet.typed(f"kill -STOP {fleet.called(node)}")
    try:
        yield
    finally:
        fleet.typed(f"kill -CONT {fleet.called(node)}")
        node.resume()
        fleet.hung.discard(node)


@contextlib.contextmanager
def frozen(fleet: RaftFleet, node: Baton) -> Iterator[None]:
    """Hung for so long that the time of the step that it had begun is over when it goes on."""
    with hung(fleet, node):
        until = now() + FROZEN
        yield
        time.sleep(max(until - now(), 0))


@contextlib.contextmanager
def all_killed(fleet: RaftFleet, last: Baton) -> Iterator[None]:
    """The others are started at once. That one stays away, so that they must have all that it has acknowledged."""
    others = fleet.group.others(last)
    for node in (last, *others):  # killing waits for each end: none may act meanwhile
        node.suspend()
    with killed(fleet, last):
        for node in others:
            node.kill9()
            fleet.typed(f"kill -9 {fleet.called(node)}")
        for node in others:
            start(fleet, node)
        yield


def start(fleet: RaftFleet, node: Baton) -> None:
    fleet.typed(f"{fleet.called(node)}: baton http")
    node.start(60)


def goes_on(fleet: RaftFleet, without: Baton) -> None:
    """Waits until the other nodes have acknowledged a decision."""
    if not fleet.within(lambda: any(fleet.decide(node) for node in fleet.leaders()), GOES_ON):
        fleet.complain(8, f"without {fleet.called(without)} the others decided nothing within {GOES_ON} s")


# ---- alone ---------------------------------------------------------------------------------------
def leader_alone(mishap: Mishap, fleet: RaftFleet, _: int) -> None:
    with fleet.at_baton, mishap(fleet, leader := fleet.leader()):
        goes_on(fleet, leader)


def follower_killed(fleet: RaftFleet, which: int) -> None:
    with fleet.at_baton, killed(fleet, follower := fleet.group.others(fleet.leader())[which % 2]):
        goes_on(fleet, follower)


def yielded(fleet: RaftFleet, which: int) -> None:
    with fleet.at_baton:
        follower = fleet.group.others(fleet.leader())[which % 2]
        fleet.typed(f"raft-yield/{fleet.called(follower)}")
        fleet.group.lead_by(follower)


def disk_replaced(fleet: RaftFleet, which: int) -> None:
    """1 is the leader's."""
    with fleet.at_baton:
        leader = fleet.leader()
        node = (leader, *fleet.group.others(leader))[(which - 1) % 3]
        with killed(fleet, node):
            fleet.typed(f"{fleet.called(node)}: its raft log and its store are removed")
            wipe(node)
        fleet.leader()


# ---- with the master, and in the middle of a plan -------------------------------------------------
def with_master(mishap: Mishap, fleet: RaftFleet, _: int) -> None:
    with fleet.at_baton:
        leader = fleet.leader()
        master, worst = faults.doomed(fleet)
        with mishap(fleet, leader):
            faults.taken_over(fleet, master, fleet.fault(master, "kill9"), worst)


def in_failover(mishap: Mishap, fleet: RaftFleet, which: int) -> None:
    amid(mishap, fleet, which, lambda: faults.kill(fleet, 0))


def in_switch(mishap: Mishap, fleet: RaftFleet, which: int) -> None:
    amid(mishap, fleet, which, lambda: deeds.switch(fleet, which))


def in_rebuild(mishap: Mishap, fleet: RaftFleet, which: int) -> None:
    """A replica that has left its master is copied anew. If that breaks off, it is asked for again, as the manual says."""
    master, replica = fleet.master(), fleet.replica(which)
    if any(fleet.above(node) is replica for node in fleet.running):
        raise Impossible(f"{replica.name} has replicas")
    if fleet.command("reset-replica", "-i", replica.address).code != 0:
        faults.attach(fleet, replica)
        raise Impossible(f"{replica.name} was not taken out")
    answers = []
    amid(mishap, fleet, which, lambda: answers.append(faults.rebuild(fleet, replica, "-d", master.address)))
    with passing_over_the_dead(fleet):
        if answers[0].code != 0 and not fleet.within(lambda: fleet.belongs(replica, fleet.master()), 1):
            faults.rebuild(fleet, replica, "-d", fleet.master().address)
    faults.attach(fleet, replica)


def amid(mishap: Mishap, fleet: RaftFleet, steps: int, deed: Callable[[], None]) -> None:
    """It befalls the leader when that has logged so many steps of the deed, or at the deed's end if there are fewer.

    The leader stays away until the others have ended its plan.
    """
    with fleet.at_baton, concurrent.futures.ThreadPoolExecutor(1) as people:
        leader = fleet.leader()
        size = leader.log.stat().st_size
        doing = people.submit(deed)
        process.wait_until(lambda: doing.done() or len(STEP.findall(leader.log_text(size))) >= steps, 300, "the act does not end", 0.001)
        if doing.done():
            doing.result()
        with mishap(fleet, leader):
            fleet.typed(f"(after {fleet.named((STEP.findall(leader.log_text(size)) or ['no step'])[-1])[:100]})")
            goes_on(fleet, leader)
            ended = fleet.within(lambda: fleet.active() is not leader and not fleet.open_plans(), GOES_ON)
            if fleet.alone and not ended:
                fleet.complain(7, f"without {fleet.called(leader)} plans stay open: {fleet.open_plans()}")
        doing.result()
