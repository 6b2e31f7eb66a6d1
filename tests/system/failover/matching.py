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
