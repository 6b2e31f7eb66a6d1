# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m system --flavor FLAVOR | --chaos | --publishing  --baton BIN  [-k NAME]… [--jobs N]`: scenarios on real servers.

Exit code 0 when none failed, 1 otherwise, 69 when the flavour cannot be had. The last line counts.
"""

import argparse
import concurrent.futures
import importlib
import os
import pathlib
import re
import signal
import subprocess
import sys
import threading
import time
import traceback
import typing
import unittest

from harness import ApiError, ways
from harness.proxies import HaProxy
from harness.proxysql import real_program
from sandbox import CannotBeHad, SandboxError, TooLate
from sandbox.flavours import FLAVOURS, USUAL, flavour
from sandbox.programs import PROGRAMS, version

from . import core, keptlogs, stage
from .failover import fleet
from .network import chaos
from .publishing import pointing

LANE = ("judging", "discovery", "asking", "logs", "inventory", "killing", "hanging", "choosing", "hooks", "sampling", "crashing", "gates", "mistaking",
        "splitbrain", "serversettings", "membership", "doctor",
        "marking", "naming", "joining", "backing", "restoring", "refusing", "perishing", "sharing", "electing", "regrouping", "protecting",
        "initializing", "quickstart", "comparing", "allclear", "migrating", "deploying", "enduring", "unfit", "clustered",
        "matching", "channels", "seeding", "adding",
        "filling", "encrypting", "crowding", "semisync", "suspecting",
        "testifying", "living", "starving", "trusting", "fencing", "moving", "switching", "forcing", "returning", "feeding", "salvaging", "relaying", "mending", "choking", "closing", "tending", "rehearsing",
        "watching", "notifying", "restarting", "pausing", "accounts", "histories", "saving", "addresses", "policies", "semisyncfacts",
        "blocking", "resetting", "values", "cutover", "enforcing", "verbs", "verdicts", "quietlog", "logins", "draining", "cloning",
        "powerfailures", "laterequests", "members", "plannedwork", "lockedout", "delayed")
CHAOS = ("chaos", "parting", "splitting", "pointing", "durability", "repairing")
PUBLISHING = ("finding", "findingguarded", "routing", "holding", "monitoring", "reading", "rolling", "paging", "wrongroutes", "proxyfaults",
              "drilling", "sites", "patching", "farapart", "formerleaders")
PUBLISHING_SLOWLY = ("findingslowly",)
# Those with many rounds, or in which speed matters: on MariaDB they run with the service as it is, all others under a sanitizer.
SWIFT = ("choosing", "crashing", "mistaking", "moving", "switching", "forcing")
# Those in which the kind of server matters, for lanes that do not run all of LANE.
_BY_SERVER = ("discovery", "asking", "logs", "inventory", "killing", "hanging", "choosing", "mistaking", "living", "trusting", "moving",
              "matching", "channels",
              "splitbrain", "serversettings", "membership", "doctor",
              "switching", "forcing", "returning", "feeding", "salvaging", "relaying", "mending", "choking", "closing", "tending", "rehearsing",
              "histories", "allclear", "policies", "semisyncfacts", "draining", "cloning")
# These test the order of steps more than the statements, so MySQL 8.4 stands for 9.7.
_AS_ON_84 = ("asking", "choking", "closing", "draining", "forcing", "histories", "relaying", "splitbrain")
SHORTER = {"mariadb": ("killing", "hanging", "allclear", *SWIFT),
           # To Baton it differs from MariaDB 10.11 only in how a hung receiver is stopped.
           "mariadb118": ("discovery", "inventory", "killing", "hanging", "mistaking", "semisync", "trusting", "moving", "switching", "returning",
                          "salvaging", "choking", "tending", "serversettings", "allclear", "lockedout"),
           "mariadb105": ("discovery", "inventory", "killing", "hanging", "semisync", "moving", "switching", "returning", "tending",
                          "allclear", "policies", "enforcing"),
           "mysql97": (*(name for name in _BY_SERVER if name not in _AS_ON_84),
                       "naming", "joining", "backing", "semisync", "encrypting", "fencing", "enduring", "accounts"),
           "mysql84": (*_BY_SERVER, "clustered", "initializing", "quickstart", "restarting", "adding", "saving", "addresses",
                       "durability", "blocking", "resetting", "values", "cutover", "enforcing", "verbs", "verdicts", "quietlog", "logins",
                       "powerfailures", "laterequests", "members", "plannedwork", "lockedout", "delayed"),
           "mysql80": _BY_SERVER,
           # Its words are what differs.
           "mysql8020": ("discovery", "asking", "logs", "inventory", "killing", "hanging", "trusting", "moving", "switching", "returning",
                         "relaying", "mending", "tending", "matching", "serversettings", "restarting"),
           "mysql57": ("discovery", "doctor", "killing", "hanging", "switching", "tending", "allclear"),
           "mysql56": _BY_SERVER}


# In what Baton says when it refuses a change because a server, a store, a session or another change is slow, or raft nodes elect anew.
_SLOW = re.compile(r"not (answer|respond)|in time|is in use|try again|timed out|still under way|raft leader|raft quorum|raft nodes"
                   r"|no response within|no member accepts|connection loss|operation timeout")


def is_late(error: BaseException) -> bool:
    """Whether a machine that others keep busy can be the whole reason."""
    refused = isinstance(error, (ApiError, stage.Refused)) and _SLOW.search(str(error))
    return bool(refused) or isinstance(error, (TooLate, TimeoutError, subprocess.TimeoutExpired))


class Report(unittest.TestResult):
    """Says each result when it is there; several tests may run at once, each with a report of its own."""

    lock = threading.Lock()

    def __init__(self) -> None:
        super().__init__()
        self.wrong: list[bool] = []  # of each failure: whether something was wrong, and not only late
        self.reason = ""  # of the first failure

    @property
    def only_late(self) -> bool:
        return bool(self.wrong) and not any(self.wrong)

    def startTest(self, test) -> None:
        super().startTest(test)
        self._began = time.monotonic()
        self._said = False

    def _say(self, test, word: str, text: str = "") -> None:
        took = time.monotonic() - self._began
        with Report.lock:
            print(f"{word:7} {sentence(test)} ({took:.1f} s){text}", flush=True)
        self._said = True

    def addSuccess(self, test) -> None:
        super().addSuccess(test)
        self._say(test, "ok")

    def addSkip(self, test, reason) -> None:
        super().addSkip(test, reason)
        self._say(test, "skipped", f": {reason}")

    def addFailure(self, test, err) -> None:
        super().addFailure(test, err)
        self._wrong(test, err)

    def addError(self, test, err) -> None:
        super().addError(test, err)
        self._wrong(test, err)

    def addSubTest(self, test, subtest, err) -> None:
        super().addSubTest(test, subtest, err)
        if err is not None:
            self._wrong(test, err, str(subtest.params))

    def _wrong(self, test, err, more: str = "") -> None:
        self.wrong.append(not is_late(err[1]))
        reason = f"{type(err[1]).__name__}: {next(iter(str(err[1]).splitlines()), '')}"[:300]
        evidence = test.evidence() if isinstance(test, stage.Scenario) else ""
        text = f": {reason}{f' {more}' if more else ''}\n{''.join(traceback.format_exception(*err))}{evidence}"
        kept = keptlogs.keep(test, sentence(test) + text)
        earlier = len(list(kept.parents[1].iterdir())) - 1
        logs = f"logs: {kept}" + (f"; it has failed or been late before ({earlier}x): investigate it" if earlier else "")
        self.reason = self.reason or f"{reason} ({logs})"
        self._say(test, "FAILED", f"{text}\n{logs}")


def sentence(test) -> str:
    """`Killing: a killed master is replaced`, from the names of class and method."""
    name = getattr(test, "_testMethodName", str(test)).removeprefix("test_").replace("_", " ")
    return f"{type(test).__name__}: {name}"


def is_same_everywhere(test) -> bool:
    return test.same_everywhere or hasattr(getattr(test, test._testMethodName), "same_everywhere")


def module_named(name: str):
    """Imports a scenario module from whichever subdirectory has it."""
    here = pathlib.Path(__file__).parent
    (file,) = here.rglob(f"{name}.py")
    return importlib.import_module("." + ".".join(file.relative_to(here).with_suffix("").parts), __package__)


def tests_of(modules: tuple[str, ...], wanted: list[str], whole: bool) -> list[unittest.TestCase]:
    found = []
    for name in modules:
        loaded = unittest.defaultTestLoader.loadTestsFromModule(module_named(name))
        found += [test for group in loaded for test in group]
    flavor = stage.OPTIONS.flavor
    wanted_here = [test for test in found if flavor in (test.flavors or FLAVOURS)
                   and (whole or flavor == "mariadb" or not is_same_everywhere(test))]
    if not wanted:
        return [test for test in wanted_here if not hasattr(getattr(test, test._testMethodName), "only_when_named")]
    return [test for test in wanted_here if any(word in test.id() or word in sentence(test) for word in wanted)]


class Counts(typing.NamedTuple):
    passed: int
    late: int  # passed only when repeated
    failed: int
    skipped: int


def exit_on_signals() -> None:
    """Lets the running scenarios clean up, as after Ctrl-C. A Baton that is left behind would probe the servers of the next run."""
    for number in (signal.SIGTERM, signal.SIGHUP):
        if signal.getsignal(number) is signal.SIG_DFL:  # nohup ignores SIGHUP
            signal.signal(number, lambda received, _: sys.exit(128 + received))


def run(tests: list[unittest.TestCase], jobs: int) -> Counts:
    """Runs them, the long ones of a module beside the others."""
    exit_on_signals()
    reports = [Report() for _ in tests]
    # Long tests that mostly wait begin first, so that they do not delay the end.
    order = sorted(range(len(tests)), key=lambda index: -getattr(tests[index], "lasts", 0))
    with concurrent.futures.ThreadPoolExecutor(jobs) as pool:
        list(pool.map(lambda index: tests[index].run(reports[index]), order))
    late = 0
    for index, test in enumerate(tests):
        if reports[index].only_late:
            reason = reports[index].reason
            print(f"repeated, alone: {sentence(test)}", flush=True)
            reports[index] = Report()
            # In the main thread, unittest would take the exit after a signal for an error of the test.
            with concurrent.futures.ThreadPoolExecutor(1) as pool:
                pool.submit(test.run, reports[index]).result()
            if reports[index].wasSuccessful() and not reports[index].skipped:
                late += 1
                print(f"passed only alone: {sentence(test)}: {reason}", flush=True)
    failed = sum(not report.wasSuccessful() for report in reports)
    skipped = sum(bool(report.skipped) and report.wasSuccessful() for report in reports)
    return Counts(len(tests) - late - failed - skipped, late, failed, skipped)


def run_upgrades(programs: list[str], names: list[str], jobs: int) -> Counts:
    """Runs the upgrade tests that apply to the version of each earlier program."""
    counts = []
    for program in programs:
        stage.OPTIONS.previous = program
        release = subprocess.run([program, "--version"], capture_output=True, text=True, check=True).stdout.split()[0]
        counts.append(run([test for test in tests_of(("upgrading",), names, True) if release in test.releases], jobs))
    return Counts(*map(sum, zip(*counts, strict=True)))


def conclude(counts: Counts) -> int:
    """Prints a lane's last lines; returns its exit code."""
    if counts.late:
        print(f"{counts.late} late, counted neither as passed nor as failed")
    print(f"{counts.passed} passed, {counts.failed} failed" + (f", {counts.skipped} skipped" if counts.skipped else ""))
    return 1 if counts.failed or not any(counts) else 0


def available(name: str) -> None:
    if not flavour(name).installed():
        flavour(name).fetch(lambda text: print(text, flush=True))


def run_with_programs(tests: list[unittest.TestCase], wanted: list[str], jobs: int) -> Counts:
    """Runs them with these stores and proxies. One that cannot be had counts as skipped, and the scenarios run with the others."""
    missing = ways.fetch_all(lambda text: print(text, flush=True), wanted)
    for name, why in missing.items():
        print(f"skipped publishing in {name}: {why}", flush=True)
    print(f"ProxySQL: {real_program() or 'the stand-in, because the PATH has no proxysql'}", flush=True)
    stage.OPTIONS.missing = missing | {name: "not wanted" for name in PROGRAMS if name not in wanted}
    counts = run(tests, jobs)
    return counts._replace(skipped=counts.skipped + len(missing))


def run_publishing(names: list[str], everything: bool, jobs: int) -> Counts:
    """The scenarios that need HAProxy run a second time, with Debian's newest."""
    modules = PUBLISHING + (PUBLISHING_SLOWLY if everything else ())
    counts = run_with_programs(tests_of(modules, names, everything), list(PROGRAMS), jobs)
    again = [test for test in tests_of(modules, names, everything) if "haproxy" in getattr(test, "needs", ())]
    if not again or "haproxy-sid" in stage.OPTIONS.missing:
        return counts
    HaProxy.program = "haproxy-sid"
    print(f"again with {version(HaProxy.program)}", flush=True)
    return Counts(*map(sum, zip(counts, run(again, jobs), strict=True)))


def main() -> int:
    parser = argparse.ArgumentParser(prog="system", description=__doc__)
    parser.add_argument("--flavor", choices=sorted(FLAVOURS), default="mariadb")
    parser.add_argument("--core", action="store_true", help="only the scenarios of ./dev test")
    parser.add_argument("--chaos", action="store_true", help="what needs network namespaces (root)")
    parser.add_argument("--long", action="store_true", help="with --chaos: each scenario on all servers")
    parser.add_argument("--fleet", action="store_true", help="the table of untidy replicas (a spread of it; --whole: all)")
    parser.add_argument("--publishing", action="store_true", help="masters in real stores and proxies (--whole: the slow ones, too)")
    parser.add_argument("--previous", metavar="BIN", nargs="+", help="only the upgrade of a raft group, from each of these earlier Batons")
    parser.add_argument("--baton", default=os.environ.get("BATON_BIN"))
    parser.add_argument("-k", dest="names", action="append", default=[], metavar="NAME")
    parser.add_argument("--whole", action="store_true", help="every scenario, where a flavour runs fewer")
    parser.add_argument("--sanitized", action="store_true", help="every scenario that needs no swift service")
    parser.add_argument("--jobs", type=int, default=2, help="how many scenarios run at once")
    options = parser.parse_args()
    if options.core and options.names:
        parser.error("-k chooses among all scenarios: leave out --core")
    if not options.baton:
        parser.error("which Baton? Give --baton, or set BATON_BIN")
    stage.OPTIONS.flavor, stage.OPTIONS.baton = options.flavor, options.baton
    try:
        for name in (USUAL if options.long else ("mariadb", "mysql97")) if options.chaos else (options.flavor,):
            available(name)
    except CannotBeHad as error:
        print(f"{error}")
        return error.exit_code
    except SandboxError as error:
        print(f"{error}\n0 passed, 1 failed")
        return 1
    everything = options.whole or bool(options.names)
    if options.previous:
        return conclude(run_upgrades(options.previous, options.names, options.jobs))
    if options.publishing:
        return conclude(run_publishing(options.names, everything, options.jobs))
    if options.core:
        names, proxies = (core.ON_MARIADB, ["haproxy"]) if options.flavor == "mariadb" else ((), [])
        tests = core.chosen(tests_of(LANE + PUBLISHING, [], True), core.ON_EVERY_SERVER + names)
        return conclude(run_with_programs(tests, proxies, options.jobs))
    modules = CHAOS if options.chaos else LANE if everything else SHORTER.get(options.flavor, LANE)
    if options.sanitized:
        modules = tuple(name for name in LANE if name not in SWIFT)
    if options.fleet:
        tests = [test for test in fleet.cells(options.whole, options.flavor)
                 if not options.names or any(word in sentence(test) for word in options.names)]
    else:
        tests = tests_of(modules, options.names, everything)
    if options.chaos:
        tests += [test for test in chaos.cells(options.long) + pointing.cells(options.long)
                  if not options.names or any(word in sentence(test) for word in options.names)]
    counts = run(tests, options.jobs)
    if chaos.Chaos.results:
        print(f"\n{chaos.table()}\n")
    if pointing.Pointing.results:
        print(f"\n{pointing.table()}\n")
    return conclude(counts)


if __name__ == "__main__":
    sys.exit(main())
