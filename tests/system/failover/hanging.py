# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The master hangs: connections stay open without an answer, on servers with default timeouts."""

import contextlib

from sandbox.grants import ACCOUNT

from .killing import Failover
from ..stage import Scenario


class Hanging(Failover):
    semi_sync = None
    lasts = 12

    def test_a_hung_master_is_replaced_and_read_only_when_it_wakes_up(self):
        # Several writers, because a server groups their commits.
        stubborn = [self.sb.writer(rate=50, nodes=["n1"]) for _ in range(4)]
        with self.sb.writer(rate=50) as writer, contextlib.ExitStack() as running:
            for one in stubborn:
                running.enter_context(one)
            recovery, successor = self.failed_over(self.sb.fault("n1", "hang"), writer)
            promoted = writer.await_ack(0, 5, node=successor.name).at
            if self.acknowledging:
                self.assert_nothing_acknowledged_is_lost(writer, successor)
            lines = self.log_lines(recovery["UID"])
            self.assertTrue(any("to test the master" in line for line in lines), f"no tested receiver testifies: {lines}")
            self.sb.fault("n1", "resume")
            self.assert_comes_back_read_only(recovery, successor)
            late = [ack for one in stubborn for ack in one.acks() if ack.at > promoted]
            if self.acknowledging:
                self.assertEqual(late, [], "two servers acknowledged")


class HangingAlone(Failover):
    nodes, same_everywhere = 2, True
    lasts = 8

    def test_the_only_replica_is_tested_and_promoted(self):
        with self.sb.writer(rate=50) as writer:
            self.failed_over(self.sb.fault("n1", "hang"), writer)


class HangingOddly(Failover):
    """Servers whose sql_mode changes what quotes, backslashes and BEGIN mean."""

    nodes, begins = 2, False
    lasts = 8

    def test_a_failover_does_not_depend_on_the_sql_mode(self):
        odd = "ORACLE" if self.kind.family == "mariadb" else "ANSI,NO_BACKSLASH_ESCAPES"
        for node in self.sb.nodes:
            node.sql(f"SET GLOBAL sql_mode = '{odd}'")
        self.begin()
        with self.sb.writer(rate=50) as writer:
            self.failed_over(self.sb.fault("n1", "hang"), writer)


class HangingForbidden(Scenario):
    """Baton's account may read the status of replicas, but not restart their receivers."""

    nodes, flavors, begins = 3, ("mariadb",), False
    ends_otherwise = "the master hangs, and nothing proves it"

    def test_receivers_that_may_not_be_restarted_are_tried_once_each(self):
        for node in self.sb.nodes[1:]:
            node.sql(f"REVOKE REPLICATION SLAVE ADMIN ON *.* FROM '{ACCOUNT}'@'%'")
        self.begin()
        self.sb.fault("n1", "hang")

        def tried() -> int:
            return self.store("SELECT COUNT(*) FROM baton_plan WHERE recovery_uid LIKE 'canary:%'")[0][0]
        self.wait(lambda: tried() == 2, 20, "not every replica is tried")
        self.holds_for(3, lambda: tried() == 2, "they are tried again and again")
        self.assertEqual(self.open_plans(), [], "nothing was changed, so nothing is to be rolled back")
        self.assertEqual(self.baton.recoveries(), [])
