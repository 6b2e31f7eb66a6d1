# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Who the master is, and who belongs to the cluster, after a DBA has changed servers without Baton."""

import json
import pathlib
import re
import shutil

from .. import servers
from ..setup.verbs import LIMIT, WithVerbs


class WithDba(WithVerbs):
    def cluster_record(self) -> dict:
        rows = self.store("SELECT store_value FROM kv_store WHERE store_key LIKE 'baton/clusters/%'")
        return json.loads(rows[0][0]) if len(rows) == 1 else {}

    def await_master(self, node) -> None:
        self.wait(lambda: self.cluster_record().get("master") == node.address, LIMIT, f"the record does not name {node.name}")

    def promote(self, master, *replicas) -> None:
        word = self.kind.replica_word
        master.sql(f"STOP {word}; RESET {word} ALL; SET GLOBAL read_only = OFF")
        for replica in replicas:
            replica.sql(f"STOP {word}")
            servers.below_again(replica, master)

    def reinstall(self, node, *options: str) -> None:
        """It keeps its accounts, and loses its replication, its GTIDs and its server_uuid."""
        word = self.kind.replica_word
        node.sql(f"STOP {word}; RESET {word} ALL; {self.kind.semi_sync_switch(False)}")
        node.sql("RESET MASTER; SET GLOBAL gtid_slave_pos = ''" if self.kind.family == "mariadb" else "RESET BINARY LOGS AND GTIDS")
        node.fault("stop")
        (node.data / "auto.cnf").unlink(missing_ok=True)
        node.argv = [*node.argv, *options]
        node.fault("start")


class PromotedBySql(WithDba):
    flavors = ("mariadb", "mysql84")

    def test_a_restarted_master_waits_for_a_majority_and_the_new_master_is_adopted(self):
        old, new, replica = self.sb.nodes
        self.await_ok()
        self.baton.kill9()
        old.fault("kill9")
        self.promote(new, replica)
        for node in (new, replica):
            node.fault("hang")
        old.fault("start")
        self.baton.start()
        self.await_output(f"Baton waits for {new.address}, {replica.address}", "explain", "shop")
        self.assertFalse(servers.writeable(old))
        for node in (new, replica):
            node.fault("resume")
        self.await_master(new)
        self.follow_advice("does not replicate yet")
        self.await_set("n2", "n1", "n3")
        self.assertIs(self.settled(), new)

    def test_a_restarted_old_master_is_fenced_unless_a_person_has_made_it_writable(self):
        self.ends_otherwise = "n2 and n3 are down"
        old, *others = self.sb.nodes
        self.await_ok()
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, LIMIT)
            self.replaced(writer, "n1")
        self.baton.kill9()
        for node in others:
            node.fault("kill9")
        old.argv = [*old.argv, "--read-only=0", *([] if self.kind.family == "mariadb" else ["--super-read-only=0"])]
        old.fault("start")
        self.assertTrue(servers.writeable(old))
        self.baton.start()
        self.wait(lambda: not servers.writeable(old), LIMIT, "n1 is not fenced")
        self.baton.kill9()
        old.fault("kill9")
        old.fault("start")
        old.sql("SET GLOBAL read_only = OFF")
        self.baton.start()
        self.wait(lambda: self.counts_as_promoted(old), LIMIT, "n1 does not count as promoted")
        self.baton.wait_rounds("jobs", 3)
        self.assertTrue(servers.writeable(old))

    def counts_as_promoted(self, node) -> bool:
        record = self.cluster_record()
        return record["master"] == node.address or record["members"][node.address].get("promoted", False)

    def test_a_pause_stays_with_the_cluster(self):
        old, new, replica = self.sb.nodes
        self.await_ok()
        self.verb(0, "pause", "shop", "--reason", "work", "--yes")
        old.sql("SET GLOBAL read_only = ON")
        self.promote(new, replica)
        self.await_master(new)
        self.await_output("has paused", "explain", "shop")
        self.verb(0, "resume", "shop", "--yes")
        self.follow_advice("does not replicate yet")
        self.await_set("n2", "n1", "n3")
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, LIMIT)
            self.replaced(writer, "n2")
        new.fault("start")
        self.follow_advice("does not replicate yet")

    def test_a_pause_stays_if_the_master_is_forgotten_and_discovered_again(self):
        master = self.sb.master
        self.await_ok()
        self.verb(0, "pause", "shop", "--reason", "work", "--yes")
        self.baton.api(f"forget/{master.address.replace(':', '/')}")
        self.baton.discover("n1")
        self.await_master(master)
        self.await_output("has paused", "explain", "shop")
        self.verb(0, "resume", "shop", "--yes")
        self.await_ok()
        self.assertFalse(self.store("SELECT 1 FROM kv_store WHERE store_key LIKE 'baton/pauses/%' AND store_value <> ''"))

    def test_a_new_master_does_not_bring_the_alias_of_its_former_cluster(self):
        old, moved, promoted = self.sb.nodes
        self.await_ok()
        self.baton.stop()
        self.baton.start(ClusterNameToAlias={re.escape(old.address): "shop", re.escape(moved.address): "blog",
                                             re.escape(promoted.address): "wiki"})
        self.await_ok()
        self.verb(0, "switchover", "shop", "--to", moved.address, "--yes")
        self.assert_master_of_shop(moved)
        moved.sql(f"SET GLOBAL read_only = ON; {self.kind.semi_sync_switch(False)}")
        self.promote(promoted, old)
        self.assert_master_of_shop(promoted)
        self.follow_advice("does not replicate yet")

    def assert_master_of_shop(self, master) -> None:
        self.await_master(master)
        self.wait(lambda: self.baton.instance(master.name)["SuggestedClusterAlias"] == "shop", LIMIT, "it suggests another alias")
        self.baton.wait_rounds("jobs", 3)
        self.assertEqual([(one["ClusterAlias"], one["ClusterName"]) for one in self.baton.get("clusters-info")
                          if one["ClusterAlias"] != one["ClusterName"]], [("shop", master.address)])


class OtherData(WithDba):
    flavors = ("mariadb", "mysql84")

    def test_a_stranger_under_an_old_masters_name_is_neither_fenced_nor_rebuilt(self):
        self.ends_otherwise = "n1 is no longer of the cluster"
        old, marker = self.sb.master, pathlib.Path(self.sb.folder) / "rebuilt"
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, LIMIT)
            self.replaced(writer, "n1")
        self.baton.stop()
        old.fault("start")
        self.reinstall(old, *(["--server-id=99"] if self.kind.family == "mariadb" else []))
        old.sql("CREATE DATABASE other_job")
        self.baton.start(RejoinOldMaster=True, RebuildOldMasterProcesses=[f"touch {marker}"])
        self.await_output(f"{old.address} has other data", "explain", "shop")
        self.baton.wait_rounds("jobs", 3)
        old.sql("SET GLOBAL read_only = OFF")
        self.baton.restart()
        self.await_output(f"^WARNING(.|\n)*{old.address} has other data", "status", "shop")
        self.baton.wait_rounds("jobs", 3)
        self.assertFalse(marker.exists())
        self.assertTrue(servers.writeable(old))

    def test_an_empty_server_is_no_second_master_and_gets_no_alias(self):
        self.ends_otherwise = "n3 is empty"
        master, _, empty = self.sb.nodes
        self.await_ok()
        self.verb(0, "drain", empty.address, "--reason", "reinstall", "--yes")
        self.reinstall(empty, "--loose-super-read-only=0", "--read-only=0")
        self.verb(0, "pause", "shop", "--reason", "restart", "--yes")
        self.wait(lambda: not self.baton.instance("n3")["ReadOnly"], LIMIT, "Baton does not see n3")
        self.baton.wait_stored()
        self.assertNotIn("TwoWriteableMasters", self.command("replication-analysis"))
        master.fault("stop")
        master.fault("start")
        self.await_output("read-only", "explain", "shop")
        self.baton.wait_rounds("jobs", 8)
        self.verb(0, "resume", "shop", "--yes")
        self.wait(lambda: servers.writeable(master), LIMIT, "the master stays read-only")
        self.wait_printed(master.address, "which-cluster-master", "-alias", "shop")

    def test_a_cluster_that_is_deployed_again_is_a_new_one(self):
        first, *replicas = self.sb.nodes
        with self.sb.writer(rate=20) as writer:
            writer.await_ack(0, LIMIT)
            self.replaced(writer, "n1")
        self.wait(lambda: len(self.cluster_record()["gtidSources"]) == 2, LIMIT, "the record lacks the new master's GTIDs")
        former = self.cluster_record()["id"]
        self.baton.suspend()
        first.fault("start")
        for node in self.sb.nodes:
            self.reinstall(node)
        first.sql("SET GLOBAL read_only = OFF; CREATE DATABASE second_life")
        for node in replicas:
            servers.below_again(node, first)
        self.baton.resume()
        self.wait(lambda: self.cluster_record().get("id", former) != former, LIMIT, "the cluster keeps its record")
        self.await_set("n1", "n2", "n3")
        self.await_ok()
        self.assertTrue(servers.writeable(first))
        first.fault("kill9")
        self.wait(lambda: any(map(servers.writeable, replicas)), LIMIT, "the master is not replaced")
        first.fault("start")
        self.follow_advice("does not replicate yet")

    def test_a_forgotten_server_is_no_member_although_a_seed_finds_it(self):
        self.ends_otherwise = "n1 and n3 have other jobs"
        old, new, retired = self.sb.nodes
        self.await_ok()
        self.verb(0, "switchover", "shop", "--to", new.address, "--yes")
        self.promote(retired)
        self.await_output("^FAILED", "status", "shop")
        self.baton.stop()
        self.command("forget", "-i", retired.address)
        self.baton.start(DiscoverySeeds=[node.address for node in self.sb.nodes])
        self.baton.wait_discovered("n3", 1)
        self.await_set("n2", "n1")
        self.await_ok()
        self.assertEqual(sorted(self.cluster_record()["members"]), sorted([old.address, new.address]))


class Copies(WithDba):
    flavors = ("mariadb",)

    def test_a_replica_that_was_restored_without_relay_logs_stays_stopped(self):
        master, _, replica = self.sb.nodes
        copy = pathlib.Path(self.sb.folder) / "copy"
        master.sql("CREATE TABLE test_baton.dropped (a INT)")
        self.settled()
        self.wait(lambda: replica.sql("SHOW TABLES FROM test_baton LIKE 'dropped'"), LIMIT, "n3 lacks the table")
        replica.fault("stop")
        shutil.copytree(replica.data, copy, ignore=shutil.ignore_patterns("*relay*.0*"))
        replica.fault("start")
        self.await_set("n1", "n2", "n3")
        master.sql("DROP TABLE test_baton.dropped")
        replica.fault("stop")
        shutil.rmtree(replica.data)
        copy.rename(replica.data)
        replica.argv = [*replica.argv, "--skip-slave-start", "--relay-log-recovery=0"]
        replica.fault("start")
        self.await_output(f"{replica.address} receives nothing", "explain", "shop")
        self.baton.wait_rounds("jobs", 5)
        self.assertTrue(replica.sql("SHOW TABLES FROM test_baton LIKE 'dropped'"))
        self.verb(0, "rejoin", replica.address, "--yes")

    def test_a_master_that_was_filled_from_a_dump_makes_no_transactions_errant(self):
        first, second, filled = self.sb.nodes
        self.await_ok()
        first.sql("CREATE DATABASE before_dump")
        self.verb(0, "switchover", "shop", "--to", second.address, "--yes")
        second.sql("CREATE DATABASE in_dump")
        self.wait(lambda: filled.sql("SHOW DATABASES LIKE 'in_dump'"), LIMIT, "n3 lags")
        filled.sql("STOP SLAVE; RESET MASTER; START SLAVE")  # a dump leaves only gtid_slave_pos
        second.sql("CREATE DATABASE after_dump")
        self.wait(lambda: "inherited" in self.cluster_record()["members"][filled.address], LIMIT, "the record does not know the dump")
        self.await_ok()
        self.verb(0, "switchover", "shop", "--to", filled.address, "--yes")
        filled.sql("CREATE DATABASE on_copy")
        self.baton.restart()
        self.baton.wait_rounds("jobs", 3)
        self.await_ok()
        self.verb(0, "switchover", "shop", "--to", first.address, "--yes")


class Examined(WithDba):
    flavors = ("mariadb",)

    def findings(self) -> set[tuple[str, str]]:
        clusters = json.loads(self.verb(None, "doctor", "--json"))["clusters"]
        return {(check["rule"], check["severity"]) for cluster in clusters for check in cluster["checks"]}

    def test_the_doctor_excuses_a_drained_server_that_is_off(self):
        drained = self.sb.node("n3")
        self.await_ok()
        before = self.findings()
        self.verb(0, "drain", drained.address, "--reason", "disk", "--yes")
        drained.fault("stop")
        self.assertEqual({one for one in self.findings() - before if one[1] == "critical" or one[0] == "unreachable"},
                         {("unreachable", "info")})
        self.assertEqual(len(json.loads(self.verb(None, "doctor", "--json"))["clusters"]), 1)
        drained.fault("start")

    def test_the_doctor_is_critical_for_a_split_brain(self):
        self.ends_otherwise = "n3 is a second master"
        self.await_ok()
        self.promote(self.sb.node("n3"))
        self.await_output("split-brain", "doctor", "shop")
        self.assertIn(("split-brain", "critical"), self.findings())
