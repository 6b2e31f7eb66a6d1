# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hooks run at their places, with what they need to know, and may refuse a failover."""

import contextlib
import time

from .. import servers
from .killing import Failover


class Hooks(Failover):
    def configured(self) -> dict:
        self.folder = self.sb.folder / "hooks"
        self.folder.mkdir()
        tell = "env | grep ^ORC_ | sort > {folder}/{name}.$(ls {folder} | wc -l)"
        lists = ("OnFailureDetectionProcesses", "PreFailoverProcesses", "PostMasterFailoverProcesses",
                 "PostFailoverProcesses", "PostUnsuccessfulFailoverProcesses")
        # Names of placeholders are in braces too, so the folder's is put in by hand.
        return {name: [tell.replace("{folder}", str(self.folder)).replace("{name}", name)] for name in lists}

    def ran(self) -> list[tuple[str, dict]]:
        """(list, environment) of every hook that ran, in order."""
        found = sorted(self.folder.iterdir(), key=lambda path: int(path.suffix[1:]))
        return [(path.stem, dict(line.split("=", 1) for line in path.read_text().splitlines())) for path in found]

    def test_each_runs_once_in_its_order_and_is_told_who_took_over(self):
        with self.sb.writer(rate=50) as writer:
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
        names = ["OnFailureDetectionProcesses", "PreFailoverProcesses", "PostMasterFailoverProcesses",
                 "PostFailoverProcesses"]
        self.wait(lambda: len(self.ran_for_master()) >= len(names), 10, "all hooks have run")
        # A second detection of the same death would come with the next rounds of probes.
        self.holds_for(2, lambda: [name for name, _ in self.ran_for_master()] == names, f"{[name for name, _ in self.ran_for_master()]}")
        for name, told in self.ran_for_master():
            self.assertEqual(told["ORC_FAILURE_TYPE"], "DeadMaster", name)
            self.assertEqual((told["ORC_FAILED_HOST"], told["ORC_FAILED_PORT"]),
                             (self.sb.master.host, str(self.sb.master.port)), name)
            self.assertEqual(told["ORC_FAILURE_CLUSTER"], self.sb.master.address)
            self.assertEqual(told["ORC_COUNT_REPLICAS"], "3")
        for name, told in self.ran_for_master()[2:]:
            self.assertEqual((told["ORC_SUCCESSOR_HOST"], told["ORC_SUCCESSOR_PORT"]),
                             (successor.host, str(successor.port)), name)
            self.assertEqual((told["ORC_IS_SUCCESSFUL"], told["ORC_RECOVERY_UID"]), ("true", recovery["UID"]), name)
        self.assertNotIn("ORC_SUCCESSOR_HOST", self.ran_for_master()[1][1])

    def ran_for_master(self) -> list:
        """The hooks for n1. They may run for its successor, too, while replicas are slow to connect to that."""
        return [(name, told) for name, told in self.ran() if told.get("ORC_FAILED_PORT") == str(self.sb.master.port)]


class DetectionHook(Failover):
    nodes = 3
    settings = {"OnFailureDetectionProcesses": ["echo nobody listens; exit 7"]}

    def test_gotcha_a_detection_hook_that_fails_is_told_and_vetoes_nothing(self):
        self.sb.fault("n1", "kill9")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])
        self.assertIn("OnFailureDetectionProcesses", self.baton.log_text())
        self.settled()


class Veto(Failover):
    settings = {"PreFailoverProcesses": ["echo not today; exit 7"]}

    def test_a_hook_that_refuses_stops_the_failover_and_everything_is_as_before(self):
        self.sb.fault("n1", "kill9")
        recovery = self.baton.wait_recovered("n1")
        self.assertFalse(recovery["IsSuccessful"])
        lines = self.log_lines(recovery["UID"])
        self.assertTrue(any("not today" in line for line in lines), lines)
        self.wait(lambda: not self.open_plans(), 10, "the plan is closed")
        for node in self.sb.nodes[1:]:
            self.assertEqual(servers.source_of(node), self.sb.master.address)
            self.assertEqual((servers.writeable(node), node.replica_status().io), (False, "Connecting"), node.name)
            self.assertFalse(self.baton.instance(node.name)["IsDowntimed"])
        self.assertFalse(self.baton.instance("n1")["IsDowntimed"])
        self.assert_is_not_tried_without_pause()
        self.sb.fault("n1", "start")
        for node in self.sb.nodes[1:]:
            node.sql(f"STOP {self.kind.replica_word} IO_THREAD")  # they may sleep up to a minute before they try again
            node.sql(f"START {self.kind.replica_word} IO_THREAD")
        self.assertEqual(self.settled().name, "n1")


    def assert_is_not_tried_without_pause(self) -> None:
        """Hooks may page people, so a refused failover must not begin again and again."""
        began, before = time.monotonic(), len(self.baton.recoveries())
        self.holds_for(3, lambda: len(self.baton.recoveries()) - before <= max(3, time.monotonic() - began),
                       "failovers are tried more than once a second")


class LateVeto(Failover):
    """The plan is given up after receivers were stopped, so they have to be started again."""

    timeouts = "tuned"
    settings = {"FailMasterPromotionIfSQLThreadNotUpToDate": True, "RecoveryPeriodBlockSeconds": 1}

    def test_receivers_are_started_again_when_a_failover_is_given_up(self):
        replicas = self.sb.nodes[1:]
        with self.sb.writer(rate=100) as writer:
            with contextlib.ExitStack() as locks:
                for replica in replicas:
                    locks.enter_context(servers.root_session(replica))("LOCK TABLES test_baton.acknowledged READ")
                count = len(writer.acks())
                self.wait(lambda: len(writer.acks()) > count + 50, 10, "writes go on")
                self.sb.fault("n1", "kill9")
                self.wait(lambda: self.given_up(), 20, "the failover is given up")
                self.assertFalse(any(servers.writeable(node) for node in replicas))
                self.assertTrue(all(servers.source_of(node) == self.sb.master.address for node in replicas))
            # The appliers go on now that the locks are gone. No receiver was left stopped, or this failover would fail.
            self.failed_over(0, writer, 40)

    def given_up(self) -> bool:
        return any("FailMasterPromotionIfSQLThreadNotUpToDate" in line for one in self.baton.recoveries()
                   for line in self.log_lines(one["UID"]) if "Checked again" in line)
