# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Operators move replicas: by command and by API, planned beforehand, undone, two at a time, and while Baton dies."""

import concurrent.futures
import contextlib
import subprocess
import threading
import time

from harness import ApiError, BatonError
from sandbox import Sandbox
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.grants import ACCOUNT

from .. import servers
from ..backend.sharing import Pair
from ..stage import OPTIONS, Scenario, same_everywhere, sandbox_name

HEARTBEAT, DELAY = 7.5, 2


class Mover(Scenario):
    nodes = 5

    def url(self, server: str) -> str:
        return self.sb.node(server).address.replace(":", "/")

    def address(self, server: str) -> str:
        return self.sb.node(server).address

    def move(self, command: str, server: str, below: str = "", more: str = "") -> dict:
        path = "/".join([command, self.url(server)] + ([self.url(below)] if below else []))
        return self.baton.get(path + more, timeout=60)

    def tree(self) -> dict[str, str]:
        """The source of each server, as the servers themselves tell it."""
        names = {node.address: node.name for node in self.sb.nodes} | {None: ""}
        return {node.name: names.get(servers.source_of(node), "?") for node in self.sb.nodes}

    def assert_tree(self, **expected: str) -> None:
        """The named servers replicate from the given ones, all others from n1, and all threads run."""
        wanted = {node.name: "n1" for node in self.sb.nodes} | {"n1": ""} | expected
        self.assertEqual(self.tree(), wanted)
        for name, master in wanted.items():
            if master:
                self.wait(lambda name=name, master=master: servers.follows(self.sb.node(name), self.sb.node(master)), 10,
                          f"{name} follows {master}")

    def assert_complete(self) -> None:
        """Every replica has what the master has, and nothing more."""
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
        rows = servers.rows_of(self.sb.master)
        for node in self.sb.nodes[1:]:
            self.assertEqual(servers.rows_of(node), rows, node.name)
        self.assertEqual(self.open_plans(), [])


    def end_at(self, number: int, end, *order: str) -> None:
        """Has Baton carry out the order, and ends Baton when `number` steps have begun."""
        before = self.steps()
        ended = threading.Event()

        def ask() -> None:
            try:
                self.move(*order)
            except (ApiError, BatonError):
                pass  # it died
            ended.set()
        asking = threading.Thread(target=ask)
        asking.start()
        while not ended.is_set() and self.steps() < before + number:
            time.sleep(0.0005)
        end()
        asking.join()

    def steps(self) -> int:
        return self.store("SELECT COUNT(*) FROM baton_step")[0][0]


class Moving(Mover):
    """By GTID."""

    def link_settings(self, node) -> tuple[float, int]:
        if self.kind.family == "mariadb" or self.kind.name == "mysql56":
            period = node.sql("SHOW GLOBAL STATUS LIKE 'Slave_heartbeat_period'")[0]["Value"]
        else:
            period = node.value("SELECT HEARTBEAT_INTERVAL FROM performance_schema.replication_connection_configuration")
        delay = node.sql(self.kind.show_replica)[0]["SQL_Delay"]
        return float(period), int(delay)

    def test_a_move_is_seen_beforehand_carried_out_as_seen_and_taken_back(self):
        word, side = self.kind.replica_word, self.kind.source_word
        change = "CHANGE REPLICATION SOURCE" if side == "SOURCE" else "CHANGE MASTER"
        moved = self.sb.node("n3")
        for statement in (f"STOP {word}", f"{change} TO {side}_HEARTBEAT_PERIOD={HEARTBEAT}, {side}_DELAY={DELAY}", f"START {word}"):
            moved.sql(statement)
        with self.sb.writer(rate=100):
            plan = self.move("relocate", "n3", "n2", "?plan=1")["Details"]
            self.assert_tree()
            self.assertEqual((plan["method"], len(plan["hash"])), ("gtid" if self.gtid else "coordinates", 64))
            done = self.move("relocate", "n3", "n2", f"?confirm={plan['hash']}")
            self.assertEqual(done["Details"]["MasterKey"]["Port"], self.sb.node("n2").port, "the answer shows it below n2")
            self.assert_tree(n3="n2")
            self.assertEqual(self.link_settings(moved), (HEARTBEAT, DELAY), "heartbeat period and delay are kept")
            with self.assertRaises(ApiError) as stale:
                self.move("relocate", "n3", "n4", f"?confirm={plan['hash']}")
            if stale.exception.status != 409:
                raise stale.exception  # a server may merely have been slow
            self.assertEqual(stale.exception.details["Details"]["moves"][-1]["to"]["port"], self.sb.node("n4").port)
            self.assert_tree(n3="n2")
            self.move("undo", "n3")
            self.assert_tree()
        self.assert_complete()

    def test_every_command_does_what_it_says(self):
        self.run_commands_at_once()

        def command(name: str, server: str, *more: str) -> str:
            said = self.command(name, "-i", self.address(server), *more).strip()
            for node in self.sb.nodes:
                said = said.replace(node.address, node.name)
            return said.replace("\n", " ")
        with self.sb.writer(rate=50):
            self.assertEqual(command("relocate", "n3", "-d", self.address("n2")), "n3<n2")
            self.assert_tree(n3="n2")
            self.assertEqual(command("take-master", "n3"), "n3")
            self.assert_tree(n2="n3")
            self.assertEqual(command("move-up", "n2"), "n2<n1")
            self.assertEqual(command("take-siblings", "n4"), "n4")
            self.assert_tree(n2="n4", n3="n4", n5="n4")
            self.assertEqual(command("relocate-replicas", "n4", "-d", self.address("n1"), "-pattern", self.address("n5")), "n5")
            self.assert_tree(n2="n4", n3="n4")
            self.assertEqual(command("move-up-replicas", "n4"), "n2 n3")
            self.assertEqual(command("move-below", "n5", "-s", self.address("n2")), "n5<n2")
            self.assertEqual(command("repoint", "n5"), "n5<n2")
            self.assert_tree(n5="n2")
            self.assertEqual(command("undo", "n5"), "n5")
            leader, what = command("regroup-replicas", "n1").split(" ", 1)
            self.assertEqual(what, "lost: 0, trivial: 0, pseudo-gtid: 3")
            self.assert_tree(**{name: leader for name in ("n2", "n3", "n4", "n5") if name != leader})
            self.assertEqual(command("detach-replica", leader), leader)
            self.assertEqual(self.tree()[leader], "?")
            self.assertEqual(command("reattach-replica", leader), leader)
            self.assertEqual(command("relocate-replicas", leader, "-d", self.address("n1")).count("n"), 3)
            self.assert_tree()
        self.assert_complete()

    @same_everywhere
    def test_killed_or_stopped_at_each_step_a_move_is_finished_or_taken_back(self):
        self.baton.wait_stored()
        steps = self.move("relocate", "n3", "n2", "?plan=1")["Details"]["stages"]
        count = sum(len(stage["steps"]) for stage in steps)
        with self.sb.writer(rate=50):
            for number in range(1, count + 1):
                with self.subTest(step=number):
                    self.end_at(number, self.baton.stop if number == count else self.baton.kill9, "relocate", "n3", "n2")
                    self.baton.start()
                    self.wait(lambda: not self.open_plans(), 30, "the plan of the dead process is ended")
                    below = self.tree()["n3"]
                    self.assertIn(below, ("n1", "n2"))
                    self.assert_tree(n3=below)
                    self.baton.wait_discovered("n1", self.nodes)
                    if below == "n2":
                        self.move("relocate", "n3", "n1")
        self.assert_complete()


class StoredSeldom(Mover):
    """What the service observes reaches its store only once an hour."""

    nodes, same_everywhere = 3, True
    settings = {"InstanceFlushIntervalMilliseconds": 3_600_000}
    waits_for_store = False

    def test_a_command_sees_the_change_that_the_api_has_just_answered(self):
        self.move("relocate", "n3", "n2")
        self.assertEqual(self.command("which-master", "-i", self.address("n3")), f"{self.address('n2')}\n")
        self.move("graceful-master-takeover-auto", "n1", "n2")
        self.assertEqual(self.command("which-cluster-master", "-i", self.address("n3")), f"{self.address('n2')}\n")
        self.assertIn("two masters would", self.said(1, "set-writeable", "-i", self.address("n1")).stderr)


class WithoutTheMaster(Mover):
    """The master is dead, and there is no failover."""

    nodes = 3
    settings = {"RecoverMasterClusterFilters": [], "InstanceBulkOperationsWaitTimeoutSeconds": 3}
    ends_otherwise = "the dead master is not replaced"

    def test_what_only_the_moved_replica_has_received_is_never_lost(self):
        master, behind, ahead = self.sb.nodes
        behind.sql(f"STOP {self.kind.replica_word} IO_THREAD")
        rows = 20
        for row in range(rows):
            master.sql(f"INSERT INTO test_baton.acknowledged VALUES ({row + 1}, 0)")
        self.sb.caught_up("n3", "n1")
        self.sb.fault("n1", "kill9")
        behind.sql(f"START {self.kind.replica_word} IO_THREAD")
        with self.assertRaises(ApiError) as refused:
            self.move("relocate", "n3", "n2")
        self.assertIn(f"has received {rows} transactions that {behind.address} lacks", str(refused.exception))
        self.assertEqual((servers.source_of(ahead), len(servers.rows_of(ahead))), (master.address, rows))
        self.move("relocate", "n2", "n3")
        self.wait(lambda: len(servers.rows_of(behind)) == rows, 10, "the other way round it gets everything")


class DyingMeanwhile(Mover):
    """A move waits for longer than any failover may."""

    nodes, same_everywhere = 3, True
    settings = {"InstanceBulkOperationsWaitTimeoutSeconds": 60}

    def test_a_move_gives_up_when_the_master_dies(self):
        master, behind, ahead = self.sb.nodes
        behind.sql(f"STOP {self.kind.replica_word} IO_THREAD")
        master.sql("INSERT INTO test_baton.acknowledged VALUES (1, 0)")
        self.sb.caught_up("n3", "n1")
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            move = pool.submit(self.move, "relocate", "n3", "n2")
            self.wait(lambda: self.store("SELECT 1 FROM baton_step WHERE kind = 'stop-receiver' AND state = 'done'"), 20,
                      "the next step waits")
            self.sb.fault("n1", "kill9")
            with self.assertRaises(ApiError) as refused:
                move.result(40)
        self.assertIn(f"its master {master.address} does not respond", str(refused.exception))
        self.wait(lambda: servers.writeable(ahead), 30, "the replica that has everything takes over")


class LeftBehind(Mover):
    """The new master refuses the account of one of several replicas."""

    nodes = 4
    flavors = ("mariadb",)

    def test_those_that_were_moved_are_taken_back(self):
        stranger = self.sb.node("n3")
        self.sb.master.sql("SET sql_log_bin=0; CREATE USER only_here IDENTIFIED BY 'x'; GRANT REPLICATION SLAVE ON *.* TO only_here")
        for statement in ("STOP SLAVE", "CHANGE MASTER TO MASTER_USER='only_here', MASTER_PASSWORD='x'", "START SLAVE"):
            stranger.sql(statement)
        self.assert_tree()
        self.move("relocate-replicas", "n1", "n2")
        self.assert_tree(n4="n2")
        self.move("undo", "n4")
        self.assert_tree()


class Pairing(Mover):
    """A master replicates from its replica as well."""

    nodes = 3

    def configured(self) -> dict:
        # MariaDB keeps the replication account in a file, where SQL cannot read it.
        return {"ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"} if self.kind.family == "mariadb" else {}

    def test_a_replica_and_its_master_become_co_masters_and_part_again(self):
        with self.sb.writer(rate=50):
            self.move("make-co-master", "n2")
            self.assertEqual(self.tree(), {"n1": "n2", "n2": "n1", "n3": "n1"})
            with self.assertRaises(ApiError) as again:
                self.move("make-co-master", "n2")
            self.assertIn("is already co master of", str(again.exception))
            self.assertTrue(servers.follows(self.sb.node("n1"), self.sb.node("n2")))
            self.assertEqual((servers.writeable(self.sb.node("n1")), servers.writeable(self.sb.node("n2"))), (True, False))
            self.move("undo", "n1")
            self.assert_tree()
        self.assert_complete()


class Matching(Mover):
    """By Pseudo-GTID, for which an operator's tool writes a marker statement now and then."""

    gtid = False
    flavors = ("mariadb", "mysql56", "mysql8020")
    settings = {"PseudoGTIDPattern": "pseudo_asc:", "PseudoGTIDPatternIsFixedSubstring": True, "PseudoGTIDMonotonicHint": "asc:"}

    def test_replicas_are_matched_below_others_and_back(self):
        for number in range(3):
            self.sb.master.sql(f"DROP VIEW IF EXISTS test_baton.`pseudo_asc:{number}`")
            with self.sb.writer(rate=50):
                self.wait(lambda: len(servers.rows_of(self.sb.node("n5"))) > 10 * (number + 1), 20, "there are rows")
        with self.sb.writer(rate=50):
            self.assertEqual(self.move("match", "n3", "n2", "?plan=1")["Details"]["method"], "pseudo-gtid")
            self.move("match", "n3", "n2")
            self.assert_tree(n3="n2")
            self.move("match-replicas", "n2", "n4")
            self.assert_tree(n3="n4")
            self.move("match-up", "n3")
            self.assert_tree()
            self.match_below_one_that_is_behind()
            self.move("match-up", "n3")
            self.assert_tree()
        self.assert_complete()

    def test_entries_are_written_and_replicas_matched_by_them(self):
        self.baton.stop()
        self.baton.start(AutoPseudoGTID=True)
        self.baton.wait_discovered("n1", self.nodes)
        with self.sb.writer(rate=50):
            entry = self.wait(self.last_entry, 30, "an entry is replicated")
            self.assertRegex(entry, "(?i)drop view if exists `_pseudo_gtid_`.`_asc:[0-9a-f]{8}:[0-9a-f]{8}:[0-9a-f]{16}`")
            self.move("match", "n3", "n2")
            self.assert_tree(n3="n2")
            self.move("match-up", "n3")
        self.assert_complete()

    def last_entry(self) -> str | None:
        with contextlib.suppress(ApiError):
            return self.baton.get(f"last-pseudo-gtid/{self.url('n3')}", timeout=20)["Details"]
        return None

    def match_below_one_that_is_behind(self) -> None:
        """The new master lacks rows that the replica has applied, until a lock is released."""
        moved, behind = self.sb.node("n3"), self.sb.node("n4")
        with servers.root_session(behind) as lock, concurrent.futures.ThreadPoolExecutor(1) as people:
            lock("LOCK TABLES test_baton.acknowledged READ")
            self.wait(lambda: len(servers.rows_of(moved)) > len(servers.rows_of(behind)) + 10, 10, "n4 is behind")
            done = people.submit(self.move, "match", "n3", "n4")
            self.wait(lambda: moved.replica_status().sql == "No" or done.done(), 10, "its place is looked for")
            self.holds_for(0.5, lambda: not done.done(), "it waits")
            lock("UNLOCK TABLES")
            done.result()
        self.assert_tree(n3="n4")


class MatchingOneChannel(Mover):
    """n3 has another master as well, whose writes stand in its binary log between the entries to be matched."""

    nodes, gtid = 3, False
    flavors = ("mariadb", "mysql97")
    settings = Matching.settings

    def test_the_channel_is_matched_by_what_came_through_it(self):
        other = Sandbox.up(sandbox_name(), flavor=self.kind.name, nodes=1, gtid=False, baton=OPTIONS.baton)
        self.addCleanup(other.down)
        side, replica = other.master, self.sb.node("n3")
        for statement in self.kind.attach(side.host, side.port, False, True, *side.binlog_position()):
            replica.sql(f"{statement} FOR CHANNEL 'side'")
        self.wait(lambda: "side" in str(self.baton.get(f"v2/explain/instance/{self.url('n3')}")), 15, "both channels are known")
        self.sb.master.sql("DROP VIEW IF EXISTS test_baton.`pseudo_asc:1`")
        with self.sb.writer(rate=50):
            for number in range(3):
                side.sql(f"CREATE DATABASE side_{number}")
                self.wait(lambda number=number: len(servers.rows_of(replica)) > 10 * (number + 1), 20, "there are rows")
            self.move("match", "n3", "n2")
            self.assert_tree(n3="n2")
            side.sql("CREATE DATABASE side_after")
        self.wait(lambda: servers.rows_of(replica) == servers.rows_of(self.sb.master), 10, "it has every row")
        self.wait(lambda: replica.value("SHOW DATABASES LIKE 'side_after'"), 10, "the other channel runs on")
        self.leaves_out_one_transaction(replica)

    def leaves_out_one_transaction(self, replica) -> None:
        row = "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES ({}, 0)"
        with servers.root_session(replica) as session:
            for statement in ("SET SESSION sql_log_bin = 0", "SET GLOBAL read_only = 0", row.format(7777777), "SET GLOBAL read_only = 1"):
                session(statement)
            if self.kind.family == "mariadb":  # on MariaDB setting the skip counter needs SUPER
                session(f"GRANT SUPER ON *.* TO '{ACCOUNT}'@'%'")
        for number in (7777777, 7777778):
            self.sb.master.sql(row.format(number))
        self.wait(lambda: not servers.follows(replica, self.sb.node("n2")), 15, "its SQL thread stopped at a row that it has")
        self.move("skip-query", "n3")
        self.wait(lambda: 7777778 in servers.rows_of(replica), 10, "it goes on behind that")


class MovingByCoordinates(Moving):
    """The same where no server has GTIDs in use."""

    gtid = False
    flavors = ("mariadb", "mysql56", "mysql8020")


class Rings(Pair, Mover):
    """Two operators move two replicas below each other at the same moment, on two nodes with one backend, and by command."""

    same_everywhere = True
    nodes = 3
    ROUNDS = 50

    def ask(self, baton, server: str, below: str) -> str:
        """Empty when the move was carried out, else the error."""
        try:
            baton.get(f"relocate/{self.url(server)}/{self.url(below)}", timeout=60)
        except ApiError as error:
            return str(error)
        return ""

    def order(self, server: str, below: str) -> str:
        argv = [self.baton.binary, f"--config={self.baton.config}", "-c", "relocate", "-i", self.address(server), "-d", self.address(below)]
        done = subprocess.run(self.sb.argv_in("ctl", argv), capture_output=True, text=True, timeout=60, check=False)
        return done.stderr if done.returncode else ""

    def test_two_replicas_moved_below_each_other_never_make_a_ring(self):
        told = []
        with concurrent.futures.ThreadPoolExecutor(2) as people:
            for number in range(self.ROUNDS):
                one = people.submit(self.ask, self.baton, "n2", "n3")
                other = people.submit(self.order, "n3", "n2") if number % 5 == 0 else people.submit(self.ask, self.other, "n3", "n2")
                said = [text for text in (one.result(), other.result()) if text]
                self.assertEqual(len(said), 1, f"round {number}: one of them wins: {said}")
                told += said
                tree = self.tree()
                self.assertIn((tree["n2"], tree["n3"]), (("n1", "n2"), ("n3", "n1")))
                moved = "n3" if tree["n3"] == "n2" else "n2"
                self.assertEqual(self.ask(self.baton, moved, "n1"), "")
        self.assertTrue(all("being changed by" in text or "has to stay" in text or "would be a replication loop" in text for text in told), told)
        self.assert_tree()
