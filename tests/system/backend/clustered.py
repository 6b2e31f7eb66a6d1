# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three nodes share a highly available backend: Galera, Group Replication, or one master behind a proxy."""

import concurrent.futures
import contextlib
import itertools
import os
import pathlib
import select
import socket
import socketserver
import threading
import unittest

from harness import ApiError, Baton, groups
from harness.proxies import HaProxyTold
from sandbox import Sandbox, backends, process, programs

from ..stage import OPTIONS
from .sharing import Pair


class Balancer(socketserver.ThreadingTCPServer):
    """Passes connections on to the members in turn. A login does not find the database `late`, as on a member that lags."""

    daemon_threads = True

    def __init__(self, ports: list[int], late: str) -> None:
        super().__init__(("127.0.0.1", 0), Balanced)
        self.ports, self.late = itertools.cycle(ports), late.encode()
        threading.Thread(target=self.serve_forever, daemon=True).start()


class Balanced(socketserver.BaseRequestHandler):
    server: Balancer

    def handle(self) -> None:
        late = self.server.late
        with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", next(self.server.ports))) as member:
            self.request.sendall(member.recv(65536))
            member.sendall(self.request.recv(65536).replace(late + b"\0", late[:-1] + b"x\0"))
            while data := (sender := select.select([member, self.request], [], [])[0][0]).recv(65536):
                (self.request if sender is member else member).sendall(data)


class SharedBackend(unittest.TestCase):
    flavors = ("mariadb",)
    same_everywhere = False

    def servers(self, **options) -> Sandbox:
        name = f"{type(self).__name__.lower()}-{os.getpid()}"
        sandbox = self.enterContext(Sandbox.up(name, flavor=OPTIONS.flavor, baton=OPTIONS.baton, base_port=24701, replace=True, **options))
        backends.grant(sandbox.nodes[0], "shared%")
        granted = f"SELECT COUNT(*) FROM mysql.db WHERE User = '{backends.USER}'"
        self.wait(lambda: all(int(server.value(granted)) for server in sandbox.nodes), "the account is not replicated")
        return sandbox

    def start_at_once(self, ports: list[int], database: str = "shared", **settings) -> list[Baton]:
        settings |= {"BackendDB": "mysql", "SQLite3DataFile": None, "MySQLOrchestratorHost": "127.0.0.1", "InstancePollSeconds": 1,
                     "MySQLOrchestratorDatabase": database, "MySQLOrchestratorUser": backends.USER,
                     "MySQLOrchestratorPassword": backends.PASSWORD, "RecoverMasterClusterFilters": []}
        nodes = [Baton(None, OPTIONS.baton, settings | {"MySQLOrchestratorPort": port}) for port in ports]
        for node in nodes:
            self.addCleanup(node.__exit__)
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(lambda node: node.start(60), nodes))
        self.await_one_leader(nodes)
        return nodes

    def wait(self, condition, what: str):
        def holds():
            with contextlib.suppress(ApiError):
                return condition()
            return None
        return process.wait_until(holds, process.HANG_LIMIT, what, 0.1)

    def await_one_leader(self, nodes: list[Baton]) -> Baton:
        return self.wait(lambda: len(found := [node for node in nodes if node.api("health")["IsActiveNode"]]) == 1 and found[0],
                         "the nodes are not healthy with one leader")

    def assert_shared(self, nodes: list[Baton], tag: str) -> None:
        self.wait(lambda: nodes[0].api(f"tag/db1/3306/{tag}/x"), "no tag is stored")
        self.wait(lambda: all(f"{tag}=x" in (node.get("tags/db1/3306") or []) for node in nodes), "a node has stale tags")

    def assert_works_on(self, sandbox: Sandbox) -> None:
        """Each node writes to another member. The members are also the servers whose state all nodes store."""
        ports = [server.port for server in sandbox.nodes]
        for number in range(3):
            for node in self.start_at_once(ports, f"shared{number}"):
                node.stop()
        nodes = self.start_at_once(ports, DiscoverySeeds=[server.address for server in sandbox.nodes])
        sizes = [node.log.stat().st_size for node in nodes]
        with concurrent.futures.ThreadPoolExecutor() as pool:
            for number in range(15):
                list(pool.map(lambda node, number=number: node.api(f"tag/db1/3306/t{number}/{node.pid}"), nodes))
                nodes[0].wait_rounds("jobs", 1)
        for node, size in zip(nodes, sizes, strict=True):
            self.assertNotIn("The backend is unavailable", node.log_text(size))
        leader = self.await_one_leader(nodes)
        sandbox.nodes[nodes.index(leader)].fault("kill9")
        nodes.remove(leader)
        self.await_one_leader(nodes)
        self.assertEqual([leader.client.raw(path)[0] for path in ("health", "leader-check")], [500, 404])
        self.assert_shared(nodes, "later")


class OnGalera(SharedBackend):
    def test_nodes_start_at_once_stay_healthy_and_survive_a_member(self):
        sandbox = self.servers(nodes=3)
        groups.form_galera(sandbox, sandbox.nodes)
        self.assert_works_on(sandbox)


class OnLaggingGalera(SharedBackend):
    def test_nodes_start_although_a_member_does_not_have_the_database_yet(self):
        sandbox = self.servers(nodes=3)
        groups.form_galera(sandbox, sandbox.nodes)
        balancer = self.enterContext(Balancer([server.port for server in sandbox.nodes], "shared1"))
        self.addCleanup(balancer.shutdown)
        self.assert_shared(self.start_at_once([balancer.server_address[1]] * 3, "shared1"), "started")


class OnGroupReplication(SharedBackend):
    flavors = ("mysql80", "mysql84")

    def test_nodes_start_at_once_stay_healthy_and_survive_a_member(self):
        sandbox = self.servers(nodes=3, shape="group")
        sandbox.nodes[0].sql("SELECT group_replication_switch_to_multi_primary_mode()")
        self.assert_works_on(sandbox)


class BehindProxy(SharedBackend):
    def test_all_connections_follow_a_switchover_that_closes_no_session(self):
        programs.fetch("haproxy", print)
        sandbox = self.servers(nodes=2)
        old, new = sandbox.nodes
        proxy = HaProxyTold(pathlib.Path(sandbox.folder), "backend")
        self.addCleanup(proxy.close)
        proxy.spawn()
        proxy.await_ready()
        proxy.tell(f"set server writer/master addr 127.0.0.1 port {old.port}")
        nodes = self.start_at_once([proxy.port] * 2, MySQLOrchestratorRejectReadOnly=True)
        settings = nodes[0].settings | {"ListenAddress": "127.0.0.1:0", "MySQLOrchestratorRejectReadOnly": False}
        without_key = self.enterContext(Baton(None, OPTIONS.baton, settings))
        self.assert_shared(nodes, "before")
        old.sql("SET GLOBAL read_only = 1")
        self.wait(lambda: new.value("SELECT @@gtid_slave_pos") == old.value("SELECT @@gtid_binlog_pos"), "the replica lags")
        new.sql("STOP SLAVE; SET GLOBAL read_only = 0")
        proxy.tell(f"set server writer/master addr 127.0.0.1 port {new.port}")
        self.assert_shared(nodes, "after")
        self.await_one_leader(nodes)
        self.wait(lambda: "set MySQLOrchestratorRejectReadOnly" in without_key.log_text(), "the key is not named")


class BlindLeaseHolder(Pair):
    same_everywhere = True

    def test_a_leader_with_a_wrong_password_passes_the_lease(self):
        self.other.restart(MySQLTopologyPassword="stale").api("grab-election")
        with self.sb.writer(rate=50) as writer:
            self.failed_over(self.sb.fault("n1", "kill9"), writer, 40)
        self.assertIn("can connect to 0 servers", self.other.log_text())
        self.assert_one_recovery()
