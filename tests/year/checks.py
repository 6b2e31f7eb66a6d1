# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What must be true when the events of a round have ended. The servers are queried, and Baton only for what it reports."""

from __future__ import annotations

import sqlite3
from collections.abc import Callable, Iterator, Sequence
from typing import TYPE_CHECKING, NamedTuple

import pymysql
from harness import ApiError
from harness.raftgroup import ALIKE, name_of, stored
from sandbox import Ack, Node, now, process
from system import servers

from .view import ALIAS, Impossible, View, address_of, within

if TYPE_CHECKING:  # the scenarios use some checks, and a cluster uses the scenarios' set-up
    from .cluster import Cluster

RECENT = 3  # seconds for which a row proves that commits flow
CATCH_UP = 30  # seconds
SLOW = 30  # seconds after which a statement of Baton's is one that was forgotten
# What a change of roles changes, what a server counts by itself, and what `baton prepare` has set for the next start.
BY_ROLE = ("read_only", "gtid", "semi_sync", "timestamp", "rseed", "last_insert_id", "innodb_buffer_pool_load", "insert_id",
           "identity", "pseudo_thread_id", "error_count", "warning_count", "relay_log_recovery")


class Complaint(NamedTuple):
    check: str
    seen: str

    def __str__(self) -> str:
        return f"{self.check}: {self.seen}"


Checks = Sequence[tuple[str, Callable[["Cluster"], Iterator[str]]]]


def complaints(cluster: Cluster, checks: Checks) -> list[Complaint]:
    found = []
    for name, check in checks:
        try:
            found += [Complaint(name, cluster.named(seen)) for seen in check(cluster)]
        except Impossible as error:  # without one master, there is nothing else to check
            return found or [Complaint("master", str(error))]
        except (pymysql.MySQLError, sqlite3.Error, OSError, ApiError) as error:
            found.append(Complaint("responses", f"{type(error).__name__} in the check '{name}': {error}"))
    return found


# ---- the roles -----------------------------------------------------------------------------------
def all_run(cluster: Cluster) -> Iterator[str]:
    for name, one in ({node.name: node for node in cluster.sb.nodes} | cluster.batons).items():
        if not one.alive and name not in cluster.outside:
            yield f"{name} has ended by itself"


def one_writable(view: View) -> Iterator[str]:
    found = view.writable()
    if len(found) != 1:
        yield f"{' and '.join(node.name for node in found)} are writable" if found else "no server is writable"


def master_has_no_source(cluster: Cluster) -> Iterator[str]:
    if source := servers.source_of(master := cluster.master()):
        yield f"the writable server {master.name} has the source {source}"


def all_replicate(view: View) -> Iterator[str]:
    """Baton must report a server that an operator has stopped or left outside."""
    master = view.master()
    for node in view.running:
        if node is master or (view.belongs(node, master) and node.name not in view.stopped):
            continue
        source = view.source(node)
        follows_its_source = source and source.state == "running" and servers.follows(node, source)
        if node.name not in view.outside | view.stopped and not (follows_its_source and source.name in view.outside):
            yield f"{node.name} {_replication_of(node)}"
        elif not follows_its_source and node.name not in view.reported():
            yield f"{node.name} {_replication_of(node)}, and Baton reports nothing"


def _replication_of(node: Node) -> str:
    source, status = servers.source_of(node), node.replica_status()
    if source is None or status is None:
        return "has no source"
    error = f" (error {status.io_errno})" if status.io_errno else ""  # its text changes with each attempt
    return f"has the source {source}, IO thread {status.io}{error}, SQL thread {status.sql} {status.sql_error}".rstrip()


def all_get_rows(cluster: Cluster) -> Iterator[str]:
    """Threads that run prove nothing: their connection may be dead. Only an operator moves a replica below another one."""
    master = cluster.master()
    proof = _recent_commit(cluster, master)
    for node in cluster.members(master):
        if cluster.setup.prepared and cluster.source(node) is not master:
            yield f"{node.name} {_replication_of(node)}"
        elif proof and not servers.asked(node, f"SELECT 1 FROM test_baton.acknowledged WHERE id = {proof.id}"):
            yield f"{node.name} runs both threads, but gets no new rows"


def _recent_commit(cluster: Cluster, master: Node) -> Ack | None:
    return cluster.first_commit(max([now() - RECENT * process.PATIENCE, *(one.ended for one in cluster.outages)]), node=master.name)


def _can_have_replicas(cluster: Cluster, master: Node) -> bool:
    return not cluster.outside | cluster.stopped or bool(cluster.replicas(master))


def commits_flow(cluster: Cluster) -> Iterator[str]:
    master = cluster.master()
    if _can_have_replicas(cluster, master) and not _recent_commit(cluster, master):
        yield f"no application commits on {master.name}"


def is_protected(cluster: Cluster) -> Iterator[str]:
    master = cluster.master()
    if cluster.setup.policy and _can_have_replicas(cluster, master):
        found = cluster.readiness().get(master.name, {}).get("protection", {"state": "Baton does not report this master", "reason": ""})
        if found["state"] != "protected":
            yield f"the cluster is not protected: {found['reason'] or found['state']}"


def waits_for_replicas(cluster: Cluster) -> Iterator[str]:
    master = cluster.master()
    if cluster.setup.semi_sync and cluster.members(master) and not servers.waits_for_replicas(master) and not cluster.store(
            f"SELECT 1 FROM topology_recovery_steps WHERE message LIKE 'semi-sync stays off on {master.address}%'"):
        yield f"{master.name} waits for no acknowledgements, as its predecessors did"


def names_lead_to_the_master(cluster: Cluster) -> Iterator[str]:
    master = cluster.master()
    for name in (ALIAS, master.address, *(node.address for node in cluster.members(master))):
        found = cluster.ask(f"master/{name}")
        leads_to = address_of(found["Key"]) if found and "Key" in found else "no server"
        if leads_to != master.address:
            yield f"/api/master/{name} leads to {leads_to}, and {master.name} is writable"


# ---- the rows ------------------------------------------------------------------------------------
def lost_rows(cluster: Cluster) -> list[Ack]:
    """The acknowledged ones that the master lacks. Without a master, a row counts as lost only if no server has it."""
    acks = [ack for ack in cluster.acks() if ack.id not in cluster.excused]
    writable = cluster.writable()
    kept = set().union(*map(servers.rows_of, writable if len(writable) == 1 else cluster.running))
    return [ack for ack in acks if ack.id not in kept]


def same_rows(cluster: Cluster) -> Iterator[str]:
    """Rows below 0 were errant on purpose: a server that was down when they were removed may still get them."""
    master = cluster.master()
    for node in cluster.members(master):
        here, there = ({row for row in servers.rows_of(one) if row > 0} for one in (node, master))
        if there - here and not within(lambda one=node, rows=there: rows <= servers.rows_of(one), CATCH_UP):
            yield f"{node.name} lacks {len(there - servers.rows_of(node))} rows that the master {master.name} has"
        if here - there and not (cluster.setup.operator and "errant" in cluster.reported().get(node.name, "")):
            yield f"{node.name} has {len(here - there)} rows that the master {master.name} lacks"


def recorded_losses(cluster: Cluster, node: Node) -> list[str]:
    """The lines of recoveries that count the transactions of that old master."""
    return [line for line, in cluster.store(f"SELECT message FROM topology_recovery_steps WHERE message LIKE '%{node.address}%' "
                                            "AND message LIKE '%it has %transaction% that the new master lacks%'")]


def losses_are_recorded(cluster: Cluster) -> Iterator[str]:
    """As soon as the server is back that has them."""
    for node in cluster.running:
        if cluster.losers.count(node.name) > len(recorded_losses(cluster, node)):
            yield f"{node.name} has acknowledged rows that the new master lacks, and no recovery's record names them"


# ---- Baton ---------------------------------------------------------------------------------------
def variables_of(node: Node) -> dict[str, str]:
    return {row["Variable_name"]: row["Value"] for row in node.sql("SHOW GLOBAL VARIABLES")
            if not any(word in row["Variable_name"] for word in BY_ROLE)}


def nothing_is_left(cluster: Cluster) -> Iterator[str]:
    if plans := cluster.open_plans():
        yield f"plans are open: {plans}"
    if locks := cluster.ask("maintenance"):
        yield f"servers are in maintenance: {locks}"
    if claims := cluster.store("SELECT port, tag_name, tag_value FROM database_instance_tags WHERE tag_name LIKE 'baton-%ing%'"):
        yield f"servers are claimed: {claims}"
    if downtimes := [one["Key"] for one in cluster.ask("downtimed") or [] if one["DowntimeReason"].startswith("rolling restart")]:
        yield f"a job has left downtimes: {downtimes}"
    for node in cluster.running:
        if sessions := node.sql("SELECT ID, TIME, STATE, INFO FROM information_schema.PROCESSLIST "
                                f"WHERE USER = 'baton' AND COMMAND <> 'Sleep' AND TIME > {SLOW}"):
            yield f"{node.name} has sessions of Baton's: {sessions}"
        first, present = cluster.variables.get(node.name, {}), variables_of(node)
        if other := {name: (first[name], present.get(name)) for name in first if present.get(name) != first[name]}:
            yield f"{node.name} has other settings than at first: {other}"


def one_leader(cluster: Cluster) -> Iterator[str]:
    leaders = cluster.leaders()
    if len(leaders) != 1:
        yield f"{len(leaders)} nodes lead: {list(map(cluster.name_of, leaders))}"
        return
    for name, node in cluster.batons.items():
        status = node.client.get("raft-status")
        if not status["Healthy"] or status["Leader"] != name_of(leaders[0]):
            yield f"{cluster.name_of(leaders[0])} leads, and {name} says {status}"


def backends_agree(cluster: Cluster) -> Iterator[str]:
    (first, node), *others = cluster.batons.items()
    for sql in [*(f"SELECT * FROM {table}" for table in ALIKE), "SELECT hostname, port FROM database_instance"]:
        rows = set(stored(node, sql))
        for name, other in others:
            if differing := rows ^ set(stored(other, sql)):
                yield f"{first} and {name} differ in {len(differing)} rows of {sql}: {list(differing)[:4]}"


def tags_are_kept(cluster: Cluster) -> Iterator[str]:
    for name, node in cluster.batons.items():
        tags = {tag for tag, in stored(node, "SELECT tag_name FROM database_instance_tags")}
        if lost := [tag for tag in cluster.tags if tag not in tags]:
            yield f"{len(lost)} acknowledged tags are missing on {name}; the first is {lost[0]}, set through {cluster.tags[lost[0]]}"


# A cluster is repaired when these pass. The events themselves check "commands", "failover" and "stall".
REPAIRED: Checks = (("processes", all_run), ("master", one_writable), ("master", master_has_no_source), ("replication", all_replicate),
                    ("new rows", all_get_rows), ("commits", commits_flow), ("protection", is_protected))
# These follow then, together with `lost_rows`.
CONSISTENT: Checks = (("names", names_lead_to_the_master), ("same rows", same_rows), ("losses", losses_are_recorded),
                      ("semi-sync", waits_for_replicas), ("leftovers", nothing_is_left))
WITH_RAFT: Checks = (("leader", one_leader), ("backends", backends_agree), ("tags", tags_are_kept))
