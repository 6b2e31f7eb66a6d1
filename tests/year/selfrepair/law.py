# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What must be true of a cluster whose faults have ended. The servers are asked; Baton only says whether it is protected."""

import dataclasses
from collections.abc import Iterator

import pymysql
from sandbox import Ack, Node
from system import servers

from ..ledger import TABLE
from .cluster import Cluster


@dataclasses.dataclass(frozen=True)
class Sight:
    """One look at a cluster."""

    master: str = ""  # the only writable server, if it has no source
    trouble: tuple[str, ...] = ()  # what is wrong with the master or with Baton
    astray: tuple[tuple[str, str], ...] = ()  # the other servers that do not replicate from it, and what they do
    commits_flow: bool = False
    unprotected: str = ""  # Baton's reason

    def complaints(self) -> Iterator[str]:
        yield from self.trouble
        if self.master:
            yield from (f"{name} {what}" for name, what in self.astray)
            if not self.commits_flow:
                yield f"no application commits on {self.master}"
            if self.unprotected:
                yield f"the cluster is not protected: {self.unprotected}"

    @property
    def well(self) -> bool:
        return not any(self.complaints())


def look(cluster: Cluster, since: float) -> Sight:
    """Commits flow, and a replica replicates, only as proved by a row that an application has sent after that moment."""
    dead = [node.name for node in cluster.sb.nodes if not node.alive] + [baton.site for baton in cluster.batons if not baton.alive]
    if dead:
        return Sight(trouble=tuple(f"{name} has ended by itself" for name in dead))
    try:
        return _look(cluster, since)
    except (pymysql.MySQLError, OSError) as error:
        return Sight(trouble=(f"a server does not respond: {error}",))


def _look(cluster: Cluster, since: float) -> Sight:
    writable = [node for node in cluster.sb.nodes if servers.writeable(node)]
    if len(writable) != 1:
        return Sight(trouble=(f"{' and '.join(node.name for node in writable)} are writable" if writable else "no server is writable",))
    master = writable[0]
    if source := servers.source_of(master):
        return Sight(trouble=(cluster.named(f"the writable server {master.name} has the source {source}"),))
    proof = next(filter(None, (writer.first_ack_after(since, node=master.name) for writer in cluster.applications)), None)
    others = [node for node in cluster.sb.nodes if node is not master]
    astray = [(node.name, cluster.named(what)) for node in others if (what := _straying(node, master, proof))]
    protection = cluster.protection().get(master.name, {"state": "", "reason": "Baton does not report this master"})
    unprotected = "" if protection["state"] == "protected" else protection["reason"] or protection["state"]
    return Sight(master.name, (), tuple(astray), proof is not None, unprotected)


def _straying(node: Node, master: Node, proof: Ack | None) -> str:
    source, status = servers.source_of(node), node.replica_status()
    if source is None or status is None:
        return "has no source"
    if source != master.address:
        return f"has the source {source}"
    if (status.io, status.sql) != ("Yes", "Yes"):
        error = f" (error {status.io_errno})" if status.io_errno else ""  # its text changes with each attempt
        return f"does not replicate: IO thread {status.io}{error}, SQL thread {status.sql} {status.sql_error}".rstrip()
    if proof and not servers.asked(node, f"SELECT 1 FROM {TABLE} WHERE id = {proof.id}"):
        return "runs both threads, but gets no new rows"
    return ""


def rows_of(node: Node) -> set[int]:
    return {row["id"] for row in servers.asked(node, f"SELECT id FROM {TABLE}")}
