# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages about running Baton itself: monitoring, alerts, hooks, backends, raft and the API."""

import json
import os
import pathlib
import pwd
import re

from harness import Baton, RaftGroup
from harness.raftgroup import name_of
from harness.receiver import Receiver
from sandbox import process
from support import certificates, logins
from system.backend.keeping import Kept
from system.raft.regrouping import TlsBaton

from .. import examples
from ..page import Page


class ServicePage(Page):
    def settings_in_page(self, page: str = "") -> dict:
        """The page's first JSON block, with the aliases replaced."""
        block = re.search(r"```json\n(.*?)```", (examples.DOCS / (page or self.page)).read_text(encoding="utf-8"), re.DOTALL)[1]
        for shown, real in self._names().items():
            block = block.replace(shown, real)
        return json.loads(block if block.startswith("{") else f"{{{block}}}")

    def second_baton(self, settings: dict, kind: type[Baton] = Baton) -> Baton:
        """Configured as the first one, but with its own port and backend. It is not started."""
        own = ("ListenAddress", "SQLite3DataFile")
        second = kind(self.sb, self.baton.binary, {key: value for key, value in self.baton.settings.items() if key not in own} | settings)
        self.addCleanup(second.stop_surely)
        return second

    def start_secured(self) -> Baton:
        """A second Baton as baton1.example, with the HTTPS and the logins of the complete example in security.md."""
        folder = pathlib.Path(self.sb.folder) / "certificates"
        folder.mkdir()
        certificates.make(folder)
        logins.write(folder / "logins", {"anna": "her-password", "readonly": "its-password"})
        self.aliases["/etc/baton/"] = f"{folder}/"
        own = {"ListenAddress": "127.0.0.1:0", "DiscoverySeeds": [self.sb.master.address]}
        secured = self.second_baton(self.settings_in_page("security.md") | own, TlsBaton).start()
        self.aliases["baton1.example:3000"] = secured.settings["ListenAddress"]
        return secured


class MonitoringPage(ServicePage):
    page = "monitoring.md"

    def test_metrics(self):
        self.start_secured()
        self.show("/metrics", until='baton_cluster_ready{cluster="shop",server="db1:3306"} 1')


class AlertsPage(ServicePage):
    page = "alerts.md"

    def test_a_test_message_and_a_failover(self):
        chat, pager = Receiver(), Receiver()
        self.addCleanup(chat.close)
        self.addCleanup(pager.close)
        self.aliases |= {"${SLACK_URL}": chat.url, "https://events.pagerduty.com/v2/enqueue": pager.url, "${PAGERDUTY_KEY}": "key"}
        self.aliases |= {"dba at hooks.slack.com": "dba at 127.0.0.1", "on-call at events.pagerduty.com": "on-call at 127.0.0.1"}
        self.baton.restart(**self.settings_in_page())
        self.baton.wait_discovered("n1", self.nodes)
        self.assertEqual(self.show("test-webhooks").count("accepted"), 2)
        self.assertTrue(chat.calls and pager.calls)
        self.set_rule("n2", "prefer")
        self.sb.fault("n1", "kill9")
        sent = self.wait(lambda: [call.event["text"] for call in chat.calls if "Failover from" in call.event["text"]],
                         process.HANG_LIMIT, "the chat gets no message")
        self.assertIn(re.search(r"^> (.*)$", self.path.read_text(encoding="utf-8"), re.MULTILINE)[1], self.as_shown(sent[0]))


class HooksPage(ServicePage):
    page = "hooks.md"

    def test_a_trial(self):
        self.aliases["/var/log/baton/failovers.log"] = str(self.baton.folder / "failovers.log")
        self.aliases["Running as baton"] = f"Running as {pwd.getpwuid(os.geteuid()).pw_name}"
        self.baton.restart(**self.settings_in_page())
        self.baton.wait_discovered("n1", self.nodes)
        self.show("--try", has="0 of 1 failed")


class BackendDown(Kept, ServicePage):
    page, sections = "runbooks/baton-down.md", ("The backend is down",)
    ends_otherwise = "the backend is down"

    def configured(self) -> dict:
        return ServicePage.configured(self) | Kept.configured(self)

    def test_health_without_the_backend(self):
        self.aliases |= {"db-backend.example:3306": self.keeper.address, "on 'db-backend.example'": "on '127.0.0.1'"}
        self.keeper.fault("kill9")
        self.baton.wait_stored = lambda: None
        self.show("/api/health", until="nothing responds there")


class BackupPage(ServicePage):
    page = "backup.md"

    def test_a_master_that_died_before_the_restore_is_not_replaced(self):
        self.aliases |= {"/var/lib/baton/baton.sqlite3": str(self.baton.store), "/var/lib/baton/": f"{self.baton.folder}/"}
        self.set_rule("n2", "prefer")
        self.wait(lambda: self.store("SELECT 1 FROM kv_store WHERE store_key LIKE 'baton/records/%'"), 30,
                  "Baton records that the master starts writable")
        self.wait(lambda: self.store("SELECT 1 FROM kv_store WHERE store_key LIKE 'baton/clusters/%'"), 30, "Baton records the cluster")
        self.show("baton backup", has="3 servers")
        self.baton.stop()
        self.sb.fault("n1", "kill9")
        self.baton.settings["SQLite3DataFile"] = str(self.baton.folder / "restored.sqlite3")
        self.baton.store = pathlib.Path(self.baton.settings["SQLite3DataFile"])
        self.baton.write_config()
        self.show("baton restore")
        self.baton.start()
        self.wait(lambda: "has never responded" in self._run("baton explain shop")[1], process.HANG_LIMIT, "explain gives no reason")
        self.holds_for(10, lambda: not self.baton.recoveries(), "the dead master was replaced")
        self.assertEqual(self._run("baton force-master-failover -i db1:3306"), (0, "db2:3306\n"))


class InRaftGroup(ServicePage):
    begins = False

    def start_group(self) -> RaftGroup:
        group = RaftGroup(self.sb, self.baton.binary, {"ClusterNameToAlias": {".": "shop"}})
        self.addCleanup(group.close)
        group.nodes.sort(key=name_of)
        group.name_all()
        self.aliases |= {f"baton{number}.example:10008": name_of(node) for number, node in enumerate(group.nodes, 1)}
        group.start()
        self.baton = group.lead_by(group.nodes[0])
        group.whole()
        self.add_program("baton", f'exec {self.baton.binary} --config={self.baton.config} "$@"')
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", self.nodes)
        return group


class RaftPage(InRaftGroup):
    page = "raft.md"

    def test_its_members(self):
        self.start_group()
        self.assertNotIn("false", self.show("raft-status"))


class QuorumLost(InRaftGroup):
    page, sections = "runbooks/baton-down.md", ("There is no quorum",)

    def test_a_new_group(self):
        group = self.start_group()
        for node in group.others(self.baton):
            node.kill9()
        self.show("/health/ready", until="baton2.example:10008: Connection refused; baton3.example:10008: Connection refused")
        self.baton.stop()
        self.show("raft-force-new-group")
        self.baton.start()
        self.wait(lambda: self._run("curl -s http://127.0.0.1:3000/health/leader")[1] == "ok\n", process.HANG_LIMIT, "it does not lead")


class ApiPage(ServicePage):
    page = "reference/api.md"

    def test_reads_and_writes(self):
        self.set_rule("n2", "prefer")
        self.show("/api/master/shop", has="db1")
        self.show("readiness", until='"ready":true,"successor":{"Hostname":"db2"')
        self.show("relocate", has='"ERROR"')
        self.show("plan=1", has="db2:3306")
        self.show("id=", has='"OK"')


class ClientPage(ServicePage):
    page = "reference/client.md"

    def test_two_commands(self):
        self.show("which-cluster-master", has="db1:3306")
        self.show("begin-downtime", has="db2:3306")
