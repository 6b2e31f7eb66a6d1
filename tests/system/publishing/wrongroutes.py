# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton names the proxies and stores that do not lead to the master."""

import os
import re
import signal

from harness import ways
from harness.finder import connect
from harness.proxies import HaProxyHolding, HaProxyReading
from harness.proxysql import READERS
from harness.proxysqlstandin import any_proxysql
from harness.ways import ALIAS

from ..stage import OPTIONS
from ..switchover.restarting import WithJobs
from ..switchover.switching import AUTO
from .finding import LIMIT, Published, published


class WrongRoutes(WithJobs, Published):
    nodes, needs = 3, ("haproxy",)

    def make_ways(self) -> list:
        self.haproxy, self.proxysql = HaProxyHolding(self.sb.folder), any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.haproxy, self.proxysql, *ways.stores(self.sb.folder, OPTIONS.missing)]

    def routes(self) -> list[str]:
        return [check["consequence"] for check in self.doctor_checks() if check["rule"] == "route"]

    def names_all(self, text: str) -> bool:
        return all(f"through {way.name.split()[0]} at".lower() in text.lower() for way in self.ways)

    def test_those_that_are_down_or_refuse_the_login_are_named_and_block_nothing(self):
        self.begin_published()
        self.baton.wait_stored()
        self.assertEqual(self.routes(), [])
        for way in (self.haproxy, *self.stores):
            way.kill9()
        self.baton.restart(ProxySQLAdminPassword="wrong")
        for command in ("explain", "readiness"):
            self.wait(lambda word=command: self.names_all(self.said(None, word, "-alias", ALIAS).stdout), LIMIT, f"{command} omits one")
            self.assertTrue(self.names_all(self.client(0, command, "-alias", ALIAS)), command)
        self.assertTrue(self.names_all(str(self.routes())))
        self.assertIn("check ProxySQLAdminUser", str(self.routes()))
        self.sb.fault("n1", "kill9")
        self.successor_of(self.sb.master)

    def test_doctor_names_those_that_lead_to_another_server(self):
        self.begin_published()
        self.baton.stop()
        other = self.sb.node("n2")
        self.haproxy.tell(f"set server shop/master addr {other.host} port {other.port}")
        self.proxysql.sql("DELETE FROM mysql_servers")
        self.proxysql.load([(10, other.host, other.port)])
        for store in self.stores:
            store.put(store.prefix + ALIAS, other.address)
        self.assertEqual(str(self.routes()).count(f"it leads to {other.address} instead of {self.sb.master.address}"), len(self.ways))
        self.baton.start()
        self.await_published(self.sb.master)

    def test_a_hold_that_fails_is_reported_or_rolls_back(self):
        order = (AUTO, "-alias", ALIAS, "-d", self.address("n2"))
        self.begin_published()
        self.proxysql.hang()
        for action, code, master in (("rollback", 1, "n1"), ("kill", 0, "n2")):
            self.baton.restart(HoldTrafficTimeoutAction=action)
            self.wait(lambda: "hold-traffic" in str(self.move(AUTO, "n1", "n2", "?plan=1")), LIMIT, "the plan does not hold traffic")
            self.assertIn(f"ProxySQL at {self.proxysql.address} does not hold traffic", self.client(code, *order))
            self.assertEqual(self.settled().name, master)
        self.proxysql.resume()


class RoutesInTrouble(Published):
    nodes, needs, timeouts = 3, ("haproxy",), "tuned"

    def make_ways(self) -> list:
        self.haproxy = HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes])
        self.proxysql = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.haproxy, self.proxysql]

    def test_a_command_publishes_its_promotion_without_the_service(self):
        self.proxysql.load([(READERS, node.host, node.port) for node in self.sb.nodes])
        self.begin_published()
        for name in ("n2", "n3"):
            self.command("tag", "-i", self.address(name), "-tag", "baton-drained")
        self.wait(lambda: self.haproxy.readers() == {self.address("n1")}, LIMIT, "the master is not the reader")
        self.baton.stop()
        self.sb.fault("n1", "kill9")
        self.command("recover", "-i", self.address("n1"), "-d", self.address("n2"))
        self.assertEqual({*map(published, self.ways), *self.haproxy.readers()}, {self.address("n2")})
        self.assertNotIn(self.address("n1"), self.proxysql.rows(hostgroup=READERS))
        self.command(AUTO, "-i", self.address("n2"), "-d", self.address("n3"))
        self.assertEqual(set(map(published, self.ways)), {self.address("n3")})
        self.baton.start()

    def test_an_old_process_that_hangs_does_not_use_up_the_master_socket(self):
        self.begin_published()
        self.enterContext(connect(self.haproxy.address, LIMIT))
        worker = int(re.search(r"\nPid: (\d+)", self.haproxy.tell("show info"))[1])
        self.haproxy.reload()
        os.kill(worker, signal.SIGSTOP)
        self.trouble_with(self.haproxy, f"old process {worker}")
        self.holds_for(35, lambda: str(worker) in str(self.troubles()), "Baton no longer reaches the proxy")
        self.sb.fault("n1", "kill9")
        self.await_published(self.successor_of(self.sb.master))

    def test_a_mistyped_alias_is_named(self):
        self.begin(HAProxyWriterServers={"shpo": "shop/master"}, HAProxyReaderBackends=None, ProxySQLWriterHostgroups={"shpo": "10"})
        self.name_cluster()
        self.wait(lambda: "unknown cluster shpo" in self.command("explain", "-alias", ALIAS), LIMIT, "explain does not name it")
        self.assertIn("unknown cluster shpo", self.doctor()["route"]["consequence"])
