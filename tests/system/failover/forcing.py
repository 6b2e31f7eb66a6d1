# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An operator has a master replaced, dead or not, where automatic recoveries are off."""

import concurrent.futures

from harness import ApiError

from .. import servers
from ..switchover.switching import Switcher


class Forcing(Switcher):
    settings = {"RecoverMasterClusterFilters": []}

    def replace(self, command: str, server: str, to: str = "") -> str:
        """Replaces a master by command; returns the successor."""
        said = self.command(command, "-i", self.address(server), *(("-d", self.address(to)) if to else ())).strip()
        return next(node.name for node in self.sb.nodes if node.address == said)

    def assert_disconnected(self, cursor) -> None:
        with self.assertRaises(Exception):  # noqa: B017 - whichever the client library raises
            cursor.execute("SELECT 1")

    def test_one_that_is_in_use_hands_over_and_whoever_is_in_the_way_is_disconnected(self):
        with servers.crowd(self.sb.master, 1) as (application,), application.cursor() as cursor:
            cursor.execute("LOCK TABLES test_baton.acknowledged WRITE")
            self.assertRegex(self.refused("graceful-master-takeover-auto", "n1", "n2"), "locked tables|idle")
            self.move("force-master-takeover", "n1", "n2")
            self.assert_master("n2")
            self.assert_disconnected(cursor)
        with servers.crowd(self.sb.node("n2"), 1) as (application,), application.cursor() as cursor:
            cursor.execute("BEGIN")
            cursor.execute("INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (900001, 0)")
            self.move("force-master-takeover", "n2", "n1")
            self.assert_master("n1")
            self.assert_disconnected(cursor)
            self.assertNotIn(900001, servers.rows_of(self.sb.node("n2")))
            self.move("force-master-takeover", "n1", "n2")
            self.assert_master("n2")
        with self.sb.writer(rate=100) as writer:
            self.assertEqual(self.replace("force-master-takeover", "n2", "n1"), "n1")
            self.assert_master("n1")
            self.wait(lambda: self.baton.instance("n2")["MasterKey"]["Port"] == self.sb.node("n1").port, 20, "the service sees it, too")
            self.move("undo", "n1")
            self.assert_master("n2")
            with self.assertRaises(ApiError) as other:
                self.baton.get(f"force-master-failover/{self.url('n3')}")
            self.assertIn("is not the master of its cluster; to replace", str(other.exception))
            self.move("force-master-failover", "n2")
            one = self.wait(lambda: servers.one_master(self.sb.nodes), 20, "there is one master")
            self.assertIsNot(one, self.sb.node("n2"))
        self.assertEqual(writer.lost(one.name), [])

    def test_whoever_cannot_apply_is_found_out_before_writes_stop(self):
        with self.sb.writer(rate=100), servers.crowd(self.sb.node("n2"), 1) as (application,), application.cursor() as cursor:
            cursor.execute("LOCK TABLES test_baton.acknowledged READ")
            with concurrent.futures.ThreadPoolExecutor(1) as people:
                refused = people.submit(self.refused, "force-master-takeover", "n1", "n2")
                while not refused.done():
                    self.assertTrue(servers.writeable(self.sb.master), "writes were stopped")
                self.assertIn("has come to", refused.result())
            cursor.execute("UNLOCK TABLES")

    def test_one_that_is_dead_is_replaced_by_whom_a_person_names(self):
        self.run_commands_at_once()
        lives = self.said(0, "recover", "-i", self.address("n1"))
        self.assertEqual(lives.stdout, "")
        self.assertIn("responds, so there is nothing to recover from", lives.stderr)
        with self.sb.writer(rate=100) as writer:
            self.sb.fault("n1", "kill9")
            plan = self.command("recover", "-i", self.address("n1"), "-d", self.address("n3"), "-dry-run")
            self.assertIn("be sure that nobody writes there", plan)
            self.assertEqual(self.replace("recover", "n1", "n3"), "n3")
            self.wait(lambda: servers.source_of(self.sb.node("n2")) == self.address("n3"), 20, "its sibling follows it")
            writer.await_ack(0, 5, node="n3")
            self.sb.fault("n1", "start")
            self.wait(lambda: not servers.writeable(self.sb.master), 20, "the old master, which came back, is read-only")
            self.sb.fault("n3", "kill9")
            done = self.move("force-master-failover", "n3")["Details"]
            self.assertEqual(done["SuccessorKey"]["Port"], self.sb.node("n2").port)
            writer.await_ack(0, 5, node="n2")


class MakingAMaster(Switcher):
    same_everywhere = True
    settings = {"RecoverMasterClusterFilters": []}

    def test_a_replica_takes_over_from_its_dead_master(self):
        self.run_commands_at_once()
        self.sb.fault("n1", "kill9")
        self.assertEqual(self.command("make-master", "-i", self.address("n3")).strip(), self.address("n3"))
        self.assertTrue(servers.writeable(self.sb.node("n3")))
        self.wait(lambda: servers.source_of(self.sb.node("n2")) == self.address("n3"), 20, "its sibling follows it")


class WrittenTo(Switcher):
    """A replica got a write of its own a moment ago, which no poll has seen yet."""

    settings = {"RecoverMasterClusterFilters": [], "InstancePollSeconds": 60}
    ends_otherwise = "Baton tells of that write at its next poll, a minute later"

    def test_it_does_not_become_the_master(self):
        with servers.root_session(self.sb.node("n2")) as session:
            for statement in ("SET GLOBAL read_only = 0", "CREATE DATABASE only_here", "SET GLOBAL read_only = 1"):
                session(statement)
        with servers.root_session(self.sb.master) as session:
            session("INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (5, 0)")
        self.sb.caught_up("n3", "n1")
        self.assertIn("n2 cannot take over from n1: it has transactions of its own".replace("n2", self.address("n2")).replace("n1", self.address("n1")),
                      self.refused("graceful-master-takeover-auto", "n1", "n2"))
        self.sb.fault("n1", "kill9")
        self.move("force-master-failover", "n1")
        self.assertTrue(servers.writeable(self.sb.node("n3")), "the one that nobody wrote to")


class KilledOnTheWay(Switcher):
    """Baton dies while it replaces a dead master for an operator."""

    flavors, lasts = ("mariadb",), 30
    settings = {"RecoverMasterClusterFilters": []}
    STEPS = (2, 5, 9, 11, 13)

    def test_it_is_finished_or_taken_back(self):
        self.baton.wait_stored()
        for number in self.STEPS:
            with self.subTest(step=number):
                master = servers.one_master(self.sb.nodes)
                replicas = [node for node in self.sb.nodes if node is not master]
                replica = replicas[0]
                with self.sb.writer(rate=50) as writer:
                    self.wait(lambda writer=writer: len(writer.acks()) > 5, 10, "it is written to")
                for node in replicas:  # rows that only the dead master had would keep it from following
                    self.sb.caught_up(node.name, master.name)
                self.sb.fault(master.name, "kill9")
                self.end_at(number, self.baton.kill9, "force-master-takeover", master.name, replica.name)
                self.baton.start()
                self.wait(lambda: not self.open_plans(), 30, "the plan of the dead process is ended")
                if not servers.writeable(replica):
                    self.move("force-master-takeover", master.name, replica.name)
                self.wait(lambda replica=replica: servers.writeable(replica), 10, "it accepts writes")
                logged = len(self.baton.log_text())
                self.sb.fault(master.name, "start")
                # The fence also ends open transactions, such as that of a CHANGE MASTER.
                self.wait(lambda logged=logged: "is back" in self.baton.log_text()[logged:], 20, "the fence of the old master is complete")
                self.assertFalse(servers.writeable(master))
                servers.below_again(master, replica)
                self.wait(lambda: servers.one_master(self.sb.nodes), 20, "there is one master, and everybody follows it")
                self.baton.wait_discovered(replica.name, self.nodes)


class ForcingAHungOne(Switcher):
    """The master lives and its replicas are connected to it, but it answers no question."""

    settings = {"RecoverMasterClusterFilters": []}

    def test_it_is_replaced_only_by_force_and_met_read_only(self):
        self.run_commands_at_once()
        with self.sb.writer(rate=100):
            self.sb.fault("n1", "hang")
            self.assertIn("it may be up, because replicas are connected to it", self.said(1, "recover", "-i", self.address("n1")).stderr)
            self.move("force-master-takeover", "n1", "n2")
            self.wait(lambda: servers.writeable(self.sb.node("n2")), 20, "n2 accepts writes")
            self.sb.fault("n1", "resume")
            self.wait(lambda: not servers.writeable(self.sb.master), 20, "the old master, which woke up, is read-only")
            with self.assertRaises(ApiError) as again:
                self.move("force-master-takeover", "n2", "n2")
            self.assertIn("is the master already", str(again.exception))
