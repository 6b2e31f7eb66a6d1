# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench probe: what it costs to watch many servers, and how punctually they are asked.

A few real servers answer under as many addresses as are wanted, and each address is a server to Baton. Connections, probes and
questions are what the servers and the kernel count; times between two probes are those of /api/discovery-metrics-raw.
"""

import collections
import dataclasses
import datetime
import itertools
import json
import os
import subprocess
import sys
import time

from harness import Baton, BatonError
from sandbox import CannotBeHad, SandboxError
from sandbox.grants import ACCOUNT, PASSWORD

from ._crowd import Crowd, trees
from ._report import (beside, busy_seconds, load, machine, numbers, parsed, parser, percentile, processor_seconds, resident_megabytes, table,
                      tell, threads_of)

NAME = "bench-probe"
SHIPPED = [(size, poll, holes) for size in (100, 500, 1000) for poll in (5, 1) for holes in (0, 10)] + [
    (1000, 5, 0, True), (5000, 5, 0), (5000, 5, 10)]
QUICK = [(100, 1, 0), (1000, 5, 0), (1000, 5, 0, True), (1000, 5, 10)]
FLOOR_CONNECTIONS = 100
# The lag is 0, as replicas mostly have. Once long_query_time is 11, which nothing else here reads, it is the moment of
# the query: the server's clock in milliseconds, modulo about eleven days.
LAG_QUERY = "SELECT IF(@@GLOBAL.long_query_time = 11, ROUND(UNIX_TIMESTAMP(NOW(3)) * 1000) % 1000000000, 0) AS told"
LOOKS = 8  # at the lags, somewhere in a poll


@dataclasses.dataclass
class Run:
    """One row of the table."""

    size: int
    poll: int
    holes: int
    lag_query: bool = False
    connections: float = 0.0  # for each server that answers
    questions: float | None = None  # for each probe
    probes: float = 0.0  # a second
    processor: float = 0.0  # microseconds of Baton for each probe
    intervals: list[float] = dataclasses.field(default_factory=list)  # seconds between two probes of one replica
    lag_ages: list[float] = dataclasses.field(default_factory=list)  # seconds since the published lag was read
    resident: float = 0.0
    threads: int = 0
    floor: float = 0.0  # microseconds of the bare connector for each question
    busy: float = 0.0  # of all processors, including the servers' work; at 100 % no probe can be punctual

    @property
    def label(self) -> str:
        return f"{self.size} every {self.poll} s" + (f", {self.holes} % black" if self.holes else "") + (
            ", a lag query" if self.lag_query else "")


def measure(crowd: Crowd, run: Run, options) -> None:
    addresses = crowd.addresses(run.size, run.holes)
    leaves = crowd.leaves(addresses)
    answering = len(leaves) + trees(run.size)
    asked = {"ReplicationLagQuery": LAG_QUERY} if run.lag_query else {}
    with Baton(crowd.sandbox, options.baton, settings(addresses, run.poll) | asked) as baton:
        baton.wait_for(lambda: crowd.are_connected(answering), 90, f"{answering} servers are not connected")
        time.sleep(2 * run.poll + 2)  # the first round is not the steady state
        began, probes, sent = time.monotonic(), crowd.counted(), crowd.questions_sent()
        used, busy = processor_seconds(baton.pid), busy_seconds()
        time.sleep(options.seconds or max(10, 4 * run.poll))
        used, busy = processor_seconds(baton.pid) - used, busy_seconds() - busy
        probes, took = crowd.counted() - probes, time.monotonic() - began
        questions = crowd.questions_sent()
        run.questions = None if sent is None else (questions - sent) / probes
        run.processor, run.probes, run.busy = used / probes * 1e6, probes / took, busy / took / os.cpu_count()
        run.connections = crowd.connections() / answering
        run.resident, run.threads = resident_megabytes(baton.pid), threads_of(baton.pid)
        if run.lag_query:
            run.lag_ages = lag_ages(crowd, baton, run.poll)
        run.intervals = intervals(baton.get(f"discovery-metrics-raw/{int(took) + 1}", timeout=60), leaves)
    run.floor = floor(crowd, [one for one in addresses if one in leaves][:FLOOR_CONNECTIONS], options)


def settings(addresses: list[str], poll: int) -> dict:
    return {"InstancePollSeconds": poll, "DiscoverySeeds": addresses, "RecoverMasterClusterFilters": [],
            "RecoverIntermediateMasterClusterFilters": [], "HostnameResolveMethod": "none", "EveryAddressIsAServer": True}


def intervals(samples: list[dict], leaves: set[str]) -> list[float]:
    ends = collections.defaultdict(list)
    for sample in samples:
        key = f"{sample['Hostname']}:{sample['Port']}"
        if key in leaves:
            ends[key].append(seconds_of(sample["Timestamp"]))
    return [later - earlier for moments in ends.values() for earlier, later in zip(moments, moments[1:])]


def lag_ages(crowd: Crowd, baton: Baton, poll: int) -> list[float]:
    """The ages of all replicas' published lags, at moments anywhere between two probes."""
    ages, switched = [], time.time() * 1000
    crowd.set("long_query_time", 11)
    time.sleep(3 * poll)
    for _ in range(LOOKS):
        time.sleep(0.37 * poll)
        lags = [one["ReplicationLagSeconds"] for one in baton.get("all-instances", timeout=60) if one["MasterKey"]["Hostname"]]
        moment = time.time() * 1000
        ages += [(moment - (lag["Int64"] or switched)) % 1_000_000_000 / 1000 for lag in lags if lag["Valid"]]
    crowd.set("long_query_time", 10)
    return ages


def seconds_of(text: str) -> float:
    """Of an RFC 3339 moment with nanoseconds, which datetime does not take."""
    whole, _, rest = text.partition(".")
    digits = "".join(letter for letter in rest if letter.isdigit()) if rest.endswith("Z") else rest[:rest.find("+")]
    moment = datetime.datetime.fromisoformat(whole.rstrip("Z")).replace(tzinfo=datetime.timezone.utc)
    return moment.timestamp() + (float(f"0.{digits}") if digits else 0.0)


def floor(crowd: Crowd, addresses: list[str], options) -> float:
    """The same question over the bare connector, the answers thrown away."""
    done = subprocess.run([options.scale, "ask", "2", ACCOUNT, PASSWORD, *addresses], capture_output=True, text=True, check=True)
    return json.loads(done.stdout)["processor_us"]


def row(run: Run, before: Run | None) -> list[str]:
    middle, late = (percentile(run.intervals, share) for share in (0.5, 0.99))
    lag = "-"
    if run.lag_ages:
        lag = ", ".join(f"{percentile(run.lag_ages, share):.1f}" for share in (0.5, 0.99, 1))
    growth = "-"
    if before:
        growth = f"{run.processor / before.processor:.2f}, {(run.resident - before.resident) / (run.size - before.size) * 1024:.0f}"
    return [run.label, f"{run.connections:.2f}", "-" if run.questions is None else f"{run.questions:.2f}", f"{run.probes:,.0f}",
            beside(run.processor, 300), f"{run.floor:.0f}", f"{run.processor / run.floor:.1f}", f"{middle:.2f}",
            beside(late, 1.04 * run.poll, "{:.2f}"), f"{max(run.intervals, default=0):.2f}", lag,
            f"{run.busy:.0%}", beside(run.resident, 100) if run.size <= 1000 else f"{run.resident:,.0f}", str(run.threads), growth]


def report(runs: list[Run], before: str) -> None:
    print("\nPer server and per probe, steady state. Budgets are those of 1000 servers; 1 connection and 1 question are wanted "
          f"everywhere.\n{machine(before)}\n")
    rows = [["servers", "connections", "questions", "probes/s", "CPU µs", "floor µs", "ratio", "interval p50 s", "p99 s", "max s", "lag's age p50, p99, max s",
             "machine busy", "resident MB", "threads", "growth: CPU ×, KB each"]]
    for index, run in enumerate(runs):
        smaller = [one for one in runs[:index] if (one.poll, one.holes, one.lag_query) == (run.poll, run.holes, run.lag_query)
                   and one.size < run.size]
        rows.append(row(run, smaller[-1] if smaller else None))
    table(rows)


def arguments():
    made = parser("probe", __doc__)
    made.add_argument("--sizes", type=numbers, default=[], help="numbers of servers, with all --polls and all --holes")
    made.add_argument("--polls", type=numbers, default=[1, 5], help="values of InstancePollSeconds (1,5)")
    made.add_argument("--holes", type=numbers, default=[0, 10], help="per cent of the servers that swallow packets (0,10)")
    made.add_argument("--lag-query", action="store_true", help="each of them also with a ReplicationLagQuery")
    made.add_argument("--seconds", type=int, default=0, help="how long is measured (four polls, at least 10 s)")
    made.add_argument("--quick", action="store_true", help="four rows")
    options = parsed(made)
    plan = QUICK if options.quick else SHIPPED
    if options.sizes:
        plan = [(size, poll, holes, lag) for size in options.sizes for poll in options.polls for holes in options.holes
                for lag in ([False, True] if options.lag_query else [False])]
    options.runs = [Run(*one) for one in plan]
    return options


def main() -> int:
    options, before = arguments(), load()
    done, failed = [], False
    try:
        # Trees that a row does not ask for would be discovered all the same, and cost it.
        for _, runs in itertools.groupby(options.runs, lambda run: trees(run.size)):
            runs = list(runs)
            with Crowd(NAME, max(run.size for run in runs), options.baton) as crowd:
                for run in runs:
                    try:
                        measure(crowd, run, options)
                        done.append(run)
                        tell(f"{run.label}: {run.processor:.0f} µs for each of {run.probes:,.0f} probes/s")
                    except BatonError as error:
                        failed = True
                        tell(f"{run.label}: {error}")
    except (CannotBeHad, SandboxError) as error:
        tell(str(error))
        return getattr(error, "exit_code", 1)
    except KeyboardInterrupt:
        return 130
    report(done, before)
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
