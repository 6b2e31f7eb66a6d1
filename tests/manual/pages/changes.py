# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planned changes and discovery."""

import json
import re

from harness.proxies import HaProxyOfManual
from sandbox import process

from ..page import Page, blocks_of
from .failover import Lossless

# The lines with which drain and undrain say what they are waiting for.
DRAIN_PROGRESS = r"^shop: .*\.\n"


class Changing(Page):
    settings = {"InstancePollSeconds": 1, "RecoverNonWriteableMaster": True}
    options = ("--read-only=1",)

    def configured(self) -> dict:
        self.sb.master.sql("SET GLOBAL read_only=OFF")
        return super().configured()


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


class SwitchoverPage(Lossless):
    page = "switchover.md"

    def test_a_switchover_and_a_refusal(self):
        self.show("--to db2", has="The master is now db2")
        self.await_acknowledgers("n1", "n3")
        self.succeed("baton stop-replica db3:3306")
        self.show("--to db3", has="its replication does not run", code=1)


class RollingRestartsPage(Lossless):
    page = "rolling-restarts.md"
    settings = {"RestartServerProcesses": ["true"]}

    def test_a_plan_and_a_schedule(self):
        self.show("--dry-run", has="my.cnf")
        self.show("--at +8h", has="scheduled")


class MovingReplicasPage(Lossless):
    page = "moving-replicas.md"

    def test_a_move_and_undo(self):
        self.show("relocate", has="db3:3306<db2:3306")
        self.await_acknowledgers("n2")
        self.show("undo", has="db3:3306<db1:3306")


class DowntimeAndTagsPage(Lossless):
    page = "downtime-and-tags.md"

    def test_each_kind(self):
        self.show("begin-downtime")
        self.succeed("baton end-downtime db3:3306")
        self.set_rule("n2", "neutral")
        self.show("register-candidate")
        self.show_state("status", "db3:3306 takes over")
        self.show("tag")
        self.show("tagged", until="db2:3306")


class DiscoveryPage(Changing):
    page = "discovery.md"
    begins = False

    def configured(self) -> dict:
        return super().configured() | {"ClusterNameToAlias": {}}

    def test_the_sample_queries(self):
        self.baton.start()
        self.show("discover")
        self.baton.wait_discovered("n1", self.nodes)
        self.sb.master.sql(re.sub(r"\((\d), ", lambda row: f"({self.sb.node(f'n{row[1]}').server_id}, ", blocks_of(self.page, "sql")[0]))
        for replica in ("n2", "n3"):
            self.sb.caught_up(replica, "n1")
        self.baton.settings |= json.loads("{" + blocks_of(self.page, "json")[0] + "}")
        self.baton.write_config()
        self.baton.api("reload-configuration")
        self.show("api/cluster/shop", until='[1,"north","neutral"]\n[2,"north","prefer"]\n[3,"south","must_not"]')


class Drain(Lossless):
    page = "drain.md"

    def test_the_master_is_drained_and_undrained(self):
        self.set_rule("n2", "prefer")
        self.show("drain", has="safe to switch off", progress=DRAIN_PROGRESS)
        self.show("undrain", has="Done", progress=DRAIN_PROGRESS)
