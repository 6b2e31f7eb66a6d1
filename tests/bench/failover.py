# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench failover: from the fault of a master under load to the first write that its successor accepts.

Every round is a fresh topology and a fresh Baton. Measures beside the budget of resources/docs/developers/bench.md, never asserts it;
the exit code is 1 only when a failover did not happen.
"""

import argparse
import dataclasses
import os
import platform
import random
import statistics
import sys

from harness import ApiError, Baton, BatonError
from sandbox import CannotBeHad, Sandbox, SandboxError, now
from sandbox.flavours import FLAVOURS, USUAL, flavour

from . import _floor

NAME = "bench-failover"
BUDGETS = {"kill9": (200, 600), "hang": (3000, 5000)}  # milliseconds: median, worst
PATIENCE = {"kill9": 30, "hang": 60}
SHIPPED_POLL = 5


@dataclasses.dataclass
class Round:
    """One failover. Milliseconds after the fault."""

    decided: float
    accepted: float
    acknowledged: int
    lost: int


@dataclasses.dataclass
class Series:
    """All rounds of one row of the table."""

    flavor: str
    fault: str
    poll: int
    rounds: list[Round] = dataclasses.field(default_factory=list)
    failures: list[str] = dataclasses.field(default_factory=list)


def one_round(series: Series, options) -> Round:
    """Raises when there was no failover."""
    lossless = series.fault == "hang"  # otherwise this would measure SilentMasterWaitMilliseconds
    with Sandbox.up(NAME, flavor=series.flavor, nodes=options.nodes, semi_sync=lossless, baton=options.baton, replace=True) as sandbox:
        with Baton(sandbox, options.baton, {"InstancePollSeconds": series.poll}) as baton:
            baton.discover("n1")
            baton.wait_discovered("n1", options.nodes)
            with baton.feed() as feed, sandbox.writer(rate=100) as writer:
                # Somewhere between two polls, and not always at the same place.
                writer.first_ack_after(now() + random.uniform(1.0, 2.5), seconds=10)
                struck = sandbox.fault("n1", series.fault)
                ack = writer.first_ack_after(struck, PATIENCE[series.fault], other_than="n1")
                if ack is None:
                    why = (baton.finding("n1") or {}).get("evidence", {}).get("why", "Baton sees no problem")
                    raise BatonError(f"no write accepted within {PATIENCE[series.fault]} s: {why}")
                begun = feed.wait(lambda message: message.get("kind") == "recovery-begun", 5)
                baton.wait_recovered("n1", 60)
                writer.first_ack_after(now() + 0.2, seconds=10)
                writer.stop()
                return Round((begun[0] - struck) * 1000, (ack.at - struck) * 1000, len(writer.acks()),
                             len(writer.lost(sandbox.node(ack.node).name)))


def run_series(series: Series, options) -> None:
    for number in range(1, options.rounds + 1):
        try:
            done = one_round(series, options)
        except (BatonError, ApiError) as error:
            series.failures.append(str(error))
            tell(f"{label(series)}, round {number}: NO FAILOVER: {error}")
            continue
        series.rounds.append(done)
        tell(f"{label(series)}, round {number} of {options.rounds}: {done.accepted:,.0f} ms (decided after "
             f"{done.decided:,.0f} ms), {done.lost} of {done.acknowledged} lost")


def label(series: Series) -> str:
    return f"{series.flavor} {series.fault} poll {series.poll} s"


def tell(text: str) -> None:
    print(f"bench: {text}", file=sys.stderr, flush=True)


# ---- the floor -------------------------------------------------------------------------------------
def floor_of(flavor: str, options) -> str:
    """One line: what the servers themselves allow, on this machine, now."""
    sightings, connections = [], []
    for _ in range(options.floor_rounds):
        with Sandbox.up(NAME, flavor=flavor, nodes=options.nodes, baton=options.baton, replace=True) as sandbox:
            with sandbox.writer(rate=100) as writer:
                writer.first_ack_after(now() + 0.5, seconds=10)
                connections.append(_floor.connection_ms(sandbox))
                sightings.append(_floor.sighting(sandbox))
    first = [one.first_refused for one in sightings if one.first_refused is not None]
    slow = sum(one.last_refused is None for one in sightings)
    words = [f"the first replica shows 2003 after {middle(first)}" if first else
             f"no replica shows 2003 within {_floor.PATIENCE:.0f} s",
             f"a promotion with nothing to decide takes {middle([one.promoted for one in sightings])}",
             f"a connection {middle(connections)}"]
    if slow:
        words.append(f"in {slow} of {len(sightings)} rounds some replica shows only 2013, and sleeps before it tries again")
    return "; ".join(words)


def middle(values: list[float]) -> str:
    return f"{statistics.median(values):.1f} ms" if values else "-"


# ---- the table -------------------------------------------------------------------------------------
def row(series: Series) -> list[str]:
    times = [one.accepted for one in series.rounds]
    figures = ["-"] * 4
    if times:
        figures = [f"{value:,.0f}" for value in (statistics.median(one.decided for one in series.rounds), min(times),
                                                 statistics.median(times), max(times))]
    lost, all_of_them = sum(one.lost for one in series.rounds), sum(one.acknowledged for one in series.rounds)
    return [f"{series.flavor} {flavour(series.flavor).version()}", series.fault, f"{series.poll} s",
            f"{len(series.rounds)}/{len(series.rounds) + len(series.failures)}", *figures, budget(series, times),
            f"{lost} of {all_of_them:,}"]


def budget(series: Series, times: list[float]) -> str:
    median, worst = BUDGETS[series.fault]
    parts = ([f"median {median}"] if median else []) + [f"max {worst:,}"]
    if not times:
        return ", ".join(parts)
    over = (median is not None and statistics.median(times) > median) or max(times) > worst
    return f"{', '.join(parts)}: {'OVER' if over else 'within'}"


def table(all_series: list[Series]) -> None:
    head = ["servers", "fault", "poll", "done", "decided", "min", "median", "max", "budget (ms)", "acknowledged, lost"]
    rows = [head, *map(row, all_series)]
    widths = [max(len(one[column]) for one in rows) for column in range(len(head))]
    right = {3, 4, 5, 6, 7}
    for one in rows:
        cells = [cell.rjust(width) if column in right else cell.ljust(width)
                 for column, (cell, width) in enumerate(zip(one, widths))]
        print("  ".join(cells).rstrip())


def load() -> str:
    return " ".join(f"{value:.1f}" for value in os.getloadavg())


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev bench failover", description=__doc__,
                                     formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--flavor", action="append", choices=list(FLAVOURS), help=f"repeat for more (default: {', '.join(USUAL)})")
    parser.add_argument("--fault", action="append", choices=list(BUDGETS), help="repeat for more (default: both)")
    parser.add_argument("-n", "--rounds", type=int, default=11, help="rounds for each row (default: 11)")
    parser.add_argument("--poll", default="", help="values of InstancePollSeconds, comma-separated (default: 1,5,60 for "
                                                   "kill9, 5 for hang)")
    parser.add_argument("--nodes", type=int, default=4, help="servers, master included (default: 4)")
    parser.add_argument("--floor-rounds", type=int, default=3, help="rounds for the floor; 0: none (default: 3)")
    parser.add_argument("--baton", default=os.environ.get("BATON_BIN"), help="the baton binary")
    options = parser.parse_args()
    if not options.baton:
        parser.error("which Baton? --baton PROGRAM, or set BATON_BIN")
    try:
        options.polls = [int(word) for word in options.poll.split(",") if word]
    except ValueError:
        parser.error(f"--poll takes numbers, comma-separated, not {options.poll}")
    return options


def wanted(options) -> list[Series]:
    return [Series(flavor, fault, poll) for flavor in options.flavor or USUAL for fault in options.fault or BUDGETS
            for poll in options.polls or ([1, 5, 60] if fault == "kill9" else [SHIPPED_POLL])]


def main() -> int:
    options = arguments()
    all_series, floors, before = wanted(options), {}, load()
    try:
        for flavor in dict.fromkeys(series.flavor for series in all_series):
            flavour(flavor).fetch(lambda text: tell(text))
            if options.floor_rounds:
                floors[flavor] = floor_of(flavor, options)
                tell(f"{flavor}, floor: {floors[flavor]}")
        for series in all_series:
            run_series(series, options)
    except CannotBeHad as error:
        tell(str(error))
        return error.exit_code
    except SandboxError as error:
        tell(str(error))
        return 1
    except KeyboardInterrupt:
        return 130
    print(f"\nFrom the fault to the first write accepted by the new master, milliseconds. {options.nodes - 1} replicas, server "
          f"timeouts as\nshipped, a writer at 100 rows/s. {os.cpu_count()} cores, {platform.machine()}, load before {before}, "
          f"after {load()}.\n")
    table(all_series)
    if floors:
        print("\nThe floor, in the same run:")
        for flavor, words in floors.items():
            print(f"  {flavor}: {words}")
    return 1 if any(series.failures for series in all_series) else 0


if __name__ == "__main__":
    sys.exit(main())
