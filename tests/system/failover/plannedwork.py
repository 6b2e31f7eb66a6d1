# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planned work never keeps a dead master from being replaced. BATON_WORK_ROUNDS is the number of deaths, from BATON_WORK_SEED on."""

import concurrent.futures
import contextlib
import os
import random
import subprocess
import threading
import time

import pymysql

from harness import ApiError, BatonError
from harness.restarter import Restarter
from sandbox import TooLate, process
from sandbox.writer import Writer

from .. import servers
from ..switchover import switching
from . import policies

# About how many seconds each kind takes on MariaDB and on MySQL. That spreads the deaths over the work.
DURATIONS = {"switchover": (0.3, 1.5), "move_down": (0.3, 1), "move_up": (0.3, 1), "drain": (3, 3), "drain_master": (4, 5),
             "undrain": (4, 6), "rejoin": (3, 5), "rebuild": (5, 8), "rolling_restart": (25, 40), "comeback": (2, 4),
             "failed_sql_thread": (6, 6)}


class AtWork(policies.Managed):
    """`before_KIND` makes the cluster ready for the work, and `KIND` does it."""

    flavors, starts_with_replica_side = ("mariadb", "mysql84"), False

    def configured(self) -> dict:
        hook = self.enterContext(Restarter(self.sb)).hook
        rebuild = hook.replace("{serverPort}", "{failedPort}").replace("ORC_SERVER_PORT", "ORC_FAILED_PORT")
        return super().configured() | {"RestartServerProcesses": [hook], "RebuildOldMasterProcesses": [rebuild],
                                       "RecoveryPeriodBlockSeconds": 1}

    def request(self, verb: str, *names: str) -> None:
        self.baton.api("/".join([verb, *(self.baton.address(name).replace(":", "/") for name in names)]), timeout=120)

    def verb(self, *words: str) -> None:
        argv = [self.baton.binary, "--api", self.baton.settings["ListenAddress"], *words, "--yes"]
        with subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True) as command:
            self.addCleanup(command.kill)
            if command.communicate()[0] and command.returncode:
                raise BatonError(f"{words} has failed")

    def others(self, *but: str) -> list[str]:
        return [node.name for node in self.sb.nodes if node.name not in but]

    def switchover(self) -> None:
        self.request("graceful-master-takeover-auto", "n1", "n2")

    def move_down(self) -> None:
        self.request("relocate", "n3", "n2")

    def before_move_up(self) -> None:
        self.move_down()
        self.await_set("n1", *self.others("n1", "n3"))

    def move_up(self) -> None:
        self.request("relocate", "n3", "n1")

    def drain(self) -> None:
        self.verb("drain", self.baton.address("n3"))

    def drain_master(self) -> None:
        self.verb("drain", self.baton.address("n1"))

    def before_undrain(self) -> None:
        self.drain()
        self.sb.fault("n3", "stop")

    def undrain(self) -> None:
        self.sb.fault("n3", "start")
        self.verb("undrain", self.baton.address("n3"))

    def before_rejoin(self) -> None:
        self.sb.caught_up("n2", "n1")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")

    def rejoin(self) -> None:
        self.sb.fault("n1", "start")
        self.wait(lambda: servers.source_of(self.sb.node("n1")), 30, "n1 is rejoined")

    def rebuild(self) -> None:
        self.request("detach-replica", "n3")
        argv = [self.baton.binary, "--api", self.baton.settings["ListenAddress"], "-c", "rebuild", "-i", self.baton.address("n3")]
        preview = subprocess.run([*argv, "-dry-run"], capture_output=True, text=True, check=False)
        if preview.returncode:  # the master may have died
            raise BatonError(preview.stderr)
        subprocess.run([*argv, "-confirm", preview.stdout.partition("-confirm ")[2].split()[0]], capture_output=True, check=True)

    def rolling_restart(self) -> None:
        self.verb("restart", self.baton.address("n1"))

    def before_comeback(self) -> None:
        self.sb.fault("n3", "kill9")
        self.await_set("n1", *self.others("n1", "n3"))

    def comeback(self) -> None:
        self.sb.fault("n3", "start")

    def before_failed_sql_thread(self) -> None:
        self.sb.master.sql("CREATE DATABASE twice; CREATE TABLE twice.t (id INT PRIMARY KEY)")
        self.sb.caught_up("n3", "n1")
        self.sb.node("n3").sql("SET GLOBAL read_only = 0; SET sql_log_bin = 0; INSERT INTO twice.t VALUES (1); SET GLOBAL read_only = 1")

    def failed_sql_thread(self) -> None:
        self.sb.master.sql("INSERT INTO twice.t VALUES (1)")
        self.wait(lambda: policies.semi_sync_of(self.sb.node("n3"))["slave_enabled"] == "OFF", 30, "n3 is taken out of semi-sync")

    def get_ready(self, kind: str) -> None:
        getattr(self, f"before_{kind}", lambda: None)()
        self.wait(lambda: not self.refusals(), 30, "the cluster is ready")

    def refusals(self) -> list[str]:
        """Why no replica would take over now."""
        clusters = self.baton.get("v2/readiness")
        return [] if any(one["ready"] for one in clusters) else [blocker["why"] for one in clusters for blocker in one["blockers"]]

    def stay_ready(self, kind: str) -> None:
        self.ends_otherwise = "the work is not undone"
        self.get_ready(kind)
        refusals, ended = set(), threading.Event()

        def watch() -> None:
            while not ended.wait(0.02):
                refusals.update(self.refusals())
        with self.sb.writer(rate=50), concurrent.futures.ThreadPoolExecutor(1) as pool:
            watching = pool.submit(watch)
            try:
                getattr(self, kind)()
                self.holds_for(6, lambda: not watching.done(), "readiness is watched")
            finally:
                ended.set()
        # Anti-flapping is no fault of the work: a rejoin follows a failover.
        self.assertEqual({one for one in refusals if "RecoveryPeriodBlockSeconds" not in one}, set())

    def kill_master(self, chance: random.Random) -> tuple[str, float]:
        """While a switchover has no writable server, the old master or the candidate dies."""
        writable = []
        for node in self.sb.nodes:
            with contextlib.suppress(pymysql.MySQLError):  # it is down, or starting
                writable += [node.name] if servers.writeable(node) else []
        name = writable[0] if writable else chance.choice(["n1", "n2"])
        return name, self.sb.fault(name, "kill9")

    def describe_refusal(self, writer: Writer, dead: str) -> str:
        lost = [len(writer.lost(node.name)) for node in self.sb.nodes if node.alive and node.name != dead]
        return f"{dead} is not replaced: {self.refusals()}. The best server lacks {min(lost)} acknowledged rows."

    def die(self, kind: str, chance: random.Random) -> None:
        self.ends_otherwise = "the work is broken off"
        self.get_ready(kind)
        pool = concurrent.futures.ThreadPoolExecutor(1)
        self.addCleanup(pool.shutdown, wait=False)
        with self.sb.writer(rate=100) as writer:
            work = pool.submit(getattr(self, kind))
            if chance.random() < 2 / 3:
                concurrent.futures.wait([work], chance.uniform(0, DURATIONS[kind][self.kind.family != "mariadb"]))
            else:
                work.result(5 * process.HANG_LIMIT)
                time.sleep(10 * chance.random() ** 2)
            dead, moment = self.kill_master(chance)
            try:
                ack = writer.await_ack(moment, 30, other_than=dead)
            except TooLate:
                self.fail(self.describe_refusal(writer, dead))
            with contextlib.suppress(ApiError, BatonError, TooLate, TimeoutError, subprocess.CalledProcessError):
                work.result(5)
        self.assert_has_all(writer, next(node for node in self.sb.nodes if node.address == ack.node))
        attempts = [f"; an attempt failed: {one['AllErrors']}" for one in self.baton.recoveries()
                    if not one["IsSuccessful"] and any(one["AllErrors"])]
        print(f"{kind}: {dead} was replaced in {ack.at - moment:.1f} s{''.join(attempts)}")


class Three(AtWork):
    pass


class Four(AtWork):
    nodes = 4


class StartingWithReplicaSide(AtWork):
    """On MySQL, such a replica acknowledges before it accepts Baton's connection, so its return is not tried here."""

    starts_with_replica_side = True


class CandidateHasJustStarted(AtWork):
    """Its entry in the record still depends on the number of its binary log."""

    def configured(self) -> dict:
        return super().configured() | {"PreGracefulTakeoverProcesses": [f"kill -9 {self.sb.master.pid}"]}

    def prepare(self) -> None:
        self.sb.fault("n2", "stop")
        self.sb.fault("n2", "start")

    def await_set(self, master: str, *replicas: str, seconds: float = 30) -> None:
        """Does not wait until their runs are long."""
        self.wait(lambda: any(one["protection"]["state"] == "protected" and len(one["protection"]["acknowledgers"]) == len(replicas)
                              for one in self.baton.get("v2/readiness")), seconds, f"{master} is protected")

    def test_a_master_that_dies_in_the_switchover_is_replaced(self):
        self.ends_otherwise = "the work is broken off"
        with self.sb.writer(rate=100) as writer:
            with contextlib.suppress(ApiError):
                self.switchover()
            ack = writer.await_ack(0, 30, other_than="n1")
        self.assert_has_all(writer, next(node for node in self.sb.nodes if node.address == ack.node))


class PairWithPrivilegedWriter(policies.Managed):
    """The application ignores read_only, so the old master stays locked until the promotion."""

    nodes, flavors, starts_with_replica_side = 2, ("mariadb",), False

    def test_the_old_master_is_attached_after_the_promotion(self):
        old, new = self.sb.nodes
        with switching.Mighty(self.sb.nodes, 500000) as application:
            self.wait(lambda: len(application.acknowledged) > 20, 30, "the application writes")
            self.baton.api(f"graceful-master-takeover-auto/{old.host}/{old.port}/{new.host}/{new.port}", timeout=60)
            before = len(application.acknowledged)
            self.wait(lambda: len(application.acknowledged) > before + 100, 30, "it has found the new master")
        self.await_set("n2", "n1")
        self.assertEqual(set(application.acknowledged) - servers.rows_of(new), set(), "only the old master has them")
        self.assertEqual(self.store("SELECT kind FROM baton_step WHERE kind IN ('attach', 'set-writeable') ORDER BY seq"),
                         [("set-writeable",), ("attach",)])


def _add_tests() -> None:
    for cluster, kinds in ((Three, DURATIONS), (StartingWithReplicaSide, ("switchover", "rejoin"))):
        for kind in kinds:
            setattr(cluster, f"test_it_is_ready_throughout_a_{kind}", lambda self, kind=kind: self.stay_ready(kind))
    first = int(os.environ.get("BATON_WORK_SEED", "0"))
    for seed in range(first, first + int(os.environ.get("BATON_WORK_ROUNDS", len(DURATIONS)))):
        kind = list(DURATIONS)[seed % len(DURATIONS)]
        cluster = StartingWithReplicaSide if kind in ("switchover", "rejoin") and seed % 3 == 0 else (Three, Four)[seed % 2]
        setattr(cluster, f"test_the_master_dies_during_a_{kind}_{seed}",
                lambda self, kind=kind, seed=seed: self.die(kind, random.Random(seed)))


_add_tests()
