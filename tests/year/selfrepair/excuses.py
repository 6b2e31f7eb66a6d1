# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The exceptions to the law and the assumptions of the guarantee, each with the evidence that it needs."""

import re
from collections.abc import Callable, Iterable
from typing import NamedTuple

import pymysql
from sandbox import Ack
from system import servers

from .cluster import Cluster
from .injection import Outage
from .law import Sight, rows_of

FAILOVERS_AN_HOUR = 3


class Exemption(NamedTuple):
    """An exception that explains all that is wrong, and what the manual then leaves to a person."""

    name: str
    remedy: Callable[[], None]


class Record(NamedTuple):
    """The replicas that Baton had recorded for a master at some moment."""

    at: float
    master: str
    replicas: frozenset[str]


def exemption_for(cluster: Cluster, sight: Sight) -> Exemption | None:
    try:
        return _errant(cluster, sight) or _anti_flapping(cluster, sight)
    except (pymysql.MySQLError, OSError):
        return None


def only_lacks_the_astray(sight: Sight, servers_in_all: int, policy: str) -> bool:
    """Whether the rest of the cluster is as well as it can be without the servers that do not replicate."""
    if not sight.master or not sight.astray:
        return False
    if len(sight.astray) < servers_in_all - 1:
        return sight.commits_flow and not sight.unprotected
    return sight.commits_flow == (policy == "lossless")


def _errant(cluster: Cluster, sight: Sight) -> Exemption | None:
    """Each server that does not replicate has GTIDs and rows that the master lacks, and `explain` asks for its rebuild."""
    has_rebuild = cluster.batons[0].settings.get("RebuildOldMasterProcesses")
    if has_rebuild or not only_lacks_the_astray(sight, cluster.setup.servers, cluster.setup.policy):
        return None
    master, astray = cluster.sb.node(sight.master), [cluster.sb.node(name) for name, _ in sight.astray]
    advice = [" ".join(str(part) for part in step.values()) for step in cluster.explanation().get("nextSteps", [])]
    for node in astray:
        if servers.follows(node, master) or not any(node.address in one and re.search(r"\brebuild\b", one) for one in advice):
            return None
        if not cluster.kind.errant(node, master) or not rows_of(node) - rows_of(master):
            return None

    def rebuild() -> None:
        for node in astray:
            cluster.replace_data(node, master)
    return Exemption("errant transactions, and no rebuild is configured", rebuild)


def _anti_flapping(cluster: Cluster, sight: Sight) -> Exemption | None:
    """No server is writable, the round has used up the failovers, and `explain` names that blocker."""
    if sight.master or any(servers.writeable(node) for node in cluster.sb.nodes):
        return None
    failovers = [one for one in cluster.ask("audit-recovery") or [] if one["IsSuccessful"] and not one["Acknowledged"]]
    named = any(gate["gate"] == "anti-flapping" and not gate["open"] for gate in cluster.explanation().get("gates", []))
    return Exemption("anti-flapping", cluster.acknowledge_failovers) if named and len(failovers) >= FAILOVERS_AN_HOUR else None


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
    returned = {host for outage in outages if outage.ended <= lost.at for host in outage.hosts if host.startswith("n")}
    master_failed = any(lost.node in outage.hosts and outage.began <= replaced and outage.ended >= lost.at for outage in outages)
    for replica in returned - recorded - {lost.node} if master_failed else ():
        if replaced <= lost.at and replica in holders:
            return "assumption 7: a replica returned to a replaced master"
        if any(replica in outage.hosts and lost.at <= outage.ended and outage.began <= replaced for outage in outages):
            return "assumption 6: a replica acknowledged before it was recorded"
    return ""
