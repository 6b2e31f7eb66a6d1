# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Proxies and stores as in production: reloaded, shared, behind sockets and certificates, with their own names for servers."""

import pathlib
import shutil

from harness import ApiError
from harness.finder import connect
from harness.proxies import HaProxyAsking, HaProxyTold, HaProxyWithoutScript
from harness.proxysqlstandin import ProxySqlStandIn, any_proxysql
from harness.stores import Consul, Etcd
from harness.ways import ALIAS
from sandbox.topology import WRITER_PASSWORD
from support import certificates

from ..stage import OPTIONS
from ..topology.trusting import Certified
from .finding import LIMIT, SUBMIT, Published, is_ended


def make_certificates(parent: pathlib.Path) -> pathlib.Path:
    folder = pathlib.Path(parent) / "certificates"
    folder.mkdir()
    certificates.make(folder)
    return folder


class RoutingReloaded(Published):
    nodes, needs = 2, ("haproxy",)
    semi_sync = False

    def make_ways(self) -> list:
        self.proxy = HaProxyWithoutScript(self.sb.folder)
        return [self.proxy]

    def test_pooled_sessions_outlive_reloads_and_end_with_a_failover(self):
        self.begin_published()
        self.assertIn("baton.lua", self.doctor()["proxy-restart"]["remedy"])
        sessions = []
        for count in (60, 1):
            for _ in range(count):
                sessions.append(connect(self.proxy.address, LIMIT))
                self.addCleanup(sessions[-1].close)
            self.assertRegex(self.proxy.tell("show sess"), r"be=shop .*re?x=[89]h.*re?x=[89]h", "idle sessions expire too soon")
            self.proxy.reload()
            self.await_published(self.sb.master)
        self.baton.get(SUBMIT, LIMIT)
        for session in sessions:
            session.ping(reconnect=False)
        self.sb.fault("n1", "hang")
        self.await_published(self.successor_of(self.sb.master))
        self.wait(lambda: all(map(is_ended, sessions)), LIMIT, "an old process keeps a session with the replaced master")
        self.await_delivered()


class RoutingUnpublished(Published):
    nodes, needs = 2, ("haproxy",)

    def make_ways(self) -> list:
        self.own = HaProxyTold(self.sb.folder, ALIAS)
        self.other = HaProxyTold(self.sb.folder, "blog")
        self.agent = HaProxyAsking(self.sb.folder, ALIAS, [f"localhost:{node.port}" for node in self.sb.nodes])
        return [self.own, self.other, self.agent]

    def test_the_first_switchover_reaches_the_clusters_own_proxies_by_any_name(self):
        self.begin(HAProxyClusterSockets={ALIAS: str(self.own.socket)},
                   HAProxyWriterServers=dict.fromkeys((ALIAS, "blog"), "writer/master"))
        self.name_cluster()
        master = self.switch(self.sb.master)
        self.assertEqual([one["master"]["port"] for one in self.masters()["masters"] if one["name"] == ALIAS], [master.port])
        self.await_published(master, [self.own])
        self.wait(lambda: str(self.agent.master(ALIAS)).endswith(f":{master.port}"), LIMIT, "the agent does not know localhost")
        self.await_delivered()
        self.assertIsNone(self.other.master(ALIAS))


class RoutingByProxySql(Published):
    nodes = 3

    def make_ways(self) -> list:
        self.proxy = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.proxy]

    def test_the_keys_of_the_fork_update_the_cluster_in_the_hostgroup(self):
        self.proxy.load([(20 if number else 10, "localhost", node.port) for number, node in enumerate(self.sb.nodes)])
        self.proxy.load([(30, "127.0.0.2", 1)])
        self.proxy.sql("UPDATE mysql_servers SET port = 2 WHERE hostgroup_id = 30")
        host, port = self.proxy.address.split(":")
        self.begin(ProxySQLAdminAddresses=None, ProxySQLWriterHostgroups=None, ProxySQLAdminAddress=host, ProxySQLAdminPort=int(port),
                   ProxySQLWriterHostgroup=10, ProxySQLReaderHostgroup=20, ProxySQLPreFailoverAction="weight_zero")
        self.name_cluster()
        self.baton.get(SUBMIT, LIMIT)
        self.assertEqual(self.proxy.master(ALIAS), f"localhost:{self.sb.master.port}")
        self.sb.fault("n1", "kill9")
        master = f"localhost:{self.successor_of(self.sb.master).port}"
        self.wait(lambda: self.proxy.master(ALIAS) == master, LIMIT, "the new master is not the writer")
        self.assertNotIn(master, self.proxy.rows("runtime_mysql_servers", 20))
        self.assertEqual(self.proxy.rows("runtime_mysql_servers", 30), ["127.0.0.2:1"])
        self.baton.restart(PrometheusEnabled=False)
        self.assertEqual(self.baton.client.raw("/metrics")[0], 404)
        self.baton.restart(PrometheusEnabled=True)


class RoutingByProxySqlWithTls(Published):
    """Always the stand-in, whose certificate the test can choose."""

    nodes = 2

    def make_ways(self) -> list:
        self.tls = make_certificates(self.sb.folder)
        self.proxy = ProxySqlStandIn(f"{self.sb.name}-proxysql", OPTIONS.baton, ALIAS,
                                     (f"--ssl-cert={self.tls}/server.pem", f"--ssl-key={self.tls}/server.key"))
        return [self.proxy]

    def test_the_admin_port_is_verified_unless_that_is_switched_off(self):
        self.proxy.load([(10, self.sb.master.host, self.sb.master.port)])
        self.proxy.sql(f"ALTER USER {self.proxy.USER} REQUIRE SSL")
        self.begin_published(ProxySQLAdminAddresses=[self.proxy.tables_address], ProxySQLAdminUseTLS=True)
        self.trouble_with(self.proxy, "ProxySQLAdminSSLCAFile")
        for authority in ("", str(self.tls / "ca.pem")):
            self.baton.restart(ProxySQLAdminSSLCAFile=authority, ProxySQLAdminSSLSkipVerify=not authority)
            self.baton.discover("n1")
            self.assertIn(self.sb.master.address, str(self.baton.get(SUBMIT, LIMIT)))


class AddressWithTls(Certified, Published):
    """The address stands for a proxy: the server's certificate is for another name."""

    nodes, flavors = 2, ("mariadb",)

    def make_ways(self) -> list:
        return []

    def test_the_check_passes_with_the_servers_certificate_and_aborts_no_handshake(self):
        master = self.sb.master
        shutil.copy(self.file("elsewhere.pem"), self.file("shown.pem"))
        master.sql(f"FLUSH LOCAL SSL; CREATE USER app IDENTIFIED BY '{WRITER_PASSWORD}' REQUIRE SSL")
        self.begin_published(ApplicationAddresses={ALIAS: master.address}, ApplicationUser="app", ApplicationPassword="wrong")
        self.wait(lambda: "Access denied" in str(self.troubles()), LIMIT, "the wrong password is not reported")
        self.assertNotIn("does not block", str(self.troubles()))
        self.baton.restart(ApplicationPassword=WRITER_PASSWORD)
        self.assertNotIn("route", self.doctor())


class RoutingByStores(Published):
    nodes, needs = 2, ("consul", "etcd")

    def make_ways(self) -> list:
        self.tls = make_certificates(self.sb.folder)
        self.consul, self.etcd = Consul(self.sb.folder, guarded=True), Etcd(self.sb.folder, self.tls)
        self.socket = self.consul.listen_on_socket()
        self.etcd.asks_for_certificates = True
        return [self.consul, self.etcd]

    def certificate(self, name: str) -> dict:
        return {"KVSSLCertFile": str(self.tls / f"{name}.pem"), "KVSSLPrivateKeyFile": str(self.tls / f"{name}.key")}

    def test_consul_by_its_socket_and_etcd_with_a_user_and_a_certificate(self):
        self.etcd.admit_only("baton", "etcd-sandbox-secret")
        self.begin(ConsulAddress=self.socket, ConsulAclToken=self.consul.new_token(), ConsulCrossDataCenterDistribution=True,
                   EtcdAddress=self.etcd.url, EtcdUser="baton", EtcdPassword="etcd-sandbox-secret", KVSSLCAFile=str(self.tls / "ca.pem"),
                   **self.certificate("dba"))
        self.name_cluster()
        self.trouble_with(self.etcd, "without a CN as KVSSLCertFile")
        self.baton.restart(**self.certificate("nameless"))
        self.await_entries(self.sb.master)
        with self.assertRaisesRegex(ApiError, "another cluster's keys"):
            self.baton.api(f"set-cluster-alias/{ALIAS}?alias=blog/hostname")
        self.await_entries(self.switch(self.sb.master))
        self.await_delivered()
