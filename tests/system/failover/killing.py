# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The master's process dies under writes: what is promoted, what is lost, what is recorded, and what when it returns."""

import contextlib
import re
import threading

import pymysql
from sandbox import SandboxError
from sandbox.grants import ACCOUNT

from .. import servers
from ..stage import Scenario, same_everywhere


class Failover(Scenario):
    """What holds after every failover of n1."""

    def failed_over(self, began: float, writer, seconds: float = 15):
        """Waits for the first write accepted elsewhere and for the whole topology; returns (recovery, successor)."""
        ack = writer.await_ack(began, seconds, other_than="n1")
        recovery = self.wait(lambda: self.successful("n1"), 20, "no recovery of n1 was successful")
        successor = self.settled()
        self.assertEqual(successor.address, address_of(recovery["SuccessorKey"]))
        self.assertEqual(ack.node, successor.address)
        return recovery, successor

    def successful(self, server: str) -> dict | None:
        """The ended, successful recovery of a server."""
        host, port = self.sb.node(server).address.rsplit(":", 1)
        key = {"Hostname": host, "Port": int(port)}
        return next((one for one in self.baton.recoveries() if one["AnalysisEntry"]["AnalyzedInstanceKey"] == key
                     and one["IsSuccessful"] and one["RecoveryEndTimestamp"]), None)

    def assert_nothing_acknowledged_is_lost(self, writer, successor) -> None:
        self.assertEqual(writer.lost(successor.name), [], "acknowledged rows are lost")

    def assert_comes_back_read_only(self, recovery: dict, successor) -> str:
        """Waits until the old master, running again, is read-only and its divergence recorded; returns that line."""
        def told():
            return next((line for line in self.log_lines(recovery["UID"]) if "the demoted master" in line), None)
        old = self.sb.node("n1")
        self.wait(lambda: not servers.writeable(old), 20, "the old master is made read-only")
        line = self.wait(told, 10, "the recovery's steps tell of the old master")
        extra = len(servers.rows_of(old) - servers.rows_of(successor))
        said = re.search(r"it has (no errant|\d+ transactions?)", line)
        self.assertIsNotNone(said, line)
        self.assertEqual(0 if said[1] == "no errant" else int(said[1].split()[0]), extra, line)
        return line


def address_of(key: dict) -> str:
    return f"{key['Hostname']}:{key['Port']}"


class Killing(Failover):
    semi_sync = None

    def test_a_killed_master_is_replaced_with_everything_recorded_and_is_read_only_when_it_returns(self):
        address = self.sb.master.address
        self.store("INSERT OR REPLACE INTO cluster_alias (cluster_name, alias, last_registered) VALUES (?, 'shop', '2026-01-01')",
                   address)
        self.wait(lambda: self.baton.get("clusters-info")[0]["ClusterAlias"] == "shop", 10, "the alias is read")
        with self.sb.writer(rate=100) as writer:
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            if self.acknowledging:
                self.assert_nothing_acknowledged_is_lost(writer, successor)
            self.check_record(recovery, successor)
            self.check_marks(successor)
            self.sb.fault("n1", "start")
            self.assert_comes_back_read_only(recovery, successor)
            self.assertEqual({ack.node for ack in writer.acks() if ack.sent > writer.acks()[-20].sent}, {successor.address})
        self.assertEqual(len(self.baton.recoveries()), 1)

    def check_record(self, recovery: dict, successor) -> None:
        self.assertEqual(recovery["AnalysisEntry"]["Analysis"], "DeadMaster")
        self.assertEqual(recovery["LostReplicas"], [])
        self.assertEqual({address_of(key) for key in recovery["ParticipatingInstanceKeys"]},
                         {node.address for node in self.sb.nodes[1:]})
        dossier = self.baton.dossier(recovery["UID"])
        kinds = [step["kind"] for step in dossier["steps"]]
        self.assertEqual(kinds.count("stop-receiver"), 3)
        self.assertEqual(kinds.count("point-to"), 2)
        self.assertLess(kinds.index("drain"), kinds.index("set-writeable"))
        failed = [step for step in dossier["steps"] if step["state"] != "done" and step["kind"] != "fence"]
        self.assertEqual(failed, [])
        lines = self.log_lines(recovery["UID"])
        witnesses = [line for line in lines if line.startswith("Evidence from ")]
        self.assertEqual(len(witnesses), 4, lines)
        # Baton and at least one replica. Another may have only just lost its connection, which proves nothing.
        self.assertGreaterEqual(sum("master-dead" in line for line in witnesses), 2, witnesses)
        self.assertFalse(any("master-alive" in line for line in witnesses), witnesses)

    def check_marks(self, successor) -> None:
        self.wait(lambda: self.baton.instance("n1")["IsDowntimed"], 5, "the old master is in downtime")
        self.assertEqual(self.baton.instance("n1")["DowntimeReason"], "lost-in-recovery")

        def followed():
            found = {one["ClusterName"]: one for one in self.baton.get("clusters-info")}
            mine = found.get(successor.address)
            return mine and mine["ClusterAlias"] == "shop" and mine["CountInstances"] == 3
        self.wait(followed, 10, "the alias follows the new master")
        self.wait_printed(f"{successor.address}\n", "which-cluster-master", "-alias", "shop")
        self.assertEqual(self.command("which-cluster-master", "-alias", "shop"), f"{successor.address}\n")


class Halfway(Failover):
    """MySQL waits up to a minute for the rest of a transaction before it ends an applier."""

    def test_a_master_that_dies_while_it_sends_a_large_transaction_is_replaced(self):
        self.dies_while_it_sends()

    def dies_while_it_sends(self, seconds: float = 15) -> None:
        master, replicas = self.sb.master, self.sb.nodes[1:]
        master.sql("CREATE TABLE test_baton.large (id INT PRIMARY KEY, content LONGTEXT)")
        before = {node.name: self.received(node) for node in replicas}
        with self.sb.writer(rate=100) as writer:
            sender = threading.Thread(target=self.write_much, args=(master,))
            sender.start()
            self.wait(lambda: all(self.received(node) > before[node.name] + 2_000_000 for node in replicas), 60, "all receive it")
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer, seconds)
            sender.join()
        # On a slow machine all of it may have come before the master died.
        self.assertIn(successor.sql("SELECT COUNT(*) AS count FROM test_baton.large")[0]["count"], (0, 500))
        steps = self.baton.dossier(recovery["UID"])["steps"]
        self.assertEqual([step for step in steps if step["state"] != "done" and step["kind"] != "fence"], [])

    @staticmethod
    def write_much(node) -> None:
        with contextlib.suppress(pymysql.Error, SandboxError), servers.root_session(node) as session:
            session("SET autocommit = 0")
            for number in range(500):
                session(f"INSERT INTO test_baton.large VALUES ({number}, REPEAT('x', 200000))")
            session("COMMIT")

    def received(self, node) -> int:
        """How much its relay logs hold, in bytes."""
        return int(node.sql(f"SHOW {self.kind.replica_word} STATUS")[0]["Relay_Log_Space"])


class HalfwayWithWorkers(Halfway):
    """MySQL 5.7 does not show that it has received a part of a transaction."""

    nodes, flavors = 3, ("mysql57",)
    options = ("--slave-parallel-workers=4",)


class HalfwayAlone(Halfway):
    """There is no other replica to hear from, so the applier has to be killed."""

    nodes, flavors = 2, ("mysql97",)

    def test_a_master_that_dies_while_it_sends_a_large_transaction_is_replaced(self):
        self.sb.master.sql(f"GRANT SYSTEM_USER ON *.* TO '{ACCOUNT}'@'%'")
        self.dies_while_it_sends()


class Scheduled(Failover):
    nodes, semi_sync = 2, False

    def test_events_that_are_off_on_the_new_master_are_told(self):
        self.sb.master.sql("CREATE EVENT test_baton.cleanup ON SCHEDULE EVERY 1 HOUR DO DO 1")
        self.wait(lambda: self.sb.node("n2").sql("SELECT 1 FROM information_schema.EVENTS"), 10, "it is replicated")
        with self.sb.writer(rate=20) as writer:
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
        self.assertIn(f"Scheduled events are off on {successor.address}, as on every replica: test_baton.cleanup.",
                      " ".join(self.log_lines(recovery["UID"])))


class Moved(Failover):
    nodes, semi_sync = 2, False
    settings = {"MoveEventsToNewMaster": True}

    def events(self, node) -> dict:
        return {one["name"]: (one["status"], one["definer"], one["charset"]) for one in node.sql(
            "SELECT EVENT_NAME AS name, STATUS AS status, DEFINER AS definer, CHARACTER_SET_CLIENT AS charset "
            "FROM information_schema.EVENTS")}

    def test_events_move_with_the_master(self):
        old, new = self.sb.nodes
        old.sql("CREATE USER app@'%'; GRANT ALL ON test_baton.* TO app@'%'; SET NAMES latin1; "
                "CREATE DEFINER=app@'%' EVENT test_baton.`clean up` ON SCHEDULE EVERY 1 HOUR DO DO 1; "
                "CREATE EVENT test_baton.unwanted ON SCHEDULE EVERY 1 HOUR DISABLE DO DO 1")
        self.sb.caught_up("n2", "n1")
        # The service notes events once a minute, and at its start.
        self.baton.stop()
        self.begin()
        self.wait(lambda: "clean up" in str(self.store("SELECT store_value FROM kv_store WHERE store_key LIKE 'baton/events/%'")), 20,
                  "what is on is noted")
        with self.sb.writer(rate=20) as writer:
            self.failed_over(self.sb.fault("n1", "kill9"), writer)
        self.wait(lambda: self.events(new)["clean up"] == ("ENABLED", "app@%", "latin1"), 20, "the event is on on the new master")
        self.assertIn("DISABLED", self.events(new)["unwanted"][0])
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(old), 20, "the old master is back")
        self.wait(lambda: self.events(old)["clean up"][0].endswith("SIDE_DISABLED"), 30, "the event is off on the old master")
        self.assertEqual(self.events(old)["clean up"][1:], ("app@%", "latin1"))


class KillingAsynchronous(Failover):
    semi_sync = False

    def test_without_semi_sync_what_is_lost_is_counted(self):
        with self.sb.writer(rate=100) as writer:
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            lost = set(writer.lost(successor.name))
            self.sb.fault("n1", "start")
            line = self.assert_comes_back_read_only(recovery, successor)
            self.assertLessEqual(lost, servers.rows_of(self.sb.node("n1")), line)

    @same_everywhere
    def test_a_master_that_was_killed_right_after_its_discovery_is_replaced_at_once(self):
        with self.sb.writer(rate=100) as writer:
            killed = self.sb.fault("n1", "kill9")
            ack = writer.await_ack(killed, 10, other_than="n1")
            # Baton notices a death that closes connections at once; the poll every 5 s is only a safety net.
            self.assert_in_time(ack.at - killed, 2.5, "the failover")
            self.settled()

    @same_everywhere
    def test_a_successor_that_dies_at_once_is_replaced_too(self):
        with self.sb.writer(rate=50) as writer:
            first = writer.await_ack(self.sb.fault("n1", "kill9"), 15, other_than="n1")
            successor = self.sb.node(first.node)
            began = self.sb.fault(successor.name, "kill9")
            writer.await_ack(began, 60, other_than=successor.name)
            second = self.wait(lambda: self.successful(successor.name), 30, "its recovery is recorded")
        self.assertTrue(any(line.startswith("This is number 2 ") for line in self.log_lines(second["UID"])))
        self.settled()
        self.wait_printed("would take over from", "readiness")  # the third master is protected, too


class OnceInThePeriod(Failover):
    """The configuration sets the period explicitly, which allows one failover in it."""

    semi_sync, same_everywhere = False, True
    settings = {"RecoveryPeriodBlockSeconds": 3600}

    def test_a_second_death_follows_the_first(self):
        with self.sb.writer(rate=50) as writer:
            first, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            self.wait(lambda: self.baton.instance(successor.name)["Replicas"], 10, "Baton sees the new topology")
            self.baton.wait_discovered(successor.name, 3)
            self.sb.fault(successor.name, "kill9")
            blocked = self.wait_finding(successor.name, lambda one: one["evidence"]["gate"]["gate"] == "anti-flapping",
                                        "the first recovery blocks another one")
            why = f"recovery {first['UID']} blocks another one of cluster {successor.address} for "
            self.assertIn(why, blocked["evidence"]["gate"]["why"])
            self.wait_printed(why, "explain", "-i", successor.address)
            self.holds_for(3, lambda: self.baton.finding(successor.name)["evidence"]["gate"]["gate"] == "anti-flapping",
                           "it is not tried again and again")
            self.assertEqual(len(self.baton.recoveries()), 1)
            # The cluster has no alias, and the first recovery is stored under the name that it had then.
            self.baton.api(f"ack-recovery/cluster/{successor.address}?comment=seen")
            self.baton.wait_recovered(successor.name)


class KillingTree(Failover):
    nodes, shape = 5, "tree"

    def test_below_an_intermediate_master_nobody_is_lost(self):
        with self.sb.writer(rate=50) as writer:
            ack = writer.await_ack(self.sb.fault("n1", "kill9"), 15, other_than="n1")
            self.baton.wait_recovered("n1")
            master = self.sb.node(ack.node)

            def whole():
                running = [node for node in self.sb.nodes if node.state == "running"]
                sources = {node.name: servers.source_of(node) for node in running}
                other = "n3" if master.name == "n2" else "n2"
                return (sources[master.name] is None and sources[other] == master.address
                        and all(sources[name] == self.sb.node("n2").address for name in ("n4", "n5")))
            self.wait(whole, 15, "everybody is below the new master")
            self.assertEqual(self.sb.errant(master.name), {})




class KillingWithPseudoGtid(Failover):
    """MySQL without GTID; an operator's tool writes a marker statement now and then."""

    gtid = False
    flavors = ("mysql56", "mysql57", "mysql8020", "mysql97")
    settings = {"PseudoGTIDPattern": "pseudo_asc:", "PseudoGTIDPatternIsFixedSubstring": True, "PseudoGTIDMonotonicHint": "asc:"}

    def test_the_others_find_their_place_below_the_successor(self):
        with self.sb.writer(rate=100) as writer:
            for number in range(3):
                self.sb.master.sql(f"DROP VIEW IF EXISTS test_baton.`pseudo_asc:{number}`")
                self.wait(lambda: len(servers.rows_of(self.sb.node("n4"))) > 10 * (number + 1), 20, "there are rows")
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            writer.await_ack(0, 5, node=successor.name)
        for node in self.sb.nodes[1:]:
            self.wait(lambda: servers.rows_of(node) == servers.rows_of(successor), 10, f"{node.name} has every row, and each once")
