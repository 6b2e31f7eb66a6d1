# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton starts on a backend in which orchestrator has left a failover. The servers are changed by hand, as orchestrator would."""

import json
import subprocess

from sandbox import process

from .. import servers
from ..raft.migrating import at, downtime, key, leave_behind
from ..stage import Scenario

LIMIT = process.HANG_LIMIT


class CutOver(Scenario):
    begins = False
    timeouts = "tuned"
    settings = {"RecoverNonWriteableMaster": True, "ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}

    def seen(self, node, source=None, minutes=0):
        """A server's row; it has not responded for that many minutes."""
        link = {"master_host": source.host, "master_port": source.port, "read_only": 1, "slave_sql_running": 1, "slave_io_running": 1,
                "replication_sql_thread_state": 1, "replication_io_thread_state": 1, "master_log_file": "bin.000001"} if source else {}
        return "database_instance", key(node.port) | link | {
            "last_checked": at(0), "last_attempted_check": at(0), "last_seen": at(-minutes), "server_id": node.server_id, "log_bin": 1,
            "cluster_name": (source or node).address, "version": self.sb.node("n2").value("SELECT VERSION()"), "slave_hosts": "[]"}

    def recovery(self):
        n1, n2, _, n4 = self.sb.nodes
        return [("topology_recovery", key(n1.port) | {
            "recovery_id": 7, "uid": "1:abc", "start_active_period": at(-90), "end_recovery": at(-89), "end_active_period_unixtime": 1,
            "analysis": "DeadMasterAndSomeReplicas", "cluster_name": n1.address, "is_successful": 1, "successor_hostname": n2.host,
            "successor_port": n2.port, "lost_slaves": n4.address, "slave_hosts": ",".join(one.address for one in self.sb.nodes[1:])}),
            *(("topology_recovery_steps", {"recovery_uid": "1:abc", "audit_at": at(-90), "message": message})
              for message in ("regrouping replicas via GTID", "Running PostFailoverProcesses hook 1 of 1: page\n-p planted"))]

    def leave(self, rows):
        self.baton.settings["RaftDataDir"] = str(self.baton.folder / "raft")
        leave_behind(self.baton, rows)

    def fail_over_as_orchestrator(self, rows):
        """n1 dies with n4, and n2 replaces it. Both will start read-only."""
        n1, n2, n3, n4 = self.sb.nodes
        word = self.kind.replica_word
        for node in (n1, n4):
            self.sb.fault(node.name, "kill9")
        n1.argv.append("--read-only=1")
        n2.sql(f"STOP {word}; RESET {word} ALL; SET GLOBAL read_only=0")
        n3.sql(f"STOP {word}")
        servers.below_again(n3, n2)
        self.leave([self.seen(n1, minutes=91), self.seen(n2), self.seen(n3, n2), self.seen(n4, n1, 91),
                    ("cluster_alias_override", {"cluster_name": n1.address, "alias": "shop"}), *rows])

    def lost(self, *names):
        return [downtime(self.sb.node(name).port, "orchestrator", "lost-in-recovery") for name in names]

    def returns_and_stays_read_only(self, **settings):
        self.baton.start(**settings)
        for name in ("n1", "n4"):
            self.sb.fault(name, "start")
        self.wait(lambda: all(self.baton.instance(name)["IsLastCheckValid"] for name in ("n1", "n4")), LIMIT, "they are not back")
        self.holds_for(8, lambda: not servers.writeable(self.sb.master), "there are two masters")

    def rejoins(self, *flags):
        self.command("rejoin", "-i", self.sb.master.address, *flags)
        self.command("relocate", "-i", self.sb.node("n4").address, "-d", self.sb.node("n2").address)
        self.assertEqual(self.settled().name, "n2")

    def test_a_replaced_master_stays_read_only_and_can_rejoin(self):
        self.fail_over_as_orchestrator(self.recovery() + self.lost("n1", "n4"))
        self.returns_and_stays_read_only()
        self.assertEqual(self.baton.get("master/shop")["Key"]["Port"], self.sb.node("n2").port)
        self.rejoins()

    def test_the_same_after_orchestrator_has_ended_its_downtime(self):
        self.fail_over_as_orchestrator(self.recovery())
        self.returns_and_stays_read_only(DetectClusterAliasQuery="SELECT CONCAT('host', @@port)")
        self.rejoins()

    def test_the_same_after_the_recovery_was_purged(self):
        self.fail_over_as_orchestrator(self.lost("n1", "n4"))
        self.returns_and_stays_read_only()
        self.rejoins("-d", self.sb.node("n2").address)

    def test_one_that_returns_writable_is_fenced_without_its_downtime(self):
        self.fail_over_as_orchestrator(self.recovery())
        self.sb.master.argv.pop()
        self.baton.start()
        self.wait(lambda: self.baton.instance("n1")["IsDowntimed"], LIMIT, "it is not marked as lost")
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.master), LIMIT, "it is not fenced")
        self.command("rejoin", "-i", self.sb.master.address)

    def test_no_rebuild_starts_by_itself(self):
        self.ends_otherwise = "n1 has a transaction of its own"
        servers.stop_receivers(self.sb.nodes[1:])
        self.sb.master.sql("CREATE DATABASE only_here")
        self.fail_over_as_orchestrator(self.recovery() + self.lost("n1", "n4"))
        rebuilt = self.sb.folder / "rebuilt"
        self.sb.fault("n1", "start")
        for refusals in (1, 2):
            self.baton.start(RejoinOldMaster=True, RebuildOldMasterProcesses=[f"touch {rebuilt}"])
            self.wait(lambda wanted=refusals: self.baton.log_text().count("stays read-only and without a master") >= wanted, LIMIT,
                      "no rejoin is tried")
            self.baton.stop()
            self.assertFalse(rebuilt.exists())
            self.store("DELETE FROM topology_recovery")

    def test_a_server_that_is_the_master_again_is_not_fenced(self):
        n1, *replicas = self.sb.nodes
        self.leave([self.seen(n1), *(self.seen(one, n1) for one in replicas), *self.recovery(), *self.lost("n1")])
        self.begin()
        self.holds_for(3, lambda: servers.writeable(n1), "the master was made read-only")
        self.sb.fault("n1", "kill9")
        self.assertTrue(self.baton.wait_recovered("n1", known=1)["IsSuccessful"])

    def test_doctor_and_report_read_orchestrators_backend(self):
        def printed(*words):
            return subprocess.run([self.baton.binary, *words, "-config", self.baton.write_config()], capture_output=True, text=True,
                                  timeout=LIMIT, check=False).stdout
        self.fail_over_as_orchestrator(self.recovery() + self.lost("n1", "n4"))
        self.assertEqual([one["cluster"] for one in json.loads(printed("doctor", "-json"))["clusters"]], [self.sb.node("n2").address])
        self.baton.start()
        report = printed("report", "-recovery", "7")
        self.assertRegex(report, f"(?s)New master: {self.sb.node('n2').address}.*regrouping replicas via GTID.*Lost replica")
        self.assertNotIn("planted", report)


class PerconasFork(Scenario):
    nodes = 3
    begins = False
    flavors = ("mariadb",)
    ends_otherwise = "n3 is hidden"
    settings = {"DiscoveryIgnoreReplicationUsernameFilters": ["^cdc_"], "DeadInstancePollSecondsMax": 300}

    def test_a_replica_is_hidden_by_its_replication_user(self):
        n1, n2, n3 = self.sb.nodes
        n1.sql("CREATE USER cdc_1@'127.0.0.1' IDENTIFIED BY 'x'; GRANT REPLICATION SLAVE ON *.* TO cdc_1@'127.0.0.1'")
        n3.sql("STOP SLAVE; CHANGE MASTER TO MASTER_USER='cdc_1', MASTER_PASSWORD='x'; START SLAVE")
        self.sb.caught_up("n3", "n1")
        self.baton.start().discover("n1")
        self.assertIn("DeadInstancePollSecondsMax: a key of Percona's fork", self.baton.log_text())
        self.wait(lambda: [one["Port"] for one in self.baton.instance("n1")["Replicas"]] == [n2.port], LIMIT, "n3 is listed")
        self.baton.wait_discovered("n1", 2)
        self.holds_for(2, lambda: len(self.baton.get("all-instances")) == 2, "n3 has joined")
        doctor = subprocess.run([self.baton.binary, "doctor", "-json", "-i", n1.address, "-config", self.baton.config], capture_output=True,
                                text=True, timeout=LIMIT, check=False)
        self.assertCountEqual(json.loads(doctor.stdout)["clusters"][0]["servers"], [n1.address, n2.address])
        self.baton.discover("n3")
        self.baton.wait_discovered("n1", 3)
