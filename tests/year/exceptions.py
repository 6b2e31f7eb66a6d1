# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When a cluster may need a person, and when a row may be lost. Each case has the evidence that it needs."""

import re
import shutil
from collections.abc import Callable, Iterable
from typing import NamedTuple

import pymysql
from sandbox import Ack, Node
from sandbox.disk import Disk
from system import servers

from .checks import Complaint, recorded_losses
from .cluster import Cluster, Outage
from .quickstart import START_LIMIT
from .view import Impossible, address_of

FAILOVERS_AN_HOUR = 3
LAST_MOMENT = 2  # seconds before a fault in which a master without semi-sync may acknowledge rows that no replica receives
ASYNCHRONOUS = "no semi-sync: a master took its last rows with it"


class Exemption(NamedTuple):
    """It explains all that is wrong. The remedy is what the manual then leaves to a person."""

    name: str
    remedy: Callable[[], None] | None


class Record(NamedTuple):
    """The replicas that Baton had recorded for a master at some moment."""

    at: float
    master: str
    replicas: frozenset[str]


def exemption_for(cluster: Cluster, complaints: list[Complaint]) -> Exemption | None:
    try:
        return None if cluster.setup.operator else _anti_flapping(cluster) or _errant(cluster, complaints)
    except (Impossible, pymysql.MySQLError, OSError):
        return None


def only_lacks_replicas(complaints: list[Complaint], servers_in_all: int, policy: str) -> bool:
    """Whether the rest of the cluster is as well as it can be without the servers that do not replicate."""
    checks = [one.check for one in complaints]
    if checks.count("replication") < servers_in_all - 1:
        return set(checks) == {"replication"}
    return set(checks) - {"protection"} == ({"replication", "commits"} if policy == "strict" else {"replication"})


def _errant(cluster: Cluster, complaints: list[Complaint]) -> Exemption | None:
    """Each server that does not replicate has GTIDs and rows that the master lacks, and Baton says so."""
    setup = cluster.setup
    if cluster.baton.settings.get("RebuildOldMasterProcesses") or not only_lacks_replicas(complaints, setup.servers, setup.policy):
        return None
    master = cluster.master()
    astray = [node for node in cluster.running if not cluster.belongs(node, master)]
    for node in astray:
        own = servers.rows_of(node) - servers.rows_of(master)
        if not own or not cluster.kind.errant(node, master) or not _is_reported(cluster, node, len(own)):
            return None

    def rebuild() -> None:
        for node in astray:
            _replace_data(node, master, cluster.disks.get(node.name))
    return Exemption("errant transactions, and no rebuild is configured", rebuild if setup.prepared else None)


def _is_reported(cluster: Cluster, node: Node, own: int) -> bool:
    """Under a policy, `explain` asks for its rebuild. Otherwise a recovery has counted its transactions, or has lost it below that one."""
    if cluster.setup.policy:
        advice = [" ".join(str(part) for part in step.values()) for step in cluster.explanation().get("nextSteps", [])]
        return any(node.address in one and re.search(r"\brebuild\b", one) for one in advice)
    if cluster.source(node):
        return any(address_of(key) == node.address for one in cluster.ask("audit-recovery") or [] for key in one["LostReplicas"])
    return any(f"it has {own} transaction" in line for line in recorded_losses(cluster, node))


def _replace_data(node: Node, donor: Node, disk: Disk | None) -> None:
    """Starts the server on a snapshot of the donor's files. It keeps its own UUID and persisted settings, and has no source."""
    node.end()
    own = {path.name: path.read_bytes() for path in node.data.glob("*auto.cnf")}
    shutil.rmtree(node.data, ignore_errors=True)  # a mount point stays
    donor.fault("hang")
    try:
        shutil.copytree(donor.data, node.data, dirs_exist_ok=True)
    finally:
        donor.fault("resume")
    for name, content in own.items():
        (node.data / name).write_bytes(content)
    if disk:
        disk.sync()  # as a backup tool does
    node.spawn()
    node.await_ready(START_LIMIT)


def _anti_flapping(cluster: Cluster) -> Exemption | None:
    """No server is writable, the round has used up the failovers, and `explain` names that blocker."""
    if cluster.writable():
        return None
    failovers = [one for one in cluster.ask("audit-recovery") or [] if one["IsSuccessful"] and not one["Acknowledged"]]
    named = any(gate["gate"] == "anti-flapping" and not gate["open"] for gate in cluster.explanation().get("gates", []))
    return Exemption("anti-flapping", cluster.acknowledge_failovers) if named and len(failovers) >= FAILOVERS_AN_HOUR else None


def went_with_its_master(lost: Ack, outages: list[Outage]) -> bool:
    """Whether it was acknowledged just before a fault of its server, or afterwards. `lost.node` is a name."""
    return any(lost.node in outage.names and lost.at > outage.began - LAST_MOMENT for outage in outages)


def assumption_for(lost: Ack, holders: Iterable[str], outages: list[Outage], records: list[Record]) -> str:
    """The assumption of the guarantee under which that row may be lost, or nothing. `lost.node` and `holders`, which have it, are names.

    Faults can break only the last two. Both need a replica that had returned, and was not in the master's record.
    """
    own = [record for record in records if record.master == lost.node]
    before = [record for record in own if record.at <= lost.at]
    if not before or not before[-1].replicas:
        return ""  # a master that was alone must not be replaced
    recorded = frozenset().union(*(record.replicas for record in own if record.at >= before[-1].at))
    replaced = min((record.at for record in records if record.master != lost.node and record.at > before[-1].at), default=None)
    if replaced is None:
        return ""
    returned = {name for outage in outages if outage.ended <= lost.at for name in outage.names if name.startswith("n")}
    master_failed = any(lost.node in outage.names and outage.began <= replaced and outage.ended >= lost.at for outage in outages)
    for replica in returned - recorded - {lost.node} if master_failed else ():
        if replaced <= lost.at and replica in holders:
            return "assumption 7: a replica returned to a replaced master"
        if any(replica in outage.names and lost.at <= outage.ended and outage.began <= replaced for outage in outages):
            return "assumption 6: a replica acknowledged before it was recorded"
    return ""
