# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The contenders of `./dev bench groupreplication`: three MySQL 8.4 servers under Baton, or as a replication group."""

import abc
import contextlib
from collections.abc import Iterator

from harness import Baton, RaftGroup
from sandbox import Node, Sandbox, SandboxError, process

from .durability import DURABLE

FLAVOR = "mysql84"
LIMIT = 60
# What resources/docs/preparing-servers.md recommends, beyond the options that every server of a sandbox has.
RECOMMENDED = ("--read-only=ON", "--replica-net-timeout=4", "--plugin-load-add=semisync_source.so", "--plugin-load-add=semisync_replica.so",
               "--rpl-semi-sync-source-timeout=3600000")
# The sandbox changes these two for its tests.
GROUP_DEFAULTS = ("member_expel_timeout=5", "communication_max_message_size=10485760")
GROUP_TUNING = ("member_expel_timeout=0",)
SINGLE_LEADER = "paxos_single_leader=ON"


class Contender(abc.ABC):
    """What keeps a cluster writable. It manages one cluster at a time."""

    shape: str
    options: tuple[str, ...]
    sandbox: Sandbox

    @abc.abstractmethod
    def managing(self, sandbox: Sandbox) -> contextlib.AbstractContextManager[None]:
        """Within, it manages these new servers, whose primary is n1."""

    @abc.abstractmethod
    def members(self, primary: Node) -> set[str]:
        """The addresses of the secondaries that take part in a commit."""

    @abc.abstractmethod
    def switch_over(self, old: Node, new: Node) -> None:
        """Returns when the contender says that it is done."""

    def await_rest(self, primary: Node) -> None:
        wanted = {node.address for node in self.sandbox.nodes if node is not primary}
        process.wait_until(lambda: self.members(primary) == wanted, LIMIT, "not every secondary takes part", 0.1)

    def programs_beside(self, server: Node) -> list[Baton]:  # noqa: ARG002
        """What else fails with the host of that server."""
        return []


class Group(Contender):
    """Single-primary Group Replication. `settings` are NAME=VALUE, without the prefix group_replication_."""

    shape = "group"

    def __init__(self, settings: tuple[str, ...] = ()) -> None:
        self._settings = dict(setting.split("=", 1) for setting in (*GROUP_DEFAULTS, *settings))
        self.options = (*DURABLE, *(f"--loose-group_replication_{name}={value}" for name, value in self._settings.items()))

    @contextlib.contextmanager
    def managing(self, sandbox: Sandbox) -> Iterator[None]:
        """A server ignores a loose option that it does not know."""
        for name, value in self._settings.items():
            found = [row["Value"] for row in sandbox.master.sql(f"SHOW GLOBAL VARIABLES LIKE 'group_replication_{name}'")]
            if found != [value]:
                raise SandboxError(f"group_replication_{name} is {found[0] if found else 'unknown'}, not {value}")
        self.sandbox = sandbox
        yield

    def members(self, primary: Node) -> set[str]:
        rows = primary.sql("SELECT CONCAT(MEMBER_HOST, ':', MEMBER_PORT) AS address FROM performance_schema.replication_group_members "
                           "WHERE MEMBER_ROLE = 'SECONDARY'")
        return {row["address"] for row in rows}

    def switch_over(self, old: Node, new: Node) -> None:
        old.sql(f"SELECT group_replication_set_as_primary('{new.value('SELECT @@server_uuid')}')", LIMIT)


class Lossless(Contender):
    """A raft group with a node beside each server. Before each event, the leader is moved beside the master, or else beside n3."""

    shape = "star"
    options = (*DURABLE, *RECOMMENDED)
    _raft: RaftGroup

    def __init__(self, binary: str, leader_beside_master: bool) -> None:
        self._binary, self._leader_beside_master = binary, leader_beside_master

    @contextlib.contextmanager
    def managing(self, sandbox: Sandbox) -> Iterator[None]:
        self.sandbox = sandbox
        for replica in sandbox.nodes[1:]:
            replica.sql("STOP REPLICA IO_THREAD; CHANGE REPLICATION SOURCE TO SOURCE_HEARTBEAT_PERIOD=2, SOURCE_RETRY_COUNT=86400; "
                        "START REPLICA IO_THREAD")
        sandbox.master.sql("SET GLOBAL read_only = OFF")
        self._raft = RaftGroup(sandbox, self._binary, {"Durability": "lossless"}, tuple(node.name for node in sandbox.nodes))
        try:
            self._raft.start()
            leader = self._place_leader(sandbox.master)
            for node in sandbox.nodes:
                leader.discover(node.name)
            self._raft.await_probing(len(sandbox.nodes))
            yield
        finally:
            for baton in self._raft.nodes:
                baton.kill9()

    def _place_leader(self, master: Node) -> Baton:
        (baton,) = self.programs_beside(master if self._leader_beside_master else self.sandbox.nodes[-1])
        return self._raft.lead_by(baton)

    def _readiness(self) -> list[dict]:
        return list(self._raft.leader().get("v2/readiness"))

    def members(self, primary: Node) -> set[str]:  # noqa: ARG002
        return {address for cluster in self._readiness() for address in cluster["protection"]["acknowledgers"]}

    def await_rest(self, primary: Node) -> None:
        self._place_leader(primary)
        super().await_rest(primary)
        self._raft.wait(lambda: [(one["ready"], one["protection"]["state"]) for one in self._readiness()] == [(True, "protected")],
                        LIMIT, "the cluster is not protected")

    def switch_over(self, old: Node, new: Node) -> None:
        leader = self._raft.leader()
        leader.get(f"graceful-master-takeover-auto/{old.address}/{new.address}".replace(":", "/"), timeout=LIMIT)
        leader.get("ack-all-recoveries?comment=bench")

    def programs_beside(self, server: Node) -> list[Baton]:
        return [baton for baton in self._raft.nodes if baton.site == server.name]
