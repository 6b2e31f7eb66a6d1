# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A site with several clusters, proxies and nodes: Baton changes only what is its own, and knows where the traffic goes."""

import contextlib
import ipaddress
import json
import os
import re
import socket
import ssl
import subprocess

from cryptography import x509
from harness import Baton
from harness.baton import free_port
from harness.clients import Clients
from harness.finder import connect
from harness.proxies import HaProxyOfNode, HaProxyPrinted
from harness.proxysql import READERS, WRITERS
from harness.proxysqlstandin import any_proxysql
from harness.raftgroup import name_of
from harness.ways import ALIAS
from sandbox import Sandbox, programs
from sandbox.topology import WRITER, WRITER_PASSWORD
from support import certificates

from ..raft.electing import Grouped
from ..stage import OPTIONS, sandbox_name
from ..switchover.switching import AUTO
from .finding import LIMIT, Published, is_ended
from .proxyfaults import keys_in


class Printing(Published):
    nodes = 3

    def make_ways(self) -> list:
        return []

    def setUp(self) -> None:
        super().setUp()
        self.begin(DetectClusterAliasQuery=f"SELECT IF(@@port IN {tuple(node.port for node in self.sb.nodes)}, 'shop', 'blog')")
        self.name_cluster()
        self.baton.wait_stored()

    def printed(self, *words: str) -> subprocess.CompletedProcess:
        argv = [OPTIONS.baton, "proxy", *words, "-config", self.baton.config]
        return subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, check=False)


class SharedHaProxy(Printing):
    needs = ("haproxy",)

    def start_proxy(self, **keys) -> str:
        text = self.printed("haproxy", ALIAS).stdout
        self.proxy = self.enterContext(contextlib.closing(HaProxyPrinted(self.sb.folder, text)))
        self.ways = [self.proxy]
        self.start_ways()
        self.baton.restart(**keys_in(text) | self.proxy.settings() | keys)
        self.await_published(self.sb.master)
        self.await_delivered()
        return text

    def test_the_options_for_rhel_pass_the_check_that_its_unit_runs_without_master_worker_mode(self):
        options = re.search(r'/etc/sysconfig/haproxy:\n# +OPTIONS="(.*),group,baton"', self.start_proxy())[1]
        argv = [*programs.argv(self.proxy.program), "-f", self.proxy.folder / "haproxy.cfg", "-c"]
        done = subprocess.run(argv + options.replace("/run", str(self.proxy.folder)).split(), capture_output=True, text=True, check=False)
        self.assertEqual(done.returncode, 0, done.stderr)
        self.assertNotIn("master-worker", done.stderr)

    def test_two_clusters_on_one_port_are_reported_and_get_their_own(self):
        old = self.start_proxy(HAProxyWriterPorts=None, HAProxyReaderPorts=None).replace("  option socket-stats\n", "")
        blog = self.enterContext(Sandbox.up(sandbox_name(), nodes=1, baton=OPTIONS.baton))
        self.baton.discover(blog.master.address)
        self.wait(lambda: self.printed("haproxy", "blog").returncode == 0, LIMIT, "blog is not known")
        self.proxy.reload_with(old + old.split("\n\n")[1].replace("shop", "blog") + "\n")
        self.baton.restart(HAProxyWriterServers={"shop": "shop/master", "blog": "blog/master"})
        self.trouble_with(self.proxy, f"both listen on port {self.proxy.port}")
        self.assertIn("both listen on port", self.doctor()["route"]["consequence"])
        refused = self.printed("haproxy")
        self.assertEqual((refused.returncode, refused.stdout), (1, ""))
        port = free_port()
        self.baton.restart(HAProxyWriterPorts={"blog": port}, HAProxyReaderPorts={"blog": free_port()})
        whole = self.printed("haproxy").stdout
        self.proxy.reload_with(whole.replace("bind :", "bind 127.0.0.1:"))
        self.baton.restart(**keys_in(whole))
        self.await_delivered()
        for address, master in [(self.proxy.address, self.sb.master), (f"127.0.0.1:{port}", blog.master)] * 20:
            with connect(address, LIMIT) as connection, connection.cursor() as cursor:
                cursor.execute("SELECT @@port")
                self.assertEqual(cursor.fetchone()[0], master.port)

    def test_what_keeps_connections_from_their_servers_is_reported(self):
        text, replica = self.start_proxy(), self.address("n2")
        for old, new, words in (("  retries 200\n", f"  server spare {replica}\n", "also sends connections to the server spare"),
                                (f"  server {replica} ", "  # ", f"lacks the reader {replica}"),
                                ("  retries 200\n", "  default-server weight 0\n", "gets no connections")):
            self.proxy.reload_with(text.replace(old, new))
            self.trouble_with(self.proxy, words)
        self.proxy.reload_with(text.replace("  retries 200\n", "  retries 0\n  default-server socks4 127.0.0.1:1\n"))

        def fails() -> bool:
            with contextlib.suppress(OSError), socket.create_connection(("127.0.0.1", self.proxy.port), LIMIT) as client:
                client.recv(1)
            return f"its connections to {self.sb.master.address} fail" in str(self.troubles())
        self.wait(fails, LIMIT, "a proxy that cannot reach the master is not reported")
        self.wait(lambda: fails() and "its connections to" in str(self.doctor().get("route")), LIMIT, "doctor does not ask the service")
        self.proxy.reload_with(text)
        self.await_delivered()
        self.proxy.tell("disable frontend shop")
        self.trouble_with(self.proxy, "frontend shop accepts no connections")
        self.sb.fault("n1", "kill9")
        self.await_published(self.successor_of(self.sb.master))

    def test_the_script_touches_no_file_while_nothing_changes(self):
        self.start_proxy()
        directory = self.proxy.folder / "baton"
        self.wait(lambda: len(list(directory.glob("shop*"))) == 4 and not (directory / "starting").exists(), LIMIT, "not all is saved")
        self.proxy.reload()  # so that the wait of its start is over
        self.wait(lambda: self.proxy.tell("baton-save shop/master; baton-save shop_readers").split() == ["saved"] * 2, LIMIT, "not saved")
        for file in [*directory.iterdir(), directory / "starting", directory / "check~"]:
            file.unlink(missing_ok=True)
            os.mkfifo(file)  # it blocks whoever opens it, as a frozen file system does
        self.assertEqual(self.proxy.tell("baton-save shop/master; baton-save shop_readers; baton-save").split(), ["saved"] * 3)
        self.assertTrue((directory / "starting").exists())

    def test_the_addresses_of_applications_are_tried(self):
        self.start_proxy()
        fixed, stranger = self.sb.master.address, f"nobody@{self.proxy.address}"
        self.baton.restart(ApplicationAddresses={ALIAS: f"{self.proxy.address}, {fixed}, {stranger}"}, ApplicationUser=WRITER,
                           ApplicationPassword=WRITER_PASSWORD)
        self.wait(lambda: set(self.troubles()) == {stranger}, LIMIT, "the refused login is not the only trouble")
        master = self.switch(self.sb.master)
        self.wait(lambda: set(self.troubles()) == {stranger, fixed}, LIMIT, "the address that has not moved is not reported")
        self.assertRegex(self.troubles()[fixed], f"it leads to .*:{self.sb.master.port} .* instead of {master.address}")
        self.assertEqual([check["rule"] for check in self.doctor_checks()].count("route"), 2)


class SharedProxySql(Printing):
    def setUp(self) -> None:
        super().setUp()
        self.proxy = self.enterContext(contextlib.closing(any_proxysql(self.sb, OPTIONS.baton, ALIAS)))
        self.ways = [self.proxy]
        self.start_ways()

    def run_printed(self) -> int:
        """Through a client that sends comments, as that of MySQL 8.4 does. Sets Baton's keys in any case."""
        printed, (host, port) = self.printed("proxysql", ALIAS), self.proxy.address.split(":")
        argv = ["mariadb", "--no-defaults", "--comments", "--skip-ssl", f"-h{host}", f"-P{port}", f"-u{self.proxy.USER}",
                f"-p{self.proxy.PASSWORD}"]
        done = subprocess.run(argv, input=printed.stdout, capture_output=True, text=True, timeout=LIMIT, check=False)
        self.baton.restart(**keys_in(printed.stderr) | self.proxy.settings())
        return done.returncode

    def test_the_hostgroups_of_another_application_stay_as_they_are(self):
        self.proxy.load([(WRITERS, "127.0.0.1", 1), (READERS, "127.0.0.1", 2)])
        self.assertEqual(self.run_printed(), 1)
        self.trouble_with(self.proxy, "hostgroup 10 has 127.0.0.1:1, which is not in this cluster")
        for table in ("mysql_servers", "runtime_mysql_servers", self.proxy.SAVED):
            self.assertEqual([int(row["port"]) for row in self.proxy.sql(f"SELECT port FROM {table} ORDER BY port")], [1, 2])

    def test_query_rules_and_the_sql_mode_cause_no_false_alarm_at_an_address(self):
        self.assertEqual(self.run_printed(), 0)
        self.proxy.sql("UPDATE mysql_users SET transaction_persistent = 0; LOAD MYSQL USERS TO RUNTIME")
        self.proxy.sql("INSERT INTO mysql_query_rules (rule_id, active, match_digest, destination_hostgroup, cache_ttl, apply) VALUES "
                       f"(1, 1, '^SELECT', {READERS}, NULL, 1), (2, 1, 'SELECT', NULL, 600000, 1); LOAD MYSQL QUERY RULES TO RUNTIME")
        self.wait(lambda: len(self.proxy.rows(hostgroup=READERS)) == 2, LIMIT, "the readers are not published")
        for node in self.sb.nodes if self.kind.family == "mariadb" else []:
            node.sql("SET GLOBAL sql_mode = 'ORACLE'")
        self.baton.restart(ApplicationAddresses={ALIAS: self.proxy.clients}, ApplicationUser=WRITER, ApplicationPassword=WRITER_PASSWORD)
        self.assertNotIn("route", self.doctor())
        self.await_published(self.switch(self.sb.master))
        self.wait(lambda: self.masters()["masters"][0]["routes"].get(self.proxy.clients) == "" and "route" not in self.doctor(), LIMIT,
                  "the address is reported")

    def test_a_writable_replica_gets_no_writes_from_the_monitor(self):
        self.assertEqual(self.run_printed(), 0)
        self.proxy.start_monitor()
        self.wait(lambda: len(self.proxy.rows(hostgroup=READERS)) == 2, LIMIT, "the readers are not published")
        self.sb.node("n3").sql("SET GLOBAL read_only = 0")
        self.wait(lambda: not self.baton.instance("n3")["ReadOnly"], LIMIT, "it is not seen writable")

        def is_out() -> bool:
            return (self.proxy.rows(), self.proxy.rows(hostgroup=READERS)) == ([self.address("n1")], [self.address("n2")])
        self.wait(is_out, LIMIT, "it still gets traffic")
        with Clients(self.proxy, pause=0.1) as clients:
            self.holds_for(9, is_out, "it gets traffic again")
        self.assertEqual(clients.lost(self.sb.master), set())
        self.sb.node("n3").sql("SET GLOBAL read_only = 1")
        self.wait(lambda: len(self.proxy.rows(hostgroup=READERS)) == 2, LIMIT, "it does not return to the readers")


class NodeBesideProxy(Baton):
    """It runs in its proxy's directory, so that one path is another socket for each node."""

    SOCKET = "/proc/self/cwd/m"
    proxy: HaProxyOfNode

    def command_line(self, arguments: list[str]) -> list[str]:
        return ["env", "-C", str(self.proxy.folder), *super().command_line(arguments)]

    def _answers(self) -> bool:
        self.client.tls = ssl.create_default_context(cafile=self.settings["SSLCAFile"])
        return super()._answers()


class ProxyOnEachNode(Published, Grouped):
    needs = ("haproxy",)

    def make_ways(self) -> list:
        self.authority = certificates.Maker(self.sb.folder, "ca")
        agents = [f"127.0.0.1:{free_port()}" for _ in self.sites]
        return [HaProxyOfNode(self.sb.folder, [node.address for node in self.sb.nodes], agent, agents) for agent in agents]

    def backend_of(self, node: Baton, number: int) -> dict:
        host, name, files = f"127.0.0.{number + 2}", f"node{number}", self.sb.folder
        addresses = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address(one)) for one in (host, "127.0.0.1")])
        request = self.authority.builder(certificates.name(name, ()), self.authority.new_key(name))
        self.authority.write(name, self.authority.signed(request.add_extension(addresses, critical=False)))
        node.__class__, node.proxy = NodeBesideProxy, self.ways[number]
        node.settings["RaftBind"] = f"{host}:{free_port()}"
        self.group.name_all()
        return super().backend_of(node, number) | {
            "HAProxyAgentAddress": node.proxy.agent,
            "HAProxyRuntimeSockets": [node.SOCKET], "HTTPAdvertise": f"https://{node.settings['ListenAddress']}", "UseSSL": True,
            "SSLCAFile": f"{files}/ca.pem", "SSLCertFile": f"{files}/{name}.pem", "SSLPrivateKeyFile": f"{files}/{name}.key"}

    def test_every_proxy_holds_and_follows_whichever_node_leads(self):
        self.begin_published()
        master = self.sb.master
        with contextlib.ExitStack() as stack:
            clients = [stack.enter_context(Clients(proxy, pause=0.1)) for proxy in self.ways]
            for node in [*self.group.others(self.baton), self.baton]:
                self.baton = self.group.lead_by(node)
                order = (AUTO, master.name, "n2" if master.name == "n1" else "n1", "?plan=1")
                self.wait(lambda order=order: "hold-traffic" in str(self.move(*order)), LIMIT, "the plan does not hold traffic")
                self.await_delivered()
                master = self.switch(master)
                self.await_published(master)
        self.assertEqual([(one.errors, one.lost(master)) for one in clients], [([], set())] * 3)
        self.baton.kill9()
        self.baton.proxy.kill9()
        self.sb.fault(master.name, "kill9")
        lost = self.follow_leader()
        master = self.successor_of(master)
        self.await_published(master, [node.proxy for node in self.group.others(lost)])
        self.trouble_with(lost.proxy, "the Baton node on that host")
        lost.proxy.spawn()
        lost.start()
        self.await_published(master)
        self.await_delivered()

    def test_a_proxy_follows_while_its_node_is_down(self):
        self.begin_published()
        node = self.group.others(self.baton)[0]
        session = self.enterContext(connect(node.proxy.address, LIMIT))
        node.kill9()
        node.proxy.tell(f"set server shop/master addr {self.sb.master.host} port 1")  # as if the node had died during a hold
        self.await_published(self.sb.master)
        session.ping(reconnect=False)
        master = self.switch(self.sb.master)
        self.await_published(master)
        self.wait(lambda: is_ended(session), LIMIT, "the session stays on the old master")
        node.proxy.kill9()
        self.sb.fault(master.name, "kill9")
        master = self.successor_of(master)
        node.proxy.spawn()
        self.await_published(master)

    def test_sessions_from_before_a_reload_or_without_a_saved_address_end_while_the_node_is_down(self):
        self.begin_published()
        node = self.group.others(self.baton)[0]
        sessions = [self.enterContext(connect(node.proxy.address, LIMIT))]
        node.proxy.reload()
        self.await_published(self.sb.master)
        sessions.append(self.enterContext(connect(node.proxy.address, LIMIT)))
        node.kill9()
        (node.proxy.folder / "baton").chmod(0o555)
        self.addCleanup((node.proxy.folder / "baton").chmod, 0o777)
        self.holds_for(4, lambda: not any(map(is_ended, sessions)), "a session with the master is ended")
        self.await_published(self.switch(self.sb.master))
        self.wait(lambda: all(map(is_ended, sessions)), LIMIT, "a session stays on the old master")

    def test_only_a_member_may_use_the_proxy_of_a_node_and_not_with_an_older_term(self):
        self.begin_published()
        self.authority.client("dba", ("dba",))
        host, port = name_of(self.group.nodes[0]).split(":")

        def response(name: str, command: str, **more) -> bytes:
            context = ssl.create_default_context(cafile=self.sb.folder / "ca.pem")
            context.load_cert_chain(self.sb.folder / f"{name}.pem", self.sb.folder / f"{name}.key")
            with context.wrap_socket(socket.create_connection((host, int(port)), LIMIT), server_hostname=host) as connection:
                connection.sendall(json.dumps({"relay": NodeBesideProxy.SOCKET, "command": command, **more}).encode() + b"\n")
                with contextlib.suppress(ConnectionError):
                    return connection.recv(4096)
            return b""
        self.assertIn(b"<PID>", response("node1", "show proc"))
        self.assertIn(b"refuses the command", response("node1", "reload"))
        self.assertEqual(response("dba", "show proc"), b"")
        for _ in range(2):
            self.baton = self.group.lead_by(self.group.others(self.baton)[0])
        self.group.whole()
        self.assertIn(b"newer raft leader", response("node1", "set server shop/master state ready", term=1))
