# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Masters that only look dead. None of these may fail over, and what Baton says about each must tell why."""

import time

from sandbox import TooLate

from .. import servers
from ..stage import Scenario


class Mistaking(Scenario):
    def test_a_master_without_free_connections_is_not_dead(self):
        master = self.sb.master
        with self.sb.writer(rate=50), servers.root_session(master) as session, servers.crowd(master, 20):
            session("SET GLOBAL max_connections=10")  # far more are open, so that no new one is accepted, not even an administrator's
            servers.kill_connections(session, "USER = 'baton'")
            self.assertEqual(servers.try_as_baton(master), 1040)
            found = self.wait_finding("n1", lambda one: one["evidence"]["verdict"] == "master-alive", "it lives")
            self.assertIn("oo many connections", found["evidence"]["why"])
            self.assertIn(found["evidence"]["gate"]["gate"], ("evidence-lacking", "not-actionable"))
            self.holds_for(4, lambda: not self.baton.recoveries(), "Baton failed over")
            session("SET GLOBAL max_connections=151")
            self.wait(lambda: self.baton.finding("n1") is None, 20, "Baton is let in again")
        self.assert_no_failover()
        self.assert_explained()

    def test_a_master_that_resets_all_connections_once_is_not_dead(self):
        with self.sb.writer(rate=50) as writer, servers.root_session(self.sb.master) as session:
            for _ in range(3):
                killed = servers.kill_connections(session)
                self.assertGreaterEqual(killed, 4)
                self.holds_for(1.5, lambda: not self.baton.recoveries(), "Baton failed over")
            writer.await_ack(time.monotonic(), 5, node="n1")
        self.assert_no_failover()
        self.assert_explained()
        self.assertTrue(self.baton.instance("n1")["IsLastCheckValid"])

    def test_a_clean_restart_is_outlived_by_the_confirmation(self):
        # With replicas attached a MySQL takes 3 to 10 s to shut down, and longer on a busy machine.
        seconds = 30 if self.kind.name.startswith("mysql") else 10
        self.baton.restart(FailureConfirmationMilliseconds=seconds * 1000)
        self.baton.wait_discovered("n1", self.nodes)
        self.follow()
        began = self.sb.fault("n1", "stop")
        self.sb.fault("n1", "start")
        if time.monotonic() - began > seconds - 0.5:
            raise TooLate("the restart took too long to be this scenario")
        self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"], 15, "the master answers")
        self.holds_for(began + seconds + 2 - time.monotonic(), lambda: not self.baton.recoveries(), "Baton failed over")
        self.assert_no_failover()
        self.assert_explained()
        self.assertTrue(self.findings_of("n1"), "nothing was said about the outage")
        confirming = [one["evidence"]["gate"] for one in self.findings_of("n1") if one["evidence"]["verdict"] == "master-dead"]
        for gate in confirming:
            self.assertEqual(gate["gate"], "confirming")
            self.assertIn("FailureConfirmationMilliseconds", gate["why"])


class MistakingStoppedReceivers(Scenario):
    semi_sync = None  # with semi-sync commits wait for ever, which does not make the master dead either

    def test_stopped_receivers_are_no_testimony_even_when_the_master_dies(self):
        servers.stop_receivers(self.sb.nodes[1:])
        self.wait(lambda: not any(self.baton.instance(f"n{i}")["ReplicationIOThreadRuning"] for i in (2, 3, 4)), 15,
                  "Baton sees the stopped receivers")
        with servers.LocalClient(self.sb.master, 1), servers.LocalClient(self.sb.master, 10**6):
            self.holds_for(5, lambda: not self.baton.recoveries(), "Baton failed over")
        self.assert_no_failover()
        self.assert_explained()
        self.ends_otherwise = "the master dies, and nothing proves it"
        self.sb.fault("n1", "kill9")
        found = self.wait_finding("n1", lambda one: one["analysis"]["Analysis"] == "DeadMaster"
                                  and one["evidence"]["verdict"] == "unproven", "nobody testifies", 20)
        evidence = found["evidence"]
        self.assertEqual(evidence["gate"]["gate"], "evidence-lacking")
        self.assertIn("cannot tell whether", evidence["gate"]["why"])
        self.assertIn("baton start-replica", evidence["gate"]["remedy"])
        witnesses = {one["key"]["Port"]: one for one in evidence["witnesses"]}
        for node in self.sb.nodes[1:]:
            self.assertIn("stopped", witnesses[node.port]["said"])
        self.holds_for(6, lambda: not self.baton.recoveries(), "Baton failed over")
        for node in self.sb.nodes[1:]:
            self.assertFalse(servers.writeable(node))
            self.assertEqual(node.replica_status().io, "No", "an operator's receiver was started")


class MistakingSuspended(Scenario):
    same_everywhere = True
    lasts = 33

    def test_a_baton_that_was_suspended_takes_nothing_old_for_news(self):
        with self.sb.writer(rate=20):
            self.baton.suspend()
            self.sb.fault("n1", "hang")  # while Baton sleeps the master comes and goes
            time.sleep(2)
            self.sb.fault("n1", "resume")
            time.sleep(28)
            self.baton.resume()
            self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"], 15, "the master answers")
            self.holds_for(5, lambda: not self.baton.recoveries(), "Baton failed over")
        self.assert_no_failover()
        self.assert_explained()


class MistakingOldErrors(Scenario):
    """Replicas sleep up to a minute between attempts, with the error of an outage that is over."""

    begins = False

    def test_replicas_that_sleep_after_an_outage_that_is_over_do_not_testify(self):
        self.sb.fault("n1", "stop")
        self.wait_error(2003)
        self.sb.fault("n1", "start")
        self.baton.start()
        for node in self.sb.nodes:  # a master does not list replicas that are not connected
            self.baton.discover(node.name)
        self.follow()
        with servers.root_session(self.sb.master) as session:
            servers.kill_connections(session)
        self.sb.fault("n1", "hang")
        time.sleep(0.2)
        self.sb.fault("n1", "resume")
        self.holds_for(5, lambda: not self.baton.recoveries(), "Baton failed over")
        self.assert_no_failover()
        self.assert_explained()

    def wait_error(self, number: int) -> None:
        def all_have_it():
            return all(node.replica_status().io_errno == number for node in self.sb.nodes[1:])
        self.wait(all_have_it, 10, f"the replicas show {number}")
