# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The life of an installation: bare Debian, first start, a failover, an upgrade, another failover, removal, purge."""

import argparse
import json
import os
import pathlib
import re
import signal
import tempfile
import unittest

from harness import wire
from sandbox import Sandbox, SandboxError, process
from sandbox.grants import ACCOUNT, PASSWORD
from system.setup.newuser import prepare_servers
from system.setup.quickstart import Reader

from .root import Root, Service, check

OPTIONS = argparse.Namespace(folder=None, then=None, baton=None)
CONFIG, LINK, DATA = "/etc/baton/orchestrator.conf.json", "/etc/orchestrator.conf.json", "/var/lib/baton/baton.sqlite3"
AS_NOBODY = ("setpriv", "--reuid=nobody", "--regid=nogroup", "--clear-groups")
HOOK = "/tmp/told-by-hook"
# What an administrator adds to the file as shipped. The last two: the servers of a sandbox know no names.
ADDED = {"MySQLTopologyUser": ACCOUNT, "MySQLTopologyPassword": PASSWORD, "RecoverMasterClusterFilters": ["*"],
         "PostMasterFailoverProcesses": [f"echo $(id -un) {{successorHost}} >> {HOOK}"],
         "MySQLHostnameResolveMethod": "none", "DiscoverByShowSlaveHosts": True}

__all__ = ["Installing", "check"]


class Installing(unittest.TestCase):
    def setUp(self) -> None:
        scratch = tempfile.TemporaryDirectory(prefix="baton-root-")
        self.addCleanup(scratch.cleanup)
        folder = pathlib.Path(scratch.name)
        folder.chmod(0o755)  # the service's user has to come through
        self.root = Root(folder / "debian", sorted(OPTIONS.folder.glob("*.deb")))
        self.sb = Sandbox.up(f"pkg-{os.getpid()}", nodes=4, netns=True, baton=OPTIONS.baton)
        self.addCleanup(self.sb.down)
        self.service = Service(self.sb, self.root, folder)
        self.addCleanup(self.service.stop_surely)

    def test_a_bare_debian_gets_baton_watches_failovers_through_an_upgrade_and_gets_rid_of_it(self):
        self.starts_as_shipped()
        self.reads_its_configuration_again()
        first = self.fails_over("n1", 4)
        self.tells_others_that_they_may_not()
        self.shows_the_console()
        self.service.stop()
        told = self.root.path(CONFIG).read_text(encoding="utf-8")
        self.upgrades()
        self.assertEqual(self.root.path(CONFIG).read_text(encoding="utf-8"), told, "an upgrade changed the configuration")
        self.service.start()
        self.assertEqual([one["UID"] for one in self.service.recoveries()], [first["UID"]], "an upgrade lost what was known")
        self.root.path(HOOK).unlink()
        self.fails_over("{Hostname}:{Port}".format(**first["SuccessorKey"]), 3)
        self.service.stop()
        self.goes()
        self.comes_beside_orchestrator()

    def test_a_new_user_follows_the_quick_start(self):
        def command_line(words: list[str]) -> list[str]:
            argv = words[1:] if words[0] == "sudo" else [*AS_NOBODY, *words]
            return self.sb.argv_in("ctl", self.root.command_line(argv))
        self.root.path("/etc/hosts").write_text("127.0.0.1 localhost\n", encoding="utf-8")  # as Debian's installer does
        prepare_servers(self.sb)
        self.service.start()
        Reader(self, self.service, self.root.folder, command_line).follow()
        self.assertEqual(self.root.run("stat", "-c", "%U:%G:%a", CONFIG, "/etc/baton/baton-topology.cnf").split(), ["root:baton:640"] * 2)
        with self.assertRaisesRegex(SandboxError, "with sudo"):
            self.root.run(*AS_NOBODY, "baton", "init", "-i", self.sb.master.address)
        self.service.stop()
        self.goes()

    def starts_as_shipped(self) -> None:
        self.service.start()
        self.assertEqual(self.service.settings["ListenAddress"], "127.0.0.1:3000")
        with wire.connect("127.0.0.1", 3000, 3, self.sb.network.namespace("ctl")) as idle, self.assertRaises(TimeoutError):
            idle.recv(1)  # the root has no /proc, which must not pass for a shortage of files
        self.assertFalse(self.service.get("clusters"))
        self.assertTrue(self.root.exists("/etc/systemd/system/multi-user.target.wants/baton.service"), "it is not enabled")
        self.assertEqual(self.root.run("stat", "-c", "%U %a", "/var/lib/baton", DATA).split()[0::2], ["baton", "baton"])
        self.assertEqual(self.root.run("stat", "-c", "%U", "/var/log/baton", "/var/log/baton/audit.log").split(), ["baton", "baton"])

    def reads_its_configuration_again(self) -> None:
        """As `systemctl reload baton` has it."""
        self.service.settings |= ADDED
        self.service.write_config()
        process.send(self.service.pid, "http", signal.SIGHUP)
        self.service.wait_for(lambda: re.search("INFO .*MySQLTopologyUser", self.service.log_text()), 10,
                              "it does not read its configuration")

    def fails_over(self, master: str, servers: int) -> dict:
        self.service.discover(master)
        self.service.wait_discovered(master, servers)
        self.sb.fault(master, "kill9")
        recovery = self.service.wait_recovered(master)
        self.assertTrue(recovery["IsSuccessful"], recovery)
        successor = recovery["SuccessorKey"]["Hostname"]
        self.service.wait_for(lambda: self.root.exists(HOOK), 10, "the hook did not run")
        self.assertEqual(self.root.path(HOOK).read_text(encoding="utf-8"), f"baton {successor}\n")
        # Root's commands use the same file and the same data as the service.
        self.assertIn(successor, self.root.run("orchestrator", "-c", "topology", "-i", f"{successor}:{recovery['SuccessorKey']['Port']}"))
        return recovery

    def tells_others_that_they_may_not(self) -> None:
        """Only root and the service may read the passwords. Other users are told so, and not that there are no clusters."""
        with self.assertRaisesRegex(SandboxError, f"{LINK}: cannot be read: Permission denied"):
            self.root.run(*AS_NOBODY, "baton", "-c", "clusters")
        self.root.run(*AS_NOBODY, "baton", "grants", "mariadb")

    def shows_the_console(self) -> None:
        """It draws: every QML module that it imports has come with the package."""
        script = 'timeout 60 baton-console --demo 2>&1 | sed "/Frame rendered/q"'  # it ends when it next writes to the closed pipe
        log = self.root.run("bash", "-c", script, QT_QPA_PLATFORM="offscreen", QT_QUICK_BACKEND="software", HOME="/tmp",
                            QT_LOGGING_RULES="qt.scenegraph.time.renderloop=true")
        self.assertIn("Frame rendered", log)
        self.assertNotIn("qrc:", log)  # QML errors begin with their file

    def upgrades(self) -> None:
        for path in OPTIONS.then.glob("*.deb"):
            self.root.path("/srv/next.deb").write_bytes(path.read_bytes())
            self.root.run("dpkg", "--install", "/srv/next.deb")

    def goes(self) -> None:
        self.root.run("dpkg", "--remove", "baton")
        self.assertFalse(self.root.exists("/usr/bin/orchestrator"))
        self.assertTrue(self.root.exists(DATA) and self.root.exists(CONFIG), "removal takes data or configuration")
        json.loads(self.root.path(LINK).read_text(encoding="utf-8"))
        self.root.run("orchestrator-client", "-h")  # baton-client's, now
        self.root.run("dpkg", "--purge", "baton", "baton-client", "baton-console")
        left = [name for name in ("/etc/baton", LINK, "/var/lib/baton", "/var/log/baton", "/etc/logrotate.d/baton",
                                  "/usr/bin/orchestrator-client") if self.root.exists(name)]
        self.assertEqual(left, [], "purging leaves things behind")

    def comes_beside_orchestrator(self) -> None:
        """Where orchestrator is installed and configured, both stay what they are, also when Baton goes."""
        theirs = self.root.path("/srv/orchestrator")
        (theirs / "usr/bin").mkdir(parents=True)
        (theirs / "DEBIAN").mkdir()
        (theirs / "usr/bin/orchestrator").write_text("theirs", encoding="utf-8")
        (theirs / "DEBIAN/control").write_text("Package: orchestrator\nVersion: 3\nArchitecture: all\nMaintainer: Nobody\n"
                                               "Description: stands for another program\n", encoding="utf-8")
        self.root.run("dpkg-deb", "--build", "/srv/orchestrator")
        self.root.run("dpkg", "--install", "/srv/orchestrator.deb")
        self.root.path(LINK).write_text("{}", encoding="utf-8")
        self.root.path(LINK).chmod(0o600)
        said = self.root.run("sh", "-c", "dpkg --install /srv/baton_*.deb 2>&1")
        self.assertIn(f"chgrp baton {LINK}", said)
        self.root.run("orchestrator-client", "-h")
        self.root.run("dpkg", "--purge", "baton")
        self.assertEqual(self.root.path(LINK).read_text(encoding="utf-8"), "{}")
        self.assertEqual(self.root.path("/usr/bin/orchestrator").read_text(encoding="utf-8"), "theirs")
