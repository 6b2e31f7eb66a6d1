# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The servers of a life, their Baton, an application that writes all the time, and the people who look after them."""

import contextlib
import dataclasses
import itertools
import sqlite3
import subprocess
import threading
import time
from collections.abc import Callable, Iterator
from typing import Any, NamedTuple

import pymysql
from harness import ApiError, Baton
from harness.restarter import Restarter
from sandbox import Ack, Node, Sandbox, SandboxError, TooLate, process
from sandbox.flavours import flavour
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.grants import ACCOUNT
from sandbox.topology import WRITER, WRITER_PASSWORD
from system import servers

from .ledger import Ledger
from .rebuilding import tool
from .steps import Circumstances

ALIAS = "shop"
RATE = 50
TRIES = 20  # of a command that fails for a reason that passes
PASSING = ("try again when that has ended", "has not responded for")
UNKNOWN = "did not say whether this was"
MARKS = ("ack-all-recoveries", "begin-downtime", "end-downtime")  # twice is the same as once
# Far from those of other sandboxes: servers that are away for long must not be taken for theirs.
BASE_PORT = 28001
DURABLE = ("--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")


class Impossible(Exception):
    """There is nothing that the act could be done to, for example because the acts before it were left out."""


class Answer(NamedTuple):
    code: int
    said: str

    @property
    def unknown(self) -> bool:
        """Whether it says that nobody knows if it was done."""
        return self.code != 0 and UNKNOWN in self.said


@dataclasses.dataclass(frozen=True)
class Complaint:
    """What is not as it must be: the number of the question, and what was seen."""

    question: int
    seen: str

    def __str__(self) -> str:
        return f"question {self.question}: {self.seen}"


class Fleet:
    """Everything is up when it is made with `with`, and gone afterwards."""

    passing: tuple[str, ...] = PASSING

    def __init__(self, given: Circumstances, baton: str, name: str, strictly: bool = False) -> None:
        self.given, self.kind, self.strictly = given, flavour(given.flavor), strictly
        self.sb = Sandbox.up(name, flavor=given.flavor, nodes=given.servers, semi_sync=given.semi_sync, timeouts="tuned",
                             options=("--event-scheduler=ON", *(DURABLE if given.policy else ())), baton=baton, replace=True,
                             base_port=BASE_PORT, netns=bool(given.policy), distinct_ports=True)
        self.sb.master.sql("SET GLOBAL read_only = 0")  # a rolling restart refuses a server that is known to start writable
        self.lines: list[str] = []  # what people typed
        self.complaints: list[Complaint] = []  # of acts; the questions are asked at rest
        self.stopped: set[str] = set()  # replicas whose threads were stopped by hand
        self.outside: set[str] = set()  # servers that went, until an act takes care of their return
        self.faults: list[tuple[float, str]] = []  # when a master died or hung, and its address
        self.changed: tuple[Node, Node] | None = None  # the server of the last change that can be taken back, and where it was
        self.ledger = Ledger()
        self.alone = True  # whether no other act is under way
        self.lacking: dict[str, str] = {}  # fittings that cannot be had here, and why
        self.fitted = contextlib.ExitStack()  # takes the others away, when no Baton runs any more
        self.batons = self._new_batons(baton)
        self.baton = self.batons[0]
        self.at_baton = threading.Lock()  # held by the thread that ends Baton, until it runs again
        self.at_restart = threading.Lock()  # held by the operator who restarts the master in a downtime
        self.application = self.sb.writer(rate=RATE)
        # Under a policy, each server has a client beside it that writes whenever it can, also during a partition.
        self.local_clients = [self.sb.writer(rate=10, nodes=[node.name], home=node.name, retry=0.1) for node in self.sb.nodes if given.policy]
        self._notes = itertools.count(1)
        self.secret = ""  # of the replication account, since it was changed
        self.doublings = 0  # of the table that takes a while
        self.noted: list[Ack] = []  # acknowledged rows of other sessions than the application's

    def __enter__(self) -> "Fleet":
        try:
            self._begin()
        except BaseException:
            self.__exit__()
            raise
        return self

    def __exit__(self, *_: object) -> None:
        with contextlib.ExitStack() as stack:
            stack.callback(self.sb.down)
            stack.callback(self.fitted.close)
            for baton in self.batons:
                stack.callback(baton.stop_surely)
            for client in (self.application, *self.local_clients):
                stack.callback(client.stop)

    def _new_batons(self, binary: str) -> list[Baton]:
        return [Baton(self.sb, binary, self._settings())]

    def _settings(self) -> dict[str, Any]:
        settings: dict[str, Any] = {"RejoinOldMaster": self.given.rejoins, "RecoverNonWriteableMaster": True,
                                    "ReplicationCredentialsQuery": "SELECT name, secret FROM test_baton.account",
                                    "RestartServerProcesses": [Restarter(self.sb).hook]}
        if self.given.policy:
            settings |= {"Durability": self.given.policy, "DurabilityAcrossDataCenters": self.given.across, "RecoverNonWriteableMaster": False,
                         "DetectDataCenterQuery": "SELECT IF(@@report_host REGEXP '[12]$', 'east', 'west')"}
        if self.kind.family == "mariadb":
            settings["RebuildOldMasterProcesses"] = [f"{tool(self.sb)} {{failedPort}} {{donorPort}}"]
        return settings

    def _begin(self) -> None:
        master = self.sb.master
        # From its next start on it is configured as the others are: read-only, and acknowledging.
        acknowledges = self.kind.semi_sync_options if self.given.semi_sync else lambda source: []
        master.argv = [option for option in master.argv if option not in acknowledges(True)]
        master.argv += [*acknowledges(False), *self.kind.read_only_options]
        self.sb.save()
        for statement in ("CREATE TABLE test_baton.notes (id INT PRIMARY KEY) ENGINE=InnoDB",
                          "CREATE TABLE test_baton.ticks (id BIGINT PRIMARY KEY) ENGINE=InnoDB",
                          "CREATE TABLE test_baton.account (name VARCHAR(80) PRIMARY KEY, secret VARCHAR(80)) ENGINE=InnoDB",
                          f"INSERT INTO test_baton.account VALUES ('{REPLICATION_USER}', '{REPLICATION_PASSWORD}')",
                          f"GRANT SELECT ON test_baton.account TO '{ACCOUNT}'@'%'"):
            master.sql(statement)
        self._start_watching()
        self.application.start(60)
        if self.given.policy:
            self.wait(self.is_protected, 60, "the policy begins")
        for client in self.local_clients:
            client.start(0)
        self.variables = {node.name: variables(node) for node in self.sb.nodes}

    def _start_watching(self) -> None:
        self.baton.start()
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", self.given.servers, 60)
        self.baton.api(f"set-cluster-alias/{self.sb.master.address}?alias={ALIAS}")

    # ---- Baton, of which there may be several ------------------------------------------------------
    def active(self) -> Baton:
        """The one to ask. It may be dead."""
        return self.baton

    def leader(self) -> Baton:
        """The one that an act ends, while it holds `at_baton`."""
        return self.baton

    def restart_batons(self, **settings: Any) -> None:
        self.baton.restart(**settings)

    def acting(self) -> contextlib.AbstractContextManager[None]:
        """What else goes on from the first act after a rest to the end of the last one."""
        return contextlib.nullcontext()

    def logs(self) -> str:
        return f"The end of Baton's log:\n{process.tail(self.baton.log, 40)}"

    # ---- the roles, as the servers say them --------------------------------------------------------
    @property
    def running(self) -> list[Node]:
        return [node for node in self.sb.nodes if node.state == "running"]

    def writers(self) -> list[Node]:
        return [node for node in self.running if takes_writes(node)]

    def master(self) -> Node:
        """The server that takes writes. Raises Impossible when there is not exactly one."""
        found = self.writers()
        if len(found) != 1:
            raise Impossible(f"{len(found)} servers take writes")
        return found[0]

    def replicas(self, master: Node) -> list[Node]:
        """Those directly below it whose threads run."""
        return [node for node in self.running if node is not master and servers.follows(node, master)]

    def replica(self, which: int) -> Node:
        """The replica of that number, directly below the master. Raises Impossible when there is none."""
        found = self.replicas(self.master())
        if not found:
            raise Impossible("no replica follows the master")
        return found[(which - 1) % len(found)]

    def above(self, node: Node) -> Node | None:
        address = servers.source_of(node)
        return next((one for one in self.sb.nodes if one.address == address), None)

    def belongs(self, node: Node, master: Node, hears: bool = False) -> bool:
        """Whether it replicates from the master, perhaps through others. Threads that were stopped by hand matter only if it `hears`."""
        seen: set[str] = set()
        while node is not master:
            source = self.above(node)
            if source is None or node.name in seen or source.state != "running":
                return False
            if (hears or node.name not in self.stopped) and not servers.follows(node, source):
                return False
            seen.add(node.name)
            node = source
        return True

    def picture(self) -> str:
        """The master of each server, and which ones take writes. `?` stands for a server that starts."""
        said = []
        for node in self.running:
            try:
                source = self.above(node)
                said.append(f"{node.name}{'*' if takes_writes(node) else ''}{f'<{source.name}' if source else ''}")
            except pymysql.OperationalError:
                said.append(f"{node.name}?")
        return " ".join(said)

    # ---- what people type --------------------------------------------------------------------------
    def typed(self, line: str) -> None:
        self.lines.append(line)

    def command(self, *arguments: str, api: str = "") -> Answer:
        """Runs a command as this fleet's people do, who try again when they are told to; `api`: by that endpoint."""
        answer = self.attempt(*arguments, api=api)
        for _ in range(TRIES):
            passes = any(one in answer.said for one in self.passing) or (answer.unknown and arguments[0] in MARKS)
            if answer.code == 0 or not passes:
                break
            time.sleep(1)
            answer = self.attempt(*arguments, api=api)
        return answer

    def attempt(self, *arguments: str, api: str = "") -> Answer:
        """The same once, for what has to be thought over before it is tried again."""
        endpoint = api or " ".join(f"http://{one.settings['ListenAddress']}" for one in self.batons if self.given.over_http)
        door = ["--api", endpoint] if endpoint else [f"--config={self.baton.config}"]
        argv = self.sb.argv_in("ctl", [self.baton.binary, *door, "-c", *arguments])
        shown = f"baton {'--api URL ' if endpoint else ''}-c {' '.join(arguments)}"
        try:
            done = subprocess.run(argv, capture_output=True, text=True, timeout=150 * process.PATIENCE, check=False)
        except subprocess.TimeoutExpired:
            self.complain(4, f"{shown} does not end")
            return Answer(-1, "")
        said = " ".join((done.stderr if done.returncode else f"{done.stdout} {done.stderr}").split())
        self.typed(f"{shown}   # {done.returncode}: {self.named(said)[-400:]}")
        return Answer(done.returncode, said)

    def sql(self, node: Node, *statements: str) -> None:
        """Runs them in one session of root."""
        with servers.root_session(node) as session:
            self.typed(f"{node.name}> {'; '.join(statements)}")
            for statement in statements:
                session(statement)

    def tell_password(self, node: Node) -> bool:
        """A replica connects with the password that the replication account has now. True when it was told, or has no master."""
        if self.secret and servers.source_of(node):
            stop, start = (f"{verb} {self.kind.replica_word}" for verb in ("STOP", "START"))
            change = f"{self.kind.change_source} {self.kind.source_word}_PASSWORD='{self.secret}'"
            self.sql(node, stop, change, *([] if node.name in self.stopped else [start]))
        return True

    def fault(self, node: Node, what: str) -> float:
        """As Node.fault. Raises Impossible when another act does the same to that server just now."""
        self.typed(f"./dev sandbox fault {self.sb.name} {node.name} {what}")
        try:
            return self.sb.fault(node.name, what)
        except SandboxError as error:
            if self.alone:
                raise
            raise Impossible(str(error).splitlines()[0]) from error

    @contextlib.contextmanager
    def client(self, node: Node) -> Iterator[Callable[[str], None]]:
        """A session with an application's rights."""
        connection = pymysql.connect(unix_socket=str(node.socket), user=WRITER, password=WRITER_PASSWORD, autocommit=True,
                                     read_timeout=30, database="test_baton")

        def say(text: str) -> None:
            self.typed(f"{node.name}, an application> {text}")
            with connection.cursor() as cursor:
                cursor.execute(text)
        try:
            yield say
        finally:
            with contextlib.suppress(Exception):
                connection.close()

    def next_note(self) -> int:
        return next(self._notes)

    # ---- asking and waiting ------------------------------------------------------------------------
    def complain(self, question: int, seen: str) -> None:
        self.complaints.append(Complaint(question, self.named(seen)))

    def named(self, text: str) -> str:
        """With the names of the nodes instead of their addresses."""
        for node in self.sb.nodes:
            text = text.replace(node.address, node.name)
        return text

    def ask(self, path: str) -> Any:
        """An answer of Baton's API, or None when there is none, for example because it was killed."""
        with contextlib.suppress(ApiError):
            return client.get(path) if (client := self.active().client) else None
        return None

    def is_protected(self) -> bool:
        return any(one["protection"]["state"] == "protected" for one in self.ask("v2/readiness") or [])

    def wait(self, condition: Callable[[], Any], seconds: float, what: str) -> Any:
        return process.wait_until(condition, seconds, what, 0.05)

    def within(self, condition: Callable[[], Any], seconds: float) -> bool:
        """Whether it comes true in that time. A server that does not answer makes nothing true."""
        def checked() -> Any:
            with contextlib.suppress(Impossible, pymysql.MySQLError, OSError):
                return condition()
            return None
        with contextlib.suppress(TooLate):
            return bool(self.wait(checked, seconds, ""))
        return False

    def settled(self, acks: list[Ack]) -> None:
        """All is well, with these rows."""
        master = self.master()
        self.ledger.close(master, acks)
        self.outside = {node.name for node in self.sb.nodes if node.name in self.outside
                        and not (node.state == "running" and self.belongs(node, master))}

    def acknowledged_since(self, moment: float, other_than: Node) -> float:
        """When another server acknowledged the first row that was sent after that moment; 0 when none has."""
        first = 0.0
        for ack in reversed(self.application.acks()):
            if ack.sent < moment:
                break
            first = ack.at if ack.node != other_than.address else first
        return first

    def store(self, sql: str) -> list[tuple[Any, ...]]:
        with contextlib.closing(sqlite3.connect(self.active().store, timeout=10)) as connection:
            return connection.execute(sql).fetchall()

    def open_plans(self) -> list[tuple[Any, ...]]:
        return self.store("SELECT recovery_uid FROM baton_plan WHERE state = 'open'")

    def describe(self) -> str:
        """What the servers and Baton say now."""
        said = []
        for node in self.sb.nodes:
            try:
                said.append(self.named(servers.describe(node)))
            except (pymysql.MySQLError, OSError) as error:
                said.append(f"{node.name}: {error}")
        return "\n".join([*said, self.named(self.logs())])


def takes_writes(node: Node) -> bool:
    """A server that ends, or whose clients are being disconnected, takes none."""
    try:
        return servers.writeable(node)
    except (pymysql.MySQLError, OSError):
        return False


def variables(node: Node) -> dict[str, str]:
    return {row["Variable_name"]: row["Value"] for row in node.sql("SHOW GLOBAL VARIABLES")}


@contextlib.contextmanager
def passing_over_the_dead(fleet: Fleet) -> Iterator[None]:
    """A server that another act ends just now does not keep people from the next one."""
    try:
        yield
    except (Impossible, pymysql.OperationalError) as error:
        if fleet.alone:
            raise
        fleet.typed(f"  {error}")


class Together:
    """Runs deeds beside each other; their exceptions come out at the end."""

    def __init__(self, deeds: list[Callable[[], None]]) -> None:
        self.errors: list[BaseException] = []
        threads = [threading.Thread(target=self._run, args=(deed,)) for deed in deeds]
        for thread in threads:
            thread.start()
        for thread in threads:
            thread.join()

    def _run(self, deed: Callable[[], None]) -> None:
        try:
            deed()
        except Exception as error:  # told by the caller, whatever it is
            self.errors.append(error)


def now() -> float:
    return time.monotonic()
