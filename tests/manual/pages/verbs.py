# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The pages of the verbs."""

from harness.drilling import drill_flags, freezing
from system.failover.policies import RECOMMENDED
from system.setup import allclear
from year import rebuilding

from ..page import Page
from . import changes


class Protected(changes.BehindHaProxy):
    options, timeouts = RECOMMENDED, "tuned"

    def configured(self) -> dict:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        return super().configured() | {"Durability": "lossless", "HAProxyHoldTraffic": True, "PublishReaders": True}

    def await_status(self, words: str) -> None:
        self.wait(lambda: words in self._run("baton status shop")[1], allclear.LIMIT, f"the status lacks '{words}'")


class VerbsPage(Protected):
    page = "verbs.md"

    def test_a_switchover_and_a_failover(self):
        self.command("register-candidate", "-i", self.sb.node("n3").address)
        self.await_status("is protected (lossless). db3")
        self.show("status", until="OK")
        self.show("status shop", until="yes")
        self.show("switchover", has="The master is now db2")
        self.await_status("db2:3306  master")
        self.await_status("OK  shop")
        self._run("baton pause shop --reason 'network work' --yes")
        self.sb.fault("n2", "kill9")
        self.aliases["baton resume shop"] = f"baton resume shop --config {self.baton.config}"
        self.show("explain", until="none of its 2 replicas", has="baton resume", code=1)
        self.show("failover", has="took over")
        self._run("baton resume shop --yes")


class DrillPage(Protected):
    page = "drill.md"

    def configured(self) -> dict:
        rebuild = f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"
        return super().configured() | freezing(self.sb) | {"RebuildOldMasterProcesses": [rebuild]}

    def test_it_passes(self):
        self.command("register-candidate", "-i", self.sb.node("n2").address)
        self.aliases |= {"proxy1:3306": self.proxy.address,
                         "--user drill --password-file drill.txt": " ".join(drill_flags(self.sb, self.proxy.address)[2:])}
        self.await_status("OK  shop")
        self.show("drill", has="The drill has passed.")


class PreparePage(Page, allclear.Advised):
    page, flavor, semi_sync = "prepare.md", "mysql84", False

    def test_its_plan(self):
        self.initialize()
        self.baton.config = self.baton.config.resolve()
        self.show("prepare", has="SET PERSIST_ONLY read_only=ON")
