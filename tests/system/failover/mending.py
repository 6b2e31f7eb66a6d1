# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master that lives and cannot do its work: read-only, or without the acknowledgements that it waits for."""

from .. import servers
from .killing import Failover
from ..detection.semisync import Write
from ..stage import NOT_OLD, Scenario, same_everywhere


class ReadOnly(Failover):
    nodes = 3
    settings = {"RecoverNonWriteableMaster": True}

    def test_a_master_that_came_back_read_only_takes_writes_again(self):
        master = self.sb.master
        began = master.sql("SELECT NOW(6) AS now")[0]["now"]
        master.sql("SET GLOBAL read_only = 1")
        self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "confirming", "it may be a moment's")
        self.wait(lambda: servers.writeable(master), 20, "it accepts writes")
        self.assertGreater((master.sql("SELECT NOW(6) AS now")[0]["now"] - began).total_seconds(), 4)
        self.wait(lambda: self.successful("n1"), 10, "it is recorded")
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 5)
            began = self.sb.fault("n1", "kill9")
            writer.await_ack(began, 15, other_than="n1")

    @same_everywhere
    def test_it_stays_so_beside_another_that_takes_writes(self):
        self.sb.node("n2").sql("SET GLOBAL read_only = 0")
        self.sb.master.sql("SET GLOBAL read_only = 1")
        found = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "the other one is named")
        self.assertIn(f"{self.sb.node('n2').address} accepts writes", found["evidence"]["gate"]["why"])
        self.assertFalse(servers.writeable(self.sb.master))


class ClosedByItsConfiguration(Scenario):
    """Every server is read-only after a restart, and its replicas reconnect only a minute later."""

    nodes, semi_sync, begins = 2, False, False
    options = ("--read-only=1",)
    settings = {"RecoverNonWriteableMaster": True, "FailureConfirmationMilliseconds": 60000, "RecoveryPeriodBlockSeconds": 1}

    def restart(self) -> None:
        self.sb.fault("n1", "stop")
        self.sb.fault("n1", "start")
        self.assertFalse(servers.writeable(self.sb.master))

    def test_a_restarted_master_takes_writes_again_before_its_replicas_are_back(self):
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.begin()
        self.restart()
        self.wait(lambda: servers.writeable(self.sb.master), 40, "it accepts writes")
        replica = self.sb.node("n2")
        replica.sql(f"STOP {self.kind.replica_word}")
        self.assertFalse(servers.follows(replica, self.sb.master))
        self.wait(lambda: not self.baton.instance("n1")["ReadOnly"], 10, "Baton has seen it")
        self.restart()
        self.wait(lambda: servers.writeable(self.sb.master), 40, "nor does it need one that replicates")

    @same_everywhere
    def test_what_somebody_closed_stays_closed(self):
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.begin()
        self.ends_otherwise = "the master was made read-only by hand"
        self.command("set-read-only", "-i", self.sb.master.address)
        found = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "it says why")
        self.assertIn("baton set-writeable", found["evidence"]["gate"]["why"])
        self.assertFalse(servers.writeable(self.sb.master))


class WentBack(Failover):
    nodes, semi_sync, same_everywhere = 3, False, True
    settings = {"RecoverNonWriteableMaster": True}
    ends_otherwise = "only one server was gone back to: the others stay as they were"

    def test_an_old_master_that_somebody_went_back_to_stays_the_only_one(self):
        with self.sb.writer(rate=50) as writer:
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
        self.sb.fault("n1", "start")
        # What takes writes within two seconds of its start may have been opened by its own configuration, and is closed again.
        self.wait(lambda: (seen := self.baton.instance("n1"))["ReadOnly"] and seen["Uptime"] > 2, 20, "it is read-only, and has been up")
        successor.sql("SET GLOBAL read_only = 1")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        found = self.wait_finding(successor.name, lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "the other one is named")
        self.assertIn(f"read-only first: `baton set-read-only {self.sb.master.address}`", found["evidence"]["gate"]["why"])
        self.assertFalse(servers.writeable(successor))


class Acknowledging(Scenario):
    """Every replica may acknowledge."""

    nodes, semi_sync = 3, True
    flavors = NOT_OLD
    settings = {"ReasonableLockedSemiSyncMasterSeconds": 1, "DetectSemiSyncEnforcedQuery": "SELECT 1"}

    def switch(self, node, on: bool) -> None:
        replica = self.kind.replica_word
        for statement in (f"SET GLOBAL rpl_semi_sync_{replica.lower()}_enabled = {int(on)}", f"STOP {replica} IO_THREAD", f"START {replica} IO_THREAD"):
            node.sql(statement)

    def acknowledging_now(self) -> int:
        rows = self.sb.master.sql("SHOW GLOBAL STATUS WHERE Variable_name IN ('Rpl_semi_sync_master_clients', 'Rpl_semi_sync_source_clients')")
        return int(rows[0]["Value"])


class Locked(Acknowledging):
    def configured(self) -> dict:
        return self.settings | {"RecoverLockedSemiSyncMaster": True}

    def test_a_locked_master_gets_an_acknowledgement(self):
        for node in self.sb.nodes[1:]:
            self.switch(node, False)
        self.wait(lambda: self.acknowledging_now() == 0, 20, "nobody acknowledges")
        blocked = Write(self.sb.master, 1)
        self.wait(blocked.acknowledged.is_set, 40, "the commit still waits")
        self.assertEqual(self.acknowledging_now(), 1)


class Exactly(Acknowledging):
    def configured(self) -> dict:
        return self.settings | {"EnforceExactSemiSyncReplicas": True}

    def test_exactly_as_many_acknowledge_as_are_waited_for(self):
        self.wait(lambda: self.acknowledging_now() == 1, 30, "one acknowledges")
        self.wait(Write(self.sb.master, 1).acknowledged.is_set, 10, "the commit still waits")
        self.wait(lambda: self.baton.finding("n1") is None, 10, "the master is well")
