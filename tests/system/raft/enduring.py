# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A raft leader whose clock is wrong, one that dies amid a rebuild, and a group on MySQL."""

import concurrent.futures
import time

from harness.raftgroup import stored
from harness.wrongclock import TOLD, mistime
from year import rebuilding

from . import electing
from .. import servers


class Mistimed(electing.Grouped):
    same_everywhere = True

    def lead_with_clock(self, ahead: int, words: str) -> None:
        """The first node starts anew with its clock that many seconds ahead, says so with these words, and leads."""
        node = self.group.nodes[0]
        node.stop()
        mistime(node, ahead)
        self.group.start()
        self.group.wait(lambda: f"{words} {TOLD}" in node.log_text(), 30, "it does not report its clock")
        self.baton = self.group.lead_by(node)
        self.baton.wait_discovered("n1", self.nodes)

    def assert_stored_since(self, began: float, column: str, rows: str) -> None:
        """Every node has a time there that is between `began` and now by this machine's clock, but for a few seconds."""
        self.group.assert_alike()
        [(moment,)] = stored(self.baton, f"SELECT strftime('%s', {column}) + 0 FROM {rows}")
        self.assertTrue(began - 5 <= moment <= time.time() + 5, f"{column} is off by {moment - began:.0f} s")

    def await_downtimed(self, *names: str) -> None:
        self.wait(lambda: all(self.baton.instance(name)["IsDowntimed"] for name in names), 30, "a downtime is over")

    def test_a_leader_whose_clock_is_ten_minutes_wrong_keeps_downtimes_and_recovers(self):
        # These downtimes are shorter than the error: by the wrong clock, one or the other is over at once.
        for ahead, words, server in ((-600, "behind", "n2"), (600, "ahead of", "n3")):
            self.lead_with_clock(ahead, words)
            began, rows = time.time(), f"database_instance_downtime WHERE port = {self.sb.node(server).port}"
            self.baton.api(f"begin-downtime/{self.url(server)}/dba/disk/9m")
            self.assert_stored_since(began, "begin_timestamp", rows)
            self.assert_stored_since(began, "end_timestamp, '-9 minutes'", rows)
        self.await_downtimed("n2", "n3")
        self.baton.api(f"end-downtime/{self.url('n2')}")
        with self.group.unless_elected_anew(), self.sb.writer(rate=50) as writer:
            self.group.lead_by(self.baton)
            began = time.time()
            recovery = self.replaced_without_loss(self.sb.fault("n1", "kill9"), writer)
            self.assertIn("Recovered in ", self.baton.log_text())
        for column in ("start_active_period", "end_recovery"):
            self.assert_stored_since(began, column, f"topology_recovery WHERE recovery_id = {recovery['Id']}")
        self.baton = self.group.lead_by(self.group.nodes[1])
        self.await_downtimed("n3")


class InterruptedRebuild(electing.Interrupted):
    same_everywhere = True
    flavors = ("mariadb",)
    semi_sync = False
    hooks = "RebuildOldMasterProcesses"

    def configured(self) -> dict:
        settings = super().configured()
        settings[self.hooks].append(f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}")
        return settings

    def has_its_own(self) -> bool:
        return bool(self.sb.master.sql("SHOW TABLES FROM test_baton LIKE 'only_here'"))

    def old_master_to_rebuild(self):
        """Returns it, its successor, and the path that rebuilds it."""
        old, path = self.sb.master, f"rebuild/{self.url('n1')}"
        with self.sb.writer(rate=50) as writer:
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer, 40)
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(old), 30, "the old master is made read-only")
        with servers.root_session(old) as session:
            session("CREATE TABLE test_baton.only_here (id INT PRIMARY KEY)")
        self.wait(lambda: self.baton.client.raw(f"{path}?plan=1")[0] == 200, 30, "a rebuild can be planned")
        return old, successor, path

    def test_the_next_leader_finishes_a_rebuild_whose_hook_runs_on_the_former(self):
        old, successor, path = self.old_master_to_rebuild()
        with concurrent.futures.ThreadPoolExecutor(1) as pool:
            self.follow_leader()
            former = self.baton
            asked = pool.submit(former.api, path, timeout=110)
            self.wait(lambda: self.began.exists() or asked.done() and asked.result(), 30, "the copy begins")
            former.suspend()
            try:
                self.follow_leader(self.group.others(former))
            finally:
                former.resume()
            self.wait(lambda: "waits for the rebuild hooks" in self.baton.log_text(), 40, "the leader finds the plan")
            self.goes.touch()
            asked.result()
        self.assertEqual((self.settled().name, self.has_its_own()), (successor.name, False))
        self.wait(lambda: servers.rows_of(old) == servers.rows_of(successor), 30, "it has the same rows")
        self.assertNotIn("baton-skipped", str(self.baton.get(f"tags/{self.url('n1')}")))

    def test_a_rebuild_whose_leader_dies_leaves_the_server_alone_and_is_made_anew_by_the_next(self):
        old, successor, path = self.old_master_to_rebuild()
        with concurrent.futures.ThreadPoolExecutor(1) as pool, self.group.unless_elected_anew():
            self.follow_leader()
            follower = self.group.others(self.baton)[0]
            asked = pool.submit(follower.api, path, timeout=90)
            self.wait(lambda: self.began.exists() or asked.done() and asked.result(), 30, "the copy begins")
            self.baton.kill9()
            self.goes.touch()
            self.assertIn("did not say whether this was done", str(asked.exception()))
        former = self.follow_leader()
        self.wait(lambda: not self.open_plans(), 40, "the next leader ends the plan")
        self.assertEqual((servers.writeable(old), servers.source_of(old), self.has_its_own()), (False, None, True))
        follower.api(path, timeout=90)
        self.assertEqual((self.settled().name, self.has_its_own()), (successor.name, False))
        self.wait(lambda: servers.rows_of(old) == servers.rows_of(successor), 30, "it has the same rows")
        former.start()
        self.group.assert_alike()


class ElectingOnMySql(electing.ElectingOnServers):
    """MySQL is what the nodes watch, and the backend of two of them."""

    flavors = ("mysql97",)
