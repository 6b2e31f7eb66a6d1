# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A replaced master is back: it follows its successor, or, if it has transactions that no other server has, is copied anew once."""

import concurrent.futures

from harness import ApiError
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from year import rebuilding

from .. import servers
from ..failover.killing import Failover
from ..switchover.switching import Switcher


class Returning(Switcher, Failover):
    semi_sync = None

    def replaced(self):
        """Kills n1 between two writes; returns its successor."""
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 5)
            writer.pause()
            for node in self.sb.nodes[1:]:
                self.sb.caught_up(node.name, "n1")
            began = self.sb.fault("n1", "kill9")
            writer.resume()
            _, successor = self.failed_over(began, writer)
        return successor

    def assert_follows(self, successor) -> None:
        old = self.sb.master
        self.wait(lambda: servers.source_of(old) == successor.address and servers.follows(old, successor), 30, "it follows its successor")
        self.assertFalse(servers.writeable(old))
        self.assertFalse(servers.waits_for_replicas(old))
        self.wait(lambda: servers.rows_of(old) == servers.rows_of(successor), 10, "it has the same rows")
        self.wait(lambda: not self.baton.instance("n1")["IsDowntimed"], 10, "its downtime has ended")


class Alone(Returning):
    """Without an operator, and without a replica of the new master that could show how others replicate from it."""

    nodes = 2
    settings = {"RejoinOldMaster": True,
                "ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}

    def test_it_follows_its_successor_by_itself(self):
        successor = self.replaced()
        self.sb.fault("n1", "start")
        self.assert_follows(successor)
        self.assertEqual(int(self.sb.master.sql(self.kind.show_replica)[0]["Connect_Retry"]), 1, "it tries again soon")
        with self.assertRaises(ApiError) as nothing:
            self.move("undo", "n1")
        self.assertIn("nobody has moved", str(nothing.exception))
        with self.sb.writer(rate=100) as writer:
            self.move("graceful-master-takeover-auto", successor.name, "n1")
            self.assert_master("n1")
            writer.await_ack(0, 5, node="n1")

    def test_an_operators_downtime_delays_the_rejoin_and_not_the_fencing(self):
        successor = self.replaced()
        self.command("begin-downtime", "-i", self.address("n1"), "-owner", "anna", "-reason", "repair", "-duration", "1h")
        self.baton.restart()
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.master), 20, "it is read-only")
        self.holds_for(3, lambda: servers.source_of(self.sb.master) is None, "it was rejoined during the downtime")
        self.command("end-downtime", "-i", self.address("n1"))
        self.assert_follows(successor)


class ByHand(Returning):
    def test_it_follows_its_successor_when_it_is_told_to(self):
        successor = self.replaced()
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.master), 20, "it is read-only")
        plan = self.command("rejoin", "-i", self.address("n1"), "-dry-run")
        self.assertIn(f"Rejoin {self.address('n1')} as a replica of {successor.address}", plan)
        self.assertIsNone(servers.source_of(self.sb.master))
        self.assertEqual(self.command("rejoin", "-i", self.address("n1")).strip(), f"{self.address('n1')}<{successor.address}")
        self.assert_follows(successor)
        with self.assertRaises(ApiError) as again:
            self.move("rejoin", "n1")
        self.assertIn("already", str(again.exception))
        self.move("reset-replica", "n1")
        alone = self.wait_finding("n1", lambda one: one["codes"] == "SeparatedServer", "it stands alone")
        self.assertIn(f"`baton rejoin {self.address('n1')}`", alone["evidence"]["gate"]["remedy"])
        self.wait_printed("SeparatedServer", "replication-analysis")
        self.assertIn(f"`baton rejoin {self.address('n1')}`", self.command("explain", "-i", self.address("n1")))
        self.move("rejoin", "n1")
        self.wait(lambda: not self.baton.finding("n1"), 10, "it is no finding any more")


class Seeded(Returning):
    """The replicas were seeded from a dump, and have logged nothing."""

    flavors = ("mariadb",)
    semi_sync = False

    def configured(self) -> dict:
        self.rebuilt = self.sb.folder / "rebuilt"
        return super().configured() | {"RejoinOldMaster": True, "RebuildOldMasterProcesses": [f"touch {self.rebuilt}"]}

    def test_an_idle_master_rejoins_without_a_rebuild(self):
        first, second = self.sb.master, self.sb.node("n2")
        for node in self.sb.nodes[1:]:
            self.sb.caught_up(node.name, "n1")
            for statement in ("STOP SLAVE", "RESET MASTER", "START SLAVE"):
                node.sql(statement)
            self.wait(lambda node=node: servers.follows(node, first), 10, "it replicates again")
        self.move("graceful-master-takeover-auto", "n1", "n2")
        self.assert_master("n2")
        self.holds_for(3, lambda: not self.baton.instance("n1")["GtidErrant"], "what was dumped counts as errant")
        self.move("register-candidate", "n3", "", "/prefer")
        self.sb.fault("n2", "kill9")
        self.wait(lambda: self.successful("n2"), 20, "n2 is replaced")
        successor = self.sb.node("n3")
        self.assertTrue(servers.writeable(successor))
        self.assertEqual(successor.sql("SELECT @@GLOBAL.gtid_binlog_state AS state")[0]["state"], "")
        self.sb.fault("n2", "start")
        self.assert_master("n3")
        successor.sql("CREATE DATABASE written_later")
        for node in (first, second):
            self.wait(lambda node=node: node.sql("SHOW DATABASES LIKE 'written_later'"), 10, "it gets new writes")
        self.holds_for(3, lambda: not self.baton.instance("n1")["GtidErrant"], "what was dumped counts as errant")
        self.assertFalse(self.rebuilt.exists())


class Diverging(Returning):
    """An application writes to the old master before Baton sees it again."""

    semi_sync = False

    def diverged(self):
        """Brings n1 back with a transaction of its own, while Baton does not run; returns its successor, and the last
        common position."""
        successor = self.replaced()
        self.baton.stop()
        self.sb.fault("n1", "start")
        common = self.sb.master.sql("SELECT @@GLOBAL.gtid_binlog_pos AS place")[0]["place"] if self.kind.family == "mariadb" else ""
        with servers.root_session(self.sb.master) as session:
            for statement in ("SET GLOBAL read_only = 0", "CREATE DATABASE only_here"):
                session(statement)
        return successor, common

    def start_again(self, **settings) -> None:
        self.baton.start(**settings)
        self.wait(lambda: not servers.writeable(self.sb.master), 20, "it is read-only")

    def wait_told(self, why: str) -> None:
        """Waits until the log says that it stays alone, and why."""
        words = "stays read-only and without a master (RejoinOldMaster)"
        self.wait(lambda: any(words in line and why in line for line in self.baton.log_text().splitlines()), 30, f"it is told: {why}")

    def rewinding(self, place: str) -> list[str]:
        """Undoes its own transaction: then it has its successor's data at that position, and empty logs."""
        return ["SET SESSION sql_log_bin = 0", "SET GLOBAL read_only = 0", "DROP DATABASE only_here", "RESET MASTER",
                f"SET GLOBAL gtid_slave_pos = '{place}'", "SET GLOBAL read_only = 1"]

    def has_its_own(self) -> bool:
        return bool(self.sb.master.sql("SHOW DATABASES LIKE 'only_here'"))


class Diverged(Diverging):
    def test_one_that_has_more_stays_alone(self):
        successor, common = self.diverged()
        self.start_again(RejoinOldMaster=True)
        self.wait_told("has transactions that")
        with self.assertRaises(ApiError) as error:
            self.move("rejoin", "n1")
        self.assertIn(f"has transactions that {successor.address} lacks, 1 in all: ", str(error.exception))
        errant = self.baton.instance("n1")["GtidErrant"]
        self.assertIn(f"1 in all: {errant}.", str(error.exception))
        self.assertEqual(self.command("which-gtid-errant", "-i", self.address("n1")).strip(), errant)
        if self.kind.family != "mariadb":
            self.assertTrue(self.move("locate-gtid-errant", "n1")["Details"])
        self.assertIsNone(servers.source_of(self.sb.master))
        if self.kind.family == "mariadb":
            with self.assertRaises(ApiError) as unable:
                self.move("rebuild", "n1")
            self.assertIn("Set RebuildOldMasterProcesses", str(unable.exception))
            with servers.root_session(self.sb.master) as session:
                for statement in self.rewinding(common):
                    session(statement)
        else:
            self.move("gtid-errant-inject-empty", "n1")
        self.move("rejoin", "n1")
        self.assert_follows(successor)


class Cloned(Diverging):
    """By the clone plugin, which is not installed on any server at first."""

    flavors = ("mysql97",)

    def test_one_that_has_more_is_copied_anew_and_follows_its_successor(self):
        successor, _ = self.diverged()
        self.start_again()
        old = self.sb.master
        plan = self.command("rebuild", "-i", old.address, "-dry-run")
        self.assertIn(f"Rebuild {old.address} from ", plan)
        self.assertIn(f"the rebuild deletes 1 transaction that only {old.address} has: ", plan)
        self.assertTrue(self.has_its_own())
        with self.sb.writer(rate=100) as writer, concurrent.futures.ThreadPoolExecutor(1) as people:
            writer.await_ack(0, 10, node=successor.name)
            asked = people.submit(self.move, "rebuild", "n1")
            # In a sandbox, servers are not restarted by themselves.
            self.wait(lambda: asked.done() or old.state == "dead", 60, "it ends with its new data")
            self.assertFalse(asked.done(), asked.done() and asked.exception())
            self.wait(lambda: "start it, and Baton goes on" in self.baton.log_text(), 10, "somebody is told to start it")
            self.sb.fault("n1", "start")
            self.assertEqual("{Hostname}:{Port}".format(**asked.result()["Details"]["MasterKey"]), successor.address)
        self.assert_follows(successor)
        self.assertFalse(self.has_its_own())
        self.assertEqual(self.sb.errant(successor.name), {})


class Hooked(Diverging):
    """By an operator's tool, which rewinds the server here."""

    flavors = ("mariadb",)

    def configured(self) -> dict:
        self.told = self.sb.folder / "told"
        self.tool = self.sb.folder / "tool"
        return super().configured() | {"RebuildOldMasterProcesses": [f"sh {self.tool} {{failedPort}} {{successorPort}}"]}

    def rewinds(self, place: str) -> None:
        statements = "; ".join(self.rewinding(place))
        self.tool.write_text(f'echo "$1 $2 $ORC_OWN_TRANSACTIONS" >> {self.told}\n'
                             f'exec mariadb --no-defaults -u root -S {self.sb.master.socket} -e "{statements}"\n')

    def test_hooks_copy_it_anew_by_themselves(self):
        successor, common = self.diverged()
        own = self.sb.master.sql("SELECT @@GLOBAL.gtid_binlog_pos AS place")[0]["place"]
        self.rewinds(common)
        self.start_again(RejoinOldMaster=True)
        self.assert_follows(successor)
        self.assertFalse(self.has_its_own())
        self.assertEqual(self.told.read_text(), f"{self.sb.master.port} {successor.port} {own}\n")

    def test_a_pause_and_the_global_switch_each_stop_the_hook(self):
        successor, common = self.diverged()
        self.rewinds(common)
        self.command("pause-failover", "-i", successor.address, "-reason", "investigating")
        self.start_again(RejoinOldMaster=True)
        self.wait_printed("Stopped (pause): recovery, fencing on isolation, rejoin, rebuild", "explain", "-i", self.sb.master.address)
        self.holds_for(3, lambda: not self.told.exists(), "the hook has run in a paused cluster")
        self.command("disable-global-recoveries")
        self.command("resume-failover", "-i", successor.address)
        self.holds_for(3, lambda: not self.told.exists(), "the hook has run although recoveries are disabled")
        self.assertFalse(servers.writeable(self.sb.master))
        self.command("enable-global-recoveries")
        self.assert_follows(successor)

    def test_a_hook_that_fails_after_setting_the_gtids_leads_to_no_rejoin(self):
        successor, common = self.diverged()
        self.rewinds(common)
        self.tool.write_text(self.tool.read_text().replace("exec ", "") + "exit 7\n")
        self.start_again(RejoinOldMaster=True)
        self.wait_told("exit code 7")
        self.wait_printed("may lack rows, because its rebuild has not finished", "explain", "-i", self.sb.master.address)
        self.holds_for(5, lambda: servers.source_of(self.sb.master) is None, "it has rejoined")
        self.command("untag", "-i", self.sb.master.address, "-tag", "baton-skipped")
        self.assert_follows(successor)

    def test_a_hook_that_fails_leaves_it_alone_until_somebody_asks_again(self):
        successor, common = self.diverged()
        self.tool.write_text("exit 7\n")
        self.start_again(RejoinOldMaster=True)
        self.wait_told("exit code 7")
        self.assertIsNone(servers.source_of(self.sb.master))
        self.assertFalse(servers.writeable(self.sb.master))
        self.tool.write_text("true\n")
        with self.assertRaises(ApiError) as error:
            self.move("rebuild", "n1")
        self.assertIn(f"has transactions that {successor.address} lacks", str(error.exception))
        self.assertIsNone(servers.source_of(self.sb.master))
        self.rewinds(common)
        self.move("rebuild", "n1")
        self.assert_follows(successor)


class Dumped(Diverging):
    """By a dump, so that the copy's logs begin after everything that its successor had written."""

    flavors = ("mariadb",)

    def configured(self) -> dict:
        return super().configured() | {"RebuildOldMasterProcesses": [f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"]}

    def test_a_copy_hands_back_to_the_master_that_it_was_taken_from(self):
        successor, _ = self.diverged()
        self.start_again(RejoinOldMaster=True)
        self.assert_follows(successor)
        self.move("graceful-master-takeover-auto", successor.name, "n1")
        self.assert_master("n1")
        self.sb.master.sql("DROP TABLE IF EXISTS test_baton.not_there")
        self.move("graceful-master-takeover-auto", "n1", successor.name)
        self.assert_master(successor.name)
