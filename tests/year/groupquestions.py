# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What must be so in a raft group whenever all have come to rest."""

from collections.abc import Iterator

from harness.raftgroup import ALIKE, name_of, stored
from sandbox import Ack

from .group import RaftFleet
from .questions import Question


def one_leader(fleet: RaftFleet, _: list[Ack]) -> Iterator[str]:
    leaders = fleet.leaders()
    if len(leaders) != 1:
        yield f"{len(leaders)} nodes lead: {[fleet.called(node) for node in leaders]}"
        return
    for node in fleet.batons:
        status = node.client.get("raft-status")
        if not status["Healthy"] or status["Leader"] != name_of(leaders[0]):
            yield f"{fleet.called(leaders[0])} leads, and {fleet.called(node)} says {status}"


def stores_alike(fleet: RaftFleet, _: list[Ack]) -> Iterator[str]:
    first, *others = fleet.batons
    for sql in [*(f"SELECT * FROM {table}" for table in ALIKE), "SELECT hostname, port FROM database_instance"]:
        rows = set(stored(first, sql))
        for node in others:
            if differing := rows ^ set(stored(node, sql)):
                yield f"{fleet.called(first)} and {fleet.called(node)} differ in {len(differing)} rows of {sql}: {list(differing)[:4]}"


def decisions_kept(fleet: RaftFleet, _: list[Ack]) -> Iterator[str]:
    for node in fleet.batons:
        tags = {name for name, in stored(node, "SELECT tag_name FROM database_instance_tags")}
        if lost := [one for one in fleet.decided if one.tag not in tags]:
            yield (f"{len(lost)} acknowledged tags are missing on {fleet.called(node)}; the first is {lost[0].tag}, "
                   f"set through {fleet.called(lost[0].through)}")


GROUP_QUESTIONS = (
    Question(8, "exactly one node leads, and all are well and know it", one_leader),
    Question(9, "the stores of all nodes are alike", stores_alike),
    Question(10, "every acknowledged decision is on every node", decisions_kept),
)
