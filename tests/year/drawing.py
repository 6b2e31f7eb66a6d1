# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From a seed to a setup and its events. Nothing here touches a server: the same seed gives the same, on every machine."""

import itertools
import random
from collections.abc import Callable

from .events import NEW_ROUND, NEXT, TOGETHER, Event, Events
from .moments import REQUESTS
from .setups import HOSTS, Setup
from .table import POLICY_ROWS, RAFT_ROWS, ROWS, Expected

JOINTS = {NEW_ROUND: 12, NEXT: 2, TOGETHER: 2}
FLAVORS, SIZES, POLICIES = ("mariadb", "mysql84"), (2, 3, 4), ("lossless", "strict")
OF_HOSTS = ("kill", "hang", "power", "cut")
# What Baton logs in each kind of plan. `undo` stands for any step of a rollback, and `rejoin` for the start of a rejoin.
FAILOVER_STEPS = ("stop-receiver", "record-acknowledgers", "drain", "stop-replication", "detach-master-host", "point-to", "set-writeable")
SWITCHOVER_STEPS = ("flush-logs", "await-writers", "set-read-only", "record-acknowledgers", "detach-master-host", "set-writeable", "attach")
REJOIN_STEPS = ("rejoin", "rejoin", "attach")


# ---- with an operator ----------------------------------------------------------------------------
def setup_with_operator(seed: int, raft: bool = False, policy: str = "") -> Setup:
    chance = random.Random(f"circumstances {seed}")
    setup = Setup(servers=chance.choice((3, 4, 4, 5)), semi_sync=chance.random() < 0.5, rejoins=chance.random() < 0.5,
                  over_http=chance.random() < 0.5, operator=True, options=("--event-scheduler=ON",))
    if policy:
        setup = setup._replace(servers=4, semi_sync=True, policy=policy, across=seed % 2 == 0, needs=frozenset({HOSTS}))
    return setup._replace(batons=3, over_http=True) if raft else setup  # raft refuses commands on the backend


def draw_events(seed: int, count: int, setup: Setup) -> Events:
    """So many rows of the table, each possible after those before it."""
    rows = ROWS + (RAFT_ROWS if setup.batons > 1 else ()) + (POLICY_ROWS if setup.policy else ())
    chance, state, events = random.Random(f"life {seed}"), Expected(setup.servers), []
    while len(events) < count:
        possible = [row for row in rows if row.possible(state)]
        row = chance.choices(possible, [one.often for one in possible])[0]
        joint = chance.choices(list(JOINTS), list(JOINTS.values()))[0]
        events.append(Event(row.name, number=chance.randint(1, row.choices) if row.choices else 0, joint=joint if events else NEW_ROUND))
        state = row.then(state)
    return tuple(events)


# ---- for self-repair -----------------------------------------------------------------------------
def prepared_setup(seed: int) -> Setup:
    """Any 24 consecutive seeds give all setups, and any 8 all but the sizes."""
    flavor, policy, batons = list(itertools.product(FLAVORS, POLICIES, (1, 3)))[seed * 5 % 8]
    return Setup(flavor, SIZES[seed % 3], batons, True, policy, prepared=True, timeouts="shipped", needs=frozenset({HOSTS}))


class Dice(random.Random):
    """Chooses the parts of a fault for a cluster of that size."""

    def __init__(self, seed: str, servers: int) -> None:
        super().__init__(seed)
        self.replicas = [f"replica{number}" for number in range(1, servers)]

    def seconds(self) -> int:
        """Below and above the time after which Baton goes on alone, gives up a step, or fails over."""
        return self.choice((2, 4, 6, 8, 12, 15, 20))

    def of_host(self, *candidates: str) -> Event:
        return Event(self.choice(OF_HOSTS), self.choice(candidates), self.seconds())

    def of_link(self) -> Event:
        sides = self.choice((("master", "replicas"), ("master", self.choice(self.replicas)), ("master", "batons"),
                             (self.choice(self.replicas), "batons"), ("replicas", "batons"), ("master", "all")))
        who, other = self.sample(sides, 2)
        return Event(self.choice(("drop", "drop", "cut")), who, self.seconds(), other=other)

    def of_anything(self) -> Event:
        return self.of_link() if self.random() < 0.3 else self.of_host("master", "master", *self.replicas, "replicas", "baton", "batons")

    def of_master(self) -> Event:
        """One that lasts long enough for a failover."""
        kind = self.choice(("kill", *OF_HOSTS))
        return Event(kind, "master", self.randint(5, 12) if kind == "kill" else self.randint(9, 18))

    def switchover(self) -> Event:
        return Event("switchover", self.choice(self.replicas))

    def in_plan(self, *steps: str) -> Event:
        """A short delay lets it hit the middle of the next step."""
        step, delay = self.choice(steps), self.choice((0, 0, 0, 0.01, 0.03, 0.06))
        return self.of_host("target", "target", self.choice(self.replicas), "baton", "baton")._replace(moment=step, delay=delay)


def _overlapping(dice: Dice) -> Events:
    return (dice.of_anything(), *(dice.of_anything()._replace(delay=dice.randint(0, 10)) for _ in range(dice.randint(0, 2))))


def _one_way(dice: Dice) -> Events:
    who, other = dice.sample(("master", "replicas"), 2)
    return (dice.choice((dice.of_link(), Event("drop", who, other=other)))._replace(name="drop", number=dice.randint(12, 16)),)


def _blackout(dice: Dice) -> Events:
    """The hosts return in any order."""
    return tuple(Event("power", who, dice.randint(1, 10)) for who in ("master", "replicas", "batons")[:dice.randint(2, 3)])


def _in_failover(dice: Dice) -> Events:
    return dice.of_master(), dice.in_plan(*FAILOVER_STEPS)


def _in_rollback(dice: Dice) -> Events:
    """The second fault makes a step fail."""
    return dice.of_master(), Event(dice.choice(OF_HOSTS), "replicas", dice.randint(6, 12), "stop-receiver"), dice.in_plan("undo")


def _in_switchover(dice: Dice) -> Events:
    fault = dice.in_plan(*SWITCHOVER_STEPS)
    faults = dice.switchover(), fault._replace(who=dice.choice((fault.who, fault.who, "master")))
    return (*faults, dice.in_plan("undo")) if dice.random() < 0.3 else faults


def _in_rejoin(dice: Dice) -> Events:
    slow_link = Event("drop", "target", dice.seconds(), "rejoin", other="replicas")
    return dice.of_master()._replace(name="kill"), dice.choice((dice.in_plan(*REJOIN_STEPS), dice.in_plan(*REJOIN_STEPS), slow_link))


def _after_failover(dice: Dice) -> Events:
    return dice.of_master(), dice.of_host("target", *dice.replicas)._replace(moment="set-writeable", delay=dice.randint(1, 5))


def _power_in_plan(dice: Dice) -> Events:
    """What the plan has just written is not on any disk yet, unless it was synced."""
    cause, steps = dice.choice(((dice.of_master(), FAILOVER_STEPS), (dice.switchover(), SWITCHOVER_STEPS)))
    who = dice.choice(("batons", "batons", "target", "replicas", "servers+batons"))
    return cause, Event("power", who, dice.seconds(), dice.choice((*steps, "set-writeable", "set-writeable")))


def _power_after_repointing(dice: Dice) -> Events:
    """A replica that has forgotten its new source finds the old master, which only Baton still cannot reach."""
    return (Event("cut", "master", 35, other="batons"), Event("cut", "master", 14, other="replicas"),
            Event("power", dice.choice(("target", "replicas")), 12, dice.choice(("point-to", "set-writeable")), dice.choice((0, 0, 2))))


def _late_request(dice: Dice) -> Events:
    """Baton gives the request up, or dies. A failover sends no read_only = ON before the old master is back."""
    fault = dice.choice((Event("cut", "batons", other="target"),) * 3 + (Event("kill", "baton"), Event("power", "baton")))
    moment = dice.choice((*REQUESTS, "late-writable", "late-writable"))
    return dice.choice((dice.of_master(), dice.switchover())), fault._replace(number=dice.randint(8, 16), moment=moment)


# Each kind of round, and how often it is chosen.
KINDS: dict[Callable[[Dice], Events], int] = {
    _overlapping: 5, _one_way: 2, _blackout: 2, _in_failover: 5, _in_rollback: 2, _in_switchover: 3, _in_rejoin: 2, _after_failover: 2,
    _power_in_plan: 5, _power_after_repointing: 1, _late_request: 6}


def draw_rounds(seed: int, count: int, setup: Setup) -> Events:
    """So many rounds of one to three faults. A round does not depend on those before it."""
    events: list[Event] = []
    for number in range(count):
        dice = Dice(f"round {seed} {number}", setup.servers)
        first, *others = dice.choices(list(KINDS), list(KINDS.values()))[0](dice)
        events += [first._replace(joint=NEW_ROUND), *others]
    return tuple(events)
