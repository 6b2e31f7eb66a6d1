# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The demo with three Batons that are joined by raft: their leader dies together with the master."""

from harness import Baton, RaftGroup
from harness.raftgroup import name_of
from sandbox import Sandbox, now

from .paper import Paper, span
from .show import Show


class GroupShow(Show):
    """`self.baton` is the node that leads."""

    def __init__(self, paper: Paper, sandbox: Sandbox, group: RaftGroup, fault: str) -> None:
        super().__init__(paper, sandbox, group.nodes[0], fault)
        self.group = group

    def called(self, node: Baton) -> str:
        return f"baton{self.group.nodes.index(node) + 1}"

    def discovery(self) -> None:
        paper, seed, servers = self.paper, self.sandbox.nodes[-1], len(self.sandbox.nodes)
        paper.act("Three Batons elect a leader, and discover the servers")
        began = now()
        self.baton = self.group.start()
        paper.block("\n".join(f"{self.called(node)}  {name_of(node):<17} {node.get('raft-state')}" for node in self.group.nodes))
        paper.say(f"Each has a SQLite file of its own, and no database is shared. They are one group after "
                  f"{span((now() - began) * 1000)}.")
        follower = self.group.others(self.baton)[0]
        follower.discover(seed.name)
        self.baton.wait_discovered("n1", servers)
        self.group.await_probing(servers)
        paper.say(f"{self.called(follower)} is told of {seed.name} alone, and passes that on to the leader. Now each of the three "
                  f"probes all {servers} servers itself:")
        paper.block(self.baton.topology("n1"))

    def strike(self) -> None:
        dead = self.baton
        feeds = {node: node.feed() for node in self.group.others(dead)}
        for feed in feeds.values():
            feed.wait(lambda message: message["type"] == "snapshot", 60)
        pid = dead.pid
        dead.kill9()
        super().strike()
        self.paper.at(0, self.called(dead), f"kill -9 {pid}: the leader dies with it", "red", "bold")
        self.baton = self.group.leader()
        self.paper.at((now() - self.at) * 1000, self.called(self.baton),
                      "is elected by the two that are left, and has every decision of the former leader", "green", "bold")
        self.feed = feeds.pop(self.baton)
        for feed in feeds.values():
            feed.close()
