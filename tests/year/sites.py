# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Events under a durability policy. n1 and n2 are in the east; n3, n4 and Baton are in the west."""

import itertools

from .faults import doomed
from .fleet import Fleet, Impossible, now

EAST, WEST, BATON = {"n1", "n2"}, {"n3", "n4"}, {"ctl"}
PARTITION_SECONDS = 15


def partition(fleet: Fleet, which: int) -> None:
    """Cuts off 1: the east; 2: the master; 3: the master and a replica. With 4, Baton reaches both sites, which do not reach each other."""
    if not fleet.alone:
        raise Impossible("no other event may run during a partition")
    replica = fleet.replica(1)
    master, _ = doomed(fleet)
    inside = {2: {master.name}, 3: {master.name, replica.name}}.get(which, EAST)
    links = list(itertools.product(inside, (EAST | WEST | (set() if which == 4 else BATON)) - inside))
    fleet.outside |= inside
    fleet.typed(f"a partition separates {', '.join(sorted(inside))} from the other servers{'' if which == 4 else ' and Baton'}")
    try:
        for link in links:
            fleet.sb.cut(*link)
        began = now()
        fleet.within(lambda: fleet.acknowledged_since(began + 3, master), PARTITION_SECONDS)
    finally:
        for link in links:
            fleet.sb.mend(*link)


def kill_replicas(fleet: Fleet, _: int) -> None:
    """All replicas of the master die, and are started again."""
    master = fleet.master()
    replicas = [node for node in fleet.running if fleet.above(node) is master]
    if not fleet.alone:
        raise Impossible("no other event may run meanwhile")
    for node in replicas:
        fleet.fault(node, "kill9")
    began = now()
    has_resumed = fleet.within(lambda: fleet.application.first_ack_after(began), 10)
    if has_resumed != (fleet.given.policy == "lossless"):
        fleet.complain(2, f"under {fleet.given.policy}, commits {'complete' if has_resumed else 'wait'} without a replica")
    for node in replicas:
        fleet.fault(node, "start")
        fleet.stopped.discard(node.name)
