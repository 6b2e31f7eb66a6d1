# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Changes by operators to one server that keeps its place: every command, and what it refuses."""

import concurrent.futures
import os
import time

from harness import ApiError

from .. import servers
from ..switchover.switching import Switcher
from ..failover.untidy import has_received


class Tender(Switcher):
    semi_sync = None

    def do(self, command: str, server: str, *more: str) -> None:
        """Runs a command, which prints the server."""
        self.assertEqual(self.command(command, "-i", self.address(server), *more).strip(), self.address(server))

    def refuses(self, command: str, server: str, says: str, more: str = "") -> None:
        with self.assertRaises(ApiError) as error:
            self.baton.get(f"{command}/{self.url(server)}{more}", timeout=60)
        self.assertIn(says, str(error.exception))

    def write_on(self, server: str, *statements: str) -> None:
        """Writes to a replica like an operator, who makes it writeable for a moment."""
        with servers.root_session(self.sb.node(server)) as session:
            for statement in ("SET GLOBAL read_only = 0", *statements, "SET GLOBAL read_only = 1"):
                session(statement)

    def errant(self, server: str) -> str:
        return self.baton.get(f"discover/{self.url(server)}")["Details"]["GtidErrant"]

    def threads(self, server: str) -> tuple[str, str]:
        status = self.sb.node(server).replica_status()
        return status.io, status.sql

    def assert_follows(self, server: str) -> None:
        self.wait(lambda: servers.follows(self.sb.node(server), self.sb.master), 15, f"{server} follows its master")


class Skipping(Tender):
    def test_what_a_replica_stopped_at_is_skipped(self):
        replica = self.sb.node("n3")
        self.refuses("skip-query", "n3", "there is nothing to skip")
        row = "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (77, 0)"
        self.write_on("n3", "SET SESSION sql_log_bin = 0", row)
        with servers.root_session(self.sb.master) as session:
            session(row)
        self.wait(lambda: replica.replica_status().sql == "No", 15, "its SQL thread stopped at a row that it has")
        self.do("skip-query", "n3")
        self.assert_follows("n3")
        self.assert_complete()


class SkippingTwice(Tender):
    nodes, semi_sync, flavors = 2, False, ("mysql84",)

    def test_a_skip_succeeds_although_the_next_transaction_fails(self):
        replica = self.sb.node("n2")
        rows = [f"INSERT INTO test_baton.acknowledged VALUES ({number}, 0)" for number in (-1, -2)]
        self.write_on("n2", "SET SESSION sql_log_bin = 0", *rows)
        self.sb.master.sql("; ".join(rows))
        with self.sb.writer(rate=200):
            for number in range(len(rows)):
                self.wait(lambda: replica.replica_status().sql == "No", 15, "its SQL thread has stopped")
                self.assertEqual(self.move("skip-query", "n2", more=f"?id={number}")["Code"], "OK")
        self.assert_complete()


class SkippingByCoordinates(Skipping):
    gtid = False
    flavors = ("mysql56", "mysql57", "mysql8020", "mysql97")


class SkippingAnonymous(Tender):
    """While GTIDs are being introduced, the applier stops at a transaction without one, and later transactions have some."""

    gtid = False
    flavors = ("mysql97",)

    def test_it_leaves_out_the_one_without_and_none_behind_it(self):
        for modes in (("enforce_gtid_consistency = ON", "gtid_mode = OFF_PERMISSIVE"), ("gtid_mode = ON_PERMISSIVE",)):
            if len(modes) == 1:
                self.write_on("n3", "SET SESSION sql_log_bin = 0", self.ROW.format(77))
                self.sb.master.sql(self.ROW.format(77))
                self.wait(lambda: self.threads("n3")[1] == "No", 15, "its SQL thread stopped at a row that it has")
            for node in self.sb.nodes:
                for mode in modes:
                    node.sql(f"SET GLOBAL {mode}")
        self.sb.master.sql(self.ROW.format(78))
        self.do("skip-query", "n3")
        self.wait(lambda: 78 in servers.rows_of(self.sb.node("n3")), 10, "it has the row behind it")

    ROW = "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES ({}, 0)"


class Tending(Tender):
    def test_replication_is_stopped_started_and_forgotten(self):
        self.run_commands_at_once()
        with self.sb.writer(rate=100):
            for stop in ("stop-replica", "stop-replica-nice"):
                self.do(stop, "n3")
                self.assertEqual(self.threads("n3"), ("No", "No"))
                self.do("start-replica", "n3")
                self.assert_follows("n3")
            self.do("restart-replica", "n3")
            self.assert_follows("n3")
            self.do("delay-replication", "n3", "-duration", "1h")
            self.wait(lambda: servers.delay_of(self.sb.node("n3")) == 3600, 5, "it is delayed")
            self.wait(lambda: has_received(self.sb.node("n3")), 15, "its IO thread is back, and it has something to apply")
            self.refuses("reset-replica", "n3", "is delayed by 3600 s on purpose")
            self.assertEqual(self.baton.get(f"delay-replication/{self.url('n3')}/0", timeout=60)["Details"], 0)
            self.assert_follows("n3")
            self.do("reset-replica", "n3")
            self.ends_otherwise = "n3 was told to forget its master"
            self.assertIsNone(servers.source_of(self.sb.node("n3")))
            self.refuses("stop-replica", "n3", "is not a replica")
        self.sb.caught_up("n2", "n1")

    def test_whoever_keeps_a_replica_from_stopping_is_named(self):
        with servers.crowd(self.sb.node("n3"), 1) as (application,), application.cursor() as cursor:
            with self.sb.writer(rate=50):
                self.stops_in_vain(cursor)
            self.sb.caught_up("n3", "n1")
            # With one transaction to apply, MySQL says that its applier has read everything.
            self.stops_in_vain(cursor, "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (-1, 0)")
        self.sb.caught_up("n3", "n1")

    def stops_in_vain(self, cursor, write: str = "DO 0") -> None:
        cursor.execute("LOCK TABLES test_baton.acknowledged READ")
        self.sb.master.sql(write)
        waits = "SELECT 1 FROM information_schema.PROCESSLIST WHERE USER = 'system user' AND STATE LIKE 'Waiting for%lock'"
        self.wait(lambda: self.sb.node("n3").sql(waits), 10, "its applier waits")
        said = self.said(1, "stop-replica", "-i", self.address("n3")).stderr
        # Only MySQL 8.0 and later tell which session has locked tables; elsewhere the idle sessions are named.
        self.assertRegex(said, r"cannot stop while it waits for a lock: .*session \d+ of writer@")
        self.assertEqual(self.threads("n3"), ("Yes", "Yes"))
        cursor.execute("UNLOCK TABLES")
        self.assert_follows("n3")

    def test_gtid_can_be_left_and_taken_up_again(self):
        if not self.gtid:
            self.skipTest("these servers have none")
        with self.sb.writer(rate=100):
            self.do("disable-gtid", "n3")
            self.refuses("disable-gtid", "n3", "does not use GTID")
            self.assert_follows("n3")
            self.do("enable-gtid", "n3")
            self.refuses("enable-gtid", "n3", "uses GTID already")
            self.assert_follows("n3")
        self.assert_complete()

    def test_errant_transactions_go_away(self):
        uses = self.gtid and self.kind.family != "mariadb"
        self.write_on("n3", "CREATE DATABASE only_here")
        if not uses:
            return self.refuses("gtid-errant-reset-master", "n3", f"gtid-errant-reset-master will not operate on {self.address('n3')}")
        for command in ("gtid-errant-inject-empty", "gtid-errant-reset-master"):
            self.wait(lambda: self.errant("n3"), 15, "the errant transaction is seen")
            self.do(command, "n3")
            self.wait(lambda: not self.errant("n3"), 15, f"{command} ends that")
            self.refuses(command, "n3", f"{command} will not operate on {self.address('n3')}: it has no errant transactions")
            self.assert_follows("n3")
            self.write_on("n3", f"CREATE DATABASE here_after_{command.rsplit('-', 1)[1]}")
        return None

    def test_logs_writes_and_statements(self):
        master = self.sb.master
        first, _ = master.binlog_position()
        stem, number = first.rsplit(".", 1)
        third = f"{stem}.{int(number) + 2:0{len(number)}d}"
        self.do("flush-binary-logs", "n1", "-binlog", third)
        self.sb.node("n3").sql(f"STOP {self.kind.replica_word}")
        self.do("flush-binary-logs", "n1")
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 5)
            self.refuses("purge-binary-logs", "n1", "a replica may need what is before", "/latest")
            self.sb.node("n3").sql(f"START {self.kind.replica_word}")
            self.assert_follows("n3")
        for replica in ("n2", "n3"):
            self.sb.caught_up(replica, "n1")
        two_days_ago = time.time() - 2 * 86400
        os.utime(master.data / first, (two_days_ago, two_days_ago))

        def oldest_after_purging(age: str) -> str:
            self.do("purge-binary-logs", "n1", "-binlog", age)
            return next(iter(master.sql("SHOW BINARY LOGS")[0].values()))
        self.assertEqual(oldest_after_purging("3d"), first)
        second = f"{stem}.{int(number) + 1:0{len(number)}d}"
        self.wait(lambda: oldest_after_purging("1d") == second, 15, "the old log is deleted, once no session reads it")
        self.do("purge-binary-logs", "n1", "-binlog", third)
        self.assertEqual(next(iter(master.sql("SHOW BINARY LOGS")[0].values())), third)
        self.do("set-writeable", "n3")
        self.assertTrue(servers.writeable(self.sb.node("n3")))
        self.do("set-read-only", "n3")
        self.assertFalse(servers.writeable(self.sb.node("n3")))
        with servers.crowd(self.sb.node("n3"), 1) as (application,), application.cursor() as cursor, \
                concurrent.futures.ThreadPoolExecutor(1) as people:
            asked = people.submit(cursor.execute, "SELECT SLEEP(600)")
            asleep = "SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE 'SELECT SLEEP%'"
            number = self.wait(lambda: self.sb.node("n3").sql(asleep), 5, "it sleeps")[0]["ID"]
            self.do("kill-query", "n3", "-session", str(number))
            asked.exception(20)  # servers differ in what they answer
            self.assertEqual(self.sb.node("n3").sql(asleep), [])
            listed = self.baton.get(f"v2/sessions/{self.url('n3')}")
            self.assertIn(number, [one["id"] for one in listed if not one["isServersOwn"]])
            own = next(one["id"] for one in listed if one["isServersOwn"])
            with self.assertRaisesRegex(ApiError, "belongs to replication or to the server itself"):
                self.baton.api(f"kill-session/{self.url('n3')}/{own}")
            self.do("kill-session", "n3", "-session", str(number))
            self.wait(lambda: not self.sb.node("n3").sql(f"SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = {number}"), 10, "it is ended")
        self.assertEqual(self.baton.get(f"v2/binary-logs/{self.url('n1')}")[0]["name"], third)
        for command in ("disable-semi-sync-master", "enable-semi-sync-master"):
            if self.baton.get(f"instance/{self.url('n1')}")["SemiSyncAvailable"]:
                self.do(command, "n1")
                self.wait(lambda on=command.startswith("enable"): servers.waits_for_replicas(master) == on, 5, command)
