# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A pause keeps one cluster from failing over, and the failover brake all of them, until a person says otherwise."""

import re
import subprocess

import jsonschema
from sandbox import Sandbox, process

from .. import servers
from ..publishing.notifying import SCHEMA, Notified
from ..raft.electing import Grouped
from ..stage import OPTIONS, sandbox_name
from ..switchover.switching import AUTO, Switcher


def client(baton, *arguments):
    done = subprocess.run([baton.binary, "--api", baton.settings["ListenAddress"], "-c", *arguments],
                          capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False)
    assert done.returncode == 0, done
    return done.stdout


def gate_of(baton, server):
    finding = baton.finding(server)
    return finding["evidence"]["gate"]["gate"] if finding else None


class Pausing(Switcher):
    same_everywhere = True

    def test_a_pause_follows_a_switchover_and_a_restart(self):
        client(self.baton, "pause-failover", "-i", self.address("n2"), "-o", "anna", "-r", "a&b move")
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.baton.restart()
        self.baton.wait_discovered("n2", self.nodes)
        (pause,) = self.baton.get("v2/failover-pauses")
        self.assertEqual((pause["cluster"], pause["owner"], pause["reason"], pause["end"]), (self.address("n2"), "anna", "a&b move", None))
        self.assertEqual(self.command("failover-pauses"), client(self.baton, "failover-pauses"))
        reason = "anna has paused automatic failover (a&b move)"
        self.assertIn(reason, self.said(1, "readiness").stdout)
        self.assertIn(reason, self.command("explain", "-i", self.address("n3")))
        self.wait(lambda: reason in str(self.baton.get("v2/readiness")), process.HANG_LIMIT, "the API's readiness has the pause")
        switchover = self.baton.recoveries()[0]["Id"]
        self.sb.fault("n2", "kill9")
        self.wait(lambda: gate_of(self.baton, "n2") == "paused", process.HANG_LIMIT, "the pause is the blocker")
        self.holds_for(1, lambda: self.baton.recoveries()[0]["Id"] == switchover, "Baton failed over")
        client(self.baton, "resume-failover", "-i", self.address("n3"))
        self.assertTrue(self.baton.wait_recovered("n2", known=switchover)["IsSuccessful"])
        self.settled()

    def test_a_confirmed_recovery_promotes_the_candidate_of_its_preview(self):
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        self.command("pause-failover", "-i", self.address("n2"), "-reason", "patching")
        self.sb.fault("n2", "kill9")
        self.wait(lambda: gate_of(self.baton, "n2") == "paused", process.HANG_LIMIT, "the pause is the blocker")
        preview = self.command("recover", "-i", self.address("n2"), "-dry-run")
        self.command("recover", "-i", self.address("n2"), "-confirm", re.search(r"-confirm (\w+)", preview)[1])
        self.assertIn(f"romote {self.settled().address} ", preview)

    def test_a_pause_holds_at_once_and_stays_after_a_manual_failover(self):
        self.command("pause-failover", "-i", self.address("n1"), "-reason", "patching", "-duration", "2h")
        self.sb.fault("n1", "kill9")
        self.wait_finding("n1", lambda one: one["analysis"]["Analysis"] == "DeadMaster", "it is dead")
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")
        client(self.baton, "recover", "-i", self.address("n1"))
        master = self.settled()
        self.wait(lambda: [one["cluster"] for one in self.baton.get("v2/failover-pauses") if one["end"]] == [master.address],
                  process.HANG_LIMIT, "the new master's cluster is paused")


class Braking(Notified, Grouped):
    """Three clusters below three raft nodes."""

    nodes = 2
    settings = {"FailoverBrakeMasters": 1, "FailoverBrakeWindowSeconds": 3600}

    def another_cluster(self):
        sandbox = self.enterContext(Sandbox.up(sandbox_name(), nodes=2, baton=OPTIONS.baton))
        self.baton.discover(sandbox.master.address)
        self.baton.wait_discovered(sandbox.master.address, 2)
        return sandbox

    def assert_calls_are_well(self):
        """The next leader may repeat an event, so only the schema's part of the checks applies."""
        for event in self.receiver.accepted():
            jsonschema.validate(event, SCHEMA)

    def test_the_brake_outlives_its_leader_and_is_released_by_cluster(self):
        second, third = self.another_cluster(), self.another_cluster()
        self.group.await_probing(6)
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        for sandbox in (second, third):
            sandbox.fault("n1", "kill9")
        self.told("alert.brake", status="firing", severity="critical")
        self.assertIn("The failover brake is engaged", self.baton.log_text())

        self.baton.kill9()
        self.follow_leader(self.group.others(self.baton))
        for sandbox in (second, third):
            self.wait(lambda held=sandbox: gate_of(self.baton, held.master.address) == "failover-brake", process.HANG_LIMIT, "it is held")
        self.assertEqual(len(self.baton.get("v2/failover-brake")["waiting"]), 2)
        self.assertIn(b"\nbaton_failover_brake 1", self.baton.client.raw("/metrics")[1])

        self.assertIn(f"Released: {second.master.address}", client(self.baton, "release-failover-brake", "-a", second.master.address))
        self.baton.wait_recovered(second.master.address)
        self.assertTrue(servers.writeable(second.node("n2")))
        self.holds_for(2, lambda: not servers.writeable(third.node("n2")), "a cluster that was not released failed over")

        self.assertIn("not engaged", client(self.baton, "release-failover-brake", "-a", "*"))
        self.baton.wait_recovered(third.master.address)
        self.assertTrue(servers.writeable(third.node("n2")))
        self.told("alert.brake", status="resolved")
        self.assertFalse(self.baton.get("v2/failover-brake")["engaged"])
