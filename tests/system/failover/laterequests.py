# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A request that Baton has given up arrives after all. Needs network namespaces."""

import contextlib
import os
import unittest

from harness.slowlink import SlowLink
from sandbox import process

from .. import servers
from ..stage import Scenario
from .killing import Failover

LIMIT = process.HANG_LIMIT
needs_root = unittest.skipIf(os.getuid() != 0, "network namespaces need root")


@needs_root
class LatePromotion(Failover):
    """Without a policy. The link to n2 fails just as Baton makes it writable, and Baton promotes n3 instead."""

    nodes, netns, timeouts = 3, True, "tuned"
    flavors = ("mariadb", "mysql84")

    def begin(self, **overrides) -> None:
        self.link = self.enterContext(contextlib.closing(SlowLink.to_server(self.sb, "n2")))
        super().begin(**overrides)
        self.baton.api(f"register-candidate/{self.sb.node('n2').address.replace(':', '/')}/prefer")
        self.baton.wait_stored()

    def give_up_promotion(self) -> None:
        self.link.delay("SET GLOBAL read_only = OFF", then=self.link.cut)
        self.sb.fault("n1", "kill9")
        self.wait(self.link.has_delayed.is_set, LIMIT, "n2 is not promoted")
        self.wait(lambda: self.successful("n1"), LIMIT, "the failover does not go on")
        self.assertTrue(servers.writeable(self.sb.node("n3")))

    def assert_has_no_effect(self) -> None:
        candidate = self.sb.node("n2")
        session = candidate.value("SELECT IS_USED_LOCK('baton-change')")
        self.assertIsNotNone(session, "nothing tells which session has sent the request")
        self.link.mend()
        self.wait(lambda: not candidate.sql(f"SELECT ID FROM information_schema.PROCESSLIST WHERE ID = {session}"), 30,
                  "Baton does not end that session")
        self.link.deliver()
        self.assertFalse(servers.writeable(candidate))

    def test_the_connection_is_reset_and_the_session_is_ended(self):
        self.give_up_promotion()
        self.wait(self.link.was_reset.is_set, 10, "the kernel would send the request again")
        self.assert_has_no_effect()

    def test_the_next_process_ends_the_session(self):
        self.give_up_promotion()
        self.baton.kill9()
        self.baton.start()
        self.assert_has_no_effect()

    def test_a_request_that_arrives_first_is_fenced_by_the_next_process(self):
        candidate = self.sb.node("n2")
        self.give_up_promotion()
        self.baton.kill9()
        self.link.mend()
        self.link.deliver()
        self.assertTrue(servers.writeable(candidate))
        self.baton.start()
        self.wait(lambda: not servers.writeable(candidate), 30, "n2 is not fenced")

    def test_a_process_that_dies_leaves_no_request_behind(self):
        self.link.delay("SET GLOBAL read_only = OFF")
        self.sb.fault("n1", "kill9")
        self.wait(self.link.has_delayed.is_set, LIMIT, "n2 is not promoted")
        self.baton.kill9()
        process.wait_until(self.link.was_reset.is_set, 10, "the kernel would send the request again")
        self.baton.start()
        self.wait(lambda: self.successful("n1"), LIMIT, "the failover is not finished")
        candidate = self.settled()
        candidate.sql("SET GLOBAL read_only = ON")
        self.link.deliver()
        self.assertFalse(servers.writeable(candidate))
        candidate.sql("SET GLOBAL read_only = OFF")


class LateStop(Scenario):
    """STOP REPLICA waits for a statement that the SQL thread applies, for longer than its step may take."""

    nodes, flavors = 2, ("mysql84",)

    def test_replication_is_started_after_the_stop_has_completed(self):
        replica = self.sb.node("n2")
        self.sb.master.sql("CREATE TABLE test_baton.slow (id INT PRIMARY KEY); CREATE FUNCTION test_baton.slowly() RETURNS INT "
                           "DETERMINISTIC BEGIN WHILE @@GLOBAL.long_query_time = 77 DO DO SLEEP(0.2); END WHILE; RETURN 1; END")
        replica.sql("SET GLOBAL long_query_time = 77")
        self.sb.master.sql("SET SESSION binlog_format = STATEMENT; INSERT INTO test_baton.slow VALUES (test_baton.slowly())")
        self.wait(lambda: replica.sql("SELECT ID FROM information_schema.PROCESSLIST WHERE STATE = 'User sleep'"), LIMIT,
                  "n2 does not apply the statement")
        self.said(1, "restart-replica", "-i", replica.address)
        self.assertTrue(replica.sql("SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE 'STOP %'"))
        self.holds_for(8, self.has_repair, "the repair is dropped while the STOP can still take effect")
        replica.sql("SET GLOBAL long_query_time = DEFAULT")
        self.wait(lambda: not self.has_repair(), LIMIT, "the repair does not end")
        self.assertTrue(servers.follows(replica, self.sb.master))

    def has_repair(self) -> bool:
        return bool(self.store("""SELECT 1 FROM kv_store WHERE store_key LIKE 'baton/records/%' AND store_value LIKE '%"repair"%'"""))
