# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A switchover holds the traffic at a real HAProxy and at ProxySQL, and always releases it."""

import concurrent.futures
import contextlib
import subprocess

from sandbox.flavours.base import IS_READ_ONLY

from harness import ApiError
from harness.clients import Clients
from harness.finder import connect
from harness.proxies import HaProxyHolding
from harness.proxysqlstandin import any_proxysql
from harness.ways import ALIAS
from sandbox.topology import WRITER

from ..raft.electing import Grouped
from ..stage import OPTIONS
from ..switchover.switching import AUTO
from .finding import LIMIT, Published, is_ended, published


class Held(Published):
    nodes, needs = 3, ("haproxy",)

    def make_ways(self) -> list:
        self.haproxy = HaProxyHolding(self.sb.folder)
        self.proxysql = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.haproxy, self.proxysql]

    def begin_published(self, **overrides) -> None:
        super().begin_published(**overrides)
        self.wait(lambda: self.kinds(self.plan()).count("hold-traffic"), LIMIT, "the plan does not hold traffic")

    def plan(self) -> dict:
        return self.move(AUTO, "n1", "n2", "?plan=1")["Details"]

    @staticmethod
    def kinds(plan: dict) -> list[str]:
        return [step["kind"] for stage in plan["stages"] for step in stage["steps"]]

    def await_held(self) -> None:
        self.wait(lambda: str(published(self.haproxy)).endswith(":1") and not published(self.proxysql), LIMIT, "traffic is not held")

    def switch_until_held(self) -> None:
        """Starts a switchover whose hook waits, in the background."""
        def ask() -> None:
            with contextlib.suppress(ApiError):
                self.move(AUTO, "n1", "n2")
        self.enterContext(concurrent.futures.ThreadPoolExecutor(1)).submit(ask)
        self.await_held()
        self.wait(lambda: self.sb.master.value(f"SELECT {IS_READ_ONLY}"), LIMIT, "the master is not made read-only")


class Holding(Held):
    def test_clients_that_never_retry_see_no_error_in_switchovers_or_in_a_veto(self):
        veto = self.sb.folder / "veto"
        self.begin_published(PreFailoverProcesses=[f"test ! -e {veto}"])
        kinds = self.kinds(self.plan())
        self.assertEqual(kinds[kinds.index("set-read-only") - 1], "hold-traffic")
        self.assertEqual(kinds[kinds.index("set-writeable") + 1], "release-traffic")
        master = self.sb.master
        with Clients(self.haproxy) as first, Clients(self.proxysql) as second:
            veto.touch()
            self.assertIn("PreFailoverProcesses", self.refused(AUTO, "n1", "n2"))
            veto.unlink()
            for _ in range(5):
                master = self.switch(master)
                first.await_writes()
                second.await_writes()
        self.assertEqual((first.errors, second.errors), ([], []))
        self.assertEqual(first.lost(master) | second.lost(master), set())


class HoldingSessions(Held):
    def test_pooled_connections_end_between_transactions_and_others_are_named(self):
        self.begin_published(HoldTrafficTimeoutAction="rollback", HoldTrafficDrainSeconds=3)
        idle, reading = (connect(self.haproxy.address, LIMIT) for _ in range(2))
        reading.cursor().execute("START TRANSACTION WITH CONSISTENT SNAPSHOT")
        client = "{}:{}".format(*reading._sock.getsockname())
        self.wait(lambda: client in str(self.plan()["warnings"]), LIMIT, "the preview does not name the pooled connection")

        self.assertRegex(self.refused(AUTO, "n1", "n2"), f"still open after 3[.0]* ?s: {client}\\. ")
        self.await_published(self.sb.master)
        self.assertTrue(is_ended(idle))
        reading.cursor().execute("COMMIT")

        with contextlib.closing(self.proxysql.session()) as pinned:
            pinned.execute("SET @pinned = 1")
            self.wait(lambda: f"may not finish in time: {WRITER}@" in str(self.plan()["warnings"]), LIMIT,
                      "the preview does not name the session")
            self.assertIn(f"{WRITER}@", self.refused(AUTO, "n1", "n2"))
            self.baton.restart(HoldTrafficTimeoutAction="kill")
            self.wait(lambda: "hold-traffic" in self.kinds(self.plan()), LIMIT, "the plan does not hold traffic")
            reading = connect(self.haproxy.address, LIMIT)
            reading.cursor().execute("START TRANSACTION WITH CONSISTENT SNAPSHOT")
            self.await_published(self.switch(self.sb.master))
        self.assertTrue(is_ended(reading))


class HoldingInTrouble(Held):
    def test_traffic_is_released_after_a_slow_hook_and_a_restart_and_a_dead_proxy_stops_nothing(self):
        self.begin_published(PreFailoverProcesses=["sleep 20"])
        self.assertIn("traffic can be held for only", self.refused(AUTO, "n1", "n2"))
        self.await_published(self.sb.master)

        self.switch_until_held()
        self.baton.kill9()
        self.baton.start(PreFailoverProcesses=[])
        self.await_published(self.sb.master)
        self.assert_master("n1")

        self.proxysql.kill9()
        self.wait(lambda: "traffic may not be held at ProxySQL" in str(self.plan()["warnings"]), LIMIT, "the preview does not warn")
        with Clients(self.haproxy) as clients:
            self.switch(self.sb.master)
            clients.await_writes()
        self.assertEqual(clients.errors, [])
        self.assertIn("traffic will not be held", self.command(AUTO, "-i", self.address("n2"), "-d", self.address("n1"), "-dry-run"))


class HoldingAsTheManualSays(Held):
    def test_a_client_waits_for_a_slot_longer_than_the_connect_timeout(self):
        self.begin_published()
        self.haproxy.tell("set maxconn server shop/master 1")
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            with connect(self.haproxy.address, LIMIT) as first:
                second = pool.submit(connect, self.haproxy.address, LIMIT)
                first.cursor().execute("SELECT SLEEP(1)")
                self.assertFalse(second.done())
            second.result().close()

    def test_a_command_releases_the_traffic_of_a_dead_baton(self):
        self.begin_published(PreFailoverProcesses=["sleep 20"])
        self.switch_until_held()
        self.wait(lambda: self.store("SELECT 1 FROM database_instance WHERE port = ? AND read_only", self.sb.master.port), LIMIT,
                  "the backend does not show the master as read-only")
        self.baton.kill9()
        self.waits_for_store = False
        self.assertIn("nothing is published", self.said(1, "submit-masters-to-kv-stores", "-alias", ALIAS).stderr)
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.assertNotIn("ERROR", self.said(0, "submit-masters-to-kv-stores", "-alias", ALIAS).stderr)
        for proxy in (self.haproxy, self.proxysql):
            self.assertEqual(published(proxy), self.sb.master.address)
        self.baton.start(PreFailoverProcesses=[])
        self.await_published(self.sb.master)


class HoldingWithRaft(Held, Grouped):
    def test_the_next_leader_releases_the_traffic(self):
        self.baton.settings["PreFailoverProcesses"] = ["sleep 20"]
        self.begin_published()
        self.switch_until_held()
        self.baton.kill9()
        self.follow_leader()
        self.await_published(self.sb.master)
        self.assert_master("n1")

    def test_a_command_releases_the_traffic_without_a_quorum(self):
        self.baton.settings["PreFailoverProcesses"] = ["sleep 20"]
        self.begin_published()
        self.switch_until_held()
        survivor, follower = self.group.others(self.baton)
        down = (self.baton, follower)
        for node in down:
            node.kill9()
        argv = [survivor.binary, "-config", str(survivor.config), "-c", "submit-masters-to-kv-stores", "-alias", ALIAS]
        refused = subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, check=False)
        self.assertIn("nothing is released", refused.stderr)
        self.await_held()
        self.sb.master.sql("SET GLOBAL read_only = 0")
        subprocess.run(argv, capture_output=True, timeout=LIMIT, check=False)  # it fails for the proxies of the other nodes
        self.assertEqual([published(proxy) for proxy in self.ways], [self.sb.master.address] * 2)
        for node in down:
            node.start()
        self.follow_leader()
        self.assert_master("n1")

    def test_a_leader_that_loses_its_quorum_releases_the_traffic(self):
        self.baton.settings["PreFailoverProcesses"] = ["sleep 20"]
        self.begin_published()
        self.switch_until_held()
        followers = self.group.others(self.baton)
        for node in followers:
            node.kill9()
        self.await_published(self.sb.master)
        for node in followers:
            node.start()
        self.follow_leader()
        self.assert_master("n1")
