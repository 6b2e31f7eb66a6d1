# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Several Batons that are joined by raft, each with a store of its own."""

import contextlib
import pathlib
import shutil
import sqlite3

from sandbox import SandboxError, TooLate, process

from .api import ApiError
from .baton import Baton, BatonError, BatonTooLate, free_port

# What the stores of a group hold alike. Not kv_store and active_node: a node keeps notes there, and the leader renews its lease.
ALIKE = ("database_instance_downtime", "database_instance_maintenance", "database_instance_tags", "candidate_database_instance",
         "cluster_alias", "cluster_alias_override", "global_recovery_disable", "topology_failure_detection", "topology_recovery",
         "topology_recovery_steps", "baton_plan", "baton_step", "baton_plan_server", "baton_plan_owner")


class RaftGroup:
    """`nodes` are Batons beside a sandbox, not yet started: one for each of `sites`, which are members of the sandbox."""

    def __init__(self, sandbox, binary: str | None, settings: dict, sites: tuple[str, ...] = ("ctl",) * 3) -> None:
        self._sandbox, self._binary, self._settings = sandbox, binary, settings
        self.nodes: list[Baton] = []
        for site in sites:
            self.add(site)
        self.name_all()

    def add(self, site: str = "ctl") -> Baton:
        """One more, which names all that are there; they do not name it."""
        network = self._sandbox.network if self._sandbox else None
        node = Baton(self._sandbox, self._binary, dict(self._settings), site=site)
        node.settings |= {"RaftEnabled": True, "RaftDataDir": str(node.folder / "raft"),
                          "RaftBind": f"{network.address(site) if network else '127.0.0.1'}:{free_port()}",
                          "ListenAddress": f"{'0.0.0.0' if network else '127.0.0.1'}:{free_port()}"}
        self.nodes.append(node)
        node.settings["RaftNodes"] = [name_of(one) for one in self.nodes]
        return node

    def name_all(self) -> None:
        """From their next start, each names all in RaftNodes."""
        for node in self.nodes:
            node.settings["RaftNodes"] = [name_of(one) for one in self.nodes]

    def start(self) -> Baton:
        """Starts those that do not run; returns the leader when all are members and follow it."""
        for node in self.nodes:
            if not node.alive:
                node.start()
        return self.whole()

    def close(self) -> None:
        with contextlib.ExitStack() as each:
            for node in self.nodes:
                each.callback(node.__exit__)

    def leaders(self, among: list[Baton] | None = None) -> list[Baton]:
        """Those that say that they lead."""
        def leads(node: Baton) -> bool:
            with contextlib.suppress(ApiError):
                return node.client.raw("leader-check", timeout=2)[0] == 200
            return False
        return [node for node in among or self.nodes if node.alive and leads(node)]

    def leader(self, among: list[Baton] | None = None, seconds: float = 30) -> Baton:
        return self.wait(lambda: len(found := self.leaders(among)) == 1 and found[0], seconds, "no node leads")

    def whole(self, seconds: float = 30) -> Baton:
        """Waits until all that run know the same leader, and it has heard that they are well; returns it."""
        running = [node for node in self.nodes if node.alive]

        def agreed() -> Baton | None:
            with contextlib.suppress(ApiError):
                for leader in self.leaders():
                    told = [node.client.get("raft-status") for node in running]
                    well = leader.client.call("health")["RaftHealthyMembers"] or []
                    if len(well) == len(running) and all(one["Healthy"] and one["Leader"] == name_of(leader) for one in told):
                        return leader
            return None
        return self.wait(agreed, seconds, "the group is not whole")

    def await_probing(self, servers: int) -> None:
        """Waits until the SQLite store of each node has an answer of that many servers."""
        seen = "SELECT COUNT(*) FROM database_instance WHERE last_seen > '2000'"
        self.wait(lambda: all(stored(node, seen) == [(servers,)] for node in self.nodes), 30, "not every node probes every server")

    def lead_by(self, wanted: Baton) -> Baton:
        """Has the leader hand over to that node, as often as it takes."""
        def leads() -> bool:
            leaders = self.leaders()
            for leader in set(leaders) - {wanted}:
                with contextlib.suppress(ApiError):
                    leader.client.call(f"raft-yield/{name_of(wanted)}")
            return leaders == [wanted]
        self.wait(leads, 60, f"{name_of(wanted)} does not lead")
        return wanted

    @contextlib.contextmanager
    def unless_elected_anew(self):
        """A failure within is lateness if an election has happened meanwhile: a busy machine can cause one."""
        def elections() -> int:
            return sum(node.log_text().count("This node is the raft leader.") for node in self.nodes)
        before = elections()
        try:
            yield
        except AssertionError as error:
            self.leader()  # an election may still be under way
            if elections() == before:
                raise
            raise BatonTooLate(f"the nodes elected anew: {error}") from error

    def others(self, *nodes: Baton) -> list[Baton]:
        return [node for node in self.nodes if node not in nodes]

    def assert_alike(self, seconds: float = process.HANG_LIMIT, comparable=lambda row: row) -> None:
        """Waits until the SQLite stores of all that run hold the same decisions, records and servers."""
        def differing() -> list[str]:
            running = [node for node in self.nodes if node.alive]
            questions = [f"SELECT * FROM {table}" for table in ALIKE] + ["SELECT hostname, port FROM database_instance"]
            return [sql for sql in questions if len({frozenset(map(comparable, stored(node, sql))) for node in running}) > 1]
        try:
            process.wait_until(lambda: not differing(), seconds, "", 0.1)
        except TooLate as error:
            raise AssertionError(f"the stores differ: {differing()}") from error

    def wait(self, condition, seconds: float, what: str):
        """Polls until `condition()` returns something true, and returns that; the ends of all logs are in the error."""
        try:
            return process.wait_until(condition, seconds, what)
        except SandboxError as error:
            raise (BatonTooLate if isinstance(error, TooLate) else BatonError)(f"{error}\n{self.logs(15)}") from error

    def logs(self, lines: int) -> str:
        return "\n".join(f"log of {name_of(node)}:\n{process.tail(node.log, lines)}" for node in self.nodes)


def name_of(node: Baton) -> str:
    return node.settings.get("RaftAdvertise") or node.settings["RaftBind"]


def stored(node: Baton, sql: str) -> list[tuple]:
    """The rows of a question to the node's SQLite file."""
    with contextlib.closing(sqlite3.connect(node.store, timeout=10)) as connection:
        return connection.execute(sql).fetchall()


def wipe(node: Baton, log: bool = True, store: bool = True) -> None:
    """Removes the raft log, the store, or both of a node that does not run."""
    if log:
        shutil.rmtree(pathlib.Path(node.settings["RaftDataDir"]))
    for path in node.store.parent.glob(f"{node.store.name}*") if store else ():
        path.unlink()


def replace(nodes: list[Baton]) -> None:
    """Kills them all, and starts them with empty disks."""
    for node in nodes:
        node.kill9()
    for node in nodes:
        wipe(node)
        node.start()
