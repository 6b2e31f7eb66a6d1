# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m year.inmemory [--seed N] [--acts N] [--nodes N] --tests BINARY`: random lives of fleets whose servers are in memory.

Each seed is a fleet and four lives of 50 acts: on MySQL and on MariaDB, without a durability policy and with one. It runs in the same way
every time. Exit code 0 when all was well after each act, 1 when not. The last line counts the lives.
"""

import argparse
import os
import subprocess
import sys
import tempfile
import time
from concurrent.futures import ThreadPoolExecutor

ACTS = 50  # of each life
LIVES = 4  # of each seed
QUICK = "/dev/shm"  # for the backends of all these Batons


def lived(seed: int, options: argparse.Namespace) -> list[str]:
    """What the process says of its lives, in Qt Test's words."""
    given = {"BATON_TEST_CLASS": "TstLivesInMemory", "BATON_LIFE_SEED": str(seed), "BATON_LIVES": "1", "BATON_ACTS": str(ACTS),
             "BATON_LIFE_NODES": str(options.nodes), "BATON_LIFE_WITH": options.groups, "BATON_LIFE_FIND": options.find,
             "QT_QPA_PLATFORM": "offscreen", "TMPDIR": QUICK if os.path.isdir(QUICK) else tempfile.gettempdir()}
    given["QTEST_FUNCTION_TIMEOUT"] = str(3600 * 1000)  # the search for the shortest list can exceed Qt Test's five minutes
    done = subprocess.run([options.tests, "allIsWellAfterEachAct", "allIsWellUnderAPolicy"], env=os.environ | given, capture_output=True, text=True, check=False)
    if done.returncode < 0:
        return [f"FAIL!  : the process ended with signal {-done.returncode}, seed {seed}: {done.stderr[-2000:]}"]
    return done.stdout.splitlines()


def violations(lines: list[str]) -> list[str]:
    """Each with all its lines."""
    found: list[str] = []
    goes_on = False
    for line in lines:
        if line.startswith("FAIL!"):
            found.append(line)
        elif goes_on := goes_on and not line.startswith(("PASS", "Totals", "steps: ")):
            found[-1] += f"\n  {line}"
        goes_on = goes_on or line.startswith("FAIL!")
    return found


def main() -> int:
    parser = argparse.ArgumentParser(prog="./dev year --in-memory", description=__doc__, formatter_class=argparse.RawDescriptionHelpFormatter)
    parser.add_argument("--in-memory", action="store_true", help=argparse.SUPPRESS)
    parser.add_argument("--seed", type=int, default=time.time_ns() // 1_000_000 % 1_000_000, help="the first one (default: drawn)")
    parser.add_argument("--acts", type=int, default=10_000, help="of all lives together (default: %(default)s)")
    parser.add_argument("--nodes", type=int, choices=(1, 2, 3), default=0,
                        help="one Baton, two on one backend, or three with raft (default: some lives of each)")
    parser.add_argument("--raft", action="store_const", dest="nodes", const=3, help="the same as --nodes 3")
    parser.add_argument("--with", dest="groups", default="", metavar="GROUP,...", help="the groups of acts and laws (default: restarts,late,power,dba)")
    parser.add_argument("--find", default="", metavar="PATTERN",
                        help="stop at the first violation whose `STEP: MESSAGE` matches this regular expression, and report no other")
    parser.add_argument("--tests", required=True, help=argparse.SUPPRESS)
    options = parser.parse_args()
    seeds = range(options.seed, options.seed + -(-options.acts // (LIVES * ACTS)))
    print(f"seeds {seeds.start} to {seeds.stop - 1}, {len(seeds) * LIVES * ACTS} acts", flush=True)
    began = time.monotonic()
    passed = failed = acts = 0
    with ThreadPoolExecutor(os.cpu_count()) as pool:
        for lines in pool.map(lambda seed: lived(seed, options), seeds):
            wrong = violations(lines)
            passed, failed = passed + sum(line.startswith("PASS") and "seed" in line for line in lines), failed + len(wrong)
            acts += sum(int(line.split()[1]) for line in lines if line.startswith("steps: "))
            for one in wrong:
                print(one, flush=True)
            if wrong and options.find:
                pool.shutdown(cancel_futures=True)
                break
    took = time.monotonic() - began
    print(f"{acts} acts in {took:.0f} s, {acts / took * 3600:.0f} an hour")
    print(f"{passed} passed, {failed} failed")
    return 1 if failed or not passed else 0


if __name__ == "__main__":
    sys.exit(main())
