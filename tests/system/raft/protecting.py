# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A durability policy with three raft nodes: a new leader knows what the former one has recorded."""

from sandbox.writer import now

from ..failover import policies
from . import electing


class Protecting(policies.Managed, electing.Grouped):
    def replace_leader(self, *faults: tuple[str, str]) -> None:
        self.baton.kill9()
        for name, fault in faults:
            self.sb.fault(name, fault)
        self.follow_leader().start()

    def test_a_new_leader_replaces_the_master_only_if_it_was_not_alone(self):
        with self.sb.writer(rate=50) as writer:
            for name in ("n2", "n3"):
                self.sb.fault(name, "kill9")
            self.await_phase("n1", "alone")
            writer.await_ack(now(), 10)
            self.replace_leader(("n1", "kill9"), ("n2", "start"), ("n3", "start"))
            self.await_refusal("commits alone")
            writer.await_ack(self.sb.fault("n1", "start"), 60, node="n1")
            self.await_set("n1", "n2", "n3", seconds=60)
            killed = now()
            self.replace_leader(("n1", "kill9"))
            self.assert_has_all(writer, self.sb.node(writer.await_ack(killed, 40, other_than="n1").node))
        self.group.assert_alike()
