# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a round consists of, how it is written, and how a seed chooses it. Nothing here touches a server."""

import itertools
import random
import re
from collections.abc import Callable
from typing import NamedTuple

FLAVORS, SIZES, POLICIES = ("mariadb", "mysql84"), (2, 3, 4), ("lossless", "strict")
OF_HOSTS = ("kill", "hang", "power", "cut")
_WHO = r"master|replica[1-3]|replicas|servers|baton|batons|all|target"
_MOMENT = r"([a-z][a-z-]*)(?:\+(\d+(?:\.\d+)?))?|(\d+(?:\.\d+)?)"
_FAULT = re.compile(rf"(kill|hang|power|cut|drop|switchover) ({_WHO})(?:/({_WHO}))?(?: (\d+))?(?: at (?:{_MOMENT}))?")
# What Baton logs in each kind of plan. `undo` stands for any step of a rollback, and `rejoin` for the start of a rejoin.
FAILOVER_STEPS = ("stop-receiver", "record-acknowledgers", "drain", "stop-replication", "detach-master-host", "point-to", "set-writeable")
SWITCHOVER_STEPS = ("flush-logs", "await-writers", "set-read-only", "record-acknowledgers", "detach-master-host", "set-writeable", "attach")
REJOIN_STEPS = ("rejoin", "rejoin", "attach")


class Setup(NamedTuple):
    """What stays the same in all rounds of a cluster."""

    flavor: str
    servers: int
    policy: str
    raft: bool

    def __str__(self) -> str:
        return f"{self.servers} × {self.flavor}, {self.policy}, {'raft' if self.raft else 'one node'}"

    @property
    def options(self) -> str:
        return f"--flavor {self.flavor} --servers {self.servers} --durability {self.policy} --{'' if self.raft else 'no-'}raft"


class Fault(NamedTuple):
    """It begins `delay` seconds after Baton has logged `step`, or else after the round's start, and lasts `seconds`."""

    kind: str
    who: str
    seconds: int = 0
    step: str = ""
    delay: float = 0
    other: str = ""  # the other side of `cut` or `drop`; without it, `cut` isolates

    def __str__(self) -> str:
        moment = "+".join(filter(None, (self.step, f"{self.delay:g}" if self.delay else "")))
        return (f"{self.kind} {self.who}{f'/{self.other}' if self.other else ''}{f' {self.seconds}' if self.seconds else ''}"
                f"{f' at {moment}' if moment else ''}")


Round = tuple[Fault, ...]


def written(faults: Round) -> str:
    return "; ".join(map(str, faults))


def read(text: str) -> Round:
    """The opposite of `written`. Raises ValueError."""
    faults = []
    for part in text.split(";"):
        found = _FAULT.fullmatch(" ".join(part.split()))
        if not found:
            raise ValueError(f"'{part.strip()}' is no fault; write it like 'power master 20' or 'cut baton 10 at stop-receiver'")
        fault = Fault(found[1], found[2], int(found[4] or 0), found[5] or "", float(found[6] or found[7] or 0), found[3] or "")
        if fault.kind != "cut" and bool(fault.other) != (fault.kind == "drop"):
            raise ValueError(f"'{fault}': drop needs two sides, as in replicas/master, and only cut may have them too")
        if "target" in (fault.who, fault.other) and not fault.step:
            raise ValueError(f"'{fault}': only a step has a target")
        faults.append(fault)
    return tuple(faults)


def spares_the_master(faults: Round) -> bool:
    """Whether the master runs throughout, and Baton and the applications reach it."""
    def spares(fault: Fault) -> bool:
        return fault.kind != "switchover" and any(side.startswith("replica") for side in (fault.who, fault.other))
    return all(spares(fault) and not fault.step for fault in faults)


def setup_of(seed: int) -> Setup:
    """Any 24 consecutive seeds give all setups, and neighbours differ in most respects."""
    flavor, policy, raft = list(itertools.product(FLAVORS, POLICIES, (False, True)))[seed * 5 % 8]
    return Setup(flavor, SIZES[seed % 3], policy, raft)


class Dice(random.Random):
    """Chooses the parts of a fault for a cluster of that size."""

    def __init__(self, seed: str, servers: int) -> None:
        super().__init__(seed)
        self.replicas = [f"replica{number}" for number in range(1, servers)]

    def seconds(self) -> int:
        """Below and above the time after which Baton goes on alone, gives up a step, or fails over."""
        return self.choice((2, 4, 6, 8, 12, 15, 20))

    def of_host(self, *candidates: str) -> Fault:
        return Fault(self.choice(OF_HOSTS), self.choice(candidates), self.seconds())

    def of_link(self) -> Fault:
        sides = self.choice((("master", "replicas"), ("master", self.choice(self.replicas)), ("master", "batons"),
                             (self.choice(self.replicas), "batons"), ("replicas", "batons"), ("master", "all")))
        who, other = self.sample(sides, 2)
        return Fault(self.choice(("drop", "drop", "cut")), who, self.seconds(), other=other)

    def of_anything(self) -> Fault:
        return self.of_link() if self.random() < 0.3 else self.of_host("master", "master", *self.replicas, "replicas", "baton", "batons")

    def of_master(self) -> Fault:
        """One that lasts long enough for a failover."""
        kind = self.choice(("kill", *OF_HOSTS))
        return Fault(kind, "master", self.randint(5, 12) if kind == "kill" else self.randint(9, 18))

    def in_plan(self, *steps: str) -> Fault:
        """A short delay lets it hit the middle of the next step."""
        step, delay = self.choice(steps), self.choice((0, 0, 0, 0.01, 0.03, 0.06))
        return self.of_host("target", "target", self.choice(self.replicas), "baton", "baton")._replace(step=step, delay=delay)


def _overlapping(dice: Dice) -> Round:
    return (dice.of_anything(), *(dice.of_anything()._replace(delay=dice.randint(0, 10)) for _ in range(dice.randint(0, 2))))


def _one_way(dice: Dice) -> Round:
    who, other = dice.sample(("master", "replicas"), 2)
    return (dice.choice((dice.of_link(), Fault("drop", who, other=other)))._replace(kind="drop", seconds=dice.randint(12, 16)),)


def _blackout(dice: Dice) -> Round:
    """The hosts return in any order."""
    return tuple(Fault("power", who, dice.randint(1, 10)) for who in ("master", "replicas", "batons")[:dice.randint(2, 3)])


def _in_failover(dice: Dice) -> Round:
    return dice.of_master(), dice.in_plan(*FAILOVER_STEPS)


def _in_rollback(dice: Dice) -> Round:
    """The second fault makes a step fail."""
    return dice.of_master(), Fault(dice.choice(OF_HOSTS), "replicas", dice.randint(6, 12), "stop-receiver"), dice.in_plan("undo")


def _in_switchover(dice: Dice) -> Round:
    fault = dice.in_plan(*SWITCHOVER_STEPS)
    faults = Fault("switchover", dice.choice(dice.replicas)), fault._replace(who=dice.choice((fault.who, fault.who, "master")))
    return (*faults, dice.in_plan("undo")) if dice.random() < 0.3 else faults


def _in_rejoin(dice: Dice) -> Round:
    slow_link = Fault("drop", "target", dice.seconds(), "rejoin", other="replicas")
    return dice.of_master()._replace(kind="kill"), dice.choice((dice.in_plan(*REJOIN_STEPS), dice.in_plan(*REJOIN_STEPS), slow_link))


def _after_failover(dice: Dice) -> Round:
    return dice.of_master(), dice.of_host("target", *dice.replicas)._replace(step="set-writeable", delay=dice.randint(1, 5))


# Each kind of round, and how often it is chosen.
KINDS: dict[Callable[[Dice], Round], int] = {_overlapping: 5, _one_way: 2, _blackout: 2, _in_failover: 5, _in_rollback: 2,
                                             _in_switchover: 3, _in_rejoin: 2, _after_failover: 2}


def draw(seed: int, number: int, servers: int) -> Round:
    """The round of that number. It does not depend on those before it."""
    dice = Dice(f"round {seed} {number}", servers)
    return dice.choices(list(KINDS), list(KINDS.values()))[0](dice)
