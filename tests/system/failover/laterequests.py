# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A request that Baton has given up arrives after all. Needs network namespaces."""

import concurrent.futures
import contextlib
import os
import unittest

import pymysql
from harness.slowlink import SlowLink
from sandbox import process
from sandbox.node import Node
from sandbox.topology import WRITER, WRITER_PASSWORD
from sandbox.writer import now

from .. import servers
from ..stage import Scenario
from .killing import Failover
from .policies import Managed, semi_sync_of

LIMIT = process.HANG_LIMIT
needs_root = unittest.skipIf(os.getuid() != 0, "network namespaces need root")


@needs_root
class LatePromotion(Failover):
    """Without a policy. The link to n2 fails just as Baton makes it writable."""

    nodes, netns, timeouts = 3, True, "tuned"
    flavors = ("mariadb", "mysql84")

    def begin(self, **overrides) -> None:
        self.link = self.enterContext(contextlib.closing(SlowLink.to_server(self.sb, "n2")))
        super().begin(**overrides)
        self.baton.api(f"register-candidate/{self.sb.node('n2').address.replace(':', '/')}/prefer")
        self.baton.wait_stored()

    def give_up_request(self) -> None:
        self.link.delay("SET GLOBAL read_only = OFF", then=self.link.cut)
        self.sb.fault("n1", "kill9")
        self.wait(self.link.has_delayed.is_set, LIMIT, "n2 is not promoted")
        self.wait(lambda: self.successful("n1"), LIMIT, "the failover does not go on")
        self.assertFalse(servers.writeable(self.sb.node("n3")))

    def assert_is_promoted_by_a_new_request(self) -> None:
        candidate = self.sb.node("n2")
        self.assertIsNotNone(candidate.value("SELECT IS_USED_LOCK('baton-change')"), "nothing tells which session has sent the request")
        self.link.mend()
        self.assertEqual(self.settled(60).name, "n2")
        candidate.sql("SET GLOBAL read_only = ON")
        self.link.deliver()
        self.assertFalse(servers.writeable(candidate))
        candidate.sql("SET GLOBAL read_only = OFF")

    def test_the_connection_is_reset_and_the_session_is_ended(self):
        self.give_up_request()
        self.wait(self.link.was_reset.is_set, 10, "the kernel would send the request again")
        self.assert_is_promoted_by_a_new_request()

    def test_the_next_process_ends_the_session(self):
        self.give_up_request()
        self.baton.kill9()
        self.baton.start()
        self.assert_is_promoted_by_a_new_request()

    def test_a_request_that_arrives_first_makes_no_second_master(self):
        self.give_up_request()
        self.baton.kill9()
        self.link.mend()
        self.link.deliver()
        with self.sb.writer(rate=50) as writer:
            writer.await_ack(now(), 30, node="n2")
            self.baton.start()
            self.assertEqual(self.settled(60).name, "n2")
        self.assertEqual(writer.lost("n2"), [])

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


@needs_root
class SwitchoverInDoubt(Scenario):
    """Without a policy. The link to n2 fails just as a switchover makes it writable."""

    nodes, netns, timeouts = 3, True, "tuned"
    flavors = ("mariadb", "mysql84")
    settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}

    def begin(self, **overrides) -> None:
        self.link = self.enterContext(contextlib.closing(SlowLink.to_server(self.sb, "n2")))
        super().begin(**overrides)

    def switch_over(self, arrives: bool) -> None:
        with self.sb.writer(rate=50) as writer:
            self.link.delay("SET GLOBAL read_only = OFF", then=self.link.cut)
            said = self.said(None, "graceful-master-takeover-auto", "-i", self.sb.master.address, "-d", self.sb.node("n2").address)
            self.assertIn("may have accepted writes, so it stays the new master", said.stderr)
            self.baton.suspend()
            self.link.mend()
            if arrives:
                self.link.deliver()
            self.assertEqual(servers.writeable(self.sb.node("n2")), arrives)
            self.baton.resume()
            self.assertEqual(self.settled(60).name, "n2")
            writer.await_ack(now(), 30)
        self.assertEqual(writer.lost("n2"), [])

    def test_the_promotion_arrives_late(self):
        self.switch_over(arrives=True)

    def test_the_promotion_is_lost(self):
        self.switch_over(arrives=False)


def begin_long_statement(test: Scenario, replica: Node) -> None:
    """The replica applies it until its long_query_time is restored."""
    test.sb.master.sql("CREATE TABLE test_baton.slow (id INT PRIMARY KEY); CREATE FUNCTION test_baton.slowly() RETURNS INT "
                       "DETERMINISTIC BEGIN WHILE @@GLOBAL.long_query_time = 77 DO DO SLEEP(0.2); END WHILE; RETURN 1; END")
    replica.sql("SET GLOBAL long_query_time = 77")
    test.sb.master.sql("SET SESSION binlog_format = STATEMENT; INSERT INTO test_baton.slow VALUES (test_baton.slowly())")
    test.wait(lambda: replica.sql("SELECT ID FROM information_schema.PROCESSLIST WHERE STATE = 'User sleep'"), LIMIT,
              "the replica does not apply the statement")


class BusyReplica(Managed):
    flavors = ("mysql84",)

    def test_a_failover_does_not_wait_for_its_long_statement(self):
        replica = self.sb.node("n3")
        with self.sb.writer(rate=50) as writer:
            begin_long_statement(self, replica)
            self.assertEqual(self.replaced(writer, "n1").name, "n2")
            replica.sql("SET GLOBAL long_query_time = DEFAULT")
        self.sb.caught_up("n3", "n2")
        self.assert_has_all(writer, replica)


class LateStop(Scenario):
    """STOP REPLICA waits for a statement that the SQL thread applies, for longer than its step may take."""

    nodes, flavors = 2, ("mysql84",)

    def test_replication_is_started_after_the_stop_has_completed(self):
        replica = self.sb.node("n2")
        begin_long_statement(self, replica)
        self.said(1, "restart-replica", "-i", replica.address)
        self.assertTrue(replica.sql("SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE 'STOP %'"))
        self.holds_for(8, self.has_repair, "the repair is dropped while the STOP can still take effect")
        replica.sql("SET GLOBAL long_query_time = DEFAULT")
        self.wait(lambda: not self.has_repair(), LIMIT, "the repair does not end")
        self.assertTrue(servers.follows(replica, self.sb.master))

    def has_repair(self) -> bool:
        return bool(self.store("""SELECT 1 FROM kv_store WHERE store_key LIKE 'baton/records/%' AND store_value LIKE '%"repair"%'"""))


@needs_root
class LateFence(Managed):
    """A replaced MySQL master becomes read-only only if semi-sync is switched off for a moment, because a commit waits there."""

    netns, flavors = True, ("mysql84",)
    ends_otherwise = "the old master has errant transactions"

    def prepare(self) -> None:
        self.link = self.enterContext(contextlib.closing(SlowLink.to_server(self.sb, "n1")))
        self.clients = concurrent.futures.ThreadPoolExecutor(2)
        self.addCleanup(self.clients.shutdown, wait=False)
        self.sb.master.sql("CREATE TABLE test_baton.late (id INT PRIMARY KEY)")

    def insert(self, number: int) -> concurrent.futures.Future:
        """The result is whether the client was told that its commit has succeeded."""
        def run() -> bool:
            with contextlib.suppress(pymysql.MySQLError), pymysql.connect(
                    unix_socket=str(self.sb.node("n1").socket), user=WRITER, password=WRITER_PASSWORD, autocommit=True) as client:
                client.query(f"INSERT INTO test_baton.late VALUES ({number})")
                return True
            return False
        return self.clients.submit(run)

    def sessions(self, statement: str) -> list[dict]:
        return self.sb.node("n1").sql(f"SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE '{statement}%'")

    def test_semi_sync_stays_on_if_the_fence_has_timed_out_meanwhile(self):
        old = self.sb.node("n1")
        self.link.cut()
        self.sb.fault("n1", "isolate")
        first = self.insert(1)
        self.baton.wait_recovered("n1", LIMIT)
        self.link.delay("_enabled = OFF", then=self.baton.suspend)
        self.link.mend()
        self.wait(self.link.has_delayed.is_set, LIMIT, "the fence does not switch semi-sync off")
        for fence in self.sessions("SET GLOBAL super_read_only"):  # as its lock_wait_timeout does after a minute
            old.sql(f"KILL QUERY {fence['ID']}")
        process.wait_until(lambda: not self.sessions("SET GLOBAL super_read_only"), LIMIT, "the fence does not end")
        second = self.insert(2)
        process.wait_until(lambda: self.sessions("INSERT INTO test_baton.late VALUES (2)"), LIMIT, "the client does not commit")
        self.link.deliver()
        is_on = semi_sync_of(old)["master_enabled"] == "ON"
        self.baton.resume()
        self.wait(lambda: not servers.writeable(old), LIMIT, "the old master is not fenced")
        self.assertEqual((is_on, first.result(LIMIT), second.result(LIMIT)), (True, False, False))
        self.wait(lambda: semi_sync_of(old)["master_enabled"] == "ON", 10, "semi-sync stays off")


@needs_root
class LateKill(Managed):
    """MariaDB tells a client that its commit has succeeded if KILL QUERY ends its wait for an acknowledgement."""

    netns, flavors, settings = True, ("mariadb",), Managed.settings | {"Durability": "strict"}

    def prepare(self) -> None:
        self.link = self.enterContext(contextlib.closing(SlowLink.to_server(self.sb, "n1")))
        self.sb.master.sql("CREATE TABLE test_baton.late (id INT PRIMARY KEY)")

    def test_it_spares_a_commit_that_has_begun_to_wait_meanwhile(self):
        master = self.sb.master
        with (pymysql.connect(unix_socket=str(master.socket), user=WRITER, password=WRITER_PASSWORD, autocommit=True) as client,
              concurrent.futures.ThreadPoolExecutor(2) as people):
            kill = ("kill-query", "-i", master.address, "-session", str(client.thread_id()))
            self.command(*kill)
            self.link.delay("KILL QUERY")
            killing = people.submit(self.said, None, *kill)
            self.wait(self.link.has_delayed.is_set, LIMIT, "KILL QUERY is not sent")
            self.sb.fault("n1", "isolate")
            commit = people.submit(client.query, "INSERT INTO test_baton.late VALUES (1)")
            self.wait(lambda: semi_sync_of(master)["master_wait_sessions"] != "0", LIMIT, "no commit waits")
            self.link.deliver()
            code = killing.result().returncode
            has_returned = commit.done()
            self.sb.fault("n1", "heal")
        self.assertEqual((code, has_returned), (1, False))
