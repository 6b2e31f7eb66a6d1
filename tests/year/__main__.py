# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m year [--seed N]… [--acts N] [--flavor FLAVOR] [--raft] [--replay "act; act"] [--all]  --baton BIN`: a fleet's long random life.

Each seed is a fleet and a life of its own. Exit code 0 when all was well after each act, 1 when not, 69 when the flavour cannot be
had. The last line counts the acts.
"""

import argparse
import math
import os
import signal
import sys
import time

from harness import BatonError
from sandbox import CannotBeHad, SandboxError
from sandbox.flavours import flavour

from .acts import JOINTS, acts_of
from .drawing import circumstances, draw, held
from .groupquestions import GROUP_QUESTIONS
from .living import Outcome, live
from .questions import QUESTIONS
from .shrinking import shortest
from .steps import Circumstances, Life, read, written

LAST_LINES = 40  # of what people typed, where something went wrong


def say(text: str) -> None:
    print(text, flush=True)


def arguments() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="year", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--seed", type=int, action="append", help="may be repeated; without it one is drawn")
    parser.add_argument("--acts", type=int, default=50, help="how many, for each seed (default: %(default)s)")
    parser.add_argument("--seconds", type=float, default=math.inf, help="for each seed: begin no other act after that time")
    parser.add_argument("--flavor", choices=("mariadb", "mysql84", "mysql97"), default="mariadb")
    parser.add_argument("--durability", choices=("lossless", "strict"), default="", help="under that policy, with partitions between two sites; needs root")
    parser.add_argument("--raft", action="store_true", help="three Batons joined by raft, and acts that befall them")
    parser.add_argument("--replay", metavar="LIFE", help="these acts in the fleet of that seed: ; after a rest, as soon as the last one ends with a comma, & together")
    parser.add_argument("--all", action="store_true", help="what Baton is known to do wrong, too")
    parser.add_argument("--list", action="store_true", help="the acts, and what is known to fail")
    parser.add_argument("--shorten", type=int, default=600, metavar="SECONDS", help="how long to look for a shorter life that fails (default: %(default)s)")
    parser.add_argument("--baton", default=os.environ.get("BATON_BIN"))
    options = parser.parse_args()
    if not options.baton and not options.list:
        parser.error("which Baton? Give --baton, or set BATON_BIN")
    try:
        options.replay = read(options.replay, [act.name for act in acts_of(options.raft, options.durability)]) if options.replay else ()
    except ValueError as error:
        parser.error(str(error))
    return options


def life_of(seed: int, given: Circumstances, options: argparse.Namespace) -> Life:
    if options.replay:
        return options.replay
    if options.all:
        return draw(seed, options.acts, given.servers, acts_of(given.raft, given.policy))
    return draw(seed, options.acts, given.servers, held(acts_of(given.raft, given.policy)), held(JOINTS))


def tell(seed: int, given: Circumstances, outcome: Outcome) -> None:
    """What somebody needs who wants to see it again."""
    say(f"\nVIOLATION after {len(outcome.lived)} acts:")
    for complaint in outcome.complaints:
        say(f"  {complaint}")
    mode = (" --raft" if given.raft else "") + (f" --durability {given.policy}" if given.policy else "")
    say(f"again:  ./dev year --flavor {given.flavor}{mode} --seed {seed} --replay '{written(outcome.lived)}'")
    say("typed:")
    for line in outcome.lines[-LAST_LINES:]:
        say(f"  {line}")
    say(f"then:\n{outcome.seen}\n")


def shorten(seed: int, given: Circumstances, failed: Outcome, options: argparse.Namespace) -> None:
    """Looks for the shortest life after which the same question is answered in the same way."""
    wrong = {complaint.question for complaint in failed.complaints}
    found = failed

    def goes_wrong(life: Life) -> bool:
        nonlocal found
        say(f"shorter: {written(life)}")
        outcome = live(given, life, options.baton, lambda text: None, strictly=options.all)
        if wrong & {complaint.question for complaint in outcome.complaints}:
            found = outcome
            return True
        return False
    shortest(failed.lived, goes_wrong, options.shorten)
    if found is not failed:
        tell(seed, given, found)


def main() -> int:
    signal.signal(signal.SIGTERM, lambda *_: sys.exit(143))  # no server stays behind
    options = arguments()
    if options.list:
        questions = [(f"question {row.number}", row.not_yet) for row in QUESTIONS + (GROUP_QUESTIONS if options.raft else ())]
        for name, not_yet in [(row.name, row.not_yet) for row in acts_of(options.raft, options.durability)] + questions:
            say(f"{name:20} {not_yet}".rstrip())
        return 0
    try:
        flavour(options.flavor).fetch(lambda text: None)
    except CannotBeHad as error:
        say(str(error))
        return error.exit_code
    passed = failed = skipped = 0
    for seed in options.seed or [time.time_ns() // 1_000_000 % 1_000_000]:
        given = circumstances(seed, options.flavor, options.raft, options.durability)
        say(f"seed {seed}: {given}")
        try:
            outcome = live(given, life_of(seed, given, options), options.baton, say, options.seconds, options.all)
        except (SandboxError, BatonError) as error:
            say(f"the fleet does not start: {error}")
            failed += 1
            continue
        passed, skipped = passed + outcome.passed, skipped + outcome.skipped
        if outcome.complaints:
            failed += 1
            tell(seed, given, outcome)
            if len(outcome.lived) > 1 and options.shorten > 0:
                shorten(seed, given, outcome, options)
    say(f"{passed} passed, {failed} failed" + (f", {skipped} skipped" if skipped else ""))
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
