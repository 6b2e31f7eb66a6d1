# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Readers, accounts and security."""

import json
import re

from harness.proxies import HaProxyOfManual, HaProxyReading
from sandbox import grants, process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER

from .changes import BehindHaProxy
from .failover import Shop
from .service import ServicePage


class ReadersPage(BehindHaProxy):
    page = "reference/proxies.md"

    def make_proxy(self) -> HaProxyOfManual:
        return HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes])

    def await_readers(self, *names: str) -> None:
        wanted = {self.sb.node(name).address for name in names}
        self.wait(lambda: self.proxy.readers() == wanted, process.HANG_LIMIT, f"the readers are not {names}")

    def test_a_replica_is_taken_out_of_the_readers(self):
        self.await_readers("n2", "n3")
        self.show("tag")
        self.await_readers("n2")
        self._run(self.examples[0].command.replace("baton tag", "baton untag"))
        self.await_readers("n2", "n3")


class MysqlAccounts(Shop):
    page = "mysql-accounts.md"
    settings = {"ReplicationCredentialsConfigFile": None}

    def test_the_query_ends_the_warning(self):
        self.show("grants", has="GRANT PROCESS")
        self.assertIn("old-master-account", self._run("baton doctor -i db1:3306")[1])
        text = self.path.read_text(encoding="utf-8")
        statements = re.search(r"```sql\n(.*?)```", text, re.DOTALL)[1].replace("'baton'@'10.0.%'", f"'{grants.ACCOUNT}'@'%'")
        self.sb.master.sql(statements.replace("'repl', 'secret'", f"'{REPLICATION_USER}', '{REPLICATION_PASSWORD}'").strip())
        self.baton.settings |= json.loads(re.search(r'\{"ReplicationCredentialsQuery.*', text)[0])
        self.baton.write_config()
        self.baton.api("reload-configuration")
        self.assertNotIn("old-master-account", self._run("baton doctor -i db1:3306")[1])
        self.command("graceful-master-takeover-auto", "-i", self.sb.master.address, "-d", self.sb.node("n2").address)
        self.assertIs(self.settled(), self.sb.node("n2"))


class SecurityPage(ServicePage):
    page = "security.md"

    def test_the_complete_example(self):
        self.start_secured()
        self.show("http_code", until="401")
        self.assertIn("Unauthorized", self._run(self.examples[1].command.replace("anna:her-password", "readonly:its-password"))[1])
        self.show("anna:her-password", until="db1:3306")
