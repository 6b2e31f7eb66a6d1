# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Baton does not publish, the command that publishes by hand, and stores that ask for a token, a user or a certificate."""

import contextlib
import pathlib

from harness import ApiError, ways
from harness.baton import free_port
from harness.program import LOOPBACK
from harness.proxies import HaProxyTold
from harness.proxysql import LOAD
from harness.proxysqlstandin import any_proxysql
from harness.stores import Consul, Etcd
from harness.ways import ALIAS
from sandbox import process
from support import certificates

from .. import servers
from .finding import LIMIT, SUBMIT, Published, entry_of, published
from ..stage import OPTIONS


class FindingInDoubt(Published):
    settings = {"InstancePollSeconds": 1}

    def test_a_second_claimant_and_a_higher_generation_leave_an_entry_as_it_is(self):
        self.begin_published()
        generation = self.await_entries(self.sb.master)
        self.stays_beside_a_rival(self.sb.node("n3"), generation)
        self.stays_with_a_higher_generation(generation)

    def stays_beside_a_rival(self, rival, generation: int) -> None:
        """A replica becomes a co-master that takes writes; then it stands alone, and still tells the same alias."""
        def doubted() -> bool:
            return any(one["doubt"] for one in self.masters()["masters"] if one["name"] == ALIAS)

        def assert_stays() -> None:
            with contextlib.suppress(ApiError):  # it may say that it has doubts
                self.baton.get(SUBMIT, LIMIT)
            self.assertEqual([way.name for way in self.ways if published(way) != self.sb.master.address], [])
            self.assertEqual(self.await_entries(self.sb.master), generation)
        self.sb.caught_up(rival.name, "n1")
        for statement in self.kind.attach(rival.host, rival.port, True, False, "", 4):
            self.sb.master.sql(statement)
        rival.sql("SET GLOBAL read_only = 0")
        self.wait(doubted, LIMIT, "Baton has no doubt")
        assert_stays()
        for node in (self.sb.master, rival):
            node.sql("STOP SLAVE; RESET SLAVE ALL")
        self.wait(lambda: self.baton.instance(rival.name)["SuggestedClusterAlias"] == ALIAS and len(self.baton.get("clusters")) == 2, LIMIT,
                  "the rival does not claim the alias")
        self.wait(lambda: "SharedClusterAliasStructureWarning" in str(self.baton.get("replication-analysis")), LIMIT,
                  "two claimants of an alias are no finding")
        assert_stays()
        servers.below_again(rival, self.sb.master)
        self.wait(lambda: not doubted(), LIMIT, "Baton's doubt stays")

    def stays_with_a_higher_generation(self, generation: int) -> None:
        """Another Baton, which knows better, has published n3."""
        theirs = entry_of(self.sb.node("n3"), 2 * generation + 1000)
        for store in self.stores:
            for sub in sorted(theirs, key=lambda sub: sub != "generation"):
                store.put(f"{store.prefix}{ALIAS}/{sub}".rstrip("/"), theirs[sub])
        self.assertEqual(self.switch(self.sb.master).name, "n2")
        for store in self.stores:
            self.wait(lambda one=store: any(one.name.lower() in line.lower() and theirs["generation"] in line
                                            for line in self.baton.log_text().splitlines()), LIMIT,
                      f"the log does not report the higher generation in {store.name}")
            self.assertEqual(store.entry(ALIAS), theirs, store.name)


class FindingByCommand(Published):
    nodes = 2
    settings = {"KVClusterMasterPrefix": "db/writers/"}

    def make_ways(self) -> list:
        made = ways.stores(self.sb.folder, OPTIONS.missing)
        for store in made:
            store.prefix = self.settings["KVClusterMasterPrefix"]
        return made

    def test_noop_writes_nothing_and_the_command_and_the_route_write_at_once_or_name_the_store(self):
        if not self.stores:
            self.skipTest("no store can be had")
        self.begin(**dict.fromkeys(ways.settings(self.stores)))
        self.name_cluster()
        self.baton.wait_stored()
        self.baton.get(SUBMIT, LIMIT)
        self.baton.stop()
        self.begin(arguments=["-noop"], **ways.settings(self.stores))
        with contextlib.suppress(ApiError):  # it may refuse
            self.baton.get(SUBMIT, LIMIT)
        self.baton.stop()
        self.said(None, SUBMIT, "-noop")
        self.assert_everywhere(None)

        self.command("discover", "-i", self.address("n1"))
        self.assertIn(self.sb.master.address, self.command(SUBMIT))
        self.assert_everywhere(self.sb.master.address)

        self.begin()
        self.await_entries(self.sb.master)
        for store in self.stores:
            store.put(store.prefix + ALIAS, self.address("n2"))
        self.baton.get(SUBMIT, LIMIT)
        self.assert_everywhere(self.sb.master.address)
        self.fails_without(self.stores[-1])

    def assert_everywhere(self, master: str | None) -> None:
        self.assertEqual({store.name: store.master(ALIAS) for store in self.stores}, {store.name: master for store in self.stores})

    def fails_without(self, away) -> None:
        away.kill9()
        with self.assertRaisesRegex(ApiError, f"(?i){away.name}"):
            self.baton.get(SUBMIT, LIMIT)
        self.baton.stop()
        self.command("discover", "-i", self.address("n1"))
        self.assertRegex(self.said(1, SUBMIT).stderr, f"(?i){away.name}")
        self.baton.start()


class FindingLocked(Published):
    """Consul wants a token and a client's certificate, etcd a user; both speak only TLS."""

    nodes, needs = 2, ("consul", "etcd")
    USER, PASSWORD = "baton", "etcd-sandbox-secret"
    WRONG_TOKEN, WRONG_PASSWORD = "0b5e55ed-0000-4000-8000-00000000dead", "not-the-secret"

    def make_ways(self) -> list:
        self.shown = pathlib.Path(self.sb.folder) / "certificates"
        self.shown.mkdir()
        certificates.make(self.shown)
        self.consul, self.etcd = Consul(self.sb.folder, self.shown, guarded=True), Etcd(self.sb.folder, self.shown)
        return [self.consul, self.etcd]

    def test_a_token_a_user_and_certificates_are_used_and_wrong_ones_are_named_but_not_shown(self):
        self.etcd.admit_only(self.USER, self.PASSWORD)
        token = self.consul.new_token()
        right = {"ConsulScheme": "https", "ConsulAclToken": token, "EtcdAddress": self.etcd.url, "EtcdUser": self.USER,
                 "EtcdPassword": self.PASSWORD, "KVSSLCAFile": str(self.shown / "ca.pem"), "KVSSLCertFile": str(self.shown / "dba.pem"),
                 "KVSSLPrivateKeyFile": str(self.shown / "dba.key")}
        self.begin(**right | {"ConsulAclToken": self.WRONG_TOKEN, "EtcdPassword": self.WRONG_PASSWORD})
        self.name_cluster()
        with self.assertRaises(ApiError) as refused:
            self.baton.get(SUBMIT, LIMIT)
        told = [self.trouble_with(self.consul, "(?i)token|ACL"), self.trouble_with(self.etcd, "(?i)password")]

        self.baton.restart(**right | {"KVSSLCAFile": str(self.shown / "ca2.pem")})
        for store in self.stores:
            told.append(self.trouble_with(store, "(?i)certificate"))
            self.assertIsNone(store.master(ALIAS), store.name)

        self.baton.restart(**right)
        self.await_entries(self.sb.master)
        # Baton has to log in again.
        self.etcd.kill9()
        ways.start([self.etcd])
        self.etcd.log_in()
        self.await_entries(self.switch(self.sb.master))
        for secret in (token, self.PASSWORD, self.WRONG_TOKEN, self.WRONG_PASSWORD):
            self.assertNotIn(secret, "\n".join([*told, str(refused.exception), self.baton.log_text()]))


class FindingAcross(Published):
    nodes, needs = 2, ("consul",)
    settings = {"ConsulCrossDataCenterDistribution": True, "ConsulKVStoreProvider": "consul-txn"}

    def make_ways(self) -> list:
        self.near = Consul(self.sb.folder, centre="west")
        self.far = Consul(self.sb.folder, centre="east", joins=self.near)
        return [self.near, self.far]

    def test_every_data_centre_gets_the_master_and_none_waits_for_another(self):
        process.wait_until(lambda: len(self.near.centres()) == 2, LIMIT, "the data centres do not meet")
        self.begin(ConsulAddress=self.near.url)
        self.name_cluster()
        self.await_entries(self.sb.master)
        self.far.hang()
        successor = self.switch(self.sb.master)
        self.await_entries(successor, [self.near])
        self.far.resume()
        self.await_entries(successor)


class FindingAmongOthers(Published):
    """Lists of addresses of which one is dead, and proxies that others use and change, too."""

    nodes, needs = 2, ("haproxy",)

    def make_ways(self) -> list:
        self.proxysql = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        self.haproxies = [HaProxyTold(self.sb.folder, ALIAS) for _ in range(2)]
        return [self.proxysql, *self.haproxies, *ways.stores(self.sb.folder, (*OPTIONS.missing, "consul"))]

    def test_proxies_are_put_right_and_a_dead_address_of_a_list_is_passed_over(self):
        master, replica = self.sb.nodes
        self.proxysql.load([(10, replica.host, replica.port), (10, "localhost", replica.port), (20, replica.host, replica.port)])
        lists = {key: f"{LOOPBACK}:{free_port()},{value}" for key, value in ways.settings(self.stores).items()}
        sockets = [str(self.haproxies[0].socket), f"{LOOPBACK}:{self.haproxies[1].admin_port}"]
        self.begin_published(HAProxyRuntimeSockets=sockets, **lists)
        self.proxysql.sql(f"UPDATE mysql_servers SET port = {replica.port} WHERE hostgroup_id = 10; {LOAD}")
        for proxy in self.haproxies:
            proxy.tell(f"set server writer/master addr {replica.host} port {replica.port}")
        self.await_published(master)
        self.assertEqual(self.proxysql.rows("runtime_mysql_servers", 20), [replica.address], "the readers are not Baton's")


class FindingWithdrawn(Published):
    settings = {"InstancePollSeconds": 1}

    def make_ways(self) -> list:
        self.proxysql = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.proxysql]

    def test_a_hung_master_leaves_proxysql_only_when_the_hooks_accept_its_failover(self):
        gate, master = pathlib.Path(self.sb.folder) / "gate", self.sb.master
        self.begin_published(PreFailoverProcesses=[f"test -e {gate}"])
        self.sb.fault(master.name, "hang")
        self.assertFalse(self.baton.wait_recovered(master.name, LIMIT)["IsSuccessful"])
        self.await_delivered()
        self.assertEqual(self.proxysql.rows(), [master.address])
        gate.touch()
        successor = self.successor_of(master)
        self.await_published(successor)
        self.assertEqual([int(row["port"]) for row in self.proxysql.sql("SELECT port FROM mysql_servers")], [successor.port])
