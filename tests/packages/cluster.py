# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A Kubernetes of one node, and three MySQL servers in a StatefulSet."""

import functools
import json
import pathlib
import shlex
import tempfile
import unittest
import uuid
from collections.abc import Callable
from typing import Any

from sandbox import SandboxError, process
from support import certificates

from . import engine
from .platforms import REPOSITORY

DATA = REPOSITORY / "tests/data/kubernetes"
SERVERS = tuple(f"shop-mysql-{number}" for number in range(3))
_PROGRAMS = {"kubernetes-server": "kubernetes-server=1.34", "kubernetes-client": "kubernetes-client=1.34", "conda-etcd": "etcd",
             "coredns": "coredns"}
_ROLE = ("SELECT @@read_only; SELECT HOST FROM performance_schema.replication_connection_configuration "
         "JOIN performance_schema.replication_connection_status USING (CHANNEL_NAME) WHERE SERVICE_STATE = 'ON'")
_IMPORT = "ctr --address /run/kcontainerd/c.sock --namespace k8s.io images import -"


@functools.cache
def cluster() -> engine.Node:
    """Where `kubectl` works, with the images baton and mysql:8.4. Raises CannotBeHad."""
    node, docker = engine.node(), engine.docker()
    for name, package in _PROGRAMS.items():
        node.install(name, package)
    node.output(str(pathlib.Path(__file__).with_name("kubernetes.sh")))
    docker.output("docker build -t localhost/pause:1 -", 'FROM baton\nENTRYPOINT ["tini", "--", "sleep", "infinity"]\nCMD []\n')
    images = shlex.quote(str(node.folder / "images.tar"))
    docker.output(f"docker save -o {images} baton:latest mysql:8.4 localhost/pause:1")
    node.output(f"{_IMPORT} <{images} && rm {images}")
    ready = "kubectl get serviceaccount default && kubectl wait --for=condition=Ready node/node1"
    process.wait_until(lambda: node.attempt(ready).returncode == 0, engine.LIMIT, "Kubernetes starts", 1)
    return node


def name_of(pod: str) -> str:
    """A MySQL server's report_host."""
    return f"{pod}.shop-mysql.default"


class BesideMySql(unittest.TestCase):
    """Begins with a master and two replicas. Whatever a test has created is deleted after it."""

    def setUp(self) -> None:
        with engine.skipped_if_missing(self):
            self.node = cluster()
        self.addCleanup(self.kubectl, "delete statefulsets,pods,pvc,pv,secrets,configmaps,services,networkpolicies,pdb "
                                      "--field-selector metadata.name!=kubernetes --grace-period=1")
        for _ in range(8):
            self.add_volume(f"volume-{uuid.uuid4()}")
        folder = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory()))
        authority = certificates.Maker(folder, "ca")
        authority.write("tls", authority.signed(authority.builder(certificates.name("shop"), authority.new_key("tls"))))
        self.kubectl(f"create secret generic tls --from-file=ca.crt={folder}/ca.pem --from-file=tls.crt={folder}/tls.pem "
                     f"--from-file={folder}/tls.key")
        self.kubectl("create configmap start-mysql --from-file=resources/container/start-mysql")
        self.kubectl(f"apply -f {DATA}/mysql.yaml")
        self.await_master()
        self.sql(SERVERS[0], "CREATE TABLE shop.orders (id INT AUTO_INCREMENT PRIMARY KEY)")
        self.rows = 0

    def add_volume(self, name: str) -> None:
        path = f"/var/lib/volumes/{name}"
        self.node.output(f"mkdir -p {path}")
        terms = [{"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "Exists"}]}]
        self.apply({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": name},
                    "spec": {"capacity": {"storage": "2Gi"}, "accessModes": ["ReadWriteOnce"], "local": {"path": path},
                             "nodeAffinity": {"required": {"nodeSelectorTerms": terms}}}})

    def kubectl(self, arguments: str, given: str = "") -> str:
        return self.node.output(f"kubectl {arguments}", given)

    def apply(self, *objects: dict) -> None:
        self.kubectl("apply -f -", "\n".join(map(json.dumps, objects)))

    def wait(self, condition: Callable[[], Any], what: str) -> Any:
        try:
            return process.wait_until(condition, engine.LIMIT, what, 1)
        except SandboxError as error:
            raise SandboxError(f"{error}\n{self.logs()}") from None

    def logs(self) -> str:
        return self.node.attempt("kubectl get pods -o wide; for pod in $(kubectl get pods -o name); do "
                                 "echo $pod; kubectl logs --tail=30 $pod || true; done").stdout

    def await_rollout(self, name: str) -> None:
        self.wait(lambda: self.node.attempt(f"kubectl rollout status --timeout=20s statefulset/{name}").returncode == 0, f"{name} is ready")

    def sql(self, pod: str, statement: str) -> list[str]:
        """Nothing while the server is down."""
        return self.node.attempt(f"kubectl exec -i {pod} -- mysql -N -uroot -S mysql.sock", statement).stdout.split()

    def await_master(self, pods: tuple[str, ...] = SERVERS) -> str:
        """Waits until one of these is writable, and the others replicate from its name; returns it."""
        def master() -> str | None:
            states = {pod: self.sql(pod, _ROLE) for pod in pods}
            writable = [pod for pod, state in states.items() if state[:1] == ["0"]]
            self.assertLessEqual(len(writable), 1, "split brain")
            return next((pod for pod in writable if all(states[other] == ["1", name_of(pod)] for other in pods if other != pod)), None)
        return self.wait(master, "one server is the master of the others")

    def write(self, master: str) -> None:
        self.rows += 1
        self.assertEqual(self.sql(master, "INSERT INTO shop.orders VALUES (); SELECT COUNT(*) FROM shop.orders"), [str(self.rows)])

    def assert_all_have_the_rows(self) -> None:
        self.wait(lambda: all(self.sql(pod, "SELECT COUNT(*) FROM shop.orders") == [str(self.rows)] for pod in SERVERS), "the rows arrive")

    def api(self, pod: str, path: str) -> Any:
        """The response of the Baton in that pod; None while it is down."""
        said = self.node.attempt(f"kubectl exec {pod} -- curl -s -u admin:secret {shlex.quote(f'localhost:3000/api/{path}')}").stdout
        return json.loads(said or "null")

    def call(self, pod: str, path: str) -> dict:
        response = self.api(pod, path)
        if response["Code"] != "OK":
            self.fail(f"{path}: {response['Message']}\n{self.logs()}")
        return response

    def await_known_by_name(self, pod: str) -> None:
        """That Baton reaches the three servers under their names, and knows no others."""
        def known() -> list[tuple[str, bool]]:
            servers = self.api(pod, "all-instances") or []
            return sorted((one["Key"]["Hostname"], one["IsLastCheckValid"] and not one["IsDowntimed"]) for one in servers)
        self.wait(lambda: known() == [(name_of(server), True) for server in SERVERS], "the servers are known by their names")

    def hold_back(self, pod: str) -> None:
        """Deletes a pod, as when its machine has failed. It returns after `kubectl uncordon node1`."""
        self.kubectl("cordon node1")
        self.addCleanup(self.kubectl, "uncordon node1")
        self.kubectl(f"delete pod {pod} --grace-period=1")
