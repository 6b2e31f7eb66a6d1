# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The container image, built by buildah on a base from mmdebstrap; and the Compose file and the Kubernetes manifest, run from it."""

import atexit
import contextlib
import functools
import json
import pathlib
import re
import shutil
import signal
import subprocess
import tempfile
import unittest

import pymysql
import yaml

from harness import wire
from sandbox import programs

from .containers import Container, Site
from .root import Root, run
from .shop import FILES, SERVERS, Shop

# As in Debian's slim image: no documentation, and no usrmerge, which needs all of Perl.
# The last hook is for the essential packages, which are unpacked before dpkg runs.
SLIM = [*(f"--dpkgopt=path-exclude=/usr/share/{name}/*" for name in ("doc", "info", "locale", "man")),
        "--dpkgopt=path-include=/usr/share/doc/*/copyright", "--hook-dir=/usr/share/mmdebstrap/hooks/merged-usr",
        '--customize-hook=cd "$1/usr/share" && find doc info locale man -type f ! -name copyright -delete']


class Image:
    """The image of this repository's last commit. buildah keeps it in a temporary folder."""

    def __init__(self) -> None:
        folder = pathlib.Path(tempfile.mkdtemp(prefix="baton-image-", dir="/var/tmp"))
        atexit.register(shutil.rmtree, folder)
        buildah = ["buildah", "--storage-driver=vfs", f"--root={folder}/storage", f"--runroot={folder}/run"]
        run(["git", "clone", "--quiet", f"file://{FILES.parents[1]}", f"{folder}/clone"])
        base = run([*buildah, "from", "scratch"]).strip()
        run([*buildah, "add", base, str(Root(folder / "base", [], "bookworm", [], SLIM).folder), "/"])
        run([*buildah, "commit", "--rm", base, "localhost/base"])
        ccache = run(["ccache", "--get-config", "cache_dir"]).strip()
        run([*buildah, "build", "--isolation=chroot", "--format=docker", "--pull-never", "--build-arg=BASE=localhost/base",
             f"--volume={ccache}:/root/.cache/ccache", "--tag=localhost/baton", f"--file={folder}/clone/resources/container/Dockerfile",
             f"{folder}/clone"])
        self.config = json.loads(run([*buildah, "inspect", "--type=image", "localhost/baton"]))["Docker"]["config"]
        self.root = pathlib.Path(run([*buildah, "mount", run([*buildah, "from", "--pull-never", "localhost/baton"]).strip()]).strip())
        self.size = int(run(["du", "--summarize", "--bytes", str(self.root)]).split()[0])

    def start(self, site: Site, member: str, hostname: str, *, argv: list[str] | None = None, environment: dict[str, str] | None = None,
              mounts: dict[str, pathlib.Path] | None = None) -> Container:
        """Starts a container with a read-only root file system. Its volume outlasts it."""
        user = int(self.config["User"])
        volumes = {path: site.directory(f"{hostname}-volume", user) for path in self.config["Volumes"]}
        return Container(site, member, hostname, self.config["Entrypoint"] + (argv or self.config["Cmd"]), root=self.root,
                         user=(user, user), directory=self.config["WorkingDir"], mounts=volumes | (mounts or {}), read_only=True,
                         environment=dict(one.split("=", 1) for one in self.config["Env"]) | (environment or {}))

    def health(self, container: Container) -> subprocess.CompletedProcess:
        return container.run(*self.config["Healthcheck"]["Test"][1:])


@functools.cache
def image() -> Image:
    return Image()


def setUpModule() -> None:
    image()


class Alone(unittest.TestCase):
    def test_it_is_small_unprivileged_and_has_one_volume(self):
        print(f"{image().size / 1e6:.0f} MB ", end="")
        self.assertLessEqual(image().size, 200_000_000)
        self.assertEqual((image().config["User"], list(image().config["Volumes"])), ("1001", ["/var/lib/orchestrator"]))

    def test_it_starts_without_configuration_logs_to_its_output_and_stops_on_sigterm(self):
        site = Site(self, ["baton"])
        baton = image().start(site, "baton", "baton")
        site.wait_for(lambda: image().health(baton).returncode == 0, "it is healthy")
        self.assertIn("serves on port 3000", baton.log.read_text(encoding="utf-8"))
        self.assertTrue((site.folder / "baton-volume/baton.sqlite3").exists())
        self.assertEqual(baton.stop(), 0)

    def test_a_reload_reads_a_secret_file_again(self):
        site = Site(self, ["baton"])
        secret = site.directory("secrets") / "password"
        secret.write_text("old\n", encoding="utf-8")
        baton = image().start(site, "baton", "baton", mounts={"/etc/baton-secrets": secret.parent},
                              environment={"BATON_MYSQL_TOPOLOGY_PASSWORD_FILE": "/etc/baton-secrets/password"})
        site.wait_for(lambda: image().health(baton).returncode == 0, "it is healthy")
        secret.write_text("new\n", encoding="utf-8")
        baton.output("bash", "-c", "kill -HUP 1")
        site.wait_for(lambda: re.search(r"INFO .*MySQLTopologyPassword", baton.log.read_text(encoding="utf-8")), "the reload")

    def test_it_runs_orchestrators_command_line_and_the_health_check_follows_the_configuration(self):
        site = Site(self, ["baton"])
        config = site.directory("config")
        (config / "other.json").write_text(json.dumps({
            "BackendDB": "sqlite", "SQLite3DataFile": "/var/lib/orchestrator/orc.db", "ListenAddress": ":3100", "URLPrefix": "/orc",
            "AuthenticationMethod": "basic", "HTTPAuthUser": "dba", "HTTPAuthPassword": "secret"}), encoding="utf-8")
        baton = image().start(site, "baton", "baton", mounts={"/etc/orchestrator": config},
                              argv=["/usr/local/orchestrator/orchestrator", "-config", "/etc/orchestrator/other.json", "http"])
        site.wait_for(lambda: "401" in image().health(baton).stderr, "the health check is refused")
        self.assertEqual(image().health(baton).returncode, 1)
        (config / "health.curlrc").write_text("user = dba:secret\n", encoding="utf-8")
        site.wait_for(lambda: image().health(baton).returncode == 0, "it is healthy")
        self.assertTrue((site.folder / "baton-volume/orc.db").exists())


class Compose(unittest.TestCase):
    def test_the_application_follows_a_failover_and_the_old_master_returns_as_a_replica(self):
        services = yaml.safe_load(run(["docker-compose", "--file", str(FILES / "compose.yaml"), "config"]))["services"]
        self.assertEqual({name: services[name]["environment"] for name in SERVERS}, SERVERS)
        build = services["baton"]["build"]
        self.assertEqual(pathlib.Path(build["context"], build["dockerfile"]), FILES / "Dockerfile")
        self.site = site = Site(self, [*services, "spare"])

        # Compose starts the services in any order. The worst is Baton first, when no name resolves.
        baton = image().start(site, "baton", "baton", environment=services["baton"]["environment"])
        site.wait_for(lambda: image().health(baton).returncode == 0, "Baton is healthy")
        programs.fetch("haproxy", print)
        site.name("haproxy", "haproxy")
        Container(site, "haproxy", "haproxy", [*programs.argv("haproxy"), "-db", "-f", str(FILES / "haproxy.cfg")])
        shop = Shop(site)
        shop.wait_ready(baton.api)
        self.assertEqual(baton.api.raw("/web/clusters")[0], 200)
        self.assertEqual(self.write("CREATE TABLE orders (id INT PRIMARY KEY)"), "db1")

        shop.stop("db1", signal.SIGTERM)
        master = shop.wait_master()
        self.assertEqual(self.write("INSERT INTO orders VALUES (1)"), master)

        shop.start("db1", "spare")
        self.assertEqual(shop.wait_master(), master)
        site.wait_for(lambda: shop.sql("db1", "SELECT id FROM shop.orders"), "the old master catches up")

    def write(self, statement: str) -> str:
        """Runs it through HAProxy as the application, and returns the server that ran it."""
        def connect() -> pymysql.Connection | None:
            connection = pymysql.connect(user="shop", password="shop", database="shop", autocommit=True, defer_connect=True)
            with contextlib.suppress(OSError, pymysql.OperationalError):
                connection.connect(wire.connect("127.0.0.1", 3306, 60, self.site.network.namespace("haproxy")))
                return connection
        with self.site.wait_for(connect, "HAProxy leads to a server") as connection, connection.cursor() as cursor:
            cursor.execute(statement)
            cursor.execute("SELECT @@hostname")
            return cursor.fetchone()[0]


class Kubernetes(unittest.TestCase):
    def setUp(self) -> None:
        found = list(yaml.safe_load_all((FILES / "kubernetes.yaml").read_bytes()))
        objects = {(one["kind"], one["metadata"]["name"]): one for one in found}
        self.stateful_set = objects["StatefulSet", "baton"]["spec"]
        self.container, = self.stateful_set["template"]["spec"]["containers"]
        headless = objects["Service", self.stateful_set["serviceName"]]["spec"]
        self.assertEqual((headless["clusterIP"], headless["publishNotReadyAddresses"]), ("None", True))
        self.addresses = [f"pod{number}" for number in range(7)]
        self.site = Site(self, [*SERVERS, *self.addresses])
        secrets = {"mysql-password": "baton\n", "http-password": "secret\n"}
        for volume, files in (("config", objects["ConfigMap", "baton"]["data"]), ("secrets", secrets)):
            for name, text in files.items():
                (self.site.directory(volume) / name).write_text(text, encoding="utf-8")
        self.pods: dict[str, Container] = {}

    def test_pods_return_under_other_addresses_and_fail_over(self):
        shop = Shop(self.site)
        names = [f"baton-{number}" for number in range(self.stateful_set["replicas"])]
        self.start(names[0])
        self.site.wait_for(lambda: self.probe(names[0], "livenessProbe"), "a pod without a quorum is alive")
        self.assertFalse(self.probe(names[0], "readinessProbe"))
        for name in names[1:]:
            self.start(name)
        self.wait_ready()
        self.site.wait_for(lambda: self.client(names[0], "topology", "-i", "db1").stdout.count(",ok,") == len(SERVERS), "discovery")
        self.assertEqual(self.client(names[1], "tag", "-i", "db2", "-tag", "kept=yes").returncode, 0)

        # One pod dies, and then all are replaced at once.
        self.pods[names[0]].stop(signal.SIGKILL)
        self.start(names[0])
        self.wait_ready()
        self.assertEqual([self.pods[name].stop() for name in names], [0] * len(names))
        for name in names:
            self.start(name)
        self.wait_ready()

        master = shop.fail_over()
        for name in names:
            self.site.wait_for(lambda name=name: self.client(name, "which-cluster-master", "-i", master).stdout == f"{master}:3306\n",
                               f"{name} knows the new master")
            self.assertEqual(self.client(name, "tags", "-i", "db2").stdout, "kept=yes\n")

    def start(self, name: str) -> None:
        """Starts the pod as the manifest says, under an address that no pod has had."""
        address = self.addresses.pop()
        self.site.name(f"{name}.{self.stateful_set['serviceName']}", address)
        environment = {one["name"]: one.get("value", name).replace("$(POD_NAME)", name) for one in self.container["env"]}
        mounts = {one["mountPath"]: self.site.folder / one["name"] if one.get("readOnly") else
                  self.site.directory(f"{name}-{one['name']}", 1001) for one in self.container["volumeMounts"]}
        self.pods[name] = image().start(self.site, address, name, environment=environment, mounts=mounts)

    def probe(self, name: str, kind: str) -> bool:
        request = self.container[kind]["httpGet"]
        headers = [f"-H{one['name']}: {one['value']}" for one in request["httpHeaders"]]
        url = f"http://{name}.{self.stateful_set['serviceName']}:{request['port']}{request['path']}"
        return self.pods[name].run("curl", "--fail", "--max-time", "60", *headers, url).returncode == 0

    def wait_ready(self) -> None:
        self.site.wait_for(lambda: all(self.probe(name, "readinessProbe") for name in self.pods), "all pods are ready")

    def client(self, name: str, *words: str) -> subprocess.CompletedProcess:
        return self.pods[name].run("orchestrator-client", "-b", "admin:secret", "-c", *words)
