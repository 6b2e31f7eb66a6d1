# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton makes no second master, whatever its backend knows and whoever else is active."""
import contextlib
import pathlib
import threading

from harness import ApiError, Baton, BatonError
from sandbox import process

from .. import servers
from ..backend.sharing import Pair
from ..stage import OPTIONS, Scenario

LIMIT = process.HANG_LIMIT


class PausedInHook:
    """PreFailoverProcesses waits until the test lets it go on."""

    begins = False

    def begin_with_hooks(self):
        self.hooks = pathlib.Path(self.sb.folder)
        self.settings = {"PreFailoverProcesses": [f"cd {self.hooks}; touch paused; while [ -e paused -a ! -e go ]; do sleep 0.05; done"],
                         "PostUnsuccessfulFailoverProcesses": [f"echo failed >> {self.hooks}/failures"]}
        self.begin(**self.settings)

    @contextlib.contextmanager
    def during_hook(self):
        self.wait((self.hooks / "paused").exists, LIMIT, "the hook does not start")
        yield
        (self.hooks / "go").touch()


class BackendDies(PausedInHook, Pair):
    same_everywhere = True

    def switch_over(self):
        with contextlib.suppress(ApiError, BatonError, OSError):
            self.baton.api(f"graceful-master-takeover-auto/{self.url('n1')}/{self.url('n2')}", timeout=LIMIT)

    def test_a_switchover_that_cannot_be_recorded_promotes_nobody(self):
        self.begin_with_hooks()
        request = threading.Thread(target=self.switch_over)
        with self.sb.writer(rate=50) as writer:
            request.start()
            with self.during_hook():
                self.keeper.fault("kill9")
            self.wait(lambda: "Stopping before the point of no return" in self.baton.log_text(), LIMIT, "the plan does not stop")
            self.assertFalse(servers.writeable(self.sb.node("n2")))
            self.keeper.fault("start")
            request.join(LIMIT)
            self.wait(lambda: not self.open_plans(), LIMIT, "the plan stays open")
            self.assertIs(self.settled(), self.sb.master)
            self.assert_nothing_acknowledged_is_lost(writer, self.sb.master)
        failures = self.hooks / "failures"
        self.wait(lambda: failures.exists() and failures.read_text(), LIMIT, "no hook reports the failure")
        self.holds_for(2, lambda: failures.read_text() == "failed\n", "the hook ran twice")


class SomebodyElsePromotes(PausedInHook, Scenario):
    nodes = 3
    ends_otherwise = "a server was promoted by hand"

    def promote(self, name):
        for statement in (f"STOP {self.kind.replica_word}", f"RESET {self.kind.replica_word} ALL", "SET GLOBAL read_only = 0"):
            self.sb.node(name).sql(statement)

    def test_the_failover_stops_and_two_masters_are_reported_after_a_restart(self):
        self.begin_with_hooks()
        self.sb.fault("n1", "kill9")
        with self.during_hook():
            self.promote("n3")
        self.assertFalse(self.baton.wait_recovered("n1", LIMIT)["IsSuccessful"])
        self.assertIn("is a writable master", self.said(1, "recover", "-i", self.sb.master.address).stderr)
        self.assertFalse(servers.writeable(self.sb.node("n2")))
        self.baton.stop()
        self.promote("n2")
        self.baton.start()
        for node in self.sb.nodes[1:]:
            self.wait_printed(f"(cluster {node.address}): TwoWriteableMasters", "replication-analysis")


class TwoBatons(PausedInHook, Scenario):
    nodes = 3
    ends_otherwise = "two services have worked on the replicas at once"

    def test_two_services_that_prefer_different_replicas_promote_one(self):
        self.begin_with_hooks()
        other = Baton(self.sb, OPTIONS.baton, self.settings)
        self.addCleanup(other.stop_surely)
        other.start().discover("n1")
        other.wait_discovered("n1", self.nodes)
        other.api(f"register-candidate/{self.sb.node('n3').address.replace(':', '/')}/prefer")
        self.sb.fault("n1", "kill9")
        with self.during_hook():
            self.wait(lambda: self.baton.recoveries() and other.recoveries(), LIMIT, "not both begin")
        for baton in (self.baton, other):
            baton.wait_recovered("n1", LIMIT)
        self.wait(lambda: any(map(servers.writeable, self.sb.nodes[1:])), LIMIT, "neither promotes")
        self.holds_for(2, lambda: sum(map(servers.writeable, self.sb.nodes[1:])) == 1, "split brain")


class StoreIsBehind(Scenario):
    nodes, same_everywhere = 2, True
    settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}

    def switch_over_and_lose_the_observations(self):
        self.baton.api(f"set-cluster-alias/{self.sb.master.address}?alias=shop")
        self.baton.wait_stored()
        self.store("CREATE TABLE earlier AS SELECT * FROM database_instance")
        self.baton.stop()
        self.command("graceful-master-takeover-auto", "-alias", "shop")
        self.store("REPLACE INTO database_instance SELECT * FROM earlier")

    def test_set_writeable_asks_a_new_master_that_the_backend_does_not_know(self):
        self.switch_over_and_lose_the_observations()
        self.store("DELETE FROM database_instance WHERE port = ?", self.sb.node("n2").port)
        self.assertIn("two masters would", self.said(1, "set-writeable", "-i", self.sb.master.address).stderr)
        self.baton.start()

    def test_the_alias_is_known_throughout_switchovers(self):
        self.switch_over_and_lose_the_observations()
        self.assertIn(self.sb.master.address, self.command("which-cluster-instances", "-alias", "shop"))
        self.baton.start()
        self.baton.wait_discovered("n2", 2)
        self.run_commands_at_once()
        for _ in range(15):
            self.command("graceful-master-takeover-auto", "-alias", "shop")
            self.command("which-cluster", "-alias", "shop")
