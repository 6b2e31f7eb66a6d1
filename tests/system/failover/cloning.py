# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Clones under a durability policy, while the master or Baton fails."""

import concurrent.futures
import json
import subprocess

from sandbox import grants
from sandbox.writer import now

from .. import servers
from .policies import Managed, semi_sync_of

COPYING = "SELECT 1 FROM performance_schema.clone_progress WHERE STAGE = 'FILE COPY' AND STATE = 'In Progress'"
PERSISTED = "SELECT * FROM performance_schema.persisted_variables"


class StrictClone(Managed):
    nodes, flavors = 2, ("mysql84", "mysql97")
    settings = Managed.settings | {"Durability": "strict", "RejoinOldMaster": False}

    def test_the_only_other_server_is_cloned_under_lossless(self):
        old, new = self.sb.nodes
        with self.sb.writer(rate=50) as writer, concurrent.futures.ThreadPoolExecutor(1) as people:
            self.sb.fault("n1", "kill9")
            self.baton.wait_recovered("n1")
            self.sb.fault("n1", "start")
            self.wait(lambda: int(semi_sync_of(new)["master_wait_sessions"]) > 0, 20, "commits wait")
            self.wait(lambda: "Set Durability to lossless" in self.said(1, "rebuild", "-i", old.address).stderr, 30, "it is refused")
            self.baton.restart(Durability="lossless")
            writer.await_ack(now(), 30)
            asked = people.submit(self.command, "rebuild", "-i", old.address)
            # In a sandbox, servers are not restarted by themselves.
            self.wait(lambda: asked.done() or old.state == "dead", 120, "it ends with its new data")
            self.sb.fault("n1", "start")
            asked.result()
        self.baton.restart(Durability="strict")
        self.await_set("n2", "n1")


class FailoverDuringClone(Managed):
    flavors = ("mysql84", "mysql97")

    def broken_replica(self):
        copy = self.sb.node("n3")
        # With --no-defaults, MySQL ignores what was persisted.
        copy.argv = [word.replace("--no-defaults", "--defaults-file=/dev/null") for word in copy.argv]
        copy.sql("SET GLOBAL super_read_only = 0; CREATE DATABASE errant")
        self.wait(lambda: self.baton.get(f"instance/{copy.address.replace(':', '/')}")["GtidErrant"], 30, "it has an errant transaction")
        return copy

    def test_the_preview_warns_if_baton_cannot_keep_the_copy_from_replicating(self):
        copy = self.broken_replica()

        def warnings(donor: str) -> str:
            return str(self.baton.get(f"rebuild/{copy.host}/{copy.port}/{self.sb.node(donor).address.replace(':', '/')}?plan=1"))
        self.ends_otherwise = "n3 is not rebuilt"
        self.assertNotIn("PERSIST_RO_VARIABLES_ADMIN", warnings("n2"))
        copy.sql(f"SET sql_log_bin = 0; REVOKE PERSIST_RO_VARIABLES_ADMIN ON *.* FROM {grants.ACCOUNT}")
        self.assertIn("GRANT PERSIST_RO_VARIABLES_ADMIN", warnings("n2"))
        self.assertNotIn("PERSIST_RO_VARIABLES_ADMIN", warnings("n1"), "a copy of the master has no source")

    def test_a_clone_that_would_lack_rows_or_hang_is_refused(self):
        self.ends_otherwise = "n3 is not rebuilt"
        self.sb.master.sql("CREATE TABLE test_baton.old (id INT) ENGINE = MyISAM; INSERT INTO test_baton.old VALUES (1)")
        self.sb.caught_up("n2", "n1")
        self.sb.caught_up("n3", "n1")
        copy = self.broken_replica()
        self.assertIn("would arrive empty: test_baton.old.", self.said(1, "rebuild", "-i", copy.address).stderr)
        self.assertEqual(copy.value("SELECT COUNT(*) FROM test_baton.old"), 1)
        preview = f"rebuild/{copy.host}/{copy.port}?plan=1"
        self.assertIn("will arrive empty: test_baton.old", str(self.baton.get(f"{preview}&force=true")))
        self.sb.master.sql(f"REVOKE SHOW VIEW ON *.* FROM {grants.ACCOUNT}")
        self.sb.caught_up("n2", "n1")
        self.wait(lambda: "GRANT SHOW VIEW" in str(self.baton.get(preview)), 30, "the preview names the privilege")
        copy.sql("CREATE TABLE errant.t (id INT); XA START 'x'; INSERT INTO errant.t VALUES (1); XA END 'x'; XA PREPARE 'x'")
        self.wait(lambda: copy.sql("SELECT 1 FROM information_schema.innodb_trx WHERE trx_started < NOW() - INTERVAL 2 SECOND"), 30,
                  "the transaction counts as a long one")
        self.assertIn("the clone would wait for a prepared XA transaction", self.said(1, "rebuild", "-i", copy.address).stderr)

    def test_a_copy_with_empty_tables_is_tagged(self):
        self.sb.master.sql("CREATE TABLE test_baton.old (id INT) ENGINE = MyISAM; INSERT INTO test_baton.old VALUES (1)")
        self.sb.caught_up("n2", "n1")
        copy = self.broken_replica()
        with concurrent.futures.ThreadPoolExecutor(1) as people:
            argv = [self.baton.binary, "--api", self.baton.settings["ListenAddress"], "rebuild", copy.address, "--force", "--yes"]
            asked = people.submit(subprocess.run, argv, capture_output=True, check=True)
            self.wait(lambda: asked.done() or copy.state == "dead", 120, "it ends with its new data")
            self.sb.fault("n3", "start")
            asked.result()
        self.assertEqual(copy.value("SELECT COUNT(*) FROM test_baton.old"), 0)
        self.assertIn("baton-skipped=empty-tables", self.said(0, "tags", "-i", copy.address).stdout)
        self.wait(lambda: f"{copy.address} lacks the rows of tables" in str(self.baton.get("v2/readiness")), 30, "Baton says why")

    def test_the_copy_does_not_replicate_before_baton_has_seen_it(self):
        copy = self.broken_replica()
        with concurrent.futures.ThreadPoolExecutor(1) as people:
            asked = people.submit(self.said, 0, "rebuild", "-i", copy.address)
            self.wait(lambda: asked.done() or copy.state == "dead", 120, "it ends with its new data")
            self.baton.suspend()
            try:
                self.sb.fault("n3", "start")
                self.assertEqual((copy.replica_status().io, semi_sync_of(copy)["slave_status"]), ("No", "OFF"))
            finally:
                self.baton.resume()
            asked.result()
        self.await_set("n1", "n2", "n3", seconds=60)
        self.assertEqual(copy.sql(PERSISTED), [])

    def test_the_master_is_replaced_and_the_copy_joins_its_successor(self):
        copy = self.broken_replica()
        with self.sb.writer(rate=50) as writer, concurrent.futures.ThreadPoolExecutor(1) as people:
            asked = people.submit(self.said, 1, "rebuild", "-i", copy.address)
            # In a sandbox, servers are not restarted by themselves.
            self.wait(lambda: asked.done() or copy.state == "dead", 120, "it ends with its new data")
            try:
                self.await_set("n1", "n2")
                self.wait(lambda: "nothing restarts it" in str(self.baton.get(f"v2/explain/instance/{copy.address.replace(':', '/')}")), 30,
                          "the operator is told to start it")
                self.replaced(writer, "n1")
            finally:
                self.sb.fault("n3", "start")
            self.assertIn(f"`baton rejoin {copy.address} --to ", asked.result().stderr)
            self.assertEqual(copy.value("SELECT SERVICE_STATE FROM performance_schema.replication_connection_status"), "OFF")
            self.command("rejoin", "-i", copy.address, "-d", self.sb.node("n2").address)
            self.await_set("n2", "n3", seconds=60)


class ClonedPair(Managed):
    """The master is the donor, and has no replication account."""

    nodes, flavors = 2, ("mysql84", "mysql97")

    def setUp(self) -> None:
        super().setUp()
        self.copy = self.sb.node("n2")
        self.copy.argv = [word.replace("--no-defaults", "--defaults-file=/dev/null") for word in self.copy.argv]

    def tags(self) -> str:
        return self.command("tags", "-i", self.copy.address)

    def advice(self) -> list[str]:
        """What the doctor finds on the copy."""
        done = subprocess.run([self.baton.binary, "doctor", "-json", "-config", str(self.baton.config)],
                              capture_output=True, text=True, timeout=60, check=False)
        return [check["consequence"] for cluster in json.loads(done.stdout)["clusters"] for check in cluster["checks"]
                if self.copy.address in check["servers"]]

    def start_clone(self, people: concurrent.futures.Executor) -> None:
        self.command("detach-replica", "-i", self.copy.address)
        people.submit(self.baton.get, f"rebuild/{self.copy.host}/{self.copy.port}", 120)

    def repeat_clone(self) -> None:
        with concurrent.futures.ThreadPoolExecutor(1) as people:
            asked = people.submit(self.command, "rebuild", "-i", self.copy.address)
            self.wait(lambda: asked.done() or self.copy.state == "dead", 120, "it ends with its new data")
            self.assertFalse(asked.done(), asked.done() and asked.exception())
            self.sb.fault("n2", "start")
            asked.result()
        self.await_set("n1", "n2", seconds=60)
        self.assertEqual((self.tags().strip(), self.copy.sql(PERSISTED)), ("", []))

    def test_a_clone_that_baton_did_not_see_to_its_end_is_repeated(self):
        self.copy.sql("SET GLOBAL super_read_only = 0; INSTALL PLUGIN clone SONAME 'mysql_clone.so'; "
                      "SET GLOBAL clone_max_data_bandwidth = 1")
        with concurrent.futures.ThreadPoolExecutor(1) as people:
            self.start_clone(people)
            self.wait(lambda: self.copy.sql(COPYING), 60, "it copies")
            self.baton.kill9()
        self.assertEqual(self.advice(), ["A clone is replacing its data."])
        self.copy.sql(f"KILL {self.copy.value('SELECT PID FROM performance_schema.clone_status')}")
        self.baton.start()
        self.wait(lambda: not self.open_plans(), 60, "the plan has ended")
        self.assertIn("baton-skipped=unfinished-rebuild", self.tags())
        self.wait_printed("its rebuild has not finished", "explain", "-i", self.copy.address)
        self.assertIn("its rebuild has not finished", self.said(1, "reattach-replica-master-host", "-i", self.copy.address).stderr)
        self.assertEqual(self.advice(), ["Its rebuild has not finished, so it may lack data."])
        self.assertNotEqual(self.copy.sql(PERSISTED), [])

        self.copy.sql("SET GLOBAL clone_max_data_bandwidth = 0")
        self.repeat_clone()

    def complete_without_baton(self) -> None:
        with concurrent.futures.ThreadPoolExecutor(1) as people:
            self.start_clone(people)
            self.wait(lambda: self.copy.state == "dead", 120, "it ends with its new data")
            self.baton.kill9()
        self.sb.fault("n2", "start")
        self.baton.start()
        self.wait(lambda: not self.open_plans(), 60, "the plan has ended")
        self.wait_printed("its rebuild has not finished", "explain", "-i", self.copy.address)

    def test_a_clone_that_completes_without_baton_can_be_repeated(self):
        self.complete_without_baton()
        self.assertIn("its rebuild has not finished", self.said(1, "set-writeable", "-i", self.copy.address).stderr)
        self.repeat_clone()

    def test_a_clone_that_completes_without_baton_can_be_kept(self):
        self.complete_without_baton()
        self.command("untag", "-i", self.copy.address, "-tag", "baton-skipped")
        self.command("rejoin", "-i", self.copy.address, "-d", self.sb.master.address)
        self.await_set("n1", "n2", seconds=60)
        self.assertIn("skip_replica_start=ON is persisted", str(self.advice()))
        self.copy.sql("RESET PERSIST IF EXISTS skip_replica_start")
        self.assertNotIn("skip_replica_start", str(self.advice()))

    def test_a_clone_that_is_refused_leaves_no_tag(self):
        self.command("detach-replica", "-i", self.copy.address)
        self.copy.sql(f"SET GLOBAL super_read_only = 0; SET sql_log_bin = 0; REVOKE CLONE_ADMIN ON *.* FROM {grants.ACCOUNT}")
        self.assertIn("CLONE_ADMIN", self.said(1, "rebuild", "-i", self.copy.address).stderr)
        self.assertNotIn("baton-skipped", self.tags())
        self.command("reattach-replica-master-host", "-i", self.copy.address)

    def test_nothing_is_deleted_if_the_copy_would_have_no_replication_account(self):
        self.ends_otherwise = "n2 is not rebuilt"
        self.baton.restart(ReplicationCredentialsQuery="")
        self.copy.sql("SET GLOBAL super_read_only = 0; CREATE DATABASE errant")
        self.wait(lambda: self.baton.instance("n2")["GtidErrant"], 30, "it has an errant transaction")
        self.assertIn("a clone deletes its replication account", self.said(1, "rebuild", "-i", self.copy.address).stderr)
        self.assertTrue(self.copy.sql("SHOW DATABASES LIKE 'errant'") and servers.follows(self.copy, self.sb.master))
