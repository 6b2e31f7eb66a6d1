# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages on `baton compare` and `baton report`."""

from sandbox import process

from . import failover, service


class MigratingPage(failover.Shop, service.ServicePage):
    page = "migrating-from-orchestrator.md"

    def test_a_second_baton_stands_in_for_orchestrator(self):
        self.aliases["/var/lib/baton/"] = f"{self.baton.folder}/"
        shadow = self.second_baton(self.settings_in_page()).start(arguments=["-noop"])
        shadow.wait_discovered("n1", self.nodes)
        self.aliases["127.0.0.1:3001"] = shadow.settings["ListenAddress"]
        self.add_program("baton", f'exec {shadow.binary} "$@"')
        self.show("compare", has="promotion-rule db2:3306", code=1)
        self.assertIn("Differences: 0", self._run(self.examples[0].command + " -copy")[1])
        self.baton.api("disable-global-recoveries")
        self.kill_master("globally-disabled")
        self.wait(lambda: shadow.get("v2/shadow")["plans"], process.HANG_LIMIT, "the shadow records no plan")
        self.baton.api("enable-global-recoveries")
        self.baton.wait_recovered("n1")
        self.show("grep", has="would have promoted db2:3306")
        self.assertIn("Shadow mode: would", shadow.log_text())


class ReportingPage(failover.Shop):
    page = "reporting.md"

    def test_a_report_after_a_failover(self):
        self.fail_over()
        self.show("report")
        self.show("grep", has="## Recovery 1")
        self.show("sed", has="Transactions lost: none")
