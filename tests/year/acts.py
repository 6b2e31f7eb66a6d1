# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The table of acts: what can happen in a life, when, and how often."""

import dataclasses
from collections.abc import Callable
from functools import partial
from typing import Any, NamedTuple

from . import deeds, faults, interference, mishaps, operations, sites
from .steps import AT_ONCE, AT_REST, BESIDE, CLOCKS, DISKS, RELAYS, Imagined, Life


class Act(NamedTuple):
    name: str  # as it is written in a life, with a number behind it where there is a choice
    often: int
    do: Callable[[Any, int], None]  # to a Fleet; those of RAFT_ACTS to a RaftFleet
    choices: int = 0
    possible: Callable[[Imagined], bool] = lambda fleet: True
    then: Callable[[Imagined], Imagined] = lambda fleet: fleet
    not_yet: str = ""  # what Baton is known to do wrong after it: drawn with --all only
    needs: str = ""  # what the raft nodes must be fitted with


class Joint(NamedTuple):
    sign: str
    often: int
    not_yet: str = ""


JOINTS = (
    Joint(AT_REST, 12),
    Joint(AT_ONCE, 2),
    Joint(BESIDE, 2),
)


def _follower(fleet: Imagined) -> bool:
    return fleet.followers >= 1


def _two_followers(fleet: Imagined) -> bool:
    return fleet.followers >= 2


def _goes(fleet: Imagined) -> Imagined:
    return dataclasses.replace(fleet, away=fleet.away + 1, changed=False)


def _changes(fleet: Imagined) -> Imagined:
    return dataclasses.replace(fleet, changed=True)


def _leaves_no_undo(fleet: Imagined) -> Imagined:
    return dataclasses.replace(fleet, changed=False)


ACTS = (
    Act("switch", 12, deeds.switch, 3, _follower, _changes),
    Act("unheard", 2, deeds.unheard, 3, _follower, _changes),
    Act("unheard-best", 2, deeds.unheard_best, 0, _follower, _changes),
    Act("move", 6, deeds.move, 3, _two_followers, lambda fleet: dataclasses.replace(fleet, changed=True, moved=True)),
    Act("gather", 4, deeds.gather, 0, lambda fleet: fleet.moved, lambda fleet: dataclasses.replace(fleet, changed=True, moved=False)),
    Act("undo", 4, deeds.undo, 0, lambda fleet: fleet.changed, lambda fleet: dataclasses.replace(fleet, changed=False)),
    Act("kill", 8, faults.kill, 0, _two_followers, _goes),
    Act("restart", 4, faults.restart, 0, _two_followers, _goes),
    Act("hang", 4, faults.hang, 14, _two_followers, _goes),
    Act("kill-replica", 3, faults.kill_replica, 3, _two_followers, _goes),
    Act("restart-replica", 3, faults.restart_replica, 3, _two_followers),
    Act("return", 20, faults.come_back, 0, lambda fleet: fleet.away > 0, lambda fleet: dataclasses.replace(fleet, away=0)),
    Act("downtime", 3, faults.downtime, 0, _follower),
    Act("stop", 3, deeds.stop, 3, _two_followers, lambda fleet: dataclasses.replace(fleet, stopped=fleet.stopped + 1)),
    Act("start", 8, deeds.start, 0, lambda fleet: fleet.stopped > 0, lambda fleet: dataclasses.replace(fleet, stopped=0)),
    Act("lock", 2, deeds.lock, 3),
    Act("transaction", 3, deeds.transaction, 3),
    Act("alter", 2, deeds.alter),
    Act("event", 2, deeds.event),
    Act("event-of-root", 2, deeds.event_of_root),
    Act("purge", 3, deeds.purge, 0, lambda fleet: fleet.away == 0),
    Act("errant", 2, faults.errant, 3, _two_followers),
    Act("password", 2, deeds.password, 0, lambda fleet: fleet.away == 0),
    Act("own-password", 1, deeds.own_password, 0, lambda fleet: fleet.away == 0),
    Act("backend-in-switch", 2, interference.backend_in_switch, 16, _follower, _leaves_no_undo),
    Act("backend-in-failover", 2, interference.backend_in_failover, 10, _two_followers, _goes),
    Act("second-baton", 2, interference.second_baton, 0, _two_followers, _goes),
    Act("offline", 1, interference.offline, 3, _follower),
    Act("member", 1, interference.member, 3, _follower),
    Act("kill-baton", 4, faults.baton_killed),
    Act("restart-baton", 2, faults.baton_restarted),
    Act("rolling", 2, operations.rolling, 2, _two_followers, _leaves_no_undo),
    Act("switch-in-rolling", 1, operations.switch_in_rolling, 0, _two_followers, _leaves_no_undo),
    Act("kill-baton-in-rolling", 1, operations.kill_baton_in_rolling, 0, _two_followers, _leaves_no_undo),
    Act("kill-in-rolling", 1, operations.kill_in_rolling, 0, lambda fleet: fleet.followers >= 3, lambda fleet: _goes(_goes(fleet))),
    Act("schedule", 3, operations.schedule, 3, _follower, _leaves_no_undo),
    Act("switch-before-schedule", 2, operations.switch_before_schedule, 3, _follower, _leaves_no_undo),
    Act("kill-in-pause", 2, operations.kill_in_pause, 0, _two_followers, _goes),
    Act("kill-while-disabled", 1, operations.kill_while_disabled, 0, _two_followers, _goes),
)

# With --raft these are drawn, too. The number behind an act "in" a plan counts the steps before it.
RAFT_ACTS = (
    Act("kill-leader", 3, partial(mishaps.leader_alone, mishaps.killed)),
    Act("hang-leader", 3, partial(mishaps.leader_alone, mishaps.hung)),
    Act("blackout", 3, partial(mishaps.leader_alone, mishaps.all_killed)),
    Act("kill-follower", 3, partial(mishaps.follower_alone, mishaps.killed), 2),
    Act("yield", 3, mishaps.yielded, 2),
    Act("wipe", 4, mishaps.disk_replaced, 3),
    Act("kill-with-master", 3, partial(mishaps.with_master, mishaps.killed), 0, _two_followers, _goes),
    Act("hang-with-master", 3, partial(mishaps.with_master, mishaps.hung), 0, _two_followers, _goes),
    Act("blackout-with-master", 2, partial(mishaps.with_master, mishaps.all_killed), 0, _two_followers, _goes),
    Act("kill-in-failover", 3, partial(mishaps.in_failover, mishaps.killed), 10, _two_followers, _goes),
    Act("hang-in-failover", 3, partial(mishaps.in_failover, mishaps.hung), 10, _two_followers, _goes),
    Act("freeze-in-failover", 2, partial(mishaps.in_failover, mishaps.frozen), 10, _two_followers, _goes),
    Act("blackout-in-failover", 2, partial(mishaps.in_failover, mishaps.all_killed), 10, _two_followers, _goes),
    Act("kill-in-switch", 3, partial(mishaps.in_switch, mishaps.killed), 16, _follower, _changes),
    Act("hang-in-switch", 3, partial(mishaps.in_switch, mishaps.hung), 16, _follower, _changes),
    Act("freeze-in-switch", 2, partial(mishaps.in_switch, mishaps.frozen), 16, _follower, _changes),
    Act("blackout-in-switch", 2, partial(mishaps.in_switch, mishaps.all_killed), 16, _follower, _changes),
    Act("kill-in-rebuild", 2, partial(mishaps.in_rebuild, mishaps.killed), 4, _two_followers),
    Act("hang-in-rebuild", 2, partial(mishaps.in_rebuild, mishaps.hung), 4, _two_followers),
    Act("blackout-in-rebuild", 2, partial(mishaps.in_rebuild, mishaps.all_killed), 4, _two_followers),
    Act("isolate-leader", 3, partial(mishaps.leader_alone, mishaps.isolated), needs=RELAYS),
    Act("isolate-with-master", 2, partial(mishaps.with_master, mishaps.isolated), 0, _two_followers, _goes, needs=RELAYS),
    Act("isolate-in-failover", 3, partial(mishaps.in_failover, mishaps.isolated), 10, _two_followers, _goes, needs=RELAYS),
    Act("isolate-in-switch", 3, partial(mishaps.in_switch, mishaps.isolated), 16, _follower, _changes, needs=RELAYS),
    Act("isolate-in-rebuild", 2, partial(mishaps.in_rebuild, mishaps.isolated), 4, _two_followers, needs=RELAYS),
    Act("mistime-leader", 3, partial(mishaps.either_way, mishaps.leader_alone), 2, needs=CLOCKS),
    Act("mistime-follower", 2, partial(mishaps.either_way, mishaps.follower_alone), 2, needs=CLOCKS),
    Act("mistime-with-master", 2, partial(mishaps.either_way, mishaps.with_master), 2, _two_followers, _goes, needs=CLOCKS),
    Act("mistime-in-failover", 3, partial(mishaps.either_way, mishaps.in_failover), 10, _two_followers, _goes, needs=CLOCKS),
    Act("mistime-in-switch", 3, partial(mishaps.either_way, mishaps.in_switch), 16, _follower, _changes, needs=CLOCKS),
    Act("mistime-in-rebuild", 2, partial(mishaps.either_way, mishaps.in_rebuild), 4, _two_followers, needs=CLOCKS),
    Act("fill-leader", 3, partial(mishaps.leader_alone, mishaps.out_of_space), needs=DISKS),
    Act("fill-with-master", 2, partial(mishaps.with_master, mishaps.out_of_space), 0, _two_followers, _goes, needs=DISKS),
    Act("fill-in-failover", 3, partial(mishaps.in_failover, mishaps.out_of_space), 10, _two_followers, _goes, needs=DISKS),
    Act("fill-in-switch", 3, partial(mishaps.in_switch, mishaps.out_of_space), 16, _follower, _changes, needs=DISKS),
    Act("fill-in-rebuild", 2, partial(mishaps.in_rebuild, mishaps.out_of_space), 4, _two_followers, needs=DISKS),
)
POLICY_ACTS = (
    Act("partition", 16, sites.partition, 4, _two_followers, _goes),
    Act("kill-replicas", 3, sites.kill_replicas, 0, _follower),
)
BY_NAME = {act.name: act for act in ACTS + RAFT_ACTS + POLICY_ACTS}


def acts_of(raft: bool, policy: str = "") -> tuple[Act, ...]:
    return ACTS + (RAFT_ACTS if raft else ()) + (POLICY_ACTS if policy else ())


def fittings_for(life: Life) -> frozenset[str]:
    """No more than its acts need: the other lives have plain nodes."""
    return frozenset(BY_NAME[step.act].needs for step in life) - {""}
