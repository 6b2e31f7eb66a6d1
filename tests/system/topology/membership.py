# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Group Replication and Galera choose their own writable servers; Baton looks after their asynchronous replicas."""
from harness.groups import form_galera
from sandbox import process

from .. import servers
from ..stage import Scenario

LIMIT = process.HANG_LIMIT


class GroupWithReplica(Scenario):
    """n1, n2 and n3 are a group; n4 replicates from n1."""

    timeouts = "tuned"
    settings = {"RecoverNonWriteableMaster": True, "RecoverUnwritableMasterAfterSeconds": 1, "InstancePollSeconds": 1}
    ends_otherwise = "members of a group have no source"

    def insert(self, node, row):
        node.sql(f"INSERT INTO test_baton.acknowledged VALUES ({row}, 0)")

    def assert_replica_moves(self):
        members, replica = self.sb.nodes[1:3], self.sb.node("n4")
        writable = self.wait(lambda: next(filter(servers.writeable, members), None), LIMIT, "the group elects nobody")
        self.wait(lambda: any(servers.follows(replica, node) for node in members), LIMIT, "the replica stays")
        self.insert(writable, 100)
        self.wait(lambda: servers.rows_of(replica) == servers.rows_of(writable), LIMIT, "the replica lacks rows")
        self.assertFalse(servers.writeable(replica))
        self.assertEqual({one["AnalysisEntry"]["Analysis"] for one in self.baton.recoveries()}, {"DeadReplicationGroupMemberWithReplicas"})

    def assert_not_replaced_on_request(self, reason):
        member, replica = self.sb.master.address, self.sb.node("n4").address
        for command in ("graceful-master-takeover-auto", "force-master-takeover"):
            self.assertIn(reason, self.said(1, command, "-i", member, "-d", replica).stderr)


class GroupReplication(GroupWithReplica):
    shape, flavors = "group", ("mysql97", "mysql84", "mysql80")

    def test_a_member_that_leaves_stays_read_only_and_its_replica_moves(self):
        self.holds_for(8, lambda: not self.baton.recoveries(), "an idle primary was replaced")
        self.assert_not_replaced_on_request("Group Replication")
        self.sb.master.sql("STOP GROUP_REPLICATION")
        self.assert_replica_moves()
        self.assertFalse(servers.writeable(self.sb.master))
        self.assertNotIn("set-writeable", self.said(None, "readiness").stdout)


class Galera(GroupWithReplica):
    flavors, begins = ("mariadb",), False

    def begin_cluster(self, **options):
        form_galera(self.sb, self.sb.nodes[:3], **options)
        for row, node in enumerate(self.sb.nodes[:3]):
            self.insert(node, row)
        self.sb.caught_up("n4", "n1")
        self.begin()

    def test_the_nodes_are_one_cluster_and_the_replica_of_a_dead_one_moves(self):
        self.begin_cluster()
        self.assertEqual([line[0] for line in self.baton.topology("n1").splitlines()[1:]], ["‡", "‡", "+"])
        self.assertEqual(self.command("replication-analysis"), "")
        self.assert_not_replaced_on_request("Galera")
        self.sb.fault("n1", "kill9")
        self.assert_replica_moves()

    def test_the_replica_of_a_node_outside_the_primary_component_moves(self):
        self.begin_cluster()
        self.sb.master.sql("SET GLOBAL wsrep_provider_options = 'gmcast.isolate=1'")
        self.assert_replica_moves()

    def test_without_shared_gtids_the_replica_waits_and_is_promoted_only_by_hand_when_all_nodes_are_gone(self):
        self.begin_cluster(shared_gtids=False)
        replica = self.sb.node("n4")
        self.sb.fault("n1", "kill9")
        self.wait_finding("n1", lambda one: "wsrep_gtid_mode" in one["evidence"]["gate"]["why"], "the setting is not named", LIMIT)
        self.assert_not_replaced_on_request("Galera")
        for name in ("n2", "n3"):
            self.sb.fault(name, "kill9")
        self.holds_for(3, lambda: not servers.writeable(replica), "the replica was promoted")
        self.command("force-master-failover", "-i", self.sb.master.address)
        self.assertTrue(servers.writeable(replica))
