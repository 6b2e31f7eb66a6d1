# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operations that go well log no problem that does not exist."""

import concurrent.futures
import re

from harness.restarter import Restarter
from sandbox import process

from ..switchover.restarting import WithJobs
from ..switchover.switching import AUTO
from .returning import Returning


class QuietLog(WithJobs, Returning):
    """As after `baton init`: the filters name the cluster by its alias. Hooks prolong the states in between."""

    maxDiff = None
    flavors, timeouts = ("mariadb", "mysql84"), "tuned"

    def configured(self) -> dict:
        self.sb.master.argv = [*self.sb.master.argv, *self.kind.read_only_options]
        restarter = self.enterContext(Restarter(self.sb))
        self.copied = self.sb.folder / "copied"
        return super().configured() | {
            "RecoverMasterClusterFilters": ["alias=shop"], "RecoverNonWriteableMaster": True, "Durability": "lossless",
            "RestartServerProcesses": [restarter.hook],
            "RebuildOldMasterProcesses": [f"until [ -e {self.copied} ]; do sleep 0.1; done"],
            "PreFailoverProcesses": ["sleep 3"], "PostMasterFailoverProcesses": ["sleep 3"]}

    def setUp(self) -> None:
        super().setUp()
        self.baton.get(f"set-cluster-alias/{self.address('n1')}?alias=shop")
        self.wait(lambda: "wait for one of these replicas" in self.baton.log_text(), process.HANG_LIMIT, "the policy begins")
        self.linger()

    def linger(self) -> None:
        """Problems are logged once they have lasted for two seconds."""
        self.holds_for(4, lambda: True, "")

    def assert_log_has_only(self, *expected: str) -> None:
        self.linger()
        lines = self.baton.log_text().splitlines()
        problems = [line for line in lines if re.search(r" (WARNING|ERROR|INFO Found) ", line)]
        expected += ("has not responded to",)  # true of a busy machine, and of MySQL while it turns semi-sync off
        self.assertEqual([line for line in problems if not any(words in line for words in expected)], [])

    def test_a_failover_and_a_rebuild(self):
        successor = self.replaced()
        self.sb.fault("n1", "start")
        self.linger()
        with concurrent.futures.ThreadPoolExecutor(1) as operator:
            rebuild = operator.submit(self.client, 0, "rebuild", "-i", self.address("n1"))
            try:
                self.wait(lambda: "RebuildOldMasterProcesses" in self.baton.log_text(), process.HANG_LIMIT, "the hook runs")
                self.sb.fault("n1", "stop")
                self.linger()
                self.sb.fault("n1", "start")
                self.linger()
            finally:
                self.copied.touch()
            rebuild.result()
        self.assert_follows(successor)
        self.assert_log_has_only("Detected DeadMaster on", "Recovering DeadMaster on", "is back")
        self.assertEqual(self.baton.log_text().count("is back"), 1)

    def test_a_switchover_and_a_rolling_restart(self):
        with self.sb.writer(rate=20):
            self.move(AUTO, "n1", "n2")
            self.assert_master("n2")
            self.linger()
            self.client(0, "rolling-restart", "-alias", "shop")
        self.assert_log_has_only()

    def test_a_restart_of_the_master_in_a_pause(self):
        self.client(0, "pause-failover", "-alias", "shop", "-reason", "restart", "-duration", "30m")
        self.sb.fault("n1", "stop")
        self.linger()
        self.sb.fault("n1", "start")
        self.wait(lambda: self.client(0, "topology", "-alias", "shop").count(",ok,") == self.nodes, process.HANG_LIMIT, "all are ok")
        self.client(0, "resume-failover", "-alias", "shop")
        self.assert_master("n1")
        self.assertNotIn("Recovering DeadMaster", self.baton.log_text())
