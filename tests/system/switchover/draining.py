# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drains on real servers, through the verbs."""

import json

from harness.restarter import Restarter
from sandbox.flavours import flavour

from .. import servers
from ..raft.electing import Grouped
from ..setup.verbs import LIMIT, WithVerbs
from .enforcing import acknowledges


class Draining(WithVerbs):
    def test_a_drained_master_is_restarted_and_acknowledges_only_after_its_undrain(self):
        old = self.sb.master
        self.assertIn("safe to switch off", self.verb(0, "drain", old.address, "--reason", "kernel", "--yes"))
        self.assertFalse(servers.writeable(old) or acknowledges(old))
        self.assertRegex(self.verb(0, "report", "shop"), rf"## Open drains\n\n +Drain of {old.address} by .*kernel.*it was reported safe")
        old.fault("stop")
        self.await_output("drained", "status", "shop")
        self.verb(0, "status", "shop")
        old.fault("start")
        self.wait(lambda: not acknowledges(old), 30, "it has stopped acknowledging again")
        old.sql(f"START {self.kind.replica_word}")
        self.verb(0, "undrain", old.address, "--yes")
        master = self.settled()
        self.await_set(master.name, *(node.name for node in self.sb.nodes if node is not master))
        self.assertIsNot(master, old)

    def test_a_replica_that_was_off_follows_the_new_master_while_the_old_one_is_off(self):
        old, new, late = self.sb.nodes
        self.verb(0, "drain", late.address, "--yes")
        late.fault("stop")
        self.verb(0, "drain", old.address, "--yes", "--allow-unprotected")
        old.fault("stop")
        new.sql("CREATE DATABASE meanwhile")
        for node in (late, old):
            node.fault("start")
            node.sql(f"START {self.kind.replica_word}")
            self.verb(0, "undrain", node.address, "--yes")
            self.assertTrue(node.sql("SHOW DATABASES LIKE 'meanwhile'"))
        self.await_set("n2", "n1", "n3")
        self.assertEqual(len(self.baton.recoveries()), 1)

    def test_a_maintenance_ends_after_its_duration(self):
        replica = self.sb.nodes[1].address
        self.assertIn("soon", self.verb(1, "begin-maintenance", replica, "--reason", "disk", "--duration", "soon"))
        self.verb(0, "begin-maintenance", replica, "--reason", "disk", "--duration", "1s")
        self.wait(lambda: replica not in self.verb(0, "in-maintenance", replica), LIMIT, "the lock has not expired")

    def test_commands_doctor_and_report_take_their_subject_as_a_word(self):
        replica = self.sb.nodes[1].address
        self.verb(0, "begin-downtime", replica, "--owner", "anna", "--reason", "disk", "--duration", "1h")
        self.await_output("downtimed", "topology", "shop")
        self.verb(0, "end-downtime", replica)
        self.assertIn(replica, self.verb(None, "doctor", "shop"))
        self.assertIn(replica, self.verb(0, "report", "shop"))
        self.assertIn("no cluster 'blog'", self.verb(3, "doctor", "blog"))


class TwoServers(WithVerbs):
    nodes = 2

    def test_only_the_flag_lets_the_master_go_on_alone(self):
        old, new = self.sb.nodes
        self.assertIn("--allow-unprotected", self.verb(4, "drain", old.address, "--yes"))
        self.assertTrue(servers.writeable(old))
        self.verb(0, "drain", old.address, "--yes", "--allow-unprotected")
        self.assertEqual(self.record("n2")["phase"], "alone")
        self.assertEqual(json.loads(self.verb(0, "drains", "--json")), self.baton.get("v2/drains"))
        old.fault("stop")
        new.sql("CREATE DATABASE alone")
        old.fault("start")
        old.sql(f"START {self.kind.replica_word}")
        self.verb(0, "undrain", old.address, "--yes")
        self.assertTrue(old.sql("SHOW DATABASES LIKE 'alone'"))
        self.await_set("n2", "n1")


class UpgradingTwoServers(WithVerbs):
    nodes, flavors = 2, ("mariadb",)

    def upgrade(self, node) -> None:
        newer = flavour("mariadb118")
        newer.fetch(lambda _: None)
        own = [*self.kind.server_argv(), "--no-defaults", *self.kind.base_options()]
        node.argv = [*newer.server_argv(), "--no-defaults", *newer.base_options(), *node.argv[len(own):]]
        node.flavor = newer.name

    def assert_upgraded(self, writer) -> None:
        self.await_set("n2", "n1")
        self.assertEqual({node.value("SELECT @@version")[:4] for node in self.sb.nodes}, {"11.8"})
        self.assertEqual(writer.lost("n2"), [])

    def test_by_a_rolling_restart(self):
        with Restarter(self.sb) as restarter, self.sb.writer(rate=50) as writer:
            restarter.between = self.upgrade
            self.baton.restart(RestartServerProcesses=[restarter.hook])
            self.await_ok()
            self.assertIn("--allow-unprotected", self.verb(1, "restart", "shop", "--yes"))
            self.verb(0, "restart", "shop", "--yes", "--allow-unprotected")
        self.assert_upgraded(writer)

    def test_by_a_drain_and_a_switchover(self):
        old, new = self.sb.nodes
        with self.sb.writer(rate=50) as writer:
            self.verb(0, "drain", new.address, "--yes", "--allow-unprotected")
            self.upgrade(new)
            self.restart_with(new)
            self.verb(0, "undrain", new.address, "--yes")
            self.assertIn("--allow-unprotected", self.verb(1, "switchover", "shop", "--yes"))
            self.verb(0, "switchover", "shop", "--yes", "--allow-unprotected")
            self.assertEqual(self.record("n2")["phase"], "alone")
            self.upgrade(old)
            old.fault("stop")
            old.fault("start")
            self.await_output("baton rejoin", "explain", "shop")
            self.verb(0, "rejoin", old.address, "--yes")
        self.assert_upgraded(writer)


class DrainingUnderRaft(Grouped):
    semi_sync, same_everywhere = False, True
    settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}

    def state(self) -> str:
        return self.baton.get("v2/drains")[0]["state"]


class UnderRaft(DrainingUnderRaft):
    def test_the_next_leader_goes_on_and_a_host_with_the_quorum_is_blocked(self):
        self.assertIn("which is no quorum", self.baton.client.raw(f"drain?host={self.sb.master.host}&plan=1")[1].decode())
        self.baton.api(f"drain?server={self.sb.master.address}")
        self.baton.kill9()
        self.follow_leader()
        self.wait(lambda: self.state() == "safe", LIMIT, "the drain is not safe")
        self.assertIsNot(self.settled(), self.sb.master)
        self.baton.api(f"undrain?server={self.sb.master.address}")
        self.wait(lambda: self.state() == "ended", LIMIT, "the drain has not ended")


class OnBatonsHosts(DrainingUnderRaft):
    """Each server has a host of its own, with one of Baton's nodes."""

    netns, sites = True, ("n1", "n2", "n3")

    def test_the_master_and_the_leader_leave_their_host(self):
        master = self.sb.master
        first = self.baton = self.group.lead_by(self.group.nodes[0])
        first.api(f"drain?host={master.host}")
        self.baton = self.group.leader(self.group.others(first), LIMIT)
        self.wait(lambda: self.state() == "safe", LIMIT, "the drain is not safe")
        self.assertIn("which is no quorum", self.baton.client.raw(f"drain?host={self.sb.nodes[2].host}&plan=1")[1].decode())
        self.assertIsNot(self.settled(), master)
        first.kill9()
        self.baton.api(f"undrain?host={master.host}")
        self.wait(lambda: "is not back yet" in self.baton.get("v2/drains")[0]["text"], LIMIT, "it does not wait for the node")
        first.start()
        self.wait(lambda: self.state() == "ended", LIMIT, "the drain has not ended")
