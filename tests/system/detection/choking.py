# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master that lives and answers while writes do not end: its binary log's disk is full, or another session holds a lock."""

import contextlib
import pathlib
import shutil
import time

from sandbox import admin, process

from .. import servers
from ..failover.killing import Failover, address_of
from ..stage import NOT_OLD


class Unwritable(Failover):
    nodes, semi_sync = 3, False

    def found(self, gate: str, what: str) -> dict:
        return self.wait_finding("n1", lambda one: one["codes"] == "UnwritableMaster" and one["evidence"]["gate"]["gate"] == gate, what, 30)


class FullLog(Unwritable):
    """The master's binary log is on a file system of its own."""

    timeouts = "tuned"
    begins = False
    flavors = NOT_OLD  # MySQL 5.6 accepts no connections any more, and is replaced as a dead master

    def setUp(self) -> None:
        super().setUp()
        self.small = self.small_disk(8)
        self.move_logs()
        self.begin()

    def move_logs(self) -> None:
        master = self.sb.master
        self.sb.fault("n1", "stop")
        for log in master.data.glob("binlog.*"):
            shutil.copy(log, self.small)
        index = self.small / "binlog.index"
        index.write_text("".join(f"{self.small / pathlib.Path(line).name}\n" for line in index.read_text().splitlines()))
        master.argv.append(f"--log-bin={self.small / 'binlog'}")
        self.sb.fault("n1", "start")
        self.wait_for_replicas()

    def wait_for_replicas(self) -> None:
        process.wait_until(lambda: all(node.replica_status().io == "Yes" for node in self.sb.nodes[1:]), 30, "the replicas are back")

    def fill(self) -> None:
        with contextlib.suppress(OSError), open(self.small / "ballast", "ab", buffering=0) as ballast:
            for size in (65536, 512):
                with contextlib.suppress(OSError):
                    while True:
                        ballast.write(b"x" * size)

    def test_a_full_disk_is_found_and_the_master_replaced_once_that_is_allowed(self):
        with self.sb.writer(rate=50) as writer:
            writer.await_ack(0, 5)
            self.fill()
            found = self.found("not-actionable", "writes do not end")
            self.assertIn("disk", found["analysis"]["Description"])
            self.assertIn("RecoverUnwritableMasterAfterSeconds", found["evidence"]["gate"]["why"])
            began = time.monotonic()
            self.baton.settings["RecoverUnwritableMasterAfterSeconds"] = 2
            self.baton.write_config()
            self.baton.api("reload-configuration")
            successor = self.replaced(began, writer)
            (self.small / "ballast").unlink()
            old = self.sb.node("n1")
            self.wait(lambda: servers.ended_or_closed(old), 90, "there is space again, and it takes no writes")
            self.assertEqual({ack.node for ack in writer.acks() if ack.sent > began}, {successor.address})

    def test_a_person_replaces_it_without_that_setting(self):
        with self.sb.writer(rate=50) as writer:
            writer.await_ack(0, 5)
            self.fill()
            remedy = self.found("not-actionable", "writes do not end")["evidence"]["gate"]["remedy"]
            self.assertIn(f"`baton recover {self.sb.master.address}`", remedy)
            began = time.monotonic()
            self.baton.api(f"recover/{self.sb.master.address.replace(':', '/')}", timeout=60)
            self.replaced(began, writer)

    def replaced(self, began: float, writer):
        """Waits for the first write accepted elsewhere and its record; returns the successor, which has all that was acknowledged."""
        ack = writer.await_ack(began, 40, other_than="n1")
        recovery = self.wait(lambda: self.successful("n1"), 20, "it is recorded")
        self.assertEqual((recovery["AnalysisEntry"]["Analysis"], address_of(recovery["SuccessorKey"])), ("UnwritableMaster", ack.node))
        successor = next(node for node in self.sb.nodes if node.address == ack.node)
        self.assert_nothing_acknowledged_is_lost(writer, successor)
        return successor


class Idle(Unwritable):
    settings = {"DetectUnwritableMaster": True}

    def test_a_write_finds_out(self):
        master = self.sb.master
        before = master.gtid_executed()
        self.wait(lambda: master.sql("SELECT 1 FROM information_schema.TABLES WHERE TABLE_SCHEMA = '_baton_'"), 20, "Baton writes")
        with contextlib.closing(admin.connect(master.socket)) as backup:
            backup.cursor().execute("FLUSH TABLES WITH READ LOCK")
            self.found("not-actionable", "nobody else writes")
        self.wait(lambda: self.baton.finding("n1") is None, 30, "the master is well")
        self.assertEqual(master.gtid_executed(), before, "it is in no binary log")


class Locked(Unwritable):
    settings = {"RecoverUnwritableMasterAfterSeconds": 1}

    def test_who_locks_all_tables_is_no_reason_for_a_failover(self):
        with contextlib.closing(admin.connect(self.sb.master.socket)) as backup, self.sb.writer(rate=20):
            backup.cursor().execute("FLUSH TABLES WITH READ LOCK")
            found = self.found("not-actionable", "the lock is named")
            self.assertIn("locked", found["evidence"]["gate"]["why"])
            backup.cursor().execute("UNLOCK TABLES")
            self.wait(lambda: self.baton.finding("n1") is None, 15, "the master is well")
        self.assertEqual(self.baton.recoveries(), [])
