# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The durability policies while the network fails. Needs network namespaces."""

import os
import unittest

from sandbox.writer import now

from .. import servers
from ..failover import policies

needs_root = unittest.skipIf(os.getuid() != 0, "network namespaces need root")


class Partitioned(policies.Managed):
    netns, nodes = True, 4

    def split(self, side: tuple[str, ...], how: str = "cut") -> float:
        """Cuts, or mends, the network between these servers and all others, including Baton."""
        for inside in side:
            for outside in ["ctl", *(node.name for node in self.sb.nodes if node.name not in side)]:
                getattr(self.sb, how)(inside, outside)
        return now()


@needs_root
class Lossless(Partitioned):
    def test_a_master_that_is_cut_off_with_a_replica_is_not_replaced(self):
        with self.sb.writer(rate=50, nodes=["n1"], home="n1") as inside:
            self.split(("n1", "n2"))
            self.await_refusal(self.sb.node("n2").address, "risk of a second master")
            inside.await_ack(now(), 10)
            self.assertEqual([servers.writeable(node) for node in self.sb.nodes], [True, False, False, False])
            self.split(("n1", "n2"), "mend")
            self.assert_has_all(inside, self.settled(60))

    def test_a_master_that_is_cut_off_alone_commits_nothing_more(self):
        with self.sb.writer(rate=50, nodes=["n1"], home="n1") as inside, self.sb.writer(rate=50) as outside:
            ack = outside.await_ack(self.split(("n1",)), 40, other_than="n1")
            master = next(node for node in self.sb.nodes if node.address == ack.node)
            self.split(("n1",), "mend")
            self.wait(lambda: not servers.writeable(self.sb.master), 30, "the old master is made read-only")
        self.assert_has_all(inside, master)
        self.assert_has_all(outside, master)

    def test_a_replica_that_returns_to_a_replaced_master_stops_acknowledging(self):
        with self.sb.writer(rate=50, nodes=["n1"], home="n1") as inside, self.sb.writer(rate=50) as outside:
            self.sb.fault("n4", "kill9")
            self.await_set("n1", "n2", "n3")
            for name in ("ctl", "n2", "n3"):
                self.sb.cut("n1", name)
            outside.await_ack(now(), 40, other_than="n1")
            self.baton.wait_recovered("n1")
            self.sb.fault("n4", "start")
            late = self.sb.node("n4")
            # Baton moves it instead if it sees the replica before that has received anything.
            self.wait(lambda: "so its IO thread is stopped" in self.baton.log_text() or servers.source_of(late) != self.sb.master.address,
                      30, "Baton takes n4 away from n1")
            stopped = now()
            self.holds_for(3, lambda: not inside.first_ack_after(stopped + 0.5), "the old master completes commits")
            for name in ("n1", "n4"):
                self.sb.fault(name, "kill9")

    def test_a_replica_that_only_baton_cannot_reach_stays_and_one_that_is_gone_leaves(self):
        with self.sb.writer(rate=50) as writer:
            self.sb.cut("n3", "ctl")
            self.sb.fault("n4", "isolate")
            self.await_set("n1", "n2", "n3")
            self.holds_for(8, lambda: len(self.record("n1")["replicas"]) == 2, "a replica that acknowledges has left the record")
            self.sb.mend("n3", "ctl")
            self.wait(lambda: self.baton.instance("n3")["IsLastCheckValid"], 30, "Baton reaches n3 again")
            self.replaced(writer, "n1")
            self.sb.fault("n4", "heal")
            self.settled(90)


@needs_root
class AcrossDataCenters(Partitioned):
    """n1 and n2 are in the east; n3, n4 and Baton are in the west."""

    settings = policies.Managed.settings | {"DurabilityAcrossDataCenters": True,
                                            "DetectDataCenterQuery": "SELECT IF(@@report_host REGEXP '[12]$', 'east', 'west')"}
    first_set = ("n3", "n4")

    def test_a_replica_that_restarts_in_the_lost_site_does_not_acknowledge(self):
        with self.sb.writer(rate=100, nodes=["n1"], home="n1") as east, self.sb.writer(rate=50) as west:
            ack = west.await_ack(self.split(("n1", "n2")), 40, other_than="n1")
            # As doctor advises across data centres.
            self.sb.node("n2").argv += ["--loose-rpl-semi-sync-slave-enabled=0", "--loose-rpl-semi-sync-replica-enabled=0"]
            for fault in ("kill9", "start"):
                self.sb.fault("n2", fault)
            self.wait(lambda: self.sb.node("n2").replica_status().io == "Yes", 30, "n2 connects to n1")
            self.holds_for(3, lambda: not east.first_ack_after(ack.at), "the old master completes commits")
            for name in ("n1", "n2"):
                self.sb.fault(name, "kill9")
        self.assert_has_all(east, next(node for node in self.sb.nodes if node.address == ack.node))

    def test_the_other_site_takes_over_with_every_row(self):
        with self.sb.writer(rate=100, nodes=["n1"], home="n1") as east, self.sb.writer(rate=50) as west:
            ack = west.await_ack(self.split(("n1", "n2")), 40, other_than="n1")
            for name in ("n1", "n2"):
                self.sb.fault(name, "kill9")
        master = next(node for node in self.sb.nodes if node.address == ack.node)
        self.assert_has_all(east, master)
        self.await_set(master.name, "n3" if master.name == "n4" else "n4")

    def test_a_local_replica_acknowledges_only_while_no_remote_one_can(self):
        with self.sb.writer(rate=50) as writer:
            for name in ("n3", "n4"):
                self.sb.fault(name, "isolate")
            self.await_set("n1", "n2")
            writer.await_ack(now(), 10)
            for name in ("n3", "n4"):
                self.sb.fault(name, "heal")
            self.await_set("n1", "n3", "n4", seconds=60)
