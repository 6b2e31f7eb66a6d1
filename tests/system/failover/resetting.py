# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What only a server's past shows: a master that has lost its GTIDs, a server that starts writable, and a copied server_uuid."""

import json
import shutil

from sandbox import process

from .. import servers
from ..switchover.restarting import WithJobs
from ..switchover.switching import AUTO
from .histories import MYSQL8, Incomplete

LIMIT = process.HANG_LIMIT


class Remembered(Incomplete):
    flavors = ("mariadb", *MYSQL8)

    def configured(self) -> dict:
        return super().configured() | {"InstancePollSeconds": 1}

    def fact(self, name: str, member: str):
        rows = self.store("SELECT store_value FROM kv_store WHERE store_key LIKE ?", f"baton/records/%{self.sb.node(name).port}")
        return json.loads(rows[0][0]).get("past", {}).get(member) if rows else None

    def restart_baton_with_the_record_alone(self) -> None:
        self.baton.stop()
        self.store("DELETE FROM kv_store WHERE store_key LIKE 'baton/servers/%'")
        self.baton.start()
        for node in self.sb.nodes:
            self.baton.discover(node.name)

    def restart_replication(self) -> None:
        for node in self.sb.nodes[1:]:
            node.sql(f"STOP {self.kind.replica_word}; START {self.kind.replica_word}")


class ResetMaster(Remembered):
    def reset(self) -> None:
        """Resets n1, and writes until it has used all of its former GTIDs again."""
        self.write_rows()
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
        for node in self.sb.nodes:
            self.baton.discover(node.name)
        self.sb.master.sql("RESET MASTER" if self.kind.name in ("mariadb", "mysql80") else "RESET BINARY LOGS AND GTIDS")
        self.wait(lambda: self.fact("n1", "lostGtids"), LIMIT, "the reset is not recorded")
        with self.sb.writer(rate=500) as writer:
            self.wait(lambda: len(writer.acks()) >= 200, LIMIT, "200 rows are not written")

    def test_it_is_critical_and_only_a_person_replaces_it(self):
        self.ends_otherwise = "the replicas lack rows"
        self.reset()
        self.assertIn("has lost GTIDs", self.baton.log_text())
        self.restart_replication()
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
            self.assertLess(servers.rows_of(node), servers.rows_of(self.sb.master), "equal GTIDs hide the missing rows")
        self.restart_baton_with_the_record_alone()
        self.wait(lambda: "missing-transactions" in self.doctor(), 60 + LIMIT, "the doctor does not report it")
        self.wait(lambda: "not_replicating" in self.baton.instance("n2")["Problems"], LIMIT, "n2 looks healthy")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: "DeadMaster" in str(self.baton.get("replication-analysis")), LIMIT, "the death is not noticed")
        self.wait_printed("has lost GTIDs", "explain", "-i", self.address("n1"))
        self.assertFalse(any(map(servers.writeable, self.sb.nodes[1:])))
        self.assertIn("unknown (", self.command("recover", "-i", self.address("n1"), "--dry-run"))
        self.command("recover", "-i", self.address("n1"))
        self.assertEqual(sum(map(servers.writeable, self.sb.nodes[1:])), 1)

    def test_forget_ends_it(self):
        self.ends_otherwise = "the replicas lack rows"
        self.reset()
        self.move("forget", "n1")
        self.assertFalse(self.fact("n1", "lostGtids"))
        self.baton.discover("n1")
        self.wait(lambda: "has lost GTIDs" not in self.doctor(), 60 + LIMIT, "it is still reported")
        self.assertFalse(self.fact("n1", "lostGtids"))


class StartsWritable(WithJobs, Remembered):
    hides_writable_start = False

    def configured(self) -> dict:
        return super().configured() | {"RestartServerProcesses": ["false"]}

    def test_it_is_known_until_the_server_starts_read_only(self):
        self.wait(lambda: self.fact("n1", "startsWritable"), LIMIT, "it is not recorded")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.restart_baton_with_the_record_alone()
        self.wait_printed("starts writable", "readiness")
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.assertIn(f"{self.address('n1')} starts writable", self.client(1, "rolling-restart", "-i", self.address("n2")))
        self.restart("n1", "--read-only=1")
        self.wait(lambda: not self.fact("n1", "startsWritable"), LIMIT, "it has started read-only")
        self.assertFalse(self.fact("n2", "startsWritable"), "Baton has made it writable")

    def test_a_master_that_is_made_writable_right_after_its_start_is_not_taken_for_one(self):
        self.wait(lambda: self.fact("n1", "startsWritable"), LIMIT, "it is not recorded")
        self.command("disable-global-recoveries")
        self.wait(lambda: self.baton.instance("n1")["Uptime"] > 10, LIMIT, "a restart would not show in the uptime")
        self.baton.stop()
        self.restart("n1", "--read-only=1")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.restart_replication()
        self.baton.start()
        self.wait(lambda: not self.fact("n1", "startsWritable"), LIMIT, "its configuration may have changed")
        self.command("enable-global-recoveries")

    def test_it_stays_known_when_the_server_is_fenced_after_its_start(self):
        self.wait(lambda: self.fact("n1", "startsWritable"), LIMIT, "it is not recorded")
        successor = self.replaced()
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.master), LIMIT, "it is not fenced")
        self.move("rejoin", "n1", successor.name)
        self.assert_follows(successor)
        self.assertTrue(self.fact("n1", "startsWritable"))


class SameUuid(Remembered):
    flavors = MYSQL8

    def test_it_is_critical(self):
        self.ends_otherwise = "the replicas disconnect each other"
        self.sb.fault("n3", "stop")
        shutil.copy(self.sb.node("n2").data / "auto.cnf", self.sb.node("n3").data)
        self.sb.fault("n3", "start")
        self.wait(lambda: "server-uuid" in self.doctor(), 60 + LIMIT, "the doctor does not report it")
