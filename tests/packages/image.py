# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The container image, built by buildah on a bare base from mmdebstrap, and run without an engine."""

import atexit
import functools
import json
import pathlib
import re
import shutil
import subprocess
import tempfile
import unittest

from lint.checkers import find_program

from .containers import Container, Site
from .root import Root, run
from .shop import FILES

CERTIFICATES = "/usr/local/share/ca-certificates"  # the build may need the host's own to reach conda-forge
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
        micromamba = run([*buildah, "from", "scratch"]).strip()
        run([*buildah, "add", micromamba, find_program("micromamba"), "/bin/micromamba"])
        run([*buildah, "commit", "--rm", micromamba, "localhost/micromamba"])
        ccache = run(["ccache", "--get-config", "cache_dir"]).strip()
        run([*buildah, "build", "--isolation=chroot", "--format=docker", "--pull-never", "--build-arg=BASE=localhost/base",
             "--build-arg=MICROMAMBA=localhost/micromamba", f"--volume={CERTIFICATES}:{CERTIFICATES}:ro",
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
