# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What only looks bad is looked at more closely, and that this is told."""

from .. import servers
from ..stage import Scenario


class Suspecting(Scenario):
    nodes, shape = 3, "chain"
    settings = {"AuditToBackendDB": True}

    def codes_of(self, server: str) -> list[str]:
        return [one["analysis"]["Analysis"] for one in self.findings_of(server)]

    def restarts(self) -> list[tuple]:
        return self.store("SELECT hostname, port, message FROM audit "
                          "WHERE audit_type = 'emergently-restart-replication-topology-instance'")

    def test_a_hung_intermediate_master_is_suspected_tested_and_found_dead(self):
        middle, leaf = self.sb.node("n2"), self.sb.node("n3")
        self.sb.fault("n2", "hang")
        self.wait(lambda: servers.follows(leaf, self.sb.master), 20, "its replica goes on below the master")
        self.assertTrue(any(code.startswith("DeadIntermediateMasterWithSingleReplica") for code in self.codes_of("n2")), self.codes_of("n2"))
        self.assertIn("UnreachableIntermediateMaster", self.codes_of("n2"), "it was not suspected first")
        self.assertIn(f"{middle.address} does not respond: asking it and its replica again", self.baton.log_text())
        self.wait(self.restarts, 5, "the restart is audited")
        (host, port, message), = self.restarts()
        self.assertEqual(f"{host}:{port}", leaf.address)
        self.assertEqual(message, f"its IO thread, to see whether it can connect to {middle.address} again: restarted")

        self.sb.fault("n2", "resume")
        self.wait(lambda: servers.follows(middle, self.sb.master), 20, "it replicates again")
        self.wait(lambda: self.baton.finding("n2") is None, 20, "it is well again")
        self.assertEqual(len(self.restarts()), 1)
        self.assertEqual([one["SuccessorKey"]["Port"] for one in self.baton.recoveries()], [self.sb.master.port])
