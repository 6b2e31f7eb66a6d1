# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The packages and ./dev on a bare Debian with a database server: empty look-alikes of MySQL's packages, or Debian's MariaDB."""

import pathlib
import platform
import shutil
import tempfile
import unittest

from sandbox import SandboxError
from sandbox.fetch_debian import debian_mirror

from .installing import CONFIG, OPTIONS
from .platforms import REPOSITORY
from .root import Root, run

OWN_CNF = "/etc/mysql/mysql.cnf"
VENDORS = {"mysql-community-server": "mysql-community-client", "percona-server-server": "percona-server-client",
           "mysql-server-8.0": "mysql-client-8.0"}
APT = "apt-get --yes -o APT::Install-Recommends=true"


class BesideMySql(unittest.TestCase):
    @classmethod
    def setUpClass(cls):
        cls.folder = pathlib.Path(cls.enterClassContext(tempfile.TemporaryDirectory(prefix="baton-root-")))
        # Debian 12 has Clang 22 only among its security updates.
        security = f"deb {debian_mirror().rstrip('/')}-security {platform.freedesktop_os_release()['VERSION_CODENAME']}-security main"
        cls.root = Root(cls.folder / "debian", [],
                        options=["--skip=cleanup/apt/lists", f'--setup-hook=echo {security} >>"$1/etc/apt/sources.list"'])
        for package in OPTIONS.folder.glob("*.deb"):
            shutil.copy(package, cls.root.path("/srv"))
        shutil.copytree(REPOSITORY / "resources/dev", cls.root.path("/src/resources/dev"))
        shutil.copy(REPOSITORY / "dev", cls.root.path("/src"))
        cls.root.path("/usr/sbin/policy-rc.d").write_text("#!/bin/sh\nexit 101\n", encoding="utf-8")
        cls.root.path("/usr/sbin/policy-rc.d").chmod(0o755)
        cls.root.folder.rename(cls.folder / "bare")

    def setUp(self):
        shutil.rmtree(self.root.folder, ignore_errors=True)
        run(["cp", "-a", str(self.folder / "bare"), str(self.root.folder)])

    def shell(self, script):
        return self.root.run("sh", "-ec", f"exec 2>&1; {script}", HOME="/root")

    def look_alike(self, name, relations, files=(), version="8.4"):
        top = self.root.path(f"/tmp/{name}")
        control = f"Package: {name}\nVersion: {version}\nArchitecture: all\nMaintainer: Nobody\nDescription: a look-alike\n{relations}\n"
        for file, text in {"DEBIAN/control": control, **dict(files)}.items():
            (top / file).parent.mkdir(parents=True, exist_ok=True)
            (top / file).write_text(text, encoding="utf-8")
        self.shell(f"dpkg-deb --build /tmp/{name}; {APT} install /tmp/{name}.deb")

    def install_mysql(self, server="mysql-community-server"):
        self.look_alike(VENDORS[server], "Provides: virtual-mysql-client")
        self.look_alike(server, f"Provides: virtual-mysql-server\nDepends: {VENDORS[server]}",
                        {OWN_CNF[1:]: "!includedir /etc/mysql/mysql.conf.d/\n", "etc/mysql/mysql.conf.d/mysqld.cnf": "[mysqld]\n"})
        self.shell(f"update-alternatives --install /etc/mysql/my.cnf my.cnf {OWN_CNF} 200")

    def install_like_0_9_0(self, recommends=""):
        """Of its relations and files, those that matter in an upgrade."""
        shipped = self.shell(f"dpkg-deb --fsys-tarfile /srv/baton_*.deb | tar -xO .{CONFIG}")
        self.look_alike("baton", f"Depends: libmariadb3{recommends}",
                        {"usr/bin/baton": "", CONFIG[1:]: shipped, "DEBIAN/conffiles": CONFIG + "\n"}, "0.9.0")
        self.look_alike("baton-client", "Depends: libmariadb3", {"usr/lib/baton-client/orchestrator-client": ""}, "0.9.0")

    def server_state(self):
        return self.shell("dpkg-query --show --showformat='${Package} ${Version} ${Status}\\n' | grep -E 'mysql|maria|percona'; "
                          "update-alternatives --query my.cnf; find -L /etc/mysql -type f -exec sha256sum {} +")

    def comes_and_goes(self):
        before = self.server_state()
        self.assertNotIn("my.cnf", self.shell(f"{APT} install /srv/baton_*.deb /srv/baton-client_*.deb"))
        self.shell("baton -c clusters; /usr/lib/baton-client/orchestrator-client -h")
        self.assertEqual(self.server_state(), before)
        self.shell(f"{APT} purge --autoremove baton baton-client")
        self.assertEqual(self.server_state(), before)

    def test_the_packages_leave_mysql_as_it_is(self):
        for server in VENDORS:
            with self.subTest(server):
                self.setUp()
                self.install_mysql(server)
                self.comes_and_goes()

    def test_the_packages_leave_mariadb_as_it_is(self):
        self.shell("apt-get install --yes --no-install-recommends mariadb-server-core")
        self.comes_and_goes()

    def test_an_upgrade_says_how_to_give_my_cnf_back(self):
        self.install_mysql()
        self.install_like_0_9_0()
        self.assertEqual(self.shell("readlink -f /etc/mysql/my.cnf").strip(), "/etc/mysql/mariadb.cnf")
        remedy = f"update-alternatives --set my.cnf {OWN_CNF}"
        for name in ("baton", "baton-client"):
            self.assertIn(remedy, self.shell(f"{APT} install /srv/{name}_*.deb"))
        self.shell(f"{remedy}; {APT} autoremove; baton -c clusters")
        self.assertEqual(self.shell("/usr/lib/baton/check-my-cnf; readlink -f /etc/mysql/my.cnf").strip(), OWN_CNF)

    def test_autoremove_keeps_the_program_that_saves_transactions(self):
        self.install_like_0_9_0("\nRecommends: mariadb-client | mysql-server-core")
        self.assertNotIn("my.cnf", self.shell(f"{APT} install /srv/baton_*.deb /srv/baton-client_*.deb"))
        self.shell(f"{APT} autoremove; mariadb-binlog --version")

    def test_dev_stops_before_it_harms_the_server(self):
        self.install_mysql()
        before = self.server_state(), self.shell("dpkg-query --show")
        removal, takeover = "would remove.* mysql-community-server", f"update-alternatives --set my.cnf {OWN_CNF}"
        for command, reason in (("demo", removal), ("test", removal), ("build", takeover), ("package", takeover)):
            with self.assertRaisesRegex(SandboxError, reason):
                self.shell(f"/src/dev {command}")
            self.assertEqual((self.server_state(), self.shell("dpkg-query --show")), before)
        self.shell(takeover)
        self.install_with_dev("libmariadb3")
        self.assertEqual(self.shell("readlink -f /etc/mysql/my.cnf").strip(), OWN_CNF)

    def test_dev_installs_on_a_host_without_a_server(self):
        self.install_with_dev("libmariadb3")
        self.install_with_dev("mariadb-server-core")
        self.assertTrue(self.root.exists("/usr/sbin/mariadbd"))

    def install_with_dev(self, package):
        self.root.run("bash", "-euc", 'say() { echo "$*"; }; die() { say "$*"; exit 1; }; . /src/resources/dev/packages.sh; '
                      f"install_packages {package}")
