# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commits do not wait because of Baton, and a cluster repairs itself once its faults have ended."""

import concurrent.futures
import contextlib
import pathlib
from collections.abc import Callable

from harness import xprotocol
from sandbox.node import Node
from sandbox.writer import Writer, now
from sandbox.writer_process import ACCOUNT
from year import moments
from year.driver import LIMIT

from .. import servers
from ..failover import policies
from ..failover.untidy import received, restart_with
from .durability import Partitioned

STRICT = policies.Managed.settings | {"Durability": "strict"}


class Repairing(Partitioned):
    nodes = 3

    def writers(self, count: int = 4) -> list[Writer]:
        """Clients that never give up a commit, as most applications."""
        return [self.cluster.writer(rate=20, timeout=600).start() for _ in range(count)]

    def assert_commits_complete(self, writers: list[Writer]) -> None:
        since = now()
        for writer in writers:
            writer.await_ack(since, LIMIT)

    def assert_whole(self, writers: list[Writer] | None = None) -> str:
        """Waits for one master, below which all running servers replicate and acknowledge. Returns its name."""
        master = self.settled(LIMIT)
        self.await_set(master.name, *(node.name for node in self.sb.nodes if node is not master and node.state == "running"),
                       seconds=LIMIT)
        self.assert_commits_complete(writers or [])
        return master.name

    def await_advice(self, words: str, cluster: str = "n1") -> None:
        self.wait(lambda: words in str(self.baton.explain(cluster)["nextSteps"]), 30, f"explain says: {words}")

    def write_held_row(self, *stopped: Node) -> None:
        """The replicas apply it only after release_row(), which keeps a failover in the middle of its plan."""
        self.sb.master.sql("""CREATE FUNCTION test_baton.held() RETURNS INT DETERMINISTIC BEGIN
                                  WHILE @@GLOBAL.read_only AND @@GLOBAL.div_precision_increment > 0 DO DO SLEEP(0.1); END WHILE;
                                  RETURN 0;
                              END""")
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
        for node in stopped:
            node.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.sb.master.sql("SET binlog_format = STATEMENT; INSERT INTO test_baton.acknowledged VALUES (1, test_baton.held())")

    def release_row(self) -> None:
        for node in self.sb.nodes[1:]:
            node.sql("SET GLOBAL div_precision_increment = 0")


class LostAcknowledgements(Repairing):
    def test_the_master_goes_on_alone(self):
        writers = self.writers()
        with self.fault("drop replicas/n1"):
            self.await_phase("n1", "alone")
            self.assert_commits_complete(writers)
        self.assertEqual(self.assert_whole(writers), "n1")

    def test_under_strict_commits_complete_when_the_replicas_have_reconnected(self):
        self.baton.restart(Durability="strict")
        self.wait(lambda: self.record("n1")["policy"] == "strict", 30, "the policy is strict")
        writers = self.writers()
        with self.fault("drop replicas/n1"):
            since = now()
            self.wait(lambda: all(node.replica_status().io != "Yes" for node in self.sb.nodes[1:]), 60, "the replicas time out")
            self.assertEqual([writer.first_ack_after(since) for writer in writers], [None] * len(writers))
        self.assertEqual(self.assert_whole(writers), "n1")


class LargeEvent(Repairing):
    nodes, options = 2, (*policies.RECOMMENDED, "--max-allowed-packet=64M")

    def test_a_replica_that_is_still_receiving_has_not_failed(self):
        self.sb.master.sql("CREATE TABLE test_baton.large (id INT PRIMARY KEY, content LONGBLOB)")
        self.sb.run_in("n1", ["tc", "qdisc", "add", "dev", "eth0", "root", "tbf", "rate", "20mbit", "burst", "64k", "latency", "20ms"],
                       check=True)
        self.sb.master.sql("INSERT INTO test_baton.large VALUES (1, REPEAT('x', 25000000))", 120)
        self.assertEqual(policies.semi_sync_of(self.sb.master)["master_no_tx"], "0")
        self.assertNotIn("commits alone", self.baton.log_text())


class SlowHook(Repairing):
    def configured(self) -> dict:
        return self.settings | {"PostMasterFailoverProcesses": [self.cluster.gated_hook]}

    def test_the_new_master_goes_on_alone_during_the_hook(self):
        writers = self.writers(2)
        with moments.watching(self.cluster, "hook") as is_in_hook:
            self.inflict("down n1")
            self.wait(is_in_hook, 40, "the hook runs")
            self.inflict("kill replica1")
            self.assert_commits_complete(writers)
            self.assertTrue(self.open_plans())
        self.lasting.close()
        self.assert_whole(writers)


class FailedRollbacks(Repairing):
    def test_a_failover_follows_one_that_could_not_be_rolled_back(self):
        self.write_held_row()
        self.inflict("down n1")
        self.wait(lambda: all(node.replica_status().io == "No" for node in self.sb.nodes[1:]), 40, "the failover stops the IO threads")
        with self.fault("cut baton"):
            self.release_row()
            self.wait(lambda: self.store("""SELECT 1 FROM kv_store WHERE store_value LIKE '%"repair"%'"""), 120, "a repair is stored")
            self.baton.restart()
            self.baton.api("disable-global-recoveries")
        self.await_advice("Baton does not repair it by itself")
        self.baton.api("enable-global-recoveries")
        self.assertIn(1, servers.rows_of(self.sb.node(self.assert_whole())))


class TwoServers(Repairing):
    nodes = 2

    def kill_baton_while_the_replica_applies(self, before_release: Callable[[], object]) -> None:
        replica = self.sb.node("n2")
        self.write_held_row(replica)
        self.wait(lambda: received(replica) == self.sb.master.binlog_position(), 20, "n2 has received the row")
        self.inflict("down n1")
        self.wait(lambda: replica.replica_status().sql == "Yes", 40, "the failover starts the SQL thread")
        with self.fault("kill baton"):
            pass
        self.wait(before_release, LIMIT, "Baton takes up the failover")
        self.release_row()
        self.wait(lambda: servers.writeable(replica) and not self.open_plans(), LIMIT, "n2 is promoted")
        self.assertIn(1, servers.rows_of(replica))

    def test_a_replica_is_promoted_after_baton_has_died_while_it_applied(self):
        self.kill_baton_while_the_replica_applies(lambda: not self.open_plans() or len(self.baton.recoveries()) > 1)

    def test_without_a_policy_it_is_promoted_only_after_it_has_applied(self):
        self.baton.restart(Durability="unmanaged")
        self.wait(lambda: not self.record("n1"), 30, "the policy has ended")
        self.kill_baton_while_the_replica_applies(lambda: len(self.baton.recoveries()) > 1)

    def test_the_only_replica_is_tested_if_its_master_hangs(self):
        self.sb.node("n2").sql(f"STOP {self.kind.replica_word}; SET GLOBAL {self.kind.replica_word}_net_timeout = 3600; "
                               f"START {self.kind.replica_word}")
        self.assert_whole()
        with self.fault("cut n1"):
            self.wait(lambda: "IO thread test on" in self.baton.log_text(), 30, "the IO thread is tested")
            self.wait(lambda: servers.writeable(self.sb.node("n2")), LIMIT, "n2 is promoted")
        self.assertEqual(self.assert_whole(), "n2")

    def test_a_replica_that_started_before_its_master_is_made_to_connect(self):
        self.sb.node("n2").sql(f"STOP {self.kind.replica_word}; " + (
            "CHANGE MASTER TO MASTER_CONNECT_RETRY" if self.kind.family == "mariadb" else
            "CHANGE REPLICATION SOURCE TO SOURCE_CONNECT_RETRY") + f" = 3600; START {self.kind.replica_word}")
        with self.fault("hang baton"), self.fault("kill n1"), self.fault("kill n2"):
            pass

    def test_a_damaged_relay_log_is_reset(self):
        replica = self.sb.node("n2")
        writers = self.writers(1)
        with self.fault("kill n2"):
            for path in replica.data.glob("*relay*.0*"):
                path.unlink()
            replica.argv.append("--relay-log-recovery=0")
        self.assertEqual(self.assert_whole(writers), "n1")

    def test_explain_says_that_strict_commits_wait_after_a_failover(self):
        self.baton.restart(Durability="strict")
        self.wait(lambda: self.record("n1")["policy"] == "strict", 30, "the policy is strict")
        with concurrent.futures.ThreadPoolExecutor(1) as pool, self.fault("kill n1"):
            self.baton.wait_recovered("n1", LIMIT)
            commit = pool.submit(self.sb.node("n2").sql, "INSERT INTO test_baton.acknowledged VALUES (1, 0)", 120)
            self.await_advice("Commits on the master wait", "n2")
        commit.result()
        self.assertEqual(self.assert_whole(), "n2")

    def test_commits_do_not_wait_after_the_cluster_is_forgotten(self):
        self.baton.api(f"forget-cluster/{self.sb.master.address}")
        self.assertNotEqual(policies.semi_sync_of(self.sb.master)["master_timeout"], policies.FOREVER)
        self.ends_otherwise = "Baton has forgotten the cluster"


class LastRemoteReplica(Repairing):
    """n1 and n2 are in the east, and n3 is in the west."""

    settings = STRICT | {"DurabilityAcrossDataCenters": True,
                         "DetectDataCenterQuery": "SELECT IF(@@report_host REGEXP '[12]$', 'east', 'west')"}
    first_set = ("n3",)

    def test_strict_refuses_to_move_it_and_lossless_enables_another_first(self):
        move = ("relocate", "-i", self.sb.node("n3").address, "-d", self.sb.node("n2").address)
        self.assertIn("no replica could acknowledge", self.said(1, *move).stderr)
        self.baton.restart(Durability="lossless")
        self.wait(lambda: self.record("n1")["policy"] == "lossless", 30, "the policy is lossless")
        self.await_set("n1", "n3")
        writers = self.writers()
        self.assertIn("if that data centre is lost", self.command(*move, "-dry-run"))
        self.command(*move)
        self.assertEqual(policies.semi_sync_of(self.sb.node("n2"))["slave_status"], "ON")
        self.await_set("n1", "n2")
        self.assert_commits_complete(writers)
        self.assertNotIn("commits alone", self.baton.log_text())
        self.command("relocate", "-i", self.sb.node("n3").address, "-d", self.sb.master.address)
        self.await_set("n1", "n3")


class XProtocolClients(Repairing):
    flavors = ("mysql97", "mysql84", "mysql80")

    def prepare(self) -> None:
        self.x_socket = pathlib.Path(self.sb.master.folder) / "x"
        self.sb.master.argv += [f"--mysqlx-socket={self.x_socket}", "--mysqlx-bind-address=127.0.0.1"]
        restart_with(self.sb.master, "--mysqlx=1")
        self.sb.master.sql("SET GLOBAL read_only = 0")

    def test_none_is_told_that_its_commit_on_the_old_master_succeeded(self):
        self.inflict("cut n1")
        with concurrent.futures.ThreadPoolExecutor(3) as pool, contextlib.ExitStack() as ending:
            ending.callback(self.inflict, "down n1")
            told = [pool.submit(xprotocol.succeeds, self.x_socket, ACCOUNT["user"], ACCOUNT["password"],
                                f"INSERT INTO test_baton.acknowledged VALUES ({row}, 0)") for row in range(3)]
            self.baton.wait_recovered("n1", 60)
            self.lasting.close()
            self.wait(lambda: "X Protocol" in self.baton.log_text(), 30, "Baton tries to fence the old master")
            self.await_advice("kill -9", next(node.name for node in self.sb.nodes[1:] if servers.writeable(node)))
            self.holds_for(3, lambda: not any(one.done() for one in told), "a client has got a response")
        self.assertEqual([one.result() for one in told], [False] * 3)
