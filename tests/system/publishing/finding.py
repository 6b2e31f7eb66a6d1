# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Applications find their master through Consul, ZooKeeper, etcd, ProxySQL and HAProxy, all at once, whatever happens to it or to them."""

import contextlib
import json
import re
import select
import subprocess

from harness import ApiError, ways
from harness.finder import Finder, connect
from harness.program import AWAY
from harness.proxies import HaProxy, HaProxyAsking
from harness.proxysql import ProxySql
from harness.stores import Store
from harness.ways import ALIAS
from sandbox import TooLate, now, process

from .. import servers
from ..raft.electing import Grouped
from ..failover.killing import Failover
from ..stage import OPTIONS
from ..switchover.switching import AUTO, Switcher

LIMIT = 40  # seconds for what takes one or two
SUBMIT = "submit-masters-to-kv-stores"


def published(way) -> str | None:
    with contextlib.suppress(*AWAY):
        return way.master(ALIAS)
    return None


def entry_in(store: Store) -> dict | None:
    with contextlib.suppress(*AWAY):
        return store.entry(ALIAS)
    return None


def is_ended(idle_session) -> bool:
    return bool(select.select([idle_session._sock], [], [], 0)[0])


class Published(Switcher, Failover):
    """Baton publishes the cluster `shop` in `self.ways`, of which `self.stores` are the stores. The test begins it."""

    semi_sync, begins = True, False
    needs: tuple[str, ...] = ()  # programs without which it shows nothing

    def setUp(self) -> None:
        for name in set(self.needs) & set(OPTIONS.missing):
            self.skipTest(f"{name} cannot be had")
        self.ways, self.finders = [], []
        super().setUp()
        self.ways = self.make_ways()
        self.stores = [way for way in self.ways if isinstance(way, Store)]
        for way in self.ways:
            self.addCleanup(way.close)
        self.baton.settings |= ways.settings(self.ways)
        self.start_ways()

    def configured(self) -> dict:
        return super().configured() | ways.NAMED

    def make_ways(self) -> list:
        return ways.stores(self.sb.folder, OPTIONS.missing) + ways.proxies(self.sb, OPTIONS.baton, OPTIONS.missing)

    def start_ways(self) -> None:
        ways.start(self.ways)

    def name_cluster(self) -> None:
        """Sooner than Baton would detect the alias."""
        self.baton.api(f"set-cluster-alias/{self.address('n1')}?alias={ALIAS}")
        self.wait(lambda: self.baton.get("clusters-info")[0]["ClusterAlias"] == ALIAS, LIMIT, "the alias is not shown")

    def begin_published(self, **overrides) -> None:
        """Without the seconds for which Baton watches a writer before it first publishes it."""
        self.begin(**overrides)
        self.name_cluster()
        with contextlib.suppress(ApiError):  # a store that has just started may be too slow for it; Baton keeps trying
            self.baton.get(SUBMIT, LIMIT)
        self.await_published(self.sb.master)

    def start_finders(self) -> None:
        """One for each way, which write to n1 when this returns."""
        self.await_published(self.sb.master)
        for way in self.ways:
            self.finders.append(Finder(self.sb, way, ALIAS).start())
            self.addCleanup(self.finders[-1].stop)
        self.await_writes(self.sb.master)

    def evidence(self) -> str:
        parts = [super().evidence()]
        with contextlib.suppress(Exception):
            parts.append(f"masters: {self.masters()}")
        parts += [f"writer through {one.way.name}: {one.acks()[-1:]} {one.errors()[-1:]}" for one in getattr(self, "finders", [])]
        return "\n".join(parts + [f"log of {way.name}:\n{process.tail(way.log, 5)}" for way in getattr(self, "ways", [])])

    # ---- asking ------------------------------------------------------------------------------------
    def masters(self) -> dict:
        return self.baton.get("v2/masters")

    def doctor_checks(self) -> list[dict]:
        argv = [self.baton.binary, "doctor", "-json", "-config", str(self.baton.config), "-i", self.sb.master.address]
        done = subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, check=False)
        return json.loads(done.stdout)["clusters"][0]["checks"]

    def doctor(self) -> dict[str, dict]:
        return {check["rule"]: check for check in self.doctor_checks()}

    def troubles(self) -> dict[str, str]:
        return {one["name"]: one["trouble"] for one in self.masters()["destinations"] if one["trouble"]}

    def trouble_with(self, way, reason: str = "") -> str:
        """Waits until Baton says that it cannot publish there, for a reason that matches this pattern; returns its words."""
        def told() -> str | None:
            word = way.name.split()[0].lower()
            return next((text for name, text in self.troubles().items() if word in name.lower() and re.search(reason, text)), None)
        return self.wait(told, LIMIT, f"Baton tells of no trouble with {way.name} that matches {reason!r}")

    def await_published(self, master, among: list | None = None, seconds: float = LIMIT) -> dict:
        """Waits until each way names that server; returns when each was first seen to."""
        waiting, seen = list(self.ways if among is None else among), {}

        def everywhere() -> bool:
            for way in [way for way in waiting if published(way) == master.address]:
                seen[way] = now()
                waiting.remove(way)
            return not waiting
        try:
            self.wait(everywhere, seconds, f"{master.name} is not published")
        except TooLate as error:
            raise TooLate(f"instead of {master.address}: {({way.name: published(way) for way in waiting})}: {error}") from error
        return seen

    def await_writes(self, master) -> None:
        """Waits until every finder has written there, from now on."""
        moment = now()
        for finder in self.finders:
            self.wait(lambda one=finder: one.first_ack_after(moment, node=master.name), LIMIT,
                      f"nothing is written to {master.name} through {finder.way.name}")

    def await_entries(self, master, among: list | None = None, seconds: float = LIMIT) -> int:
        """Waits until the stores have the whole entry of that server, with the generation that Baton tells; returns that."""
        found = {}

        def agreed() -> int | None:
            told = found["Baton"] = next((one for one in self.masters()["masters"] if one["name"] == ALIAS), None)
            if not told or told["master"] != {"host": master.host, "port": master.port}:
                return None
            if not among and not self.store("SELECT 1 FROM kv_store WHERE store_key LIKE '%/ipv4' AND store_value = ?", master.host):
                return None  # the master's address comes with another generation
            if told not in self.masters()["masters"]:
                return None
            for store in among:
                found[store.name] = entry_in(store)
                if found[store.name] != entry_of(master, told["generation"]):
                    return None
            return told["generation"]
        among = self.stores if among is None else among
        try:
            return self.wait(agreed, seconds, f"the entry of {master.address}")
        except TooLate as error:
            raise TooLate(f"not the entry of {master.address}: {found}: {error}") from error

    def await_delivered(self) -> None:
        self.wait(lambda: not any(one["pending"] or one["trouble"] for one in self.masters()["destinations"]), LIMIT,
                  "Baton has still something to deliver")

    # ---- doing -------------------------------------------------------------------------------------
    def successor_of(self, old):
        """Waits for the end of the failover, and lifts the block that it leaves."""
        def recovered() -> dict | None:
            with contextlib.suppress(ApiError):
                return self.successful(old.name)
            return None
        recovery = self.wait(recovered, LIMIT, f"no recovery of {old.name} was successful")
        self.baton.api(f"ack-recovery/{recovery['Id']}?comment=seen")
        return self.sb.node("{Hostname}:{Port}".format(**recovery["SuccessorKey"]))

    def switch(self, old):
        """Has it hand over to one of its replicas; returns that."""
        replicas = [node for node in self.sb.nodes if node.state == "running" and servers.source_of(node) == old.address]
        self.baton.wait_discovered(old.name, len(replicas) + 1, LIMIT)
        self.move(AUTO, old.name, replicas[0].name)
        return replicas[0]

    def assert_none_strayed(self, master, began: float, seen: dict) -> None:
        """That server took over after `began`. No other one acknowledged what was sent since a way named it, and nothing is lost."""
        self.await_writes(master)
        for finder in self.finders:
            acks = list(finder.acks())
            since = min(seen[finder.way], finder.first_ack_after(began, node=master.name).sent)
            self.assertEqual([ack for ack in acks if ack.sent >= since and ack.node != master.address], [], finder.way.name)
            self.assertEqual(finder.lost(master.name, acks), [], finder.way.name)
        self.await_published(master)


def entry_of(master, generation: int) -> dict[str, str]:
    return {"": master.address, "hostname": master.host, "port": str(master.port), "ipv4": master.host, "ipv6": "",
            "generation": str(generation)}


class Finding(Published):
    nodes = 4

    def test_every_way_leads_to_the_master_after_a_kill_a_switch_a_hang_and_returns(self):
        self.begin()
        self.name_cluster()
        self.start_finders()
        first = self.sb.master
        generations = [self.await_entries(first)]

        began = self.sb.fault(first.name, "kill9")
        second = self.successor_of(first)
        seen = self.await_published(second)
        generations.append(self.await_entries(second))
        self.comes_back(first, "start")
        self.assert_none_strayed(second, began, seen)
        self.assertEqual(self.await_entries(second), generations[-1], "the writer is the same, and its entry is not")

        began = now()
        third = self.switch(second)
        self.assert_none_strayed(third, began, self.await_published(third))
        generations.append(self.await_entries(third))

        self.await_delivered()
        idle = self.idle_sessions()
        self.baton.restart()
        self.baton.wait_discovered(third.name, 3, LIMIT)
        self.assertEqual(self.await_entries(third), generations[-1], "a restart has changed the entry")
        self.holds_for(0.5, lambda: not any(map(is_ended, idle.values())), "a restart has ended sessions")
        began = self.sb.fault(third.name, "hang")
        fourth = self.successor_of(third)
        seen = self.await_published(fourth)
        for name, session in idle.items():
            self.wait(lambda one=session: is_ended(one), LIMIT, f"{name} keeps a session to the hung master")
        generations.append(self.await_entries(fourth))
        self.comes_back(third, "resume")
        self.assert_none_strayed(fourth, began, seen)
        self.assertEqual(generations, sorted(set(generations)))
        for proxy in (way for way in self.ways if isinstance(way, ProxySql)):
            self.wait(lambda one=proxy: one.rows(one.SAVED) == [fourth.address], LIMIT, "ProxySQL's servers are not saved")

    def idle_sessions(self) -> dict:
        """One through each HAProxy, as a pool of connections keeps them."""
        sessions = {way.name: connect(way.address, LIMIT) for way in self.ways if isinstance(way, HaProxy)}
        for session in sessions.values():
            self.addCleanup(session.close)
        return sessions

    def comes_back(self, old, how: str) -> None:
        """The old master takes writes until Baton closes it. No way names it meanwhile."""
        def closed() -> bool:
            self.assertEqual([way.name for way in self.ways if published(way) == old.address], [], "the old master is published")
            return not servers.writeable(old)
        self.sb.fault(old.name, how)
        self.wait(closed, LIMIT, "the old master is not made read-only")


class FindingAway(Published):
    def test_what_hangs_or_is_dead_holds_up_nothing_and_gets_the_newest_master_when_it_is_back(self):
        self.begin_published()
        for way in self.ways:
            way.hang()
        self.sb.fault("n1", "kill9")
        second = self.successor_of(self.sb.master)
        # What Baton sent before this switch still waits in their sockets.
        third = self.switch(second)
        for way in self.ways:
            way.resume()
        self.await_published(third)
        self.await_entries(third)

        for way in self.ways:
            way.kill9()
        self.assertIs(self.switch(third), second)
        for store in self.stores:
            self.trouble_with(store)
        self.start_ways()
        self.await_published(second)
        self.await_entries(second)
        self.await_delivered()


class FindingWithRaft(Published, Grouped):
    nodes = 3

    def start_ways(self) -> None:
        ways.start([way for way in self.ways if not isinstance(way, HaProxyAsking)])

    def backend_of(self, node, number: int) -> dict:
        own = super().backend_of(node, number)
        for way in self.ways:
            if isinstance(way, HaProxyAsking):
                own |= way.settings_of_node(int(node.settings["ListenAddress"].rsplit(":", 1)[1]))
        return own

    def test_the_next_leader_publishes_the_successor_of_a_master_that_died_with_the_leader(self):
        self.begin()
        self.name_cluster()
        ways.start([way for way in self.ways if isinstance(way, HaProxyAsking)])
        self.start_finders()
        before = self.await_entries(self.sb.master)
        self.follow_leader()
        self.baton.kill9()
        began = self.sb.fault("n1", "kill9")
        former = self.follow_leader()
        successor = self.successor_of(self.sb.master)
        seen = self.await_published(successor)
        after = self.await_entries(successor)
        self.assertGreater(after, before)
        # It last knew n1 as the master.
        former.start()
        self.baton = self.group.lead_by(former)
        self.assertGreaterEqual(self.await_entries(successor), after)
        self.assert_none_strayed(successor, began, seen)
