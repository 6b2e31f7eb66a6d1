# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""From a seed to a fleet and its life. Nothing here touches a server: the same seed gives the same, on every machine."""

import random
from collections.abc import Sequence
from typing import TypeVar

from .acts import ACTS, JOINTS, Act, Joint
from .steps import AT_REST, Circumstances, Imagined, Life, Step

Row = TypeVar("Row", Act, Joint)


def circumstances(seed: int, flavor: str, raft: bool = False, policy: str = "") -> Circumstances:
    chance = random.Random(f"circumstances {seed}")
    drawn = Circumstances(flavor, chance.choice((3, 4, 4, 5)), chance.random() < 0.5, chance.random() < 0.5, chance.random() < 0.5)
    if policy:
        drawn = drawn._replace(servers=4, semi_sync=True, policy=policy, across=seed % 2 == 0)
    return drawn._replace(raft=True, over_http=True) if raft else drawn  # raft refuses commands on the backend


def held(rows: Sequence[Row]) -> list[Row]:
    """Those after which all must be well today."""
    return [row for row in rows if not row.not_yet]


def draw(seed: int, count: int, size: int, acts: Sequence[Act] = ACTS, joints: Sequence[Joint] = JOINTS) -> Life:
    """So many steps of a fleet of that size, each possible after those before it."""
    chance, fleet, life = random.Random(f"life {seed}"), Imagined(size), []
    while len(life) < count:
        possible = [act for act in acts if act.possible(fleet)]
        act = chance.choices(possible, [one.often for one in possible])[0]
        joint = chance.choices(joints, [one.often for one in joints])[0].sign
        which = chance.randint(1, act.choices) if act.choices else 0
        life.append(Step(act.name, which, joint if life else AT_REST))
        fleet = act.then(fleet)
    return tuple(life)
