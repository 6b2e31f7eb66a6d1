# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master dies while one of its replicas cannot know of it: the testimony of the others is enough."""

from sandbox.grants import ACCOUNT

from .. import servers
from ..failover.killing import Failover


class Testifying(Failover):
    def replaced_without(self, name: str, then=lambda: None) -> dict:
        """Kills the master; all but that replica must have settled after `then`. Returns the recovery's record."""
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            ack = writer.await_ack(killed, 15, other_than="n1")
            recovery = self.wait(lambda: self.successful("n1"), 20, "no recovery of n1 was successful")
            then()
            successor = self.settled(lost=(name,))
            self.assertNotEqual(successor.name, name)
            self.assertEqual(ack.node, successor.address)
        address = self.sb.node(name).address
        told = [line for line in self.log_lines(recovery["UID"]) if line.startswith("Evidence from ") and address in line]
        self.assertEqual(len(told), 1, "it is not said what it knew")
        return recovery

    def test_a_replica_that_somebody_stopped_has_no_veto(self):
        self.sb.node("n4").sql(f"STOP {self.kind.replica_word}")
        self.wait(lambda: not self.baton.instance("n4")["ReplicationIOThreadRuning"], 15, "Baton sees that it was stopped")
        recovery = self.replaced_without("n4")
        self.assertTrue(any("not counted, because they cannot confirm it: " + self.sb.node("n4").address in line
                            for line in self.log_lines(recovery["UID"])), "it is not said who could not know")

    def test_a_replica_that_hangs_has_no_veto(self):
        self.sb.fault("n4", "hang")
        self.wait(lambda: not self.baton.instance("n4")["IsLastCheckValid"], 20, "Baton sees that it hangs")
        self.replaced_without("n4")

    def test_a_replica_that_refuses_baton_has_no_veto(self):
        refusing = self.sb.node("n4")
        with servers.crowd(refusing, 20), servers.root_session(refusing) as session:
            session("SET GLOBAL max_connections=10")
            servers.kill_connections(session, f"USER = '{ACCOUNT}'")
            self.assertEqual(servers.try_as_baton(refusing), 1040)
            self.wait(lambda: not self.baton.instance("n4")["IsLastCheckValid"], 20, "Baton sees that it is refused")
            self.replaced_without("n4", lambda: session("SET GLOBAL max_connections=151"))
