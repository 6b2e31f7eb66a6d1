# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Without a policy: networks that make a running master look dead, or that cut it off, and what Baton reports then."""

from sandbox import now
from year import moments

from .. import servers
from ..failover.killing import Failover
from .driven import Driven


class Parted(Driven, Failover):
    flavor = "mariadb"

    def assert_no_recovery_for(self, seconds: float) -> None:
        self.holds_for(seconds, lambda: not self.baton.recoveries(), "Baton failed over")

    def await_verdict(self, verdict: str) -> dict:
        return self.wait_finding("n1", lambda one: one["evidence"]["verdict"] == verdict, verdict, 20)["evidence"]


class LeftAlone(Parted):
    """No failover happens, and each problem comes with the reason for that."""

    def tearDown(self) -> None:
        if self._remarks() == self._remarks_before:
            self.assert_no_failover()
            self.assert_explained()
        super().tearDown()


class CutOff(LeftAlone):
    lasts = 30

    def test_a_master_that_only_baton_cannot_reach_is_not_dead(self):
        with self.fault("cut baton/n1"):
            evidence = self.await_verdict("master-alive")
            self.assertIn("but is up", evidence["why"])
            self.assertTrue(evidence["gate"]["remedy"])
            self.assert_no_recovery_for(8)
        self.wait(lambda: self.baton.finding("n1") is None, 20, "the finding is closed")

    def test_with_traffic_that_baton_does_not_see_no_receiver_is_touched(self):
        def io_threads() -> list[int]:
            """Their ids, which are others after a restart."""
            return [node.value("SELECT ID FROM information_schema.PROCESSLIST WHERE USER='system user' "
                               "AND STATE LIKE 'Waiting for % to send event'") for node in self.sb.nodes[1:]]
        with self.cluster.writer(rate=50):
            before = self.wait(lambda: all(found := io_threads()) and found, 20, "the IO threads wait")
            self.inflict("cut baton/n1")
            self.await_verdict("master-alive")
            self.assert_no_recovery_for(6)
        self.wait(lambda: io_threads() == before, 10, "no IO thread was restarted")

    def test_a_baton_that_reaches_nobody_for_20_seconds_does_nothing(self):
        with self.cluster.writer(rate=50), self.fault("cut baton"):
            self.assert_no_recovery_for(20)
            self.assertIn("network", self.await_verdict("no-witness")["remedy"])
        self.wait(lambda: not self.baton.findings(), 30, "all findings are closed")

    def test_a_baton_without_a_route_says_so_once_and_calls_no_server_dead(self):
        def said() -> int:
            return self.baton.log_text().count("this machine has no route to the servers")
        with self.fault("unroute baton"):
            self.wait(said, 15, "Baton says what is wrong")
            self.holds_for(8, lambda: not self.baton.findings(), "a server is called dead")
            self.assertEqual((said(), self.store("SELECT COUNT(*) FROM topology_failure_detection")), (1, [(0,)]))
        self.wait(lambda: "can be reached from here again" in self.baton.log_text(), 20, "Baton reaches them again")
        self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"] and not self.baton.finding("n1"), 20, "the master is well again")


class Healed(LeftAlone):
    """Replicas were cut off from a semi-sync master that went on alone: its old dump threads still hold locks when they return."""

    semi_sync, timeouts, lasts = True, "tuned", 60

    def test_a_master_whose_replicas_return_after_a_cut_is_left_alone(self):
        self.sb.master.sql("SET GLOBAL rpl_semi_sync_master_timeout = 500")
        writer = self.cluster.writer(rate=200).start()
        with self.fault("cut n1/replicas"):
            self.assert_no_recovery_for(40)
        self.assert_no_recovery_for(20)
        writer.await_ack(now(), 5, node="n1")


class RetrySleep(LeftAlone):
    """Replicas that wait up to a minute for their next attempt, and still show the error of an outage that is over."""

    begins, lasts = False, 20

    def test_old_errors_do_not_testify_when_baton_alone_is_cut_off(self):
        self.baton.start()
        self.store("INSERT INTO global_recovery_disable (disable_recovery) VALUES (1)")
        self.cluster.start()
        self.outage()
        self.baton.discover("n1")  # asks it at once: it responds, after the outage
        self.store("DELETE FROM global_recovery_disable")
        self.cut_off()

    def test_old_errors_do_not_testify_for_a_baton_that_was_not_there(self):
        self.outage()
        self.baton.start()
        for node in self.sb.nodes:  # the master does not list replicas that are not connected
            self.baton.discover(node.name)
        self.baton.api(f"set-cluster-alias/{self.sb.master.address}?alias=shop")
        self.cut_off()

    def outage(self) -> None:
        self.cluster.outside |= {node.name for node in self.sb.nodes}
        with self.fault("restart n1"):
            self.wait(lambda: all(node.replica_status().io_errno == 2003 for node in self.sb.nodes[1:]), 10, "the replicas show 2003")

    def cut_off(self) -> None:
        self.follow()
        with self.fault("cut baton/n1"):
            self.assertEqual([node.replica_status().io for node in self.sb.nodes[1:]], ["Connecting"] * 3, "they have tried again already")
            self.assert_no_recovery_for(12)
            self.assertTrue(self.findings_of("n1"))


class Isolated(Parted):
    """The master is cut off from all others: its local clients go on writing, and these writes are counted when it is back."""

    lasts = 15

    def test_an_isolated_master_is_replaced_and_what_it_wrote_alone_is_counted(self):
        local, writer = self.cluster.writer(rate=50, nodes=["n1"], home="n1").start(), self.cluster.writer(rate=50).start()
        with self.fault("cut n1"):
            isolated = now()
            successor = self.sb.node(writer.await_ack(isolated, 20, other_than="n1").node)
            recovery = self.baton.wait_recovered("n1")
            self.wait(lambda: servers.one_master(self.sb.nodes[1:]) is successor, 20, "one master among the others")
        self.assert_comes_back_read_only(recovery, successor)
        alone = [ack for ack in local.acks() if ack.sent > isolated]
        self.assertTrue(not alone if self.acknowledging else len(alone) > 10, f"n1 has acknowledged {len(alone)} rows alone")


class IsolatedSemiSync(Isolated):
    semi_sync = True


class IsolatedMySql(IsolatedSemiSync):
    flavor = "mysql97"


class Received(Parted):
    """One replica has received more than the others, which were cut off from the master before it died."""

    def test_who_has_received_most_is_promoted(self):
        self.assert_n3_takes_over(lambda: None)

    def test_who_has_received_most_is_promoted_although_it_has_applied_least(self):
        with servers.root_session(self.sb.node("n3")) as session:
            session("LOCK TABLES test_baton.acknowledged READ")
            self.assert_n3_takes_over(lambda: self.wait(self.baton.recoveries, 15, "a recovery begins") and session("UNLOCK TABLES"))

    def assert_n3_takes_over(self, after_death) -> None:
        writer = self.cluster.writer(rate=100).start()
        self.inflict("cut n1/n2+n4")
        count = len(writer.acks())
        self.wait(lambda: len(writer.acks()) > count + 50, 10, "writes go on")
        before, killed = writer.acks()[:-10], self.inflict("down n1")
        after_death()
        self.assertEqual(self.failed_over(killed, writer, 20)[1].name, "n3")
        self.assertEqual(writer.lost("n3", before), [])


class ReceivedMySql(Received):
    flavor = "mysql97"


class DeadTogether(Parted):
    def test_the_rest_is_recovered_and_the_dead_replica_accounted_for(self):
        writer = self.cluster.writer(rate=50).start()
        recovery, _ = self.failed_over(self.inflict("down n4+n1"), writer)
        self.assertEqual(recovery["AnalysisEntry"]["Analysis"], "DeadMasterAndSomeReplicas")
        self.assertEqual([f"{one['Hostname']}:{one['Port']}" for one in recovery["LostReplicas"]], [self.sb.node("n4").address])
        self.wait(lambda: self.baton.instance("n4")["DowntimeReason"] == "lost-in-recovery", 5, "n4 is in downtime")


class Returning(Driven, Failover):
    """The master is back before a replica was promoted; all related settings are the defaults."""

    same_everywhere, netns, timeouts = True, False, "tuned"

    def configured(self) -> dict:
        return {"PreFailoverProcesses": [self.cluster.gated_hook]}

    def test_a_master_that_returns_amid_a_failover_stays_and_its_next_death_is_recovered(self):
        writer = self.cluster.writer(rate=50).start()
        with moments.watching(self.cluster, "hook") as is_in_hook:
            with self.fault("kill n1"):
                self.wait(is_in_hook, 15, "the failover begins")
            self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"], 15, "Baton sees that it is back")
        recovery = self.baton.wait_recovered("n1")
        self.assertFalse(recovery["IsSuccessful"])
        self.assertTrue(any(" responds " in error for error in recovery["AllErrors"]), recovery["AllErrors"])
        self.assertEqual(self.settled().name, "n1")
        self.failed_over(self.inflict("down n1"), writer, 40)
