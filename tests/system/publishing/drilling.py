# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`baton drill` behind a real HAProxy: it passes, refuses, and fails with the cause."""

import json
import signal
import subprocess
import sys
import unittest

from harness.drilling import drill_flags, freezing
from harness.proxies import HaProxyHolding
from harness.restarter import Restarter
from year import rebuilding

from ..setup.verbs import LIMIT, WithVerbs
from ..stage import OPTIONS


class Drills(WithVerbs):
    begins = False

    def set_up(self, **overrides) -> None:
        self.proxy = HaProxyHolding(self.sb.folder)
        self.addCleanup(self.proxy.close)
        self.proxy.spawn()
        self.order = ["drill", "shop", *drill_flags(self.sb, self.proxy.address)]
        self.begin(**self.proxy.settings() | {"DrillClusters": ["shop"]} | overrides)
        self.await_output("leads to", "status", "shop")

    def await_set(self, *names: str, **options) -> None:
        if self.baton.settings["Durability"] != "unmanaged":
            super().await_set(*names, **options)

    def on_each(self, nodes, statement: str) -> str:
        return "; ".join(f"mariadb --no-defaults -u root -S {node.socket} -e '{statement}'" for node in nodes)

    def diverging(self) -> dict:
        """The master gets a transaction of its own before it can rejoin."""
        restore = [self.enterContext(Restarter(self.sb)).hook, self.on_each([self.sb.master], "CREATE DATABASE own")]
        return {"DrillFailProcesses": [f"kill -9 {self.sb.master.pid}"], "DrillRestoreProcesses": restore}

    def test_it_passes_twice_without_hooks_and_does_not_count_as_flapping(self):
        self.set_up(RecoveryPeriodBlockSeconds=3600)
        self.assertIn("The detection of a failure was not tested", self.verb(0, *self.order, "--yes"))
        self.assertNotIn("NOT-READY", (self.baton.folder / "drill-shop.txt").read_text(encoding="utf-8"))
        self.await_ok()
        rounds = json.loads(self.verb(0, *self.order, "--yes", "--json"))["rounds"]
        self.assertEqual([(one["passed"], one["lost"]) for one in rounds], [(True, 0)] * 3)
        self.assertGreater(self.settled().value("SELECT COUNT(*) FROM baton_drill.baton_drill"), rounds[-1]["acknowledged"])
        self.assertIn(rounds[-1]["master"], (self.baton.folder / "drill-shop.txt").read_text(encoding="utf-8"))

    def test_it_passes_with_a_killed_master(self):
        with Restarter(self.sb) as restarter:
            self.set_up(DrillFailProcesses=[f"kill -9 {self.sb.master.pid}"], DrillRestoreProcesses=[restarter.hook], RejoinOldMaster=True,
                        RebuildOldMasterProcesses=[f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"])
            self.assertNotIn("not tested", self.verb(0, *self.order, "--yes"))
        self.assertIsNot(self.settled(), self.sb.master)
        self.assertTrue(all(one["Acknowledged"] for one in self.baton.recoveries()))

    def test_ctrl_c_while_the_master_is_frozen_leaves_the_cluster_whole(self):
        self.set_up(**freezing(self.sb), RebuildOldMasterProcesses=[f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"])
        with subprocess.Popen(self.argv(*self.order, "--yes"), stdout=subprocess.DEVNULL) as drill:
            self.wait(lambda: self.sb.master.state != "running", LIMIT, "the master is not frozen")
            drill.send_signal(signal.SIGINT)
        self.assertEqual((drill.returncode, self.sb.master.state), (0, "running"))
        self.assertIsNot(self.settled(), self.sb.master)

    def test_it_refuses(self):
        self.set_up()
        self.verb(4, *self.order)
        self.assertIn("DrillClusters", self.verb(1, "drill", self.sb.master.address, *self.order[2:], "--yes"))
        self.assertIn("does not lead to the master", self.verb(1, *self.order, "--yes", "--address", self.sb.node("n2").address))
        with self.sb.writer():
            self.assertIn("--allow-writers", self.verb(1, *self.order, "--yes"))
            self.verb(0, *self.order, "--allow-writers", "--dry-run")
        self.verb(0, "pause", "shop", "--yes")
        self.await_output("is not ready: .* has paused", *self.order)
        self.verb(0, "resume", "shop", "--yes")
        self.assertEqual((self.baton.recoveries(), list(self.sb.master.sql("SHOW TABLES FROM baton_drill"))), ([], []))

    def test_it_fails_for_a_broken_hook(self):
        self.set_up(PostGracefulTakeoverProcesses=["exit 7"])
        self.assertRegex(self.verb(1, *self.order, "--yes"), "a hook has failed: PostGracefulTakeoverProcesses.*exit code 7")
        self.assertEqual(len(self.baton.recoveries()), 1)

    def test_it_fails_for_a_proxy_that_baton_does_not_update(self):
        self.set_up()
        self.baton.restart(HAProxyRuntimeSockets=None, HAProxyWriterServers=None)
        self.await_ok()
        self.assertRegex(self.verb(1, *self.order, "--yes", "--timeout", "30s"), "has failed: .* does not lead to the master")

    def test_it_fails_for_lost_rows_and_keeps_the_old_master(self):
        hooks, replicas = freezing(self.sb), self.sb.nodes[1:]
        count = self.on_each([self.sb.master], "SELECT COUNT(*) FROM baton_drill.baton_drill") + " -N"
        more_rows = f"before=$({count}); until [ $({count}) -gt $((before + 2)) ]; do sleep 0.05; done"
        # From the start, because the end of a policy sets semi-sync back to what it was.
        self.baton.settings |= {"Durability": "unmanaged", "MaxLostTransactions": 1000, "SilentMasterWaitMilliseconds": 0}
        self.set_up(**hooks | {"DrillFailProcesses": [self.on_each(replicas, "STOP SLAVE IO_THREAD"), more_rows,
                                                      *hooks["DrillFailProcesses"], self.on_each(replicas, "START SLAVE IO_THREAD")]})
        self.await_output("no durability policy", "status", "shop")
        self.sb.master.sql("SET GLOBAL rpl_semi_sync_master_enabled = OFF")
        self.await_output("the failover can lose rows", *self.order, "--dry-run")
        self.assertRegex(self.verb(1, *self.order, "--yes"), r"(?s)lacks \d+ of the acknowledged rows.*baton rebuild")
        self.ends_otherwise = "the old master has the lost rows"

    def test_an_old_master_that_cannot_rejoin_is_rebuilt(self):
        self.set_up(**self.diverging(), RebuildOldMasterProcesses=[f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"])
        self.assertRegex(self.verb(0, *self.order, "--yes"), r"Round 3.*\n  \S")
        self.assertIsNot(self.settled(), self.sb.master)

    def test_transactions_of_other_clients_are_not_deleted_unsaved(self):
        self.set_up(**self.diverging(), RebuildOldMasterProcesses=["true"], SavedTransactionsDirectory="/dev/null/saved")
        self.assertIn("is not rebuilt", self.verb(1, *self.order, "--yes", "--allow-writers"))
        self.assertTrue(self.sb.master.sql("SHOW DATABASES LIKE 'own'"))
        self.ends_otherwise = "the old master cannot rejoin"

    def test_it_says_before_it_asks_that_it_may_delete_transactions_unsaved(self):
        plain = self.baton.command_line
        self.baton.command_line = lambda arguments: ["env", f"PATH={self.sb.folder}", *plain(arguments)]  # without mysqlbinlog
        self.set_up(RebuildOldMasterProcesses=["true"])
        self.await_output("they are deleted unsaved.\nWarning: A rebuild cannot save .* Install m", *self.order, "--dry-run")
        self.assertIn("deleted unsaved", self.verb(4, *self.order))
        self.assertIn("saved first, it stays detached", self.verb(0, *self.order, "--dry-run", "--allow-writers"))

    def test_without_a_way_to_rebuild_it_prints_the_command(self):
        self.set_up(**self.diverging())
        self.assertRegex(self.verb(1, *self.order, "--yes"), "RebuildOldMasterProcesses.*run: baton rebuild")
        self.ends_otherwise = "the old master cannot rejoin"


class DrillInTheDemo(unittest.TestCase):
    flavors = ("mariadb",)

    def test_it_passes(self):
        done = subprocess.run([sys.executable, "-m", "demo", "--baton", OPTIONS.baton, "--drill"], capture_output=True, text=True,
                              timeout=4 * LIMIT, check=False)
        self.assertIn("The drill has passed", done.stdout, done.stderr)
