# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The image in a real Kubernetes: with the shipped manifest, and in pods as Percona's operator makes them."""

import json
import pathlib
import tempfile

import yaml

from .cluster import DATA, SERVERS, BesideMySql, name_of
from .compose import FILES, manual_commands

TAG = f"{name_of(SERVERS[1])}/3306"


class Manifest(BesideMySql):
    def follow_manual(self, heading: str) -> None:
        for command in manual_commands(heading):
            if "port-forward" not in command:
                self.wait(lambda command=command: self.node.attempt(command, folder=self.folder).returncode == 0, command)

    def write_manifest(self, nodes: int) -> None:
        objects = list(yaml.safe_load_all((FILES / "kubernetes.yaml").read_bytes()))
        files = objects[0]["data"]
        files["orchestrator.conf.json"] = json.dumps(json.loads(files["orchestrator.conf.json"]) | {
            "DiscoverySeeds": [name_of(SERVERS[0])], "RaftNodes": [f"baton-{number}.baton-raft" for number in range(nodes)]})
        objects[-1]["spec"]["replicas"] = nodes
        (self.folder / "kubernetes.yaml").write_text(yaml.safe_dump_all(objects), encoding="utf-8")

    def assert_group(self, nodes: int) -> None:
        self.await_rollout("baton")
        for pod in (f"baton-{number}" for number in range(nodes)):
            self.wait(lambda pod=pod: len(self.api(pod, "raft-peers") or []) == nodes and self.api(pod, f"tags/{TAG}") == ["kept=yes"],
                      f"{pod} is in the group, and has its data")

    def test_a_master_is_replaced_and_the_group_is_restarted_and_grown(self):
        self.folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        (self.folder / "mysql-password").write_text("baton\n", encoding="utf-8")
        (self.folder / "http-password").write_text("secret\n", encoding="utf-8")
        self.write_manifest(3)
        self.follow_manual("Kubernetes")
        self.await_rollout("baton")
        self.await_known_by_name("baton-0")
        self.call("baton-1", f"tag/{TAG}/kept/yes")

        # The master's pod returns under another address: first after the failover, then as fast as it can.
        self.write(SERVERS[0])
        self.hold_back(SERVERS[0])
        self.write(self.await_master(SERVERS[1:]))
        self.kubectl("uncordon node1")
        master = self.await_master()
        self.await_known_by_name("baton-0")
        self.call("baton-0", "ack-all-recoveries?comment=seen")
        self.kubectl(f"delete pod {master}")
        self.write(self.await_master())
        self.assert_all_have_the_rows()
        self.await_known_by_name("baton-0")

        self.kubectl("rollout restart statefulset/baton")
        self.assert_group(3)
        self.write_manifest(5)
        self.follow_manual("Five nodes")
        self.assert_group(5)
        self.follow_manual("From orchestrator's image")
        self.assert_group(5)
        self.await_known_by_name("baton-4")


class Percona(BesideMySql):
    pods = tuple(f"shop-orc-{number}" for number in range(3))

    def deploy(self) -> None:
        self.sql(SERVERS[0], "CREATE DATABASE sys_operator; CREATE VIEW sys_operator.heartbeat AS SELECT NOW() AS ts")
        self.kubectl(f"create configmap operator --from-file={DATA}/percona-start --from-file={DATA}/../raft/operators/percona.json")
        self.kubectl(f"apply -f {DATA}/percona.yaml")
        self.apply(*({"apiVersion": "v1", "kind": "Service", "metadata": {"name": pod},
                      "spec": {"selector": {"statefulset.kubernetes.io/pod-name": pod},
                               "ports": [{"name": "web", "port": 3000}, {"name": "raft", "port": 10008}]}} for pod in self.pods))
        first = self.wait(lambda: self.api(self.pods[0], "discover/shop-mysql/3306"), "the first pod responds")
        self.assertEqual(first["Message"], "Unauthorized")
        self.await_rollout("shop-orc")
        self.call(self.pods[0], "discover/shop-mysql/3306")
        self.await_known_by_name(self.pods[0])
        self.call(self.pods[0], f"tag/{TAG}/kept/yes")

    def assert_data_is_kept(self) -> None:
        self.await_rollout("shop-orc")
        for pod in self.pods:
            self.wait(lambda pod=pod: self.api(pod, "raft-health") == "healthy", f"{pod} is in a group")
            self.assertEqual(self.api(pod, f"tags/{TAG}"), ["kept=yes"])

    def play_calls(self, pod: str) -> None:
        for host, error in (("shop-nowhere", "no such host"), ("10.96.255.254", "i/o timeout")):
            message = self.api(pod, f"discover/{host}/3306")["Message"]
            if error not in message:
                self.fail(f"discover/{host}: {message}\n{self.logs()}")
        self.assertEqual(self.api(pod, "master/shop.default")["InstanceAlias"], SERVERS[0])
        self.assertEqual(sorted(one["InstanceAlias"] for one in self.api(pod, "cluster/shop.default")), list(SERVERS))
        for path in (f"stop-replica/{name_of(SERVERS[2])}/3306", f"start-replica/{name_of(SERVERS[2])}/3306",
                     f"begin-downtime/{name_of(SERVERS[0])}/3306/operator/switchover/60s",
                     f"graceful-master-takeover-auto/shop.default/{SERVERS[2]}/3306", f"end-downtime/{name_of(SERVERS[0])}/3306",
                     f"set-writeable/{name_of(SERVERS[2])}/3306"):
            self.call(pod, path)
        self.assertEqual(self.await_master(), SERVERS[2])

    def test_a_rolling_restart_keeps_the_group_and_replaces_a_master_that_dies_in_it(self):
        self.deploy()
        self.play_calls(self.pods[1])
        master = SERVERS[2]
        self.write(master)
        uid = f"get pod {self.pods[1]} --ignore-not-found -o jsonpath={{.metadata.uid}}"
        before = self.kubectl(uid)
        self.kubectl("rollout restart statefulset/shop-orc")
        self.wait(lambda: self.kubectl(uid) != before, "the second pod is replaced")
        self.hold_back(master)
        self.write(self.await_master(SERVERS[:2]))
        self.assert_data_is_kept()
        # The restart may end the leader during the failover. The next leader then rolls it back, and begins another.
        recoveries = self.api(self.pods[0], "audit-recovery")
        successes = [one["IsSuccessful"] for one in recoveries]
        errors = [" ".join(one["AllErrors"]) for one in recoveries if not one["IsSuccessful"]]
        self.assertEqual((successes[0], successes.count(True)), (True, 2), errors)
        self.assertEqual([one for one in errors if "the former process ended" not in one], [])
        self.assertLess(len(errors), len(self.pods), errors)

        # The service's name has led to a pod that is gone.
        self.call(self.pods[0], "discover/shop-mysql/3306")
        self.call(self.pods[0], f"forget/{master}/3306")

        # The operator removes a member before it scales down, and adds one when it scales up.
        peers = self.api(self.pods[0], "raft-peers")
        follower = next(peer for peer in peers if peer != self.api(self.pods[0], "raft-leader"))
        asked = next(pod for pod in self.pods if not follower.startswith(pod))
        for change, count in (("remove", 2), ("add", 3)):
            self.wait(lambda change=change, count=count: self.api(asked, f"raft-{change}-peer/{follower}")
                      and len(self.api(asked, "raft-peers") or []) == count, f"raft-{change}-peer")
        self.assert_data_is_kept()

        self.kubectl("set env statefulset/shop-orc BATON_RAFT_REPLACE_LOST_MAJORITY=true")
        self.assert_data_is_kept()
        self.kubectl(f"delete pod {self.pods[1]} {self.pods[2]}")
        self.assert_data_is_kept()
