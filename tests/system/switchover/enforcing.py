# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The keys of orchestrator that change a server's semi-sync or read-only settings."""

from sandbox import process

from .. import servers
from ..stage import Scenario


def acknowledges(node):
    rows = node.sql("SHOW STATUS WHERE Variable_name IN ('Rpl_semi_sync_slave_status', 'Rpl_semi_sync_replica_status')")
    return [row["Value"] for row in rows] == ["ON"]


class Enforcing(Scenario):
    """Semi-sync is installed and off. Its timeout is an hour."""

    nodes = 3
    semi_sync = True
    settings = {"DetectSemiSyncEnforcedQuery": "SELECT 1", "ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY,
                "UseSuperReadOnly": True}

    def begin(self, **overrides):
        for node in self.sb.nodes:
            for row in node.sql("SHOW GLOBAL VARIABLES LIKE 'rpl_semi_sync_%_enabled'"):
                node.sql(f"SET GLOBAL {row['Variable_name']}=0")
            if node.source:
                node.sql(f"STOP {self.kind.replica_word}; START {self.kind.replica_word}")
        super().begin(**overrides)
        self.wait(lambda: all(one["SemiSyncPriority"] for one in self.baton.get("all-instances")), process.HANG_LIMIT, "no priorities")

    def assert_semi_sync(self, master, *replicas):
        self.wait(lambda: [one for one in self.sb.nodes if one.alive and servers.waits_for_replicas(one)] == [master]
                  and all(map(acknowledges, replicas)), process.HANG_LIMIT, "semi-sync is not on")
        master.sql("CREATE DATABASE acknowledged")

    def test_a_move_and_a_switchover_enable_semi_sync(self):
        n1, n2, n3 = self.sb.nodes
        self.command("relocate", "-i", n3.address, "-d", n2.address)
        self.wait(lambda: acknowledges(n3), process.HANG_LIMIT, "the moved replica does not acknowledge")
        self.assertFalse(acknowledges(n2) or servers.waits_for_replicas(n1) or servers.waits_for_replicas(n2))
        self.command("graceful-master-takeover-auto", "-i", n1.address, "-d", n2.address)
        self.assert_semi_sync(n2, n1, n3)
        if self.kind.family != "mariadb":
            self.assertEqual([one.value("SELECT @@super_read_only") for one in (n1, n2)], [1, 0])

    def test_a_failover_enables_semi_sync(self):
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        master = self.settled()
        self.assert_semi_sync(master, *(one for one in self.sb.nodes[1:] if one is not master))

    def test_a_master_waits_only_once_a_replica_acknowledges(self):
        n1, n2, n3 = self.sb.nodes
        self.command("register-candidate", "-i", n3.address, "-promotion-rule", "must_not")
        self.command("graceful-master-takeover", "-i", n1.address, "-d", n2.address)
        n2.sql("CREATE DATABASE alone")
        self.assertFalse(acknowledges(n3) or servers.waits_for_replicas(n2))
        self.command("start-replica", "-i", n1.address)
        self.assert_semi_sync(n2, n1)


class Exactly(Scenario):
    nodes, semi_sync = 3, True
    settings = {"DetectSemiSyncEnforcedQuery": "SELECT 1", "EnforceExactSemiSyncReplicas": True}

    def test_another_replica_acknowledges_before_the_only_one_is_moved_away(self):
        self.baton.wait_recovered("n1")
        staying, moved = sorted(self.sb.nodes[1:], key=acknowledges)
        self.assertFalse(acknowledges(staying))
        self.baton.api("disable-global-recoveries")
        self.command("relocate", "-i", moved.address, "-d", staying.address)
        self.sb.master.sql("CREATE DATABASE acknowledged")
        self.baton.api("enable-global-recoveries")


class UnderLoad(Scenario):
    nodes, semi_sync, flavors = 2, True, ("mariadb105",)

    def test_a_commit_that_is_under_way_does_not_hang_when_semi_sync_is_enabled(self):
        master = self.sb.master
        with servers.LocalClient(master, 10**6, pause=0):
            for _ in range(30):
                # On a busy host, this takes MariaDB 10.5 longer than Baton waits for a statement.
                master.sql("SET GLOBAL rpl_semi_sync_master_enabled = 0", process.HANG_LIMIT)
                self.baton.api(f"enable-semi-sync-master/{master.host}/{master.port}")
                before = master.binlog_position()
                self.wait(lambda before=before: master.binlog_position() != before, 20, "the commit hangs")
