# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Server settings that change what a failover or switchover must do."""
from sandbox import process
from sandbox.flavours import flavour

from .. import servers
from ..stage import Scenario, same_everywhere

LIMIT = process.HANG_LIMIT
MYSQL8 = ("mysql97", "mysql84", "mysql80")


class ThreeServers(Scenario):
    nodes = 3
    settings = {"InstancePollSeconds": 1}

    def insert(self, name, row):
        self.sb.node(name).sql(f"INSERT INTO test_baton.acknowledged VALUES ({row}, 0)")

    def address(self, name):
        return self.sb.node(name).address

    def fail_over(self):
        self.sb.fault("n1", "kill9")
        return self.settled(LIMIT)


class Asynchronous(ThreeServers):
    def test_a_stalled_master_is_not_replaced(self):
        self.wait_printed("an unresponsive master gets 8", "readiness")
        self.baton.restart(SilentMasterWaitMilliseconds=600_000)
        self.baton.wait_discovered("n1", 3)
        self.sb.fault("n1", "hang")
        self.wait_finding("n1", lambda one: "may only be stalled" in one["evidence"]["gate"]["why"], "Baton does not wait", LIMIT)
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")
        self.sb.fault("n1", "resume")
        self.assertIs(self.settled(), self.sb.master)
        self.assertIsNot(self.fail_over(), self.sb.master)

    def test_an_errant_transaction_of_the_former_source_is_reported(self):
        self.ends_otherwise = "two replicas have an errant transaction"
        self.command("relocate", "-i", self.address("n3"), "-d", self.address("n2"))
        self.sb.node("n2").sql("SET GLOBAL read_only = 0; CREATE DATABASE errant; SET GLOBAL read_only = 1")
        errant = self.wait(lambda: self.baton.instance("n2")["GtidErrant"], LIMIT, "it is not found where it was written")
        for row in (1, 2):
            self.insert("n1", row)
        self.wait(lambda: servers.rows_of(self.sb.node("n3")) == {1, 2}, LIMIT, "n3 does not replicate")
        self.command("relocate", "-i", self.address("n3"), "-d", self.address("n1"))
        self.wait(lambda: self.baton.instance("n3")["GtidErrant"] == errant, 20, "it is not reported for n3")
        self.holds_for(3, lambda: self.baton.instance("n3")["GtidErrant"] == errant, "it is forgotten")

    @same_everywhere
    def test_writable_replicas_are_not_in_replication_analysis_and_hide_nothing(self):
        self.ends_otherwise = "the replicas are writable"
        self.command("relocate", "-i", self.address("n3"), "-d", self.address("n2"))
        self.sb.node("n2").sql("SET GLOBAL read_only = 0")
        self.wait_finding("n2", lambda one: one["codes"] == "WriteableReplica", "it is not in /api/v2")
        self.assertEqual((self.command("replication-analysis"), self.baton.api("replication-analysis")), ("", []))
        servers.stop_receivers([self.sb.node("n3")])
        code = "AllIntermediateMasterReplicasNotReplicating"
        self.wait_printed(code, "replication-analysis")
        self.assertEqual([one["Analysis"] for one in self.baton.api("replication-analysis")], [code])
        self.assertEqual([one["codes"] for one in self.baton.findings()], [code, "WriteableReplica"])


class Lossless(ThreeServers):
    semi_sync, flavors = True, ("mariadb", "mariadb118", *MYSQL8)
    settings = {"SilentMasterWaitMilliseconds": 600_000}

    def test_a_hung_master_is_replaced_without_the_wait(self):
        self.wait_printed("semi-sync covers only a single failure", "readiness")
        self.sb.fault("n1", "hang")
        self.settled(LIMIT)
        self.assertEqual([node.value("SELECT @@GLOBAL.slave_net_timeout") for node in self.sb.nodes[1:]], [60, 60])

    def test_replicas_reconnect_soon_after_a_stall_without_a_failover(self):
        self.baton.restart(PromotionIgnoreHostnameFilters=["."])
        self.baton.wait_discovered("n1", 3)
        self.sb.fault("n1", "hang")
        self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "no replica was tested", LIMIT)
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")
        self.sb.fault("n1", "resume")
        self.assertIs(self.settled(), self.sb.master)

    def test_replicas_that_return_first_from_a_power_failure_wait_for_the_master(self):
        self.wait_printed("semi-sync covers only a single failure", "readiness")
        self.wait(lambda: all(self.baton.instance(name)["Uptime"] > 3 for name in ("n1", "n2", "n3")), LIMIT, "a restart cannot be seen")
        for name in ("n2", "n3"):
            self.sb.node(name).sql("STOP REPLICA SQL_THREAD")
        self.insert("n1", 1)
        self.sb.master.sql("SET sql_log_bin = 0; ALTER USER repl ACCOUNT LOCK")  # the test decides when the replicas connect again
        for name in ("n2", "n3", "n1"):
            self.sb.fault(name, "kill9")
        for name in ("n2", "n3"):
            self.sb.fault(name, "start")
        self.wait_finding("n1", lambda one: "discarded the relay log" in one["evidence"]["gate"]["why"], "it is not refused", LIMIT)
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")

        # The master fails again before the replicas have connected.
        self.sb.fault("n1", "start")
        self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"], LIMIT, "its return is not seen")
        self.sb.fault("n1", "kill9")
        self.wait_finding("n1", lambda one: "accept the loss" in one["evidence"]["gate"]["why"], "it is not refused again", LIMIT)
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")

        self.sb.fault("n1", "start")
        self.sb.master.sql("SET sql_log_bin = 0; ALTER USER repl ACCOUNT UNLOCK")
        for name in ("n2", "n3"):
            self.sb.node(name).sql("STOP REPLICA IO_THREAD; START REPLICA IO_THREAD")
        self.assertIs(self.settled(LIMIT), self.sb.master)
        self.wait(lambda: all(servers.rows_of(node) == {1} for node in self.sb.nodes), LIMIT, "the acknowledged row is lost")


class OnMariaDb(ThreeServers):
    semi_sync, flavors = True, ("mariadb",)

    def test_a_replica_that_is_a_semi_sync_source_too_applies_after_a_failover(self):
        self.sb.node("n3").sql("SET GLOBAL rpl_semi_sync_master_enabled = 1")
        self.insert(self.fail_over().name, 1)
        self.wait(lambda: servers.rows_of(self.sb.node("n3")) == {1}, 20, "its SQL thread hangs")

    def test_a_switchover_without_a_replication_account_says_so_before_and_after(self):
        self.ends_otherwise = "the old master cannot replicate"
        self.wait_printed("starts writable", "readiness")
        self.baton.restart(AuditToBackendDB=True)
        switchover = ("graceful-master-takeover-auto", "-i", self.address("n1"), "-d", self.address("n2"))
        self.assertIn("set ReplicationCredentialsQuery", self.command(*switchover, "--dry-run"))
        self.assertIn("partly done", self.said(0, *switchover).stderr)
        self.assertTrue(self.store("SELECT 1 FROM audit WHERE message LIKE 'partly done%'"))
        self.assertIn("partly done", [act["outcome"] for act in self.baton.get("v2/audit")["acts"]])
        self.assertIn("set ReplicationCredentialsQuery", self.said(1, "rejoin", "-i", self.address("n1"), "--dry-run").stderr)


class OnMySql(ThreeServers):
    flavors = MYSQL8

    def test_an_offline_replica_is_no_candidate(self):
        self.sb.node("n2").sql("SET GLOBAL offline_mode = 1")
        self.assertIn("offline_mode", self.said(1, "graceful-master-takeover", "-i", self.address("n1"), "-d", self.address("n2")).stderr)
        self.wait(lambda: "offline_mode" in self.baton.instance("n2")["Problems"], LIMIT, "it is not shown")
        servers.stop_receivers([self.sb.node("n3")])
        self.insert("n1", 1)
        self.sb.caught_up("n2", "n1")
        master = self.fail_over()
        self.assertEqual((master.name, servers.rows_of(master)), ("n3", {1}))
        self.assertEqual(self.sb.node("n2").value("SELECT @@GLOBAL.offline_mode"), 1)

    def test_a_former_master_no_longer_starts_writable(self):
        persisted = "SELECT VARIABLE_VALUE FROM performance_schema.persisted_variables WHERE VARIABLE_NAME = 'read_only'"
        self.sb.master.sql("SET PERSIST read_only = OFF")
        self.baton.restart()
        self.wait_printed("starts writable", "readiness")
        self.command("graceful-master-takeover-auto", "-i", self.address("n1"), "-d", self.address("n2"))
        self.assertEqual([node.value(persisted) for node in self.sb.nodes], ["ON", None, None])


class WithoutAutoPosition(ThreeServers):
    flavors, gtid = MYSQL8, False
    options = ("--gtid-mode=ON_PERMISSIVE", "--enforce-gtid-consistency=ON")
    ends_otherwise = "a replica is lost"

    def test_the_advice_after_a_refused_failover_works(self):
        self.sb.fault("n1", "kill9")
        self.wait_finding("n1", lambda one: f"`baton recover {self.address('n1')}`" in one["evidence"]["gate"]["why"], "no advice")
        self.command("recover", "-i", self.address("n1"))
        self.assertEqual([servers.writeable(node) for node in self.sb.nodes[1:]], [True, False])


class MixedVersions(ThreeServers):
    flavors, begins = ("mysql8020",), False

    def upgrade(self, node):
        newer = flavour("mysql84")
        newer.fetch(lambda _: None)
        node.fault("stop")
        own = [*self.kind.server_argv(), "--no-defaults", *self.kind.base_options()]
        node.argv = [*newer.server_argv(), "--no-defaults", *newer.base_options(), *node.argv[len(own):]]
        node.flavor = newer.name
        node.fault("start")

    def test_an_older_replica_fetches_from_a_newer_one_and_is_promoted(self):
        self.upgrade(self.sb.node("n3"))
        self.sb.caught_up("n3", "n1")
        self.begin()
        self.wait_printed("runs a newer version", "readiness")
        servers.stop_receivers([self.sb.node("n2")])
        for row in range(5):
            self.insert("n1", row)
        self.sb.caught_up("n3", "n1")
        master = self.fail_over()
        self.assertEqual((master.name, servers.rows_of(master)), ("n2", set(range(5))))
