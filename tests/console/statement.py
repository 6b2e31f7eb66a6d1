# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The console shows the service's statement about a cluster of real servers."""

import re

from system.failover import policies

from . import window


class Statement(window.OnScreen, policies.Managed):
    options = policies.Managed.options
    settings = policies.Managed.settings | {"DetectDataCenterQuery": "SELECT IF(@@server_id % 2, 'east', 'west')"}

    def shows_statement(self, outcome: str) -> None:
        """Waits until the service states this outcome, and the console has the same lines."""
        def agrees() -> bool:
            stated = self.baton.get("v2/readiness")[0]["statement"]
            wanted = [line["text"] for line in stated["lines"] if line["kind"] in ("protection", "outcome")]
            self.console.shot(outcome)  # reads up to the present
            shown = self.console.seen["watched"]
            return (stated["outcome"] == outcome and shown.get("statement", "").split("\n") == wanted
                    and shown["statementLine"].startswith(" ".join(stated["summary"])))
        self.wait(agrees, 60, f"the console and the service both say {outcome}")

    def test_the_console_says_what_the_service_says(self) -> None:
        console, old = self.show(), self.sb.master.address
        console.wait(lambda seen: seen["clusters"], 30, "the list of clusters")
        for command in (f"open {old}", "watch statement", "watch cardState:", "watch gateText", "watch step:"):
            console.tell(command)
        self.shows_statement("lossless")
        marked = {f"cardState:{key}" for key in self.baton.get("v2/readiness")[0]["protection"]["acknowledgers"]}
        console.wait(lambda seen: {name for name, text in seen["watched"].items() if "acknowledges" in text} == marked, 20, "the marks")

        self.baton.get(f"pause-failover/{old}?owner=ann&reason=audit")
        self.shows_statement("blocked")
        console.tell("language zh_CN")
        console.wait(lambda seen: not re.search("[a-z] [a-z]", seen["watched"]["statement"]), 20, "all of it is translated")
        console.tell("language en")
        self.baton.get(f"resume-failover/{old}")
        self.shows_statement("lossless")

        def has_failed_over(seen: dict) -> bool:
            self.assertNotRegex(str(seen["watched"]), "(?i)no automatic recovery|is not replaced")
            return " took over from " in seen["takeover"] and seen["servers"][old]["lostInRecovery"]
        self.sb.fault("n1", "kill9")
        console.wait(has_failed_over, 60, "the failover")
        console.shot("failed-over")
        console.tell("page recoveries")
        self.appears("step:fence")
        console.shot("recovery")
