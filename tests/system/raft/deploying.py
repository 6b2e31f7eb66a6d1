# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Raft nodes as they are deployed: as pods of Kubernetes operators, and behind mutual TLS. No database server runs.

data/raft/operators has the keys and values of Percona's operator for MySQL, of Bitpoke's mysql-operator and of Vitess's former
Helm chart. Hosts, passwords and the hooks' commands are this test's own; POD stands for a pod's name.
"""

import concurrent.futures
import contextlib
import http.client
import ipaddress
import json
import pathlib
import random
import re
import shutil
import ssl
import subprocess
import tempfile

from cryptography import x509
from harness import Baton
from harness.baton import free_port
from harness.raftgroup import name_of, replace, stored, wipe
from sandbox import TooLate, process
from support import certificates

from .regrouping import TAGS, TlsBaton, Trio
from ..stage import OPTIONS

OPERATORS = pathlib.Path(__file__).parents[2] / "data/raft/operators"
DOMAINS = ("", ".orc.test", ".shop.test", ".orc.shop.test", ".shop.svc.test")
RAFT_PORT = 10008
OWN_MOUNTS = ["unshare", "--user", "--map-root-user", "--mount"]


class Pod(Baton):
    """Has the operator's settings and no others, and finds the other pods' names in a hosts file of its own."""

    def __init__(self, operator: str, name: str, hosts: pathlib.Path) -> None:
        super().__init__(None, OPTIONS.baton)
        self.hosts, self.store = hosts, self.folder / "orc.db"
        port = next(one for one in iter(free_port, None) if one != RAFT_PORT)
        text = (OPERATORS / f"{operator}.json").read_text(encoding="utf-8")
        for published, here in (('":3000', f'"0.0.0.0:{port}'), (":3000", f":{port}"), ("POD", name),
                                ("/var/lib/orchestrator", str(self.folder)), ("/etc/orchestrator", str(hosts.parent))):
            text = text.replace(published, here)
        self.settings = json.loads(text)

    def command_line(self, arguments: list[str]) -> list[str]:
        return [*OWN_MOUNTS, "sh", "-c", 'mount --bind "$0" /etc/hosts && exec "$@"', str(self.hosts), *super().command_line(arguments)]


class Operated(Trio):
    size = 0

    def deploy(self, operator: str) -> list[Pod]:
        """Three pods, not yet started. Each has a loopback address of its own, so raft's port stays as it is published."""
        if subprocess.run([*OWN_MOUNTS, "mount", "--bind", "/etc/hosts", "/etc/hosts"], capture_output=True, check=False).returncode:
            self.skipTest("a hosts file of its own needs user namespaces")
        mounted = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        network = f"127.{random.randrange(1, 255)}.{random.randrange(256)}"
        (mounted / "hosts").write_text("".join(f"{network}.{number + 1} orc-{number}{domain}\n" for number in range(3) for domain in DOMAINS))
        (mounted / "orc-topology.cnf").write_text("[client]\nuser = orchestrator\npassword = secret\n")
        (mounted / "ssl").mkdir()
        authority = certificates.Maker(mounted / "ssl", "ca")
        authority.server("tls", authority.new_key("tls"))
        for name in ("ca", "tls"):
            (mounted / f"ssl/{name}.pem").rename(mounted / f"ssl/{name}.crt")
        pods = [Pod(operator, f"orc-{number}", mounted / "hosts") for number in range(3)]
        self.group.nodes += pods
        return pods

    def await_probe(self, pod: Pod, path: str) -> None:
        self.group.wait(lambda: pod.client.raw(path)[0] == 200, 30, f"{name_of(pod)} fails the probe {path}")

    def await_members(self, pods: list[Pod]) -> None:
        """All are ready, and a write to any of them reaches the leader."""
        for number, pod in enumerate(pods):
            self.group.wait(lambda pod=pod: len(pod.get("raft-peers") or []) == len(pods), 30, "not all are members")
            self.await_probe(pod, "raft-health")
            self.tag(pod, f"through-{number}")

    def test_perconas_pods_start_one_after_the_other(self):
        pods = self.deploy("percona")
        for pod in pods:  # the next one is made when this one is ready, long before there is a quorum
            self.await_probe(pod.start(), "health")
            self.await_probe(pod, "lb-check")
        self.await_members(pods)
        self.assert_tags(["through-0", "through-1", "through-2"])

    def test_perconas_operator_adds_pods_that_run_to_a_single_one(self):
        def add(name: str) -> None:
            self.group.wait(lambda: first.client.raw(f"raft-add-peer/{name}", timeout=60)[0] == 200, 60, f"{name} is not added")
        first, *later = pods = self.deploy("percona")
        names = first.settings["RaftNodes"]
        self.tag(first.start(RaftNodes=names[:1], RaftEnabledSingleNode=True), "kept")
        for pod in later:
            self.await_probe(pod.start(), "health")
        with concurrent.futures.ThreadPoolExecutor() as pool:
            list(pool.map(add, names[1:]))
        self.await_members(pods)
        self.assert_tags(["kept"])

    def test_perconas_operator_adds_a_pod_before_it_runs(self):
        first, second, _ = self.deploy("percona")
        names = first.settings["RaftNodes"][:2]
        self.tag(first.start(RaftNodes=names[:1], RaftEnabledSingleNode=True), "kept")
        first.client.raw(f"raft-add-peer/{names[1]}", timeout=60)  # it asks once, and only logs the answer
        second.start(RaftNodes=names)
        self.await_members([first, second])
        self.assert_tags(["kept"])

    def test_a_new_pod_joins_before_its_service_leads_to_it(self):
        pods = self.deploy("percona")
        hosts = pods[0].hosts
        ready = hosts.read_text()
        for pod in pods:
            pod.start()
        self.await_members(pods)
        for number in (2, 1, 0):
            # An address at which nothing listens, as that of a service without a ready pod.
            unready = re.sub(rf"\.\d+( orc-{number}\.shop\.)", r".99\1", ready)
            with open(hosts, "r+b", buffering=0) as file:
                file.write(unready.ljust(len(ready) + 9).encode())
            pods[number].stop()
            shutil.rmtree(pods[number].folder / "baton-raft")
            wipe(pods[number], log=False)
            self.await_probe(pods[number].start(), "raft-health")
        with open(hosts, "r+b", buffering=0) as file:
            file.write(ready.ljust(len(ready) + 9).encode())
        self.assert_tags(["through-0", "through-1", "through-2"])

    def test_bitpokes_single_pod_has_no_raft_nodes_and_becomes_three(self):
        first, *later = pods = self.deploy("bitpoke")
        names = first.settings["RaftNodes"]
        self.await_probe(first.start(RaftNodes=[]), "raft-health")
        self.tag(first, "kept")
        for pod in later:
            pod.start()
        first.restart(RaftNodes=names)
        self.await_members(pods)
        self.assert_tags(["kept"])

    def test_vitess_pods_have_their_backends_in_memory(self):
        pods = self.deploy("vitess")
        for pod in pods:
            pod.start()
        self.await_members(pods)
        self.tag(pods[0], "kept")
        for pod in pods:
            pod.kill9()
        for pod in pods:
            pod.start()
        self.await_members(pods)
        self.group.wait(lambda: "kept=x" in (pods[0].get("tags/db1/3306") or []), 30, "a tag is lost")


class Rolling(Trio):
    def test_the_leader_may_lose_its_disk_as_soon_as_a_node_with_a_new_one_is_healthy(self):
        def restart_empty(node: Baton) -> None:
            node.stop()
            wipe(node)
            node.start()
            try:  # hardly a pause: the leader has to go right after the members have changed
                process.wait_until(lambda: node.client.raw("raft-health")[0] == 200, 60, "", 0.001)
            except TooLate as error:  # a second try may miss that moment, and would hide it
                raise AssertionError(f"{name_of(node)} is never taken in\n{self.group.logs(10)}") from error
        self.tag(self.group.start(), "kept")
        for _ in range(5):
            leader = self.group.whole()
            restart_empty(self.group.others(leader)[0])
            restart_empty(leader)
        self.assert_tags(["kept"])


class Replaceable(Trio):
    def start_with_a_tag(self) -> Baton:
        """Starts the group with RaftReplaceLostMajority; returns the leader when all nodes have the tag."""
        for node in self.group.nodes:
            node.settings["RaftReplaceLostMajority"] = True
        leader = self.group.start()
        self.tag(leader, "kept")
        self.assert_tags(["kept"])
        return leader


class LosingTheMajority(Replaceable):
    def test_the_survivor_says_what_to_do(self):
        leader = self.group.start()
        replace(self.group.others(leader))
        self.await_why(leader, "run raft-force-new-group there, or set RaftReplaceLostMajority")

    def test_a_setting_lets_the_survivor_begin_a_new_group(self):
        leader = self.start_with_a_tag()
        names = ["kept"]
        for survivor_leads in (True, False, True):
            names.append(f"t{len(names)}")
            self.tag(leader, names[-1])
            self.assert_tags(names)
            replace(self.group.others(leader if survivor_leads else self.group.others(leader)[0]))
            leader = self.group.whole()
            self.assert_tags(names)

    def test_a_survivor_that_is_killed_once_it_leaves_the_group_keeps_the_data(self):
        survivor = self.start_with_a_tag()
        replace(self.group.others(survivor))
        process.wait_until(lambda: "This node leaves the group" in survivor.log_text(), 60, "it keeps its log", 0.001)
        survivor.kill9()
        self.group.start()
        self.assert_tags(["kept"])


class LosingThreeOfFive(Replaceable):
    size = 5

    def test_the_two_survivors_begin_one_group(self):
        leader = self.start_with_a_tag()
        replace(self.group.others(leader)[:3])
        self.group.whole(60)
        self.assert_tags(["kept"])


class Forwarding(Trio):
    """The nodes' certificate is of the unit `nodes`; the clients' are of `dba` and `web`."""

    def setUp(self) -> None:
        super().setUp()
        self.files = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        authority = certificates.Maker(self.files, "ca")
        node = authority.builder(certificates.name("node", ("nodes",)), authority.new_key("node"))
        address = x509.SubjectAlternativeName([x509.IPAddress(ipaddress.ip_address("127.0.0.1"))])
        authority.write("node", authority.signed(node.add_extension(address, critical=False)))
        for unit in ("dba", "web"):
            authority.client(unit, (unit,))
        for one in self.group.nodes:
            one.__class__ = TlsBaton
            one.start(UseSSL=True, UseMutualTLS=True, SSLValidOUs=["dba", "nodes"], SSLCAFile=str(self.files / "ca.pem"),
                      SSLCertFile=str(self.files / "node.pem"), SSLPrivateKeyFile=str(self.files / "node.key"))

    def ask(self, node: Baton, unit: str | None, path: str) -> tuple[int, str]:
        context = ssl.create_default_context(cafile=self.files / "ca.pem")
        if unit:
            context.load_cert_chain(self.files / f"{unit}.pem", self.files / f"{unit}.key")
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", node.client.port, timeout=30, context=context)) as connection:
            connection.request("GET", f"/api/{path}")
            answer = connection.getresponse()
            return answer.status, answer.read().decode()

    def test_a_follower_checks_the_clients_certificate_and_shows_the_leader_its_own(self):
        for number, node in enumerate(self.group.nodes):
            for path in (f"tag/db1/3306/t{number}/x", "routed-leader-check"):
                self.group.wait(lambda node=node, path=path: self.ask(node, "dba", path)[0] == 200, 60, f"{path} is not passed on")
            self.assertEqual([self.ask(node, unit, "tag/db1/3306/refused/x")[0] for unit in ("web", None)], [403, 403])
        self.group.assert_alike()
        self.assertEqual(sorted(stored(self.group.nodes[0], TAGS)), [("t0",), ("t1",), ("t2",)])
        for node in self.group.nodes:
            node.settings["SSLValidOUs"] = ["dba"]
            node.write_config()
            self.assertEqual(self.ask(node, "dba", "reload-configuration")[0], 200)

        def refusals() -> list[str]:
            answers = [self.ask(node, "dba", "tag/db1/3306/t0/x") for node in self.group.nodes]
            return [text for status, text in answers if status == 403]
        self.assertIn("is of nodes, which is no organizational unit that may enter",
                      self.group.wait(refusals, 60, "the leader takes requests from a unit that is not valid")[0])
