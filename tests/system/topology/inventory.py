# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What servers are called, what is asked of them beside their replication, and how they come and go."""

import contextlib
import time

from harness import ApiError
from sandbox import process
from sandbox.grants import ACCOUNT

from .. import servers
from ..failover.killing import Failover
from ..stage import Scenario, same_everywhere

META = ("CREATE DATABASE meta", "CREATE TABLE meta.cluster (alias VARCHAR(64), domain VARCHAR(64), dc VARCHAR(64), "
        "rule VARCHAR(16)) ENGINE=InnoDB", "INSERT INTO meta.cluster VALUES ('shop', 'shop.example', 'north', 'prefer')",
        f"GRANT SELECT ON meta.* TO '{ACCOUNT}'@'%'")


def column(name: str) -> str:
    return f"SELECT {name} FROM meta.cluster"


class OwnNames(Scenario):
    """Servers that call themselves by names of their own."""

    same_everywhere = True
    nodes, begins, bind, timeouts = 3, False, "0.0.0.0", "tuned"
    settings = {"MySQLHostnameResolveMethod": "@@report_host"}

    def rename(self, node, host: str) -> None:
        node.fault("stop")
        node.argv = [f"--report-host={host}" if one.startswith("--report-host=") else one for one in node.argv]
        node.fault("start")

    def test_servers_are_known_by_their_report_host(self):
        names = {node.name: f"127.0.1.{number}" for number, node in enumerate(self.sb.nodes, 1)}
        for node in self.sb.nodes:
            self.rename(node, names[node.name])
        self.baton.start()
        expected = {f"{names[node.name]}:{node.port}" for node in self.sb.nodes}
        master = f"{names['n1']}:{self.sb.master.port}"
        found = self.baton.discover("n1")
        self.assertEqual(f"{found['Key']['Hostname']}:{found['Key']['Port']}", master)

        def all_by_name():
            keys = {f"{one['Key']['Hostname']}:{one['Key']['Port']}" for one in self.baton.get("all-instances")}
            return keys == expected and self.baton.get("clusters") == [master]
        self.wait(all_by_name, 20, "everybody is known by its own name, in one cluster")
        self.wait(lambda: dict(self.store("SELECT hostname, resolved_hostname FROM hostname_resolve")), 10,
                  "the name is stored")
        self.wait(lambda: {f"{host}:{port}" for host, port in self.store("SELECT hostname, port FROM database_instance")} == expected,
                  10, "the store has each server by its own name, and no other")

    def test_a_name_that_leads_nowhere_is_not_taken(self):
        self.rename(self.sb.master, "no-such-host.invalid")
        self.baton.start()
        self.baton.discover("n1")
        self.assertEqual(self.baton.instance("n1")["Key"]["Hostname"], "127.0.0.1")


class Metadata(Scenario):
    """The operator's own queries, on a table such as people keep in their clusters."""

    begins, same_everywhere = False, True
    settings = {"DetectClusterAliasQuery": column("alias"), "DetectClusterDomainQuery": column("domain"),
                "DetectDataCenterQuery": column("dc"), "DetectPromotionRuleQuery": column("rule"),
                "DetectInstanceAliasQuery": "SELECT CONCAT('server-', @@server_id)", "RegionPattern": "^(127)[.]",
                "DetectSemiSyncEnforcedQuery": "SELECT 300;", "DetectRegionQuery": "", "InstancePollSeconds": 1}

    def setUp(self) -> None:
        super().setUp()
        for statement in META:
            self.sb.master.sql(statement)

    def test_queries_and_patterns_fill_in_what_servers_do_not_say(self):
        self.begin()

        def told():
            return all(one["DataCenter"] == "north" for one in self.baton.get("all-instances"))
        self.wait(told, 15, "everybody is in the data centre that the query names")
        one = self.baton.instance("n2")
        self.assertEqual((one["Region"], one["SemiSyncPriority"]), ("127", 300))
        self.assertEqual(one["InstanceAlias"], f"server-{self.sb.node('n2').sql('SELECT @@server_id AS id')[0]['id']}")
        self.wait(lambda: ("shop", "shop.example") in [(one["ClusterAlias"], one["ClusterDomain"]) for one in self.baton.get("clusters-info")],
                  15, "the cluster has its alias and its domain")
        self.wait_printed(f"{self.sb.master.address}\n", "which-cluster-master", "-alias", "shop")
        self.assertEqual(self.command("which-cluster-master", "-alias", "shop"), f"{self.sb.master.address}\n")
        rules = {rule for rule, in self.store("SELECT promotion_rule FROM candidate_database_instance")}
        self.assertEqual(rules, {"prefer"})

    def test_a_broken_query_is_told_and_harms_nothing(self):
        self.begin(DetectDataCenterQuery="SELECT nothing FROM meta.nowhere")
        self.wait(lambda: "DetectDataCenterQuery fails" in self.baton.log_text(), 10, "the broken query is told")
        self.assertIn("meta.nowhere", self.baton.log_text())
        info = self.wait(lambda: self.baton.get("clusters-info")[0]["ClusterAlias"] == "shop", 10, "the others are asked")
        self.assertTrue(info)
        self.assertEqual((self.baton.findings(), self.baton.recoveries()), ([], []))


class HangingQuery(Scenario):
    """An operator's query that never ends."""

    nodes = 3
    settings = {"ReplicationLagQuery": "SELECT 1 FROM (SELECT SLEEP(1000) AS x) AS t WHERE x = 0", "InstancePollSeconds": 1}

    def test_a_lag_query_that_hangs_looks_like_no_death(self):
        self.holds_for(8, lambda: all(one["IsLastCheckValid"] for one in self.baton.get("all-instances")),
                       "everybody goes on answering")
        self.assertEqual(self.findings_of("n1") + self.findings_of("n2"), [])
        self.assert_no_failover()
        sleeping = self.sb.node("n2").sql("SELECT COUNT(*) AS n FROM information_schema.PROCESSLIST WHERE INFO LIKE "
                                          "'%SLEEP(1000)%' AND ID <> CONNECTION_ID()")
        self.assertLessEqual(sleeping[0]["n"], 1, "questions pile up")
        lags = {one["ReplicationLagSeconds"]["Int64"] for one in self.baton.get("all-instances")}
        self.assertEqual(lags, {0}, "the lag is what the servers say themselves")


class OldConnections(Scenario):
    same_everywhere = True
    nodes = 2
    settings = {"MySQLConnectionLifetimeSeconds": 2, "InstancePollSeconds": 1}

    def sessions(self) -> set[int]:
        return {row["id"] for row in self.sb.node("n2").sql(
            f"SELECT ID AS id FROM information_schema.PROCESSLIST WHERE USER = '{ACCOUNT}'")}

    def test_old_connections_are_made_anew(self):
        before = self.wait(self.sessions, 10, "Baton is connected")
        self.wait(lambda: self.sessions() and not self.sessions() & before, 20, "the connection is made anew")
        self.holds_for(3, lambda: all(one["IsLastCheckValid"] for one in self.baton.get("all-instances")),
                       "everybody goes on answering")
        self.assertEqual((self.baton.findings(), self.findings_of("n1") + self.findings_of("n2")), ([], []))


class LagQuery(Scenario):
    same_everywhere = True
    nodes = 2
    settings = {"ReplicationLagQuery": "SELECT 17.6", "InstancePollSeconds": 1}

    def test_the_lag_is_what_the_query_says(self):
        self.wait(lambda: self.baton.instance("n2")["ReplicationLagSeconds"] == {"Int64": 18, "Valid": True}, 10,
                  "the lag of the query is taken")
        self.assertEqual(self.baton.instance("n2")["Problems"], ["replication_lag"])


class Heartbeat(Failover):
    """The lag stands in a table, as pt-heartbeat has it."""

    nodes, begins = 4, False
    settings = {"ReplicationLagQuery": "SELECT behind + SLEEP(nap) FROM meta.heartbeat -- in seconds", "InstancePollSeconds": 1}

    def setUp(self) -> None:
        super().setUp()
        for statement in ("CREATE DATABASE meta", "CREATE TABLE meta.heartbeat (behind INT PRIMARY KEY, nap INT) ENGINE=InnoDB",
                          "INSERT INTO meta.heartbeat VALUES (17, 0)", f"GRANT SELECT ON meta.* TO '{ACCOUNT}'@'%'"):
            self.sb.master.sql(statement)
        for replica in self.sb.nodes[1:]:
            self.sb.caught_up(replica.name, "n1")
        self.begin()
        self.wait(lambda: self.lags() == {17}, 10, "the lag is read from the table")

    def lags(self) -> set[int]:
        return {self.baton.instance(node.name)["ReplicationLagSeconds"]["Int64"] for node in self.sb.nodes[1:]}

    def sessions(self, node) -> list[str]:
        """What each of Baton's connections is busy with."""
        return [one["info"] or "" for one in node.sql(
            f"SELECT INFO AS info FROM information_schema.PROCESSLIST WHERE USER = '{ACCOUNT}'")]

    def fails_over_while_it_waits(self, writer) -> None:
        self.wait(lambda: any("meta.heartbeat" in one for one in self.sessions(self.sb.node("n2"))), 10, "the query waits")
        self.failed_over(self.sb.fault("n1", "kill9"), writer, 5)
        self.assertTrue(all(self.baton.instance(node.name)["IsLastCheckValid"] for node in self.sb.nodes[1:]))
        self.assertEqual(len(self.baton.recoveries()), 1)


class HeartbeatTable(Heartbeat):
    def test_a_quick_lag_query_needs_no_connection_of_its_own(self):
        if self.kind.name == "mysql56":
            self.skipTest("MySQL 5.6 cannot end a query that takes too long")
        replica = self.sb.node("n2")
        replica.sql("SET GLOBAL log_output = 'TABLE'; SET GLOBAL general_log = ON")

        def senders(statement: str) -> list:
            """The connection of each such statement. Baton's checks of a new server open others for a moment."""
            return [row["id"] for row in replica.sql(
                f"SELECT thread_id AS id FROM mysql.general_log WHERE user_host LIKE '{ACCOUNT}[%' AND argument LIKE '%{statement}%'")]
        self.wait(lambda: len(senders("meta.heartbeat")) >= 4, process.HANG_LIMIT, "the lag is read four times")
        self.assertLessEqual(set(senders("meta.heartbeat")), set(senders("SHOW % STATUS")))

    def test_a_lag_query_that_hangs_suddenly_delays_no_failover(self):
        with self.sb.writer(rate=100) as writer:
            self.sb.master.sql("UPDATE meta.heartbeat SET nap = 1000")
            self.fails_over_while_it_waits(writer)


class HeartbeatLocked(Heartbeat):
    """On MySQL the tables of a super_read_only server cannot be locked."""

    flavors = ("mariadb",)

    def test_a_lag_query_that_waits_for_a_lock_delays_no_failover(self):
        with self.sb.writer(rate=100) as writer, contextlib.ExitStack() as locks:
            for replica in self.sb.nodes[1:]:
                locks.enter_context(servers.root_session(replica))("LOCK TABLES meta.heartbeat WRITE")
            self.fails_over_while_it_waits(writer)


class Errant(Scenario):
    nodes = 2
    settings = {"InstancePollSeconds": 1}

    def test_a_write_on_a_replica_is_told_by_its_gtid(self):
        replica = self.sb.node("n2")
        for number in range(1, 30):
            self.sb.master.sql(f"INSERT INTO test_baton.acknowledged VALUES ({number}, 0)")
        self.assertEqual(self.baton.instance("n2")["GtidErrant"], "")
        for statement in ("SET GLOBAL read_only=0", "CREATE DATABASE errant", "SET GLOBAL read_only=1"):
            replica.sql(statement)
        errant = self.wait(lambda: self.baton.instance("n2")["GtidErrant"], 10, "the errant transaction is told")
        if self.kind.family == "mariadb":
            self.assertRegex(errant, rf"^0-{replica.sql('SELECT @@server_id AS id')[0]['id']}-\d+$")
        else:
            self.assertEqual(errant, f"{replica.sql('SELECT @@server_uuid AS id')[0]['id']}:1")
        self.assertIn("errant_gtid", self.baton.instance("n2")["Problems"])
        self.assertIn("GTID:errant", self.baton.topology("n1"))


class MissingGrant(Scenario):
    nodes, begins = 2, False

    def test_the_missing_right_is_named(self):
        status = {"mariadb": "SLAVE MONITOR"}.get(self.kind.family, "REPLICATION CLIENT")
        more = ", SUPER" if self.kind.name == "mysql56" else ""
        self.sb.master.sql(f"REVOKE {status}{more} ON *.* FROM '{ACCOUNT}'@'%'")
        self.baton.start()
        with self.assertRaises(ApiError) as refused:
            self.baton.discover("n1")
        self.assertIn(f"GRANT {status} ON *.* TO '{ACCOUNT}'@'%'", str(refused.exception))
        self.assertEqual(self.baton.get("all-instances"), [])
        self.sb.master.sql(f"GRANT {status} ON *.* TO '{ACCOUNT}'@'%'")
        self.baton.discover("n1")

    def test_a_question_that_is_refused_is_told_and_costs_no_other(self):
        right = {"mariadb": "REPLICATION MASTER ADMIN"}.get(self.kind.family, "REPLICATION SLAVE")
        self.sb.master.sql(f"REVOKE {right} ON *.* FROM '{ACCOUNT}'@'%'")
        self.baton.start()
        found = self.baton.discover("n1")
        self.assertTrue(found["IsLastCheckValid"])
        self.assertIn(f"refuses a query: {self.kind.show_replicas}: ", self.baton.log_text())
        self.assertIn(f"GRANT {right} ON *.* TO '{ACCOUNT}'@'%'", self.baton.log_text())

    @same_everywhere
    def test_a_wrong_password_says_where_to_look(self):
        self.baton.start(MySQLTopologyPassword="wrong")
        with self.assertRaises(ApiError) as refused:
            self.baton.discover("n1")
        self.assertIn("MySQLTopologyPassword", str(refused.exception))

    @same_everywhere
    def test_a_host_nobody_knows_and_a_port_nobody_listens_on_are_told_apart(self):
        self.baton.start()
        for address, word in (("no-such-host.invalid:3306", "DNS"), ("127.0.0.1:1", "bind_address")):
            with self.assertRaises(ApiError) as refused:
                self.baton.discover(address)
            self.assertIn(word, str(refused.exception))


class Forgetting(Scenario):
    same_everywhere = True
    nodes = 3
    settings = {"InstancePollSeconds": 1}

    def test_a_forgotten_replica_comes_back_when_its_master_still_knows_it(self):
        address = self.sb.node("n3").address
        self.run_commands_at_once()
        earliest_return = time.monotonic() + 3  # three polls, by the clock
        self.command("forget", "-i", address)

        def known():
            return address in {f"{one['Key']['Hostname']}:{one['Key']['Port']}" for one in self.baton.get("all-instances")}
        self.wait(lambda: not known(), 5, "it is forgotten")
        self.holds_for(1.5, lambda: not known() or time.monotonic() >= earliest_return, "it stays so for a while")
        self.wait(known, 15, "it comes back")

    def test_a_replica_that_nobody_refers_to_stays_forgotten(self):
        replica = self.sb.node("n3")
        replica.fault("kill9")
        self.command("forget", "-i", replica.address)
        self.wait(lambda: len(self.baton.get("all-instances")) == 2, 5, "it is forgotten")
        self.holds_for(6, lambda: len(self.baton.get("all-instances")) == 2, "it is not written again")


class Seeds(Scenario):
    same_everywhere = True
    nodes, begins = 2, False

    def test_a_seed_that_does_not_answer_yet_is_met_when_it_does(self):
        for node in self.sb.nodes:
            node.fault("stop")
        self.baton.start(DiscoverySeeds=[self.sb.master.address], InstancePollSeconds=1)
        self.wait(lambda: self.store("SELECT port FROM database_instance") == [(self.sb.master.port,)], 10, "the seed is stored")
        for node in self.sb.nodes:
            node.fault("start")
        self.baton.wait_discovered("n1", 2, 90)  # its receiver tries again after 60 s


class ProcessList(Scenario):
    """Replicas that are found as readers of the binary log are assumed to have their master's port."""

    nodes, begins, bind = 2, False, "0.0.0.0"

    def test_a_reader_of_the_binary_log_is_taken_for_a_replica_on_the_same_port(self):
        self.baton.start(DiscoverByShowSlaveHosts=False)
        self.baton.discover("n1")
        # Both servers are on one machine, so the assumed address is the master's own: no server is invented.
        self.holds_for(2, lambda: len(self.baton.get("all-instances")) == 1, "only the master is known")
        self.baton.discover("n2")
        self.baton.wait_discovered("n1", 2)


class Snapshots(Scenario):
    same_everywhere, lasts = True, 60
    nodes = 2
    settings = {"SnapshotTopologiesIntervalHours": 1}

    def test_the_topology_is_recorded(self):
        for what in ("coordinates", "topology"):  # the one after the other
            self.wait(lambda: self.store(f"SELECT COUNT(*) FROM database_instance_{what}_history")[0][0] > 0, 90,
                      f"the {what} are recorded once a minute")
