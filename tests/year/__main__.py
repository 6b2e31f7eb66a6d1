# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Puts clusters of real servers through rounds of faults and operations, and checks each after every round.

Each seed is a setup and its events. Exit code 0 when no round has failed, 1 when one has, 69 when a flavour cannot be had.
"""

import argparse
import collections
import concurrent.futures
import math
import os
import pathlib
import shlex
import signal
import sys
import time
from collections.abc import Iterator

from harness import BatonError
from sandbox import CannotBeHad, SandboxError, now
from sandbox.flavours import FLAVOURS, flavour
from system.keptlogs import DEFAULT_DIRECTORY

from . import drawing, driver
from .cluster import Cluster
from .driver import LIMIT, OUTCOMES, SKIPPED, Result
from .events import NEW_ROUND, Events, shortest, split, written
from .faults import FAULTS
from .injection import INTERRUPTED
from .setups import Setup
from .table import BY_NAME, parse


def say(*lines: str) -> None:
    print("".join(f"{line}\n" for line in lines), end="", flush=True)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev year", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    add = parser.add_argument
    add("--self-repair", action="store_true", help="only faults, under a policy, and no operator helps; needs root")
    add("--seed", type=int, action="append", help="may be repeated; without it one is drawn")
    add("--clusters", type=int, default=1, help="so many consecutive seeds from each one (default: %(default)s)")
    add("--acts", "--rounds", dest="count", type=int, help="for each seed: events (default: 50), or rounds of --self-repair (10)")
    add("--seconds", type=float, default=math.inf, help="begin no other round after that time")
    add("--jobs", type=int, default=1, help="how many clusters run side by side (default: %(default)s)")
    add("--flavor", choices=[name for name, kind in FLAVOURS.items() if kind.semi_sync], help="default: mariadb, or by the seed")
    add("--servers", type=int, choices=(2, 3, 4, 5), help="default: by the seed")
    add("--durability", choices=drawing.POLICIES, help="under that policy; needs root")
    add("--raft", action=argparse.BooleanOptionalAction, help="three Baton nodes, which fail too")
    add("--replay", action="append", default=[], metavar="EVENTS", help="these instead of drawn ones; with --self-repair, each is a round")
    add("--list", action="store_true", help="the faults, and the events that have a name")
    add("--verbose", action="store_true", help="print what happened when, also in rounds that pass")
    add("--shorten", type=int, metavar="SECONDS", help="how long to look for fewer events that fail (default: 600; with --self-repair 0)")
    add("--keep", type=pathlib.Path, default=os.environ.get("BATON_KEPT_LOGS", DEFAULT_DIRECTORY), metavar="DIRECTORY",
        help="where the logs of failed and slow rounds are kept (default: %(default)s)")
    add("--baton", default=os.environ.get("BATON_BIN"), metavar="PROGRAM", help="the program to test")
    options = parser.parse_args()
    if not options.baton and not options.list:
        parser.error("which Baton? Give --baton, or set BATON_BIN")
    try:
        options.replay = tuple(event for text in options.replay for event in parse(text.replace(";", "&") if options.self_repair else text))
    except ValueError as error:
        parser.error(str(error))
    options.end = now() + options.seconds
    return options


def chosen(seed: int, options: argparse.Namespace) -> tuple[Setup, Events]:
    """The seed chooses what the options leave open."""
    given = {"flavor": options.flavor, "servers": options.servers, "policy": options.durability,
             "batons": {True: 3, False: 1}.get(options.raft)}
    setup = drawing.prepared_setup(seed) if options.self_repair else drawing.setup_with_operator(seed, options.raft, options.durability)
    setup = setup._replace(**{field: value for field, value in given.items() if value})
    draw, count = (drawing.draw_rounds, 10) if options.self_repair else (drawing.draw_events, 50)
    events = options.replay or draw(seed, options.count or count, setup)
    return driver.equipped(setup, events), events


def command_for(seed: int, setup: Setup, events: Events, program: str) -> str:
    replays = map(written, split(events, NEW_ROUND) if setup.prepared else [events])
    return " ".join(["./dev year", *(["--self-repair"] if setup.prepared else []), f"--baton {shlex.quote(program)} --seed {seed}",
                     f"--flavor {setup.flavor} --servers {setup.servers} --{'' if setup.batons > 1 else 'no-'}raft",
                     *([f"--durability {setup.policy}"] if setup.policy else []), *(f"--replay '{one}'" for one in replays)])


def play_until_failure(seed: int, setup: Setup, rounds: list[Events], options: argparse.Namespace) -> Iterator[Result]:
    """Takes rounds from the list, and plays them on one new cluster."""
    played: Events = ()
    with Cluster(setup, options.baton) as cluster:
        cluster.create_batons({})
        cluster.start()
        driver.begin(cluster)
        while rounds and now() < options.end:
            result = driver.play(cluster, events := rounds.pop(0))
            played += events
            lines = [f"{result.outcome:9} {result.seconds:3.0f} s  seed {seed}: {written(events)}"
                     + "".join(f"  [{one}]" for one in result.excuses)]
            details = [*(result.lines if options.verbose or result.failed else ()), *map(str, result.complaints)]
            if result.failed or result.seconds > LIMIT / 2:
                cluster.keep_logs(kept := options.keep / f"{cluster.sb.name}-{len(split(played, NEW_ROUND))}")
                details += [f"logs:  {kept}", f"again: {command_for(seed, setup, events if setup.prepared else played, options.baton)}"]
                if setup.prepared and played != events:
                    details += [f"with the rounds before it: {command_for(seed, setup, played, options.baton)}"]
            say(*lines, *(f"    {line}" for line in details))
            yield result
            if result.failed:
                return


def shorten(seed: int, setup: Setup, results: list[Result], options: argparse.Namespace) -> None:
    """Looks for the fewest events after which one of the same checks fails."""
    failed = {one.check for one in results[-1].complaints}

    def fails(events: Events) -> bool:
        say(f"shorter: {written(events)}")
        again = list(play_until_failure(seed, setup, split(events, NEW_ROUND), options))
        return any(one.check in failed for result in again for one in result.complaints)
    seconds = (0 if setup.prepared else 600) if options.shorten is None else options.shorten
    played = tuple(event for result in results for event in result.events)
    if (found := shortest(played, fails, seconds)) != played:
        say(f"shortest: {command_for(seed, setup, found, options.baton)}")


def run(seed: int, options: argparse.Namespace, results: list[Result]) -> bool:
    """Whether it ran to its end. Rounds of self-repair go on with a new cluster after a failure; other events depend on those before."""
    setup, events = chosen(seed, options)
    rounds = split(events, NEW_ROUND)
    try:
        while rounds and now() < options.end and not INTERRUPTED.is_set():
            say(f"seed {seed}: {setup}")
            own = []
            for result in play_until_failure(seed, setup, rounds, options):
                own.append(result)
                results.append(result)
            if own and own[-1].failed:
                shorten(seed, setup, own, options)
                rounds = rounds if setup.prepared else []
    except (SandboxError, BatonError, KeyboardInterrupt) as error:
        say(f"ABORTED seed {seed}: {error}")
        return False
    return True


def table(results: list[Result]) -> Iterator[str]:
    def line(title: str, some: list[Result]) -> str:
        counts = collections.Counter(result.outcome for result in some)
        slowest = max((result.seconds for result in some if not result.failed), default=0)
        return f"{title:{width}}{len(some):7}" + "".join(f"{counts[outcome]:11}" for outcome in OUTCOMES) + f"{slowest:7.0f} s"
    titles = sorted({str(result.setup) for result in results})
    width = max(map(len, ["SETUP", *titles]))
    yield f"{'SETUP':{width}}{'ROUNDS':>7}" + "".join(f"{outcome.upper():>11}" for outcome in OUTCOMES) + f"{'SLOWEST':>9}"
    for title in titles:
        yield line(title, [result for result in results if str(result.setup) == title])
    yield line("all", results)
    for excuse, count in collections.Counter(excuse for result in results for excuse in result.excuses).most_common():
        yield f"{count} × {excuse}"
    lines = [one for result in results for one in result.lines]
    reached, missed = (sum(words in one for one in lines) for words in (" has reached ", "moment has not come"))
    yield f"{sum(result.rows for result in results)} rows were acknowledged. Of {reached + missed} faults with a moment, {reached} began."


def main() -> int:
    options, results = arguments(), []
    if options.list:
        say(*(f"{name + ' WHO':24}{fault.what}" for name, fault in FAULTS.items()), "")
        for name, row in BY_NAME.items():
            lists = () if callable(row.how) else (row.how,) if isinstance(row.how, str) else row.how
            say(f"{name + (' N' if row.choices else ''):26}{'  or  '.join(lists)}".rstrip())
        return 0
    for number in (signal.SIGINT, signal.SIGTERM):  # no server stays behind, and the table is printed
        signal.signal(number, lambda *_: INTERRUPTED.set())
    seeds = [first + more for first in options.seed or [time.time_ns() // 1_000_000 % 1_000_000] for more in range(options.clusters)]
    try:
        for name in {chosen(seed, options)[0].flavor for seed in seeds}:
            flavour(name).fetch(lambda text: None)
    except CannotBeHad as error:
        say(str(error))
        return error.exit_code
    with concurrent.futures.ThreadPoolExecutor(options.jobs) as pool:
        aborted = list(pool.map(lambda seed: run(seed, options, results), seeds)).count(False)
    failed, skipped = sum(result.failed for result in results), sum(result.outcome == SKIPPED for result in results)
    passed = len(results) - failed - skipped
    say("", *table(results), f"{passed} passed, {failed + aborted} failed" + (f", {skipped} skipped" if skipped else ""))
    return 1 if failed or aborted or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
