# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs and pauses from the console, on real servers."""

from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from system import servers

from . import window


class PlannedWork(window.OnScreen):
    nodes = 3
    settings = {"RestartServerProcesses": ["echo no route to host; false"]}

    def open(self) -> None:
        self.show().wait(lambda seen: seen["clusters"], 30, "the list of clusters")
        self.console.tell(f"open {self.sb.master.address}")

    def fill_in(self, **fields: str) -> None:
        for name, text in fields.items():
            self.appears(name)
            self.console.tell(f"type {name} {text}")

    def test_a_pause_and_a_scheduled_switchover_whose_old_master_needs_an_account(self):
        old = self.sb.master
        self.open()
        self.press("pauseFailover")
        self.fill_in(pauseOwner="ann", pauseReason="audit")
        self.press("span:open")
        self.press("pauseSure")
        self.appears("advice:resume")
        self.console.wait(lambda seen: not seen["dialog"], 30, "the dialog has closed")
        self.assertEqual([(one["owner"], one["end"]) for one in self.baton.get("v2/failover-pauses")], [("ann", None)])
        self.console.shot("paused")
        self.press("advice:resume")
        self.press("pauseSure")
        self.wait(lambda: not self.baton.get("v2/failover-pauses"), 30, "the pause ends")

        self.press("scheduleSwitchover")
        self.fill_in(jobStart="+2s")
        self.appears("jobTasks")
        self.console.shot("schedule")
        self.fill_in(jobName=self.sb.master.address)
        self.press("submitJob")
        self.wait(lambda: [job["leftUndone"] for job in self.baton.get("v2/jobs") if job["leftUndone"]], 60, "the job is partly done")
        self.console.tell("watch headline")
        self.console.wait(lambda seen: "old master" in seen["watched"].get("headline", ""), 30, "the headline names the old master")
        self.console.shot("detached")
        old.sql(f"CHANGE MASTER TO MASTER_HOST='//none', MASTER_USER='{REPLICATION_USER}', MASTER_PASSWORD='{REPLICATION_PASSWORD}'")
        self.wait(lambda: self.baton.instance("n1")["MasterKey"]["Hostname"] == "//none", 30, "Baton sees the account")
        self.press("advice:rejoin")
        self.confirm()
        self.wait(lambda: servers.one_master(self.sb.nodes) not in (None, old), 30, "the old master replicates")

    def test_a_rolling_restart_whose_hook_fails_is_a_problem_until_it_is_aborted(self):
        self.baton.restart(ReplicationCredentialsQuery=f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'")
        self.baton.wait_discovered("n1", self.nodes)
        self.open()
        self.press("rollingRestart")
        self.appears("jobTasks")
        self.fill_in(jobName=self.sb.master.address)
        self.press("submitJob")
        self.press("advice:resume-job")
        self.press("abort:1")
        self.console.shot("abort")
        self.press("abortSure")
        self.wait(lambda: self.baton.get("v2/job/1")["status"] == "by an operator", 30, "the job is aborted")
