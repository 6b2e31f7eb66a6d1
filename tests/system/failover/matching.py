# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Failovers by Pseudo-GTID in which the binlog of the candidate, n2, differs from that of its sibling."""

from .. import servers
from .killing import Failover

ROWS = "SELECT id, at_ms FROM test_baton.acknowledged ORDER BY id"


class Matcher(Failover):
    nodes, gtid, flavors = 3, False, ("mysql84", "mysql8020")
    settings = {"PseudoGTIDPattern": "pseudo_asc:", "BinlogEventsChunkSize": 3}

    def setUp(self) -> None:
        super().setUp()
        self.candidate, self.sibling = self.sb.nodes[1:]
        self.command("register-candidate", "-i", self.candidate.address, "--promotion-rule", "prefer")

    def reconfigure_candidate(self, statement: str) -> None:
        self.candidate.sql(f"STOP {self.kind.replica_word}; {statement}; START {self.kind.replica_word}")

    def write(self, statement: str, replicas=("n2", "n3")) -> None:
        self.sb.master.sql(statement)
        for name in replicas:
            self.sb.caught_up(name, "n1")

    def write_entry(self) -> None:
        self.write("INSERT INTO test_baton.acknowledged VALUES (1, 0), (2, 0); DROP VIEW IF EXISTS meta.`pseudo_asc:1`")

    def update(self, row: int, replicas=("n2", "n3")) -> None:
        self.write(f"UPDATE test_baton.acknowledged SET at_ms = at_ms + 1 WHERE id = {row}", replicas)

    def fail_over(self) -> dict:
        self.sb.fault("n1", "kill9")
        return self.wait(lambda: self.successful("n1"), 30, "n1 is replaced")

    def assert_sibling_is_matched(self) -> None:
        self.assertEqual(self.fail_over()["LostReplicas"], [])
        self.sibling.sql(f"START {self.kind.replica_word}")
        self.assertIs(self.settled(), self.candidate)
        self.candidate.sql("INSERT INTO test_baton.acknowledged VALUES (3, 0)")
        self.wait(lambda: 3 in servers.rows_of(self.sibling), 20, "the sibling replicates")
        self.assertEqual(self.sibling.sql(ROWS), self.candidate.sql(ROWS))


class DifferentBinlogs(Matcher):
    def test_compression_and_a_local_analyze_table_are_matched(self):
        self.reconfigure_candidate("SET GLOBAL binlog_transaction_compression = 1")
        self.write_entry()
        self.update(1)
        self.candidate.sql("SET GLOBAL super_read_only = 0; ANALYZE TABLE test_baton.acknowledged")
        self.update(1)
        self.sibling.sql(f"STOP {self.kind.replica_word} IO_THREAD")
        self.update(2, ["n2"])
        self.assert_sibling_is_matched()


class DroppedEntries(Matcher):
    flavors = ("mysql84",)

    def test_a_replica_that_is_as_far_as_the_new_master_needs_no_entry(self):
        self.reconfigure_candidate("CHANGE REPLICATION FILTER REPLICATE_WILD_IGNORE_TABLE = ('meta.%')")
        self.write_entry()
        self.update(1)
        self.wait_printed("if they drop the Pseudo-GTID entries", "readiness")
        self.candidate, self.sibling = self.sibling, self.candidate  # a replica with filters is not promoted
        self.assert_sibling_is_matched()


class CommitOrder(Matcher):
    flavors = ("mysql84",)
    options = ("--replica-preserve-commit-order=0",)

    def test_a_sibling_that_is_behind_is_not_matched_against_a_reordered_binlog(self):
        self.write_entry()
        with servers.root_session(self.candidate) as session:
            session("BEGIN")
            session("SELECT id FROM test_baton.acknowledged WHERE id = 1 FOR SHARE")
            self.update(1, ["n3"])
            self.sibling.sql("STOP REPLICA IO_THREAD")
            self.update(2, [])
            self.wait(lambda: self.candidate.sql(ROWS)[1]["at_ms"] == 1, 20, "the second update overtakes the first")
        refusal = self.said(None, "correlate-binlog-pos", "-i", self.sibling.address, "-d", self.candidate.address).stderr
        self.assertEqual([key["Port"] for key in self.fail_over()["LostReplicas"]], [self.sibling.port])
        self.assertEqual(servers.source_of(self.sibling), self.sb.master.address)
        self.assertRegex(self.baton.log.read_text(), "WARN.* is lost: .*replica_preserve_commit_order=OFF")
        self.assertIn("replica_preserve_commit_order=OFF", refusal)

    def test_a_sibling_that_has_received_everything_is_kept(self):
        self.wait_printed("replica_preserve_commit_order=OFF", "readiness")
        self.write_entry()
        self.update(1)
        self.assert_sibling_is_matched()
