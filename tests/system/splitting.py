# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Five raft nodes, each at the site of a server, while the network between the sites fails. Needs network namespaces."""

import os
import unittest

from harness import ApiError
from harness.raftgroup import stored

from . import servers
from .electing import Grouped


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Splitting(Grouped):
    flavor = "mariadb"
    netns = True
    nodes = 4
    sites = ("ctl", "n1", "n2", "n3", "n4")
    timeouts = "tuned"
    lasts = 40

    def lead_at(self, site: str) -> None:
        self.baton = self.group.lead_by(self.group.nodes[self.sites.index(site)])

    def test_a_leader_that_is_cut_off_replaces_no_master_and_acknowledges_nothing(self):
        self.lead_at("n4")
        self.sb.fault("n4", "isolate")
        with self.assertRaisesRegex(ApiError, "ask again|not stored|Nothing was changed"):
            self.baton.api(f"begin-downtime/{self.url('n2')}/ops/alone/1h", timeout=30)
        former = self.follow_leader(self.group.others(self.baton))
        self.baton.api(f"tag/{self.url('n2')}/told/later")
        self.group.wait(lambda: "No raft quorum" in former.log_text(), 30, "the node that is cut off says so")
        self.sb.fault("n4", "heal")
        self.baton = self.group.whole(60)
        self.group.assert_alike()
        self.assertEqual(stored(former, "SELECT tag_value FROM database_instance_tags"), [("later",)])
        self.assertEqual(stored(former, "SELECT reason FROM database_instance_downtime"), [])
        self.assert_no_failover()

    def test_the_majority_replaces_a_master_that_is_cut_off_with_the_leader(self):
        self.lead_at("n1")
        with self.sb.writer(rate=50) as writer:
            cut = self.sb.fault("n1", "isolate")
            former = self.follow_leader(self.group.others(self.baton))
            writer.await_ack(cut, 60, other_than="n1")
            others = self.sb.nodes[1:]
            self.assert_nothing_acknowledged_is_lost(writer, self.wait(lambda: servers.one_master(others), 30, "none takes over"))
            self.sb.fault("n1", "heal")
            self.wait(lambda: not servers.writeable(self.sb.node("n1")), 30, "the old master is made read-only")
        self.baton = self.group.whole(60)
        self.assertNotIn("Recovering ", former.log_text())
        self.group.assert_alike()
