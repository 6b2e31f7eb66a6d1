# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench groupreplication: the same three MySQL 8.4 servers under Baton's `lossless`, and under Group Replication. Needs root.

Measures the time of a commit, and the outage and the lost rows of a switchover and of faults. The contenders take turns. Each result
is printed as it comes, and Ctrl+C prints the table of what there is. No exit code depends on a time or on a lost row.
"""

import argparse
import contextlib
import itertools
import pathlib
import re
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator

import pymysql
from harness import ApiError, BatonError
from sandbox import Sandbox, SandboxError, network, now
from sandbox.distance import apart
from sandbox.flavours import flavour
from sandbox.paths import sandbox_root

from . import _outcomes, _report
from ._contenders import FLAVOR, GROUP_TUNING, SINGLE_LEADER, Contender, Group, Lossless
from ._events import COMMIT, EVENTS, KILL, POWER, SECONDARY_FAULTS, SWITCHOVER, Cluster, clusters_for
from ._outcomes import Outcome

USUAL = tuple(event for event in EVENTS if event not in SECONDARY_FAULTS)
# Each contender with the events that it has unless others are named.
CONTENDERS = {"baton": USUAL, "baton-elsewhere": USUAL, "group": USUAL, "group-tuned": USUAL,
              "group-single-leader": (COMMIT, SWITCHOVER, KILL)}
ON_REQUEST = "baton-elsewhere"
FAILURES = (SandboxError, BatonError, ApiError, pymysql.MySQLError)

Results = dict[int, dict[tuple[str, str], list[Outcome]]]


def contender_called(name: str, options: argparse.Namespace) -> Contender:
    if name.startswith("baton"):
        return Lossless(options.baton, leader_beside_master=name == "baton")
    return Group({"group": (), "group-tuned": (*options.tuning,), "group-single-leader": (*options.tuning, SINGLE_LEADER)}[name])


def events_of(name: str, options: argparse.Namespace) -> list[str]:
    return [event for event in EVENTS if event in (options.event or CONTENDERS[name])]


def file_system() -> str:
    """The type of the one that the servers use. Refuses memory, where a sync costs nothing."""
    sandbox_root().mkdir(parents=True, exist_ok=True)
    kind = subprocess.run(["findmnt", "--noheadings", "--output", "FSTYPE", "--target", str(sandbox_root())], capture_output=True,
                          text=True, check=True).stdout.split()[-1]
    if kind in ("tmpfs", "ramfs"):
        raise SandboxError(f"{sandbox_root()} is in memory ({kind}): set BATON_SANDBOX_DIR to a directory on a disk")
    return kind


def keep_logs(sandbox: Sandbox) -> None:
    kept = pathlib.Path(tempfile.mkdtemp(prefix=f"{sandbox.name}-logs-"))
    for log in (*sandbox.folder.glob("*/*.log"), *sandbox.folder.glob("*/*.jsonl")):
        shutil.copy(log, kept / f"{log.parent.name}-{log.name}")
    _report.tell(f"the logs are in {kept}")


def one_cluster(contender: Contender, events: list[str], round_trip_ms: int, options: argparse.Namespace) -> Iterator[tuple[str, Outcome]]:
    with Sandbox.up(options.name, flavor=FLAVOR, nodes=3, shape=contender.shape, netns=True, options=contender.options,
                    disks=POWER in events, baton=options.baton, replace=True) as sandbox:
        cluster = Cluster(sandbox, contender)
        try:
            with apart(sandbox, round_trip_ms) if round_trip_ms else contextlib.nullcontext(), contender.managing(sandbox), \
                    cluster.writing():
                for event in events:
                    outcome = cluster.measure(event)
                    yield event, outcome
                    if outcome.is_bad or options.keep_logs:
                        keep_logs(sandbox)
        except FAILURES:
            keep_logs(sandbox)
            raise


def measure(results: Results, options: argparse.Namespace) -> None:
    """A cluster that cannot be set up, or refuses a request, leaves its events with one round less."""
    turns = [(name, events) for name in options.contender for events in clusters_for(events_of(name, options))]
    turns.sort(key=lambda turn: EVENTS.index(turn[1][-1]))
    for number, round_trip_ms, (name, events) in itertools.product(range(options.rounds), options.round_trips, turns):
        title = f"round {number + 1}, {round_trip_ms} ms, {name}"
        try:
            for event, outcome in one_cluster(contender_called(name, options), events, round_trip_ms, options):
                _report.tell(f"{title}, {event}: {outcome}")
                results[round_trip_ms][event, name].append(outcome)
        except FAILURES as error:
            _report.tell(f"{title}: NOT MEASURED to the end of {', '.join(events)}: {error}")


def setting(text: str) -> str:
    if not re.fullmatch(r"\w+=\w+", text):
        raise argparse.ArgumentTypeError(f"NAME=VALUE, not {text}")
    return text


def parsed_options() -> argparse.Namespace:
    parser = _report.parser("groupreplication", __doc__)
    parser.add_argument("--contender", action="append", choices=list(CONTENDERS), help=f"repeat for more (default: all but {ON_REQUEST})")
    parser.add_argument("--event", action="append", choices=EVENTS, help=f"repeat for more (default: {', '.join(USUAL)})")
    parser.add_argument("--round-trips", type=_report.numbers, default=[0, 80], help="in milliseconds, even numbers (default: 0,80)")
    parser.add_argument("-n", "--rounds", type=int, default=5, help="of each contender and event (default: 5)")
    parser.add_argument("--tuning", action="append", type=setting, metavar="NAME=VALUE",
                        help=f"for the tuned groups, without group_replication_; repeat for more (default: {', '.join(GROUP_TUNING)})")
    parser.add_argument("--keep-logs", action="store_true", help="also of events that went well")
    parser.add_argument("--name", default="bench-group", help="of the sandbox")
    options = _report.parsed(parser)
    options.contender = [name for name in CONTENDERS if name in (options.contender or CONTENDERS.keys() - {ON_REQUEST})]
    options.tuning = options.tuning or GROUP_TUNING
    return options


def main() -> int:
    options, servers = parsed_options(), flavour(FLAVOR)
    try:
        disk = file_system()
        network.check(options.name)
        if not servers.installed():
            servers.fetch(_report.tell)
    except SandboxError as error:
        _report.tell(str(error))
        return int(error.exit_code)
    before, began = _report.load(), now()
    rows = [(event, name) for event in EVENTS for name in options.contender if event in events_of(name, options)]
    results: Results = {round_trip_ms: {row: [] for row in rows} for round_trip_ms in options.round_trips}
    try:
        measure(results, options)
    except KeyboardInterrupt:
        return 130
    finally:
        print(f"\nMySQL {servers.version()} on {disk}, {(now() - began) / 60:.1f} minutes. {_report.machine(before)}")
        print(f"group-tuned has {', '.join(options.tuning)}, and group-single-leader also {SINGLE_LEADER}.")
        print("All events but commit show the longest time without a write.")
        for round_trip_ms in options.round_trips:
            print(f"\nRound trip between hosts: {round_trip_ms} ms\n")
            _report.table(_outcomes.table(results[round_trip_ms], options.contender[0]))
    return 0


if __name__ == "__main__":
    sys.exit(main())
