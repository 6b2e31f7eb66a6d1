# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What becomes of a channel's settings when Baton gives it another master."""

import re

from sandbox import Sandbox

from .. import servers
from ..failover.policies import Managed
from ..stage import OPTIONS, sandbox_name
from ..switchover.switching import AUTO, Switcher

SETTINGS = ("SELECT * FROM performance_schema.replication_connection_configuration "
            "JOIN performance_schema.replication_applier_configuration USING (CHANNEL_NAME)")


class ChannelSettings(Switcher):
    flavors = ("mysql84", "mysql97")

    def test_an_old_master_gets_the_settings_of_its_siblings(self):
        account = "'app''lier'@'localhost'"
        self.sb.master.sql(f"CREATE USER {account}; GRANT ALL ON *.* TO {account}")
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
            node.sql(f"STOP REPLICA; CHANGE REPLICATION SOURCE TO PRIVILEGE_CHECKS_USER={account}, REQUIRE_ROW_FORMAT=1, GTID_ONLY=1, "
                     "REQUIRE_TABLE_PRIMARY_KEY_CHECK=ON, SOURCE_TLS_CIPHERSUITES='TLS_AES_256_GCM_SHA384', "
                     "SOURCE_COMPRESSION_ALGORITHMS='zstd', SOURCE_ZSTD_COMPRESSION_LEVEL=5; START REPLICA")
        self.assert_tree()
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.assertEqual(self.sb.node("n1").sql(SETTINGS), self.sb.node("n3").sql(SETTINGS))
        self.sb.fault("n2", "kill9")
        self.baton.wait_recovered("n2")
        master = self.settled()
        self.sb.fault("n2", "start")
        self.wait(lambda: self.said(None, "rejoin", "-i", self.address("n2")).returncode == 0, 30, "n2 rejoins")
        self.assertEqual(self.sb.node("n2").sql(SETTINGS), self.sb.node("n3" if master.name == "n1" else "n1").sql(SETTINGS))


class OddChannelName(Managed):
    flavors = ("mysql84",)

    def prepare(self) -> None:
        source = self.sb.master
        change, start = self.kind.attach(source.host, source.port, True, True, *source.binlog_position())[-2:]
        for node in self.sb.nodes[1:]:
            node.sql(f"STOP REPLICA; RESET REPLICA ALL; {change} FOR CHANNEL 'east; west'; {start} FOR CHANNEL 'east; west'")

    def test_a_semicolon_in_it_does_not_disturb_a_failover(self):
        self.sb.fault("n1", "kill9")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])
        self.settled()


class SecondChannel(Switcher):
    flavors = ("mariadb", "mysql84")

    def test_the_advice_for_a_channel_that_has_stopped_works(self):
        self.ends_otherwise = "n3 has the transactions of another cluster"
        other = Sandbox.up(sandbox_name(), flavor=self.kind.name, nodes=1, baton=OPTIONS.baton)
        self.addCleanup(other.down)
        side, replica, is_mariadb = other.master, self.sb.node("n3"), self.kind.family == "mariadb"
        side.sql("SET GLOBAL server_id = 77" + ("; SET GLOBAL gtid_domain_id = 7" if is_mariadb else ""))
        change, start = self.kind.attach(side.host, side.port, False, True, *side.binlog_position())[-2:]
        replica.sql("SET GLOBAL read_only = 0; SET GLOBAL read_only = 1")  # without super_read_only
        table = "CREATE TABLE test_baton.twice (id INT PRIMARY KEY)"
        replica.sql(f"{change} FOR CHANNEL 'side'; {start} FOR CHANNEL 'side'")
        replica.sql(f"SET sql_log_bin = 0; {table}; INSERT INTO test_baton.twice VALUES (1)")
        side.sql(f"SET sql_log_bin = 0; {table}; SET sql_log_bin = 1; INSERT INTO test_baton.twice VALUES (1)")
        self.wait(lambda: any(one["Key"]["Port"] == replica.port for one in self.baton.get("problems") or []), 30, "it is listed")
        self.wait_printed("Fix that", "explain", "-i", replica.address)
        advice = re.search(r"run there: (.*);", self.command("explain", "-i", replica.address))[1]
        replica.sql(f"SET sql_log_bin = 0; DELETE FROM test_baton.twice; {advice}")
        self.wait(lambda: replica.sql("SELECT id FROM test_baton.twice"), 20, "the channel replicates again")


class VirtualName(Switcher):
    same_everywhere = True

    def test_a_replica_is_pointed_to_the_virtual_name_and_stays_in_its_cluster(self):
        master, replica = self.sb.nodes[1:]
        self.command("register-hostname-unresolve", "-i", master.address, "--hostname", "127.1")  # short for 127.0.0.1
        self.command("relocate", "-i", replica.address, "-d", master.address)
        self.assertEqual(servers.source_of(replica), f"127.1:{master.port}")
        self.wait(lambda: self.baton.instance("n3")["MasterKey"] == {"Hostname": master.host, "Port": master.port}, 20, "n3 is below n2")
        self.command("relocate", "-i", replica.address, "-d", self.address("n1"), "--skip-unresolve")
        self.assert_tree()
        self.command("repoint", "-i", replica.address)
        self.assertEqual(servers.source_of(replica), f"127.1:{self.sb.master.port}")
        self.command("deregister-hostname-unresolve", "-i", master.address)
        self.wait(lambda: self.said(None, "repoint", "-i", replica.address).returncode == 0, 20, "the service has looked the name up")
        self.assert_tree()


class SourceLists(Switcher):
    flavors = ("mysql84", "mysql97")
    begins = False

    def begin_with_lists(self, retries: int) -> None:
        for node in self.sb.nodes[1:]:
            for rank, source in enumerate(one for one in self.sb.nodes if one is not node):
                node.sql(f"SELECT asynchronous_connection_failover_add_source('', '{source.host}', {source.port}, '', {90 - rank})")
            node.sql("STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_CONNECTION_AUTO_FAILOVER=1, SOURCE_CONNECT_RETRY=1, "
                     f"SOURCE_RETRY_COUNT={retries}; START REPLICA")
        self.assert_tree()
        self.begin()

    def assert_replaced_for_good(self) -> None:
        master = self.settled(40)
        (replica,) = (node for node in self.sb.nodes[1:] if node is not master)
        self.wait(lambda: f"AUTO_FAILOVER is now off on {replica.address}" in self.baton.log.read_text(), 20, "the log says so")
        self.assertEqual(replica.sql(SETTINGS)[0]["SOURCE_CONNECTION_AUTO_FAILOVER"], "0")

    def test_a_repointed_replica_cannot_return_to_the_old_master(self):
        self.begin_with_lists(1000)
        self.wait_printed("SOURCE_CONNECTION_AUTO_FAILOVER=1", "readiness")
        self.sb.fault("n1", "kill9")
        self.assert_replaced_for_good()

    def test_replicas_that_chose_each_other_get_a_master(self):
        self.begin_with_lists(1)
        self.baton.api("disable-global-recoveries")
        self.sb.fault("n1", "kill9")
        one, other = self.sb.nodes[1:]

        def is_loop() -> bool:
            return servers.follows(one, other) and servers.follows(other, one)
        self.wait(is_loop, 30, "they form a loop")
        self.holds_for(3, is_loop, "nothing is changed while recoveries are disabled")
        claimed = other.address.replace(":", "/")
        self.baton.api(f"tag/{claimed}/baton-seeding/somebody")
        self.baton.api("enable-global-recoveries")
        self.wait(lambda: "is being overwritten by somebody" in self.baton.log_text(), 20, "the repair names the holder of a claim")
        self.assertTrue(is_loop())
        self.baton.api(f"untag/{claimed}/baton-seeding")
        self.assert_replaced_for_good()

    def test_a_replica_that_chose_the_candidate_cannot_return_to_the_old_master(self):
        self.begin_with_lists(1)
        self.sb.node("n2").sql("STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_RETRY_COUNT=1000; START REPLICA")
        self.baton.api("disable-global-recoveries")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: servers.follows(self.sb.node("n3"), self.sb.node("n2")), 30, "n3 chooses n2")
        self.move("discover", "n3")
        self.baton.api("enable-global-recoveries")
        self.assert_replaced_for_good()

    def test_replicas_that_choose_during_the_failover_get_a_master(self):
        self.begin_with_lists(1)
        self.sb.fault("n1", "kill9")
        self.assert_replaced_for_good()
