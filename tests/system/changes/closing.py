# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that take no writes: all of a fenced cluster, and former masters beside their successor."""

from .. import servers
from ..switchover.switching import AUTO, Switcher


class Fenced(Switcher):
    nodes, same_everywhere = 3, True

    def test_a_fenced_cluster_stays_so_until_somebody_ends_it(self):
        master = self.sb.master
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 5)
            self.assertIn("would take over from", self.command("readiness", "-i", self.address("n1")))
            self.wait(lambda: any(one["ready"] for one in self.baton.get(f"v2/readiness/{self.address('n2')}")), 10, "the service says so, too")
            self.command("fence", "-i", self.address("n2"))
            self.assertIn("the cluster is fenced", self.said(1, "readiness", "-i", self.address("n1")).stdout)
            self.assertFalse(servers.writeable(master))
            self.wait(lambda: self.baton.instance("n1")["ReadOnly"], 10, "the service knows it")
            self.wait(lambda: self.store("SELECT 1 FROM database_instance_tags WHERE tag_name = 'baton-fenced'"), 5, "it is marked")
            # Its own configuration says that it is writeable.
            self.sb.fault("n1", "kill9")
            found = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "nobody takes over")
            self.assertIn("unfence", found["evidence"]["gate"]["why"])
            self.sb.fault("n1", "start")
            self.wait(lambda: not servers.writeable(master), 20, "it is read-only again")
            self.command("unfence", "-i", self.address("n1"))
            self.assertTrue(servers.writeable(master))
            self.holds_for(3, lambda: servers.writeable(master), "the service leaves it so")


class HandedOver(Switcher):
    """n1's own configuration says that it takes writes."""

    nodes = 3

    def restarted(self) -> None:
        self.sb.fault("n1", "kill9")
        self.sb.fault("n1", "start")

    def test_a_former_master_takes_no_writes_until_it_is_the_master_again(self):
        former, other = self.sb.node("n1"), self.sb.node("n3")
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.assertIn(f"switch over to it: `baton {AUTO}", self.said(1, "set-writeable", "-i", former.address).stderr)
        self.restarted()
        self.wait(lambda: not servers.writeable(former), 20, "it is made read-only when it is back")
        self.baton.kill9()
        self.restarted()
        self.assertTrue(servers.writeable(former))
        self.baton.start()
        self.wait(lambda: not servers.writeable(former), 20, "the next process knows of it")
        # A replica that never was the master may be meant to take writes.
        self.command("set-writeable", "-i", other.address)
        self.wait_finding("n3", lambda one: one["codes"] == "WriteableReplica", "it is reported")
        self.assertTrue(servers.writeable(other))
        self.command("set-read-only", "-i", other.address)
        self.wait(lambda: servers.one_master(self.sb.nodes) is self.sb.node("n2"), 20, "everybody follows")
        self.move(AUTO, "n2", "n1")
        self.assert_master("n1")
        self.holds_for(3, lambda: servers.writeable(former), "it is left the master")
        self.ends_otherwise = "the master was made read-only by hand"
        self.command("set-read-only", "-i", former.address)
        ends = f"No server is writable: {former.address} is read-only; baton set-writeable {former.address} ends that."
        self.wait_printed(ends, "explain", "-i", former.address)
