# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A raft node that cannot do the job does not lead, and does not report itself healthy."""

import os
import pathlib
import shutil
import subprocess

from harness import Baton, BatonError, smalldisk
from harness.raftgroup import name_of, wipe

from .electing import Grouped
from .regrouping import Trio


def log_directory(node: Baton) -> pathlib.Path:
    return pathlib.Path(node.settings["RaftDataDir"]) / "baton-raft"


def force_new_group(node: Baton) -> subprocess.CompletedProcess:
    return subprocess.run([node.binary, f"--config={node.config}", "-c", "raft-force-new-group"],
                          capture_output=True, text=True, timeout=60, check=False)


class Watched(Trio):
    def await_unhealthy(self, node: Baton, reason: str) -> None:
        self.await_why(node, reason)
        self.group.wait(lambda: node.client.raw("health")[0] == 500, 30, "health still returns 200")

    def await_warning(self, node: Baton, words: str) -> None:
        self.group.wait(lambda: words in node.log_text() and words in "".join(node.get("raft-status")["Warnings"]), 30,
                        f"no warning: {words}")


class Damaged(Watched):
    def restore_log_of_follower(self) -> tuple[Baton, Baton]:
        """Returns the leader and that follower, which is stopped."""
        leader = self.group.start()
        node = self.group.others(leader)[0]
        node.stop()
        shutil.copytree(log_directory(node), node.folder / "backup")
        self.group.start()
        self.tag(leader, "before")
        self.assert_tags(["before"])
        node.stop()
        shutil.rmtree(log_directory(node))
        shutil.move(node.folder / "backup", log_directory(node))
        return leader, node

    def test_a_leader_whose_only_follower_is_stuck_is_unhealthy(self):
        leader, node = self.restore_log_of_follower()
        self.await_why(node.start(), "is stuck at index")
        self.group.others(leader, node)[0].kill9()
        self.await_unhealthy(leader, "has stored nothing")
        self.tag(leader.restart(), "after")
        self.assert_tags(["before", "after"])

    def test_a_follower_with_a_restored_log_is_unhealthy_until_it_has_caught_up(self):
        leader, node = self.restore_log_of_follower()
        node.start()
        self.tag(leader, "after")
        self.await_unhealthy(node, "is stuck at index")
        self.assert_tags(["before", "after"])
        members = self.group.whole().get("raft-status")["Members"]
        self.assertEqual([one["LogIndex"] > 0 for one in members], [True] * 3)

    def test_a_truncated_segment_is_named_and_the_remedy_works(self):
        node = self.group.others(self.group.start())[0]
        self.tag(node, "kept")
        self.assert_tags(["kept"])
        node.kill9()
        used, segment = max((len(path.read_bytes().rstrip(b"\0")), path) for path in log_directory(node).glob("open-*"))
        os.truncate(segment, used - 5)
        with self.assertRaisesRegex(BatonError, f"{segment.name} is truncated.*remove that directory"):
            node.start()
        shutil.rmtree(log_directory(node))
        self.group.start()
        self.assert_tags(["kept"])

    def test_a_leader_with_little_disk_space_hands_over(self):
        node = self.group.nodes[0]
        try:
            disk = self.enterContext(smalldisk.mounted(node.folder / "disk", 64))
        except smalldisk.CannotMount as error:
            self.skipTest(str(error))
        smalldisk.keep_on(disk, node)
        self.group.start()
        self.group.lead_by(node)
        (disk / "filler").write_bytes(bytes(shutil.disk_usage(disk).free - (5 << 20)))
        self.await_unhealthy(node, "less than 16 MiB free")
        self.group.leader(self.group.others(node))
        (disk / "filler").unlink()
        self.group.whole()

    def test_a_leader_whose_log_or_backend_is_deleted_hands_over(self):
        for log in (True, False):
            node = self.group.start()
            wipe(node, log=log, store=not log)
            self.await_unhealthy(node, "was deleted")
            self.group.leader(self.group.others(node))
            node.kill9()

    def test_settings_that_differ_are_named_on_both_sides(self):
        self.group.nodes[0].settings["RecoverMasterClusterFilters"] = ["other"]
        self.group.start()
        for node in self.group.nodes:
            self.await_warning(node, "differs in RecoverMasterClusterFilters, so")


class SplitGroup(Watched):
    def test_a_member_does_not_start_without_raft_by_accident(self):
        node = self.group.start()
        node.stop()
        for data_dir in (node.settings["RaftDataDir"], None):
            with self.assertRaisesRegex(BatonError, "belongs to a raft group"):
                node.start(RaftEnabled=False, RaftDataDir=data_dir)

    def test_a_member_that_founded_its_own_group_yields_when_the_others_return(self):
        lone = self.group.start()
        for node in self.group.nodes:
            node.kill9()
        wipe(lone, store=False)
        self.tag(lone.start(RaftNodes=[]), "alone")
        others = [node.start() for node in self.group.others(lone)]
        self.await_unhealthy(lone, "split brain")
        self.await_warning(self.group.leader(others), f"{name_of(lone)} is in another raft group")
        self.assertEqual(self.group.leaders([lone]), [])

    def test_a_forced_group_keeps_the_last_write_and_replaces_the_old_one(self):
        leader = self.group.start()
        survivor, third = self.group.others(leader)
        self.group.wait(lambda: survivor.client.raw("raft-snapshot", timeout=60)[0] == 200, 60, "no snapshot")
        self.assertIn("is used by another Baton", force_new_group(survivor).stderr)
        third.kill9()
        self.assertIn("has a leader", force_new_group(third).stderr)
        leader.api("disable-global-recoveries")
        leader.kill9()
        survivor.stop()
        for _ in range(2):
            done = force_new_group(survivor)
            self.assertEqual(done.returncode, 0, done.stderr)
        self.tag(survivor.start(), "alone")
        self.assertEqual(survivor.api("check-global-recoveries"), "disabled")
        for node in (leader, third):
            self.await_unhealthy(node.start(), "split brain")
            self.await_warning(survivor, f"{name_of(node)} is in another raft group")
        self.assertEqual(self.group.leaders(), [survivor])
        survivor.stop()
        for node in (leader, third):
            self.await_unhealthy(node.restart(), "split brain")
            node.stop()
            wipe(node, store=False)
        self.group.start()
        self.assert_tags(["alone"])


class BlindLeader(Grouped):
    same_everywhere = True

    def await_handover(self, node: Baton, reason: str) -> None:
        self.group.wait(lambda: reason in node.log_text(), 30, "it keeps the lead")
        self.follow_leader(self.group.others(node))
        self.assertTrue(node.api("health")["Healthy"])

    def test_a_leader_with_a_wrong_password_hands_over(self):
        blind = self.group.others(self.baton)[0].restart(MySQLTopologyPassword="stale")
        self.group.lead_by(blind)
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.await_handover(blind, "can connect to 0 servers")
            self.replaced_without_loss(killed, writer)

    def test_a_leader_that_has_only_its_old_connections_hands_over(self):
        stale = self.group.others(self.baton)[0]
        master = self.sb.node("n1")
        master.sql(f"CREATE USER second@'127.0.0.1' IDENTIFIED BY '{stale.settings['MySQLTopologyPassword']}'")
        master.sql("GRANT ALL ON *.* TO second@'127.0.0.1'")
        stale.restart(MySQLTopologyUser="second")
        self.group.wait(lambda: [one.get("ReachableServers") for one in stale.get("raft-status")["Members"]] == [3] * 3, 30,
                        "it does not connect")
        for server in self.sb.nodes:
            server.sql("SET sql_log_bin = 0; ALTER USER second@'127.0.0.1' IDENTIFIED BY 'rotated'; SET sql_log_bin = 1")
        self.group.lead_by(stale)
        self.await_handover(stale, "can connect to 0 servers")

    def test_a_leader_that_has_never_reached_the_dead_master_hands_over(self):
        self.baton.api("disable-global-recoveries")
        new = self.group.others(self.baton)[0]
        new.stop()
        wipe(new)
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.group.start()
            self.group.lead_by(new).api("enable-global-recoveries")
            self.await_handover(new, "this one has never reached")
            self.replaced_without_loss(killed, writer)
