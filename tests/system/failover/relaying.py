# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server dies that others replicate from and that replicates itself."""

from .. import servers
from .killing import Failover


class Intermediate(Failover):
    """Below n1 are n2 and n3, below n2 are n4 and n5."""

    nodes, shape = 5, "tree"

    def configured(self) -> dict:
        return {"PostFailoverProcesses": [f"echo {{failedPort}} {{successorPort}} {{isSuccessful}} >> {self.sb.folder}/told"]}

    def test_its_replicas_go_on_below_a_sibling(self):
        sibling, orphans = self.sb.node("n3"), [self.sb.node("n4"), self.sb.node("n5")]
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 5)
            self.sb.fault("n2", "kill9")
            self.wait(lambda: all(servers.follows(node, sibling) for node in orphans), 20, "they follow the sibling")
            recovery = self.wait(lambda: self.successful("n2"), 10, "it is recorded")
            self.assertEqual((recovery["SuccessorKey"]["Port"], recovery["LostReplicas"]), (sibling.port, []))
            self.assertEqual((self.sb.folder / "told").read_text(), f"{self.sb.node('n2').port} {sibling.port} true\n")
            self.assertTrue(servers.writeable(self.sb.master))
            self.sb.fault("n2", "start")
            self.wait(lambda: servers.follows(self.sb.node("n2"), self.sb.master), 30, "it is a replica without replicas")
            self.assertFalse(self.baton.instance("n2")["IsDowntimed"])
            # A recovery blocks only others of its own kind.
            began = self.sb.fault("n1", "kill9")
            writer.await_ack(began, 15, other_than="n1")


class IntermediateByCoordinates(Intermediate):
    gtid = False
    flavors = ("mariadb", "mariadb118")


class CoMaster(Failover):
    """n1 and n2 replicate from each other, n3 from n1, which takes the writes."""

    nodes, shape = 3, "co-masters"
    semi_sync = False

    def test_the_other_one_takes_over_and_stays_the_only_one(self):
        old, other = self.sb.node("n1"), self.sb.node("n2")
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 5)
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            self.assertEqual(successor.address, other.address)
            self.sb.fault("n1", "start")
            self.wait(lambda: servers.source_of(old) == other.address and not servers.writeable(old), 20, "it is read-only below its successor")
            self.assertTrue(servers.writeable(other))

    def test_one_that_comes_back_with_more_does_not_mix_it(self):
        old, other = self.sb.node("n1"), self.sb.node("n2")
        servers.stop_receivers(self.sb.nodes[1:])
        old.sql("CREATE DATABASE only_here")
        self.sb.fault("n1", "kill9")
        for node in self.sb.nodes[1:]:
            node.sql(f"START {self.kind.replica_word} IO_THREAD")
        self.wait(lambda: servers.writeable(other), 20, "the other one takes over")
        self.wait(lambda: self.successful("n1"), 20, "it is recorded")
        self.sb.fault("n1", "start")
        self.wait(lambda: "its replication is stopped" in self.baton.log_text(), 20, "it is told")
        self.assertFalse(servers.writeable(old))
        self.assertEqual(old.replica_status().sql, "No")
