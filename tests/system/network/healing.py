# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that make a living master look dead: a cut whose old sessions still hold locks when it is healed; Baton's
own network is down."""

import os
import time
import unittest

from ..detection.living import Living


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Healed(Living):
    """Replicas were cut off from a semi-sync master that went on alone: its old dump threads still hold locks when they return."""

    semi_sync, netns, flavor, timeouts = True, True, "mariadb", "tuned"
    lasts = 60

    def test_a_master_whose_replicas_return_after_a_cut_is_left_alone(self):
        self.sb.master.sql("SET GLOBAL rpl_semi_sync_master_timeout = 500")
        with self.sb.writer(rate=200) as writer:
            for node in self.sb.nodes[1:]:
                self.sb.cut("n1", node.name)
            self.holds_for(40, lambda: not self.baton.recoveries(), "Baton failed over")
            for node in self.sb.nodes[1:]:
                self.sb.mend("n1", node.name)
            self.assert_left_alone(20)
            writer.await_ack(time.monotonic(), 5, node="n1")


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Unplugged(Living):
    """Baton's machine has no network: it learns nothing about any server, and says so once."""

    nodes, netns, flavor = 3, True, "mariadb"
    lasts = 20

    def route(self, verb: str) -> None:
        subnet = self.sb.network.address("ctl").rsplit(".", 1)[0] + ".0/24"
        self.sb.run_in("ctl", ["ip", "route", verb, subnet, "dev", "eth0"], check=True)

    def test_a_baton_without_a_route_tells_nobody_dead(self):
        def said() -> int:
            return self.baton.log_text().count("this machine has no route to the servers")
        self.route("del")
        self.wait(said, 15, "Baton says what is wrong")
        self.holds_for(8, lambda: not self.baton.findings(), "somebody is told dead")
        self.assertEqual(said(), 1)
        self.assertEqual(self.store("SELECT COUNT(*) FROM topology_failure_detection"), [(0,)])
        self.route("add")
        self.wait(lambda: "can be reached from here again" in self.baton.log_text(), 20, "Baton reaches them again")
        self.wait_well()
        self.assert_no_failover()
