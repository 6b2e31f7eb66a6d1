# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is on the screen while things happen to real servers and a real service."""

import datetime
import pathlib
import tempfile

from harness.wrongclock import mistime
from sandbox import admin
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from system import servers
from system.raft.electing import Grouped
from system.stage import Scenario

from . import OPTIONS
from .screen import Console, Screen

# The numbers of the enums in app/state/words.h.
MASTER, REPLICA = 0, 3
OK, UNREACHABLE = 0, 8
# The budget is 100 ms, for an idle machine with a graphics card. Tests may have neither.
SOON = 3.0
DISCONNECTED, CONNECTING, LIVE, STALE, FAILED = range(5)
PLAN_READY, PLAN_DONE, PLAN_FAILED = 2, 5, 7


class OnScreen(Scenario):
    """A screen in memory, and a console on it that talks to the test's service."""

    options = ("--read-only=1",)  # a cluster whose master starts writable has a warning

    def begin(self, **overrides) -> None:
        self.sb.master.sql("SET GLOBAL read_only = 0")
        super().begin(**overrides)

    def setUp(self) -> None:
        super().setUp()
        self.folder = pathlib.Path(OPTIONS.keep or tempfile.mkdtemp(prefix="console-", dir=self.sb.folder))
        self.folder.mkdir(parents=True, exist_ok=True)
        self.screen = Screen(self.folder)
        self.addCleanup(self.screen.close)
        self.console = None

    def show(self, *arguments: str, **environment) -> Console:
        address = self.baton.settings["ListenAddress"]
        self.console = Console(OPTIONS.console, self.screen, self.folder, ["--connect", address, *arguments],
                               self.sb.argv_in("ctl", []), **environment)
        self.addCleanup(self.console.close)
        return self.console

    def appears(self, name: str, seconds: float = 30) -> None:
        """Waits until an item of this name is on the screen."""
        self.console.tell(f"watch {name}")
        self.console.wait(lambda seen: name in seen["watched"], seconds, f"{name} is on the screen")

    def press(self, *names: str) -> None:
        for name in names:
            self.appears(name)
            self.console.tell(f"press {name}")

    def start_change(self) -> None:
        self.console.wait(lambda seen: seen["plan"].get("state") == PLAN_READY, 20, "the plan")
        if name := self.console.seen["plan"]["nameToType"]:
            self.console.tell(f"type clusterName {name}")
        self.console.tell("press confirmPlan")

    def confirm(self) -> None:
        self.start_change()
        self.console.wait(lambda seen: seen["plan"].get("state") == PLAN_DONE, 60, "the change has ended")
        self.console.tell("press closePlan")

    def evidence(self) -> str:
        log = self.folder / "console.log"
        said = log.read_text(errors="replace") if log.exists() else ""
        return f"The console's log:\n{said}\n{super().evidence()}"


class Window(OnScreen):
    """Five servers, n2 with replicas of its own, and a console that shows them."""

    nodes = 5
    shape = "tree"
    # The dead master stays on the screen for a while before it is replaced.
    settings = {"FailureConfirmationMilliseconds": 3000, "RecoveryPeriodBlockSeconds": 3600}

    def open(self, *arguments: str) -> Console:
        """A console with the drawing of the one cluster, all servers on it and well."""
        console = self.show(*arguments)
        console.wait(lambda seen: seen["session"] == LIVE and seen["clusters"], 30, "the list of clusters")
        self.assertEqual(console.seen["clusters"], [self.sb.master.address])
        console.tell(f"open {self.sb.master.address}")
        console.wait(lambda seen: self.states(seen) == [OK] * self.nodes, 30, "the drawing of all servers, all well")
        return console

    def states(self, seen: dict) -> list[int]:
        return [server["state"] for server in seen["servers"].values()]

    def drawn(self, name: str) -> dict:
        return self.console.seen["servers"][self.sb.node(name).address]

    def test_a_killed_master_changes_the_drawing(self):
        console = self.open("--theme", "dark")
        self.assertEqual([name for name in self.names() if self.drawn(name)["role"] == MASTER], ["n1"])
        self.assertLess(self.drawn("n1")["x"], self.drawn("n2")["x"])
        self.assertLess(self.drawn("n2")["x"], self.drawn("n4")["x"])
        console.wait(lambda seen: seen["verdict"] == "All healthy", 20, "somebody would take over")
        before = console.shot("before")
        self.sb.fault("n1", "kill9")
        address = self.sb.node("n1").address
        drawn = console.wait(lambda seen: seen["servers"][address]["state"] == UNREACHABLE, 20, "n1 is drawn as unreachable")
        self.assert_in_time(drawn - self.told_unreachable(address), SOON, "from the service's word to the screen")
        self.assertEqual(self.drawn("n1")["role"], MASTER)
        console.wait(lambda seen: seen["problems"] > 0, 20, "the problem is counted")
        during = console.shot("during")
        self.assertEqual(self.drawn("n1")["state"], UNREACHABLE)

        def replaced(seen: dict) -> bool:
            servers = seen["servers"]
            others = [server for key, server in servers.items() if key != address]
            masters = [server for server in others if server["role"] == MASTER]
            return (len(servers) == self.nodes and servers[address]["lostInRecovery"] and len(masters) == 1
                    and all(server["state"] == OK and (server is masters[0] or server["x"] > masters[0]["x"]) for server in others))
        console.wait(replaced, 30, "the drawing of the new topology, with all others to the right of its master")
        successor = self.settled()
        self.assertEqual(self.drawn(successor.name)["role"], MASTER)
        self.assertEqual(console.seen["cluster"], successor.address)
        after = console.shot("after")
        console.wait(lambda seen: " took over from " in seen["takeover"], 10, "the banner")
        self.acknowledge()
        console.wait(lambda seen: not seen["takeover"] and seen["verdict"] == "1 problem", 20, "only the dead master is left as a problem")
        self.assertEqual(len({before, during, after}), 3, "the pictures are alike")
        self.assertTrue(all(len(picture) > 10_000 for picture in (before, during, after)), "a picture is empty")

    def told_successor(self, seen: dict) -> str:
        """The new master that the banner names."""
        return seen["takeover"].partition(" took over from ")[0]

    def acknowledge(self) -> None:
        """Acknowledges the takeover that the banner shows."""
        self.console.tell("press moreBanners")
        self.console.tell("press acknowledgeTakeover")
        self.wait(lambda: any(each["Acknowledged"] for each in self.baton.recoveries()), 10, "the recovery is acknowledged")

    def test_a_master_that_dies_right_after_it_took_over_is_replaced_by_a_button(self):
        console = self.open()
        self.sb.fault("n1", "kill9")
        console.wait(lambda seen: " took over from " in seen["takeover"], 40, "the banner")
        successor = self.settled()
        self.sb.fault(successor.name, "kill9")
        self.appears("advice:ack-cluster-recoveries")
        held = self.told_successor(console.seen)
        self.assertNotEqual(console.seen["verdict"], "All healthy")
        console.shot("held")
        console.tell(f"select {successor.address}")
        for name in ("moreButton", "serverMenu:tending", "act:force-master-failover"):
            self.appears(name)
            console.tell(f"press {name}")
        console.wait(lambda seen: seen["plan"].get("state") == PLAN_READY, 20, "the plan")
        console.tell(f"type clusterName {console.seen['plan']['nameToType']}")
        console.tell("press confirmPlan")
        console.wait(lambda seen: seen["plan"].get("state") == PLAN_DONE, 60, "the failover has ended")
        self.appears("loss")
        self.assertEqual(console.seen["watched"]["loss"], "Transactions lost: unknown")
        console.tell("watch stepTime:")
        console.wait(lambda seen: seen["watched"]["stepTime:fence"].startswith("not possible on the failed master")
                     and seen["watched"]["stepTime:set-writeable"].startswith("done"), 10, "the result of each step")
        console.shot("forced")
        self.settled()
        console.wait(lambda seen: self.told_successor(seen) != held, 10, "the banner tells of the new master")
        self.acknowledge()
        console.wait(lambda seen: not seen["takeover"], 10, "there is nothing more to tell")
        console.wait(lambda seen: len(seen["servers"]) == self.nodes and seen["verdict"] == "2 problems", 20, "both dead masters")

    def await_return(self, address: str) -> None:
        self.console.tell("watch advice:rejoin")
        self.console.wait(lambda seen: "advice:rejoin" in seen["watched"] and seen["servers"][address]["state"] == OK, 60, "it can rejoin")

    def test_the_morning_after_a_failover(self):
        """The old master comes back and follows by a button; the audit and the time travel tell what happened."""
        self.baton.restart(ReplicationCredentialsQuery=f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'")
        self.baton.wait_discovered("n1", self.nodes)
        console, old = self.open(), self.sb.node("n1")

        def timeline() -> list[dict]:
            return self.baton.get(f"v2/timeline/{self.sb.node('n2').address}")

        def recorded() -> dict[str, tuple[str, str]]:
            return {one["server"]: (one["master"], one["state"]) for one in timeline()}
        self.wait(lambda: [state for _, state in recorded().values()] == ["ok"] * self.nodes, 30, "the topology is recorded")
        moments_before = len({one["at"] for one in timeline()})
        self.sb.fault("n1", "kill9")
        console.wait(lambda seen: " took over from " in seen["takeover"], 40, "the banner")
        successor = self.settled()
        self.sb.fault("n1", "start")
        self.await_return(old.address)
        console.shot("returned")
        console.tell("press advice:rejoin")
        self.confirm()
        self.wait(lambda: servers.one_master(self.sb.nodes) is successor, 20, "the old master follows its successor")
        console.wait(lambda seen: "advice:rejoin" not in seen["watched"] and self.states(seen) == [OK] * self.nodes, 30, "all is well")

        self.wait(lambda: recorded()[old.address] == (successor.address, "ok"), 30, "its return is recorded")
        console.tell("press travelButton")
        self.appears("travelTitle")
        for button in ["travelBack"] * len(timeline()) + ["travelOn"] * (moments_before - 1):
            console.tell(f"press {button}")
        console.wait(lambda seen: seen["servers"][old.address]["role"] == MASTER and self.states(seen) == [OK] * self.nodes,
                     20, "the drawing from before the failover")
        console.shot("travel")
        console.tell("page audit")
        self.appears("act:rejoin")
        self.appears("act:recover-dead-master")
        console.shot("audit")

    def test_an_old_master_that_is_dragged_onto_its_successor_follows_it(self):
        self.baton.restart(ReplicationCredentialsQuery=f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'")
        self.baton.wait_discovered("n1", self.nodes)
        console, old = self.open(), self.sb.node("n1")
        self.sb.fault("n1", "kill9")
        successor = self.settled()
        self.sb.fault("n1", "start")
        self.await_return(old.address)
        console.wait(lambda seen: seen["servers"][successor.address]["role"] == MASTER, 20, "the successor is drawn as the master")
        console.await_rest()
        console.drag(old.address, successor.address)
        console.tell("watch cardState:")
        console.wait(lambda seen: seen["watched"][f"cardState:{old.address}"] == "gets a new source", 20, "the preview, without its downtime")
        self.confirm()
        self.wait(lambda: servers.one_master(self.sb.nodes) is successor, 20, "the old master follows its successor")

    def test_a_pool_selects_its_members_and_the_cluster_is_saved_for_paper(self):
        members = [self.sb.node(name).address for name in ("n3", "n4")]
        self.baton.wait_stored()
        self.baton.get(f"submit-pool-instances/readers?instances={','.join(members)}")
        console = self.open()
        self.appears("pool:readers")
        for step in ("press pool:readers", "press viewButton", "press view:svg", "press viewButton", "press view:pdf"):
            console.tell(step)
        downloads = self.folder / "Downloads"
        self.wait(lambda: list(downloads.glob("*.pdf")), 20, "the PDF")
        (svg,) = downloads.glob("*.svg")
        for server in console.seen["servers"].values():
            self.assertIn(f">{server['title']}</text>", svg.read_text())
        console.tell("press downtimeButton")
        console.wait(lambda seen: "2 servers" in seen["dialog"], 20, "a downtime for both members")

    def test_a_session_is_ended_from_its_list(self):
        console, node = self.open(), self.sb.node("n3")
        with servers.crowd(node, 1) as (application,):
            session = application.thread_id()
            for step in (f"select {node.address}", "press moreButton", "press serverMenu:sessions"):
                console.tell(step)
            self.appears(f"endSession:{session}")
            console.shot("sessions")
            console.tell(f"press endSession:{session}")
            self.confirm()
            self.wait(lambda: not node.sql(f"SELECT 1 FROM information_schema.PROCESSLIST WHERE ID = {session}"), 10, "the session is gone")

    def told_unreachable(self, address: str) -> float:
        """When the service said so to another reader of its feed."""
        def tells_it(message: dict) -> bool:
            if message.get("kind") != "instance-changed":
                return False
            key = message["server"]["instance"]["Key"]
            return f"{key['Hostname']}:{key['Port']}" == address and message["server"]["observation"]["contact"] == "unreachable"
        return self.feed.wait(tells_it, 20)[0]

    def names(self) -> list[str]:
        return [node.name for node in self.sb.nodes]

    def test_a_replica_is_dragged_below_another_and_taken_back(self):
        console = self.open()
        master, below, moved = (self.sb.node(name) for name in ("n1", "n2", "n3"))

        def stands(seen: dict, state: int) -> bool:
            return seen["plan"].get("state") == state

        def confirm(new_master) -> None:
            console.wait(lambda seen: stands(seen, PLAN_READY), 20, "the plan")
            self.assertEqual(servers.source_of(moved), before.address, "nothing happens before it is confirmed")
            console.tell("press confirmPlan")
            console.wait(lambda seen: stands(seen, PLAN_DONE), 60, "the change has ended")
            self.wait(lambda: servers.follows(moved, new_master), 10, f"{moved.name} follows {new_master.name}")

        before = master
        console.drag(moved.address, below.address)
        confirm(below)
        console.wait(lambda seen: seen["servers"][moved.address]["x"] > seen["servers"][below.address]["x"], 20,
                     "the drawing shows it below its new master")
        console.shot("moved")
        console.wait(lambda seen: seen["plan"]["undoable"], 20, "the way back is offered")
        before = below
        console.tell("press undoChange")
        confirm(master)
        console.wait(lambda seen: seen["servers"][moved.address]["x"] == seen["servers"][below.address]["x"], 20,
                     "the drawing shows it beside the other again")

    def test_a_replica_dropped_onto_its_master_takes_its_place(self):
        # MariaDB keeps the replication account in a file, where SQL cannot read it.
        self.baton.restart(ReplicationCredentialsQuery=f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'")
        self.baton.wait_discovered("n1", self.nodes)
        console = self.open()
        master, successor = self.sb.node("n1"), self.sb.node("n2")
        console.drag(successor.address, master.address)
        console.wait(lambda seen: seen["plan"].get("state") == PLAN_READY, 20, "the plan")
        console.shot("switch")
        self.assertTrue(servers.writeable(master), "nothing happens before it is confirmed")
        console.tell(f"type clusterName {master.address}")
        console.tell("press confirmPlan")
        console.wait(lambda seen: seen["plan"].get("state") == PLAN_DONE, 60, "the switch has ended")
        self.wait(lambda: servers.one_master(self.sb.nodes) is successor, 10, "everybody follows the new master")
        console.wait(lambda seen: seen["servers"][successor.address]["role"] == MASTER
                     and seen["servers"][master.address]["x"] > seen["servers"][successor.address]["x"], 20, "the drawing shows it")
        console.wait(lambda seen: seen["takeover"].startswith("Switchover: "), 10, "the banner")
        console.shot("switched")

    def test_servers_are_put_into_downtime_and_taken_out_on_the_screen(self):
        console = self.open()
        chosen = [self.sb.node(name).address for name in ("n2", "n3")]

        def ask(*presses: str) -> None:
            console.tell(f"select {' '.join(chosen)}")
            for item in ("downtimeButton", *presses):
                console.tell(item if item.startswith("type ") else f"press {item}")

        def marks() -> list[tuple[bool, str, str, str]]:
            names = ("IsDowntimed", "DowntimeOwner", "DowntimeReason", "DowntimeEndTimestamp")
            return [tuple(self.baton.instance(name)[mark] for mark in names) for name in ("n2", "n3", "n4")]

        def resting(seen: dict) -> list[str]:
            return [key for key, server in seen["servers"].items() if server["downtimed"]]

        ask("type downtimeOwner ann", "type downtimeReason new disks 1/2 (50 %)", "span:open", "downtimeBegin")
        console.wait(lambda seen: sorted(resting(seen)) == sorted(chosen), 20, "both servers are drawn in downtime")
        console.shot("downtime")
        first, second, other = marks()
        self.assertEqual(first[:3], (True, "ann", "new disks 1/2 (50 %)"))
        self.assertTrue(first[3].startswith("2038-01-1"), first)
        self.assertEqual(first[:3], second[:3])
        self.assertFalse(other[0])

        ask("downtimeEnd")
        console.wait(lambda seen: not resting(seen), 20, "no server is drawn in downtime")
        self.assertEqual([mark[0] for mark in marks()], [False] * 3)

        self.baton.stop()
        console.wait(lambda seen: seen["session"] == STALE, 20, "the service is down")
        self.baton.start(ReadOnly=True)
        console.wait(lambda seen: seen["session"] == LIVE and self.states(seen) == [OK] * self.nodes, 40, "the service is back")
        self.appears("readOnlyChip")
        console.shot("read-only")

    def test_the_menu_stops_replication_and_starts_it(self):
        console, stopped = self.open(), self.sb.node("n5")
        for act, threads in (("stop-replica-nice", "No"), ("start-replica", "Yes")):
            for step in (f"select {stopped.address}", "press moreButton", "press serverMenu:tending", f"press act:{act}"):
                console.tell(step)
            console.wait(lambda seen: seen["plan"].get("state") == PLAN_READY, 20, "the plan")
            console.tell("press confirmPlan")
            console.wait(lambda seen: seen["plan"].get("state") == PLAN_DONE, 60, "it is done")
            self.assertEqual((stopped.replica_status().io, stopped.replica_status().sql), (threads, threads))
            console.shot(act)
            console.tell("press closePlan")

    def test_a_result_of_the_doctor_is_shown_with_its_remedy(self):
        console = self.open()
        self.appears("copyRemedy:sync-binlog", 90)  # the sandbox has sync_binlog=0
        console.shot("checkup")

    def test_a_card_names_the_stopped_thread(self):
        console = self.open()
        console.tell("watch cardState:")
        for name, thread in (("n3", "SQL"), ("n5", "IO")):
            self.sb.node(name).sql(f"STOP SLAVE {thread}_THREAD")
        console.wait(lambda seen: all(f"{thread} thread stopped" in seen["watched"].get(f"cardState:{self.sb.node(name).address}", "")
                                      for name, thread in (("n3", "SQL"), ("n5", "IO"))), 30, "both threads are named")

    def test_the_menu_marks_a_server_and_forgets_it(self):
        console = self.open()
        chosen = self.sb.node("n5").address

        def choose(entry: str, *steps: str) -> None:
            for step in (f"select {chosen}", "press moreButton", f"press serverMenu:{entry}", *steps):
                console.tell(step)

        choose("promotion", "press rule:must_not")
        self.wait(lambda: self.baton.instance("n5")["PromotionRule"] == "must_not", 10, "the rule")
        choose("tags", "type tagField role=etl", "press tagAdd")
        self.wait(lambda: self.baton.get(f"tags/{chosen.replace(':', '/')}") == ["role=etl"], 10, "the tag")

        def removed() -> bool:
            console.tell("press tag:role=etl")  # which is there once the console has read it
            return self.baton.get(f"tags/{chosen.replace(':', '/')}") == []
        self.wait(removed, 10, "the tag is gone")
        console.tell("press dialogCancel")
        choose("maintenance", "type maintenanceOwner ann", "type maintenanceReason move", "press maintenanceBegin")
        self.wait(lambda: [lock["Owner"] for lock in self.baton.get("maintenance")] == ["ann"], 10, "the lock")
        for state in ("disabled", "enabled"):
            console.tell("press recoverySwitch")
            console.tell("press switchSure")
            self.wait(lambda: self.baton.api("check-global-recoveries") == state, 10, f"recoveries are {state}")
            console.wait(lambda seen: seen["held"] == (state == "disabled") and not seen["dialog"], 10, "the console shows it")
        self.sb.fault("n5", "kill9")
        console.wait(lambda seen: seen["servers"][chosen]["state"] == UNREACHABLE, 20, "n5 is drawn as unreachable")
        choose("forget", "press forgetSure")
        console.wait(lambda seen: chosen not in seen["servers"], 20, "the drawing without it")

    def test_a_service_that_stops_leaves_its_last_picture_and_is_found_again(self):
        console = self.open()
        self.baton.stop()
        console.wait(lambda seen: seen["session"] == STALE, 20, "the picture is marked as old")
        self.assertEqual(len(console.seen["servers"]), self.nodes)
        console.shot("stale")
        self.baton.start()
        console.wait(lambda seen: seen["session"] == LIVE and self.states(seen) == [OK] * self.nodes, 40,
                     "the service is found again")

    def test_who_may_not_read_is_told_so_and_who_may_gets_in(self):
        self.baton.restart(AuthenticationMethod="basic", HTTPAuthUser="ann", HTTPAuthPassword="s3cret")
        console = self.show("--user", "ann", BATON_CONSOLE_PASSWORD="wrong")
        console.wait(lambda seen: seen["session"] == FAILED, 20, "the refusal")
        self.assertEqual(console.seen["servers"], {})
        console.close()
        console = self.show("--user", "ann", BATON_CONSOLE_PASSWORD="s3cret")
        console.wait(lambda seen: seen["session"] == LIVE, 20, "the picture")
        console.close()
        self.assertEqual(console.code, 0)
        settings = "".join(path.read_text() for path in (self.folder / "settings").rglob("*.ini"))
        self.assertIn("user=ann", settings)
        self.assertNotIn("s3cret", settings)


class AtAFollower(OnScreen, Grouped):
    def test_a_raft_follower_shows_the_failover_and_says_when_it_has_no_quorum(self):
        self.baton = self.group.others(self.baton)[0]
        console = self.show()
        console.wait(lambda seen: seen["session"] == LIVE and seen["verdict"] == "All healthy", 30, "the fleet")
        console.tell(f"open {self.sb.master.address}")
        self.sb.fault("n1", "kill9")
        console.wait(lambda seen: " took over from " in seen["takeover"], 40, "the banner of the failover")
        for node in self.group.others(self.baton):
            node.kill9()
        console.wait(lambda seen: "no raft quorum" in seen["node"], 30, "the banner of the node")
        console.shot("no-quorum")

    def test_a_console_that_knows_all_nodes_stays_at_the_leader(self):
        first = self.baton
        nodes = [*self.group.others(first), first]
        console = self.show("--connect", ",".join(node.settings["ListenAddress"] for node in nodes))
        console.wait(lambda seen: seen["session"] == LIVE and seen["atLeader"], 30, "it has found the leader")
        first.kill9()
        self.baton = nodes[0]
        console.wait(lambda seen: not (seen["session"] == LIVE and seen["atLeader"]), 30, "it notices the loss")
        console.wait(lambda seen: seen["session"] == LIVE and seen["atLeader"] and seen["clusters"], 60, "it has found the next leader")
        console.tell("page nodes")
        console.tell("watch node:")
        console.wait(lambda seen: len(seen["watched"]) == len(nodes) and seen["verdict"] == "Baton is unhealthy",
                     30, "the dead node is listed, too")
        console.shot("nodes")

    def test_the_next_leader_reports_the_result_of_a_switchover(self):
        first, candidate = self.baton, self.sb.node("n2")
        console = self.show("--connect", ",".join(node.settings["ListenAddress"] for node in self.group.nodes))
        console.wait(lambda seen: seen["atLeader"] and seen["verdict"] == "All healthy", 30, "it has found the leader")
        console.tell(f"open {self.sb.master.address}")
        console.wait(lambda seen: len(seen["servers"]) == self.nodes, 30, "the drawing")
        console.drag(candidate.address, self.sb.master.address)
        console.wait(lambda seen: seen["plan"].get("state") == PLAN_READY, 20, "the plan")
        with admin.connect(candidate.socket) as blocker:  # keeps the candidate from catching up
            blocker.cursor().execute("FLUSH TABLES WITH READ LOCK")
            self.sb.master.sql("CREATE DATABASE backlog")
            console.tell(f"type clusterName {console.seen['plan']['nameToType']}")
            console.tell("press confirmPlan")
            console.tell("watch headline")
            console.wait(lambda seen: "switchover" in seen["watched"]["headline"].lower(), 20, "the headline says that it runs")
            console.tell("watch stepTime:")
            console.wait(lambda seen: seen["watched"]["stepTime:await-received"].startswith("running"), 20, "it waits for the candidate")
            console.shot("running")
            first.kill9()
        self.baton = self.group.others(first)[0]
        console.wait(lambda seen: seen["plan"].get("state") == PLAN_FAILED, 90, "the switchover was rolled back")
        console.shot("rolled-back")

    def test_the_nodes_page_names_a_wrong_clock_and_since_when_the_leader_leads(self):
        wrong = self.group.others(self.baton)[0]
        began = datetime.datetime.now(datetime.UTC).replace(microsecond=0)
        wrong.stop()
        mistime(wrong, 630)
        self.group.start()
        self.baton = self.group.lead_by(self.group.others(self.baton)[1])

        def leads_since_then() -> bool:
            since = self.baton.get("health")["Details"]["ActiveNode"]["FirstSeenActive"]  # empty during an election
            return bool(since) and datetime.datetime.fromisoformat(since) >= began
        self.wait(leads_since_then, 30, "it tells when it began to lead")
        console = self.show("--connect", ",".join(node.settings["ListenAddress"] for node in self.group.nodes))
        console.wait(lambda seen: seen["session"] == LIVE and seen["atLeader"], 30, "it has found the leader")
        console.tell("page nodes")
        console.tell("watch clock:")

        def clocks(seen: dict) -> list[str]:
            return sorted("ahead" if text.startswith("10 min") and "ahead" in text else text for text in seen["watched"].values())
        console.wait(lambda seen: clocks(seen) == ["ahead", "in sync with this machine", "in sync with this machine"], 30, "the three clocks")
        console.shot("clocks")


class FirstServer(OnScreen):
    """A service that knows no server yet; the first one is named in the console."""

    nodes = 2
    shape = "star"
    begins = False
    options = ()

    def empty(self, **settings) -> Console:
        self.baton.start(**settings)
        console = self.show()
        console.wait(lambda seen: seen["session"] == LIVE and not seen["clusters"], 30, "the page without clusters")
        console.tell(f"type discoverField {self.sb.master.address}")
        console.tell("press discoverButton")
        return console

    def test_one_server_typed_into_the_empty_page_brings_its_cluster(self):
        console = self.empty()
        console.wait(lambda seen: seen["clusters"] == [self.sb.master.address], 30, "the cluster is listed")
        self.assertEqual(console.seen["errors"], [])

    def test_a_read_only_service_says_so(self):
        console = self.empty(ReadOnly=True)
        console.wait(lambda seen: seen["errors"] == ["NotAllowed"], 20, "the refusal")

    def test_the_theme_is_remembered(self):
        self.baton.start()
        console = self.show()
        console.wait(lambda seen: seen["session"] == LIVE, 30, "the picture")
        before = console.seen["dark"]
        console.tell("press themeButton")
        console.wait(lambda seen: seen["dark"] != before, 10, "the other colours")
        console.close()
        console = self.show()
        console.wait(lambda seen: seen["session"] == LIVE and seen["dark"] != before, 30, "the chosen colours")
