# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Moving to raft by the steps of the manual: from three raft nodes of orchestrator, and from a shared backend and back."""

import contextlib
import datetime
import json
import pathlib
import shutil
import sqlite3
import subprocess
import time

from harness import ApiError, Baton, RaftGroup
from harness.baton import free_port
from harness.raftgroup import stored, wipe
from sandbox import backends

from .electing import Grouped
from ..backend.keeping import DATABASE, Kept
from .regrouping import TAGS, Trio
from ..stage import OPTIONS

SCHEMA = pathlib.Path(__file__).parents[2] / "data/backend/sqlite.sql"
# What orchestrator has in RaftDataDir; Baton never reads them, so any bytes do.
THEIR_FILES = {"raft_store.db": b"log", "peers.json": b"[]", "snapshots/2-77-1770696001000/state.bin": b"snapshot"}
Row = tuple[str, dict]  # a table, and the columns that matter


def at(minutes: float) -> str:
    """That many minutes from now, as a backend writes it."""
    return f"{datetime.datetime.now(datetime.UTC) + datetime.timedelta(minutes=minutes):%Y-%m-%d %H:%M:%S}"


def key(port: int) -> dict:
    return {"hostname": "127.0.0.1", "port": port}


def tag(port: int, name: str) -> Row:
    return "database_instance_tags", key(port) | {"tag_name": name, "tag_value": "x", "last_updated": at(-90)}


def downtime(port: int, owner: str, reason: str) -> Row:
    return "database_instance_downtime", key(port) | {"downtime_active": 1, "begin_timestamp": at(-90), "end_timestamp": at(90),
                                                      "owner": owner, "reason": reason}


def maintenance(port: int) -> Row:
    return "database_instance_maintenance", key(port) | {
        "maintenance_active": 1, "begin_timestamp": at(-5), "end_timestamp": at(60), "owner": "dba", "reason": "new disk",
        "processing_node_hostname": "orc2", "processing_node_token": "b7f0", "explicitly_bounded": 1}


def leave_behind(node: Baton, rows: list[Row]) -> None:
    """Makes the node's backend and RaftDataDir look as if orchestrator 3.2.6 had been stopped there, with these rows."""
    process = {"hostname": "orc", "token": node.folder.name, "last_seen_active": at(0), "first_seen_active": at(-9000)}
    own = [("orchestrator_db_deployments", {"deployed_version": "3.2.6", "deployed_timestamp": at(-9000)}), ("node_health", process)]
    with contextlib.closing(sqlite3.connect(node.store)) as store, store:
        store.executescript(f"BEGIN; {SCHEMA.read_text(encoding='utf-8')}")
        for table, given in own + rows:
            needed = {name: 0 if "int" in kind.lower() else "" for _, name, kind, not_null, default, _
                      in store.execute(f"PRAGMA table_info({table})") if not_null and default is None}
            row = needed | given
            store.execute(f"INSERT INTO {table} ({', '.join(row)}) VALUES ({', '.join('?' * len(row))})", list(row.values()))
    for name, content in THEIR_FILES.items():
        path = pathlib.Path(node.settings["RaftDataDir"], name)
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_bytes(content)


def missing(node: Baton, rows: list[Row]) -> list[Row]:
    return [(table, row) for table, row in rows if tuple(row.values()) not in stored(node, f"SELECT {', '.join(row)} FROM {table}")]


def replaced(node: Baton) -> str:
    """What the node has saved of its own backend when it took the group's."""
    return "".join(path.read_text() for path in pathlib.Path(node.settings["RaftDataDir"]).glob("replaced-*.json"))


class MovingIn(Grouped):
    same_everywhere = True
    begins = False

    def seen(self) -> list[Row]:
        """The servers, as each node had probed them."""
        master, *replicas = self.sb.nodes
        common = {"last_checked": at(0), "last_attempted_check": at(0), "last_seen": at(0), "cluster_name": master.address, "log_bin": 1,
                  "version": master.value("SELECT VERSION()"), "log_slave_updates": 1, "binlog_format": "ROW", "slave_hosts": "[]"}
        below = {"master_host": master.host, "master_port": master.port, "read_only": 1, "slave_sql_running": 1, "slave_io_running": 1,
                 "replication_sql_thread_state": 1, "replication_io_thread_state": 1, "mariadb_gtid": 1, "replication_depth": 1}
        above = {"num_slave_hosts": 2, "slave_hosts": json.dumps([{"Hostname": one.host, "Port": one.port} for one in replicas])}
        return [("database_instance", key(one.port) | common | {"server_id": one.server_id} | (above if one is master else below))
                for one in self.sb.nodes]

    def replicated(self, gone: int) -> list[Row]:
        """Marks of all kinds, and the records of the failover that replaced the server on port `gone`."""
        n1, n2, n3 = self.sb.nodes
        failure = key(gone) | {"start_active_period": at(-90), "end_active_period_unixtime": int(time.time()) - 1800,
                               "processing_node_hostname": "orc2", "processcing_node_token": "b7f0", "analysis": "DeadMaster",
                               "cluster_name": f"127.0.0.1:{gone}", "cluster_alias": "shop"}
        return [tag(n2.port, "reporting"), downtime(n2.port, "dba", "Wartung für die Platte"),
                ("candidate_database_instance", key(n3.port) | {"last_suggested": at(-1), "promotion_rule": "prefer"}),
                ("cluster_alias_override", {"cluster_name": n1.address, "alias": "shop"}),
                ("database_instance_pool", key(n2.port) | {"pool": "readers", "registered_at": at(-1)}),
                ("kv_store", {"store_key": "mysql/master/shop", "store_value": n1.address}),
                ("topology_failure_detection", failure | {"detection_id": 7, "is_actionable": 1}),
                ("topology_recovery", failure | {"recovery_id": 7, "uid": "1:abc", "last_detection_id": 7, "end_recovery": at(-89),
                                                 "is_successful": 1, "successor_hostname": n1.host, "successor_port": n1.port,
                                                 "acknowledged": 1, "acknowledged_by": "dba", "acknowledge_comment": "seen"}),
                ("topology_recovery_steps", {"recovery_uid": "1:abc", "audit_at": at(-90), "message": "promoted"})]

    def is_guarded(self) -> bool:
        with contextlib.suppress(ApiError):
            return any(one["ready"] for leader in self.group.leaders() for one in leader.get("v2/readiness"))
        return False

    def test_three_nodes_of_orchestrator_lose_nothing_and_recover_a_master(self):
        self.group = RaftGroup(self.sb, OPTIONS.baton, self.baton.settings | {"SQLite3DataFile": None})
        self.addCleanup(self.group.close)
        gone, former = free_port(), self.group.nodes[1]
        everywhere = self.replicated(gone)
        leaders_own = [maintenance(gone), downtime(gone, "orchestrator", "lost-in-recovery")]
        audit = [("audit", key(gone) | {"audit_timestamp": at(-89), "audit_type": "recover-dead-master", "message": "promoted"})]
        for node in self.group.nodes:
            leave_behind(node, self.seen() + everywhere + audit + (leaders_own if node is former else []))
            node.settings |= self.backend_of(node, 0)
            check = subprocess.run([node.binary, "config", "--check", "--config", node.write_config()],
                                   capture_output=True, text=True, timeout=60, check=False)
            self.assertEqual(check.returncode, 0, check.stdout + check.stderr)
        for node in self.group.nodes:
            began = time.monotonic()
            node.start()
        self.group.wait(self.is_guarded, 30, "no leader is ready to recover")
        print(f"        on guard {time.monotonic() - began:.2f} s after the start of the last node", flush=True)
        self.baton = self.group.whole()
        self.group.assert_alike()
        for node in self.group.nodes:
            self.assertEqual(missing(node, everywhere + leaders_own + audit), [])
            self.assertEqual({name: pathlib.Path(node.settings["RaftDataDir"], name).read_bytes() for name in THEIR_FILES}, THEIR_FILES)
        self.baton.wait_discovered("n1", self.nodes)
        self.assertEqual([one["Reason"] for one in self.baton.get("maintenance")], ["new disk"])
        self.assertEqual(self.baton.instance("n2")["DowntimeReason"], "Wartung für die Platte")
        with self.sb.writer(rate=50) as writer:
            recovery = self.replaced_without_loss(self.sb.fault("n1", "kill9"), writer)
        self.assertEqual((self.settled().name, recovery["AnalysisEntry"]["ClusterDetails"]["ClusterAlias"]), ("n3", "shop"))
        self.assertEqual([one["UID"] for one in self.successes()], [recovery["UID"], "1:abc"])
        self.group.assert_alike()


class MovingInUnevenly(Trio):
    """Orchestrator does not replicate `untag`, so a follower can have more rows than the leader."""

    def setUp(self) -> None:
        super().setUp()
        self.former, self.leaders_own = self.group.nodes[1], [maintenance(3306)]
        for node in self.group.nodes:
            leave_behind(node, [tag(3306, "kept"), *(self.leaders_own if node is self.former else [tag(3306, "a"), tag(3306, "b")])])

    def test_what_only_the_former_leader_had_is_saved_when_a_follower_has_more(self):
        self.group.start()
        self.assert_tags(["kept", "a", "b"])
        self.assertIn("new disk", replaced(self.former))
        self.assertIn("What it held is saved in ", self.former.log_text())

    def test_the_former_leaders_backend_is_taken_when_the_others_are_moved_away(self):
        for node in self.group.others(self.former):
            node.store.rename(node.folder / "former.sqlite")
        self.group.start()
        self.group.assert_alike()
        for node in self.group.nodes:
            self.assertEqual((missing(node, self.leaders_own), stored(node, TAGS), replaced(node)), ([], [("kept",)], ""))


class MovingInAgain(Trio):
    """Baton has run, then orchestrator, and baton-raft is still there."""

    def setUp(self) -> None:
        super().setUp()
        self.tag(self.group.start(), "old")
        self.assert_tags(["old"])

    def change(self, node: Baton, sql: str = "UPDATE database_instance_tags SET tag_name = 'new'") -> None:
        with contextlib.closing(sqlite3.connect(node.store)) as store, store:
            store.execute(sql)

    def refuses(self, node: Baton, reason: str) -> None:
        """Then removes its log, as it advises."""
        done = subprocess.run(node.command_line([]), capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stderr, f"changed outside Baton's raft log: .*{reason}.*remove .*baton-raft")
        shutil.rmtree(pathlib.Path(node.settings["RaftDataDir"], "baton-raft"))

    def test_every_node_refuses_and_the_remedy_keeps_the_changes(self):
        first, *others = self.group.nodes
        for node in self.group.nodes:
            node.kill9()
        self.change(first)
        self.change(first, "INSERT INTO node_health_history (hostname, token, first_seen_active, extra_info, command, app_version) "
                           f"VALUES ('orc', 'b7f0', '{at(0)}', 'HttpMode', '', '3.2.6')")
        self.refuses(first, "orchestrator has used it")
        for node in others:
            wipe(node, log=False)
            pathlib.Path(node.settings["RaftDataDir"], "raft_store.db").write_bytes(b"log")
            self.refuses(node, "raft_store.db")
        self.group.start()
        self.assert_tags(["new"])
        for node in self.group.nodes:
            node.restart()

    def test_one_changed_node_refuses_and_can_take_the_groups_state(self):
        node = self.group.others(self.group.whole())[0]
        node.stop()
        self.change(node)
        self.refuses(node, "tags")
        node.start()
        self.assert_tags(["old"])
        self.assertIn('"new"', replaced(node))


class Unsharing(Kept, Trio):
    settings: dict = {}

    def marks(self, database: str) -> set[str]:
        return {row["mark"] for row in self.keeper.sql(
            f"SELECT CONCAT('tag ', tag_name) AS mark FROM {database}.database_instance_tags "
            f"UNION SELECT CONCAT('downtime ', reason) FROM {database}.database_instance_downtime "
            f"UNION SELECT CONCAT('maintenance ', reason) FROM {database}.database_instance_maintenance WHERE maintenance_active")}

    def mark(self, node: Baton, name: str) -> set[str]:
        """Sets a tag, a downtime and a maintenance; returns them as `marks` does."""
        def told(path: str) -> bool:
            try:
                node.api(path)
            except ApiError as error:
                return "already" in str(error)
            return True
        self.tag(node, name)
        for kind in ("downtime", "maintenance"):
            self.group.wait(lambda kind=kind: told(f"begin-{kind}/{name}/3306/dba/{name}"), 30, f"no {kind} begins")
        return {f"{kind} {name}" for kind in ("tag", "downtime", "maintenance")}

    def share(self, database: str) -> Baton:
        """Starts all on that backend; returns the active node."""
        for node in self.group.nodes:
            node.start(RaftEnabled=False, MySQLOrchestratorDatabase=database)
        return self.group.leader()

    def test_marks_are_kept_from_a_shared_backend_to_raft_and_back(self):
        on_keeper, databases = self.configured(), [f"{DATABASE}1", f"{DATABASE}2", DATABASE]
        for node, database in zip(self.group.nodes, databases):
            self.keeper.sql(f"CREATE DATABASE IF NOT EXISTS {database}; GRANT ALL ON {database}.* TO '{backends.USER}'@'127.0.0.1'")
            node.settings |= on_keeper
        self.addCleanup(self.group.close)  # before their backend goes
        marks = self.mark(self.share(DATABASE), "shared")
        for node in self.group.nodes:
            node.stop()
        for node, database in zip(self.group.nodes, databases):
            node.start(RaftEnabled=True, MySQLOrchestratorDatabase=database)
        marks |= self.mark(self.group.others(self.group.whole())[0], "raft")
        self.group.wait(lambda: all(self.marks(database) == marks for database in databases), 30, "a backend lacks a mark")
        last = self.group.lead_by(self.group.nodes[0])  # its backend began empty
        for node in (*self.group.others(last), last):
            node.stop()
            wipe(node, store=False)
        marks |= self.mark(self.share(databases[0]), "again")
        self.assertEqual(self.marks(databases[0]), marks)
        for node in self.group.nodes:
            self.group.wait(lambda node=node: {one["Reason"] for one in node.get("maintenance")} == {"shared", "raft", "again"}, 30,
                            "a node does not know every maintenance")
