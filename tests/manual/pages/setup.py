# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Readers, the guarantee, accounts, security and the move from orchestrator."""

import json
import pathlib
import re

from harness.proxies import HaProxyOfManual, HaProxyReading
from sandbox import grants, process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from support import certificates
from system.raft.regrouping import TlsBaton

from .changes import BehindHaProxy, Changing
from .failover import Shop
from .service import ServicePage


class RoutingApplicationsPage(BehindHaProxy):
    page = "routing-applications.md"
    options = (*Changing.options, "--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")

    def configured(self) -> dict:
        return super().configured() | {"Durability": "lossless"}

    def test_the_proxy_follows_a_failover(self):
        self.sb.master.sql("CREATE USER app@'%' IDENTIFIED BY 'app'")
        self.aliases["-h proxy1 -u app -p"] = "-h {} -P {} -u app -papp".format(*self.proxy.address.split(":"))
        self.add_program("mysql", 'exec mariadb --no-defaults "$@"')
        self.command("register-candidate", "-i", self.sb.node("n2").address)
        self.show("readiness", until="; protected (lossless)", has="db2:3306 would take over")
        self.show("proxy haproxy", has="lua-load")
        self.show("v2/masters", until='"pending":0', has='"db1"')
        self.show("mysql", has="@@server_id: 1")
        self.sb.fault("n1", "stop")
        self.baton.wait_recovered("n1")
        self.await_routed("n2")
        self.show("which-cluster-master", until="db2:3306")
        self.show("mysql", has="@@server_id: 2")


class ReadersPage(BehindHaProxy):
    page = "readers.md"

    def make_proxy(self) -> HaProxyOfManual:
        return HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes])

    def await_readers(self, *names: str) -> None:
        wanted = {self.sb.node(name).address for name in names}
        self.wait(lambda: self.proxy.readers() == wanted, process.HANG_LIMIT, f"the readers are not {names}")

    def test_a_replica_is_drained(self):
        self.await_readers("n2", "n3")
        self.show("readers", has="db3")
        self.show("tag")
        self.await_readers("n2")
        self.assertNotIn("db3", self.show("readers", has="db2"))
        self.show("untag")
        self.await_readers("n2", "n3")


class Durability(Shop):
    page = "durability.md"
    settings = {"Durability": "lossless"}

    def test_protected_and_then_refused(self):
        self.show("readiness", until="protected (lossless): commits wait for one of db2:3306, db3:3306")
        self.baton.suspend()
        for name in ("n3", "n1"):
            self.sb.fault(name, "kill9")
        self.baton.resume()
        self.show("readiness", until="replica-unreachable): the last commits")
        self.sb.fault("n3", "start")
        self.sb.fault("n1", "start")


class MysqlAccounts(Shop):
    page = "mysql-accounts.md"
    settings = {"ReplicationCredentialsConfigFile": None}

    def test_the_query_ends_the_warning(self):
        self.show("doctor", has="no replication account")
        text = self.path.read_text(encoding="utf-8")
        statements = re.search(r"```sql\n(.*?)```", text, re.DOTALL)[1].replace("'baton'@'10.0.%'", f"'{grants.ACCOUNT}'@'%'")
        self.sb.master.sql(statements.replace("'repl', 'secret'", f"'{REPLICATION_USER}', '{REPLICATION_PASSWORD}'").strip())
        self.baton.settings |= json.loads(re.search(r'\{"ReplicationCredentialsQuery.*', text)[0])
        self.baton.write_config()
        self.baton.api("reload-configuration")
        self.assertEqual(self._run(self.examples[0].command), (1, ""))
        self.command("graceful-master-takeover-auto", "-i", self.sb.master.address, "-d", self.sb.node("n2").address)
        self.assertIs(self.settled(), self.sb.node("n2"))


class SecurityPage(ServicePage):
    page = "security.md"

    def test_the_complete_example(self):
        folder = pathlib.Path(self.sb.folder) / "certificates"
        folder.mkdir()
        certificates.make(folder)
        self.aliases["/etc/baton/"] = f"{folder}/"
        secured = self.second_baton(self.settings_in_page() | {"ListenAddress": "127.0.0.1:0"}, TlsBaton).start()
        secured.config.chmod(0o640)
        self.aliases |= {"baton1.example:3000": secured.settings["ListenAddress"], "/etc/orchestrator.conf.json": str(secured.config),
                         "/var/lib/baton/baton.sqlite3": str(secured.store), "listening on :3000": "listening on baton1.example:3000"}
        self.add_program("baton", f'exec {secured.binary} "$@"')
        self.show("config --check", has="good")
        self.show("http_code", until="401")
        self.show("readonly:any", until="ok")
        self.show("readonly:any", has="Unauthorized")
        self.show("dba:change-me", has="db1:3306")

    def _names(self) -> dict[str, str]:
        return super()._names() | self.aliases


class MigratingPage(ServicePage):
    page = "migrating-from-orchestrator.md"
    ends_otherwise = "the shadow does not replace the dead master"

    def test_a_shadow_run(self):
        self.baton.config.chmod(0o640)
        self.aliases["/var/lib/baton/baton.sqlite3"] = str(self.baton.store)
        self.show("config --check", has="good")
        self.show("baton grants")
        self.show("grants.sql", has="GRANT REPLICATION CLIENT")
        self.baton.stop()
        self.aliases["/var/lib/baton/"] = f"{self.baton.folder}/"
        shadow = self.second_baton(self.settings_in_page()).start(arguments=["-noop"])
        self.aliases |= {"localhost:3001": shadow.settings["ListenAddress"], "shadow.log": str(shadow.log)}
        self.add_program("baton", f'exec {shadow.binary} "$@"')
        self.baton = shadow
        shadow.wait_discovered("n1", self.nodes)
        self.show("topology", has="db3:3306")
        self.set_rule("n2", "prefer")
        self.sb.fault("n1", "kill9")
        self.show("grep", until="Shadow mode: would")
