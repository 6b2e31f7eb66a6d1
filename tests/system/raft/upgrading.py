# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A raft group is upgraded node by node from an earlier release, the program that --previous names."""

import concurrent.futures
import contextlib
import json
import pathlib
import re
import sqlite3

from harness import Baton
from harness.raftgroup import stored, wipe
from sandbox import process

from .. import servers
from ..failover.policies import RECOMMENDED
from ..stage import OPTIONS
from .electing import Grouped

# The log keeps this many entries behind a snapshot. Only with more does a new member get the snapshot instead of the log.
TRAILING_ENTRIES = 8192
EXPIRED_KEY = "baton/pauses/gone:3306"
REPLICATED_RECORDS = ("SELECT * FROM kv_store WHERE store_key LIKE 'baton/jobs/%' OR store_key LIKE 'baton/former-names/%' "
                      f"OR store_key LIKE 'baton/pauses/%' AND store_key <> '{EXPIRED_KEY}'")


def as_all_versions_store_it(row: tuple) -> str:
    """Each node computes a plan's hash, and version 0.9.0 leaves out the moves. Up to 0.11.0, nodes drop its cluster, its epoch and
    the codes of its texts."""
    def known_members(members: dict) -> dict:
        return {name: value for name, value in members.items() if name not in ("clusterId", "epoch") and not name.endswith("Phrase")}
    text = str([json.dumps(json.loads(cell, object_hook=known_members)) if str(cell).startswith('{"') else cell for cell in row])
    found = re.search(r'"hash": ?"([0-9a-f]{64})"', text)
    return text.replace(found[1], "") if found else text


class Upgrading(Grouped):
    releases = ("0.9.0", "0.10.0", "0.11.0")
    settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY, "InstancePollSeconds": 1}

    def program(self) -> str:
        return OPTIONS.previous

    def test_every_mix_of_versions_decides_fails_over_and_passes_on_snapshots(self) -> None:
        self.jobs: list[int] = []
        self.baton.api(f"set-cluster-alias/{self.sb.node('n1').address}?alias=shop")
        self.fill_log()
        old = list(self.group.nodes)
        while old:
            new = old.pop()
            new.stop()
            new.binary = str(pathlib.Path(OPTIONS.baton).absolute())
            self.group.start()
            pairs = ((old[0], new), (new, old[0])) if old else ((new, self.group.others(new)[0]),)
            for leader, follower in pairs:
                self.lead_with_expired_record(leader)
                self.decide_through(follower)
                self.fail_over()
                self.rebuild_from_snapshot(follower)

    def fill_log(self) -> None:
        path = f"register-candidate/{self.url('n1')}/neutral"
        with concurrent.futures.ThreadPoolExecutor(8) as pool:
            list(pool.map(self.baton.api, [path] * (TRAILING_ENTRIES + 100)))

    def assert_alike(self) -> None:
        self.group.assert_alike(comparable=as_all_versions_store_it)
        self.wait(lambda: len({frozenset(stored(node, REPLICATED_RECORDS)) for node in self.group.nodes}) == 1, process.HANG_LIMIT,
                  "the nodes have different records")

    def lead_with_expired_record(self, leader: Baton) -> None:
        """A leader of either version deletes the record on all nodes."""
        self.group.lead_by(self.group.others(leader)[0])
        leader.wait_rounds("jobs", 2)
        for node in self.group.nodes:
            with contextlib.closing(sqlite3.connect(node.store, timeout=10)) as connection, connection:
                connection.execute("REPLACE INTO kv_store VALUES (?, '', '2001-01-01 00:00:00')", [EXPIRED_KEY])
        self.baton = self.group.lead_by(leader)
        query = f"SELECT 1 FROM kv_store WHERE store_key = '{EXPIRED_KEY}'"
        self.wait(lambda: not any(stored(node, query) for node in self.group.nodes), process.HANG_LIMIT,
                  "the expired record is not deleted")
        self.group.whole()

    def decide_through(self, follower: Baton) -> None:
        self.baton.wait_discovered(self.settled().name, self.nodes)
        follower.api(f"tag/{self.url('n1')}/round/{len(self.jobs)}")
        follower.api("pause-failover/shop?reason=upgrade&owner=ops")
        self.assertEqual([pause["reason"] for pause in self.baton.get("v2/failover-pauses")], ["upgrade"])
        follower.api("resume-failover/shop")
        self.jobs.insert(0, follower.api("schedule-switchover/shop?at=%2B1h")["id"])
        follower.api(f"abort-job/{self.jobs[0]}")
        self.assertEqual([job["id"] for job in self.baton.get("v2/jobs")], self.jobs)
        self.assert_alike()

    def fail_over(self) -> None:
        master = self.settled()
        known = max((one["Id"] for one in self.baton.recoveries()), default=0)
        self.sb.fault(master.name, "kill9")
        recovery = self.baton.wait_recovered(master.name, process.HANG_LIMIT, known)
        self.assertTrue(recovery["IsSuccessful"], recovery)
        self.sb.fault(master.name, "start")
        self.wait(lambda: not servers.writeable(master), process.HANG_LIMIT, "the old master stays writable")
        self.wait(lambda: self.baton.instance(master.name)["IsLastCheckValid"] and self.baton.instance(master.name)["IsDowntimed"],
                  process.HANG_LIMIT, "the leader does not see the old master return")
        self.baton.api(f"rejoin/{self.url(master.name)}", timeout=process.HANG_LIMIT)
        self.baton.api(f"ack-recovery/uid/{recovery['UID']}?comment=seen")
        self.assertNotEqual(self.settled().name, master.name)
        self.assert_alike()

    def rebuild_from_snapshot(self, follower: Baton) -> None:
        self.wait(lambda: self.baton.client.raw("raft-snapshot", timeout=process.HANG_LIMIT)[0] == 200, process.HANG_LIMIT,
                  "the leader takes no snapshot")
        follower.kill9()
        wipe(follower)
        self.group.start()
        self.assert_alike()
        self.assertTrue(list(pathlib.Path(follower.settings["RaftDataDir"]).rglob("snapshot-*")), "the follower got no snapshot")
        self.await_all_watching()


class UpgradingToAPolicy(Grouped):
    """Earlier versions ignore the key, and would apply a conditional write of a record without its condition."""

    releases, semi_sync = ("0.9.0",), True
    settings = Upgrading.settings | {"Durability": "lossless"}

    def program(self) -> str:
        return OPTIONS.previous

    def records(self) -> list[list]:
        return [list(stored(node, "SELECT store_value FROM kv_store WHERE store_key LIKE 'baton/records/%'")) for node in self.group.nodes]

    def test_no_record_is_written_until_the_last_node_is_upgraded(self) -> None:
        for node in self.group.nodes:
            self.assertFalse(any(self.records()))
            node.stop()
            node.binary = str(pathlib.Path(OPTIONS.baton).absolute())
            self.group.start()
            self.baton = self.group.lead_by(node)
            self.baton.wait_discovered("n1", self.nodes)
            self.baton.wait_rounds("jobs", 5)
        self.wait(lambda: all("durability" in str(rows) for rows in self.records()), process.HANG_LIMIT, "the policy does not begin")


class UpgradingUnderAPolicy(Grouped):
    """Version 0.10.0 would drop a stored repair when it writes that server's record."""

    releases, semi_sync, options = ("0.10.0",), True, RECOMMENDED
    settings = UpgradingToAPolicy.settings

    def program(self) -> str:
        return OPTIONS.previous

    def begin(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        super().begin(**overrides)

    def await_protection(self) -> None:
        self.wait(lambda: [len(one["protection"]["acknowledgers"]) for one in self.baton.get("v2/readiness")
                           if one["protection"]["state"] == "protected"] == [2], process.HANG_LIMIT, "the cluster is not protected")

    def has_repair_after_failed_move(self) -> bool:
        """n3 hangs while its move waits for a lock there, so the rollback cannot start its IO thread again."""
        with concurrent.futures.ThreadPoolExecutor(1) as pool, servers.root_session(self.sb.node("n3")) as session:
            session("FLUSH TABLES WITH READ LOCK")
            self.sb.master.sql("INSERT INTO test_baton.acknowledged SELECT COALESCE(MAX(id), 0) + 1, 0 FROM test_baton.acknowledged")
            move = pool.submit(self.baton.client.raw, f"relocate/{self.url('n3')}/{self.url('n2')}", timeout=process.HANG_LIMIT)
            self.wait(lambda: self.sb.node("n3").replica_status().io == "No", process.HANG_LIMIT, "the IO thread is not stopped")
            self.sb.fault("n3", "hang")
            self.assertNotEqual(move.result()[0], 200)
            has_repair = bool(list(stored(self.baton, """SELECT 1 FROM kv_store WHERE store_value LIKE '%"repair"%'""")))
            self.sb.fault("n3", "resume")
        return has_repair

    def test_the_policy_stays_and_repairs_begin_with_the_last_node(self) -> None:
        for node in self.group.nodes:
            self.await_protection()
            node.stop()
            node.binary = str(pathlib.Path(OPTIONS.baton).absolute())
            self.group.start()
            self.baton = self.group.lead_by(node)
            self.baton.wait_discovered("n1", self.nodes)
            self.await_protection()
            is_last = node is self.group.nodes[-1]
            self.assertEqual(self.has_repair_after_failed_move(), is_last)
            if not is_last:
                self.baton.api(f"start-replica/{self.url('n3')}", timeout=process.HANG_LIMIT)
            self.settled(60)
        self.await_protection()
