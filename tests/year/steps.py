# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What a life consists of, and how it is written: `switch 2; kill, return & move 1`."""

import dataclasses
import re
from collections.abc import Collection
from typing import NamedTuple

AT_REST, AT_ONCE, BESIDE = ";", ",", "&"  # when a step begins: when all have come to rest, when the one before ends, together with it
RELAYS, CLOCKS, DISKS = "relays", "clocks", "disks"  # what raft nodes are fitted with, in a life whose acts need it


class Step(NamedTuple):
    """One act, the number of the server that it concerns (0: there is no choice), and when it begins."""

    act: str
    which: int = 0
    joint: str = AT_REST

    def __str__(self) -> str:
        return f"{self.act} {self.which}" if self.which else self.act


Life = tuple[Step, ...]


class Circumstances(NamedTuple):
    """What stays the same in a life."""

    flavor: str
    servers: int
    semi_sync: bool
    rejoins: bool  # RejoinOldMaster
    over_http: bool  # whether people use the client, or commands on the backend
    raft: bool = False  # three Batons instead of one
    fittings: frozenset[str] = frozenset()  # what the acts need of them
    policy: str = ""  # the value of Durability. With one, the servers are in two sites, each in its own network namespace
    across: bool = False  # DurabilityAcrossDataCenters

    def __str__(self) -> str:
        return (f"{self.servers} × {self.flavor}, {'semi-sync' if self.semi_sync else 'asynchronous'}, RejoinOldMaster "
                f"{'on' if self.rejoins else 'off'}, commands {'over HTTP' if self.over_http else 'on the backend'}"
                f"{', three Batons with raft' if self.raft else ''}"
                f"{f', Durability {self.policy}' if self.policy else ''}{' across data centres' if self.across else ''}")


@dataclasses.dataclass(frozen=True)
class Imagined:
    """What a fleet is like after some acts, as far as that can be known without servers."""

    size: int
    away: int = 0  # dead, or back and not yet part of the cluster
    stopped: int = 0  # replicas whose threads were stopped by hand
    changed: bool = False  # whether there is something to undo
    moved: bool = False  # whether a replica is below another one

    @property
    def followers(self) -> int:
        return self.size - 1 - self.away - self.stopped


def written(life: Life) -> str:
    """The life as `read` takes it."""
    text = "".join(f"{' &' if step.joint == BESIDE else step.joint} {step}" for step in life)
    return text.lstrip(" ;,&")


def read(text: str, names: Collection[str]) -> Life:
    """Raises ValueError for what is no life, or has acts that are not among `names`."""
    steps, joint = [], AT_REST
    for part in re.split(r"([;,&])", text):
        if part in (AT_REST, AT_ONCE, BESIDE):
            joint = part
            continue
        if not part.strip():
            continue
        found = re.fullmatch(r"\s*([a-z-]+)(?:\s+([0-9]+))?\s*", part)
        if not found or found[1] not in names:
            raise ValueError(f"'{part.strip()}' is no act; there are {', '.join(sorted(names))}")
        steps.append(Step(found[1], int(found[2] or 0), joint))
    return tuple(steps)


def groups(life: Life) -> list[Life]:
    """The steps between two moments of rest, together."""
    found: list[list[Step]] = []
    for step in life:
        if step.joint == AT_REST or not found:
            found.append([])
        found[-1].append(step)
    return [tuple(group) for group in found]


def without(life: Life, left_out: range) -> Life:
    """The life without these steps. What followed the last of them begins when that one began."""
    rest = list(life[left_out.stop:])
    if rest and any(step.joint == AT_REST for step in life[left_out.start:left_out.stop]):
        rest[0] = rest[0]._replace(joint=AT_REST)
    return (*life[:left_out.start], *rest)
