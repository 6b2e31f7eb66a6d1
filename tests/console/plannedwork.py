# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Jobs and pauses from the console, on real servers."""

from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from system import servers

from . import window


class PlannedWork(window.OnScreen):
    nodes = 3
    options = ("--read-only=1",)  # a rolling restart refuses servers that start writable
    settings = {"RestartServerProcesses": ["echo no route to host; false"]}

    def begin(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        super().begin(**overrides)

    def open(self) -> None:
        self.show().wait(lambda seen: seen["clusters"], 30, "the list of clusters")
        self.console.tell(f"open {self.sb.master.address}")

    def press(self, name: str) -> None:
        self.appears(name)
        self.console.tell(f"press {name}")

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
        self.appears("pauseBanner")
        self.assertEqual([(one["owner"], one["end"]) for one in self.baton.get("v2/failover-pauses")], [("ann", None)])
        self.console.shot("paused")
        self.press("resumeFailover")
        self.press("pauseSure")
        self.wait(lambda: not self.baton.get("v2/failover-pauses"), 30, "the pause ends")

        self.press("scheduleSwitchover")
        self.fill_in(jobStart="+2s")
        self.appears("jobTasks")
        self.console.shot("schedule")
        self.press("submitJob")
        self.wait(lambda: [job["leftUndone"] for job in self.baton.get("v2/jobs") if job["leftUndone"]], 60, "the job is partly done")
        self.appears("returnedBanner")
        self.console.shot("detached")
        old.sql(f"CHANGE MASTER TO MASTER_HOST='//none', MASTER_USER='{REPLICATION_USER}', MASTER_PASSWORD='{REPLICATION_PASSWORD}'")
        self.press("letFollow")
        self.confirm()
        self.wait(lambda: servers.one_master(self.sb.nodes) not in (None, old), 30, "the old master replicates")

    def test_a_rolling_restart_whose_hook_fails_is_a_problem_until_it_is_aborted(self):
        self.baton.restart(ReplicationCredentialsQuery=f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'")
        self.baton.wait_discovered("n1", self.nodes)
        self.open()
        self.press("rollingRestart")
        self.appears("jobTasks")
        self.press("submitJob")
        self.press("showJobs")
        self.press("abort:1")
        self.console.shot("abort")
        self.press("abortSure")
        self.wait(lambda: self.baton.get("v2/job/1")["status"] == "by an operator", 30, "the job is aborted")
