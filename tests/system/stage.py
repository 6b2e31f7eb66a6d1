# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What every scenario has: a sandbox, a Baton that has discovered it, and ways to say what must hold."""

import argparse
import contextlib
import itertools
import os
import pathlib
import sqlite3
import subprocess
import threading
import time
import unittest

from harness import ApiError, Baton, smalldisk
from sandbox import Sandbox, TooLate, process
from sandbox.flavours import FLAVOURS, flavour

from . import servers
from .ending import Ending

OPTIONS = argparse.Namespace(flavor="mariadb", baton=None, previous=None, missing={})  # missing: stores and proxies that cannot be had
# MySQL 5.6 has no named channels, speaks TLS 1.0, and with GTID its replicas always log.
NOT_OLD = tuple(name for name in FLAVOURS if name != "mysql56")
# Commands that also read what the service's background jobs have stored.
READING_JOB_RESULTS = ("explain", "readiness", "replication-analysis")
ANALYSIS_ROUNDS_PER_SECOND = 4
_numbers, _lock = itertools.count(1), threading.Lock()


def sandbox_name() -> str:
    with _lock:
        return f"sys-{os.getpid()}-{next(_numbers)}"


def same_everywhere(test):
    """Marks a test as `Scenario.same_everywhere` does a class."""
    test.same_everywhere = True
    return test


def only_when_named(test):
    """Marks a test that is too slow for a lane: it runs when `-k` names it."""
    test.only_when_named = True
    return test


class Refused(AssertionError):
    """A command that was to succeed said no, and why."""


class Scenario(unittest.TestCase):
    """Each test starts with a sandbox `self.sb` and a `self.baton` that knows all of its servers."""

    nodes = 4
    shape = "star"
    semi_sync = False  # None: where the flavour has it
    netns = False
    gtid = True
    timeouts = "shipped"  # "tuned": replicas try again every second
    settings: dict = {}
    options: tuple[str, ...] = ()  # more of every server's
    bind: str | None = None  # an address to listen on, instead of 127.0.0.1
    flavor: str | None = None  # None: the one of the lane
    flavors: tuple[str, ...] = ()  # the lanes it belongs to; empty: every one
    same_everywhere = False  # does not depend on the kind of server: runs on MariaDB only, unless all are wanted
    begins = True  # whether Baton is started before the test
    waits_for_store = True  # whether a command first waits until the service has stored its observations
    ends_otherwise = ""  # why there is no fleet that works when a test has passed; a test may set it for itself

    def run(self, result=None):
        self._result = result or self.defaultTestResult()
        self._remarks_before = self._remarks()
        return super().run(self._result)

    def _remarks(self) -> int:
        return len(self._result.failures) + len(self._result.errors) + len(self._result.skipped)

    def setUp(self) -> None:
        self.kind = flavour(self.flavor or OPTIONS.flavor)
        self.acknowledging = self.kind.semi_sync if self.semi_sync is None else self.semi_sync
        self.feed = None
        self.sb = Sandbox.up(sandbox_name(), flavor=self.kind.name, nodes=self.nodes, shape=self.shape,
                             semi_sync=self.acknowledging, netns=self.netns, gtid=self.gtid, timeouts=self.timeouts, bind=self.bind,
                             options=self.options,
                             baton=OPTIONS.baton)
        self.addCleanup(self.sb.down)
        self.baton = Baton(self.sb, OPTIONS.baton, self.configured())
        self.addCleanup(self.baton.stop_surely)
        if self.begins:
            self.begin()

    def tearDown(self) -> None:
        """A test that was broken off leaves the faults that it had made, so only one that has passed is asked how it ends."""
        if self._remarks() == self._remarks_before and not self.ends_otherwise:
            Ending(self.sb, self.baton).assert_well()

    def configured(self) -> dict:
        """Settings beside those every Baton of the harness has."""
        return dict(self.settings)

    def begin(self, **overrides) -> None:
        """Starts Baton, tells it of n1, and waits until it knows all servers; records its feed from then on."""
        self.baton.start(**overrides)
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", self.nodes)
        self.follow()

    def follow(self) -> None:
        """Begins a new record of Baton's feed, `self.feed`."""
        self.feed = self.baton.feed()
        self.addCleanup(self.feed.close)
        self.feed.wait(lambda message: True, process.HANG_LIMIT)

    def small_disk(self, megabytes: int) -> pathlib.Path:
        """A file system of its own in the sandbox's folder, to be filled."""
        try:
            return self.enterContext(smalldisk.mounted(pathlib.Path(self.sb.folder) / "small", megabytes))
        except smalldisk.CannotMount as error:
            raise unittest.SkipTest(str(error)) from error

    def evidence(self) -> str:
        """What helps to understand a failure; asked before anything is taken away."""
        parts = []
        with contextlib.suppress(AttributeError):
            parts += ["Baton's log:", process.tail(self.baton.log, 60)]
            with contextlib.suppress(Exception):
                parts += [f"plan of {one['UID']}: {self.fates(one['UID'])}" for one in self.baton.recoveries()[:3]]
            with contextlib.suppress(Exception):
                parts += [f"finding: {one['codes']}: {one['evidence']}" for one in self.baton.findings()]
            for node in self.sb.nodes:
                with contextlib.suppress(Exception):
                    parts.append(servers.describe(node))
        return "\n".join(parts)

    def fates(self, uid: str) -> list[tuple]:
        """What a recovery's plan says of each replica."""
        plan = self.baton.dossier(uid)["plan"]
        return [(one["key"]["port"], one["fate"], one["missing"], one["why"]) for one in plan["replicas"]]

    # ---- asking ------------------------------------------------------------------------------------
    def command(self, *arguments: str) -> str:
        """What a command prints, run on the same store while the service runs. It sees all that the API has shown so far."""
        return self.said(0, *arguments).stdout

    def run_commands_at_once(self) -> None:
        """Waits for the store one last time. For tests of commands that must be right while the store is behind."""
        self.baton.wait_stored()
        self.waits_for_store = False

    def wait_printed(self, words: str, *arguments: str) -> None:
        """Waits until a command prints these words; until then it may end with any exit code."""
        self.wait(lambda: words in self.said(None, *arguments).stdout, process.HANG_LIMIT, f"{arguments} print: {words}")

    def said(self, code: int | None, *arguments: str) -> subprocess.CompletedProcess:
        """The same with all that it says, where it ends with that exit code; None: with any."""
        if self.waits_for_store and self.baton.alive:
            self.baton.wait_stored()
            if arguments[0] in READING_JOB_RESULTS:
                self.baton.wait_rounds("jobs", 2)
        argv = self.sb.argv_in("ctl", [self.baton.binary, f"--config={self.baton.config}", "-c", *arguments])
        done = subprocess.run(argv, capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False)
        if code == 0 and done.returncode:
            raise Refused(f"{' '.join(arguments)}: {done.stderr}")
        if code is not None:
            self.assertEqual(done.returncode, code, f"{arguments}: {done.stderr}")
        return done

    def store(self, sql: str, *values) -> list[tuple]:
        """Runs SQL on Baton's store, as an operator might."""
        with contextlib.closing(sqlite3.connect(self.baton.store, timeout=10)) as connection, connection:
            return connection.execute(sql, values).fetchall()

    def log_lines(self, uid: str) -> list[str]:
        """The lines a recovery has logged so far, oldest first."""
        return [line["Message"] for line in reversed(self.baton.get(f"audit-recovery-steps/{uid}"))]

    def findings_of(self, server: str) -> list[dict]:
        """Every finding about a server that the feed has told so far."""
        host, port = self.sb.node(server).address.rsplit(":", 1)
        key = {"Hostname": host, "Port": int(port)}
        told = [message["finding"] for _, message in self.feed.all()
                if message.get("kind") in ("finding-opened", "finding-changed")]
        return [one for one in told if one["analysis"]["AnalyzedInstanceKey"] == key]

    def wait(self, condition, seconds: float, what: str):
        return self.baton.wait_for(condition, seconds, what)

    @staticmethod
    def assert_in_time(took: float, most: float, what: str) -> None:
        """What took longer is late, since a busy machine can be the reason."""
        if took > most:
            raise TooLate(f"{what} took {took:.1f} s, not {most:g} s at most")

    def wait_finding(self, server: str, condition, what: str, seconds: float = 15) -> dict:
        """Waits for a finding about the server, as the API says it now, that satisfies the condition."""
        def found():
            with contextlib.suppress(ApiError):
                one = self.baton.finding(server)
                return one if one and condition(one) else None
        return self.wait(found, seconds, f"no finding about {server}: {what}")

    # ---- what must hold ----------------------------------------------------------------------------
    def settled(self, seconds: float = 20, lost: tuple[str, ...] = ()):
        """Waits until one running server is writeable and all other running ones, but for `lost`, replicate from it.

        Then no server may have errant GTIDs, and no plan may be open. Returns the master.
        """
        master = self.wait(lambda: servers.one_master(self.sb.nodes, lost), seconds,
                           "there is not one master with everybody else below it")
        self.assertEqual({name: gtids for name, gtids in self.sb.errant(master.name).items() if name not in lost}, {})
        self.wait(lambda: not self.open_plans(), 10, "a plan is left open")
        return master

    def open_plans(self) -> list[tuple]:
        return self.store("SELECT recovery_uid, json FROM baton_plan WHERE state = 'open'")

    def assert_no_failover(self) -> None:
        """Nothing was recovered, n1 is the only writeable server and the others replicate from it (or try to)."""
        self.assertEqual(self.baton.recoveries(), [], "Baton failed over")
        for node in self.sb.nodes:
            if node.state == "running":
                self.assertEqual(servers.writeable(node), node.name == "n1", f"{node.name} may not have changed")
        self.assertEqual(self.open_plans(), [])

    def assert_explained(self, server: str = "n1") -> None:
        """Every finding about the server so far had a closed gate, with a reason."""
        for finding in self.findings_of(server):
            gate = finding["evidence"]["gate"]
            self.assertNotEqual(gate["gate"], "open", finding)
            self.assertTrue(gate["why"], finding)

    def holds_for(self, seconds: float, condition, what: str) -> None:
        """Checks that the condition holds while Baton does that many seconds' worth of analysis rounds.

        A Baton that is short of CPU therefore cannot pass by not having acted yet. It never takes less than `seconds`.
        """
        earliest = time.monotonic() + seconds
        wanted = self.baton.rounds("analysis") + seconds * ANALYSIS_ROUNDS_PER_SECOND

        def is_over() -> bool:
            over = time.monotonic() >= earliest and self.baton.rounds("analysis") >= wanted
            self.assertTrue(condition(), what)
            return over
        process.wait_until(is_over, seconds + process.HANG_LIMIT, "the analysis loop is stalled", pause=0.1)
