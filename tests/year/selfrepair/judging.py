# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Plays the rounds of one cluster, and judges each."""

import contextlib
import dataclasses
import itertools
import pathlib
import threading
import time
from collections.abc import Iterator

import pymysql
from harness import BatonError
from sandbox import Ack, TooLate, now, process
from system import servers

from .cluster import SETUP_LIMIT, Cluster
from .excuses import Exemption, Record, assumption_for, exemption_for
from .injection import Injection
from .law import Sight, look, rows_of
from .rounds import Round, Setup, spares_the_master, written

LIMIT = 60  # seconds after the last fault
OVERTIME = 30  # seconds more, to tell a late repair from none
RECENT = 3  # seconds for which a row proves that commits flow
STEADY = RECENT + 1  # seconds for which a good state must last
STALL = 10  # seconds for which commits may wait under lossless when only replicas fail
PAUSE = 0.5
REPAIRED, EXEMPT, LATE, BROKEN, LOST = OUTCOMES = ("repaired", "exception", "late", "broken", "lost rows")


@dataclasses.dataclass
class Result:
    setup: Setup
    faults: Round
    outcome: str = REPAIRED
    seconds: float = 0  # from the end of the last fault to the repair
    excuses: list[str] = dataclasses.field(default_factory=list)  # exceptions and assumptions
    complaints: list[str] = dataclasses.field(default_factory=list)
    rows: int = 0  # that were acknowledged in it
    lines: list[str] = dataclasses.field(default_factory=list)  # what happened when
    steps_hit: int = 0  # faults that began at a step of a plan

    @property
    def failed(self) -> bool:
        return self.outcome in (LATE, BROKEN, LOST)


class Judge:
    """Begins when the new cluster is well, and raises BatonError if it does not get so."""

    def __init__(self, cluster: Cluster) -> None:
        self.cluster = cluster
        self.lines: list[str] = []  # what has happened in all rounds
        self._excused: set[int] = set()  # rows that were lost under an assumption
        self._records: list[Record] = []
        self._sight, _, _ = self._settle(now(), SETUP_LIMIT)
        if not self._sight.well:
            raise BatonError(f"before any fault: {'; '.join(self._sight.complaints())}\n{self.state()}")

    def play(self, faults: Round) -> Result:
        """After a round that has failed, the cluster is fit for no other."""
        self.cluster.acknowledge_failovers()
        result, rows = Result(self.cluster.setup, faults), len(self.cluster.acks())
        injection = Injection(self.cluster, self.cluster.sb.node(self._sight.master))
        injection.note(f"round: {written(faults)}")
        with self._noting_records():
            ended = injection.run(faults)
            exemption = self._judge_repair(result, injection, ended)
        self._judge_stall(result, injection, ended)
        self._judge_rows(result, injection)
        if exemption and not result.failed:
            injection.note(f"{exemption.name}: the operator steps in")
            exemption.remedy()
            if self._judge_repair(after := Result(result.setup, faults), injection, now()) or after.failed:
                result.outcome = after.outcome if after.failed else BROKEN
                result.complaints += [f"after the operator's remedy, {one}" for one in after.complaints or self._sight.complaints()]
        result.rows, result.steps_hit = len(self.cluster.acks()) - rows, sum(bool(one.fault.step) for one in injection.outages)
        result.lines = injection.lines
        self.lines += injection.lines
        return result

    # ---- the repair --------------------------------------------------------------------------------
    def _judge_repair(self, result: Result, injection: Injection, ended: float) -> Exemption | None:
        self._sight, exemption, reached = self._settle(ended, LIMIT + OVERTIME, injection)
        result.seconds = (reached if self._sight.well or exemption else now()) - ended
        if exemption:
            result.outcome = EXEMPT
            result.excuses.append(exemption.name)
        if not self._sight.well and not exemption:
            result.outcome, result.complaints = BROKEN, list(self._sight.complaints())
        elif result.seconds > LIMIT * process.PATIENCE:
            result.outcome, result.complaints = LATE, [f"the repair took {result.seconds:.0f} s"]
        return exemption

    def _judge_stall(self, result: Result, injection: Injection, ended: float) -> None:
        """Under lossless, the master goes on alone while the faults last."""
        if result.setup.policy != "lossless" or not spares_the_master(result.faults):
            return
        commits = sorted(ack.at for writer in self.cluster.applications for ack in writer.acks() if injection.began < ack.at < ended)
        stall = max(later - earlier for earlier, later in itertools.pairwise([injection.began, *commits, ended]))
        if stall > STALL * process.PATIENCE:
            result.outcome = result.outcome if result.failed else LATE
            result.complaints.append(f"commits waited for {stall:.0f} s, although only replicas had failed")

    def _settle(self, ended: float, seconds: float, injection: Injection | None = None) -> tuple[Sight, Exemption | None, float]:
        """Waits until the cluster is well or under an exception, and stays so. Returns the last look, and when that state began."""
        last, reached = None, now()
        while True:
            began = now()
            sight = look(self.cluster, max(ended, began - RECENT * process.PATIENCE))
            exemption = None if sight.well else exemption_for(self.cluster, sight)
            if (sight, bool(exemption)) != last:
                last, reached = (sight, bool(exemption)), began
                if injection:
                    injection.note("; ".join(sight.complaints()) or f"all is well, and {sight.master} is the master")
            is_steady = (sight.well or exemption) and began > reached + STEADY * process.PATIENCE
            if is_steady or began > ended + seconds * process.PATIENCE:
                return sight, exemption, reached
            time.sleep(PAUSE)

    @contextlib.contextmanager
    def _noting_records(self) -> Iterator[None]:
        """Keeps track of the replicas that Baton has recorded, on which the assumptions depend."""
        def note() -> None:
            while True:
                for master, protection in self.cluster.protection().items():
                    if protection["reason"] != "replaced" and protection["policy"] != "unmanaged":
                        self._records.append(Record(now(), master, frozenset(map(self.cluster.named, protection["acknowledgers"] or ()))))
                if ended.wait(PAUSE):
                    return
        self._records, ended = [], threading.Event()
        thread = threading.Thread(target=note, daemon=True)
        thread.start()
        try:
            yield
        finally:
            ended.set()
            thread.join()

    # ---- the rows ----------------------------------------------------------------------------------
    def _judge_rows(self, result: Result, injection: Injection) -> None:
        """Without a master, a row counts as lost only if no server has it."""
        acks = [ack._replace(node=self.cluster.named(ack.node)) for ack in self.cluster.acks() if ack.id not in self._excused]
        try:
            rows = {node.name: rows_of(node) for node in self.cluster.sb.nodes}
            kept = rows[self._sight.master] if self._sight.master else set().union(*rows.values())
            lost = [ack for ack in acks if ack.id not in kept and not self._is_excused(ack, rows, result, injection)]
            wrong = [] if result.failed else list(self._differences(rows))
        except (pymysql.MySQLError, OSError) as error:
            result.outcome = result.outcome if result.failed else BROKEN
            result.complaints.append(f"the rows cannot be counted: {error}")
            return
        if lost:
            first, last = (moment(ack.at for ack in lost) - injection.began for moment in (min, max))
            masters = ", ".join(sorted({ack.node for ack in lost}))
            wrong.append(f"{len(lost)} rows are lost, which {masters} acknowledged from {first:.1f} to {last:.1f} s")
        if wrong:
            result.outcome = LOST if lost else BROKEN
            result.complaints += wrong

    def _is_excused(self, lost: Ack, rows: dict[str, set[int]], result: Result, injection: Injection) -> bool:
        assumption = assumption_for(lost, [name for name in rows if lost.id in rows[name]], injection.outages, self._records)
        if assumption:
            self._excused.add(lost.id)
            result.outcome = result.outcome if result.failed else EXEMPT
            result.excuses += {assumption} - set(result.excuses)
        return bool(assumption)

    def _differences(self, rows: dict[str, set[int]]) -> Iterator[str]:
        """Each replica must get what the master had, and the master must have what the replica had."""
        master = self._sight.master
        for replica in rows.keys() - {master} - dict(self._sight.astray).keys():
            for lacking, having in ((replica, master), (master, replica)):
                if missing := self._still_missing(lacking, rows[having] - rows[lacking]):
                    yield f"{lacking} lacks {len(missing)} rows that {having} has"

    def _still_missing(self, name: str, missing: set[int]) -> set[int]:
        def arrived() -> bool:
            missing.difference_update(rows_of(self.cluster.sb.node(name)) if missing else ())
            return not missing
        with contextlib.suppress(TooLate):
            process.wait_until(arrived, OVERTIME, "", PAUSE)
        return missing

    # ---- for the report ----------------------------------------------------------------------------
    def state(self) -> str:
        """What the servers and Baton say now."""
        said = []
        for node in self.cluster.sb.nodes:
            try:
                said.append(f"{servers.describe(node)}, GTIDs: {node.gtid_executed() if node.alive else '?'}")
            except (pymysql.MySQLError, OSError) as error:
                said.append(f"{node.name}: {error}")
        return self.cluster.named("\n".join([*said, "explain:", self.cluster.explanation().get("text", "no response")]))

    def keep(self, result: Result, directory: pathlib.Path) -> None:
        self.cluster.keep_logs(directory)
        text = "\n".join([str(result.setup), *self.lines, *result.complaints, self.state()])
        (directory / "rounds.txt").write_text(text + "\n", encoding="utf-8")
