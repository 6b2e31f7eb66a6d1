# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Draws faults in the code that decides or acts, and shows which of them no unit test notices.

A fault makes the condition of an `if` never true or always true, or leaves out a call whose result is not used.
"""

import argparse
import json
import os
import random
import sys
from collections import Counter
from concurrent.futures import ThreadPoolExecutor
from dataclasses import asdict

from mutation import trials
from mutation.faults import Fault
from mutation.sources import AREAS, COPY, area_of, lines_changed_since, update_copy

CANDIDATES = COPY / "candidates.json"  # as they were before the build, during which the sources may change


def parse() -> argparse.Namespace:
    parser = argparse.ArgumentParser(prog="./dev mutate", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("where", nargs="*", help=f"an area ({', '.join(AREAS)}), a part of a path, or a fault's number")
    parser.add_argument("--seed", type=int, default=random.randrange(1_000_000), help="default: drawn")
    parser.add_argument("--count", type=int, default=100, help="how many faults to draw; 0 takes all (default: %(default)s)")
    parser.add_argument("--since", metavar="COMMIT", help="only faults in lines that have changed since then")
    parser.add_argument("--seconds", type=float, default=60, help="of tests for each fault; 0 only lists those that no test reaches")
    parser.add_argument("--module", action="append", choices=trials.MODULES, help="only the tests of this module; repeat for more")
    parser.add_argument("--jobs", type=int, default=os.cpu_count())
    parser.add_argument("--targets", action="store_true", help=argparse.SUPPRESS)
    options = parser.parse_args()
    options.module = options.module or trials.MODULES
    return options


def is_named(fault: Fault, word: str) -> bool:
    return area_of(fault.path) == word if word in AREAS else word in fault.path or word == str(fault.number)


def drawn(faults: list[Fault], seed: int, count: int) -> list[Fault]:
    """In the order of the sources."""
    chosen = set(random.Random(seed).sample(faults, min(count or len(faults), len(faults))))
    return [fault for fault in faults if fault in chosen]


def chosen_faults(options: argparse.Namespace) -> list[Fault]:
    """Also updates the copy."""
    faults = [fault for fault in update_copy() if not options.where or any(is_named(fault, word) for word in options.where)]
    if options.since:
        changed = {path: lines_changed_since(options.since, path) for path in {fault.path for fault in faults}}
        faults = [fault for fault in faults if fault.line in changed[fault.path]]
    if not faults:
        sys.exit(f"There is no fault in {', '.join(options.where) or 'the changed lines'}; see ./dev mutate --help.")
    return faults


def main() -> int:
    options = parse()
    if options.targets:
        CANDIDATES.write_text(json.dumps([asdict(fault) for fault in chosen_faults(options)]))
        print("baton", *(f"tst_unit_{module}" for module in options.module))
        return 0
    candidates = [Fault(**fields) for fields in json.loads(CANDIDATES.read_text())]
    faults = drawn(candidates, options.seed, options.count)
    print(f"seed {options.seed}: {len(faults)} of {len(candidates)} faults", flush=True)
    reaching = trials.tests_by_fault(options.module, options.jobs)
    noticed: Counter[str | None] = Counter()
    with ThreadPoolExecutor(options.jobs) as pool:
        results = pool.map(lambda fault: trials.first_to_notice(fault, reaching.get(fault.number, []), options.seconds), faults)
        for fault, test in zip(faults, results, strict=True):
            noticed[area_of(fault.path)] += test is not None
            if test:
                print(f"noticed      {fault} by {test}", flush=True)
            elif fault.number not in reaching:
                print(f"NOT REACHED  {fault}", flush=True)
            elif options.seconds:
                print(f"SURVIVED     {fault}", flush=True)
    if options.seconds:
        for area, count in Counter(area_of(fault.path) for fault in faults).items():
            print(f"{area}: {noticed[area]} of {count}")
        print(f"{noticed.total()} of {len(faults)} faults were noticed")
    return 0


if __name__ == "__main__":
    sys.exit(main())
