# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Failover, what prevents it, and what follows it."""

import re
import shlex
import shutil
import sys

from sandbox import Sandbox, grants, process, template
from sandbox.paths import copy_tree
from system import servers, stage

from .. import examples
from ..page import Page


class Shop(Page):
    """A cluster without warnings, whose candidate is db2."""

    options = ("--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1", "--gtid-strict-mode=1",
               "--rpl-semi-sync-slave-enabled=1", "--read-only=1")

    def configured(self) -> dict:
        return {"RecoverNonWriteableMaster": True} | super().configured()

    def begin(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        super().begin(**overrides)
        self.set_rule("n2", "prefer")

    def as_shown(self, output: str) -> str:
        """Saved transactions have the server and the time in their file's name."""
        for number, node in enumerate(self.sb.nodes, 1):
            output = output.replace(node.address.replace(":", "_"), f"db{number}_3306")
        return super().as_shown(re.sub(r"T\d{6}\.\d{3}Z\.sql", "T040255.505Z.sql", output))

    def kill_master(self, blocker: str) -> None:
        self.sb.fault("n1", "kill9")
        self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == blocker, blocker, process.HANG_LIMIT)

    def fail_over(self) -> None:
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.wait_new_master()

    def wait_new_master(self) -> None:
        """The service shows the alias and the old master's downtime a moment after the recovery has ended."""
        def has_moved() -> bool:
            aliases = {one["ClusterName"]: one["ClusterAlias"] for one in self.baton.get("clusters-info")}
            return (aliases.get(self.sb.node("n2").address) == "shop" and aliases.get(self.sb.master.address) != "shop"
                    and self.baton.instance("n1")["IsDowntimed"])
        self.wait(has_moved, process.HANG_LIMIT, "the alias does not move")
        self.baton.wait_rounds("jobs", 2)

    def start_old_master(self) -> None:
        self.sb.fault("n1", "start")
        self.wait(lambda: (one := self.baton.instance("n1"))["IsLastCheckValid"] and one["ReadOnly"], process.HANG_LIMIT, "db1 is not back")

    def rebuild_hook(self, name: str) -> dict:
        """The sample hook for that server. A local shell stands in for ssh and sudo, and the sandbox for systemctl."""
        folder = self.sb.folder
        (folder / "shell").write_text('exec sh -c "$2"\n')
        for node in self.sb.nodes:
            (folder / f"{node.port}.cnf").write_text(f"[client]\nuser=root\nsocket={node.socket}\n")
        fault = f"cd {examples.ROOT / 'tests'} && {sys.executable} -m sandbox fault {self.sb.name} {name}"
        variables = {"SHELL": f"sh {folder}/shell", "SUDO": "", "LOGIN": f"--defaults-file={folder}/%p.cnf",
                     "STOP": f"{fault} stop", "START": f"{fault} start"}
        hook = folder / "mariadb-rebuild"
        hook.write_text(" ".join(["#!/bin/sh\n", *(f"REBUILD_{key}={shlex.quote(value)}" for key, value in variables.items()),
                                  f"exec {examples.ROOT}/resources/samples/hooks/mariadb-rebuild\n"]))
        hook.chmod(0o755)
        self.aliases["/usr/share/baton/samples/hooks/mariadb-rebuild"] = str(hook)
        return {"RebuildOldMasterProcesses": [str(hook)]}


class FailoverPage(Shop):
    page = "failover.md"

    def test_readiness_and_a_manual_failover(self):
        self.show("readiness", until="shop: db2:3306 would take over", has="semi-sync covers only a single failure")
        self.baton.api("disable-global-recoveries")
        self.kill_master("globally-disabled")
        self.show("-dry-run", has="Transactions lost: none")
        self.show("recover", has="db2:3306")
        self.wait_new_master()
        self.show("ack-cluster-recoveries", has="db2:3306")


class Unreplaced(Shop):
    page = "troubleshooting.md"


class UnreplacedByFilter(Unreplaced):
    sections = ("Automatic failover is off",)
    settings = {"RecoverMasterClusterFilters": ["alias=billing"]}

    def test_explain(self):
        self.kill_master("filtered-out")
        self.wait_finding("n1", lambda one: one["analysis"]["Analysis"] == "DeadMaster", "it is dead")
        self.show("explain", has="RecoverMasterClusterFilters does not name cluster")
        self.baton.settings["RecoverMasterClusterFilters"] = ["alias=shop"]
        self.baton.write_config()
        self.baton.api("reload-configuration")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])


class UnreplacedWithoutEvidence(Unreplaced):
    sections = ("The master died and nothing was promoted",)

    def test_explain(self):
        servers.stop_receivers(self.sb.nodes[1:])
        self.kill_master("evidence-lacking")
        self.show("explain", until="cannot tell whether", has="(evidence-lacking)")
        self.sb.node("n2").sql("START SLAVE")
        self.baton.wait_recovered("n1")
        self.sb.node("n3").sql("START SLAVE")
        self.show("which-cluster-master", until="db2:3306")


class UnreplacedWithoutCandidate(Unreplaced):
    sections = ("No replica can be promoted",)

    def test_explain(self):
        self.set_rule("n2", "must_not")
        self.set_rule("n3", "must_not")
        self.kill_master("no-candidate")
        self.show("explain", has="its promotion rule is must_not")
        self.set_rule("n2", "neutral")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])


class UnreplacedByHook(Unreplaced):
    sections = ("A failover has failed",)
    settings = {"PreFailoverProcesses": ["false"]}
    ends_otherwise = "the dead master is not replaced"

    def test_explain(self):
        self.sb.fault("n1", "kill9")
        self.assertFalse(self.baton.wait_recovered("n1")["IsSuccessful"])
        self.show("explain", until="the last attempt did not succeed", has="PreFailoverProcesses")


class UnreplacedAndReachable(Unreplaced):
    sections = ("The master is not dead",)

    def test_recover_is_refused(self):
        self.show("recover", code=1, has="there is nothing to recover from")


class BrokenReplicas(Shop):
    page = "broken-replicas.md"

    def test_a_stopped_replica_is_passed_over(self):
        self.sb.node("n2").sql("STOP SLAVE")
        self.show("topology", until="nonreplicating")
        self.wait(lambda: "semi-sync-replicas" in str(self.baton.get("v2/readiness")), process.HANG_LIMIT, "readiness has no warnings")
        self.show("readiness", until="shop: db3:3306 would take over", has="replication-stopped")
        self.sb.node("n2").sql("START SLAVE")
        self.wait(lambda: not re.search("semi-sync-replicas|replication-stopped", str(self.baton.get("v2/readiness"))), process.HANG_LIMIT,
                  "readiness keeps its warnings")
        self.show("readiness", until="db2:3306 would take over")


class SplitBrainOldMaster(Shop):
    page = "split-brain.md"
    sections = ("Old masters",)
    options = ()

    def test_it_returns_writable(self):
        self.fail_over()
        self.start_old_master()
        self.show("topology", until="downtimed", has=",ro,")


class SplitBrainFence(Shop):
    page = "split-brain.md"
    sections = ("Stopping all writes",)

    def test_fence_and_unfence(self):
        self.show("-c fence")
        self.assertNotIn(",rw,", self.show("topology"))
        self.show("unfence")
        self.assertTrue(servers.writeable(self.sb.master))


class OldMasterRejoined(Shop):
    page = "rejoin-and-rebuild.md"
    sections = ("Rejoin",)

    def test_rejoin(self):
        self.fail_over()
        self.start_old_master()
        self.show("rejoin", has="db1:3306<db2:3306")
        self.baton.wait_discovered("n2", self.nodes)
        self.show("topology", until="+ db1:3306 [0s,ok")


class OldMasterRebuilt(Shop):
    page = "rejoin-and-rebuild.md"
    sections = ("Rebuild",)

    def configured(self) -> dict:
        return super().configured() | self.rebuild_hook("n1")

    def test_rebuild(self):
        self.fail_over()
        self.start_old_master()
        self.sb.master.sql("SET GLOBAL rpl_semi_sync_master_enabled = 0; CREATE DATABASE only_here")
        self.show("rejoin", code=1, has="A rebuild saves them in a file first")
        self.show("-dry-run", has="will first be saved")
        self.show("rebuild", has="are saved in")
        self.assertFalse(self.sb.master.sql("SHOW DATABASES LIKE 'only_here'"))


class AddingReplicas(Shop):
    page = "adding-replicas.md"
    begins = False

    def configured(self) -> dict:
        return super().configured() | self.rebuild_hook("n3")

    def test_an_empty_server_becomes_a_replica(self):
        new = self.sb.node("n3")
        self.sb.fault("n3", "stop")
        shutil.rmtree(new.data)
        copy_tree(template.prepared(self.kind, lambda text: None) / "data", new.data)
        self.sb.fault("n3", "start")
        account = [self.kind.create_user(grants.ACCOUNT, grants.PASSWORD), *grants.statements(self.kind.granted, self.baton.binary)]
        new.sql("; ".join(["SET sql_log_bin = 0", *account]))
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.baton.start()
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", 2)
        self.show("discover")
        self.show("-dry-run", has="Rebuild db3:3306 from db2:3306, and let it replicate from db1:3306")
        self.show("rebuild", has="db3:3306<db1:3306")
        self.baton.wait_discovered("n1", self.nodes)
        self.show("topology", until="+ db3:3306 [0s,ok")


class PausingOneCluster(Shop):
    page = "pausing-failover.md"
    sections = ("Pausing failover for one cluster",)

    def test_pause_and_resume(self):
        self.show("pause-failover")
        self.show("failover-pauses", has="storage migration")
        self.show("readiness", until="shop: no replica would take over", has="anna has paused", code=1)
        self.show("resume-failover")


class PausingByBrake(Shop):
    page = "pausing-failover.md"
    sections = ("The failover brake",)
    settings = {"FailoverBrakeMasters": 1, "FailoverBrakeWindowSeconds": 3600}

    def test_the_second_failure_waits(self):
        other = self.enterContext(Sandbox.up(stage.sandbox_name(), nodes=2, baton=stage.OPTIONS.baton))
        self.baton.restart(ClusterNameToAlias={f":{node.port}$": alias for alias, sandbox in (("shop", self.sb), ("billing", other))
                                               for node in sandbox.nodes})
        self.baton.discover(other.master.address)
        self.baton.wait_discovered(other.master.address, 2)
        self.baton.wait_discovered("n1", self.nodes)
        other.fault("n1", "kill9")
        self.baton.wait_recovered(other.master.address)
        self.kill_master("failover-brake")
        self.show("failover-brake", has="Held, with a failed master: shop")
        self.show("release-failover-brake", has="Released: shop")
        self.baton.wait_recovered("n1")


class AutomaticActions(Shop):
    page = "reference/automatic-actions.md"

    def test_a_paused_old_master(self):
        self.fail_over()
        self.command("pause-failover", "-i", self.sb.node("n2").address, "-reason", "storage migration")
        self.start_old_master()
        self.show("explain", until="Stopped (pause)", has="Not stopped: fencing")
