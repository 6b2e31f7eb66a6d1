# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that look healthy, and lack transactions: restored from an older copy, filtered, or no longer receiving."""

import shutil

from harness import ApiError, smalldisk
from sandbox import process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.grants import ACCOUNT

from .. import servers
from ..changes.returning import Returning
from ..switchover.switching import AUTO

MYSQL8 = ("mysql80", "mysql84", "mysql97")


class Incomplete(Returning):
    semi_sync = False

    def write_rows(self):
        with self.sb.writer(rate=200) as writer:
            self.wait(lambda: len(writer.acks()) >= 20, 20, "20 rows are written")

    def restart(self, name, *options):
        self.sb.fault(name, "stop")
        self.sb.node(name).argv += options
        self.sb.fault(name, "start")

    def doctor(self):
        return str(self.baton.get("v2/readiness"))


class OlderCopy(Incomplete):
    begins = False

    def setUp(self):
        super().setUp()
        self.copy = self.sb.folder / "copy"
        self.write_rows()
        self.sb.fault("n1", "stop")
        shutil.copytree(self.sb.master.data, self.copy)
        self.sb.fault("n1", "start")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        for node in self.sb.nodes[1:]:
            node.sql(f"STOP {self.kind.replica_word}; START {self.kind.replica_word}")
        self.write_rows()
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")

    def start_from_copy(self):
        shutil.rmtree(self.sb.master.data)
        shutil.copytree(self.copy, self.sb.master.data)
        self.sb.master.argv.append("--read-only=1")
        self.sb.fault("n1", "start")

    def test_it_rejoins_only_with_a_new_server_id(self):
        self.begin()
        successor = self.replaced()
        self.start_from_copy()
        with self.assertRaises(ApiError) as refusal:
            self.move("rejoin", "n1", successor.name)
        self.assertIn("server_id", str(refusal.exception))
        self.assertIsNone(servers.source_of(self.sb.master))
        self.restart("n1", "--server-id=4711")
        self.move("rejoin", "n1", successor.name)
        self.assert_follows(successor)

    def test_with_a_new_server_id_it_is_still_fenced(self):
        self.begin()
        self.replaced()
        self.sb.master.argv += ["--server-id=4711", "--read-only=0"]
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.master), 20, "it is made read-only")
        self.assertNotIn("another server responds", self.baton.log_text())

    def test_a_master_that_has_less_than_its_replicas_stays_read_only(self):
        self.ends_otherwise = "an operator has to choose the master"
        self.begin(RecoverNonWriteableMaster=True)
        self.baton.stop()
        self.sb.fault("n1", "kill9")
        self.start_from_copy()
        self.baton.start()
        self.holds_for(12, lambda: not servers.writeable(self.sb.master), "it was made writable without its own rows")
        self.wait_printed("set-writeable", "explain", "-i", self.sb.master.address)


class CopyOfAReplica(Incomplete):
    """The copy was made before the server became the master, so it replicates again by itself."""

    flavors = ("mariadb",)

    def test_it_is_reported_and_not_promoted(self):
        self.ends_otherwise = "n2 lacks rows"
        restored, copy = self.sb.node("n2"), self.sb.folder / "copy"
        self.sb.fault("n2", "stop")
        shutil.copytree(restored.data, copy)
        self.sb.fault("n2", "start")
        self.sb.caught_up("n2", "n1")
        self.move("register-candidate", "n1", "", "/prefer")
        self.move(AUTO, "n1", "n2")
        self.write_rows()
        for name in ("n1", "n3"):
            self.sb.caught_up(name, "n2")
        self.sb.fault("n2", "kill9")
        self.wait(lambda: self.successful("n2"), 20, "n2 is replaced")
        shutil.rmtree(restored.data)
        shutil.copytree(copy, restored.data)
        self.sb.fault("n2", "start")
        self.write_rows()
        self.wait(lambda: "missing-transactions" in self.doctor(), 60 + process.HANG_LIMIT, "the doctor reports it")
        self.assertLess(servers.rows_of(restored), servers.rows_of(self.sb.master))
        with self.assertRaisesRegex(ApiError, "older copy"):
            self.move(AUTO, "n1", "n2", "?plan=1")


class NeverWritten(Incomplete):
    begins, flavors = False, ("mariadb",)

    def test_an_old_master_without_any_transaction_rejoins(self):
        for node in self.sb.nodes[1:]:
            node.sql("STOP SLAVE; RESET MASTER; SET GLOBAL gtid_slave_pos = ''")
        self.sb.master.sql("RESET MASTER")
        for node in self.sb.nodes[1:]:
            node.sql("START SLAVE")
        self.begin(RejoinOldMaster=True)
        self.sb.fault("n1", "kill9")
        self.wait(lambda: self.successful("n1"), 20, "n1 is replaced")
        self.sb.fault("n1", "start")
        self.wait(lambda: servers.one_master(self.sb.nodes), 30, "n1 follows its successor")


class Filtered(Incomplete):
    def test_a_switchover_to_a_replica_with_other_filters_is_refused(self):
        self.restart("n2", "--replicate-ignore-table=shop.orders")
        self.wait(lambda: servers.follows(self.sb.node("n2"), self.sb.master), 20, "n2 replicates again")
        self.assertIn("filter", self.refused(AUTO, "n1", "n2"))


class IgnoredServerId(Incomplete):
    flavors = ("mariadb",)  # MySQL refuses the option with GTIDs

    def test_a_switchover_to_a_replica_that_ignores_its_master_is_refused(self):
        self.sb.node("n2").sql(f"STOP SLAVE; CHANGE MASTER TO IGNORE_SERVER_IDS = (9, {self.sb.master.server_id}); START SLAVE")
        self.sb.caught_up("n2", "n1")
        self.assertIn("Replicate_Ignore_Server_Ids", self.refused(AUTO, "n1", "n2"))


class SameServerId(Incomplete):
    shape = "chain"

    def test_a_replica_that_discards_its_masters_events_is_critical(self):
        self.ends_otherwise = "n3 lacks rows"
        self.restart("n3", f"--server-id={self.sb.master.server_id}")
        with self.sb.writer(rate=20):
            self.wait(lambda: "replication-stalled" in self.doctor(), process.HANG_LIMIT, "the doctor reports it")
        self.assertIn("server_id", self.doctor())


class Backup(Incomplete):
    flavors = MYSQL8

    def test_a_backup_lock_holds_up_neither_the_candidate_nor_a_replica(self):
        self.sb.master.sql(f"GRANT SYSTEM_USER ON *.* TO '{ACCOUNT}'@'%'")  # the backups run as root
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
        with servers.root_session(self.sb.node("n2")) as one, servers.root_session(self.sb.node("n3")) as other:
            one("LOCK INSTANCE FOR BACKUP")
            other("LOCK INSTANCE FOR BACKUP")
            self.sb.fault("n1", "kill9")
            recovery = self.wait(lambda: self.successful("n1"), 20, "n1 is replaced during the backups")
        self.settled(90)
        self.assertIn("backup", " ".join(self.log_lines(recovery["UID"])))


class LockedAccount(Incomplete):
    flavors = ("mariadb", *MYSQL8)

    def test_the_cluster_is_not_ready(self):
        self.wait_printed("would take over from", "readiness")
        self.sb.master.sql(f"ALTER USER '{ACCOUNT}'@'%' ACCOUNT LOCK")
        self.wait(lambda: self.said(None, "readiness").returncode != 0, 60 + process.HANG_LIMIT, "the next trial login fails")
        self.sb.master.sql(f"ALTER USER '{ACCOUNT}'@'%' ACCOUNT UNLOCK")


class ChangedReplicationPassword(Incomplete):
    def configured(self):
        return super().configured() | {"ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}2'"}

    def test_a_failover_uses_the_configured_account(self):
        change = "SET PASSWORD FOR {} = PASSWORD('{}')" if self.kind.name == "mysql56" else "ALTER USER {} IDENTIFIED BY '{}'"
        self.sb.master.sql(change.format(f"'{REPLICATION_USER}'@'%'", f"{REPLICATION_PASSWORD}2"))
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
        self.sb.fault("n1", "kill9")
        recovery = self.wait(lambda: self.successful("n1"), 30, "n1 is replaced")
        self.assertEqual(recovery["LostReplicas"], [])
        self.settled()


class FullDisk(Incomplete):
    begins, flavors = False, MYSQL8

    def test_a_replica_that_waits_for_disk_space_does_not_prevent_the_failover(self):
        self.ends_otherwise = "n2 may have been left behind"
        full, word = self.sb.node("n2"), self.kind.replica_word
        disk = self.small_disk(8)
        self.addCleanup(full.end)
        full.sql(f"STOP {word}; RESET {word}")
        self.restart("n2", f"--relay-log={disk}/relay", f"--relay-log-index={disk}/relay.index")
        full.sql(f"STOP {word}; RESET {word}; START {word}")
        self.begin()
        with self.sb.writer(rate=100) as writer, smalldisk.filled(disk):
            self.wait(lambda: "disk" in str(self.baton.explain("n2")), process.HANG_LIMIT, "explain names the full disk")
            ack = writer.await_ack(self.sb.fault("n1", "kill9"), 30, other_than="n1")
        self.assertEqual(ack.node, self.address("n3"))
