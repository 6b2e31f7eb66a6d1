# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planned changes and discovery."""

import json
import re

from harness.proxies import HaProxyHolding, HaProxyOfManual
from harness.restarter import Restarter
from sandbox import process
from system.switchover.restarting import WithJobs

from ..page import Page, blocks_of


class Changing(Page):
    settings = {"InstancePollSeconds": 1, "RecoverNonWriteableMaster": True}
    options = ("--read-only=1",)

    def configured(self) -> dict:
        self.sb.master.sql("SET GLOBAL read_only=OFF")
        return super().configured()

    def await_replicating(self, *names: str) -> None:
        def replicates(name: str) -> bool:
            seen = self.baton.instance(name)
            return seen["ReplicationIOThreadState"] == seen["ReplicationSQLThreadState"] == 1 and seen["SecondsBehindMaster"]["Valid"]
        self.wait(lambda: all(map(replicates, names)), process.HANG_LIMIT, f"{names} do not replicate")


class BehindHaProxy(Changing):
    """HAProxy runs with the samples of the manual."""

    def make_proxy(self) -> HaProxyOfManual:
        return HaProxyOfManual(self.sb.folder)

    def configured(self) -> dict:
        self.proxy = self.make_proxy()
        self.addCleanup(self.proxy.close)
        self.proxy.spawn()
        self.proxy.await_ready()
        return super().configured() | self.proxy.settings()

    def setUp(self) -> None:
        super().setUp()
        self.aliases["/run/haproxy-master.sock"] = self.proxy.settings()["HAProxyRuntimeSockets"][0]
        self.await_routed("n1")

    def await_routed(self, name: str) -> None:
        self.wait(lambda: self.proxy.master("shop") == self.sb.node(name).address, process.HANG_LIMIT, f"HAProxy does not lead to {name}")


class SwitchoverPage(BehindHaProxy):
    page = "switchover.md"

    def make_proxy(self) -> HaProxyOfManual:
        return HaProxyHolding(self.sb.folder)

    def test_there_and_back(self):
        self.assertIn("Hold traffic", self.show("-dry-run", has="Transactions lost: none"))
        self.command("stop-replica", "-i", self.sb.node("n3").address)
        self.show("-d db3:3306", has="its replication does not run", code=1)
        self.command("start-replica", "-i", self.sb.node("n3").address)
        self.await_replicating("n3")
        self.show("takeover", has="db2:3306")
        self.await_replicating("n1", "n3")
        self.show("topology", until="+ db1:3306")
        self.await_routed("n2")
        self.show("undo")
        self.show("which-cluster-master", until="db1:3306")


class RollingRestartsPage(WithJobs, Changing):
    page = "rolling-restarts.md"

    def configured(self) -> dict:
        self.restarter = Restarter(self.sb)
        return super().configured() | {"RestartServerProcesses": [self.restarter.hook]}

    def test_a_restart_a_paused_upgrade_and_a_schedule(self):
        self.enterContext(self.restarter)
        self.show("-dry-run")
        start = ("rolling-restart", "-alias", "shop", "-d", self.sb.node("n2").address)
        self.client(0, *start, "-switch-back")
        self.show("job -job 1", has="done")
        self.await_replicating("n2", "n3")
        self.client(1, *start, "-expect-version", "11.8")
        self.show("job -job 2", has="and not 11.8", code=1)
        self.show("abort-job")
        self.wait(lambda: not self.baton.get("downtimed"), process.HANG_LIMIT, "the downtime does not end")
        self.await_replicating("n2", "n3")
        self.show("-at +8h")
        self.show("jobs", has="scheduled")


class MovingReplicasPage(Changing):
    page = "moving-replicas.md"

    def test_a_move_a_refusal_and_undo(self):
        self.show("-dry-run", has="GTID")
        self.show("relocate", has="db3:3306<db2:3306")
        self.await_replicating("n3")
        self.show("topology", until="  + db3:3306")
        self.show("relocate", has="replication loop", code=1)
        self.show("undo")


class DowntimeAndTagsPage(Changing):
    page = "downtime-and-tags.md"

    def test_each_kind(self):
        self.show("begin-downtime")
        self.show("topology", until="downtimed")
        self.show("end-downtime")
        self.show("begin-maintenance")
        self.show("relocate", has="maintenance", code=1)
        self.show("end-maintenance")
        self.show("register-candidate")
        self.show("readiness", until="db3:3306 would take over")
        self.show("tag")
        self.show("tagged", until="db2:3306")


class ReplicationCommandsPage(Changing):
    page = "replication-commands.md"

    def test_stop_start_and_an_errant_transaction(self):
        self.show("-dry-run")
        self.show("stop-replica")
        self.show("topology", until="nonreplicating")
        self.show("start-replica")
        self.ends_otherwise = "db3 has an errant transaction"
        self.sb.node("n3").sql("CREATE DATABASE scratch")
        self.show("which-gtid-errant", until="-")


class DiscoveryPage(Changing):
    page = "discovery.md"
    begins = False

    def configured(self) -> dict:
        return super().configured() | {"ClusterNameToAlias": {}}

    def test_the_sample_queries(self):
        self.baton.start()
        self.show("discover")
        self.baton.wait_discovered("n1", self.nodes)
        self.show("topology", until="db3:3306")
        self.sb.master.sql(re.sub(r"\((\d), ", lambda row: f"({self.sb.node(f'n{row[1]}').server_id}, ", blocks_of(self.page, "sql")[0]))
        for replica in ("n2", "n3"):
            self.sb.caught_up(replica, "n1")
        self.baton.settings |= json.loads("{" + blocks_of(self.page, "json")[0] + "}")
        self.baton.write_config()
        self.baton.api("reload-configuration")
        self.show("clusters-alias", until="shop")
        self.show("api/cluster/shop", until='[1,"north","neutral"]\n[2,"north","prefer"]\n[3,"south","must_not"]')
