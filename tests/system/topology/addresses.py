# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers have host names and addresses of their own. Addresses change, and DNS forgets names, keeps old records, or hangs."""

import json
import subprocess

from harness import nameserver
from sandbox import process
from sandbox.grants import ACCOUNT, PASSWORD

from .. import servers
from ..changes.returning import Returning
from ..failover.killing import address_of


class Named(Returning):
    netns, bind, semi_sync, begins, timeouts = True, "0.0.0.0", False, False, "tuned"
    settings = {"MySQLHostnameResolveMethod": "@@report_host", "DiscoverByShowSlaveHosts": False}

    def setUp(self):
        super().setUp()
        self.dns = self.enterContext(nameserver.running(self.sb))
        self.addresses = {node.name: node.host for node in self.sb.nodes}
        for node in self.sb.nodes:
            self.sb.fault(node.name, "stop")
            node.host = f"{node.name}.shop.test"
            self.dns.set(node.host, self.addresses[node.name])
            node.argv = [word for word in node.argv if not word.startswith("--report-host=")] + [f"--report-host={node.host}"]
            self.sb.fault(node.name, "start")
        word = self.kind.replica_word
        change, source = ("CHANGE MASTER TO", "MASTER") if word == "SLAVE" else ("CHANGE REPLICATION SOURCE TO", "SOURCE")
        target = f"{source}_HOST = '{self.sb.master.host}', {source}_PORT = {self.sb.master.port}"
        for node in self.sb.nodes[1:]:
            node.sql(f"STOP {word}; {change} {target}; START {word}")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.begin()
        self.wait(lambda: self.known() == [node.address for node in self.sb.nodes], process.HANG_LIMIT, "Baton has learned the names")

    def cut_off(self, name):
        for other in ("ctl", *(node.name for node in self.sb.nodes if node.name != name)):
            self.sb.cut(name, other)

    def ip(self, name, *words):
        subprocess.run(self.sb.argv_in(name, ["ip", "address", *words, "dev", "eth0"]), check=True)

    def renumber(self, name):
        """Gives the host another address, and returns it. DNS still has the old one."""
        prefix, number = self.addresses[name].rsplit(".", 1)
        self.ip(name, "delete", f"{self.addresses[name]}/24")
        self.addresses[name] = f"{prefix}.{int(number) + 100}"
        self.ip(name, "add", f"{self.addresses[name]}/24")
        return self.addresses[name]

    def successor(self):
        recovery = self.wait(lambda: self.successful("n1"), 40, "n1 is replaced")
        return next(node for node in self.sb.nodes if node.address == address_of(recovery["SuccessorKey"]))

    def returns_writable(self):
        self.sb.master.argv.append("--read-only=0")
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.master), 20, "the old master is made read-only")

    def known(self):
        return sorted(address_of(one["Key"]) for one in self.baton.get("all-instances"))


class Renumbered(Named):
    def test_an_old_master_is_fenced_at_its_new_address(self):
        self.replaced()
        self.dns.set(self.sb.master.host, self.renumber("n1"))
        self.returns_writable()

    def test_an_old_master_is_fenced_while_its_name_is_gone(self):
        self.replaced()
        self.dns.forget(self.sb.master.host)
        self.baton.restart()
        self.returns_writable()

    def test_replicas_at_new_addresses_are_promoted_by_name(self):
        for name in ("n2", "n3"):
            self.sb.fault(name, "kill9")
            self.renumber(name)
            self.sb.fault(name, "start")
        self.wait(lambda: all(self.baton.instance(name)["IsLastCheckValid"] and self.baton.instance(name)["Uptime"] > 8
                              and self.baton.instance(name)["ReplicationIOThreadRuning"] for name in ("n2", "n3")),
                  process.HANG_LIMIT, "both are found at their new addresses")
        self.sb.fault("n1", "kill9")
        successor = self.successor()
        for name in ("n2", "n3"):
            self.dns.set(self.sb.node(name).host, self.addresses[name])
        self.assertIs(self.settled(40), successor)
        self.assertEqual(self.known(), [node.address for node in self.sb.nodes])

    def test_another_server_at_the_dead_masters_address_is_left_alone(self):
        self.move("register-candidate", "n3", "", "/prefer")
        self.baton.stop()
        self.sb.fault("n1", "kill9")
        self.dns.forget(self.sb.master.host)
        taken = self.addresses["n1"]
        self.renumber("n1")
        self.ip("n3", "add", f"{taken}/24")
        subprocess.run(self.sb.argv_in("ctl", ["ip", "neighbour", "delete", taken, "dev", "eth0"]), check=True)
        self.baton.start()
        successor = self.successor()
        self.assertEqual(successor.name, "n3")
        self.holds_for(5, lambda: servers.writeable(successor), "the new master was fenced at the old one's address")

    def test_a_master_is_replaced_while_the_name_server_hangs(self):
        self.dns.hang()
        self.sb.fault("n1", "kill9")
        self.wait(lambda: any(servers.writeable(node) for node in self.sb.nodes[1:]), process.HANG_LIMIT, "a replica is promoted")
        self.dns.hang(False)
        self.settled(60)


class SilentWithoutName(Named):
    settings = Named.settings | {"SilentMasterWaitMilliseconds": 20_000}

    def test_a_silent_master_gets_its_wait_although_its_name_is_gone(self):
        self.ends_otherwise = "n1 stays cut off"
        self.dns.forget(self.sb.master.host)
        self.cut_off("n1")
        self.holds_for(12, lambda: not self.baton.recoveries(), "it was replaced before the wait had ended")
        self.successor()


class RestartedWithoutName(Named):
    settings = Named.settings | {"SilentMasterWaitMilliseconds": 0}

    def test_replicas_that_restart_after_the_loss_still_confirm_it(self):
        self.ends_otherwise = "n1 stays cut off"
        self.baton.api("disable-global-recoveries")
        self.sb.master.sql("CREATE DATABASE received")
        self.dns.forget(self.sb.master.host)
        self.cut_off("n1")
        self.wait(lambda: self.baton.finding("n1"), 40, "the master is missed")
        for node in self.sb.nodes[1:]:
            self.sb.fault(node.name, "stop")
            node.argv.append("--relay-log-recovery=1")
            self.sb.fault(node.name, "start")
        self.wait(lambda: ["server host 'n1.shop.test'" in one["LastIOError"]
                           for one in map(self.baton.instance, ("n2", "n3"))] == [True, True], 40, "Baton sees the restarted replicas")
        self.baton.api("enable-global-recoveries")
        self.successor()


class ByAddress(Named):
    same_everywhere = True

    def test_doctor_warns_of_replicas_that_the_service_would_know_by_address(self):
        def warned(method: str) -> list[str]:
            self.baton.settings["MySQLHostnameResolveMethod"] = method
            argv = [self.baton.binary, "doctor", "-json", "-config", str(self.baton.write_config()), "-i", self.sb.master.address]
            done = subprocess.run(self.sb.argv_in("ctl", argv), capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False)
            return [server for one in json.loads(done.stdout)["clusters"][0]["checks"] if one["rule"] == "server-name"
                    for server in one["servers"]]
        self.assertEqual(warned("@@report_host"), [])
        self.assertEqual(warned("none"), [node.address for node in self.sb.nodes[1:]])


class ShortNames(Named):
    same_everywhere = True

    def test_the_leading_labels_of_a_name_are_enough(self):
        port = self.sb.master.port
        self.baton.get(f"graceful-master-takeover-auto/{self.sb.master.address}/n2/{port}", timeout=60)
        self.assert_master("n2")
        self.baton.api(f"forget/n3.shop/{port}")
        self.assertNotIn(self.address("n3"), self.known())
        self.baton.discover("n3")


class AccountOfCluster(Named):
    """The only account is configured for a cluster and its master's name, and replicas are found by their addresses."""

    def configured(self):
        entry = {"cluster": "shop", "host": "n1.shop.test", "port": self.sb.master.port, "user": ACCOUNT, "password": PASSWORD}
        return super().configured() | {"MySQLTopologyUser": None, "MySQLTopologyPassword": None, "mysqlTopologyCredentials": [entry]}

    def test_the_replicas_are_known_by_name(self):
        self.wait(lambda: self.known() == [node.address for node in self.sb.nodes], 30, "all are known by name")


class OwnPorts(Returning):
    """Each server has an address and a port of its own, and no report_host."""

    netns, bind, semi_sync, begins, flavors = True, "0.0.0.0", False, False, ("mysql84",)

    def test_no_server_is_invented(self):
        for number, node in enumerate(self.sb.nodes[1:], 1):
            self.sb.fault(node.name, "stop")
            node.port += number
            node.argv = [word for word in node.argv if not word.startswith(("--report-", "--port="))] + [f"--port={node.port}"]
            self.sb.fault(node.name, "start")
        self.begin()
        self.move("graceful-master-takeover-auto", "n1", "n2")
        self.assert_master("n2")
        real = {node.address for node in self.sb.nodes}

        def listed():
            everyone = self.baton.get("all-instances")
            return {address_of(key) for one in everyone for key in [one["Key"], *one["Replicas"]]}
        self.holds_for(7, lambda: listed() == real, "Baton lists a server that does not exist")


class CutOffWithoutName(Named):
    nodes = 2

    def test_a_master_that_only_baton_cannot_reach_is_not_replaced(self):
        self.dns.forget(self.sb.master.host)
        self.sb.cut("ctl", "n1")
        word = self.kind.replica_word
        self.sb.node("n2").sql(f"STOP {word} IO_THREAD; START {word} IO_THREAD")
        self.holds_for(15, lambda: not self.baton.recoveries(), "the healthy master was replaced")
        self.dns.set(self.sb.master.host, self.addresses["n1"])
        self.sb.mend("ctl", "n1")
        self.assert_master("n1")
