# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Which replica takes over, and that it has applied everything it received before it takes writes."""

import contextlib
import subprocess

from sandbox import TooLate
from sandbox.flavours.base import REPLICATION_USER
from year import rebuilding

from .. import servers
from .killing import Failover
from .untidy import acknowledged, has_received, logged_in_part


class Marked(Failover):
    def register(self, server: str, rule: str) -> None:
        """A candidate's rule, as the command `register-candidate` would store it."""
        host, port = self.sb.node(server).address.rsplit(":", 1)
        self.store("INSERT OR REPLACE INTO candidate_database_instance (hostname, port, promotion_rule, last_suggested) "
                   "VALUES (?, ?, ?, datetime('now'))", host, int(port), rule)
        self.wait(lambda: self.baton.instance(server)["PromotionRule"] == rule, 10, "the rule is read")


class Choosing(Marked):
    same_everywhere = True

    def test_one_that_must_not_be_promoted_is_not(self):
        self.register("n2", "must_not")
        self.register("n4", "prefer")
        with self.sb.writer(rate=50) as writer:
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            self.assertEqual(successor.name, "n4")

    def test_without_anybody_to_promote_nothing_is_changed_and_the_gate_says_so(self):
        self.ends_otherwise = "no replica may take over"
        for name in ("n2", "n3", "n4"):
            self.register(name, "must_not")
        self.sb.fault("n1", "kill9")
        found = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "no candidate")
        self.assertIn("must_not", found["evidence"]["gate"]["why"])
        for name in ("n2", "n3", "n4"):
            self.assertEqual(servers.source_of(self.sb.node(name)), self.sb.master.address)
            self.assertFalse(servers.writeable(self.sb.node(name)))


class CutOffEarlier(Failover):
    nodes, semi_sync = 2, False
    ends_otherwise = "the replica lacks too much to take over"

    def test_the_readiness_command_gives_the_leaders_refusal(self):
        self.sb.fault("n2", "kill9")
        self.sb.master.sql("CREATE DATABASE unsent")
        self.holds_for(12, lambda: not self.baton.recoveries(), "the master is up")  # the transaction becomes an old one
        self.sb.fault("n1", "hang")
        self.sb.fault("n2", "start")
        self.wait_finding("n1", lambda one: "lacks" in one["evidence"]["gate"]["why"], "the failover is refused", 90)
        self.wait(lambda: "best replica and lacks" in self.said(None, "readiness").stdout, 30, "the command says so too")


class Restored(Marked):
    """n2 was restored from a dump that is newer than what n3 has. MariaDB would let n3 follow it, and skip what is in between."""

    flavors = ("mariadb", "mariadb118")

    def test_a_replica_that_is_behind_the_dump_does_not_follow_it(self):
        try:
            self.tries_to_let_it_follow()
        except AssertionError as error:
            raise TooLate(f"unless n2 was too slow to show its logs: {error}") from error

    def tries_to_let_it_follow(self) -> None:
        restored, behind = self.sb.node("n2"), self.sb.node("n3")
        self.register("n2", "prefer")
        with self.sb.writer(rate=50) as writer:
            self.wait(lambda: servers.rows_of(behind), 30, "it has a row")
            behind.sql("STOP SLAVE SQL_THREAD")
            self.wait(lambda: len(writer.acks()) > len(servers.rows_of(behind)) + 5, 30, "it is behind")
            restored.sql("STOP SLAVE")
            subprocess.run([rebuilding.tool(self.sb), str(restored.port), str(self.sb.master.port)], check=True)
            restored.sql("FLUSH BINARY LOGS; START SLAVE")
            count = len(writer.acks())
            self.wait(lambda: all(len(servers.rows_of(node)) > count + 5 for node in (restored, self.sb.node("n4"))), 30,
                      "the others are past the dump")
            said = self.said(1, "move-gtid", "-i", behind.address, "-d", restored.address)
            self.assertRegex(said.stderr, "has purged [0-9]+ transaction")
            # If n3 alone received the last transaction, it would apply its relay log as the donor, and no longer be behind.
            writer.pause()
            self.sb.caught_up("n2", "n1")
            self.sb.fault("n1", "kill9")
            recovery = self.wait(lambda: self.successful("n1"), 40, "no recovery of n1 was successful")
        self.assertEqual({fate[0]: fate[1] for fate in self.fates(recovery["UID"])},
                         {restored.port: "promoted", behind.port: "lost", self.sb.node("n4").port: "reattached"})
        behind.sql("STOP SLAVE; RESET SLAVE ALL")
        self.assertRegex(self.said(1, "rejoin", "-i", behind.address, "-d", restored.address).stderr, "has purged [0-9]+ transaction")


class Fetching(Marked):
    """The one that is to take over lacks what others have received: it fetches that from them first."""

    def test_a_preferred_server_that_is_behind_loses_nothing(self):
        self.register("n4", "prefer")
        with self.sb.writer(rate=100) as writer:
            # Replicas that lose their connection from now on get no new one; connected ones stay so.
            with servers.root_session(self.sb.master) as session:
                session("SET sql_log_bin=0")
                session(f"DROP USER '{REPLICATION_USER}'@'%'")
            for word in ("STOP", "START"):
                self.sb.node("n4").sql(f"{word} {self.kind.replica_word} IO_THREAD")
            behind = len(writer.acks())
            self.wait(lambda: len(writer.acks()) > behind + 50, 10, "writes go on")
            before = list(writer.acks())[:-20]
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            self.assertEqual(successor.name, "n4")
            self.assertEqual(writer.lost("n4", before), [])
        dossier = self.baton.dossier(recovery["UID"])
        self.assertEqual([step["state"] for step in dossier["steps"] if step["kind"] == "fetch"], ["done"])
        self.assertEqual(dossier["plan"]["knownLoss"], 0)


class Draining(Failover):
    # After a death that reset its connection, a receiver reports the loss only after its next attempt.
    timeouts = "tuned"

    def test_what_was_received_is_applied_before_the_promotion(self):
        replicas = self.sb.nodes[1:]
        with self.sb.writer(rate=100) as writer, contextlib.ExitStack() as locks:
            for replica in replicas:
                session = locks.enter_context(servers.root_session(replica))
                session("LOCK TABLES test_baton.acknowledged READ")  # the applier waits, the receiver does not
            acknowledged = len(writer.acks())
            self.wait(lambda: len(writer.acks()) > acknowledged + 100, 10, "writes go on")
            self.assertTrue(all(len(writer.lost(node.name)) > 50 for node in replicas), "the appliers do not wait")
            before = list(writer.acks())[:-20]
            killed = self.sb.fault("n1", "kill9")
            self.wait(lambda: self.steps_of("drain"), 10, "somebody is being drained")
            self.assertEqual(self.steps_of("set-writeable"), [], "promoted without having applied what it received")
            locks.close()
            _, successor = self.failed_over(killed, writer)
        self.assertEqual(writer.lost(successor.name, before), [])

    def steps_of(self, kind: str) -> list[dict]:
        """The steps of that kind begun so far."""
        return [step for one in self.baton.recoveries() for step in self.baton.dossier(one["UID"])["steps"]
                if step["kind"] == kind]


class WaitingLog(Marked):
    """A replica that logs only in part, and whose commits wait for acknowledgements that never come. On MariaDB they
    hold a lock that also guards the settings of its binary log. It is no candidate, and its applier has to be stopped
    all the same."""

    flavors = ("mariadb", "mysql97")

    def test_it_is_not_promoted_and_follows(self):
        untidy = self.sb.node("n2")
        self.register("n2", "prefer")
        logged_in_part(self, untidy, None)
        if self.kind.family == "mariadb":
            for statement in ("STOP SLAVE SQL_THREAD", "SET GLOBAL slave_parallel_threads = 4", "START SLAVE SQL_THREAD"):
                untidy.sql(statement)
        acknowledged(self, untidy, None)
        with self.sb.writer(rate=100) as writer:
            self.wait(lambda: has_received(untidy), 20, "its commits wait")
            writer.pause()
            for node in self.sb.nodes[2:]:  # rows that only the untidy one had received would keep it from following
                self.sb.caught_up(node.name, "n1")
            killed = self.sb.fault("n1", "kill9")
            writer.resume()
            _, successor = self.failed_over(killed, writer)
        self.assertNotEqual(successor.name, "n2")
