# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The archive and the RPM of a fresh clone, on Debian releases that have neither Qt nor the C library that Baton was built with."""

import argparse
import json
import pathlib
import shutil
import subprocess
import unittest

from cryptography import x509

from support.certificates import Maker

from .containers import Container, Site
from .root import Root
from .shop import SERVERS, Shop

OPTIONS = argparse.Namespace(then=None)
SPEC = pathlib.Path(__file__).resolve().parents[2] / "resources/packaging/baton.spec"
CONFIG, LINK, DATA = "/etc/baton/orchestrator.conf.json", "/etc/orchestrator.conf.json", "/var/lib/baton/baton.sqlite3"
# No CA file is named, so both connections are verified with the host's certificates.
SETTINGS = {"MySQLTopologyUser": "baton", "MySQLTopologyPassword": "baton", "MySQLTopologyUseMutualTLS": True,
            "DiscoverySeeds": ["db1"], "DiscoverByShowSlaveHosts": True, "RecoverMasterClusterFilters": ["*"],
            "ListenAddress": ":3000", "UseSSL": True, "SSLCertFile": "/srv/server.pem", "SSLPrivateKeyFile": "/srv/server.key",
            "PostMasterFailoverProcesses": ["(id -un; env; cat /proc/self/maps) >/tmp/hook.new && mv /tmp/hook.new /tmp/hook"]}


class Portable(unittest.TestCase):
    def setUp(self) -> None:
        self.site = Site(self, [*SERVERS, "baton"])
        self.archive, = OPTIONS.then.resolve().glob("*.tar.gz")
        authority = Maker(self.site.folder, "ca")
        authority.names("server", authority.new_key("server"), *map(x509.DNSName, [*SERVERS, "baton"]))

    def test_the_archive_fails_over_on_debian_11(self):
        # Only the host's own name service module knows the name "baton" here.
        self.archive_fails_over("bullseye", "libnss-myhostname")

    def test_the_archive_fails_over_on_debian_13(self):
        self.site.name("baton", "baton")
        self.archive_fails_over("trixie")

    def test_the_rpm_is_installed_fails_over_is_upgraded_and_is_removed(self):
        self.site.name("baton", "baton")
        root = self.make_root("trixie", "rpm")
        # The CA certificates are where RHEL has them.
        for name in ("/etc/ssl", "/usr/lib/ssl"):
            shutil.rmtree(root.path(name))
        root.path("/etc/pki/tls/certs").mkdir(parents=True)
        shutil.copy(self.site.folder / "ca.pem", root.path("/etc/pki/tls/certs/ca-bundle.crt"))
        shutil.copy(next(OPTIONS.then.glob("*.rpm")), root.path("/srv/new.rpm"))
        subprocess.run(["rpmbuild", "--quiet", "-bb", f"-D_topdir {self.site.folder}/rpm", "-Dversion 0.0.1", f"-Darchive {self.archive}",
                        SPEC], check=True)
        shutil.copy(next(self.site.folder.glob("rpm/RPMS/*/*.rpm")), root.path("/srv/old.rpm"))
        # rpm does not know that Debian has a shell and useradd, and its plugins do not work in a chroot.
        rpm = ("rpm", "--nodeps", "--noplugins")

        self.assertIn("baton init", root.run(*rpm, "--install", "/srv/old.rpm"))
        self.assertEqual(root.run("stat", "-c", "%U:%G:%a", CONFIG, "/var/lib/baton", "/var/log/baton/audit.log").split(),
                         ["root:baton:640", "baton:baton:750", "baton:baton:640"])
        service = self.fails_over(root, "/usr")
        self.assertEqual(service.stop(), 0)

        configured = root.path(CONFIG).read_bytes()
        root.run(*rpm, "--upgrade", "/srv/new.rpm")
        self.assertNotIn("0.0.1", root.run("rpm", "--query", "baton"))
        self.assertEqual(root.path(CONFIG).read_bytes(), configured)
        service = self.start_service(root, "/usr")
        self.site.wait_for(lambda: "DeadMaster" in service.run("orchestrator-client", "-c", "api", "-path", "audit-recovery").stdout,
                           "the new version knows the recovery")
        service.stop()

        root.run(*rpm, "--erase", "baton")
        gone = ("/usr/bin/baton", "/usr/bin/orchestrator", "/usr/bin/orchestrator-client", "/usr/lib/baton", "/usr/share/doc/baton", LINK)
        self.assertEqual([name for name in gone if root.exists(name)], [])
        self.assertTrue(root.exists(DATA))
        self.assertEqual(root.path(f"{CONFIG}.rpmsave").read_bytes(), configured)

        # orchestrator's own files stay as they are.
        theirs = [root.path(name) for name in ("/usr/bin/orchestrator", LINK)]
        for path in theirs:
            path.write_text("theirs", encoding="utf-8")
        root.run(*rpm, "--install", "/srv/new.rpm")
        root.run(*rpm, "--erase", "baton")
        self.assertEqual([path.read_text(encoding="utf-8") for path in theirs], ["theirs"] * 2)

    def make_root(self, release: str, *packages: str) -> Root:
        root = Root(self.site.folder / "root", [], release, ["ca-certificates", "tzdata", "dnsmasq-base", "passwd", *packages])
        self.assertNotIn("libqt", root.run("dpkg-query", "--show"))
        root.run("ln", "-sf", "/usr/share/zoneinfo/Asia/Kathmandu", "/etc/localtime")
        root.path("/etc/resolv.conf").write_text("nameserver 127.0.0.1\n", encoding="utf-8")
        for name in ("server.pem", "server.key"):
            shutil.copyfile(self.site.folder / name, root.path(f"/srv/{name}"))
        return root

    def archive_fails_over(self, release: str, *packages: str) -> None:
        root = self.make_root(release, *packages)
        shutil.copy(self.site.folder / "ca.pem", root.path("/usr/local/share/ca-certificates/test.crt"))
        root.run("update-ca-certificates")
        shutil.copy(self.archive, root.path("/srv"))
        root.run("sh", "-ec", "cd /srv\n" + _manual_steps())
        self.assertEqual(self.fails_over(root, "/usr/local").stop(), 0)

    def start_service(self, root: Root, prefix: str) -> Container:
        """Starts what the installed unit says. The hosts file is empty, so the servers' names come from DNS."""
        unit = root.unit(f"{prefix}/lib/systemd/system/baton.service")
        user = int(root.run("id", "-u", unit["User"])), int(root.run("id", "-g", unit["User"]))
        empty = self.site.folder / "empty"
        empty.touch()
        return Container(self.site, "baton", "baton", unit["ExecStart"].split(), root=root.folder, user=user, mounts={"/etc/hosts": empty},
                         directory=unit["WorkingDirectory"], environment={"ORCHESTRATOR_API": "https://baton:3000"})

    def fails_over(self, root: Root, prefix: str) -> Container:
        shop = Shop(self.site, ("--require-secure-transport=ON", f"--ssl-cert={self.site.folder}/server.pem",
                                f"--ssl-key={self.site.folder}/server.key"))
        self.assertEqual(shop.sql("db1", "SELECT plugin FROM mysql.user WHERE user = 'baton'"), [{"plugin": "caching_sha2_password"}])
        dns = Container(self.site, "baton", "dns", ["dnsmasq", "--no-daemon", "--no-resolv", "--domain-needed"], root=root.folder)
        root.path(CONFIG).write_text(json.dumps(json.loads(root.path(CONFIG).read_bytes()) | SETTINGS), encoding="utf-8")
        began = root.run("date", "+%F %R").strip()
        service = self.start_service(root, prefix)
        self.site.wait_for(lambda: service.run("orchestrator-client", "-c", "topology", "-i", "db1").stdout.count(",ok,") == len(SERVERS),
                           "Baton discovers the servers")
        master = shop.fail_over(dns)
        self.site.wait_for(lambda: root.exists("/tmp/hook"), "the hook runs")
        self.assertEqual(service.output("orchestrator-client", "-c", "which-cluster-master", "-i", master), f"{master}:3306\n")
        self.assertIn(f"{master}:3306", service.output("orchestrator", "-c", "all-instances"))

        hook = root.path("/tmp/hook").read_text(encoding="utf-8")
        self.assertTrue(hook.startswith("baton\n"), hook)
        self.assertNotRegex(hook, r"(?m)^(LD|QT|SSL)_|/lib/baton/.*\.so")
        log = service.log.read_text(encoding="utf-8")
        self.assertTrue(began <= log[:len(began)] <= root.run("date", "+%F %R"), f"the log is not in the host's time zone:\n{log}")
        maps = pathlib.Path(f"/proc/{service.pid}/maps").read_text(encoding="utf-8")
        foreign = {line.split()[-1] for line in maps.splitlines() if ".so" in line and f"{prefix}/lib/baton/" not in line}
        self.assertEqual([name for name in foreign if "libnss_" not in name and "libcap" not in name], [])
        return service


def _manual_steps() -> str:
    """The commands with which the manual installs the archive as a service, except systemctl."""
    text = (SPEC.parents[1] / "docs/installation.md").read_text(encoding="utf-8")
    steps = text.split("## Any Linux")[1].split("```sh\n")[1].split("```")[0]
    return "\n".join(line for line in steps.splitlines() if "systemctl" not in line)
