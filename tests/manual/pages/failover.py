# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Failover, what prevents it, and what follows it."""

import contextlib
import re
import shutil

from harness.restarter import Restarter
from sandbox import Sandbox, TooLate, grants, process, template
from sandbox.paths import copy_tree
from system import stage
from system.failover.policies import RECOMMENDED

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


class Lossless(Shop):
    """Protected by the recommended policy."""

    options, timeouts = RECOMMENDED, "tuned"

    def configured(self) -> dict:
        return {"Durability": "lossless", "InstancePollSeconds": 1} | super().configured() | {"RecoverNonWriteableMaster": False}

    def setUp(self) -> None:
        super().setUp()
        if self.begins:
            self.await_acknowledgers("n2", "n3")

    def as_shown(self, output: str) -> str:
        """A reader gives no --config. Lines of progress depend on the machine's speed, and MySQL's GTIDs have a random UUID."""
        output = re.sub(r"^After \d.*\n", "", output, flags=re.MULTILINE)
        output = re.sub(r"[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}", "3e11fa47-71ca-11f1-9e33-c80aa9429562", output)
        return super().as_shown(output.replace(f" --config {self.baton.config}", ""))

    def await_acknowledgers(self, *names: str) -> None:
        wanted = {self.sb.node(name).address for name in names}
        self.wait(lambda: any(one["protection"]["state"] == "protected" and set(one["protection"]["acknowledgers"]) == wanted
                              for one in self.baton.get("v2/readiness")), process.HANG_LIMIT, f"{names} do not protect the cluster")

    def succeed(self, command: str) -> None:
        """Runs a command that the page gives without its output."""
        status, output = self._run(command)
        self.assertEqual(status, 0, f"{command}\n{output}")

    def show_state(self, words: str, until: str, code: int = 0) -> None:
        """As show(), for output whose lines come from several probes, and so reach their final form one after the other."""
        example = self.examples[len(self.outputs)]

        def is_final() -> bool:
            output = self._run(example.command)[1]
            return until in output if self.writes else examples.is_equivalent(example.output, output)
        with contextlib.suppress(TooLate):  # show() reports the difference
            self.wait(is_final, process.HANG_LIMIT, "the output does not settle")
            self.baton.wait_rounds("jobs", 4)  # the readiness follows later, and may add a line for a moment
            self.wait(is_final, process.HANG_LIMIT, "the output does not settle")
        self.show(words, has=until, code=code)


class OnMySql(Lossless):
    flavor = "mysql84"


class FailoverPage(OnMySql):
    page = "failover.md"

    def test_one_failover(self):
        self.show_state("status", "db2:3306 takes over, and no acknowledged write is lost")
        self.fail_over()
        self.assertRegex(self.show("journalctl", until="db2:3306 took over"), "(?s)apply relay log db2.*point-to db3.*set-writeable db2")


class AddingReplicas(OnMySql):
    page = "adding-replicas.md"
    begins = False

    def test_an_empty_server_becomes_a_replica(self):
        new = self.sb.node("n3")
        self.sb.fault("n3", "stop")
        shutil.rmtree(new.data)
        copy_tree(template.prepared(self.kind, lambda text: None) / "data", new.data)
        self.sb.fault("n3", "start")
        account = [self.kind.create_user(grants.ACCOUNT, grants.PASSWORD), *grants.statements(self.kind.granted, self.baton.binary)]
        new.sql("; ".join(["SET GLOBAL super_read_only = 0", "SET sql_log_bin = 0", *account]))
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.baton.start()
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", 2)
        self.show("discover")
        with Restarter(self.sb, supervises=True):
            self.show("rebuild", has="Rebuild db3:3306 from db2:3306, and let it replicate from db1:3306")
        self.await_acknowledgers("n2", "n3")


class PausingOneCluster(Lossless):
    page = "pausing-failover.md"
    sections = ("Pausing failover for one cluster",)

    def test_pause_and_resume(self):
        self.show("baton pause", has="anna has paused")
        self.succeed("baton resume shop --yes")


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
