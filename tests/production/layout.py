# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One site, from the quick start to its restore from a backup. Each test begins where the one before it has ended."""

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import shutil
import tempfile
import unittest
from unittest import mock

import pymysql
from sandbox.process import wait_until

from .clients import Application, Receiver
from .control import PASSWORDS, Control, blocks
from .hosts import ADMIN_PASSWORD, CLUSTERS, NAMES, Hosts, sql
from .prometheus import Prometheus

CONFIG = "/etc/orchestrator.conf.json"
PORTS = {"shop": 3306, "blog": 3308}
ADMIN = "-admin-user admin -admin-password-file /srv/admin"
LIMIT = 180


class Site(unittest.TestCase):
    @classmethod
    def setUpClass(cls) -> None:
        cls.hosts = Hosts(pathlib.Path(tempfile.mkdtemp(prefix="baton-hosts-", dir="/var/tmp")))
        cls.addClassCleanup(shutil.rmtree, cls.hosts.folder)
        for name in NAMES:
            cls.addClassCleanup(cls.hosts.cut_power, name)
        cls.hosts.make_root()
        cls.control = Control(cls.hosts, next(pathlib.Path(os.environ["BATON_PACKAGES"]).glob("baton_*.deb")))
        for name in cls.control.nodes:
            cls.hosts.start(name)
        cls.hosts.join_network()
        cls.hosts.start_mariadb()
        cls.hosts.start_mysql()
        cls.prometheus = Prometheus(cls.hosts, cls.control)
        cls.prometheus.install()
        Receiver.listen()

    def play(self, flags: str = "", succeeds: bool = True) -> str:
        result = self.control.play(flags, succeeds)
        for node in self.control.nodes:
            leaked = self.hosts.attempt(node, "grep -rls -e secret-of -e 'PRIVATE KEY' /run ~/.ansible")[1]
            self.assertNotRegex(leaked, "(?m)^/(run|root)/")
        return result

    def api(self, node: str, path: str, user: str = ""):
        """Asks that node, and not the leader."""
        login = f"{user}:{PASSWORDS[user]}" if user else "{baton_api_user}:{baton_api_password}".format(**self.control.secrets)
        code, text = self.hosts.attempt(node, f"ORCHESTRATOR_SSL_CA_FILE=/etc/baton/ca.pem orchestrator-client -api https://{node}:3000 "
                                              f'-b "$(cat)" -c api -path {path}', login.encode())
        return None if code else json.loads(text)

    def await_status(self, cluster: str, pattern: str = r"\AOK", node: str = "baton1") -> None:
        try:
            wait_until(lambda: re.search(pattern, self.hosts.attempt(node, f"baton status {cluster}")[1]), LIMIT, pattern, pause=1)
        except Exception as error:
            error.add_note(self.hosts.attempt(node, f"baton status {cluster} || baton explain {cluster}")[1])
            raise

    def await_calm(self) -> None:
        """Until nothing is left that could still cause a page."""
        for cluster in self.control.variables["baton_clusters"]:
            self.await_status(cluster["name"])

        def troubles() -> list:
            return self.prometheus.troubles() + [one for one in Receiver.unresolved.copy() if one[0] != "alert.recovery"]
        try:
            wait_until(lambda: not troubles(), LIMIT, "alerts stay open", pause=1)
        except Exception as error:
            error.add_note(str(troubles()))
            raise

    def await_page(self, name: str, pattern: str) -> None:
        wait_until(lambda: any(one == name and re.search(pattern, text) for one, text in Receiver.pages), 2 * LIMIT, f"no page {name}")

    @contextlib.contextmanager
    def paging(self, *names: str):
        Receiver.pages.clear()
        yield
        self.await_calm()
        self.assertEqual(tuple(name for name, _ in Receiver.pages), names, Receiver.pages)

    def replica(self, cluster: str) -> str:
        return next(name for name in CLUSTERS[cluster] if name != self.master(cluster))

    def process_of(self, node: str) -> str:
        return self.hosts.on(node, "systemctl show --value -p InvocationID baton")

    def lose_all_nodes(self) -> None:
        self.prometheus.stop()
        for node in self.control.nodes:
            self.hosts.cut_power(node)
        for node in self.control.nodes:
            self.hosts.destroy(node)
            self.hosts.start(node)

    def master(self, cluster: str, down: tuple[str, ...] = ()) -> str:
        (writable,) = (name for name in CLUSTERS[cluster] if name not in down and sql(name, "SELECT @@read_only") == ((0,),))
        return writable

    def assert_routed(self, cluster: str) -> None:
        for proxy in self.control.nodes:
            self.assertEqual(sql(proxy, "SELECT @@hostname", "app", "app", PORTS[cluster]), ((self.master(cluster),),))

    def lead_from(self, node: str) -> None:
        def leads() -> bool:
            return self.api(node, "raft-state") == "Leader"
        wait_until(lambda: leads() or any(self.api(one, f"raft-yield/{node}") and leads() for one in self.control.nodes),
                   LIMIT, f"{node} does not lead", pause=1)

    @contextlib.contextmanager
    def without_outage(self, *proxies: str):
        with Application(list(proxies or self.control.nodes), PORTS["shop"]) as application:
            yield
        self.assertEqual((application.errors, application.missing_on(self.master("shop"))), ([], set()))
        self.assertTrue(all(application.rows.values()))

    def drill(self, node: str, cluster: str, proxy: str) -> tuple[int, str]:
        return self.hosts.attempt(node, f"cd; echo app >app; baton drill {cluster} --address {proxy}:{PORTS[cluster]} --user app "
                                        "--password-file app --yes")


class Layout(Site):
    def test_01_the_quick_start(self):
        self.hosts.on("baton1", "cat >/tmp/baton.deb; apt-get install -y --no-install-recommends /tmp/baton.deb haproxy",
                      (self.control.folder / "baton.deb").read_bytes())
        self.hosts.write("baton1", "/srv/admin", ADMIN_PASSWORD)
        self.hosts.write("baton1", "/srv/own", self.control.secrets["baton_mysql_password"])
        self.hosts.on("baton1", f"baton init -i db1:3306 {ADMIN} -password-file /srv/own -alias shop -auto-failover yes -yes; "
                                f"baton prepare shop {ADMIN} --proxy haproxy --yes || [ $? = 5 ]; systemctl restart baton")
        wait_until(lambda: self.hosts.attempt("baton1", "baton proxy haproxy shop")[1].count("server db") == 3, LIMIT, "not discovered")
        printed = self.hosts.on("baton1", "baton proxy haproxy shop | tee -a /etc/haproxy/haproxy.cfg")
        self.hosts.write("baton1", "/etc/default/haproxy", re.search("EXTRAOPTS=.*\n", printed)[0])
        self.hosts.on("baton1", "; ".join(re.findall("(?m)^#   sudo (.*)", printed)) + "; systemctl restart haproxy")
        self.await_status("shop")
        self.hosts.on("baton1", "baton switchover shop --yes; orchestrator-client -c tag -i db3:3306 -tag rack=7")

    def test_02_systemctl_reports_a_broken_configuration(self):
        self.hosts.on("baton1", "systemctl restart baton; systemctl reload baton; [ $(systemctl show --value -p NRestarts baton) = 0 ]")
        self.hosts.on("baton1", f"cp {CONFIG} /srv/good; echo '{{' >{CONFIG}")
        codes = [self.hosts.attempt("baton1", f"systemctl {verb} baton")[0] for verb in ("reload", "is-active", "restart")]
        self.hosts.on("baton1", f"cp /srv/good {CONFIG}; systemctl restart baton")
        self.assertEqual(codes, [1, 0, 1])

    def test_03_the_single_node_grows_into_the_layout(self):
        with self.paging(), self.without_outage("baton1"):
            self.assertIn("denies baton_replication_password", self.play(succeeds=False))
            self.control.secrets["baton_replication_password"] = self.hosts.on("baton1", "cat /etc/baton/baton-repl*.cnf").split('"')[3]
            self.play()
            self.prometheus.scrape(self.control.nodes)
        self.assert_routed("shop")
        self.lead_from("baton2")
        self.assertEqual((self.api("baton2", "tags/db3/3306"), len(self.api("baton2", "audit-recovery"))), (["rack=7"], 1))
        self.assertEqual(set(re.findall(r":(\d+) ", self.hosts.on("baton2", "ss -Hltn"))), {"22", "3000", "3306", "3307", "9200", "10008"})

    def test_04_a_second_run_changes_nothing_and_the_manual_has_the_files(self):
        self.assertEqual(self.play().count("changed=0 "), 3)
        written = json.loads(self.hosts.on("baton2", f"cat {CONFIG}").replace("secret-of-api", "PASSWORD")
                             .replace(self.control.secrets["slack_url"], "URL"))
        self.assertEqual(written["Webhooks"].pop()["Name"], "pager")
        self.assertEqual(json.loads(blocks("reference/site-files.md", "json")[0]) | {"#": written["#"]}, written)

        self.assertIsNone(self.api("baton3", "tag/db2/3306/by/readonly", "readonly"))
        self.assertIsNotNone(self.api("baton3", "begin-downtime/db2/3306/dba/trial/1m", "anna"))
        self.api("baton3", "end-downtime/db2/3306", "anna")
        self.assertEqual(self.api("baton3", "tags/db2/3306", "readonly"), [])
        self.assertIn("anna", self.hosts.on("baton2", "grep downtime /var/log/baton/audit.log"))

    def test_05_a_cluster_is_added(self):
        self.control.variables["baton_clusters"].append(self.control.new_cluster | {"server": "db5:3306", "observe": "1s"})
        self.control.allow_rebuilds()
        self.control.variables["baton_settings"] |= json.loads("{" + blocks("drill.md", "json")[0] + "}") | {"DrillClusters": list(PORTS)}
        with self.paging(), self.without_outage():
            self.play()
        self.assertIn("older backups can no longer be rolled forward", (self.control.folder / "log").read_text())
        prepared = self.hosts.on("baton1", f"baton prepare blog {ADMIN} --yes || [ $? = 5 ]")  # Debian lacks mysqlbinlog
        self.assertNotIn("will set these keys", prepared)
        self.assert_routed("blog")

    def test_06_the_logins_change(self):
        previous = self.control.secrets["baton_mysql_password"]
        self.control.secrets |= {"baton_api_user": "ops", "baton_api_password": "secret-of-'api\"2", "baton_mysql_password": "secret-of-2"}
        with self.paging(), self.without_outage():
            self.assertIn("denies baton_mysql_password", self.play(succeeds=False))
            with mock.patch.dict(self.control.secrets, baton_mysql_previous_password=previous):
                self.play()
            for cluster in CLUSTERS:
                sql(self.master(cluster), "ALTER USER baton IDENTIFIED BY 'secret-of-2'")
        self.assertEqual(self.api("baton3", "raft-health"), "healthy")

    def test_07_baton_is_upgraded_and_a_failure_meanwhile_pages(self):
        self.control.raise_version()
        self.lead_from("baton1")
        before, replica = self.process_of("baton2"), self.replica("blog")
        with self.paging("alert.replica"), self.without_outage(), concurrent.futures.ThreadPoolExecutor() as pool:
            run = pool.submit(self.play)
            wait_until(lambda: run.done() or self.process_of("baton2") != before, LIMIT, "no node is restarted", pause=0.5)
            sql(replica, "STOP REPLICA SQL_THREAD")
            run.result()
            self.await_page("alert.replica", replica)
            sql(replica, "START REPLICA SQL_THREAD")
        for node in self.control.nodes:
            self.assertIn(".next", self.hosts.on(node, "dpkg-query --show baton"))
            self.assertNotIn("deleted", self.hosts.on(node, "readlink /proc/$(systemctl show --value -p MainPID baton)/exe"))
            self.assertNotIn("secret-of", self.hosts.on(node, "journalctl --all; cat /var/log/baton/audit.log"))

    def test_08_a_mariadb_server_is_rebuilt_under_each_leader(self):
        with mock.patch.dict(self.control.variables, baton_ssh_user="nobody"):
            self.assertIn("The trial of the rebuild hook has failed", self.play(succeeds=False))
        self.play()
        replica = self.replica("shop")
        for node in self.control.nodes:
            self.lead_from(node)
            self.await_status("shop")
            self.assertNotIn("rebuild-hook", self.hosts.attempt(node, "baton doctor")[1])
            sql(replica, "SET STATEMENT sql_log_bin = 0 FOR CREATE DATABASE stray")
            with self.paging():
                self.hosts.on(node, f"baton detach-replica {replica}:3306; baton rebuild {replica} --yes")
            self.assertEqual(sql(replica, "SHOW DATABASES LIKE 'stray'"), ())

    def test_09_a_drill_passes_under_each_leader(self):
        self.await_status("shop")
        self.assertIn("does not begin: a hook has failed", self.drill("baton1", "shop", "baton1")[1])
        for index, node in enumerate(self.control.nodes):
            self.hosts.allow_ssh(node)
            self.lead_from(node)
            for cluster in CLUSTERS:
                self.await_status(cluster)
                code, output = self.drill(node, cluster, self.control.nodes[index - 1])
                self.assertEqual(code, 0, output)
                self.assert_routed(cluster)
        for server in CLUSTERS["shop"]:
            self.hosts.on(server, "systemctl is-active mariadb.socket")

    def test_10_a_proxy_follows_without_its_node(self):
        self.lead_from("baton1")
        self.await_status("shop")
        self.hosts.on("baton2", "systemctl stop baton")
        self.hosts.on("baton3", "orchestrator-client -c graceful-master-takeover-auto -a shop")
        master = ((self.master("shop"),),)
        wait_until(lambda: sql("baton2", "SELECT @@hostname", "app", "app") == master, LIMIT, "the proxy keeps the old master")
        self.await_status("shop", "sock on baton1 leads to")
        wait_until(lambda: re.search("routes may not lead.* on baton2", "".join(Receiver.messages)), LIMIT, "the chat is not told")
        self.hosts.on("baton2", "systemctl start baton")

    def test_11_the_leader_and_the_masters_lose_power(self):
        self.lead_from("baton3")
        self.await_calm()
        masters = tuple(map(self.master, CLUSTERS))
        Receiver.messages.clear()
        Receiver.pages.clear()
        with Application(["baton1", "baton2"], PORTS["shop"]) as shop, Application(["baton1", "baton2"], PORTS["blog"]) as blog:
            lists = [*shop.rows.values(), *blog.rows.values()]
            wait_until(lambda: all(lists), LIMIT, "no writes")
            for name in ("baton3", *masters):
                self.hosts.cut_power(name)
            before = max(map(len, lists))
            wait_until(lambda: min(map(len, lists)) > before + 5, LIMIT, "the writes do not resume through both proxies")
        self.assertEqual(shop.missing_on(self.master("shop", masters)) | blog.missing_on(self.master("blog", masters)), set())
        wait_until(lambda: "".join(Receiver.messages).count("Failover from") >= 2, LIMIT, "the chat hears of no failover")
        self.await_page("alert.node", "baton3")
        for name in masters:
            self.hosts.start(name)
        for name in masters:
            wait_until(lambda name=name: self.has_rejoined(name), LIMIT, f"{name} does not rejoin", pause=2)

    def has_rejoined(self, server: str) -> bool:
        """Does what `baton explain` advises for an old master that has a commit of its own."""
        if f"baton rebuild {server}" in self.hosts.attempt("baton1", f"baton explain {server}")[1]:
            self.hosts.attempt("baton1", f"baton rebuild {server} --force --yes")
        with contextlib.suppress(pymysql.OperationalError):
            return any(row.count("Yes") >= 2 for row in sql(server, "SHOW REPLICA STATUS"))
        return False

    def test_12_with_a_host_down_the_role_reloads_and_refuses_a_restart(self):
        running = self.control.nodes[:2]
        before = [(self.process_of(node), self.hosts.on(node, f"cat {CONFIG}")) for node in running]
        logins, settings = self.control.variables["baton_logins"], self.control.variables["baton_settings"]
        logins["ben"] = self.control.hash_of("ben")
        del logins["anna"]
        with self.without_outage(*running):
            with mock.patch.dict(settings, HAProxyHoldTraffic=False):
                self.assertIn("restarted for HAProxyHoldTraffic, which is not safe while baton3", self.play(succeeds=False))
            self.assertEqual([(self.process_of(node), self.hosts.on(node, f"cat {CONFIG}")) for node in running], before)
            settings["ReasonableReplicationLagSeconds"] = 20
            self.play()
        for node, (process, _) in zip(running, before, strict=True):
            self.assertEqual((self.process_of(node), self.api(node, "raft-health", "ben"), self.api(node, "raft-health", "anna")),
                             (process, "healthy", None))
            self.assertIn("changed ReasonableReplicationLagSeconds", self.hosts.on(node, "journalctl -u baton"))
        self.await_page("BatonNodeDown", "baton3")

    def replace_baton3(self, name: str) -> None:
        self.hosts.destroy("baton3")
        self.hosts.start(name)
        self.control.nodes[2] = name
        with self.without_outage("baton1", "baton2"):
            self.play()
        self.assertCountEqual(self.api(name, "raft-peers"), [f"{node}:10008" for node in self.control.nodes])
        for cluster in CLUSTERS:
            self.assert_routed(cluster)

    def test_13_the_dead_host_is_replaced_under_its_name(self):
        for cluster in CLUSTERS:
            self.hosts.on("baton1", f"orchestrator-client -c ack-cluster-recoveries -alias {cluster} -reason repaired")
        self.await_page("BatonDestinationBehind", "baton3")
        with self.paging():
            self.replace_baton3("baton3")

    def test_14_a_running_host_is_replaced_under_another_name(self):
        with self.paging():
            self.hosts.on("baton1", "baton drain --host baton3 --reason replacement --yes")
            self.prometheus.scrape(self.control.nodes[:2])
            self.replace_baton3("baton4")
            self.hosts.on("baton1", "baton undrain --host baton3 --yes")
            self.prometheus.scrape(self.control.nodes)

    def test_15_a_node_that_does_not_start_ends_the_run(self):
        self.lead_from("baton1")
        with self.without_outage():
            with mock.patch.dict(self.control.variables["baton_settings"], HAProxyAgentAddress=":22"):  # sshd has that port
                self.assertIn("Unable to restart service baton", self.play(succeeds=False))
            self.assertEqual([self.api(node, "raft-state") for node in self.control.nodes], ["Leader", None, "Follower"])
            self.play()

    def test_16_the_site_is_restored_from_a_backup(self):
        self.lead_from("baton1")
        self.await_calm()
        self.hosts.on("baton1", re.search(r"\$ (.*)", blocks("backup.md", "console")[0])[1])
        (self.control.folder / "monday.backup").write_bytes((self.hosts.folder / "baton1/disk/var/lib/baton/monday.backup").read_bytes())
        recoveries = self.api("baton1", "audit-recovery")
        self.hosts.on("baton1", "baton switchover shop --yes")  # the backup does not know the master
        self.await_calm()
        flags = blocks("backup.md", "sh")[0].split("site.yml")[1].strip()
        self.assertIn("has data in /var/lib/baton", self.play(flags, succeeds=False))
        self.lose_all_nodes()
        with self.paging():
            self.play(flags)
            self.prometheus.scrape(self.control.nodes)
        self.assertEqual((self.api("baton2", "tags/db3/3306"), [one["UID"] for one in self.api("baton2", "audit-recovery")]),
                         (["rack=7"], [one["UID"] for one in recoveries]))
        for cluster in CLUSTERS:
            self.hosts.on("baton1", f"baton switchover {cluster} --yes")
            self.await_status(cluster)
            self.assert_routed(cluster)

    def test_17_a_cluster_is_removed(self):
        self.control.variables["baton_removed_clusters"] = [self.control.variables["baton_clusters"].pop()["name"]]
        with self.paging(), self.without_outage():
            self.play()
            self.hosts.on("baton1", "baton forget-cluster blog")
        self.assertNotIn("blog", self.hosts.on("baton2", "baton status; cat /etc/haproxy/haproxy.cfg"))

    def test_18_one_run_builds_it_on_empty_hosts(self):
        self.lose_all_nodes()
        with self.paging():
            self.play()
            self.prometheus.scrape(self.control.nodes)
        self.assert_routed("shop")
        self.assertEqual(self.play("--check").count("changed=0 "), 3)
