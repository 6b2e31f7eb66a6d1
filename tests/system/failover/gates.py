# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What keeps Baton from recovering a master that is dead indeed, and that it says what did."""

import json
import time

from sandbox.flavours.base import IS_READ_ONLY

from .killing import Failover


class Gated(Failover):
    nodes = 3

    def closed(self, gate: str, *words: str, seconds: float = 15) -> dict:
        """Waits until that gate is named for a dead n1, for long enough; nothing may have been done."""
        found = self.wait_finding("n1", lambda one: one["analysis"]["Analysis"] == "DeadMaster"
                                  and one["evidence"]["gate"]["gate"] == gate, f"gate {gate}", seconds)
        for word in words:
            self.assertIn(word, found["evidence"]["gate"]["why"])
        self.assertTrue(found["evidence"]["gate"]["remedy"], found)
        self.holds_for(1, lambda: not self.baton.recoveries(), "Baton failed over")
        self.told_alike(f"No recovery is made ({gate}): {found['evidence']['gate']['why']}",
                        listed=gate not in ("downtimed", "in-maintenance"))
        return found

    def told_alike(self, reason: str, listed: bool) -> None:
        """The API, the log and the commands give one reason; `replication-analysis` does not list servers in downtime
        or maintenance."""
        master = self.sb.node("n1").address
        why = reason.partition("): ")[2]
        self.assertIn(why, self.baton.explain("n1")["summary"])
        self.wait(lambda: f"DeadMaster on {master}: {reason}" in self.baton.log_text(), 10, "the log says so")
        self.wait_printed(why, "explain", "-i", master)
        wanted = f"{master} (cluster {master}): DeadMaster"
        self.wait(lambda: any(line.startswith(wanted) for line in self.command("replication-analysis").splitlines()) == listed,
                  10, "the command replication-analysis says so")


class Gates(Gated):
    def test_a_master_in_downtime_is_left_alone_until_the_downtime_ends(self):
        host, port = self.sb.master.address.rsplit(":", 1)
        self.store("INSERT INTO database_instance_downtime (hostname, port, downtime_active, begin_timestamp, "
                   "end_timestamp, owner, reason) VALUES (?, ?, 1, datetime('now'), datetime('now', '1 hour'), 'anna', "
                   "'disk is being replaced')", host, int(port))
        self.wait(lambda: self.baton.instance("n1")["IsDowntimed"], 10, "the downtime is read")
        self.sb.fault("n1", "kill9")
        self.closed("downtimed", self.sb.master.address)
        self.store("DELETE FROM database_instance_downtime")
        self.baton.wait_recovered("n1")
        self.settled()

    def test_gotcha_a_master_that_dies_in_maintenance_is_found_and_left_to_whoever_works_on_it(self):
        master = self.sb.master.address
        path = master.replace(":", "/")
        self.baton.api(f"begin-maintenance/{path}/anna/moving-replicas", "POST")
        self.sb.fault("n1", "kill9")
        found = self.closed("in-maintenance", master)
        self.assertTrue(found["skippableDueToMaintenance"])
        entries = self.baton.api("replication-analysis")
        self.assertEqual([one["Analysis"] for one in entries if one.get("SkippableDueToMaintenance")], ["DeadMaster"])
        self.wait(lambda: self.store("SELECT 1 FROM topology_failure_detection WHERE analysis = 'DeadMaster'"), 5, "it is recorded")
        self.baton.api(f"end-maintenance/{path}", "POST")
        self.baton.wait_recovered("n1")
        self.settled()

    def test_when_recoveries_are_disabled_globally_nothing_happens_until_they_are_enabled(self):
        self.store("INSERT INTO global_recovery_disable (disable_recovery) VALUES (1)")
        self.wait(lambda: self.told_disabled(), 10, "the switch is read")
        self.sb.fault("n1", "kill9")
        self.closed("globally-disabled")
        self.store("DELETE FROM global_recovery_disable")
        self.baton.wait_recovered("n1")
        self.settled()

    def told_disabled(self) -> bool:
        """Whether the feed's last word about this node says that recoveries are disabled."""
        with self.baton.feed() as feed:
            first = feed.wait(lambda message: "node" in message, 5)
            return bool(first) and first[1]["node"]["recoveriesDisabled"]


class Filters(Gated):
    settings = {"RecoverMasterClusterFilters": ["alias=elsewhere"]}
    ends_otherwise = "the dead master is not replaced"

    def test_a_cluster_that_no_filter_names_is_left_alone(self):
        self.sb.fault("n1", "kill9")
        self.closed("filtered-out", "RecoverMasterClusterFilters", self.sb.master.address)


class Shadow(Failover):
    nodes = 3
    begins = False
    ends_otherwise = "the dead master is not replaced"

    def test_in_shadow_mode_the_plan_is_recorded_and_nothing_is_changed(self):
        self.baton.start(arguments=["--noop"])
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", 3)
        self.sb.fault("n1", "kill9")
        self.wait(lambda: self.store("SELECT 1 FROM baton_plan WHERE state = 'shadow'"), 15, "the plan is recorded")
        found = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "shadow-mode", "shadow mode")
        self.assertIn("--noop", found["evidence"]["gate"]["why"])
        self.assertEqual(self.baton.recoveries(), [])
        for node in self.sb.nodes[1:]:
            self.assertEqual(int(node.value(f"SELECT {IS_READ_ONLY}")), 1)


class Held(Failover):
    """A command that changes a replica beside the service dies in the middle of it, and then the master dies."""

    same_everywhere = True

    def test_what_a_dead_process_holds_keeps_a_failover_waiting_for_seconds_only(self):
        replica = self.sb.node("n3")
        plan = {"version": 1, "kind": "move", "clusterName": self.sb.master.address, "summary": "move n3 below n2",
                "stages": [{"steps": [{"id": 1, "kind": "stop-replication", "onFailure": "abort",
                                       "target": {"host": replica.host, "port": replica.port}}]}]}
        now = int(time.time() * 1e6)
        self.store("INSERT INTO baton_plan_owner VALUES ('by-hand', 'laptop', 'token', 0, ?)", now)
        self.store("INSERT INTO database_instance_maintenance (hostname, port, maintenance_active, begin_timestamp, end_timestamp, "
                   "owner, reason) VALUES (?, ?, 1, datetime('now'), datetime('now', '+1 day'), 'laptop', 'move n3 below n2')",
                   replica.host, replica.port)
        self.store("INSERT INTO baton_plan_server SELECT database_instance_maintenance_id, 'by-hand' FROM database_instance_maintenance")
        # This row comes last, because the service takes the plan up at once.
        self.store("INSERT INTO baton_plan (recovery_uid, revision, version, kind, hash, json, state, created_at) "
                   "VALUES ('by-hand', 1, 1, 'move', '', ?, 'open', ?)", json.dumps(plan), now)
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.wait(lambda: "is being changed by laptop since" in self.baton.log_text(), 10, "it is said who is in the way")
            self.failed_over(killed, writer, 25)
        self.assertEqual(self.store("SELECT state FROM baton_plan WHERE recovery_uid = 'by-hand'"), [("undone",)])
        self.assertEqual(self.store("SELECT 1 FROM database_instance_maintenance WHERE maintenance_active = 1"), [])
