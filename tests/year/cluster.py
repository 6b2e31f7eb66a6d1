# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A cluster under test: its servers, its Baton nodes, its applications, and the notes of what has happened to it."""

import collections
import contextlib
import dataclasses
import itertools
import math
import os
import pathlib
import shutil
import subprocess
import threading
import time
from typing import Any, NamedTuple

import pymysql
from harness import ApiError, Baton, RaftGroup, smalldisk
from harness.baton import free_port
from harness.raftgroup import name_of, stored
from harness.restarter import Restarter
from harness.wrongclock import mistime
from sandbox import Ack, Node, Sandbox, SandboxError, Writer, now, process
from sandbox.disk import Disk
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.grants import ACCOUNT
from system import servers

from . import quickstart, rebuilding
from .checks import Complaint, variables_of
from .quickstart import START_LIMIT
from .setups import CLOCKS, DISKS, HOSTS, Setup
from .view import ALIAS, Impossible, View

# Far from those of other sandboxes: servers that are down for long must not be taken for theirs.
BASE_PORT = 28001
BACKEND_MEGABYTES = 128
TAG = "decision-"
TRIES = 20  # of a command that fails for a reason that passes
PASSING = ("try again when that has ended", "has not responded for")
PASSING_WITH_RAFT = ("Nothing was changed: ", "none of the endpoints is or reaches the leader")
REPEATABLE = ("ack-all-recoveries", "begin-downtime", "end-downtime")
_numbers = itertools.count(1)


class Response(NamedTuple):
    code: int
    said: str

    @property
    def unknown(self) -> bool:
        """Whether it says that nobody knows if it was done."""
        return self.code != 0 and "did not say whether this was" in self.said


@dataclasses.dataclass
class Outage:
    """A fault as it happened. `names` are the servers and nodes on both sides."""

    names: tuple[str, ...]
    began: float
    ended: float = math.inf


class Cluster(View):
    """Its servers run when it is made. `start` adds Baton, and `write` the applications. Use it in a `with` block."""

    def __init__(self, setup: Setup, program: str) -> None:
        self.setup, self.program = setup, str(pathlib.Path(program).absolute())
        own_hosts = tuple(f"b{number + 1}" for number in range(setup.batons)) if HOSTS in setup.needs and not setup.sites else ()
        self._sites = setup.sites or own_hosts or ("ctl",) * setup.batons
        sandbox = Sandbox.up(f"year-{os.getpid()}-{next(_numbers)}", flavor=setup.flavor, nodes=setup.servers, baton=self.program,
                             semi_sync=setup.semi_sync and not setup.prepared, timeouts=setup.timeouts, options=setup.options,
                             netns=HOSTS in setup.needs, hosts=own_hosts, disks=DISKS in setup.needs, own_my_cnf=setup.prepared,
                             base_port=BASE_PORT, distinct_ports=setup.operator, replace=True)
        super().__init__(sandbox, None)
        self.batons: dict[str, Baton] = {}
        self.group: RaftGroup | None = None
        self.disks = {node.name: Disk(node.data) for node in sandbox.nodes if DISKS in setup.needs}
        self.gate = sandbox.folder / "gate"  # while it exists, the first run of `gated_hook` waits
        self.gated_hook = f"[ -d {self.gate} ] && mkdir {self.gate}/hook || exit 0; while [ -d {self.gate} ]; do sleep 0.05; done"
        self.applications: list[Writer] = []
        self.writers: list[Writer] = []  # the applications, and all other clients
        self.variables: dict[str, dict[str, str]] = {}  # of each server, at the start
        # Of the present round.
        self.began, self.alone = now(), True  # alone: it has only one event
        self.complaints: list[Complaint] = []  # those of the events themselves
        self.outages: list[Outage] = []
        # Of all rounds.
        self.lines: list[str] = []
        self.other_acks: list[Ack] = []  # of single transactions
        self.excused: set[int] = set()  # rows that were allowed to be lost
        self.losers: list[str] = []  # the masters that took such rows with them without semi-sync, once for each time
        self.tags: dict[str, str] = {}  # those that were acknowledged, and through which node
        self.deposed: tuple[Baton, int] | None = None  # the last node that a fault has hit, and its log's size when the others went on
        self.changed: tuple[Node, Node] | None = None  # the server of the last change that can be undone, and its former source
        self.detached: Node | None = None  # the replica that `rebuild` is for
        self.secret = ""  # the replication account's password, once it was changed
        self.holds: collections.Counter[tuple[str, ...]] = collections.Counter()  # how many faults keep something in a state
        self.locks = {name: threading.RLock() for name in ("ctl", "baton", "downtime", *(f"{x}{n}" for x in "nb" for n in range(1, 6)))}
        self.numbers = itertools.count(1)

    def __enter__(self) -> "Cluster":
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.ExitStack() as stack:
            stack.callback(self.sb.down)
            for baton in self.batons.values():
                stack.callback(baton.stop_surely)
            for writer in self.writers:
                stack.callback(writer.stop)

    # ---- starting ----------------------------------------------------------------------------------
    def create_batons(self, settings: dict[str, Any]) -> None:
        if self.setup.prepared:
            written = quickstart.prepare(self.sb, self.program, self.setup.policy, self._sites[0])
            settings = dict.fromkeys(Baton(self.sb, self.program).defaults()) | written | settings
            del settings["SQLite3DataFile"]
        elif self.setup.operator:
            settings = self._prepare_for_operator() | settings
        if self.setup.batons > 1:
            self.group = RaftGroup(self.sb, self.program, settings, self._sites)
            nodes = self.group.nodes
        else:
            address = f"{'0.0.0.0' if self.sb.network else '127.0.0.1'}:{free_port()}"
            nodes = [Baton(self.sb, self.program, settings | {"ListenAddress": address}, site=self._sites[0])]
        self.batons, self.baton = {f"b{number + 1}": node for number, node in enumerate(nodes)}, nodes[0]
        for name, node in self.batons.items():
            if CLOCKS in self.setup.needs:
                mistime(node, 0)
            if DISKS in self.setup.needs:
                self.disks[name] = Disk(node.folder / "disk", BACKEND_MEGABYTES).__enter__()  # the sandbox removes it
                smalldisk.keep_on(self.disks[name].directory, node)

    def _prepare_for_operator(self) -> dict[str, Any]:
        master, setup = self.sb.master, self.setup
        # From its next start on, the master is configured as the others are. A rolling restart refuses one that starts writable.
        semi_sync = self.kind.semi_sync_options if setup.semi_sync else lambda _source: []
        master.argv = [*(one for one in master.argv if one not in semi_sync(True)), *semi_sync(False), *self.kind.read_only_options]
        self.sb.save()
        master.sql("SET GLOBAL read_only = 0; CREATE TABLE test_baton.account (name VARCHAR(80) PRIMARY KEY, secret VARCHAR(80)); "
                   f"INSERT INTO test_baton.account VALUES ('{REPLICATION_USER}', '{REPLICATION_PASSWORD}'); "
                   f"GRANT SELECT ON test_baton.account TO '{ACCOUNT}'@'%'")
        settings = {"RejoinOldMaster": setup.rejoins, "RecoverNonWriteableMaster": not setup.policy,
                    "ReplicationCredentialsQuery": "SELECT name, secret FROM test_baton.account",
                    "RestartServerProcesses": [Restarter(self.sb).hook]}
        if setup.policy:
            settings |= {"Durability": setup.policy, "DurabilityAcrossDataCenters": setup.across,
                         "DetectDataCenterQuery": "SELECT IF(@@report_host REGEXP '[12]$', 'east', 'west')"}
        if self.kind.family == "mariadb":
            settings["RebuildOldMasterProcesses"] = [f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"]
        return settings

    def start(self) -> None:
        """Starts the nodes, and waits until they know all servers. Asks again where an election comes in between."""
        def call(path: str) -> None:
            def is_done() -> bool:
                with contextlib.suppress(ApiError):
                    self.active().client.call(path, timeout=20)
                    return True
                return False
            self.baton.wait_for(is_done, process.HANG_LIMIT, f"{path} fails")
        for node in self.batons.values():
            if not node.alive:
                node.start(START_LIMIT)
        first = self.sb.master.address
        self.leader()
        if not self.setup.prepared:
            call(f"discover/{first.replace(':', '/')}")
        self.baton.wait_discovered("n1", self.setup.servers, START_LIMIT)
        if self.group:
            self.group.await_probing(self.setup.servers)
        if not self.setup.prepared:
            call(f"set-cluster-alias/{first}?alias={ALIAS}")

    def writer(self, **options: Any) -> Writer:
        """A client, not yet started, whose rows the checks count."""
        self.writers.append(self.sb.writer(**options))
        return self.writers[-1]

    def write(self) -> None:
        """Starts the applications. A client on each server's host also writes whenever that server lets it."""
        prepared = self.setup.prepared
        # A patient client hears of a commit that completes long after a fault.
        self.applications = ([self.writer(rate=5, timeout=timeout, retry=0.3) for timeout in (3, 5, 30)] if prepared
                             else [self.writer(rate=50, retry=0.02)])
        local = [self.writer(rate=5, nodes=[node.name], home=node.name, timeout=120 if prepared else 1, retry=0.3)
                 for node in self.sb.nodes if self.sb.network]
        for writer in self.applications + local:
            writer.start(0)

    def mark_as_established(self) -> None:
        """The checks compare with these settings, and no power failure takes the set-up away."""
        self.variables = {node.name: variables_of(node) for node in self.sb.nodes}
        for disk in self.disks.values():
            disk.sync()

    # ---- Baton -------------------------------------------------------------------------------------
    def leads(self, node: Baton) -> bool:
        with contextlib.suppress(ApiError):
            return not self.holds["hung", self.name_of(node)] and node.client.raw("leader-check", timeout=2)[0] == 200
        return False

    def leaders(self) -> list[Baton]:
        return [node for node in self.batons.values() if self.leads(node)]

    def active(self) -> Baton:
        if self.group and not self.leads(self.baton):
            self.baton = next(iter(self.leaders()), self.baton)
        return self.baton

    def leader(self) -> Baton:
        """Waits until all nodes are healthy and know the same leader."""
        self.baton = self.group.whole(process.HANG_LIMIT) if self.group else self.baton
        return self.baton

    def name_of(self, node: Baton) -> str:
        return next(name for name, one in self.batons.items() if one is node)

    def host_of(self, name: str) -> str:
        return self.batons[name].site if name in self.batons else name

    def named(self, text: str) -> str:
        for name, node in self.batons.items() if self.group else ():
            text = text.replace(name_of(node), name)
        return super().named(text)

    def store(self, sql: str) -> list[tuple[Any, ...]]:
        return stored(self.active(), sql)

    def open_plans(self, node: Baton | None = None) -> list[tuple[Any, ...]]:
        return stored(node or self.active(), "SELECT recovery_uid FROM baton_plan WHERE state = 'open'")

    def readiness(self) -> dict[str, dict[str, Any]]:
        """By the name of each server that Baton takes for a master."""
        return {self.named(one["cluster"]): one for one in self.ask("v2/readiness") or []}

    def explanation(self) -> dict[str, Any]:
        return self.ask(f"v2/explain/{ALIAS}") or {}

    def acknowledge_failovers(self) -> None:
        process.wait_until(lambda: self.ask("ack-all-recoveries?comment=checked"), process.HANG_LIMIT, "no failover can be acknowledged")

    def set_tag(self, node: Baton) -> bool:
        """Sets a new tag through that node; whether that was acknowledged."""
        tag = f"{TAG}{next(self.numbers)}"
        with contextlib.suppress(ApiError):
            node.client.call(f"tag/{self.sb.master.address.replace(':', '/')}/{tag}/made")
            self.tags[tag] = self.name_of(node)
            return True
        return False

    # ---- what an operator types --------------------------------------------------------------------
    def command(self, *arguments: str, port: int = 0) -> Response:
        """Runs a command, and again while it says to try again."""
        passing = PASSING + (PASSING_WITH_RAFT if self.group else ())
        response = self.attempt(*arguments, port=port)
        for _ in range(TRIES):
            if response.code == 0 or not (any(one in response.said for one in passing) or response.unknown and arguments[0] in REPEATABLE):
                break
            time.sleep(1)
            response = self.attempt(*arguments, port=port)
        return response

    def attempt(self, *arguments: str, port: int = 0) -> Response:
        """Runs it once. port: sends it to that one on the applications' host."""
        urls = [f"http://127.0.0.1:{port}"] if port else [f"http://{self.ip_of(one)}:{one.client.port}" for one in self.batons.values()]
        over_http = port or self.setup.over_http
        argv = [self.program, *(["--api", " ".join(urls)] if over_http else [f"--config={self.baton.config}"]), "-c", *arguments]
        shown = f"baton {'--api URL ' if over_http else ''}-c {' '.join(arguments)}"
        try:
            done = self.sb.run_in("ctl", argv, capture_output=True, text=True, timeout=150 * process.PATIENCE)
        except subprocess.TimeoutExpired:
            self.complain("commands", f"{shown} does not end")
            return Response(-1, "")
        said = " ".join((done.stderr if done.returncode else f"{done.stdout} {done.stderr}").split())
        self.note(f"{shown}   # {done.returncode}: {self.named(said)[-400:]}")
        return Response(done.returncode, said)

    def ip_of(self, node: Baton) -> str:
        return self.sb.network.address(node.site) if self.sb.network else "127.0.0.1"

    def sql(self, node: Node, *statements: str) -> None:
        """Runs them in one session of root."""
        with servers.root_session(node) as session:
            self.note(f"{node.name}> {'; '.join(statements)}")
            for statement in statements:
                session(statement)

    def start_server(self, node: Node) -> None:
        """Raises Impossible when another event starts or ends it just now."""
        self.note(f"{node.name} is started")
        try:
            self.sb.fault(node.name, "start")
        except SandboxError as error:
            if self.alone:
                raise
            raise Impossible(str(error).splitlines()[0]) from error

    # ---- notes -------------------------------------------------------------------------------------
    def acks(self) -> list[Ack]:
        return [ack for writer in self.writers for ack in writer.acks()] + self.other_acks

    def first_commit(self, since: float, **where: str | None) -> Ack | None:
        """The first of an application that was sent after that moment. where: as for Writer.first_ack_after."""
        acks = [writer.first_ack_after(since, **where) for writer in self.applications]
        return min(filter(None, acks), key=lambda ack: ack.at, default=None)

    def note(self, text: str) -> None:
        self.lines.append(f"{time.strftime('%H:%M:%S')} {now() - self.began:5.1f} s  {self.named(text)}")

    def complain(self, check: str, seen: str) -> None:
        self.complaints.append(Complaint(check, self.named(seen)))

    def describe(self) -> str:
        """What the servers and Baton say now."""
        said = []
        for node in self.sb.nodes:
            try:
                said.append(f"{servers.describe(node)}, GTIDs: {node.gtid_executed() if node.state == 'running' else '?'}")
            except (pymysql.MySQLError, OSError) as error:
                said.append(f"{node.name}: {error}")
        return self.named("\n".join([*said, "explain:", self.explanation().get("text", "no response")]))

    def keep_logs(self, directory: pathlib.Path) -> None:
        directory.mkdir(parents=True, exist_ok=True)
        shutil.copy(self.baton.config, directory)
        for name, node in self.batons.items():
            lines = [line for line in node.log_text().splitlines(keepends=True) if TAG not in line]
            (directory / f"{name}.log").write_text(self.named("".join(lines)), encoding="utf-8")
        for server in self.sb.nodes:
            shutil.copy(server.log, directory / f"{server.name}.log")
        (directory / "rounds.txt").write_text("\n".join([str(self.setup), *self.lines, self.describe(), ""]), encoding="utf-8")
