# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The durability policies, while servers die, hang and restart."""

import concurrent.futures
import contextlib
import json

import pymysql

from harness.receiver import Receiver
from sandbox import grants
from sandbox.writer import Writer, now

from .. import servers
from ..stage import Scenario
from .untidy import restart_with

FOREVER = "4294967295"
LOCK_HOLDER = "SELECT IS_USED_LOCK('baton-change')"
# As the manual recommends, except that a replica starts with semi-sync. Each server ignores the other flavour's names.
RECOMMENDED = ("--read-only=1", "--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1", "--relay-log-recovery=1",
               "--loose-rpl-semi-sync-master-enabled=0", "--loose-rpl-semi-sync-source-enabled=0",
               "--loose-rpl-semi-sync-slave-enabled=1", "--loose-rpl-semi-sync-replica-enabled=1")


def semi_sync_of(node) -> dict[str, str]:
    """Its variables and status variables, by MariaDB's names without `rpl_semi_sync_`."""
    rows = [row for kind in ("VARIABLES", "STATUS") for row in servers.asked(node, f"SHOW GLOBAL {kind} LIKE 'rpl_semi_sync%'")]
    return {row["Variable_name"].lower().removeprefix("rpl_semi_sync_").replace("source", "master").replace("replica", "slave"):
            row["Value"] for row in rows}


class Managed(Scenario):
    """A cluster whose policy is in effect when the test begins."""

    nodes, semi_sync, timeouts, options = 3, True, "tuned", RECOMMENDED
    flavors = ("mariadb", "mariadb105", "mariadb118", "mysql97", "mysql84", "mysql80")
    settings = {"Durability": "lossless", "RejoinOldMaster": True, "ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}
    first_set: tuple[str, ...] = ()  # empty: all replicas
    starts_with_replica_side = True  # False: as the manual recommends

    def prepare(self) -> None:
        """Changes the servers before Baton starts."""

    def begin(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        if not self.starts_with_replica_side:
            for node in self.sb.nodes:
                node.argv += ["--loose-rpl-semi-sync-slave-enabled=0", "--loose-rpl-semi-sync-replica-enabled=0"]
            self.sb.master.sql(f"SET GLOBAL rpl_semi_sync_{self.kind.replica_word.lower()}_enabled = 0")
        self.prepare()
        super().begin(**overrides)
        self.await_set("n1", *(self.first_set or [node.name for node in self.sb.nodes[1:]]))

    def record(self, master: str) -> dict:
        rows = self.store("SELECT store_value FROM kv_store WHERE store_key = ?", f"baton/records/{self.sb.node(master).address}")
        return json.loads(rows[0][0]).get("durability", {}) if rows else {}

    def await_set(self, master: str, *replicas: str, seconds: float = 30) -> None:
        """Waits until exactly these replicas are confirmed in the master's record."""
        wanted = sorted(self.sb.node(name).address for name in replicas)

        def is_recorded() -> bool:
            record = self.record(master)
            entries = record.get("replicas", [])
            return (record.get("phase") == "protected" and record["masterStartedAt"]
                    and all(one["startedAt"] and not one["mayHaveMoved"] for one in entries)
                    and sorted(f"{one['host']}:{one['port']}" for one in entries) == wanted)

        def is_current() -> bool:
            """The entry of a replica that has just restarted is still that of its former run."""
            return any(sorted(one["protection"]["acknowledgers"]) == wanted and one["protection"]["reason"] in ("", "replica-unreachable")
                       for one in self.baton.get("v2/readiness"))
        self.wait(lambda: is_recorded() and is_current(), seconds, f"the record of {master} has {replicas}")

    def await_phase(self, master: str, phase: str) -> None:
        self.wait(lambda: self.record(master).get("phase") == phase, 30, f"{master} is {phase}")

    def await_refusal(self, *words: str) -> None:
        """Waits until Baton refuses to replace n1 with these words, and checks that it has promoted nobody."""
        self.wait_finding("n1", lambda one: all(word in one["evidence"]["gate"]["why"] for word in words), f"a refusal with {words}", 40)
        self.assertEqual([one for one in self.baton.recoveries() if one["IsSuccessful"]], [])

    def assert_has_all(self, writer: Writer, master) -> None:
        self.assertEqual(writer.lost(master.name), [], f"acknowledged rows that {master.name} lacks")

    def replaced(self, writer: Writer, old: str):
        """Kills that master, and returns the new one once it has taken a write."""
        ack = writer.await_ack(self.sb.fault(old, "kill9"), 40, other_than=old)
        self.baton.wait_recovered(old)
        master = next(node for node in self.sb.nodes if node.address == ack.node)
        self.assert_has_all(writer, master)
        return master

    def evidence(self) -> str:
        records = ""
        with contextlib.suppress(Exception):
            records = "\n".join(f"record of {node.name}: {self.record(node.name)}" for node in self.sb.nodes)
        return f"{super().evidence()}\n{records}"


class Beginning(Managed):
    def prepare(self) -> None:
        self.sb.master.sql(self.kind.semi_sync_switch(False))
        for node in self.sb.nodes[1:]:
            node.sql(f"SET GLOBAL rpl_semi_sync_{'slave' if self.kind.family == 'mariadb' else 'replica'}_enabled = 0")
            node.sql(f"STOP {self.kind.replica_word} IO_THREAD; START {self.kind.replica_word} IO_THREAD")
        self.before = [self.settings_of(node) for node in self.sb.nodes]

    @staticmethod
    def settings_of(node) -> dict:
        return {name: value for name, value in semi_sync_of(node).items() if name in ("master_enabled", "master_timeout", "slave_enabled")}

    def test_semi_sync_is_set_up_kept_and_put_back(self):
        master = self.sb.master
        self.assertEqual(self.settings_of(master) | {"slave_enabled": ""},
                         {"master_enabled": "ON", "master_timeout": FOREVER, "slave_enabled": ""})
        self.assertIn("Baton manages semi-sync", self.said(1, "disable-semi-sync-master", "-i", master.address).stderr)
        revision = self.record("n1")["revision"]
        with self.sb.writer(rate=50):
            self.holds_for(3, lambda: self.record("n1")["revision"] == revision, "a healthy cluster's record is written")
            master.sql(self.kind.semi_sync_switch(False))
            self.wait(lambda: self.record("n1")["revision"] > revision + 1 and servers.waits_for_replicas(master), 20,
                      "it is switched on again")
        self.await_set("n1", "n2", "n3")
        self.baton.restart(Durability="unmanaged")
        self.wait(lambda: not self.record("n1"), 20, "the policy ends")
        self.assertEqual([self.settings_of(node) for node in self.sb.nodes], self.before)


class FailingServers(Managed):
    def test_two_masters_die_in_turn_and_the_last_server_commits_alone(self):
        with self.sb.writer(rate=100) as writer:
            second = self.replaced(writer, "n1")
            self.assertEqual(self.baton.dossier(self.baton.recoveries()[0]["UID"])["plan"]["unknownLoss"], "")
            last = self.replaced(writer, second.name)
            self.assertEqual(self.record(last.name)["phase"], "alone")

    def test_a_dead_replica_leaves_the_set_and_the_master_is_replaced(self):
        with self.sb.writer(rate=100) as writer:
            self.sb.fault("n3", "kill9")
            self.await_set("n1", "n2")
            self.replaced(writer, "n1")
            self.sb.fault("n3", "start")
            self.await_set("n2", "n3", seconds=60)

    def test_a_master_without_replicas_goes_on_alone_and_is_not_replaced(self):
        with self.sb.writer(rate=100) as writer:
            self.sb.fault("n3", "kill9")
            self.await_set("n1", "n2")
            self.sb.fault("n2", "hang")
            self.await_phase("n1", "alone")
            writer.await_ack(now(), 10)
            self.sb.fault("n1", "kill9")
            self.sb.fault("n2", "resume")
            self.sb.fault("n3", "start")
            self.await_refusal("commits alone", f"Bring {self.sb.master.address} back")
            writer.await_ack(self.sb.fault("n1", "start"), 60, node="n1")
            self.await_set("n1", "n2", "n3", seconds=60)
            self.replaced(writer, "n1")

    def test_a_relay_log_that_a_restart_has_discarded_is_not_counted(self):
        with self.sb.writer(rate=100) as writer:
            for name in ("n2", "n3"):
                self.sb.node(name).sql(f"STOP {self.kind.replica_word} SQL_THREAD")
            writer.await_ack(now(), 10)
            self.baton.suspend()
            for fault, name in (("kill9", "n1"), ("kill9", "n2"), ("kill9", "n3"), ("start", "n2"), ("start", "n3")):
                self.sb.fault(name, fault)
            self.baton.kill9()
            self.baton.start()
            self.await_refusal("relay log")
            writer.await_ack(self.sb.fault("n1", "start"), 60, node="n1")
            self.assertEqual(semi_sync_of(self.sb.master)["master_timeout"], FOREVER)
            self.assert_has_all(writer, self.sb.master)

    def test_a_person_accepts_the_loss_and_is_told_of_a_second_master(self):
        self.baton.suspend()
        self.sb.fault("n3", "kill9")
        self.sb.fault("n1", "kill9")
        self.baton.resume()
        self.await_refusal(self.sb.node("n3").address, "risk of a second master")
        self.assertIn("there can be two masters", self.command("recover", "-i", self.sb.master.address, "-dry-run"))
        self.command("recover", "-i", self.sb.master.address)
        self.assertEqual(self.record("n2")["phase"], "alone")
        with self.sb.writer(rate=50):
            self.assertTrue(servers.writeable(self.sb.node("n2")))

    def test_a_replica_with_binlog_filters_stops_acknowledging_and_is_no_candidate(self):
        restart_with(self.sb.node("n2"), "--binlog-ignore-db=elsewhere")
        self.await_set("n1", "n3")
        self.command("disable-global-recoveries")
        self.sb.fault("n1", "kill9")
        self.await_refusal("disabled")
        self.assertIn(f"Promote {self.sb.node('n3').address}", self.command("recover", "-i", self.sb.master.address, "-dry-run"))
        self.command("enable-global-recoveries")
        self.wait(lambda: any(one["protection"]["reason"] == "filtered" for one in self.baton.get("v2/readiness")), 40,
                  "only n2 is left to acknowledge")
        self.assertTrue(servers.writeable(self.sb.node("n3")))

    def test_a_switchover_and_a_move_keep_the_cluster_protected(self):
        address = {node.name: node.address for node in self.sb.nodes}
        with self.sb.writer(rate=100) as writer:
            self.command("graceful-master-takeover-auto", "-i", address["n1"], "-d", address["n2"])
            self.await_set("n2", "n1", "n3")
            self.wait(lambda: not self.record("n1"), 20, "the old master's record is removed")
            self.command("relocate", "-i", address["n3"], "-d", address["n1"])
            self.await_set("n2", "n1")
            self.assertNotIn("commits alone", self.baton.log_text())
            self.assertEqual(self.replaced(writer, "n2").name, "n1")
            self.await_set("n1", "n3")


class SkippedEvents(Managed):
    flavors, first_set = ("mariadb",), ("n3",)
    ends_otherwise = "n2 lacks a row on purpose"

    def prepare(self) -> None:
        self.sb.node("n2").sql("STOP SLAVE; SET GLOBAL replicate_events_marked_for_skip = FILTER_ON_SLAVE; START SLAVE")

    def test_a_replica_that_skips_marked_events_is_not_promoted(self):
        self.command("register-candidate", "-i", self.sb.node("n2").address, "-promotion-rule", "prefer")
        self.sb.master.sql("SET skip_replication = 1; INSERT INTO test_baton.acknowledged VALUES (0, 0)")
        with self.sb.writer(rate=50) as writer:
            self.assertIn(0, servers.rows_of(self.replaced(writer, "n1")))


class HighBinlogNumber(Managed):
    def prepare(self) -> None:
        """A server starts after the highest number in its directory."""
        self.sb.master.fault("stop")
        (self.sb.master.data / "binlog.999979").touch()
        self.sb.master.fault("start")
        self.sb.master.sql("SET GLOBAL read_only = 0")

    def pass_the_number(self) -> None:
        self.sb.master.sql("FLUSH BINARY LOGS; " * (999999 - int(self.sb.master.binlog_position()[0].removeprefix("binlog."))))
        self.sb.master.sql("CREATE DATABASE before_the_number; FLUSH BINARY LOGS")

    def assert_commits_wait(self, writer: Writer) -> None:
        writer.await_ack(0, 10)
        for node in self.sb.nodes[1:]:
            node.fault("hang")
        self.wait(lambda: int(semi_sync_of(self.sb.master)["master_wait_sessions"]) > 0, 20, "commits wait")
        for node in self.sb.nodes[1:]:
            node.fault("resume")


class CorrectedBinlogNumbers(HighBinlogNumber):
    flavors = ("mysql97",)

    def test_a_master_that_has_passed_999999_still_waits_and_is_replaced(self):
        self.pass_the_number()
        with self.sb.writer(rate=50) as writer:
            self.assert_commits_wait(writer)
            writer.await_ack(now(), 20)
            self.await_set("n1", "n2", "n3")
            self.replaced(writer, "n1")


class BinlogNumbers(HighBinlogNumber):
    flavors = tuple(name for name in Managed.flavors if name != "mysql97")

    def pass_the_number(self) -> None:
        super().pass_the_number()
        self.wait(lambda: [one["protection"]["reason"] for one in self.baton.get("v2/readiness")] == ["binlog-number"], 30,
                  "it is not protected")

    def test_a_master_that_has_passed_999999_is_not_replaced(self):
        self.ends_otherwise = "Baton refuses the failover"
        self.pass_the_number()
        for node in self.sb.nodes[1:]:
            node.fault("hang")
        if self.kind.name == "mariadb105":  # it crashes with a failed assertion where the others do not wait
            self.assertRaises(pymysql.OperationalError, self.sb.master.sql, "CREATE DATABASE on_no_replica", timeout=20)
        else:
            self.sb.master.sql("CREATE DATABASE on_no_replica", timeout=20)
            self.sb.fault("n1", "kill9")
        for node in self.sb.nodes[1:]:
            node.fault("resume")
        self.await_refusal("binary log 999999")

    def test_switchovers_end_the_doubt(self):
        self.wait_printed("passes binary log 999999", "readiness")
        self.pass_the_number()
        first, second = self.sb.master, self.sb.node("n2")
        self.command("graceful-master-takeover-auto", "-i", first.address, "-d", second.address)
        if self.kind.family == "mariadb":
            self.sb.caught_up("n1", "n2")
            first.sql("STOP SLAVE; SET @state = @@gtid_binlog_state; RESET MASTER; SET GLOBAL gtid_binlog_state = @state; START SLAVE")
            self.wait(lambda: servers.follows(first, second), 20, "it replicates again")
        self.await_set("n2", "n1", "n3")
        self.command("graceful-master-takeover-auto", "-i", second.address, "-d", first.address)
        self.await_set("n1", "n2", "n3")
        with self.sb.writer(rate=50) as writer:
            self.assert_commits_wait(writer)


class TruncatingVersion(Managed):
    """The servers only claim that version."""

    nodes, flavors, begins = 2, ("mariadb",), False
    options = (*RECOMMENDED, "--version=10.11.6-MariaDB")

    def test_it_is_protected_once_it_has_started_without_the_replica_side(self):
        def protections() -> list[tuple]:
            return [(one["protection"]["state"], one["protection"]["reason"]) for one in self.baton.get("v2/readiness")]

        first, second = self.sb.nodes
        first.sql("SET GLOBAL read_only = 0")
        Scenario.begin(self)
        self.wait(lambda: protections() == [("not-protected", "truncates-binlog")], 30, "it is not protected")
        self.wait_printed("my.cnf: rpl_semi_sync_slave_enabled=OFF", "readiness")
        restart_with(second, "--rpl-semi-sync-slave-enabled=0")
        self.wait(lambda: semi_sync_of(second)["slave_status"] == "ON" and protections() == [("not-protected", "truncates-binlog")], 30,
                  "Baton has made it acknowledge")
        self.command("graceful-master-takeover-auto", "-i", first.address, "-d", second.address)
        self.await_set("n2", "n1")
        self.baton.restart()
        self.wait(lambda: protections() == [("protected", "")], 30, "it is protected, also for a new process")


class SkippedAbove(Managed):
    def test_a_lagging_replica_below_one_that_has_skipped_is_not_promoted(self):
        self.ends_otherwise = "Baton refuses the failover"
        lagging, skipping = self.sb.node("n2"), self.sb.node("n3")
        row = "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (77, 0)"
        skipping.sql(f"SET GLOBAL read_only = 0; SET SESSION sql_log_bin = 0; {row}; SET GLOBAL read_only = 1")
        lagging.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.sb.master.sql(row)
        self.wait(lambda: skipping.replica_status().sql == "No", 15, "its SQL thread has stopped")
        self.command("skip-query", "-i", skipping.address)
        self.command("relocate", "-i", lagging.address, "-d", skipping.address)
        self.command("start-replica", "-i", lagging.address)
        self.sb.master.sql("CREATE DATABASE afterwards")
        self.wait(lambda: lagging.sql("SHOW DATABASES LIKE 'afterwards'"), 20, "it has caught up")
        self.assertNotIn(77, servers.rows_of(lagging))
        self.command("relocate", "-i", lagging.address, "-d", self.sb.master.address)
        self.assertIn("baton-skipped", self.command("tags", "-i", lagging.address))
        self.wait(lambda: any(one["protection"]["reason"] == "skipped" and len(one["protection"]["acknowledgers"]) == 2
                              for one in self.baton.get("v2/readiness")), 30, "both acknowledge")
        self.sb.fault("n1", "kill9")
        self.await_refusal("has skipped a transaction")


class RelayLogWhileBatonIsDown(Managed):
    nodes = 2

    def fail_with_unapplied_row(self):
        replica = self.sb.node("n2")
        self.await_set("n1", "n2")
        self.baton.kill9()
        replica.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.sb.master.sql("CREATE DATABASE acknowledged")
        self.sb.fault("n1", "kill9")
        return replica

    def test_a_deleted_one_prevents_the_failover(self):
        self.ends_otherwise = "only the dead master has the last commit"
        replica, word = self.fail_with_unapplied_row(), self.kind.replica_word
        change = "CHANGE MASTER TO MASTER_CONNECT_RETRY = 1" if word == "SLAVE" else "CHANGE REPLICATION SOURCE TO SOURCE_CONNECT_RETRY = 1"
        replica.sql(f"STOP {word}; {change}; START {word}")
        self.baton.start()
        self.await_refusal("may have been only in the relay log of")

    def test_an_intact_one_is_applied(self):
        replica = self.fail_with_unapplied_row()
        replica.sql(f"START {self.kind.replica_word} SQL_THREAD")
        self.baton.start()
        self.baton.wait_recovered("n1")
        self.assertTrue(replica.sql("SHOW DATABASES LIKE 'acknowledged'"))


class Alerting(Managed):
    nodes, same_everywhere = 2, True

    def configured(self) -> dict:
        self.receiver = Receiver()
        self.addCleanup(self.receiver.close)
        return self.settings | {"Webhooks": [{"URL": self.receiver.url, "Events": ["alert.durability"]}]}

    def await_alert(self, **wanted: str) -> None:
        self.wait(lambda: any(wanted.items() <= event["data"].items() for event in self.receiver.accepted()), 60, f"an alert with {wanted}")

    def test_a_master_that_is_alone_pages_until_it_is_protected_again(self):
        self.sb.fault("n2", "kill9")
        self.await_alert(reason="alone", severity="critical", status="firing")
        self.sb.fault("n2", "start")
        self.await_alert(status="resolved")


class Strict(Managed):
    settings = Managed.settings | {"Durability": "strict"}

    def test_commits_wait_until_a_replica_is_back(self):
        with self.sb.writer(rate=100, timeout=60) as writer:
            for name in ("n2", "n3"):
                self.sb.fault(name, "kill9")
            self.wait(lambda: semi_sync_of(self.sb.master)["master_wait_sessions"] != "0", 20, "a commit waits")
            stalled = now()
            waiting = self.sb.master.value("SELECT ID FROM information_schema.PROCESSLIST WHERE STATE LIKE 'Waiting for semi-sync%'")
            self.assertIn("waits for a semi-sync acknowledgement",
                          self.said(1, "kill-query", "-i", self.sb.master.address, "-session", str(waiting)).stderr)
            self.holds_for(6, lambda: not writer.first_ack_after(stalled), "a commit has completed without a replica")
            writer.await_ack(self.sb.fault("n2", "start"), 30)
            self.await_set("n1", "n2")
            self.sb.fault("n3", "start")
            self.await_set("n1", "n2", "n3")
            self.replaced(writer, "n1")


class StrictPair(Managed):
    nodes, settings = 2, Strict.settings
    ends_otherwise = "commits wait, because the new master has no replica"

    def test_a_failover_never_switches_semi_sync_off_on_the_new_master(self):
        new = self.sb.node("n2")
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(now(), 20)
            new.sql("SET GLOBAL log_output = 'TABLE', GLOBAL general_log = 1")
            self.sb.fault("n1", "kill9")
            self.baton.wait_recovered("n1")
            self.assertEqual([ack for ack in writer.acks() if ack.node == new.address], [])
        self.assertEqual(new.value("SELECT COUNT(*) FROM mysql.general_log WHERE argument RLIKE '^ *SET GLOBAL .*_enabled = OFF'"), 0)


class ChangeLockTaken(Managed):
    """Baton's own upkeep holds that lock for moments, so a step may have to end its holder first."""

    flavors = ("mysql84", "mysql97")

    def hold_up(self, table: str):
        """Writes a row that n2 cannot apply until the returned session has unlocked the table."""
        reader = self.enterContext(servers.root_session(self.sb.node("n2")))
        reader(f"LOCK TABLES test_baton.{table} READ")
        self.sb.master.sql(f"INSERT INTO test_baton.{table} VALUES (1)")
        return reader

    def test_a_switchover_that_ends_the_holder_can_set_read_only(self):
        """The plan waits for n2 twice. Between the two it takes the master's lock, and after them it sets read_only."""
        old, new = self.sb.node("n1"), self.sb.node("n2")
        old.sql("CREATE TABLE test_baton.one (id INT PRIMARY KEY); CREATE TABLE test_baton.two LIKE test_baton.one")
        self.sb.caught_up("n2", "n1")
        first, former = self.hold_up("one"), new.value(LOCK_HOLDER)
        with (pymysql.connect(host=old.host, port=old.port, user=grants.ACCOUNT, password=grants.PASSWORD) as holder,
              concurrent.futures.ThreadPoolExecutor(1) as people):
            asked = people.submit(self.baton.get, f"graceful-master-takeover-auto/{old.host}/{old.port}/{new.host}/{new.port}", 60)
            self.wait(lambda: new.value(LOCK_HOLDER) not in (None, former), 30, "the plan waits for n2")
            second = self.hold_up("two")
            first("UNLOCK TABLES")
            self.wait(lambda: "await-writers" in self.baton.log_text(), 30, "the plan has the lock")
            old.sql(f"KILL {old.value(LOCK_HOLDER)}")
            holder.query("DO GET_LOCK('baton-change', 30)")
            second("UNLOCK TABLES")
            asked.result()
        self.await_set("n2", "n1", "n3")
