# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""All hosts are 200 ms apart. Needs network namespaces."""

import contextlib
import subprocess

from harness import wire
from harness.clients import Clients
from harness.proxies import HaProxyPrinted
from harness.ways import ALIAS
from sandbox.distance import apart

from .. import servers
from ..failover import policies
from ..stage import OPTIONS
from .finding import Published
from .proxyfaults import keys_in, needs_root

LIMIT = 120


class Distant(Published):
    unsteady = False
    nodes, netns, needs, options = 3, True, ("haproxy",), policies.RECOMMENDED
    flavors, settings = policies.Managed.flavors, policies.Managed.settings

    def make_ways(self) -> list:
        self.enterContext(apart(self.sb, 200, self.unsteady))
        self.enterContext(wire.entered(self.sb.network.namespace("ctl")))
        return []

    def setUp(self) -> None:
        super().setUp()
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.begin()
        self.name_cluster()
        self.await_protection()

    def await_protection(self) -> None:
        def is_protected(one: dict) -> bool:
            return one["ready"] and one["protection"]["state"] == "protected" and len(one["protection"]["acknowledgers"]) == 2
        self.wait(lambda: [is_protected(one) for one in self.baton.get("v2/readiness")] == [True], LIMIT, "the cluster is not protected")

    def clients_of_printed_proxy(self) -> Clients:
        self.baton.wait_stored()
        text = subprocess.check_output([OPTIONS.baton, "proxy", "haproxy", ALIAS, "-config", self.baton.config], text=True, timeout=LIMIT)
        proxy = self.enterContext(contextlib.closing(HaProxyPrinted(self.sb.folder, text)))
        self.ways = [proxy]
        self.start_ways()
        self.baton.restart(**keys_in(text) | {"HAProxyRuntimeSockets": proxy.settings()["HAProxyRuntimeSockets"]})
        self.await_published(self.sb.master)
        self.await_protection()
        self.assertNotIn("Detected", self.baton.log_text())
        return self.enterContext(Clients(proxy))

    def fail_over(self, old: str, fault: str, clients: Clients) -> None:
        known, logged = len(self.baton.recoveries()), len(self.baton.log_text())
        self.sb.fault(old, fault)
        recovery = self.baton.wait_recovered(old, LIMIT, known)
        self.assertEqual((recovery["IsSuccessful"], recovery["LostReplicas"]), (True, []), recovery["AllErrors"])
        clients.await_writes()
        master = next(node for node in self.sb.nodes if node.host == recovery["SuccessorKey"]["Hostname"])
        self.assertEqual(clients.lost(master), set())
        self.assertNotIn("commits alone", self.baton.log_text()[logged:])


@needs_root
class FarApart(Distant):
    def test_a_switchover_fails_no_statement_and_a_failover_loses_no_row(self):
        clients = self.clients_of_printed_proxy()
        self.baton.get(f"graceful-master-takeover-auto/{self.address('n1')}/{self.address('n2')}".replace(":", "/"), timeout=LIMIT)
        clients.await_writes()
        self.assertEqual(clients.errors, [])
        self.await_protection()
        self.fail_over("n2", "kill9", clients)


@needs_root
class FarApartWithLoss(Distant):
    """The delay varies, and 1 % of the packets is lost."""

    unsteady = True

    def test_a_master_that_hangs_is_replaced(self):
        self.fail_over("n1", "hang", self.clients_of_printed_proxy())
        self.sb.fault("n1", "kill9")

    def test_an_idle_master_that_only_baton_cannot_reach_stays(self):
        self.sb.cut("n1", "ctl")
        self.wait(lambda: "IO thread test" in self.baton.log_text(), LIMIT, "no replica is asked to connect again")
        self.holds_for(10, lambda: not self.baton.recoveries(), "a replica's slow handshake is taken for the master's death")
        self.sb.mend("n1", "ctl")
        self.await_protection()
        self.assertEqual([servers.writeable(node) for node in self.sb.nodes], [True, False, False])
