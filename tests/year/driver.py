# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays a round on a cluster: carries out its events, waits until the cluster is repaired, and judges it."""

import contextlib
import dataclasses
import functools
import itertools
import os
import shutil
import threading
from collections.abc import Callable, Iterator

import pymysql
from harness import ApiError, BatonError
from sandbox import Ack, SandboxError, now, process
from system import servers

from . import checks, exceptions, operations
from .checks import Complaint
from .cluster import Cluster
from .events import NEXT, Event, Events, split, written
from .exceptions import Exemption, Record
from .injection import Injection, pause
from .quickstart import START_LIMIT
from .setups import CLOCKS, DISKS, FIREWALL, HOSTS, Setup
from .table import BY_NAME, needs_of, parts_of
from .view import Impossible, within

LIMIT = 60  # seconds after the last event in which a cluster must repair itself
OVERTIME = 30  # seconds more, to tell a late repair from none
STEADY = checks.RECENT + 1  # seconds for which that state must last
STALL = 10  # seconds for which commits may wait under lossless when only replicas fail
PAUSE = 0.5
DURABLE = ("--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")
OK, EXEMPT, SKIPPED, LATE, BROKEN, LOST = OUTCOMES = ("ok", "exception", "skipped", "late", "broken", "lost rows")


@dataclasses.dataclass
class Result:
    setup: Setup
    events: Events
    outcome: str = OK
    seconds: float = 0  # from the end of the last event to the repair
    excuses: list[str] = dataclasses.field(default_factory=list)  # exceptions and assumptions, or why events were skipped
    complaints: list[Complaint] = dataclasses.field(default_factory=list)
    rows: int = 0  # that were acknowledged in it
    lines: list[str] = dataclasses.field(default_factory=list)  # what happened when

    @property
    def failed(self) -> bool:
        return self.outcome in (LATE, BROKEN, LOST)

    def add(self, outcome: str, *complaints: Complaint, excuse: str = "") -> None:
        """The worst outcome stays."""
        self.outcome = max(self.outcome, outcome, key=OUTCOMES.index)
        self.complaints += complaints
        self.excuses += {excuse} - {"", *self.excuses}


def equipped(setup: Setup, events: Events) -> Setup:
    """With what these events need, as far as this machine has it."""
    is_root = os.getuid() == 0
    has = {HOSTS: is_root, DISKS: is_root and os.path.exists("/dev/loop-control"), FIREWALL: is_root and shutil.which(FIREWALL),
           CLOCKS: shutil.which(CLOCKS)}
    needs = setup.needs | {need for need in needs_of(events) if has[need]}
    is_durable = setup.operator and (setup.policy or DISKS in needs)
    return setup._replace(needs=needs, options=setup.options + (DURABLE if is_durable else ()))


def lacking(setup: Setup, events: Events) -> str:
    """Why they are impossible here, or nothing."""
    needs = sorted(needs_of(events) - setup.needs)
    return f"{written(events)} needs {' and '.join(needs)}{'' if needs == [CLOCKS] else ', as root'}" if needs else ""


def begin(cluster: Cluster) -> None:
    """Starts the applications. Raises BatonError unless the new cluster passes the checks."""
    cluster.write()
    complaints, _, _ = _settle(cluster, START_LIMIT)
    if complaints:
        raise BatonError(f"before any event: {'; '.join(map(str, complaints))}\n{cluster.describe()}")
    cluster.mark_as_established()


def play(cluster: Cluster, events: Events, act: Callable[[], None] | None = None) -> Result:
    """After a round that has failed, the cluster is fit for no other. act: is called in place of the events."""
    result, rows, lines = Result(cluster.setup, events), len(cluster.acks()), len(cluster.lines)
    if not cluster.setup.operator:
        cluster.acknowledge_failovers()
    cluster.began, cluster.complaints, cluster.outages = now(), [], []
    cluster.alone = len(events) <= 1 or all(event.who for event in events) and not cluster.setup.operator
    cluster.note(f"round: {written(events)}")
    with _noting_records(cluster) as records:
        with _setting_tags(cluster):
            skipped = (act() or []) if act else _carry_out(cluster, events)
        if cluster.setup.prepared and cluster.setup.policy == "lossless" and spares_the_master(events):
            _judge_stall(cluster, result)
        judge(cluster, result, records)
    for reason in skipped:
        result.add(SKIPPED if len(skipped) == len(events) else OK, excuse=f"skipped: {reason}")
    result.rows, result.lines = len(cluster.acks()) - rows, cluster.lines[lines:]
    return result


# ---- the events ----------------------------------------------------------------------------------
def _carry_out(cluster: Cluster, events: Events) -> list[str]:
    """Returns why events were impossible."""
    skipped = []
    for together in split(events, NEXT):
        for error in _run_together(cluster, together):
            # Another event may end a server just now.
            if isinstance(error, Impossible) or (isinstance(error, pymysql.OperationalError) and not cluster.alone):
                skipped.append(cluster.named(str(error)))
            elif isinstance(error, SandboxError | BatonError | ApiError | pymysql.MySQLError | OSError):
                cluster.complain("events", f"{type(error).__name__}: {error}")
            else:
                raise error
    return skipped


def _run_together(cluster: Cluster, events: Events) -> list[BaseException]:
    try:
        if reason := lacking(cluster.setup, events):
            raise Impossible(reason)
        return Injection(cluster, events, functools.partial(_operate, cluster)).run()
    except (Impossible, SandboxError, pymysql.OperationalError) as error:
        return [error] * len(events)


def _operate(cluster: Cluster, event: Event) -> None:
    row = BY_NAME[event.name]
    if row.alone and not cluster.alone:
        raise Impossible(f"{event} runs only alone")
    if row.single and cluster.group:
        raise Impossible(f"{event} needs a single node")
    if callable(row.how):
        row.how(cluster, event.number)
    with contextlib.ExitStack() as stack:
        if any(part.who.startswith(("baton", "follower")) for part in parts_of(event)):
            stack.enter_context(cluster.locks["baton"])  # one such list at a time, on a healthy group
            cluster.leader()
        for together in split(parts_of(event), NEXT):
            for error in _run_together(cluster, together):
                raise error


def spares_the_master(events: Events) -> bool:
    """Whether the master runs throughout, and Baton and the applications reach it."""
    return all(event.name != "switchover" and not event.moment and any(side.startswith("replica") and "+" not in side
                                                                       for side in (event.who, event.other)) for event in events)


@contextlib.contextmanager
def _repeating(seconds: float, *tasks: Callable[[], object]) -> Iterator[None]:
    def repeat(task: Callable[[], object]) -> None:
        task()
        while not ended.wait(seconds):
            task()
    ended, threads = threading.Event(), [threading.Thread(target=repeat, args=(task,)) for task in tasks]
    for thread in threads:
        thread.start()
    try:
        yield
    finally:
        ended.set()
        for thread in threads:
            thread.join()


def _setting_tags(cluster: Cluster) -> contextlib.AbstractContextManager[None]:
    """Through each raft node, and only during the events: backends that change all the time cannot be compared."""
    return _repeating(0.2, *(functools.partial(cluster.set_tag, node) for node in cluster.batons.values() if cluster.group))


@contextlib.contextmanager
def _noting_records(cluster: Cluster) -> Iterator[list[Record]]:
    """Keeps track of the replicas that Baton has recorded, on which the assumptions of the guarantee depend."""
    def note() -> None:
        for master, found in cluster.readiness().items():
            if (protection := found["protection"])["reason"] != "replaced" and protection["policy"] != "unmanaged":
                records.append(Record(now(), master, frozenset(map(cluster.named, protection["acknowledgers"] or ()))))
    records: list[Record] = []
    with _repeating(PAUSE, *([note] if cluster.setup.prepared else [])):
        yield records


# ---- the judgement -------------------------------------------------------------------------------
def judge(cluster: Cluster, result: Result, records: list[Record]) -> None:
    """When all faults have ended. Under an exception, the cluster has another minute after the manual's remedy."""
    exemption = _judge_repair(cluster, result)
    if not result.failed:
        _judge_consistency(cluster, result, records)
    else:
        _judge_rows(cluster, result, records)
    if cluster.complaints:
        result.add(BROKEN, *cluster.complaints)
    if exemption and exemption.remedy and not result.failed:
        cluster.note(f"{exemption.name}: the operator steps in")
        exemption.remedy()
        if again := _judge_repair(cluster, result):
            result.add(BROKEN, Complaint("replication", f"after the remedy, again: {again.name}"))
    if not result.failed and cluster.outside:
        master = cluster.master()
        cluster.outside -= {node.name for node in cluster.running if cluster.belongs(node, master)}


def _judge_repair(cluster: Cluster, result: Result) -> Exemption | None:
    complaints, exemption, seconds = _settle(cluster, LIMIT + OVERTIME)
    result.seconds = max(result.seconds, seconds)
    if exemption:
        result.add(EXEMPT, excuse=exemption.name)
    if complaints and not exemption:
        result.add(BROKEN, *complaints)
    elif seconds > LIMIT * process.PATIENCE and not cluster.setup.operator:
        result.add(LATE, Complaint("repair", f"it took {seconds:.0f} s"))
    return exemption


def _settle(cluster: Cluster, seconds: float) -> tuple[list[Complaint], Exemption | None, float]:
    """Waits until the cluster is repaired or under an exception, and stays so. Returns the last look, and how long it took to get there."""
    start = reached = now()
    last, steady = None, STEADY * process.PATIENCE if cluster.setup.prepared else 0
    while True:
        began = now()
        complaints = checks.complaints(cluster, checks.REPAIRED)
        exemption = exceptions.exemption_for(cluster, complaints) if complaints else None
        if (complaints, bool(exemption)) != last:
            last, reached = (complaints, bool(exemption)), began
            cluster.note("; ".join(map(str, complaints)) or f"repaired: {cluster.picture()}")
        elif (exemption or not complaints) and began > reached + steady:
            return complaints, exemption, reached - start
        if began > start + seconds * process.PATIENCE:
            return complaints, exemption, began - start
        if cluster.setup.operator and cluster.setup.policy and any(one.check == "master" for one in complaints):
            with contextlib.suppress(Impossible, pymysql.MySQLError):
                operations.follow_advice(cluster)
        pause(PAUSE)


def _judge_consistency(cluster: Cluster, result: Result, records: list[Record]) -> None:
    def passes() -> bool:
        complaints[:] = checks.complaints(cluster, checks.CONSISTENT + (checks.WITH_RAFT if cluster.group else ()))
        return not complaints or pause(PAUSE)
    complaints: list[Complaint] = []
    _judge_rows(cluster, result, records)
    if cluster.writable() and not result.failed and not within(passes, LIMIT):
        result.add(BROKEN, *complaints)


def _judge_stall(cluster: Cluster, result: Result) -> None:
    """Under lossless, the master goes on alone while the faults last."""
    commits = sorted(ack.at for writer in cluster.applications for ack in writer.acks() if ack.at > cluster.began)
    stall = max(later - earlier for earlier, later in itertools.pairwise([cluster.began, *commits, now()]))
    if stall > STALL * process.PATIENCE:
        result.add(LATE, Complaint("stall", f"commits waited for {stall:.0f} s, although only replicas had failed"))


def _judge_rows(cluster: Cluster, result: Result, records: list[Record]) -> None:
    try:
        missing = [ack._replace(node=cluster.named(ack.node)) for ack in checks.lost_rows(cluster)]
        rows = {node.name: servers.rows_of(node) for node in cluster.running if missing}
    except (pymysql.MySQLError, OSError) as error:
        result.add(BROKEN, Complaint("rows", f"they cannot be counted: {error}"))
        return

    def excuse_for(ack: Ack) -> str:
        holders = [name for name in rows if ack.id in rows[name]]
        if cluster.setup.semi_sync:
            return exceptions.assumption_for(ack, holders, cluster.outages, records)
        may_remain = holders or cluster.setup.operator or ack.node in cluster.outside  # then it may be down, or rebuilt
        return exceptions.ASYNCHRONOUS if may_remain and exceptions.went_with_its_master(ack, cluster.outages) else ""
    excuses = {ack: excuse_for(ack) for ack in missing}
    for ack in filter(excuses.get, missing):
        cluster.excused.add(ack.id)
        result.add(EXEMPT, excuse=excuses[ack])
    cluster.losers += {ack.node for ack in missing if excuses[ack] == exceptions.ASYNCHRONOUS}
    if lost := [ack for ack in missing if not excuses[ack]]:
        first, last = (moment(ack.at for ack in lost) - cluster.began for moment in (min, max))
        masters = ", ".join(sorted({ack.node for ack in lost}))
        result.add(LOST, Complaint("rows", f"{len(lost)} are lost, which {masters} acknowledged from {first:.1f} to {last:.1f} s"))
