# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raft nodes, each at the site of a server, while the network between the sites fails."""

import json
import pathlib

from harness import ApiError, Baton
from harness.raftgroup import stored

from .. import servers
from ..raft.electing import Grouped
from .driven import Driven


class Splitting(Driven, Grouped):
    flavor = "mariadb"
    nodes = 4
    sites = ("ctl", "n1", "n2", "n3", "n4")
    timeouts = "tuned"
    lasts = 40

    def lead_at(self, site: str) -> None:
        self.baton = self.group.lead_by(self.group.nodes[self.sites.index(site)])

    def test_a_leader_that_is_cut_off_replaces_no_master_and_acknowledges_nothing(self):
        self.lead_at("n4")
        self.inflict("cut n4")
        with self.assertRaisesRegex(ApiError, "ask again|not stored|Nothing was changed"):
            self.baton.api(f"begin-downtime/{self.url('n2')}/ops/alone/1h", timeout=30)
        former = self.follow_leader(self.group.others(self.baton))
        self.baton.api(f"tag/{self.url('n2')}/told/later")
        self.group.wait(lambda: "No raft quorum" in former.log_text(), 30, "the node that is cut off says so")
        self.lasting.close()
        self.baton = self.group.whole(60)
        self.group.assert_alike()
        self.assertEqual(stored(former, "SELECT tag_value FROM database_instance_tags"), [("later",)])
        self.assertEqual(stored(former, "SELECT reason FROM database_instance_downtime"), [])
        self.assert_no_failover()

    def test_the_majority_replaces_a_master_that_is_cut_off_with_the_leader(self):
        self.lead_at("n1")
        with self.cluster.writer(rate=50) as writer, self.fault("cut n1") as cut:
            former = self.follow_leader(self.group.others(self.baton))
            writer.await_ack(cut.began, 60, other_than="n1")
        self.baton = self.group.whole(60)
        self.assertNotIn("Recovering ", former.log_text())


class CutOffSite(Driven, Grouped):
    """Three sites, each with a server and a node. Without semi-sync, only FenceMasterOnIsolation stops a master that is cut off."""

    flavor = "mariadb"
    semi_sync = False
    sites = ("n1", "n2", "n3")
    settings = {"FenceMasterOnIsolation": True, "SilentMasterWaitMilliseconds": 0}  # only the fence delays a failover
    timeouts = "tuned"
    lasts = 50

    def test_the_minority_closes_its_master_before_the_majority_promotes(self):
        alone = self.baton = self.group.lead_by(self.group.nodes[0])
        with self.cluster.writer(rate=50, nodes=["n1"], home="n1") as local, self.cluster.writer(rate=50) as others:
            cut = self.inflict("cut n1")
            self.follow_leader(self.group.others(alone))
            self.wait_finding("n1", lambda one: "FenceMasterOnIsolation" in one["evidence"]["gate"]["why"], "the majority waits", 40)
            promoted = others.await_ack(cut, 60, other_than="n1")
            self.group.wait(lambda: not servers.writeable(self.sb.node("n1")), 30, "the minority closes its master")
            self.assert_in_time(local.acks()[-1].at - cut, promoted.at - cut, "closing the old master")
        self.assertIn(f"{self.sb.master.address} is made read-only", alone.log_text())
        self.lasting.close()
        self.baton = self.group.whole(60)
        self.group.wait(lambda: not closed_by(alone), 60, "the node forgets the master that was replaced")
        self.assertFalse(servers.writeable(self.sb.node("n1")))

    def test_a_master_that_was_not_replaced_takes_writes_again_when_the_nodes_meet(self):
        alone, master = self.group.nodes[0], self.sb.master
        master.sql("CREATE EVENT test_baton.daily ON SCHEDULE EVERY 1 DAY STARTS NOW() + INTERVAL 1 DAY DO SET @a = 1")
        self.inflict("kill b2+b3")
        self.group.wait(lambda: "No raft quorum" in alone.log_text(), 30, "the node notices that it is alone")
        with self.fault("cut n1/n3"):
            self.group.wait(lambda: closed_by(alone), 40, "the master is closed")
            self.assertFalse(servers.writeable(master))
            self.inflict("kill b1")
        self.lasting.close()
        self.baton = self.group.whole()
        self.group.wait(lambda: servers.writeable(master) and not closed_by(alone), 60, "the master accepts writes again")
        self.wait(lambda: master.value("SELECT STATUS FROM information_schema.EVENTS") == "ENABLED", 30, "its event is on again")
        self.assertEqual(self.successes(), [])

    def test_a_short_cut_replaces_no_master_and_a_death_is_not_waited_for_while_all_nodes_answer(self):
        self.baton = self.group.lead_by(self.group.nodes[1])
        with self.fault("cut n1") as cut:
            self.wait_finding("n1", lambda one: "FenceMasterOnIsolation" in one["evidence"]["gate"]["why"], "the majority waits", 40)
        self.assert_in_time(cut.ended - cut.began, 6, "the cut")

        def is_prompt() -> bool:
            return [(one["ready"], "a raft node" in one["text"]) for one in self.baton.get("v2/readiness")] == [(True, False)]
        self.wait(lambda: not is_prompt(), 30, "readiness counts the wait")
        self.wait(lambda: is_prompt() and servers.writeable(self.sb.master) and not self.baton.finding("n1"), 60, "all is as before")
        self.assert_no_failover()
        with self.cluster.writer(rate=50) as writer:
            killed = self.inflict("down n1")
            self.assert_in_time(writer.await_ack(killed, 60, other_than="n1").at - killed, 7, "the failover")


class CutOffFollower(Driven, Grouped):
    flavor = "mariadb"
    semi_sync = False
    sites = ("ctl", "ctl", "n3")
    settings = {"FenceMasterOnIsolation": True}
    lasts = 30

    def test_the_leader_reopens_a_master_that_a_follower_without_raft_peers_has_closed(self):
        self.baton = self.group.lead_by(self.group.nodes[0])
        self.inflict("cut ctl/n3")
        self.inflict("down n2")
        self.wait(lambda: f"{self.sb.master.address} accepts writes again" in self.baton.log_text(), 60, "the master stays read-only")
        self.holds_for(5, lambda: servers.writeable(self.sb.master), "it is made read-only again")


def closed_by(node: Baton) -> list[dict]:
    """The masters that the node has made read-only, and that have not been dealt with since."""
    file = pathlib.Path(node.settings["RaftDataDir"], "baton-closed-masters.json")
    return json.loads(file.read_text(encoding="utf-8"))["masters"] if file.exists() else []
