# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The overview and the README."""

from ..page import Page


class HowItWorks(Page):
    page = "how-it-works.md"

    def test_one_failover(self):
        self.show("topology", has="db3:3306")
        self.show("readiness", until="would take over")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.show("topology")
        self.sb.fault("n1", "start")
        self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"], 30, "db1 is not seen")
        self.show("rejoin")
