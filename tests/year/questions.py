# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What must be so whenever all have come to rest. The servers are asked, and Baton only for what it says."""

from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

from sandbox import Ack, Node
from system import servers

from .faults import key
from .fleet import ALIAS, Fleet, variables
from .ledger import went_with_their_master

# What a change of roles changes, and what a server counts by itself.
BY_ROLE = ("read_only", "gtid", "semi_sync", "timestamp", "rseed", "last_insert_id", "innodb_buffer_pool_load", "insert_id",
           "identity", "pseudo_thread_id", "error_count", "warning_count")
SLOW = 30  # seconds after which a statement of Baton's is one that was forgotten


class Question(NamedTuple):
    number: int
    must: str
    ask: Callable[[Any, list[Ack]], Iterator[str]]  # of a Fleet or a RaftFleet: what is not so
    not_yet: str = ""  # what Baton is known to do wrong: asked with --all only


def one_writer(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    found = fleet.writers()
    if len(found) > 1:
        yield f"{' and '.join(node.name for node in found)} accept writes"
    if not found:
        yield f"no server accepts writes. Baton says: {reported(fleet) or 'nothing'}"


def all_rows(fleet: Fleet, acks: list[Ack]) -> Iterator[str]:
    master = fleet.master()
    lost = fleet.ledger.missing(master, acks)
    if lost and not fleet.given.semi_sync:
        lost = fleet.ledger.forgive(lost, fleet.faults)
    if lost:
        yield f"{len(lost)} acknowledged rows are missing on the master {master.name}, {lost[0]} to {lost[-1]}"
    if not fleet.given.semi_sync:
        there = {row["id"] for row in master.sql("SELECT id FROM test_baton.notes")}
        gone = went_with_their_master([ack for ack in fleet.noted if ack.id not in there], fleet.faults)
        fleet.noted = [ack for ack in fleet.noted if ack not in gone]
    for node in [master, *followers(fleet, master)]:
        if short := fleet.ledger.missing(node, acks):
            yield f"{len(short)} acknowledged rows are missing on {node.name}, {short[0]} to {short[-1]}"
        notes = {row["id"] for row in node.sql("SELECT id FROM test_baton.notes")}
        if missing := [ack.id for ack in fleet.noted if ack.id not in notes]:
            yield f"transactions {missing} were committed, and are missing on {node.name}"


def all_local_rows(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    master = fleet.master()
    for client in fleet.local_clients:
        if lost := client.lost(master.name):
            yield f"{len(lost)} rows that {client.acks()[0].node} has acknowledged are missing on the master {master.name}, {lost[0]} to {lost[-1]}"


def is_protected(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    if fleet.given.policy and fleet.replicas(fleet.master()) and not fleet.is_protected():
        yield f"the cluster is not protected: {[one['text'] for one in fleet.ask('v2/readiness') or []]}"


def losses_are_named(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    """As soon as the server is back that has them."""
    for node in fleet.running:
        told = fleet.store("SELECT message FROM topology_recovery_steps WHERE message LIKE "
                           f"'%{node.address} is back%transaction%that its successor has not: %'")
        if fleet.ledger.takers.count(node.address) > len(told):
            yield f"{node.name} has rows that were acknowledged and that the new master lacks, and no record names them: {told}"


def nothing_alone(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    """What a replica has must be on its master, which is asked after it; or Baton tells of it."""
    master, known = fleet.master(), reported(fleet)
    for node in followers(fleet, master):
        # Notes below 0 were errant: a server that was away when they were repaired may get them from the one that wrote them.
        for table in (f"acknowledged WHERE id > {fleet.ledger.upto}", "notes WHERE id > 0", "ticks"):
            here, there = ({row["id"] for row in one.sql(f"SELECT id FROM test_baton.{table}")} for one in (node, master))
            if (alone := here - there) and "errant" not in known.get(node.name, ""):
                yield f"{len(alone)} rows of {table.split()[0]} are on {node.name} and not on its master {master.name}, and Baton does not report"


def names_lead_to_the_writer(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    master = fleet.master()
    for name in (ALIAS, master.address, *(node.address for node in followers(fleet, master))):
        found = fleet.ask(f"master/{name}")
        leads_to = key(found["Key"]) if found and "Key" in found else "no server"
        if leads_to != master.address:
            yield f"/api/master/{name} leads to {leads_to}, and {master.name} accepts writes"


def all_follow(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    master, known = fleet.master(), reported(fleet)
    for node in fleet.running:
        if node is master or (fleet.belongs(node, master) and node.name not in fleet.stopped):
            continue
        if node.name not in fleet.outside | fleet.stopped and not follows_one_that_is_away(fleet, node):
            yield f"{node.name} does not follow, and nobody stopped it: {node.replica_status()}; Baton says: {known.get(node.name, 'nothing')}"
        elif node.name not in known and not follows_its_source(fleet, node):
            yield f"{node.name} does not follow, and Baton reports nothing: {node.replica_status()}"


def nothing_is_left(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    if plans := fleet.open_plans():
        yield f"plans are open: {plans}"
    if locks := fleet.ask("maintenance"):
        yield f"servers are in maintenance: {locks}"
    if claims := fleet.store("SELECT port, tag_name, tag_value FROM database_instance_tags WHERE tag_name LIKE 'baton-%ing%'"):
        yield f"servers are claimed: {claims}"
    if downtimes := [one["Key"] for one in fleet.ask("downtimed") or [] if one["DowntimeReason"].startswith("rolling restart")]:
        yield f"a job has left downtimes: {downtimes}"
    for node in fleet.running:
        mine = f"USER = 'baton' AND COMMAND <> 'Sleep' AND TIME > {SLOW}"
        if sessions := node.sql(f"SELECT ID, TIME, STATE, INFO FROM information_schema.PROCESSLIST WHERE {mine}"):
            yield f"{node.name} has sessions of Baton's: {sessions}"
        before, now = fleet.variables[node.name], variables(node)
        other = {name: (value, now.get(name)) for name, value in before.items()
                 if now.get(name) != value and not any(word in name for word in BY_ROLE)}
        if other:
            yield f"{node.name} has other settings than at first: {other}"


def commits_wait(fleet: Fleet, _: list[Ack]) -> Iterator[str]:
    master = fleet.master()
    told = fleet.store(f"SELECT 1 FROM topology_recovery_steps WHERE message LIKE 'semi-sync stays off on {master.address}%'")
    if fleet.given.semi_sync and followers(fleet, master) and not servers.waits_for_replicas(master) and not told:
        yield f"{master.name} waits for no acknowledgements, as its predecessors did"


QUESTIONS = (
    Question(1, "exactly one server accepts writes", one_writer),
    Question(2, "every acknowledged row is on the master and on each replica that replicates", all_rows),
    Question(2, "under a policy, so is every row that any server acknowledged to its own client", all_local_rows),
    Question(2, "what a master took with it is recorded", losses_are_named),
    Question(2, "no replica has rows that the master has not", nothing_alone),
    Question(3, "every name of the cluster leads to the writer", names_lead_to_the_writer),
    # 4, each command did what it said, and 5, a new master came in the time that was promised, are asked by the acts.
    Question(6, "every server follows, or Baton says that it does not", all_follow),
    Question(7, "nothing is left behind: plans, claims, marks, sessions, settings", nothing_is_left),
    Question(7, "with semi-sync a master waits for acknowledgements", commits_wait),
    Question(7, "under a policy, a master with a replica is protected", is_protected),
)


def followers(fleet: Fleet, master: Node) -> list[Node]:
    return [node for node in fleet.running if node is not master and fleet.belongs(node, master, hears=True)]


def follows_its_source(fleet: Fleet, node: Node) -> bool:
    source = fleet.above(node)
    return bool(source and source.state == "running" and servers.follows(node, source))


def follows_one_that_is_away(fleet: Fleet, node: Node) -> bool:
    """Below a master that was replaced: it belongs to the fleet again as soon as somebody takes care of that one."""
    source = fleet.above(node)
    return bool(source and source.name in fleet.outside and follows_its_source(fleet, node))


def reported(fleet: Fleet) -> dict[str, str]:
    """What Baton reports about each server, by its name: findings, problems, and what recoveries have lost."""
    said: dict[str, list[str]] = {}

    def add(one: dict[str, Any], what: str) -> None:
        said.setdefault(fleet.named(key(one)), []).append(what)
    for finding in fleet.ask("v2/findings") or []:
        evidence = finding["evidence"]
        add(finding["analysis"]["AnalyzedInstanceKey"], f"{finding['codes']}: {evidence['why']} {evidence['remedy']}")
    for instance in fleet.ask("problems") or []:
        add(instance["Key"], f"problems {instance.get('Problems')}")
    for instance in fleet.ask("downtimed") or []:
        add(instance["Key"], f"downtime: {instance.get('DowntimeReason')}")
    return {name: "; ".join(lines) for name, lines in said.items()}
