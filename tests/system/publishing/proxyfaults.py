# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A table of faults behind HAProxy and ProxySQL, both set up with what `baton proxy` prints. Needs network namespaces.

Baton runs on the host of n3, so that the proxies and their clients can reach a master from which it is cut off.
"""

import concurrent.futures
import contextlib
import itertools
import json
import os
import re
import subprocess
import unittest

from harness import wire
from harness.clients import Clients
from harness.finder import connect
from harness.proxies import HaProxyPrinted
from harness.proxysql import READERS
from harness.proxysqlstandin import any_proxysql
from harness.ways import ALIAS
from sandbox import process

from .. import servers
from ..failover import policies
from ..stage import OPTIONS
from .finding import LIMIT, Published, published

needs_root = unittest.skipIf(os.getuid() != 0, "network namespaces need root")


def keys_in(printed: str) -> dict:
    return json.loads("{" + ",".join(re.findall(r'^(?:#|--)   (".*),$', printed, re.MULTILINE)) + "}")


class BehindProxies(Published):
    nodes, netns, timeouts, needs = 3, True, "tuned", ("haproxy",)
    semi_sync, hides_writable_start = False, False
    ends_otherwise = "Baton or the old master may stay down"

    def make_ways(self) -> list:
        self.baton.site = "n3"
        self.enterContext(wire.entered(self.sb.network.namespace("ctl")))
        return []

    def wait(self, condition, seconds: float, what: str):
        """Also while Baton is down."""
        return process.wait_until(condition, seconds, what)

    def printed(self, kind: str) -> str:
        return subprocess.check_output([OPTIONS.baton, "proxy", kind, ALIAS, "-config", self.baton.config], text=True, timeout=LIMIT,
                                       stderr=subprocess.STDOUT)

    def set_up_proxies(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.begin()
        self.name_cluster()
        self.baton.wait_stored()
        section, statements = self.printed("haproxy"), self.printed("proxysql")
        self.haproxy = self.enterContext(contextlib.closing(HaProxyPrinted(self.sb.folder, section)))
        self.proxysql = self.enterContext(contextlib.closing(any_proxysql(self.sb, OPTIONS.baton, ALIAS, self.sb.network.address("ctl"))))
        self.ways = [self.haproxy, self.proxysql]
        self.start_ways()
        self.proxysql.sql("; ".join(re.findall(r"^([A-Z].*);$", statements, re.MULTILINE)))
        self.proxysql.start_monitor()
        places = {key: value for way in self.ways for key, value in way.settings().items() if "Admin" in key or "Sockets" in key}
        self.baton.restart(**keys_in(section) | keys_in(statements) | places | overrides)
        self.await_published(self.sb.master)
        self.wait(lambda: self.haproxy.readers() == {self.address("n2"), self.address("n3")}, LIMIT, "the readers are not published")
        self.await_delivered()
        if "Durability" in self.settings:
            self.wait(lambda: [len(one["protection"]["acknowledgers"]) for one in self.baton.get("v2/readiness")
                               if one["protection"]["state"] == "protected"] == [2], LIMIT, "the cluster is not protected")

    def start_clients(self) -> list[Clients]:
        return [self.enterContext(Clients(proxy, pause=0.1)) for proxy in self.ways]

    def restart_proxies(self) -> None:
        for proxy in self.ways:
            proxy.kill9()
        self.start_ways()

    def await_demoted(self) -> None:
        self.wait(lambda: self.sb.master.address not in self.proxysql.rows(), LIMIT, "a silent master stays ProxySQL's writer")

    def read_from_master(self) -> concurrent.futures.Future:
        """A long query through ProxySQL's reader hostgroup."""
        session, query = self.proxysql.session(READERS), f"SELECT SLEEP(IF(@@read_only, 0, {process.HANG_LIMIT}))"

        def read() -> None:
            while True:
                session.execute(query)
        reading = concurrent.futures.ThreadPoolExecutor(1).submit(read)
        self.wait(lambda: "SLEEP(IF" in str(self.sb.master.sql("SHOW PROCESSLIST")), LIMIT, "no read reaches the master")
        return reading

    def fail_over(self, fault: str):
        """Returns the new master once the proxies have it. ProxySQL's monitor notices a hang before Baton acts."""
        self.baton.api("disable-global-recoveries")
        if fault == "partition":
            for other in ("n2", "n3"):
                self.sb.cut("n1", other)
        else:
            self.sb.fault("n1", "kill9" if fault == "kill" else fault)
        if fault == "hang":
            self.await_demoted()
        self.baton.api("enable-global-recoveries")
        master = self.successor_of(self.sb.master)
        self.await_published(master)
        self.await_delivered()
        return master

    def make_baton(self, state: str) -> None:
        if state == "down":
            self.baton.kill9()
        elif state == "cut_off":
            self.sb.cut("n1", "n3")
        else:
            self.sb.mend("n1", "all")

    def play_failure(self, fault: str, baton: str) -> None:
        """Without a policy, Baton leaves ProxySQL's readers to its monitor, so that the master is one of them."""
        is_lossless = "Durability" in self.settings
        self.set_up_proxies(**({} if is_lossless else {"ProxySQLReaderHostgroups": None}))
        everyone, reading = self.start_clients(), None if is_lossless else self.read_from_master()
        master = self.fail_over(fault)
        self.assertEqual(self.proxysql.sql(f"SELECT * FROM runtime_mysql_servers WHERE hostname = '{self.sb.master.host}' "
                                           "AND status <> 'OFFLINE_HARD'"), [])
        if reading:
            self.assertIsNotNone(reading.exception(LIMIT), "a read goes on at the old master")
        if not is_lossless:
            for clients in everyone:
                clients.await_writes()
                clients.rows.clear()  # only those from now on must survive
        self.make_baton(baton)
        if fault != "partition":
            self.sb.fault("n1", "start" if fault == "kill" else "resume")
        for disturb in [lambda: None] + ([self.haproxy.reload, self.restart_proxies] if baton == "down" else []):
            disturb()
            for clients in everyone:
                clients.await_writes(40)
                self.assertEqual(clients.lost(master), set())
            self.assertNotIn(self.sb.master.address, self.haproxy.readers() | set(self.proxysql.rows(hostgroup=READERS)))

    def play_stall(self, baton: str) -> None:
        self.set_up_proxies(SilentMasterWaitMilliseconds=60_000, SilentLosslessMasterWaitMilliseconds=60_000)
        everyone = self.start_clients()
        self.make_baton(baton)
        self.sb.fault("n1", "hang")
        self.await_demoted()
        self.sb.fault("n1", "resume")
        self.await_published(self.sb.master)
        for clients in everyone:
            clients.await_writes(20)
            self.assertEqual(clients.lost(self.sb.master), set())


@needs_root
class ProxiedAsynchronously(BehindProxies):
    def test_a_proxy_that_missed_the_failover_waits_for_baton_before_it_uses_its_saved_address(self):
        self.set_up_proxies()
        self.haproxy.kill9()
        for other in ("n2", "n3"):
            self.sb.cut("n1", other)
        master = self.successor_of(self.sb.master)
        self.start_ways()
        self.assertNotEqual(published(self.haproxy), self.sb.master.address)
        self.await_published(master)
        self.holds_for(5, lambda: published(self.haproxy) == master.address, "the saved address has replaced Baton's")


@needs_root
class ProxiedLosslessly(BehindProxies):
    semi_sync, options, settings = True, policies.RECOMMENDED, {"Durability": "lossless"}

    def test_writes_outlast_restarts_of_the_proxies_and_of_a_replica_while_baton_is_down(self):
        self.set_up_proxies()
        rules = {"route", "proxy-restart", "proxy-socket", "proxy-retries", "proxy-kills", "held-traffic"}
        self.assertEqual(rules & set(self.doctor()), set())
        self.proxysql.sql("UPDATE global_variables SET variable_value = 'true' "
                          "WHERE variable_name = 'mysql-kill_backend_connection_when_disconnect'; LOAD MYSQL VARIABLES TO RUNTIME")
        self.assertEqual("proxy-kills" in self.doctor(), self.kind.family == "mariadb")
        everyone = self.start_clients()
        self.baton.kill9()
        self.haproxy.reload()
        self.assertEqual(published(self.haproxy), self.sb.master.address)
        for disturb in (self.restart_proxies, lambda: self.sb.fault("n2", "stop"), lambda: self.sb.fault("n2", "start")):
            disturb()
            for clients in everyone:
                clients.await_writes()
                self.assertEqual(clients.lost(self.sb.master), set())

    def test_proxies_that_missed_the_failover_lose_no_row_while_baton_is_down(self):
        self.set_up_proxies()
        for proxy in self.ways:
            proxy.kill9()
        for other in ("n2", "n3"):
            self.sb.cut("n1", other)
        master = self.successor_of(self.sb.master)
        self.baton.kill9()
        self.start_ways()
        self.await_published(self.sb.master, [self.haproxy])
        self.assertTrue(servers.writeable(self.sb.master))
        session = connect(self.haproxy.address, LIMIT)
        writing = concurrent.futures.ThreadPoolExecutor(1).submit(session.cursor().execute, "INSERT INTO acknowledged VALUES (-1, 0)")
        self.wait(lambda: "semi-sync" in str(self.sb.master.sql("SHOW PROCESSLIST")), LIMIT, "the old master's commit does not wait")
        self.baton.start()
        self.await_published(master)
        self.assertIsNotNone(writing.exception(LIMIT), "the old master has acknowledged a row")


def add_case(scenario: type, fault: str, baton: str) -> None:
    def test(self) -> None:
        if fault == "stall":
            self.play_stall(baton)
        else:
            self.play_failure(fault, baton)
    setattr(scenario, f"test_a_{fault}_with_baton_{baton}", test)


for case in itertools.product((ProxiedAsynchronously, ProxiedLosslessly), ("kill", "hang", "partition", "stall"),
                              ("up", "down", "cut_off")):
    add_case(*case)
