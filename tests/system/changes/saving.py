# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Before a rebuild, the transactions that only the old master has are saved in a file that can be replayed."""

import os
import re
import shutil
import stat
import subprocess
import time

from harness import ApiError
from sandbox import fetch_conda, process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.paths import cache_root
from year import rebuilding

from .. import servers
from ..failover.killing import address_of
from ..publishing.notifying import Notified
from ..stage import only_when_named
from .returning import Diverging, Returning

MYSQL_HOOK = """#!/bin/bash
set -euo pipefail
declare -A sockets=({sockets})
own=${{sockets[$1]}} donor=${{sockets[$2]}}
mysql --no-defaults -u root -S "$own" -e 'RESET BINARY LOGS AND GTIDS'
mysqldump --no-defaults -u root -S "$donor" --single-transaction --set-gtid-purged=ON --add-drop-database --databases test_baton |
  mysql --no-defaults -u root -S "$own"
"""


class Saving(Returning):
    netns, semi_sync, timeouts, begins = True, False, "tuned", False
    flavors = ("mariadb", "mysql84")

    def configured(self):
        self.saved = self.sb.folder / "saved"
        self.path = os.environ["PATH"]
        hook = rebuilding.tool(self.sb)
        if self.kind.family != "mariadb":
            client = cache_root() / "mysql84-client"
            fetch_conda.fetch(client, "mysql-client=8.4.2", lambda _: None)
            self.path = f"{client}/root/bin:{self.path}"
            hook.write_text(MYSQL_HOOK.format(sockets=" ".join(f"[{node.port}]={node.socket}" for node in self.sb.nodes)))
        # In network namespaces all servers have the same port, so the hook is given their hosts.
        hook.write_text(re.sub(r"\[\d+\]=(\S+?/(n\d)/s)", lambda one: f"[{self.sb.node(one[2]).host}]={one[1]}", hook.read_text()))
        return super().configured() | {
            "RebuildOldMasterProcesses": [f"PATH={self.path} {hook} {{failedHost}} {{donorHost}}"], "RejoinOldMaster": True,
            "SavedTransactionsDirectory": str(self.saved), "RequireSavedTransactions": True, "RecoveryPeriodBlockSeconds": 1,
            "ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}

    def setUp(self):
        super().setUp()
        plain = self.baton.command_line
        self.baton.command_line = lambda arguments: ["env", f"PATH={self.path}", *plain(arguments)]
        self.begin()

    def crash(self, master, writer, loses=True):
        """Kills the master, and returns its successor. `loses`: it has acknowledged rows that no replica has received."""
        others = [node for node in self.sb.nodes if node is not master]
        known = {one["UID"] for one in self.baton.recoveries()}
        writer.await_ack(time.monotonic(), 20, node=master.name)
        if loses:
            for node in others:
                self.sb.cut(master.name, node.name)
            writer.await_ack(time.monotonic() + 0.2, 20, node=master.name)
        self.sb.fault(master.name, "kill9")
        recovery = self.wait(lambda: next((one for one in self.baton.recoveries() if one["UID"] not in known and one["IsSuccessful"]
                                           and one["RecoveryEndTimestamp"]), None), process.HANG_LIMIT, "it is replaced")
        for node in others:
            self.sb.mend(master.name, node.name)
        self.sb.fault(master.name, "start")
        return next(node for node in others if node.address == address_of(recovery["SuccessorKey"]))

    def await_rejoined(self, old, successor):
        self.wait(lambda: servers.one_master(self.sb.nodes) is successor and not self.baton.instance(old.name)["IsDowntimed"]
                  and not self.open_plans(), process.HANG_LIMIT, f"{old.name} follows {successor.name}")

    def saved_rows(self):
        return {int(found) for file in self.saved.glob("*.sql") for found in re.findall(rb"###   @1=(\d+)", file.read_bytes())}

    def replay(self, master):
        for file in sorted(self.saved.glob("*.sql")):
            with file.open("rb") as text:
                subprocess.run(["env", f"PATH={self.path}", "mysql", "--no-defaults", "-u", "root", "-S", master.socket, "--binary-mode",
                                "--max-allowed-packet=1G"], stdin=text, check=True, timeout=process.HANG_LIMIT)

    def assert_replay_restores(self, master, writer):
        lost = set(writer.lost(master.name))
        self.assertTrue(lost)
        self.assertLessEqual(lost, self.saved_rows())
        self.replay(master)
        for node in self.sb.nodes:
            self.wait(lambda node=node: not writer.lost(node.name), 30, f"{node.name} has every acknowledged row")
        return len(lost)

    def test_the_rows_are_saved_and_can_be_replayed(self):
        with self.sb.writer(rate=100) as writer:
            successor = self.crash(self.sb.master, writer)
            self.await_rejoined(self.sb.master, successor)
        [file] = self.saved.iterdir()
        self.assertEqual(stat.S_IMODE(file.stat().st_mode), 0o600)
        self.assertIn(f"are saved in {file} on ", self.baton.log_text())
        self.assert_replay_restores(successor, writer)

    def test_an_automatic_rebuild_waits_if_saving_fails(self):
        self.saved.touch()
        old = self.sb.master
        with self.sb.writer(rate=100) as writer:
            successor = self.crash(old, writer)
        self.wait(lambda: "RequireSavedTransactions is on" in self.baton.log_text(), 30, "the log says why it waits")
        self.assertLessEqual(set(writer.lost(successor.name)), servers.rows_of(old))
        self.assertIn("CANNOT be saved: cannot create", str(self.move("rebuild", "n1", "", "?plan=1")))
        self.saved.unlink()
        self.assertIn(f"will first be saved in {self.saved}", str(self.move("rebuild", "n1", "", "?plan=1")))
        self.saved.rmdir()
        self.saved.touch()
        with self.assertRaisesRegex(ApiError, "cannot be saved: cannot create") as refusal:
            self.move("rebuild", "n1")
        self.assertLessEqual(set(writer.lost(successor.name)), servers.rows_of(old))
        words = re.search(r"baton (rebuild \S+ --force)", str(refusal.exception))[1].split()
        forced = [self.baton.binary, "--api", self.baton.settings["ListenAddress"], *words, "--yes", "--json"]
        self.assertIn("were NOT saved", subprocess.check_output(self.sb.argv_in("ctl", forced), text=True, timeout=process.HANG_LIMIT))
        self.await_rejoined(old, successor)

    def test_a_replay_keeps_the_order_and_a_purged_part_is_named(self):
        old, is_mariadb = self.sb.master, self.kind.family == "mariadb"
        old.sql("CREATE TABLE test_baton.word (id INT PRIMARY KEY, said TEXT); INSERT INTO test_baton.word VALUES (1, '')")
        self.baton.restart(RejoinOldMaster=False)
        with self.sb.writer(rate=100) as writer:
            successor = self.crash(old, writer)
        self.wait(lambda: not servers.writeable(old), 20, "it is read-only")

        def purged():
            old.sql("FLUSH BINARY LOGS")
            old.sql(f"PURGE BINARY LOGS TO '{old.binlog_position()[0]}'")
            return len(old.sql("SHOW BINARY LOGS")) == 1
        self.wait(purged, 20, "its binlogs are purged")
        self.baton.stop()
        old.sql("SET GLOBAL read_only = 0")
        for domain, word in ((0, "first"), (5, "second"), (0, "third"), (5, "last")):
            old.sql((f"SET gtid_domain_id = {domain}; " if is_mariadb else "") + f"UPDATE test_baton.word SET said = '{word}'")
        old.sql("SET GLOBAL read_only = 1")
        self.baton.start()
        self.wait(lambda: self.baton.instance(old.name)["IsLastCheckValid"], 20, "it is probed")
        self.assertIn("some of them were purged", str(self.move("rebuild", "n1", successor.name, "?plan=1")))
        done = subprocess.run(self.sb.argv_in("ctl", [self.baton.binary, "--api", self.baton.settings["ListenAddress"], "-c", "rebuild",
                                                      "-i", old.address, "-d", successor.address]),
                              capture_output=True, text=True, timeout=process.HANG_LIMIT, check=True)
        self.assertRegex(done.stderr, r"4 are saved in \S+ on .* These were NOT saved")
        self.replay(successor)
        for node in self.sb.nodes:
            self.wait(lambda node=node: node.value("SELECT said FROM test_baton.word") == "last", 20, f"{node.name} has the last word")

    @only_when_named
    def test_twenty_crashes_lose_no_acknowledged_row(self):
        master = self.sb.master
        with self.sb.writer(rate=200) as writer:
            for number in range(20):
                successor = self.crash(master, writer, loses=number % 4 != 3)
                self.await_rejoined(master, successor)
                master = successor
        lost = self.assert_replay_restores(master, writer)
        print(f"{len(writer.acks())} acknowledged rows; {lost} were only in the {len(list(self.saved.iterdir()))} saved files")


class ByRoot(Diverging):
    flavors = ("mariadb",)

    def test_files_and_hooks_belong_to_the_owner_of_the_backend(self):
        if os.geteuid() != 0:
            self.skipTest("it needs root")
        self.ends_otherwise = "the hook copies nothing"
        home = self.baton.store.parent
        self.diverged()
        self.start_again(RebuildOldMasterProcesses=[f"touch {home}/hooked; false"])
        self.baton.wait_stored()
        self.baton.stop()
        for path in (self.sb.folder, home, *home.iterdir()):
            shutil.chown(path, "nobody")
        self.assertIn("are saved in", self.said(1, "rebuild", "-i", self.address("n1")).stderr)
        [file] = (home / "saved-transactions").iterdir()
        self.assertEqual({path.owner() for path in (file, file.parent, home / "hooked")}, {"nobody"})


class Announced(Notified, Returning):
    semi_sync, flavors = False, ("mariadb",)

    def configured(self):
        self.saved = self.sb.folder / "saved"
        return super().configured() | {"RebuildOldMasterProcesses": [f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"],
                                       "RejoinOldMaster": True, "SavedTransactionsDirectory": str(self.saved)}

    def test_the_event_and_the_alert_name_the_file(self):
        successor = self.replaced()
        self.baton.stop()
        self.sb.fault("n1", "start")
        self.sb.master.sql("CREATE TABLE test_baton.alone (id INT PRIMARY KEY)")
        self.baton.start()
        self.assert_follows(successor)
        [file] = self.saved.iterdir()

        def naming():
            return {event["type"] for event in self.receiver.accepted() if str(file) in str(event)}
        self.wait(lambda: naming() >= {"transactions.saved", "alert.recovery"}, 20, "the event and the alert name the file")
