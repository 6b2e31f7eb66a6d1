# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The console shows the service's assessment of a cluster of real servers."""

import re

from system.failover import policies

from . import window


class Statement(window.OnScreen, policies.Managed):
    options = policies.Managed.options
    settings = policies.Managed.settings | {"DetectDataCenterQuery": "SELECT IF(@@server_id % 2, 'east', 'west')"}

    def shows_assessment(self, state: str) -> None:
        """Waits until the service gives the cluster this state, and the console has its first problem and its figures."""
        def agrees() -> bool:
            assessment = self.baton.get("v2/assessments")[0]
            wanted = {f"figure:{name}": figure["text"] for name, figure in assessment["figures"].items()}
            wanted["headline"] = assessment["problems"][0]["text"] if assessment["problems"] else "The cluster is healthy."
            self.console.shot(state)  # reads up to the present
            return assessment["state"] == state and wanted.items() <= self.console.seen["watched"].items()
        self.wait(agrees, 60, f"the console and the service both say {state}")

    def open(self) -> None:
        self.show().wait(lambda seen: seen["clusters"], 30, "the list of clusters")
        for command in (f"open {self.sb.master.address}", "watch headline", "watch figure:", "watch drainResult", "watch step:"):
            self.console.tell(command)
        self.shows_assessment("ok")

    def await_drain(self, text: str) -> None:
        self.console.wait(lambda seen: seen["watched"].get("drainResult") == text, 90, text)

    def test_a_replica_is_drained_and_undrained_in_the_change_panel(self) -> None:
        self.open()
        console = self.console
        console.tell(f"select {self.sb.node('n2').address}")
        console.tell("press moreButton")
        self.appears("serverMenu:drain")
        console.tell("press serverMenu:drain")
        console.wait(lambda seen: seen["plan"].get("state") == window.PLAN_READY, 20, "the preview")
        console.shot("drain-preview")
        console.tell("press confirmPlan")
        self.await_drain("Safe to switch off")
        console.shot("drain-safe")
        self.assertNotIn("--allow-unprotected", str(self.baton.get("v2/audit")))
        console.tell("press undrain")
        console.wait(lambda seen: seen["plan"].get("state") == window.PLAN_READY, 20, "the preview")
        console.tell("press confirmPlan")
        self.await_drain("Back in service")

    def test_the_console_says_what_the_service_says(self) -> None:
        self.open()
        console, old = self.console, self.sb.master.address
        console.tell("watch cardState:")
        marked = {f"cardState:{key}" for key in self.baton.get("v2/readiness")[0]["protection"]["acknowledgers"]}
        console.wait(lambda seen: {name for name, text in seen["watched"].items() if "acknowledges" in text} == marked, 20, "the marks")
        self.baton.get(f"pause-failover/{old}?owner=ann&reason=audit")
        self.shows_assessment("not-ready")
        console.tell("language zh_CN")
        console.wait(lambda seen: not re.search("[a-z] [a-z]", " ".join(seen["watched"].values())), 20, "all of it is translated")
        console.shot("paused-zh")
        console.tell("language en")
        self.baton.get(f"resume-failover/{old}")
        self.shows_assessment("ok")

        def has_failed_over(seen: dict) -> bool:
            self.assertNotRegex(str(seen["watched"]), "(?i)no automatic recovery|is not replaced")
            return " took over from " in seen["takeover"] and seen["servers"][old]["lostInRecovery"]
        self.sb.fault("n1", "kill9")
        console.wait(has_failed_over, 60, "the failover")
        console.shot("failed-over")
        console.tell("page recoveries")
        self.appears("step:fence")
        console.shot("recovery")
