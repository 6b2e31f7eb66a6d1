# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Networks that fail: packets vanish between Baton, the master and the replicas. Needs network namespaces."""

import os
import time
import unittest

from .. import servers
from ..failover.killing import Failover


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Parted(Failover):
    flavor = "mariadb"
    netns = True


class CutOff(Parted):
    """A server that only Baton cannot reach is not dead."""

    def test_a_master_that_only_baton_cannot_reach_is_not_dead(self):
        self.sb.cut("ctl", "n1")
        found = self.wait_finding("n1", lambda one: one["evidence"]["verdict"] == "master-alive", "it lives", 20)
        self.assertIn("but is up", found["evidence"]["why"])
        self.assertTrue(found["evidence"]["gate"]["remedy"])
        self.holds_for(8, lambda: not self.baton.recoveries(), "Baton failed over")
        self.sb.mend("ctl", "n1")
        self.wait(lambda: self.baton.finding("n1") is None, 20, "the finding is closed")
        self.assert_no_failover()
        self.assert_explained()

    def test_with_traffic_that_baton_does_not_see_no_receiver_is_touched(self):
        with servers.LocalClient(self.sb.master, 1):
            connected = [self.thread_of(node) for node in self.sb.nodes[1:]]
            self.sb.cut("ctl", "n1")
            self.wait_finding("n1", lambda one: one["evidence"]["verdict"] == "master-alive", "it lives", 20)
            self.holds_for(6, lambda: not self.baton.recoveries(), "Baton failed over")
            self.assertEqual([self.thread_of(node) for node in self.sb.nodes[1:]], connected, "an IO thread was restarted")
        self.assert_no_failover()

    def thread_of(self, node) -> int:
        """The id of the receiver's thread, which is another one after a restart."""
        return node.value("SELECT ID FROM information_schema.PROCESSLIST WHERE USER='system user' "
                          "AND STATE LIKE 'Waiting for % to send event'")


class CutOffFromAll(Parted):
    lasts = 30

    def test_a_baton_that_reaches_nobody_for_20_seconds_does_nothing(self):
        with servers.LocalClient(self.sb.master, 1):
            self.sb.cut("ctl", "all")
            self.holds_for(20, lambda: not self.baton.recoveries(), "Baton failed over")
            found = self.wait_finding("n1", lambda one: True, "something is said")
            self.assertEqual(found["evidence"]["verdict"], "no-witness", found)
            self.assertIn("network", found["evidence"]["remedy"])
            self.sb.mend("ctl", "all")
            self.wait(lambda: not self.baton.findings(), 30, "all findings are closed")
        self.assert_no_failover()
        self.assert_explained()


class RetrySleep(Parted):
    """Replicas that wait up to a minute for their next attempt, and still show the error of an outage that is over."""

    begins = False
    lasts = 20

    def test_old_errors_do_not_testify_when_baton_alone_is_cut_off(self):
        self.baton.start()
        self.store("INSERT INTO global_recovery_disable (disable_recovery) VALUES (1)")
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", 4)
        self.outage()
        self.baton.discover("n1")  # asks it at once: it answers, after the outage
        self.store("DELETE FROM global_recovery_disable")
        self.cut_off()

    def test_old_errors_do_not_testify_for_a_baton_that_was_not_there(self):
        self.outage()
        self.baton.start()
        for node in self.sb.nodes:  # the master cannot tell of replicas that are not connected
            self.baton.discover(node.name)
        self.cut_off()

    def outage(self) -> None:
        self.sb.fault("n1", "stop")
        self.wait(lambda: all(node.replica_status().io_errno == 2003 for node in self.sb.nodes[1:]), 10, "the replicas show 2003")
        self.sb.fault("n1", "start")

    def cut_off(self) -> None:
        self.follow()
        self.sb.cut("ctl", "n1")
        sleeping = [node.replica_status().io for node in self.sb.nodes[1:]]
        self.assertEqual(sleeping, ["Connecting"] * 3, "the replicas have tried again already")
        self.holds_for(12, lambda: not self.baton.recoveries(), "Baton failed over")
        self.assertTrue(self.findings_of("n1"))
        self.sb.mend("ctl", "n1")
        self.assert_no_failover()
        self.assert_explained()


class Isolated(Parted):
    """The master is cut off from all others: its local clients go on writing, and these writes are counted when it is back."""

    lasts = 15

    def test_an_isolated_master_is_replaced_and_what_it_wrote_alone_is_counted(self):
        with self.sb.writer(rate=50) as writer:
            isolated = self.sb.fault("n1", "isolate")
            with servers.LocalClient(self.sb.master, 1) as local:
                recovery, successor = self.replaced(isolated, writer)
            self.assertGreater(len(local.acknowledged), 10)
            self.sb.fault("n1", "heal")
            line = self.assert_comes_back_read_only(recovery, successor)
            self.assertRegex(line, r"it has \d+ transactions? that the new master lacks")

    def replaced(self, began: float, writer):
        """Like `failed_over`, but the isolated master still runs, writeable and without a source."""
        ack = writer.await_ack(began, 20, other_than="n1")
        recovery = self.baton.wait_recovered("n1")
        survivors = self.sb.nodes[1:]
        successor = self.wait(lambda: servers.one_master(survivors), 20, "one master among the others")
        self.assertEqual(ack.node, successor.address)
        return recovery, successor


class IsolatedSemiSync(Isolated):
    semi_sync = True

    def test_an_isolated_master_is_replaced_and_what_it_wrote_alone_is_counted(self):
        stubborn = servers.LocalClient(self.sb.master, 1)
        with self.sb.writer(rate=50) as writer:
            isolated = self.sb.fault("n1", "isolate")
            time.sleep(0.1)  # what is under way has arrived
            before = len(stubborn.acknowledged)
            with stubborn:
                recovery, successor = self.replaced(isolated, writer)
                self.assertEqual(writer.lost(successor.name), [])
                self.sb.fault("n1", "heal")
                self.assert_comes_back_read_only(recovery, successor)
            self.assertEqual(stubborn.acknowledged[before:], [], "two servers acknowledged")


class IsolatedMySql(IsolatedSemiSync):
    flavor = "mysql97"


class Received(Parted):
    """One replica has received more than the others, which were cut off the master before it died."""

    def test_who_has_received_most_is_promoted(self):
        with self.sb.writer(rate=100) as writer:
            before = self.only_n3_receives(writer)
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer, 20)
            self.assertEqual(successor.name, "n3")
            self.assertEqual(writer.lost("n3", before), [])

    def test_who_has_received_most_is_promoted_although_it_has_applied_least(self):
        with self.sb.writer(rate=100) as writer, servers.root_session(self.sb.node("n3")) as session:
            session("LOCK TABLES test_baton.acknowledged READ")
            before = self.only_n3_receives(writer)
            killed = self.sb.fault("n1", "kill9")
            self.wait(lambda: self.baton.recoveries(), 15, "a recovery begins")
            session("UNLOCK TABLES")
            _, successor = self.failed_over(killed, writer, 20)
            self.assertEqual(successor.name, "n3")
            self.assertEqual(writer.lost("n3", before), [])

    def only_n3_receives(self, writer) -> list:
        """Cuts the others off the master while writes go on; returns what was acknowledged some time before the end."""
        for name in ("n2", "n4"):
            self.sb.cut("n1", name)
        count = len(writer.acks())
        self.wait(lambda: len(writer.acks()) > count + 50, 10, "writes go on")
        return list(writer.acks())[:-10]


class ReceivedMySql(Received):
    flavor = "mysql97"


class DeadTogether(Parted):
    """A replica dies with the master."""

    def test_the_rest_is_recovered_and_the_dead_replica_accounted_for(self):
        with self.sb.writer(rate=50) as writer:
            self.sb.fault("n4", "kill9")
            recovery, _ = self.failed_over(self.sb.fault("n1", "kill9"), writer)
            self.assertEqual(recovery["AnalysisEntry"]["Analysis"], "DeadMasterAndSomeReplicas")
            dead = self.sb.node("n4")
            self.assertEqual([f"{one['Hostname']}:{one['Port']}" for one in recovery["LostReplicas"]], [dead.address])
            self.wait(lambda: self.baton.instance("n4")["DowntimeReason"] == "lost-in-recovery", 5, "n4 is in downtime")
