# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Three nodes joined by raft watch real servers: one of them recovers, whichever dies meanwhile, and none without a quorum."""

import concurrent.futures
import contextlib
import pathlib
import sqlite3
import threading

from harness import ApiError, Baton, RaftGroup
from harness.raftgroup import replace, stored, wipe
from sandbox import process
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER

from .. import servers
from ..backend.keeping import DATABASE, Kept
from ..failover.killing import Failover
from ..failover.splitbrain import PausedInHook
from ..stage import OPTIONS


class Grouped(Failover):
    """`self.baton` is the leader of `self.group`, as it was last looked for."""

    nodes = 3
    semi_sync = None
    sites = ("ctl",) * 3

    def begin(self, **overrides) -> None:
        self.group = RaftGroup(self.sb, self.program(), self.baton.settings | {"SQLite3DataFile": None}, self.sites)
        self.addCleanup(self.group.close)
        for number, node in enumerate(self.group.nodes):
            node.settings |= self.backend_of(node, number)
        self.baton = self.group.start()
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", self.nodes)
        self.await_all_watching()

    def program(self) -> str:
        return OPTIONS.baton

    def backend_of(self, node: Baton, _number: int) -> dict:
        return {"SQLite3DataFile": str(node.store)}

    def await_all_watching(self) -> None:
        self.group.await_probing(self.nodes)

    def evidence(self) -> str:
        return f"{super().evidence()}\n{self.group.logs(40)}" if hasattr(self, "group") else super().evidence()

    def url(self, server: str) -> str:
        return self.sb.node(server).address.replace(":", "/")

    def follow_leader(self, among: list[Baton] | None = None) -> Baton:
        """Looks for the leader anew; returns the former one."""
        former, self.baton = self.baton, self.group.leader(among)
        return former

    def successes(self) -> list[dict]:
        return [one for one in self.baton.recoveries() if one["IsSuccessful"]]

    def replaced_without_loss(self, killed: float, writer) -> dict:
        recovery, successor = self.failed_over(killed, writer, 40)
        if self.acknowledging:
            self.assert_nothing_acknowledged_is_lost(writer, successor)
        return recovery


class Electing(Grouped):
    def test_the_leader_recovers_and_the_next_one_knows_it(self):
        follower = self.group.others(self.baton)[0]
        follower.api(f"register-candidate/{self.url('n3')}/prefer")
        with self.sb.writer(rate=50) as writer:
            recovery = self.replaced_without_loss(self.sb.fault("n1", "kill9"), writer)
        self.assertEqual(self.settled().name, "n3")
        self.assertEqual(sum(node.log_text().count("Recovered in ") for node in self.group.nodes), 1)
        self.group.assert_alike()
        self.baton.kill9()
        former = self.follow_leader()
        self.assertEqual([(one["Id"], one["UID"]) for one in self.successes()], [(recovery["Id"], recovery["UID"])])
        self.group.others(self.baton, former)[0].api(f"ack-recovery/{recovery['Id']}?comment=seen")
        self.assertTrue(self.baton.recoveries()[0]["Acknowledged"])
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.node("n1")), 30, "the next leader closes the old master")

    def test_a_leader_that_dies_with_the_master_is_replaced_first(self):
        with self.sb.writer(rate=50) as writer:
            self.baton.kill9()
            killed = self.sb.fault("n1", "kill9")
            former = self.follow_leader()
            self.replaced_without_loss(killed, writer)
        former.start()
        self.group.assert_alike()
        self.assertEqual(len(self.successes()), 1)

    def test_without_a_quorum_nothing_is_recovered_and_the_node_says_so(self):
        away = self.group.others(self.baton)
        for node in away:
            node.kill9()
        self.wait(lambda: self.baton.client.raw("raft-health")[0] == 500, 15, "it notices that it is alone")
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.wait_finding("n1", lambda one: "no raft quorum" in one["evidence"]["gate"]["why"], "it may not act", 30)
            with contextlib.closing(self.baton.feed()) as feed:
                self.assertIn("no raft quorum", feed.wait(lambda message: "node" in message, 30)[1]["node"]["why"])
            self.wait(lambda: "No raft quorum, so this node recovers nothing" in self.baton.log_text(), 15, "its log says so")
            self.assertIn("no raft quorum", self.baton.explain("n1")["text"])
            for path in (f"recover/{self.url('n1')}", f"force-master-failover/{self.url('n1')}"):
                with self.assertRaisesRegex(ApiError, "Nothing was changed: no raft quorum"):
                    self.baton.api(path)
            self.assert_no_failover()
            away[0].start()
            self.follow_leader()
            self.replaced_without_loss(killed, writer)

    def test_a_node_that_never_saw_the_successor_as_a_master_replaces_it(self):
        late = self.group.others(self.baton)[0]
        late.suspend()
        self.sb.fault("n1", "kill9")
        successor = self.settled(40)
        self.group.wait(lambda: self.successful("n1"), 30, "the recovery ends")
        self.baton.api("disable-global-recoveries")
        self.sb.fault(successor.name, "kill9")
        late.resume()
        self.baton = self.group.lead_by(late)
        for path in ("ack-all-recoveries?comment=seen", "enable-global-recoveries"):
            self.baton.api(path)
        self.assertNotEqual(self.settled(40).name, successor.name)

    def test_a_server_that_is_forgotten_is_forgotten_by_all(self):
        self.group.others(self.baton)[0].api(f"forget-cluster/{self.sb.master.address}")
        self.group.wait(lambda: not any(stored(node, "SELECT 1 FROM database_instance") for node in self.group.nodes), 30,
                        "a node keeps its servers")
        self.group.wait(lambda: all(node.log_text().count("forgetting it") == self.nodes for node in self.group.others(self.baton)),
                        30, "a node goes on probing them")
        for server in self.sb.nodes:
            self.baton.discover(server.name)
        self.await_all_watching()

    def test_a_node_that_joins_while_the_servers_are_away_watches_them_when_they_are_back(self):
        self.baton.api("disable-global-recoveries")
        late = self.group.others(self.baton)[0]
        late.stop()
        wipe(late)
        for server in reversed(self.sb.nodes):
            self.sb.fault(server.name, "kill9")
        self.group.start()
        self.group.lead_by(late)
        self.group.wait(lambda: len(late.get("all-instances") or []) == self.nodes, 30,
                        "it does not know the servers that do not respond")
        for server in self.sb.nodes:
            self.sb.fault(server.name, "start")
        self.await_all_watching()
        self.ends_otherwise = "recoveries are switched off"


class TwoGroups(PausedInHook, Grouped):
    """The risk of RaftReplaceLostMajority. Two nodes cannot have one address here, so the nodes that are cut off have other names."""

    begins = False
    ends_otherwise = "two groups have worked on the replicas at once"

    def begin(self, **overrides) -> None:
        self.baton.settings |= overrides | {"RaftReplaceLostMajority": True}
        super().begin()

    def test_groups_that_prefer_different_replicas_promote_one(self):
        self.begin_with_hooks()
        cut_off = RaftGroup(self.sb, self.program(), self.baton.settings | {"SQLite3DataFile": None}, ("ctl",) * 2)
        self.addCleanup(cut_off.close)
        for node in cut_off.nodes:
            node.settings |= self.backend_of(node, 0)
        former = cut_off.start()
        former.discover("n1")
        former.wait_discovered("n1", self.nodes)
        former.api(f"register-candidate/{self.url('n3')}/prefer")
        replace(self.group.others(self.baton))
        self.baton = self.group.whole(60)
        self.baton.api(f"register-candidate/{self.url('n2')}/prefer")
        self.await_all_watching()
        self.sb.fault("n1", "kill9")
        with self.during_hook():
            self.wait(lambda: self.baton.recoveries() and former.recoveries(), process.HANG_LIMIT, "not both begin")
        for leader in (self.baton, former):
            leader.wait_recovered("n1", process.HANG_LIMIT)
        self.wait(lambda: any(map(servers.writeable, self.sb.nodes[1:])), process.HANG_LIMIT, "neither promotes")
        self.holds_for(2, lambda: sum(map(servers.writeable, self.sb.nodes[1:])) == 1, "split brain")


class ElectingAnyMoment(Grouped):
    def test_a_leader_that_is_killed_as_it_begins_a_recovery_is_followed_up(self):
        self.killed_after("Recovering ")

    def test_a_leader_that_is_killed_as_it_promotes_is_followed_up(self):
        self.killed_after(": stop-replication ")

    def test_a_leader_that_is_killed_past_the_point_of_no_return_is_followed_up(self):
        self.killed_after(": set-writeable ")

    def killed_after(self, words: str) -> None:
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            victim = process.wait_until(lambda: next((node for node in self.group.nodes if words in node.log_text()), None), 30,
                                        f"no leader logs: {words}", 0.001)
            victim.kill9()
            self.follow_leader()
            self.replaced_without_loss(killed, writer)
        victim.start()
        self.group.assert_alike()


class Interrupted(Grouped):
    """The leader halts in the middle of its work, at the first run of `hooks`, until the test lets it go on."""

    hooks = "PreFailoverProcesses"

    def configured(self) -> dict:
        self.began, self.goes = (pathlib.Path(self.sb.folder) / name for name in ("hook-began", "hook-goes"))
        hook = f"mkdir {self.began} || exit 0; while [ -d {self.began} -a ! -e {self.goes} ]; do sleep 0.1; done"
        # MariaDB keeps the replication account in a file, where SQL cannot read it.
        return {self.hooks: [hook], "ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}


class InterruptedFailover(Interrupted):
    def test_a_leader_that_hangs_amid_a_recovery_stops_when_it_wakes_up(self):
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.wait(self.began.exists, 30, "the leader recovers")
            with self.assertRaisesRegex(ApiError, "a recovery or a change is under way"):
                self.baton.api("reelect")
            self.baton.suspend()
            former = self.follow_leader(self.group.others(self.baton))
            self.replaced_without_loss(killed, writer)
            successor, size = self.settled(), former.log.stat().st_size
            self.goes.touch()
            former.resume()
            self.group.wait(lambda: "Stopping here: " in former.log_text(size), 30, "the former leader stops")
            self.baton = self.group.whole()
            self.assertEqual(self.settled().name, successor.name)
        self.assertEqual((len(self.successes()), self.baton.recoveries()[-1]["IsSuccessful"]), (1, False))
        self.group.assert_alike()


class InterruptedSwitch(Interrupted):
    hooks = "PostGracefulTakeoverProcesses"

    def test_a_switch_whose_leader_dies_is_made_once_however_often_it_is_asked_for(self):
        follower = self.group.others(self.baton)[0]
        path, said = f"graceful-master-takeover-auto/{self.sb.master.address}?id=one", []

        def ask() -> None:
            try:
                follower.client.call(path, timeout=60)
            except ApiError as error:
                said.append(str(error))
        with self.sb.writer(rate=50) as writer:
            asking = threading.Thread(target=ask)
            asking.start()
            self.wait(self.began.exists, 30, "the new master accepts writes")
            self.baton.kill9()
            asking.join()
            self.assertIn("did not say whether this was done", "".join(said))
            self.follow_leader()
            first = follower.api(path, timeout=60)["SuccessorKey"]
            successor = self.settled()
            self.assert_nothing_acknowledged_is_lost(writer, successor)
        self.assertEqual(successor.address, f"{first['Hostname']}:{first['Port']}")
        self.assertEqual(follower.api(path, timeout=60)["SuccessorKey"], first)
        self.assertEqual(len(self.baton.recoveries()), 1)
        self.group.assert_alike()


class InterruptedByNoQuorum(Interrupted):
    hooks = "PreGracefulTakeoverProcesses"

    def test_a_switch_that_loses_its_quorum_is_taken_back_when_the_same_node_leads_again(self):
        hanging, dead = self.group.others(self.baton)
        with concurrent.futures.ThreadPoolExecutor(1) as pool, \
                contextlib.closing(sqlite3.connect(hanging.store, timeout=30, isolation_level=None)) as lock:
            asked = pool.submit(self.baton.api, f"graceful-master-takeover-auto/{self.sb.master.address}", timeout=90)
            self.wait(self.began.exists, 30, "the switch begins")
            lock.execute("BEGIN IMMEDIATE")  # should that node be elected, it has to hand the lead back
            hanging.suspend()
            dead.kill9()
            self.goes.touch()
            self.wait(lambda: "Stopping here: " in self.baton.log_text(), 30, "the switch stops")
            hanging.resume()
            self.wait(lambda: not self.open_plans(), 40, "the plan is rolled back")
            self.assertIsInstance(asked.exception(), ApiError)
        self.assertEqual(self.settled().name, "n1")


class ElectingOnServers(Kept, Grouped):
    """Two nodes have a database on a server for their backend, and one has a file."""

    def backend_of(self, node: Baton, number: int) -> dict:
        if number == 0:
            return {"BackendDB": "sqlite", "SQLite3DataFile": str(node.store)}
        self.keeper.sql(f"CREATE DATABASE {DATABASE}{number}; GRANT ALL ON {DATABASE}{number}.* TO {self.account()}")
        return {"MySQLOrchestratorDatabase": f"{DATABASE}{number}"}

    def account(self) -> str:
        user = self.on_keeper()["MySQLOrchestratorUser"]
        return "'{}'@'{}'".format(user, self.keeper.value(f"SELECT host FROM mysql.user WHERE user = '{user}'"))

    def rows(self, number: int, sql: str) -> list[tuple]:
        if number == 0:
            return [tuple(map(str, row)) for row in stored(self.group.nodes[0], sql)]
        return [tuple(map(str, row.values())) for row in self.keeper.sql(f"USE {DATABASE}{number}; {sql}")]

    def await_all_watching(self) -> None:
        seen = "SELECT COUNT(*) FROM database_instance WHERE last_seen > '2000-01-01'"
        self.group.wait(lambda: all(self.rows(number, seen) == [("3",)] for number in range(3)), 30, "not every node probes")

    def open_plans(self) -> list[tuple]:
        return self.rows(self.group.nodes.index(self.baton), "SELECT recovery_uid FROM baton_plan WHERE state = 'open'")

    def test_backends_of_either_kind_hold_the_same_records(self):
        self.keeper.sql(f"ALTER TABLE {DATABASE}1.topology_recovery AUTO_INCREMENT = 70")
        self.baton = self.group.lead_by(self.group.nodes[1])
        with contextlib.suppress(ApiError):  # MySQL cannot compare this name with its column
            self.baton.api("end-downtime/db%C3%A9/3306")
        with self.sb.writer(rate=50) as writer:
            recovery = self.replaced_without_loss(self.sb.fault("n1", "kill9"), writer)
        self.baton.api(f"ack-recovery/{recovery['Id']}?comment=seen")
        for sql in ("SELECT recovery_id, uid, acknowledged, last_detection_id FROM topology_recovery ORDER BY 1",
                    "SELECT step_id, kind, target, state FROM baton_step ORDER BY seq",
                    "SELECT database_instance_maintenance_id, port FROM database_instance_maintenance ORDER BY 1"):
            self.group.wait(lambda sql=sql: self.rows(0, sql) and self.rows(0, sql) == self.rows(1, sql) == self.rows(2, sql), 30,
                            f"the backends differ in {sql}")
        self.assertEqual(self.rows(1, "SELECT acknowledged FROM topology_recovery WHERE is_successful = 1"), [("1",)])
