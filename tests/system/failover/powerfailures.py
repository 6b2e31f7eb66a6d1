# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Hosts lose power, and with it what they have not synced. Needs root."""

import concurrent.futures
import contextlib
import os
import pathlib
import subprocess
import unittest

from harness import ApiError, BatonError
from sandbox import process
from sandbox.disk import CannotMount, Disk
from sandbox.node import Node
from sandbox.writer import now

from .. import servers
from ..stage import same_everywhere
from . import policies


@unittest.skipIf(os.getuid() != 0, "mounting a disk needs root")
class OnDisks(policies.Managed):
    flavors = ("mariadb", "mariadb118", "mysql84")

    def disk(self, directory: pathlib.Path) -> Disk:
        try:
            return self.enterContext(Disk(directory))
        except CannotMount as error:
            raise unittest.SkipTest(str(error)) from error

    def put_on_disk(self, node: Node) -> Disk:
        node.fault("stop")
        disk = self.disk(node.data)
        self.addCleanup(node.end)
        node.fault("start")
        return disk

    @staticmethod
    def cut_power(node: Node, disk: Disk) -> None:
        node.fault("hang")
        disk.cut_power()
        node.fault("kill9")
        disk.restore_power()

    def request(self, verb: str, server: str, destination: str) -> None:
        self.baton.api(f"{verb}/{self.baton.address(server)}/{self.baton.address(destination)}".replace(":", "/"), timeout=60)

    def begin_request(self, *words: str) -> concurrent.futures.Future:
        """For one that is going to fail."""
        def ask() -> None:
            with contextlib.suppress(ApiError, BatonError):
                self.request(*words)
        return self.enterContext(concurrent.futures.ThreadPoolExecutor(1)).submit(ask)

    def assert_protected(self, master: str) -> None:
        self.assertEqual(self.settled(60).name, master)
        self.await_set(master, *(node.name for node in self.sb.nodes if node.name != master), seconds=60)


class BatonLosesPower(OnDisks):
    same_everywhere = True

    def begin(self, **overrides) -> None:
        self.own_disk = self.disk(self.baton.folder / "disk")
        self.addCleanup(self.baton.kill9)
        self.baton.store = self.own_disk.directory / "baton.sqlite"
        super().begin(SQLite3DataFile=str(self.baton.store), **overrides)

    def lose_power(self) -> None:
        self.baton.suspend()
        self.own_disk.cut_power()
        self.baton.kill9()
        self.own_disk.restore_power()

    def test_a_promotion_is_recorded_and_finished(self):
        new = self.sb.node("n2")
        with self.sb.writer(rate=50) as writer, servers.root_session(new) as session:
            self.begin_request("graceful-master-takeover-auto", "n1", "n2")
            process.wait_until(lambda: session("SELECT 1 FROM DUAL WHERE NOT @@read_only"), process.HANG_LIMIT, "no promotion", 0.0005)
            self.lose_power()
            self.assertEqual(self.store("SELECT COUNT(*) FROM baton_step WHERE kind = 'set-writeable'"), [(1,)])
            self.baton.start()
            self.assert_protected("n2")
            writer.await_ack(now(), 30)
        self.assert_has_all(writer, new)

    def test_a_decision_survives(self):
        self.baton.api("disable-global-recoveries")
        self.lose_power()
        self.assertEqual(self.store("SELECT COUNT(*) FROM global_recovery_disable"), [(1,)])
        self.baton.start()


class ReplicaLosesPower(OnDisks):
    def prepare(self) -> None:
        self.replica = self.sb.node("n3")
        self.own_disk = self.put_on_disk(self.replica)

    def test_it_keeps_its_new_source(self):
        self.request("graceful-master-takeover-auto", "n1", "n2")
        self.baton.suspend()
        if self.kind.family == "mariadb":
            self.assertEqual(int(self.replica.value("SELECT @@sync_master_info")), 10000)
        self.cut_power(self.replica, self.own_disk)
        self.replica.fault("start")
        self.assertEqual(servers.source_of(self.replica), self.sb.node("n2").address)
        self.baton.resume()
        self.assert_protected("n2")

    def test_as_a_new_master_it_stays_the_master(self):
        self.request("graceful-master-takeover-auto", "n1", "n3")
        self.baton.api("disable-global-recoveries")
        self.cut_power(self.replica, self.own_disk)
        self.replica.fault("start")
        self.baton.api("enable-global-recoveries")
        self.assert_protected("n3")
        self.wait(lambda: not self.replica.replica_status(), 30, "the master has no source")

    def test_its_stored_repair_does_not_hide_its_damaged_relay_log(self):
        with self.sb.writer(rate=50) as writer:
            with servers.root_session(self.sb.node("n2")) as session:
                session("LOCK TABLES test_baton.acknowledged READ")  # the move waits for n2
                writer.await_ack(now(), 30)
                move = self.begin_request("relocate", "n3", "n2")
                self.wait(lambda: self.store("SELECT 1 FROM baton_step WHERE kind = 'stop-receiver' AND state = 'done'"), 30, "n3 stops")
                self.cut_power(self.replica, self.own_disk)
                move.result()
            self.assertTrue(self.store("SELECT 1 FROM kv_store WHERE store_value LIKE '%\"repair\"%'"))
            for path in self.replica.data.glob("*relay*.0*"):  # a power failure does that only sometimes
                path.unlink()
            self.replica.argv.append("--relay-log-recovery=0")
            self.replica.fault("start")
            self.assert_protected("n1")
        self.sb.caught_up("n3", "n1")
        self.assert_has_all(writer, self.replica)


class SharedHost(OnDisks):
    """n1 and n2 have one address, and n3 has another. BATON_POWER_ROUNDS repeats the test."""

    settings = OnDisks.settings | {"DurabilityFailureDomain": "host"}
    starts_with_replica_side, first_set = False, ("n3",)

    def prepare(self) -> None:
        far = self.sb.node("n3")
        far.fault("stop")
        far.host = "127.0.0.3"
        far.argv += [f"--bind-address={far.host}", f"--report-host={far.host}"]
        far.fault("start")
        self.disks = {node.name: self.put_on_disk(node) for node in self.sb.nodes[:2]}
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.wait(lambda: all(servers.follows(node, self.sb.master) for node in self.sb.nodes[1:]), 30, "the replicas are back")

    def lose_the_host(self) -> None:
        self.ends_otherwise = "the host stays off"
        with self.sb.writer(rate=200) as writer:
            self.wait(lambda: len(writer.acks()) > 100, 30, "rows are written")
            for name in self.disks:
                self.sb.fault(name, "hang")
            for name, disk in self.disks.items():
                self.cut_power(self.sb.node(name), disk)
            writer.await_ack(now(), 40, node="n3")
        self.assert_has_all(writer, self.sb.node("n3"))

    def test_the_replica_beside_the_master_acknowledges_while_no_other_can(self):
        self.sb.fault("n3", "kill9")
        self.await_set("n1", "n2")
        self.wait(lambda: "shares-host" in str(self.baton.explain("n1")), 30, "a warning")
        argv = [self.baton.binary, f"--config={self.baton.config}", "doctor"]
        checkup = subprocess.run(argv, capture_output=True, text=True, check=False).stdout
        self.assertIn("WARNING failure-domain", checkup)
        self.assertNotIn("split brain", checkup)
        self.sb.fault("n3", "start")
        self.await_set("n1", "n3")


for _round in range(int(os.environ.get("BATON_POWER_ROUNDS", "1"))):
    setattr(SharedHost, f"test_the_master_is_replaced_when_its_host_loses_power_{_round}", lambda self: self.lose_the_host())


class UnreadablePosition(policies.Managed):
    """A MariaDB has lost power soon after it was repointed: relay-log.info is empty, and master.info names no binary log."""

    flavors = ("mariadb", "mariadb118")

    def test_its_relay_log_is_reset(self):
        replica = self.sb.node("n3")
        replica.fault("kill9")
        info = replica.data / "master.info"
        lines = info.read_text().split("\n")
        info.write_text("\n".join([lines[0], "", "4", *lines[3:]]))
        (replica.data / "relay-log.info").write_text("")
        replica.fault("start")
        self.wait(lambda: servers.follows(replica, self.sb.master), 60, "n3 stays stopped")

    def test_an_old_master_is_rejoined(self):
        old = self.sb.node("n1")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        (old.data / "relay-log.info").write_text("")
        old.fault("start")
        self.assertNotEqual(self.settled(60).name, "n1")

    def test_a_replica_that_somebody_has_reset_stays_stopped(self):
        replica = self.sb.node("n3")
        replica.sql("STOP SLAVE; RESET SLAVE")
        self.holds_for(8, lambda: not servers.follows(replica, self.sb.master), "Baton has started it")
        self.ends_otherwise = "n3 is stopped"


class DamagedEvent(policies.Managed):
    flavors = OnDisks.flavors

    def damage(self, replica: Node) -> pathlib.Path:
        """Returns the relay log, which has a damaged event and a later transaction."""
        replica.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.sb.master.sql("CREATE TABLE test_baton.damaged (a INT); CREATE TABLE test_baton.later (a INT)")
        log = self.wait(lambda: next((path for path in replica.data.glob("*relay*.0*") if b"test_baton.later" in path.read_bytes()), None),
                        30, "the replica has received both")
        with log.open("r+b") as file:
            file.seek(log.read_bytes().index(b"test_baton.damaged"))
            file.write(b"xxxx")
        return log

    def purge_master(self) -> None:
        master = self.sb.master
        master.sql("FLUSH BINARY LOGS")

        def is_purged() -> bool:
            master.sql(f"PURGE BINARY LOGS TO '{master.binlog_position()[0]}'")
            return len(master.sql("SHOW BINARY LOGS")) == 1
        self.wait(is_purged, 30, "the master has purged its logs")

    def test_no_command_discards_an_intact_only_copy(self):
        replica = self.sb.node("n3")
        replica.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.sb.master.sql("CREATE TABLE test_baton.later (a INT)")
        self.wait(lambda: any(b"test_baton.later" in path.read_bytes() for path in replica.data.glob("*relay*.0*")), 30, "n3 has it")
        self.purge_master()
        for command in (["detach-replica"], ["delay-replication", "-duration", "1m"]):
            self.assertIn("is kept", self.said(1, *command, "-i", replica.address).stderr)
        self.said(0, "start-replica", "-i", replica.address)
        self.wait(lambda: replica.sql("SHOW TABLES FROM test_baton LIKE 'later'"), 60, "it has applied its relay log")

    @same_everywhere
    def test_the_relay_log_is_reset(self):
        replica = self.sb.node("n3")
        self.damage(replica)
        replica.sql(f"START {self.kind.replica_word} SQL_THREAD")
        self.wait(lambda: replica.sql("SHOW TABLES FROM test_baton LIKE 'later'"), 60, "it has applied both")

    def test_the_relay_log_is_kept_if_the_source_has_purged_it(self):
        replica = self.sb.node("n3")
        log = self.damage(replica)
        self.purge_master()
        replica.sql(f"START {self.kind.replica_word} SQL_THREAD")
        self.wait(lambda: f"so the relay log of {replica.address} is kept" in str(self.baton.explain("n1")["nextSteps"]), 60,
                  "explain says why the repair fails")
        if self.kind.family == "mariadb":  # whose start would delete it
            self.assertIn("is kept", self.said(1, "start-replica", "-i", replica.address).stderr)
        self.assertIn(b"test_baton.later", log.read_bytes())
        self.ends_otherwise = "n3 needs a rebuild"
