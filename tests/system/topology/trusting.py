# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""TLS between Baton and the servers it watches: mutual, for some only, and in which words a server is not trusted."""

import pathlib
import shutil
import subprocess
import tempfile

from sandbox.grants import ACCOUNT
from support import certificates

from .. import servers
from ..failover.killing import Failover
from ..stage import NOT_OLD, OPTIONS, Scenario


class Certified(Scenario):
    """Servers with certificates. `self.file(NAME)` is one of certificates.py."""

    flavors = NOT_OLD  # MySQL 5.6 speaks TLS 1.0

    def setUp(self) -> None:
        folder = tempfile.TemporaryDirectory(prefix="baton-tls-")
        self.addCleanup(folder.cleanup)
        self.folder = pathlib.Path(folder.name)
        self.folder.chmod(0o755)
        certificates.make(self.folder)
        shutil.copy(self.file("server.pem"), self.file("shown.pem"))
        ca, certificate, key = ("old.pem", "old.pem", "old.key") if OPTIONS.flavor == "mysql56" else ("ca.pem", "shown.pem", "server.key")
        self.options = (f"--ssl-ca={self.file(ca)}", f"--ssl-cert={self.file(certificate)}", f"--ssl-key={self.file(key)}")
        super().setUp()

    def file(self, name: str) -> str:
        return str(self.folder / name)

    def shown(self, name: str) -> dict:
        """The settings with which Baton shows a certificate."""
        return {"MySQLTopologySSLCertFile": self.file(f"{name}.pem"),
                "MySQLTopologySSLPrivateKeyFile": self.file(f"{name}.key")}

    def configured(self) -> dict:
        return super().configured() | {"MySQLTopologySSLCAFile": self.file("ca.pem")}

    def require(self, what: str, node) -> None:
        """What Baton's account must do on this server alone."""
        log = "sql_log_bin" if self.kind.family == "mariadb" else "SESSION sql_log_bin"
        node.sql(f"SET {log} = 0; ALTER USER '{ACCOUNT}'@'%' REQUIRE {what}")

    def says(self, **settings) -> str:
        """What `discover` says of n1; '' when it finds it."""
        before = dict(self.baton.settings)
        self.baton.settings |= settings
        config = self.baton.write_config()
        self.baton.settings = before
        done = subprocess.run([self.baton.binary, f"--config={config}", "-c", "discover", "-i",
                               self.sb.master.address], capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, int(bool(done.stderr)), done.stderr)
        return done.stderr


class Mutual(Certified, Failover):
    nodes = 3
    begins = False

    def reload(self, **settings) -> None:
        self.baton.settings |= settings
        self.baton.write_config()
        self.baton.api("reload-configuration")

    def seen(self) -> set[bool]:
        return {bool(self.baton.instance(node.name)["IsLastCheckValid"]) for node in self.sb.nodes}

    def test_a_master_that_dies_is_replaced_over_mutual_tls(self):
        self.begin(MySQLTopologyUseMixedTLS=False)
        self.sb.master.sql(f"ALTER USER '{ACCOUNT}'@'%' REQUIRE X509")
        self.wait(lambda: all(node.value(f"SELECT ssl_type FROM mysql.user WHERE user = '{ACCOUNT}'") == "X509"
                              for node in self.sb.nodes), 10, "the account is everywhere")
        self.reload(MySQLTopologyUseMutualTLS=True, MySQLTopologySSLCAFile=self.file("ca2.pem"), **self.shown("dba"))
        self.wait(lambda: self.seen() == {False}, 20, "nobody is trusted")
        said = self.baton.log.read_text(encoding="utf-8")
        self.assertIn(f'{self.sb.master.address}: the CA that signed the server\'s certificate is not trusted', said)
        self.assertEqual(self.baton.finding("n1")["evidence"]["verdict"], "master-alive")
        self.reload(MySQLTopologySSLCAFile=self.file("ca.pem"))
        self.wait(lambda: self.seen() == {True}, 20, "everybody is trusted")
        self.assertEqual(self.baton.recoveries(), [])
        with self.sb.writer(rate=100) as writer:
            self.failed_over(self.sb.fault("n1", "kill9"), writer)


class Mixed(Certified):
    nodes = 3
    begins = False

    def test_each_server_is_spoken_to_as_it_wants(self):
        refusing, plain = self.sb.nodes[1], self.sb.nodes[2]
        self.require("SSL", self.sb.master)
        refusing.sql("SET GLOBAL require_secure_transport = ON")
        plain.fault("kill9")
        plain.argv = [each for each in plain.argv if each not in self.options]
        plain.argv.append("--skip-ssl" if self.kind.family == "mariadb" else "--tls-version=")
        plain.fault("start")
        self.begin()
        wanted = [("127.0.0.1", node.port, 1) for node in self.sb.nodes[:2]]
        self.wait(lambda: self.store("SELECT hostname, port, required FROM database_instance_tls ORDER BY port") == wanted, 10,
                  "who needs TLS is remembered")
        refusing.sql("SET GLOBAL require_secure_transport = OFF")
        before = self.handshakes(refusing)
        self.baton.restart()  # it remembers, and does not try without
        self.wait(lambda: self.handshakes(refusing) > before, 10, "it is spoken to with TLS again")

    def handshakes(self, node) -> int:
        return int(node.sql("SHOW GLOBAL STATUS LIKE 'Ssl_finished_accepts'")[0]["Value"])


class Refused(Certified):
    nodes = 1
    begins = False

    def show(self, name: str) -> None:
        """The server shows another certificate from now on."""
        shutil.copy(self.file(name), self.file("shown.pem"))
        self.sb.master.sql("FLUSH SSL" if self.kind.family == "mariadb" else "ALTER INSTANCE RELOAD TLS")

    def test_what_is_not_trusted_is_told_in_words(self):
        mutual = {"MySQLTopologyUseMutualTLS": True}
        self.assertEqual(self.says(**mutual), "")
        self.assertIn('is not trusted ("test authority ca"); name its file in MySQLTopologySSLCAFile',
                      self.says(**mutual, MySQLTopologySSLCAFile=self.file("ca2.pem")))
        self.assertEqual(self.says(**mutual, MySQLTopologySSLCAFile=self.file("ca2.pem"), MySQLTopologySSLSkipVerify=True), "")
        wrong = {"elsewhere": "certificate is not for 127.0.0.1, but for elsewhere.example"}
        if self.kind.family == "mariadb":  # MySQL takes up no such certificate; with it, one must expire while it is in use
            wrong |= {"expired": "(localhost) expired on 20", "future": "(localhost) is valid only from 20"}
        for name, words in wrong.items():
            self.show(f"{name}.pem")
            self.assertIn(words, self.says(**mutual))
        self.show("server.pem")
        self.require("X509", self.sb.master)
        self.assertIn("a user who must show a certificate needs MySQLTopologySSLCertFile", self.says(**mutual))
        self.assertEqual(self.says(**mutual, **self.shown("dba")), "")
        self.assertIn("refuses our certificate", self.says(**mutual, **self.shown("forged")))
        self.assertRegex(self.says(**mutual, **self.shown("late")), "MySQLTopologySSLCertFile: .* expired on .*: renew it")
        self.assertIn("does not belong to the certificate in",
                      self.says(**mutual, **self.shown("dba") | {"MySQLTopologySSLPrivateKeyFile": self.file("web.key")}))
        self.assertIn("a user who must use TLS needs MySQLTopologyUseMutualTLS", self.says(MySQLTopologyUseMixedTLS=False))


class Old(Certified):
    nodes = 1
    begins = False
    flavors = ("mysql56",)

    def test_a_server_that_is_too_old_for_tls_is_told_in_words(self):
        self.assertIn("at most, and Baton TLS 1.2 and later", self.says(MySQLTopologyUseMutualTLS=True))
        self.assertEqual(self.says(), "")


class Remembered(Failover):
    """The replicas' link has neither TLS nor their master's key: they log in only because that remembers their account."""

    flavors = ("mysql8020", "mysql80", "mysql84", "mysql97")
    settings = {"RejoinOldMaster": True}

    def setUp(self) -> None:
        super().setUp()
        word, side = self.kind.replica_word, self.kind.source_word
        for replica in self.sb.nodes[1:]:
            for statement in (f"STOP {word}", f"{self.kind.change_source} {side}_SSL=0, GET_{side}_PUBLIC_KEY=0", f"START {word}"):
                replica.sql(statement)
            self.wait(lambda replica=replica: servers.follows(replica, self.sb.master), 15, "it logs in all the same")

    def test_after_a_failover_they_log_in_at_a_master_that_does_not_know_them(self):
        with self.sb.writer(rate=100) as writer:
            recovery, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
        self.assertEqual(recovery["LostReplicas"], [])
        for replica in self.sb.nodes[1:]:
            if replica != successor:
                self.wait(lambda replica=replica: servers.follows(replica, successor), 15, f"{replica.name} follows")

    def test_a_receiver_that_was_tested_is_let_in_again(self):
        self.sb.master.sql("FLUSH PRIVILEGES")
        self.sb.fault("n1", "hang")
        self.wait(lambda: self.store("SELECT COUNT(*) FROM baton_plan WHERE recovery_uid LIKE 'canary:%'")[0][0], 20, "no receiver is tested")
        self.sb.fault("n1", "resume")
        # It may have woken up too late: then all follow its successor.
        self.wait(lambda: servers.one_master(self.sb.nodes), 30, "a replica is left out")
