# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Problems of semi-synchronous masters: too many replicas that acknowledge, too few, and none at all."""

import contextlib
import threading

from .. import servers
from ..stage import Scenario


class Write:
    """One transaction of an application, in the background, because it may have to wait for its acknowledgement."""

    def __init__(self, node, row: int) -> None:
        self.acknowledged = threading.Event()
        self._node, self._row = node, row
        self._thread = threading.Thread(target=self._run, daemon=True)
        self._thread.start()

    def _run(self) -> None:
        with contextlib.suppress(Exception), servers.root_session(self._node) as session:
            session(f"INSERT INTO test_baton.acknowledged VALUES ({self._row}, 0)")
            self.acknowledged.set()


class SemiSync(Scenario):
    nodes, semi_sync = 3, None
    settings = {"EnforceExactSemiSyncReplicas": True, "ReasonableLockedSemiSyncMasterSeconds": 1}

    def said(self, *codes: str, seconds: float = 10) -> dict:
        return self.wait_finding("n1", lambda one: one["codes"] == ", ".join(codes), f"codes {codes}", seconds)

    def set_master(self, name: str, value: int) -> None:
        old, new = f"rpl_semi_sync_master_{name}", f"rpl_semi_sync_source_{name}"
        self.sb.master.sql(f"SET GLOBAL {old if self.kind.family == 'mariadb' else new} = {value}")

    def stop(self, *names: str) -> None:
        """Ends the receivers, and also the master's dump threads, which MySQL would count as replicas until its next commit."""
        servers.stop_receivers([self.sb.node(name) for name in names])
        with servers.root_session(self.sb.master) as session:
            servers.kill_connections(session, "COMMAND LIKE 'Binlog Dump%'")

    def start_receivers(self) -> None:
        for node in self.sb.nodes[1:]:
            node.sql(f"START {self.kind.replica_word} IO_THREAD")

    def test_a_master_with_too_many_acknowledging_replicas_then_none_is_told_of(self):
        if not self.acknowledging:  # a server without the plugins has no such findings
            self.assertEqual(self.baton.findings(), [])
            return
        found = self.said("MasterWithTooManySemiSyncReplicas")
        self.assertEqual(found["analysis"]["SemiSyncMasterWaitForReplicaCount"], 1)
        self.stop("n3")
        self.wait(lambda: self.baton.finding("n1") is None, 10, "one client is what it waits for")

        self.stop("n2")
        blocked = Write(self.sb.master, 1)
        self.said("LockedSemiSyncMasterHypothesis")
        self.wait(lambda: self.store("SELECT 1 FROM database_instance_stale_binlog_coordinates"), 5, "the position is recorded")
        locked = self.said("LockedSemiSyncMaster")
        self.assertIn("it waits for 1 semi-sync acknowledgements and has 0", locked["analysis"]["Description"])
        self.assertTrue(locked["analysis"]["LastCheckValid"])
        self.assertFalse(blocked.acknowledged.is_set(), "somebody acknowledged")
        refused = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "no-candidate", "nobody may acknowledge")
        self.assertIn("start replication on one of", refused["evidence"]["gate"]["remedy"])

        self.start_receivers()
        self.wait(blocked.acknowledged.is_set, 10, "the commit still waits")
        self.said("MasterWithTooManySemiSyncReplicas")
        self.wait(lambda: not self.store("SELECT 1 FROM database_instance_stale_binlog_coordinates"), 5, "it is forgotten")

        self.set_master("timeout", 100)  # from now on it gives up waiting
        self.stop("n2", "n3")
        self.wait(Write(self.sb.master, 2).acknowledged.is_set, 10, "it did not fall back")
        self.said("AllMasterReplicasNotReplicating", "NotEnoughValidSemiSyncReplicasStructureWarning")
        self.assert_no_failover()


class Bereft(Scenario):
    """A failover leaves no replica to acknowledge; then replicas come back."""

    nodes, semi_sync = 3, True
    flavors = ("mariadb", "mysql97")
    settings = {"RejoinOldMaster": True}

    def test_semi_sync_returns_with_the_replicas(self):
        self.sb.fault("n3", "kill9")
        self.wait(lambda: '"on":true' in str(self.store("SELECT store_value FROM kv_store")), 20, "it is noted that n1 waits")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        n2 = self.sb.node("n2")
        self.assertFalse(servers.waits_for_replicas(n2))
        self.sb.fault("n3", "start")
        self.wait(lambda: servers.follows(self.sb.node("n3"), n2) and servers.waits_for_replicas(n2), 60, "n2 waits for n3")
