# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rounds of faults on a cluster as `baton init` and `baton prepare` leave it. After each, it must repair itself within a minute.

Each seed is a cluster and its rounds. Needs root. Exit code 0 when no round has failed, 1 when one has, 69 when a flavour cannot be had.
"""

import argparse
import collections
import itertools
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

from .cluster import Cluster
from .judging import LIMIT, OUTCOMES, Judge, Result
from .rounds import POLICIES, SIZES, Round, Setup, draw, read, setup_of, written

_numbers = itertools.count(1)


def say(text: str) -> None:
    print(text, flush=True)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="year --self-repair", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--self-repair", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--seed", type=int, default=time.time_ns() // 1_000_000 % 1_000_000, help="of the first cluster (default: any)")
    parser.add_argument("--clusters", type=int, default=1, help="with consecutive seeds; 24 give every setup (default: %(default)s)")
    parser.add_argument("--rounds", type=int, default=10, help="for each cluster (default: %(default)s)")
    parser.add_argument("--seconds", type=float, default=math.inf, help="begin no other round after that time")
    parser.add_argument("--flavor", choices=[name for name, kind in FLAVOURS.items() if kind.semi_sync],
                        help="default: by the seed, as the next three")
    parser.add_argument("--servers", type=int, choices=SIZES)
    parser.add_argument("--durability", dest="policy", choices=POLICIES)
    parser.add_argument("--raft", action=argparse.BooleanOptionalAction)
    parser.add_argument("--replay", action="append", metavar="FAULTS", help="this round instead of drawn ones; may be repeated")
    parser.add_argument("--verbose", action="store_true", help="print what happened when in each round")
    parser.add_argument("--keep", type=pathlib.Path, default=os.environ.get("BATON_KEPT_LOGS", DEFAULT_DIRECTORY), metavar="DIRECTORY",
                        help="where the logs of failed and slow rounds are kept (default: %(default)s)")
    parser.add_argument("--baton", default=os.environ.get("BATON_BIN"), metavar="PROGRAM", help="the program to test")
    options = parser.parse_args()
    if not options.baton:
        parser.error("which Baton? Give --baton, or set BATON_BIN")
    try:
        options.replay = [read(text) for text in options.replay or ()]
    except ValueError as error:
        parser.error(str(error))
    return options


def play(setup: Setup, rounds: list[Round], options: argparse.Namespace, end: float) -> Iterator[Result]:
    """Takes rounds from the list and plays them on one cluster, until one fails."""
    name, played = f"repair-{os.getpid()}-{next(_numbers)}", []
    with Cluster(setup, options.baton, name) as cluster:
        judge = Judge(cluster)
        while rounds and now() < end:
            played.append(rounds.pop(0))
            result = judge.play(played[-1])
            say(f"{result.outcome:9} {result.seconds:3.0f} s  {written(result.faults)}" + "".join(f"  [{one}]" for one in result.excuses))
            for line in result.lines if options.verbose else ():
                say(f"    {line}")
            yield result
            if result.failed or result.seconds > LIMIT / 2:
                judge.keep(result, kept := options.keep / f"{name}-{len(played)}")
                tell(result, played, kept, options.baton)
            if result.failed:
                return


def tell(result: Result, played: list[Round], kept: pathlib.Path, program: str) -> None:
    """What somebody needs who wants to see it again."""
    def command(rounds: list[Round]) -> str:
        replays = " ".join(f"--replay '{written(one)}'" for one in rounds)
        return f"./dev year --self-repair --baton {shlex.quote(program)} {result.setup.options} {replays}"
    for complaint in result.complaints:
        say(f"    {complaint}")
    say(f"    logs:  {kept}\n    again: {command(played[-1:])}")
    if len(played) > 1:
        say(f"    with the rounds before it: {command(played)}")


def table(results: list[Result]) -> Iterator[str]:
    def line(title: str, some: list[Result]) -> str:
        counts = collections.Counter(result.outcome for result in some)
        slowest = max((result.seconds for result in some if not result.failed), default=0)
        return f"{title:34}{len(some):7}" + "".join(f"{counts[outcome]:11}" for outcome in OUTCOMES) + f"{slowest:7.0f} s"
    yield f"{'SETUP':34}{'ROUNDS':>7}" + "".join(f"{outcome.upper():>11}" for outcome in OUTCOMES) + f"{'SLOWEST':>9}"
    for setup in sorted({result.setup for result in results}):
        yield line(str(setup), [result for result in results if result.setup == setup])
    yield line("all", results)
    for excuse, count in collections.Counter(excuse for result in results for excuse in result.excuses).most_common():
        yield f"{count} × {excuse}"
    aimed = sum(bool(fault.step) for result in results for fault in result.faults)
    yield (f"{sum(result.rows for result in results)} rows were acknowledged. "
           f"Of {aimed} faults that waited for a step, {sum(result.steps_hit for result in results)} began.")


def main() -> int:
    signal.signal(signal.SIGTERM, signal.default_int_handler)  # no server stays behind, and the table is printed
    options, results, aborted = arguments(), [], 0
    end, chosen = now() + options.seconds, {field: value for field in Setup._fields if (value := getattr(options, field)) is not None}
    try:
        for seed in itertools.takewhile(lambda _: now() < end, range(options.seed, options.seed + options.clusters)):
            setup = setup_of(seed)._replace(**chosen)
            flavour(setup.flavor).fetch(lambda text: None)
            say(f"seed {seed}: {setup}")
            rounds = list(options.replay) or [draw(seed, number, setup.servers) for number in range(options.rounds)]
            try:
                while rounds and now() < end:
                    results.extend(play(setup, rounds, options, end))
            except (SandboxError, BatonError) as error:
                say(f"ABORTED: {error}")
                aborted += 1
    except CannotBeHad as error:
        say(str(error))
        return error.exit_code
    except KeyboardInterrupt:
        aborted += 1
    say("\n" + "\n".join(table(results)))
    failed = sum(result.failed for result in results)
    say(f"{len(results) - failed} passed, {failed + aborted} failed")
    return 1 if failed or aborted or not results else 0


if __name__ == "__main__":
    sys.exit(main())
