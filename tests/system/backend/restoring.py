# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`baton backup` beside a running service, and `baton restore` into each kind of installation."""

import pathlib
import shutil
import subprocess

from harness import Baton, RaftGroup
from harness.receiver import Receiver
from sandbox import backends, process

from .. import servers
from ..failover import policies
from ..failover.killing import Failover
from ..stage import OPTIONS
from .keeping import Kept

REASON = "磁盘 😀"


class BackedUp(Failover):
    nodes = 3
    settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY, "AuditToBackendDB": True, "InstancePollSeconds": 1}
    lasts = 25

    def run_word(self, code, baton, word, file):
        done = subprocess.run([baton.binary, word, str(file), "-config", str(baton.write_config())], capture_output=True, text=True,
                              timeout=process.HANG_LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def backup(self, name):
        self.baton.wait_stored()
        file = self.sb.folder / name
        self.assertIn("Wrote 3 servers", self.run_word(0, self.baton, "backup", file))
        self.assertEqual(file.stat().st_mode & 0o777, 0o600)
        self.assertIn("it exists", self.run_word(1, self.baton, "backup", file))
        return file

    def go_on_with(self, file, settings):
        self.baton = Baton(self.sb, OPTIONS.baton, self.settings | settings)
        self.addCleanup(self.baton.stop_surely)
        printed = self.run_word(0, self.baton, "restore", file)
        self.assertIn("is not empty", self.run_word(1, self.baton, "restore", file))
        self.baton.start()
        return printed

    def wait_verified(self) -> None:
        self.wait(lambda: not self.baton.get("tagged?tag=baton-unverified"), process.HANG_LIMIT, "a server stays unverified")


class Unverified(BackedUp):
    """The repair of a read-only master is on, and the restored backend no longer says that a server is replaced or fenced."""

    settings = BackedUp.settings | {"RecoverNonWriteableMaster": True}
    same_everywhere = True

    def restore(self, settings: dict) -> None:
        file = self.backup("backup")
        self.baton.stop()
        self.go_on_with(file, settings)

    def assert_left_read_only(self) -> None:
        n1 = self.sb.node("n1")

        def is_refused() -> bool:
            self.assertFalse(servers.writeable(n1), "the repair made n1 writable")
            return "restored backup" in str(self.baton.finding("n1"))
        self.wait(is_refused, process.HANG_LIMIT, "the repair does not say why it leaves n1 alone")

    def test_a_replaced_master_stays_read_only_and_is_reported_when_it_is_writable(self) -> None:
        n1, n2 = self.sb.node("n1"), self.sb.node("n2")
        self.sb.fault("n3", "kill9")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: self.successful("n1"), process.HANG_LIMIT, "no recovery of n1 was successful")
        receiver = Receiver()
        self.addCleanup(receiver.close)
        self.restore({"Webhooks": [{"URL": receiver.url, "Events": ["alert.problem"]}]})
        self.sb.fault("n1", "start")
        self.wait(lambda: any("TwoWriteableMasters" in str(event) for event in receiver.accepted()), process.HANG_LIMIT,
                  "there is no alert of two writers")
        self.wait(lambda: f"TwoWriteableMasters on {n1.address}" in self.baton.log_text(), process.HANG_LIMIT, "two writers are not logged")
        n1.sql("SET GLOBAL read_only = 1")
        self.sb.fault("n3", "start")
        self.assert_left_read_only()
        self.command("relocate", "-i", self.sb.node("n3").address, "-d", n2.address)
        self.command("rejoin", "-i", n1.address, "-d", n2.address)
        self.wait_verified()

    def test_a_master_stays_read_only_while_a_replica_of_the_backup_has_not_responded(self) -> None:
        file = self.backup("backup")
        self.baton.stop()
        self.sb.master.sql("SET GLOBAL read_only = 1")
        self.sb.fault("n2", "kill9")
        self.go_on_with(file, {})
        self.wait(lambda: f"{self.sb.node('n2').address} may have been promoted" in str(self.baton.finding("n1")), 60,
                  "the repair is refused")
        self.sb.fault("n2", "start")
        self.wait(lambda: servers.writeable(self.sb.master), process.HANG_LIMIT, "the repair runs")

    def test_a_fenced_cluster_stays_read_only_until_it_is_unfenced(self) -> None:
        n1 = self.sb.node("n1")
        self.command("fence", "-i", n1.address)
        self.restore({})
        self.assert_left_read_only()
        self.command("unfence", "-i", n1.address)
        self.assertTrue(servers.writeable(n1))
        self.wait_verified()
        n1.sql("SET GLOBAL read_only = 1")
        self.wait(lambda: servers.writeable(n1), process.HANG_LIMIT, "the repair does not work again")


class RestoredPolicy(policies.Managed, BackedUp):
    """The backup is older than a failover."""

    same_everywhere = True

    def fail_over_after_backup(self, fault: str) -> pathlib.Path:
        file = self.backup("backup")
        self.sb.fault("n3", "kill9")
        self.await_set("n1", "n2")
        self.sb.fault("n1", fault)
        self.wait(lambda: self.successful("n1"), 60, "n1 is replaced")
        self.baton.kill9()
        self.sb.fault("n2", "kill9")
        return file

    def test_only_a_person_makes_the_old_master_writable(self) -> None:
        file = self.fail_over_after_backup("kill9")
        for name in ("n1", "n3"):
            self.sb.fault(name, "start")
        self.go_on_with(file, {})
        self.await_refusal("may have been promoted")
        self.assertFalse(servers.writeable(self.sb.master))
        self.command("set-writeable", "-i", self.sb.master.address)
        self.await_set("n1", "n3")

    def test_only_a_person_lets_the_old_master_commit_alone(self) -> None:
        file = self.fail_over_after_backup("hang")
        self.sb.fault("n1", "resume")
        self.sb.master.sql("SET GLOBAL read_only = 0")  # in case the fence has arrived
        self.go_on_with(file, {})
        self.wait(lambda: "switch semi-sync off" in str(self.baton.get("v2/readiness")), 30, "readiness names the way out")
        self.holds_for(10, lambda: servers.waits_for_replicas(self.sb.master), "the old master commits alone")
        self.sb.master.sql(self.kind.semi_sync_switch(False))
        self.await_phase("n1", "alone")


class Restoring(Kept, BackedUp):
    promised_only = True

    def configured(self):
        super().configured()
        return dict(self.settings)

    def test_a_backup_only_reads_the_backend(self) -> None:
        file = self.sb.folder / "backup"
        other = Baton(self.sb, OPTIONS.baton, self.on_keeper())
        other.start()
        self.addCleanup(other.stop_surely)
        other.discover("n1")
        other.wait_discovered("n1", self.nodes)
        other.stop()
        self.kept("DROP TABLE baton_topology; DELETE FROM baton_schema WHERE version > 7")
        with self.subTest("an older schema"):
            self.assertIn("Wrote 3 servers", self.run_word(0, other, "backup", self.sb.folder / "older"))
            self.assertEqual(self.kept("SHOW TABLES LIKE 'baton_topology'"), [])
        with self.subTest("a full disk"):
            self.assertIn("No space left", self.run_word(1, self.baton, "backup", self.nearly_full_disk() / "backup"))
        with self.subTest("a mistyped database"):
            self.kept(f"GRANT ALL ON mistyped.* TO '{backends.USER}'@'127.0.0.1'")
            other.settings["MySQLOrchestratorDatabase"] = "mistyped"
            self.assertIn("mistyped does not exist", self.run_word(1, other, "backup", file))
            self.assertEqual(self.kept("SHOW DATABASES LIKE 'mistyped'"), [])
            self.assertFalse(file.exists())

    def nearly_full_disk(self) -> pathlib.Path:
        """The first write to it succeeds in part."""
        self.store("INSERT INTO audit (audit_timestamp, audit_type, hostname, port, message) VALUES (datetime(), 'note', '', 0, ?)",
                   "x" * 9000)
        disk = self.small_disk(1)
        (disk / "filler").write_bytes(bytes(shutil.disk_usage(disk).free - 4096))
        return disk

    def assert_restored(self, uid):
        """n1 is the master again, although the backup knew it as a replaced one."""
        self.baton.wait_discovered("n1", self.nodes)
        master = self.sb.node("n1")
        self.wait(lambda: [one["ClusterAlias"] for one in self.baton.get("clusters-info")] == ["shop"], process.HANG_LIMIT,
                  "the cluster does not get its alias")
        self.assertEqual(self.baton.instance("n3")["DowntimeReason"], REASON)
        self.assertEqual([one["UID"] for one in self.baton.recoveries()], [uid])
        self.holds_for(2, lambda: servers.writeable(master), "the master was made read-only")
        self.wait_verified()

    def test_an_old_backup_goes_from_sqlite_to_a_server_to_raft_and_back(self):
        n1, n3 = self.sb.node("n1").address, self.sb.node("n3").address
        self.baton.api(f"set-cluster-alias/{n1}?alias=shop")
        self.command("register-candidate", "-i", n3, "-promotion-rule", "must_not")
        self.wait(lambda: self.baton.instance("n3")["PromotionRule"] == "must_not", process.HANG_LIMIT, "the rule is not read")
        self.sb.fault("n1", "kill9")
        uid = self.wait(lambda: self.successful("n1"), process.HANG_LIMIT, "no recovery of n1 was successful")["UID"]
        self.command("begin-downtime", "-i", n3, "-reason", REASON, "-duration", "1h")
        file = self.backup("sqlite")
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.node("n1")), process.HANG_LIMIT, "the old master stays writable")
        self.command("rejoin", "-i", n1)
        self.command("graceful-master-takeover-auto", "-alias", "shop", "-d", n1)
        self.baton.stop()

        self.assertIn(f"{n1} was replaced", self.go_on_with(file, self.on_keeper()))
        self.assert_restored(uid)
        file = self.backup("server")
        self.baton.stop()

        group = RaftGroup(self.sb, OPTIONS.baton, self.settings)
        self.addCleanup(group.close)
        self.run_word(0, group.nodes[1], "restore", file)
        self.baton = group.start()
        self.assert_restored(uid)
        group.assert_alike()
        self.assertIn("member of a raft group", self.run_word(1, self.baton, "restore", file))
        file = self.backup("raft")
        for node in group.nodes:
            node.stop()

        self.go_on_with(file, {})
        self.assert_restored(uid)
        self.baton.api(f"ack-recovery/uid/{uid}?comment=seen")
        self.baton.api(f"end-downtime/{n3.replace(':', '/')}")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: self.successful("n1")["UID"] != uid, process.HANG_LIMIT, "the restored node does not fail over")
