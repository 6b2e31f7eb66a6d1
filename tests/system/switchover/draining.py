# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drains on real servers, through the verbs."""

import json

from .. import servers
from ..raft.electing import Grouped
from ..setup.verbs import LIMIT, WithVerbs


def acknowledges(node) -> bool:
    return any(row["Value"] == "ON" for row in node.sql("SHOW GLOBAL VARIABLES WHERE Variable_name IN "
                                                        "('rpl_semi_sync_slave_enabled', 'rpl_semi_sync_replica_enabled')"))


class Draining(WithVerbs):
    def test_a_drained_master_is_restarted_and_acknowledges_only_after_its_undrain(self):
        old = self.sb.master
        self.assertIn("safe to switch off", self.verb(0, "drain", old.address, "--reason", "kernel", "--yes"))
        self.assertFalse(servers.writeable(old) or acknowledges(old))
        old.fault("stop")
        self.await_output("drained", "status", "shop")
        self.verb(0, "status", "shop")
        # With --no-defaults, MySQL ignores what was persisted.
        old.argv = [word.replace("--no-defaults", "--defaults-file=/dev/null") for word in old.argv]
        old.fault("start")
        if not self.kind.name.startswith("mariadb"):
            self.assertFalse(acknowledges(old), "the persisted setting has not survived the restart")
        old.sql(f"START {self.kind.replica_word}")
        self.verb(0, "undrain", old.address, "--yes")
        master = self.settled()
        self.await_set(master.name, *(node.name for node in self.sb.nodes if node is not master))
        self.assertIsNot(master, old)
        if not self.kind.name.startswith("mariadb"):
            self.assertFalse(old.sql("SELECT 1 FROM performance_schema.persisted_variables WHERE variable_name LIKE 'rpl_semi%'"))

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


class UnderRaft(Grouped):
    semi_sync, same_everywhere = False, True
    settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}

    def state(self) -> str:
        return self.baton.get("v2/drains")[0]["state"]

    def test_the_next_leader_goes_on_and_a_host_with_the_quorum_is_blocked(self):
        self.assertIn("which is no quorum", self.baton.client.raw(f"drain?host={self.sb.master.host}&plan=1")[1].decode())
        self.baton.api(f"drain?server={self.sb.master.address}")
        self.baton.kill9()
        self.follow_leader()
        self.wait(lambda: self.state() == "safe", LIMIT, "the drain is not safe")
        self.assertIsNot(self.settled(), self.sb.master)
        self.baton.api(f"undrain?server={self.sb.master.address}")
        self.wait(lambda: self.state() == "ended", LIMIT, "the drain has not ended")
