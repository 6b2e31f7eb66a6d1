# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages on `baton compare` and `baton report`."""

from harness import Baton
from sandbox import process

from . import failover


class ComparingPage(failover.Shop):
    page = "comparing.md"

    def test_a_second_baton_stands_in_for_orchestrator(self):
        shadow = Baton(self.sb, self.baton.binary, {"ClusterNameToAlias": {".": "shop"}}).start(arguments=["-noop"])
        self.addCleanup(shadow.stop_surely)
        shadow.discover("n1")
        shadow.wait_discovered("n1", self.nodes)
        self.aliases["127.0.0.1:3001"] = shadow.settings["ListenAddress"]
        self.add_program("baton", f'exec {shadow.binary} "$@"')
        self.show("compare", has="promotion-rule db2:3306", code=1)
        self.show("-copy", has="Differences: 0")
        self.baton.api("disable-global-recoveries")
        self.kill_master("globally-disabled")
        self.wait(lambda: shadow.get("v2/shadow")["plans"], process.HANG_LIMIT, "the shadow records no plan")
        self.baton.api("enable-global-recoveries")
        self.baton.wait_recovered("n1")
        self.show("grep", has="would have promoted db2:3306")


class ReportingPage(failover.Shop):
    page = "reporting.md"

    def test_a_report_after_a_failover(self):
        self.fail_over()
        self.show("report")
        self.show("grep", has="## Recovery 1")
        self.show("sed", has="Transactions lost: none")
