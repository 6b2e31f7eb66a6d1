# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster as `baton init` and `baton prepare` leave it, with its Baton nodes and its writers. Each has a host of its own."""

import contextlib
import json
import pathlib
import shutil
import subprocess
from typing import Any

from harness import ApiError, Baton, BatonError, RaftGroup
from sandbox import Ack, Node, Sandbox, process, topology
from sandbox.flavours import flavour
from sandbox.writer import Writer
from system.setup.newuser import ADMIN_PASSWORD, RESOURCES, prepare_servers

from ..fleet import ALIAS
from .rounds import Setup

HOSTS = ("b1", "b2", "b3")
RATE = 5  # rows a second, of each writer
# Seconds that each application waits for a commit. The patient one hears of a commit that completes long after a fault.
TIMEOUTS = (3, 5, 30)
LOCAL_TIMEOUT = 120
SETUP_LIMIT = 180
STEPS_ARE_LEFT = 5  # the exit code of `baton prepare`


class Cluster:
    """Everything is up when it is made with `with`, and gone afterwards."""

    def __init__(self, setup: Setup, program: str, name: str) -> None:
        self.setup, self.kind, self.program = setup, flavour(setup.flavor), str(pathlib.Path(program).absolute())
        self.sb = Sandbox.up(name, flavor=setup.flavor, nodes=setup.servers, baton=self.program, netns=True, replace=True,
                             hosts=HOSTS if setup.raft else HOSTS[:1], own_my_cnf=True)
        self.config = self.sb.folder / "orchestrator.conf.json"
        self.batons: list[Baton] = []
        self.applications = [self.sb.writer(rate=RATE, timeout=timeout, retry=0.3) for timeout in TIMEOUTS]
        # A client on each server's host writes whenever that server lets it, also while it is cut off.
        self.writers: list[Writer] = self.applications + [
            self.sb.writer(rate=RATE, nodes=[node.name], home=node.name, timeout=LOCAL_TIMEOUT, retry=0.3) for node in self.sb.nodes]

    def __enter__(self) -> "Cluster":
        try:
            self._prepare()
            self._start_batons()
            for writer in self.writers:
                writer.start(0)
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.ExitStack() as stack:
            stack.callback(self.sb.down)
            for baton in self.batons:
                stack.callback(baton.kill9)
            for writer in self.writers:
                stack.callback(writer.stop)

    # ---- the quick start ---------------------------------------------------------------------------
    def _prepare(self) -> None:
        prepare_servers(self.sb)
        shipped = (RESOURCES / "packaging/orchestrator.conf.json.in").read_text(encoding="utf-8")
        self.config.write_text(shipped.replace("@state@", str(self.sb.folder)), encoding="utf-8")
        (self.sb.folder / "admin.txt").write_text(ADMIN_PASSWORD + "\n", encoding="utf-8")
        self._as_administrator("init", "-i", self.sb.master.address, "-alias", ALIAS, "-auto-failover", "yes",
                               "-durability", self.setup.policy)
        left = json.loads(self._as_administrator("prepare", "--json"))["left"]
        for step in left:
            if step["action"] not in ("my.cnf", "restart", "switchover"):
                raise BatonError(f"baton prepare leaves a step that this test does not know: {step}")
            for node in map(self.sb.node, step["servers"] if step["action"] == "my.cnf" else ()):
                with node.my_cnf.open("a", encoding="utf-8") as file:
                    file.write("\n".join(step["lines"]) + "\n")
        if any(step["action"] == "restart" for step in left):
            self._restart_servers()

    def _as_administrator(self, *words: str) -> str:
        argv = [self.program, *words, "-admin-user", "admin", "-admin-password-file", str(self.sb.folder / "admin.txt"), "-yes",
                "-config", str(self.config)]
        done = self.sb.run_in(HOSTS[0], argv, stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=SETUP_LIMIT * process.PATIENCE)
        if done.returncode not in (0, STEPS_ARE_LEFT):
            raise BatonError(f"baton {words[0]} exits with {done.returncode}:\n{done.stdout}{done.stderr}")
        return done.stdout

    def _restart_servers(self) -> None:
        """No application writes yet, so the master needs no switchover for that."""
        for node in reversed(self.sb.nodes):
            node.fault("stop")
        for node in self.sb.nodes:
            node.fault("start")
        self.sb.master.sql("SET GLOBAL read_only = OFF")
        for node in self.sb.nodes[1:]:
            topology.caught_up(node, self.sb.master, SETUP_LIMIT)

    def _start_batons(self) -> None:
        """Each node gets the keys that were written, and none of the harness but its own address and backend."""
        own = ("ListenAddress", "SQLite3DataFile")
        keys = dict.fromkeys(Baton(self.sb, self.program).defaults()) | json.loads(self.config.read_text(encoding="utf-8"))
        keys = {key: value for key, value in keys.items() if key not in own}
        if self.setup.raft:
            self.batons = RaftGroup(self.sb, self.program, keys, HOSTS).nodes
        else:
            self.batons = [Baton(self.sb, self.program, keys, site=HOSTS[0])]
        for baton in self.batons:
            baton.start(SETUP_LIMIT)

    # ---- asking ------------------------------------------------------------------------------------
    def leader(self) -> Baton | None:
        for baton in self.batons:
            with contextlib.suppress(ApiError):
                if baton.client.raw("leader-check", timeout=1)[0] == 200:
                    return baton
        return None

    def ask(self, path: str, timeout: float = 5) -> Any:
        """The leader's response, or None."""
        with contextlib.suppress(ApiError):
            return leader.client.get(path, timeout) if (leader := self.leader()) else None
        return None

    def protection(self) -> dict[str, dict[str, Any]]:
        """What Baton reports, by the name of each server that it takes for a master."""
        return {self.named(one["cluster"]): one["protection"] for one in self.ask("v2/readiness") or []}

    def explanation(self) -> dict[str, Any]:
        return self.ask(f"v2/explain/{ALIAS}") or {}

    def acks(self) -> list[Ack]:
        return [ack for writer in self.writers for ack in writer.acks()]

    def named(self, text: str) -> str:
        """With the names of the servers instead of their addresses."""
        for node in self.sb.nodes:
            text = text.replace(node.address, node.name)
        return text

    def keep_logs(self, directory: pathlib.Path) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        shutil.copy(self.config, directory)
        for baton in self.batons:
            (directory / f"{baton.site}.log").write_text(self.named(baton.log_text()), encoding="utf-8")
        for node in self.sb.nodes:
            shutil.copy(node.log, directory / f"{node.name}.log")

    # ---- what an operator does between two rounds --------------------------------------------------
    def acknowledge_failovers(self) -> None:
        process.wait_until(lambda: self.ask("ack-all-recoveries?comment=checked"), process.HANG_LIMIT, "no failover can be acknowledged")

    def replace_data(self, node: Node, donor: Node) -> None:
        """Starts the server on a snapshot of the donor's files. It keeps its own UUID and persisted settings, and has no source."""
        node.end()
        own = {path.name: path.read_bytes() for path in node.data.glob("*auto.cnf")}
        shutil.rmtree(node.data)
        donor.fault("hang")
        try:
            shutil.copytree(donor.data, node.data)
        finally:
            donor.fault("resume")
        for name, content in own.items():
            (node.data / name).write_bytes(content)
        node.spawn()
        node.await_ready(SETUP_LIMIT)
