# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The durability policies while the network fails."""

from sandbox.writer import Writer, now

from .. import servers
from ..failover import policies
from .driven import Driven


class Partitioned(policies.Managed, Driven):
    nodes = 4

    def clients(self) -> tuple[Writer, Writer]:
        """One on the host of n1 that knows no other server, and an application."""
        return self.cluster.writer(rate=50, nodes=["n1"], home="n1").start(), self.cluster.writer(rate=50).start()


class Lossless(Partitioned):
    def test_a_master_that_is_cut_off_with_a_replica_is_not_replaced(self):
        inside, _ = self.clients()
        self.inflict("cut n1+n2/others")
        self.await_refusal(self.sb.node("n2").address, "risk of a second master")
        inside.await_ack(now(), 10)
        self.assertEqual(self.cluster.writable(), [self.sb.master])

    def test_a_master_that_is_cut_off_alone_commits_nothing_more(self):
        _, outside = self.clients()
        outside.await_ack(self.inflict("cut n1"), 40, other_than="n1")

    def test_a_replica_that_returns_to_a_replaced_master_stops_acknowledging(self):
        """What it has acknowledged until then is lost, so the checks do not count the rows of `inside`."""
        with self.sb.writer(rate=50, nodes=["n1"], home="n1") as inside, self.cluster.writer(rate=50) as outside:
            with self.fault("kill n4"):
                self.await_set("n1", "n2", "n3")
                self.inflict("cut n1/ctl+baton+n2+n3")
                outside.await_ack(now(), 40, other_than="n1")
                self.baton.wait_recovered("n1")
            late = self.sb.node("n4")
            # Baton moves it instead if it sees the replica before that has received anything.
            self.wait(lambda: "so its IO thread is stopped" in self.baton.log_text() or servers.source_of(late) != self.sb.master.address,
                      30, "Baton takes n4 away from n1")
            stopped = now()
            self.holds_for(3, lambda: not inside.first_ack_after(stopped + 0.5), "the old master completes commits")
            self.inflict("down n1+n4")

    def test_a_replica_that_only_baton_cannot_reach_stays_and_one_that_is_gone_leaves(self):
        writer = self.cluster.writer(rate=50).start()
        with self.fault("cut n3/baton"):
            self.inflict("cut n4")
            self.await_set("n1", "n2", "n3")
            self.holds_for(8, lambda: len(self.record("n1")["replicas"]) == 2, "a replica that acknowledges has left the record")
        self.wait(lambda: self.baton.instance("n3")["IsLastCheckValid"], 30, "Baton reaches n3 again")
        writer.await_ack(self.inflict("down n1"), 40, other_than="n1")
        self.baton.wait_recovered("n1")


class AcrossDataCenters(Partitioned):
    """n1 and n2 are in the east; n3, n4 and Baton are in the west."""

    settings = policies.Managed.settings | {"DurabilityAcrossDataCenters": True,
                                            "DetectDataCenterQuery": "SELECT IF(@@report_host REGEXP '[12]$', 'east', 'west')"}
    first_set = ("n3", "n4")

    def test_a_replica_that_restarts_in_the_lost_site_does_not_acknowledge(self):
        east, west = self.clients()
        ack = west.await_ack(self.inflict("cut east/others"), 40, other_than="n1")
        with self.fault("kill n2"):  # as doctor advises across data centres
            self.sb.node("n2").argv += ["--loose-rpl-semi-sync-slave-enabled=0", "--loose-rpl-semi-sync-replica-enabled=0"]
        self.wait(lambda: self.sb.node("n2").replica_status().io == "Yes", 30, "n2 connects to n1")
        self.holds_for(3, lambda: not east.first_ack_after(ack.at), "the old master completes commits")
        self.inflict("down east")

    def test_the_other_site_takes_over_with_every_row(self):
        _, west = self.clients()
        master = self.sb.node(west.await_ack(self.inflict("cut east/others"), 40, other_than="n1").node)
        self.inflict("down east")
        self.await_set(master.name, "n3" if master.name == "n4" else "n4")

    def test_a_local_replica_acknowledges_only_while_no_remote_one_can(self):
        writer = self.cluster.writer(rate=50).start()
        with self.fault("cut west"):
            self.await_set("n1", "n2")
            writer.await_ack(now(), 10)
        self.await_set("n1", "n3", "n4", seconds=60)
