# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What befalls the nodes of a raft group: alone, together with the master, and in the middle of a plan. Each act brings them back."""

import concurrent.futures
import contextlib
import functools
import re
import time
from collections.abc import Callable, Iterator

from harness import Baton, smalldisk
from harness.raftgroup import name_of, stored, wipe
from harness.wrongclock import TOLD, mistime
from sandbox import process

from . import deeds, faults
from .fleet import Impossible, now, passing_over_the_dead
from .group import RaftFleet

GOES_ON = 60  # seconds in which the others must decide again
FROZEN = 7  # seconds
WRONG = 600  # seconds by which a clock is off
NOTICES = 30  # seconds in which a node must know what has befallen it
# In a log: a step that has ended, or a hook that begins.
STEP = re.compile(r"INFO (?:Recovery \d+: )?([a-z-]+ \S+: .*s\)|\w+: running: .*)$", re.MULTILINE)
# In a log: which way the clock is off by minutes, or nothing if by less.
CLOCK = re.compile(rf"clock is (?:\d+ min.* (ahead of|behind)|.*) {TOLD}")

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


@contextlib.contextmanager
def isolated(fleet: RaftFleet, node: Baton) -> Iterator[None]:
    """From the other nodes. It still reaches the servers, and people still reach it."""
    with fleet.relays.cut(name_of(node)):
        fleet.typed(f"{fleet.called(node)} is cut off from the other nodes")
        yield
        steps_down(fleet, node)
        fleet.typed(f"{fleet.called(node)} reaches the other nodes again")


@contextlib.contextmanager
def out_of_space(fleet: RaftFleet, node: Baton) -> Iterator[None]:
    # SQLite would go on for a while in the room that its write-ahead log has already.
    stored(node, "PRAGMA wal_checkpoint(TRUNCATE)")
    with smalldisk.filled(node.store.parent):
        fleet.typed(f"the disk of {fleet.called(node)} is full")
        yield
        steps_down(fleet, node)
        fleet.typed(f"the disk of {fleet.called(node)} has room again")


@contextlib.contextmanager
def mistimed(ahead: int, fleet: RaftFleet, node: Baton) -> Iterator[None]:
    """Its clock jumps while it runs, and jumps back. A leader may go on leading."""
    def told() -> bool:
        """An earlier line counts, too: the node says nothing new if its clock was right only for a moment."""
        return CLOCK.findall(node.log_text())[-1:] == ["ahead of" if ahead > 0 else "behind"]
    mistime(node, ahead)
    fleet.mistimed.add(node)
    fleet.typed(f"the clock of {fleet.called(node)} jumps by {ahead:+} s")
    try:
        yield
        fleet.group.wait(told, NOTICES, f"{fleet.called(node)} does not report its clock")
        goes_on(fleet, node)
    finally:
        fleet.typed(f"the clock of {fleet.called(node)} is right again")
        mistime(node, 0)
        fleet.mistimed.discard(node)


def either_way(moment: Callable[[Mishap, RaftFleet, int], None], fleet: RaftFleet, which: int) -> None:
    """A wrong clock at that moment: ahead with an odd number, behind with an even one."""
    moment(functools.partial(mistimed, WRONG if which % 2 else -WRONG), fleet, which)


def start(fleet: RaftFleet, node: Baton) -> None:
    fleet.typed(f"{fleet.called(node)}: baton http")
    node.start(60)


def may_lead(fleet: RaftFleet, node: Baton, befallen: Baton) -> bool:
    return node is not befallen or node in fleet.mistimed


def goes_on(fleet: RaftFleet, without: Baton) -> None:
    """Waits until the other nodes have acknowledged a decision; that one, too, if only its clock is wrong."""
    if not fleet.within(lambda: any(fleet.decide(node) for node in fleet.leaders() if may_lead(fleet, node, without)), GOES_ON):
        fleet.complain(8, f"without {fleet.called(without)} the others decided nothing within {GOES_ON} s")


def steps_down(fleet: RaftFleet, node: Baton) -> None:
    """A node that runs on and can store nothing must not lead beside the next one."""
    if not fleet.within(lambda: node not in fleet.leaders(), NOTICES):
        fleet.complain(8, f"{fleet.called(node)} can store nothing, and still says after {NOTICES} s that it leads")


# ---- alone ---------------------------------------------------------------------------------------
def leader_alone(mishap: Mishap, fleet: RaftFleet, _: int) -> None:
    with fleet.at_baton, mishap(fleet, leader := fleet.leader()):
        goes_on(fleet, leader)


def follower_alone(mishap: Mishap, fleet: RaftFleet, which: int) -> None:
    with fleet.at_baton, mishap(fleet, follower := fleet.group.others(fleet.leader())[which % 2]):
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
    fleet.changed = None  # undo would take back this rebuild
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

    It lasts until the plan is ended: by the others, unless the leader may go on.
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
            ended = fleet.within(lambda: may_lead(fleet, fleet.active(), leader) and not fleet.open_plans(), GOES_ON)
            if fleet.alone and not ended:
                fleet.complain(7, f"without {fleet.called(leader)} plans stay open: {fleet.open_plans()}")
        doing.result()
