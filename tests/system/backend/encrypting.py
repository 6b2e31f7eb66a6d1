# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""TLS between Baton and its backend: which certificates it accepts, and the errors about the others."""

import pathlib
import subprocess

from sandbox import backends
from sandbox.flavours import flavour
from support import certificates

from .keeping import Kept
from ..stage import Scenario


class Encrypting(Kept, Scenario):
    nodes = 1
    begins = False
    promised_only = True  # MySQL 5.6 is too old for these certificates

    def configured(self) -> dict:
        settings = super().configured()
        certificates.make(pathlib.Path(self.sb.folder))
        self.plain = list(self.keeper.argv)
        return settings | {"MySQLOrchestratorUseMutualTLS": True, "MySQLOrchestratorSSLCAFile": self.file("ca.pem")}

    def file(self, name: str) -> str:
        return str(pathlib.Path(self.sb.folder) / name)

    def serve(self, name: str) -> None:
        """The backend's server shows this certificate."""
        self.again(f"--ssl-ca={self.file('ca.pem')}", f"--ssl-cert={self.file(name)}", f"--ssl-key={self.file('server.key')}")

    def again(self, *options: str) -> None:
        self.keeper.fault("kill9")
        self.keeper.argv = [*self.plain, *options]
        self.keeper.fault("start")

    def require(self, what: str) -> None:
        self.keeper.sql(f"ALTER USER '{backends.USER}'@'127.0.0.1' REQUIRE {what}")

    def says(self, **settings) -> str:
        """What a command says that cannot use the backend; '' when it can."""
        before = dict(self.baton.settings)
        self.baton.settings |= settings
        config = self.baton.write_config()
        self.baton.settings = before
        done = subprocess.run([self.baton.binary, f"--config={config}", "-c", "clusters"], capture_output=True, text=True,
                              timeout=60, check=False)
        self.assertEqual(done.returncode, int(bool(done.stderr)), done.stderr)
        return done.stderr

    def test_it_trusts_whom_the_authority_vouches_for_under_the_name_it_was_asked_by(self):
        self.serve("address.pem")
        self.require("SSL")
        self.assertIn("a user who must use TLS needs", self.says(MySQLOrchestratorUseMutualTLS=False))
        self.assertEqual(self.says(), "")
        unverified = {"MySQLOrchestratorSSLSkipVerify": True}
        for authority in (self.file("ca2.pem"), None):
            wrong = {"MySQLOrchestratorSSLCAFile": authority}
            self.assertIn("CA that signed the server's certificate is not trusted", self.says(**wrong))
            self.assertEqual(self.says(**wrong, **unverified), "")
        other_name = {"MySQLOrchestratorHost": "localhost"}
        self.assertIn("the server's certificate is not for localhost, but for 127.0.0.1", self.says(**other_name))
        self.assertEqual(self.says(**other_name, **unverified), "")
        self.assertIn("holds no certificate", self.says(MySQLOrchestratorSSLCAFile=str(self.baton.config)))
        self.assertIn('MySQLOrchestratorSSLCAFile: "/nowhere.pem" is not a file',
                      self.says(MySQLOrchestratorSSLCAFile="/nowhere.pem"))

    def test_it_shows_a_certificate_where_one_is_asked_for(self):
        self.serve("server.pem")
        self.require("X509")
        name = {"MySQLOrchestratorHost": "localhost"}
        self.assertIn("a user who must show a certificate needs", self.says(**name))
        self.assertEqual(self.says(**name, **self.shown("dba")), "")
        self.assertIn("refuses our certificate", self.says(**name, **self.shown("forged")))
        self.assertIn("MySQLOrchestratorSSLPrivateKeyFile does not belong to the certificate",
                      self.says(**name, **self.shown("dba") | {"MySQLOrchestratorSSLPrivateKeyFile": self.file("web.key")}))
        self.baton.start(**name, **self.shown("dba"))
        self.baton.api("begin-downtime/db1/3306/me/why/1h")
        self.assertEqual(self.kept("SELECT hostname FROM database_instance_downtime"), [("db1",)])

    def test_a_server_without_tls_is_not_trusted(self):
        self.again("--skip-ssl" if flavour(self.keeper.flavor).family == "mariadb" else "--tls-version=")
        self.assertIn("the server offers no TLS", self.says())

    def shown(self, name: str) -> dict:
        return {"MySQLOrchestratorSSLCertFile": self.file(f"{name}.pem"),
                "MySQLOrchestratorSSLPrivateKeyFile": self.file(f"{name}.key")}
