# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""ProxySQL as it is usually set up: its monitor moves servers by their read_only, and tables have AUTO_INCREMENT columns."""

from harness.clients import Clients
from harness.proxysql import READERS, WRITERS
from harness.proxysqlstandin import any_proxysql
from harness.restarter import Restarter
from harness.ways import ALIAS

from .. import servers
from ..stage import OPTIONS
from ..switchover.restarting import WithJobs
from ..switchover.switching import AUTO
from .finding import LIMIT, Published

DELAY = "mysql-auto_increment_delay_multiplex"


class Monitored(WithJobs, Published):
    nodes, timeouts, hides_writable_start = 3, "tuned", False

    def make_ways(self) -> list:
        self.proxy = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.proxy]

    def begin_published(self, **overrides) -> None:
        self.proxy.load([(READERS, node.host, node.port) for node in self.sb.nodes] + [(WRITERS, self.sb.master.host, self.sb.master.port)])
        self.proxy.start_monitor()
        super().begin_published(**overrides)
        self.wait(lambda: "hold-traffic" in str(self.move(AUTO, "n1", "n2", "?plan=1")), LIMIT, "the plan does not hold traffic")

    def test_switchovers_and_a_rolling_restart_fail_no_statement(self):
        restarter = self.enterContext(Restarter(self.sb))
        self.sb.master.argv.append("--read-only=1")
        self.sb.master.sql("SET GLOBAL read_only = 0")  # or Baton would know that it has started writable
        self.begin_published(RestartServerProcesses=[restarter.hook])
        master = self.sb.master
        with Clients(self.proxy, pause=0.05) as clients:
            for _ in range(4):
                master = self.switch(master)
                clients.await_writes()
            self.client(0, "rolling-restart", "-alias", ALIAS)
            clients.await_writes()
        master = self.settled()
        self.assertEqual((clients.errors, clients.lost(master), len(restarter.restarted)), ([], set(), 3))
        self.await_published(master)
        self.await_delivered()
        replicas = {node.address for node in self.sb.nodes} - {master.address}
        self.wait(lambda: replicas <= set(self.proxy.rows(hostgroup=READERS)), LIMIT, "a replica is no reader")

    def test_an_old_master_that_starts_writable_is_critical_and_gets_no_writes(self):
        self.begin_published()
        self.assertEqual(self.doctor()["read-only-restart"]["severity"], "critical")
        old = self.sb.master
        old.fault("kill9")
        master = self.successor_of(old)
        self.await_published(master)
        self.baton.suspend()
        old.fault("start")
        self.assertTrue(servers.writeable(old))
        with Clients(self.proxy) as clients:
            clients.await_writes(200)
        self.baton.resume()
        self.assertEqual((clients.errors, clients.lost(master), self.proxy.rows()), ([], set(), [master.address]))
        self.wait(lambda: not servers.writeable(old), LIMIT, "the old master is not made read-only")

    def test_sessions_that_insert_ids_are_named_before_and_after_they_are_killed(self):
        self.sb.master.sql("CREATE TABLE test_baton.numbered (id BIGINT AUTO_INCREMENT PRIMARY KEY, at BIGINT)")
        self.begin_published()
        self.assertIn("mysql-query_retries_on_failure", self.doctor()["proxy-retries"]["remedy"])
        self.assertIn(DELAY, self.doctor()["proxy-drain"]["consequence"])
        order = (AUTO, "-alias", ALIAS, "-d", self.address("n2"))
        self.assertIn(DELAY, self.client(0, *order, "-dry-run"))
        with Clients(self.proxy, table="numbered") as clients:
            self.assertIn("Sessions were killed", self.client(0, *order))
            self.wait(lambda: clients.errors, LIMIT, "no session is ended")
            clients.await_writes()
        self.assertEqual(clients.lost(self.sb.node("n2")), set())

        self.proxy.set_variable(DELAY, "0")
        self.assertNotIn("proxy-drain", self.doctor())
        with Clients(self.proxy, table="numbered") as clients:
            self.switch(self.sb.node("n2"))
            clients.await_writes()
        self.assertEqual(clients.errors, [])
