# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Rolling restarts and scheduled switchovers on real servers."""

import contextlib
import os
import re
import sqlite3
import subprocess
import threading

import pymysql
from harness.restarter import Restarter
from sandbox import now, process
from sandbox.flavours import flavour
from sandbox.flavours.base import REPLICATION_USER

from .. import servers
from ..publishing.notifying import Notified
from ..stage import same_everywhere
from .switching import AUTO, Switcher

LIMIT = 300  # seconds for a whole job


class WithJobs:
    """`class X(WithJobs, Switcher)`"""

    hides_writable_start = True

    def configured(self) -> dict:
        if self.hides_writable_start:  # a job refuses a server that is known to start writable
            self.sb.master.sql("SET GLOBAL read_only = 0")
        return super().configured()

    def client(self, code: int, *arguments: str) -> str:
        """All that a command prints, which must end with that exit code."""
        argv = [self.baton.binary, "--api", self.baton.settings["ListenAddress"], "-c", *arguments]
        done = subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def await_job(self, number: int, state: str) -> dict:
        def reached() -> dict | None:
            job = self.baton.get(f"v2/job/{number}")
            self.assertIn(job["state"], (state, "running", "scheduled"), job["text"])
            return job if job["state"] == state else None
        return self.wait(reached, LIMIT, f"job {number} is not {state}")

    def await_no_downtime(self, *but: str) -> None:
        self.wait(lambda: {one["Key"]["Port"] for one in self.baton.get("downtimed")} <= {self.sb.node(name).port for name in but},
                  process.HANG_LIMIT, "a downtime is left")


class Restarting(WithJobs, Switcher):
    nodes, semi_sync = 3, None

    def configured(self) -> dict:
        self.restarter = self.enterContext(Restarter(self.sb))
        self.veto = self.sb.folder / "veto"
        return super().configured() | {"RestartServerProcesses": [f"test ! -e {self.veto}", self.restarter.hook]}

    def test_a_failed_hook_pauses_it_and_it_ends_with_the_way_back(self):
        order = ("rolling-restart", "-i", self.address("n1"), "-d", self.address("n2"), "-switch-back")
        preview = self.client(0, *order, "-dry-run")
        self.assertIn(f"5. switchover from {self.address('n2')} to {self.address('n1')}", preview)
        self.veto.touch()
        with self.sb.writer(rate=50) as writer:
            self.assertIn("exit code 1 (hook 1)", self.client(1, *order, "-confirm", re.search(r"-confirm (\w+)", preview)[1]))
            self.assertIn("job 1 is active", self.client(1, *order))
            self.veto.unlink()
            self.assertIn("Job 1, rolling-restart", self.client(0, "resume-job", "-job", "1"))
        self.assertEqual((sorted(self.restarter.restarted[:2]), self.restarter.restarted[2:]), (["n2", "n3"], ["n1"]))
        self.assert_master("n1")
        self.assertEqual(writer.lost("n1"), [])
        self.assertEqual([servers.waits_for_replicas(node) for node in self.sb.nodes], [self.acknowledging, False, False])
        self.await_no_downtime()

    @same_everywhere
    def test_a_hook_is_killed_at_the_time_limit(self):
        self.baton.restart(RestartServerProcesses=["sleep 600"], RollingRestartTimeoutSeconds=1)
        self.baton.wait_discovered("n1", self.nodes)
        self.assertIn("RestartServerProcesses: ended after 1", self.client(1, "rolling-restart", "-i", self.address("n1")))
        self.client(0, "abort-job", "-job", "1")
        self.await_no_downtime()

    def test_it_yields_to_a_failover(self):
        replaced = threading.Event()
        self.restarter.between = lambda _node: replaced.wait(LIMIT)
        self.addCleanup(replaced.set)
        with self.sb.writer(rate=50) as writer:
            self.baton.api(f"rolling-restart/{self.address('n1')}")
            self.wait(lambda: self.restarter.restarted, LIMIT, "no server is restarted")
            writer.await_ack(self.sb.fault("n1", "kill9"), 60 + process.HANG_LIMIT)  # Baton waits a minute for that replica
        replaced.set()
        self.assertIn("is no longer the master", self.await_job(1, "aborted")["status"])
        restarted, = self.restarter.restarted
        master, = {"n2", "n3"} - {restarted}
        self.assertEqual(writer.lost(master) if self.acknowledging else [], [])
        self.wait(lambda: self.baton.instance(restarted)["IsLastCheckValid"], LIMIT, "the server is not back")
        if self.acknowledging:
            self.assert_master(master)
        else:
            self.client(0, "rejoin", "-i", self.address(restarted))
        self.await_no_downtime("n1")


class RestartedAsSemiSyncMaster(Switcher):
    """The old master starts writable and as a semi-sync master, so its SQL thread waits and holds up the fence."""

    flavors, semi_sync = ("mysql84",), True

    def test_the_fence_leaves_semi_sync_off_on_an_old_master_that_has_rejoined(self):
        old, new, _ = self.sb.nodes
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.baton.stop()
        old.fault("stop")
        old.argv = [*old.argv, "--read-only=0", "--super-read-only=0"]
        old.fault("start")
        new.sql("INSERT INTO test_baton.acknowledged VALUES (1, 0)")
        process.wait_until(lambda: old.sql("SELECT 1 FROM information_schema.PROCESSLIST WHERE STATE LIKE 'Waiting for semi-sync%'"),
                           LIMIT, "its SQL thread does not wait")
        self.baton.start()
        self.wait(lambda: f"the demoted master {old.address} is back: made read-only" in self.baton.log_text(), LIMIT, "it is not fenced")
        self.assertEqual((servers.writeable(old), servers.waits_for_replicas(old)), (False, False))
        new.sql("INSERT INTO test_baton.acknowledged VALUES (2, 0)")
        self.wait(lambda: servers.rows_of(old) == {1, 2}, LIMIT, "it does not apply the master's writes")


class WhileTheHookRuns(WithJobs, Switcher):
    """The hook restarts its server once `may_restart` exists, and fails once `may_fail` does."""

    same_everywhere = True

    def configured(self) -> dict:
        self.restarter = self.enterContext(Restarter(self.sb))
        self.started, self.may_restart, self.may_fail = (self.sb.folder / name for name in ("started", "may-restart", "may-fail"))
        wait_for = f"until [ -e %s ]; do test -d {self.sb.folder} || exit; sleep 0.1; done"
        return super().configured() | {"RestartServerProcesses": [
            f"touch {self.started}; {wait_for % self.may_restart}; {self.restarter.hook}; "
            f"{wait_for % self.may_fail}; echo no good; exit 1"]}

    def start_job(self) -> str:
        """Returns the name of the first server when its hook runs."""
        first = self.baton.api(f"rolling-restart/{self.address('n1')}")["tasks"][0]["server"]
        self.wait(self.started.exists, LIMIT, "the hook does not run")
        return next(node.name for node in self.sb.nodes if node.address == first)

    def test_a_switchover_to_the_server_that_restarts_is_refused(self):
        name = self.start_job()
        self.assertIn("is being restarted by job 1", self.refused(AUTO, "n1", name))
        argv = [self.baton.binary, f"--config={self.baton.config}", "-c", AUTO, "-i", self.address("n1"), "-d", self.address(name)]
        self.baton.kill9()
        done = subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, check=False)
        self.assertIn("is being restarted by job 1", done.stderr)
        self.assert_master("n1")

    def test_a_second_abort_ends_a_hook_that_hangs(self):
        name = self.start_job()
        self.assertIn("will abort after this task", self.client(0, "abort-job", "-job", "1"))
        self.assertIn("without waiting for", self.client(0, "abort-job", "-job", "1"))
        self.await_no_downtime()
        self.assertIn("ended, because the job was aborted", self.baton.log_text())
        self.move(AUTO, "n1", name)
        self.assert_master(name)

    def test_a_hook_that_fails_while_the_backend_is_down_pauses_it(self):
        self.start_job()
        self.may_restart.touch()
        self.wait(lambda: self.restarter.restarted and not list(self.sb.folder.glob("restart-*")), LIMIT, "no server is restarted")
        with contextlib.closing(sqlite3.connect(self.baton.store, timeout=LIMIT)) as backend:
            backend.execute("BEGIN IMMEDIATE")
            self.wait(lambda: "The backend is unavailable" in self.baton.log_text(), LIMIT, "the outage is not noticed")
            self.wait(lambda: self.baton.client.raw("leader-check")[0] != 200, LIMIT, "the lease does not end")
            self.may_fail.touch()
            self.wait(lambda: "Job 1: RestartServerProcesses: exit code 1" in self.baton.log_text(), LIMIT, "the hook does not fail")
        job = self.await_job(1, "paused")
        self.assertEqual(len(self.restarter.restarted), 1)
        self.assertEqual(job["hookOutput"], "no good")


class MasterDiesMeanwhile(WithJobs, Switcher):
    """The replica that is down for its restart is the only one that has acknowledged the last rows."""

    semi_sync, timeouts, flavors = True, "tuned", ("mariadb", "mysql84")

    def configured(self) -> dict:
        self.restarter = self.enterContext(Restarter(self.sb))
        self.started, self.may_restart = self.sb.folder / "started", self.sb.folder / "may-restart"
        return super().configured() | {"RestartServerProcesses": [
            f"touch {self.started}; until [ -e {self.may_restart} ]; do test -d {self.sb.folder} || exit; sleep 0.1; done",
            self.restarter.hook]}

    def test_the_failover_waits_for_that_replica(self):
        is_down, may_start = threading.Event(), threading.Event()
        self.addCleanup(may_start.set)
        self.restarter.between = lambda _node: (is_down.set(), may_start.wait())
        first = self.baton.api(f"rolling-restart/{self.address('n1')}")["tasks"][0]["server"]
        other = next(node for node in self.sb.nodes[1:] if node.address != first)
        self.wait(self.started.exists, LIMIT, "the hook does not run")
        self.sb.master.sql(f"SET sql_log_bin = 0; ALTER USER '{REPLICATION_USER}'@'%' ACCOUNT LOCK")
        other.sql(f"STOP {self.kind.replica_word} IO_THREAD; START {self.kind.replica_word} IO_THREAD")
        with self.sb.writer(rate=100) as writer:
            self.wait(lambda: len(writer.acks()) >= 20, 20, "rows are written")
        self.may_restart.touch()
        self.wait(is_down.is_set, LIMIT, "the replica is not stopped")
        self.assertTrue(writer.lost(other.name))
        self.sb.fault("n1", "kill9")
        self.holds_for(8, lambda: not servers.writeable(other), "the replica without those rows was promoted")
        may_start.set()
        self.baton.wait_recovered("n1", 60)
        self.assertEqual(writer.lost(self.settled().name), [])


class RestartingByStatement(WithJobs, Switcher):
    flavors, begins = ("mysql84",), False

    def test_restart_needs_a_privilege_and_no_hook(self):
        for node in self.sb.nodes:
            node.fault("stop")
            node.argv = ["env", f"MYSQLD_PARENT_PID={os.getpid()}", *node.argv]
            node.fault("start")
        for node in self.sb.nodes[1:]:
            node.sql("STOP REPLICA; START REPLICA")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.begin()
        with Restarter(self.sb, supervises=True) as supervisor:
            order = ("rolling-restart", "-i", self.address("n1"), "-d", self.address("n3"))
            self.assertIn("SHUTDOWN privilege", self.client(1, *order))
            self.assertEqual(self.baton.get("downtimed"), [])
            self.sb.master.sql(re.search("GRANT SHUTDOWN .*", self.client(1, *order, "-dry-run"))[0])
            for name in ("n2", "n3"):
                self.sb.caught_up(name, "n1")
            self.assertIn("cannot read the my.cnf", self.client(0, *order, "-dry-run"))
            self.sb.master.sql("SET PERSIST_ONLY read_only = ON")
            self.assertNotIn("my.cnf", self.client(0, *order))
        self.assertEqual(sorted(supervisor.restarted), ["n1", "n2", "n3"])
        self.assert_master("n3")


class Upgrading(WithJobs, Switcher):
    flavors, semi_sync, begins = ("mysql8020",), True, False

    def test_from_mysql_80_to_84_no_replica_is_older_than_its_source(self):
        newer = flavour("mysql84")
        newer.fetch(lambda _: None)
        own = [*self.kind.server_argv(), "--no-defaults", *self.kind.base_options()]

        def upgrade(node) -> None:
            node.argv = [*newer.server_argv(), "--no-defaults", *newer.base_options(), *node.argv[len(own):]]
            node.flavor = newer.name

        def is_done() -> bool:
            job = self.baton.get("v2/job/1")
            self.assertIn(job["state"], ("running", "done"), job["text"])
            with contextlib.suppress(pymysql.OperationalError):
                self.assertTrue(servers.source_of(self.sb.master) is None or "n1" in restarter.restarted, "8.0 replicates from 8.4")
            return job["state"] == "done"
        with Restarter(self.sb) as restarter, self.sb.writer(rate=50) as writer:
            restarter.between = upgrade
            cloned = self.sb.folder / "cloned"
            self.begin(RestartServerProcesses=[restarter.hook], RejoinOldMaster=True, RebuildOldMasterProcesses=[f"touch {cloned}"])
            self.baton.api(f"rolling-restart/{self.address('n1')}/{self.address('n2').replace(':', '/')}")
            self.wait(is_done, LIMIT, "the upgrade does not end")
        self.assert_master("n2")
        self.assertEqual({node.value("SELECT @@version")[:3] for node in self.sb.nodes}, {"8.4"})
        self.assertEqual(writer.lost("n2"), [])
        self.assertFalse(cloned.exists())
        self.await_no_downtime()


class Scheduling(Notified, WithJobs, Switcher):
    def schedule(self, to: str, *more: str) -> str:
        return self.client(0, AUTO, "-i", self.address("n1"), "-d", self.address(to), *more)

    def test_switchovers_are_cancelled_dropped_and_run_after_a_restart(self):
        self.assertIn("not within the next year", self.client(1, AUTO, "-i", self.address("n1"), "-at", "2020-01-31T02:00"))
        self.assertIn("take -at", self.client(1, "graceful-master-takeover", "-i", self.address("n1"), "-at", "+1h"))
        self.assertIn("scheduled for", self.schedule("n2", "-at", "+1h"))
        began = now()
        self.schedule("n2", "-at", "+20s", "-window", "10s")
        self.baton.api(f"begin-maintenance/{self.address('n2').replace(':', '/')}/ann/disk")
        self.baton.kill9()
        self.baton.start()
        listed = self.client(0, "jobs")
        self.assert_in_time(now() - began, 20, "all that must precede the job's time")
        self.assertEqual(listed.count("scheduled for"), 2)
        self.assertIn("aborted", self.client(0, "cancel-job", "-job", "1"))
        self.assertIn("in maintenance", self.told("job.ended", job=2, state="dropped")["data"]["reason"])
        self.assert_master("n1")

        self.baton.api(f"end-maintenance/{self.address('n2').replace(':', '/')}")
        self.schedule("n3", "-at", "+3s")
        self.baton.restart()
        self.told("job.ended", job=3, state="done")
        self.assert_master("n3")

    @same_everywhere
    def test_a_switchover_is_dropped_if_the_master_was_replaced_before(self):
        began = now()
        self.client(0, AUTO, "-i", self.address("n1"), "-at", "+15s")
        self.move(AUTO, "n1", "n2")
        self.assert_in_time(now() - began, 15, "all that must precede the job's time")
        self.await_job(1, "dropped")
        self.assertIn("has replaced", self.told("job.ended", job=1, state="dropped")["data"]["reason"])
        self.assert_master("n2")
