# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`baton init` off the quick start's path."""

import json
import pathlib
import subprocess
import tempfile

from harness.baton import free_port
from harness.terminal import Terminal
from sandbox import process

from ..stage import same_everywhere
from ..topology.trusting import Certified
from .newuser import ADMIN_PASSWORD, NewUser, quoted


class InitUser(NewUser):
    def argv(self, *flags: str) -> list[str]:
        return [self.baton.binary, "init", "-config", str(self.baton.config), *flags]

    def init(self, code: int, server: object, *flags: str) -> str:
        done = subprocess.run(self.argv("-i", str(server), *flags), stdin=subprocess.DEVNULL, capture_output=True, text=True,
                              timeout=process.HANG_LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout + done.stderr

    def file_with(self, password: str) -> str:
        with tempfile.NamedTemporaryFile(dir=self.sb.folder, delete=False) as file:
            file.write(f"{password}\r\n".encode())
        return file.name

    def admin(self, user: str = "admin", password: str = ADMIN_PASSWORD) -> list[str]:
        return ["-admin-user", user, "-admin-password-file", self.file_with(password)]

    def state(self) -> tuple:
        return self.sb.master.binlog_position(), {path.name: path.read_bytes() for path in self.baton.folder.iterdir()}

    @property
    def credentials(self) -> pathlib.Path:
        return self.baton.folder / "baton-topology.cnf"

    def assert_service_finds(self, *clusters: tuple[str, int, bool]) -> None:
        self.baton.start()
        self.wait(lambda: {(one["ClusterAlias"], one["CountInstances"], one["HasAutomatedMasterRecovery"])
                           for one in self.baton.get("clusters-info") or []} == set(clusters),
                  30, f"the service does not find {clusters}")


class Initializing(InitUser):
    def test_from_a_replica_without_report_host_with_odd_names_and_twice(self):
        for node in self.sb.nodes:
            node.fault("stop")
            node.argv = [word for word in node.argv if not word.startswith(("--report-", "--skip-name-resolve"))]
            node.fault("start")
        self.sb.master.sql("CREATE DATABASE reconnected")
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
        alias, password = '店 "a\\b" %1 (.*', " p'\"\\#;%2 $x é "
        flags = [self.sb.node("n3").address, *self.admin(), "-user", "o'b@t\"%1", "-host", "127.%",
                 "-password-file", self.file_with(password), "-alias", alias, "-auto-failover", "yes", "-yes"]
        shipped = self.baton.config.read_bytes()
        self.assertNotIn("#;%2", self.init(0, *flags) + self.baton.config.read_text(encoding="utf-8"))
        self.assertEqual(len(json.loads(self.baton.config.read_bytes())["DiscoverySeeds"]), 3)
        self.assertTrue(self.baton.config.is_symlink())
        self.assertEqual((self.baton.config.stat().st_mode & 0o777, self.credentials.stat().st_mode & 0o037), (0o640, 0))
        before = self.state()
        self.assertEqual(before[1]["orchestrator.conf.json.before-init.1"], shipped)
        self.init(0, *flags)
        self.assertIn("is up to date", self.init(0, self.sb.master.address))
        self.assertIn("renames nothing", self.init(1, self.sb.master.address, "-alias", "other", "-yes"))
        self.assertIn("has another login", self.init(1, self.sb.master.address, "-user", "other", "-yes"))
        self.assertEqual(self.state(), before)
        self.assertEqual(self.sb.errant(), {})
        self.assert_service_finds((alias, 3, True))

    def test_mistakes_get_their_remedy_and_change_nothing(self):
        master = self.sb.master
        master.sql("CREATE USER weak IDENTIFIED BY 'w'; CREATE USER nobody IDENTIFIED BY 'n'; GRANT ALL ON *.* TO weak; "
                   "REVOKE CREATE USER, INSERT ON *.* FROM weak")
        before = self.state()
        for remedy, server, flags in (
                ("are host and port right", f"127.0.0.1:{free_port()}", self.admin()),
                ("administrator's user and password", master.address, self.admin(password="wrong")),
                ("GRANT OPTION", master.address, self.admin("weak", "w")),
                ("GRANT OPTION", master.address, self.admin("nobody", "n")),
                ("Give -admin-user", master.address, []),
                ("socket's path", f"{master.socket}x", ["-admin-user", "root"]),
                (f"created on its master {master.address}", self.sb.node("n2").socket, ["-admin-user", "root"])):
            with self.subTest(remedy=remedy):
                self.assertIn(remedy, self.init(1, server, *flags, "-yes"))
        self.assertRegex(self.init(1, master.address, *self.admin()), "(?s)CREATE USER.*GRANT RELOAD.*Add -yes")
        self.assertEqual(self.state(), before)

    def test_root_through_the_socket_continues_a_run_that_failed_half_way(self):
        self.sb.master.sql("REVOKE RELOAD ON *.* FROM admin")
        self.assertRegex(self.init(1, self.sb.master.address, *self.admin()), "The administrator lacks .*\n  GRANT RELOAD")
        self.assertRegex(self.init(1, self.sb.master.address, *self.admin(), "-yes"), "(?s)GRANT RELOAD[^\n]* failed.*GRANT OPTION")
        self.assertFalse(self.sb.master.sql("SELECT User FROM mysql.user WHERE User = 'baton'"))
        login = self.credentials.read_text(encoding="utf-8")
        self.sb.master.sql(f"CREATE USER baton IDENTIFIED BY {login.split('password=')[1]}; GRANT PROCESS ON *.* TO baton")
        with Terminal(self.argv("-i", str(self.sb.master.socket))) as terminal:
            for prompt, text in (("Administrator", ""), ("Password of root", ""), ("Run them", "y")):
                terminal.answer(prompt, text)
            terminal.expect("Cluster name")  # and is killed
        self.assertIn("GRANT RELOAD", terminal.screen)
        self.assertNotIn("GRANT PROCESS", terminal.screen)
        self.init(0, self.sb.master.address, "-yes")
        self.assertEqual(self.credentials.read_text(encoding="utf-8"), login)
        self.assert_service_finds(("main", 3, False))

    def test_an_existing_account_keeps_its_password_and_host(self):
        master, password = self.sb.master, "old \\ one"
        master.sql(f"CREATE USER baton@'127.%' IDENTIFIED BY {quoted(password)}")
        before = self.state()
        self.assertIn("-password-file", self.init(1, master.address, *self.admin(), "-yes"))
        self.assertIn("Check the password of baton",
                      self.init(1, master.address, *self.admin(), "-password-file", self.file_with("wrong"), "-yes"))
        flags = ["-password-file", self.file_with(password), "-yes"]
        self.assertIn("GRANT RELOAD ON *.* TO 'baton'@'127.%';", self.init(1, master.address, *flags))
        self.assertEqual(self.state(), before)
        self.init(0, master.address, *self.admin(), *flags)
        self.assertEqual(master.value("SELECT COUNT(*) FROM mysql.user WHERE User = 'baton'"), 1)
        self.credentials.unlink()
        self.baton.config.unlink()
        with Terminal(self.argv()) as terminal:
            for prompt, text in (("Any server", master.address), ("Administrator", "-"), ("Password of baton", "wrong"),
                                 ("Any server", ""), ("Administrator", "-"), ("Password of baton", password), ("Cluster name", "a/b"),
                                 ("Cluster name", ""), ("Fail over", "maybe"), ("Fail over", ""), ("Durability (", "on"),
                                 ("Durability (", ""), ("Write them", "YES")):
                terminal.answer(prompt, text)
            self.assertEqual(terminal.finish(), 0, terminal.screen)
        self.assertNotIn(password, terminal.screen)
        self.assertRegex(terminal.screen, r"lossless behaves as strict.*\s+SET GLOBAL rpl_semi_sync_\w+_enabled=OFF;")
        self.assertEqual(json.loads(self.baton.config.read_bytes())["Durability"], {"alias=main": "lossless"})
        self.assertEqual(json.loads(self.baton.config.read_bytes())["DurabilityFailureDomain"], {"alias=main": "host"})
        self.assertEqual(json.loads(self.baton.config.read_bytes())["MySQLTopologyCredentialsConfigFile"], str(self.credentials))

    @same_everywhere
    def test_cancelling_declining_and_a_demoted_master_change_nothing(self):
        before = self.state()
        argv = self.argv("-i", self.sb.master.address, "-admin-user", "admin")
        for key in ("half\x03", "\x04"):
            with Terminal(argv) as terminal:
                terminal.answer("Password", key, end="")
                self.assertEqual((terminal.finish(), terminal.echoes), (1, True))
        for read_only, reply, message in ((0, "", "Stopped"), (1, "yes", "has become read-only")):
            with Terminal(argv) as terminal:
                terminal.answer("Password", ADMIN_PASSWORD)
                terminal.expect("Run them")
                self.sb.master.sql(f"SET GLOBAL read_only={read_only}")
                terminal.answer("Run them", reply)
                self.assertEqual(terminal.finish(), 1)
            self.assertIn(message, terminal.screen)
        self.assertEqual(self.state(), before)

    @same_everywhere
    def test_a_replica_that_the_account_does_not_reach_is_reported_and_added_later(self):
        late = self.sb.node("n3")
        late.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.assertRegex(self.init(0, self.sb.master.address, *self.admin(), "-yes"), f"(?s)Warning: {late.address}.*has not arrived")
        late.sql(f"START {self.kind.replica_word} SQL_THREAD")
        self.sb.caught_up("n3", "n1")
        self.init(0, self.sb.master.address, "-yes")
        self.assertIn(late.address, json.loads(self.baton.config.read_bytes())["DiscoverySeeds"])

    @same_everywhere
    def test_a_second_cluster_gets_the_same_login_and_settings_of_its_own(self):
        other = self.sb.node("n3")
        other.sql(f"STOP {self.kind.replica_word}; RESET {self.kind.replica_word} ALL; SET GLOBAL read_only=0")
        self.init(0, other.address, *self.admin(), "-yes")
        master = f"localhost:{self.sb.master.port}"
        self.assertIn("Another cluster is named 'main'", self.init(1, master, *self.admin(), "-yes"))
        self.init(0, master, "-alias", "shop", "-auto-failover", "yes", "-yes")
        self.assert_service_finds(("main", 1, False), ("shop", 2, True))


class InitializingWithTls(Certified, InitUser):
    flavors = ("mysql80", "mysql84", "mysql97")  # MariaDB refuses a login without TLS as it does a wrong password

    def test_certificates_that_cannot_be_verified_are_used_only_with_consent(self):
        for node in self.sb.nodes:
            node.sql("SET GLOBAL require_secure_transport = ON")
        flags = [*self.admin(), "-alias", "shop", "-auto-failover", "yes", "-durability", "unmanaged"]
        self.assertIn("MySQLTopologySSLSkipVerify", self.init(1, self.sb.master.address, *flags, "-yes"))
        with Terminal(self.argv("-i", self.sb.master.address, *flags)) as terminal:
            terminal.answer("without verifying", "yes")
            terminal.answer("Run them", "yes")
            terminal.answer("Write", "yes")
            self.assertEqual(terminal.finish(), 0, terminal.screen)
        self.assertIs(json.loads(self.baton.config.read_bytes())["MySQLTopologySSLSkipVerify"], True)
        self.assert_service_finds(("shop", 3, True))
