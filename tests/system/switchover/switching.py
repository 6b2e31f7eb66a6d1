# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A living master hands over to one of its replicas: to which one, what is refused, and what other sessions do meanwhile."""

import concurrent.futures
import contextlib
import pathlib
import threading
import time

import pymysql

from sandbox.flavours.base import IS_READ_ONLY
from harness import ApiError
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER
from sandbox.topology import WRITER, WRITER_PASSWORD

from .. import servers
from ..changes.moving import Mover

AUTO = "graceful-master-takeover-auto"


class Switcher(Mover):
    nodes = 3

    def configured(self) -> dict:
        # MariaDB keeps the replication account in a file, where SQL cannot read it.
        account = {"ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}
        return super().configured() | (account if self.kind.family == "mariadb" else {})

    def refused(self, command: str, server: str, to: str = "") -> str:
        """The reason of the refusal, after which nothing has changed."""
        with self.assertRaises(ApiError) as error:
            self.move(command, server, to)
        self.assertTrue(servers.writeable(self.sb.node("n1")), "the master is left read-only")
        self.assert_tree()
        self.assertEqual(self.sb.node("n1").sql("SELECT ID FROM information_schema.PROCESSLIST WHERE INFO LIKE 'SET GLOBAL%'"), [])
        return str(error.exception)

    def assert_master(self, name: str) -> None:
        self.wait(lambda: servers.one_master(self.sb.nodes) is self.sb.node(name), 20, f"{name} is the master of everybody")


class Switching(Switcher):
    """Under writes, where commits wait for acknowledgements if the servers can."""

    nodes, semi_sync = 4, None

    def test_a_master_hands_over_and_takes_over_again(self):
        with self.sb.writer(rate=200) as writer:
            plan = self.move(AUTO, "n1", "n2", "?plan=1")["Details"]
            self.assert_tree()
            self.assertGreater(plan["outageMicroseconds"], 0)
            done = self.move(AUTO, "n1", "n2", f"?confirm={plan['hash']}")["Details"]
            self.assertEqual(done["SuccessorKey"]["Port"], self.sb.node("n2").port)
            self.assert_master("n2")
            writer.await_ack(0, 5, node="n2")
            record = self.baton.recoveries()[0]
            self.assertEqual((record["UID"], record["IsSuccessful"], record["Acknowledged"]), (done["UID"], True, True))
            self.move(AUTO, "n2", "n3")
            self.assert_master("n3")
            self.move("undo", "n3")
            self.assert_master("n2")
            self.move(AUTO, "n2", "n1")
            self.assert_master("n1")
        self.assertEqual(writer.lost("n1"), [])
        self.assert_complete()

    def test_a_command_prints_the_new_master_and_leaves_the_old_one_to_people(self):
        key, place = self.command("graceful-master-takeover", "-i", self.address("n1"), "-d", self.address("n4")).split()
        self.assertEqual(key, self.address("n4"))
        self.assertRegex(place, r"^.+\.\d+:\d+$")
        old = self.sb.node("n1")
        self.assertEqual((servers.source_of(old), servers.writeable(old)), (self.address("n4"), False))
        self.assertEqual((old.replica_status().io, old.replica_status().sql), ("No", "No"))
        old.sql(f"START {self.kind.replica_word}")
        self.assert_master("n4")


class SwitchingByCoordinates(Switching):
    gtid = False
    flavors = ("mariadb", "mysql56", "mysql57", "mysql8020")


class WithoutAutocommit(Switcher):
    """With autocommit off, reading a system table opens a transaction, in which read_only can be neither set nor taken back."""

    options = ("--autocommit=0",)

    def test_the_sessions_of_baton_leave_no_transaction_open(self):
        with self.sb.writer(rate=50) as writer:
            self.move(AUTO, "n1", "n2")
            self.assert_master("n2")
            killed = self.sb.fault("n2", "kill9")
            writer.await_ack(killed, 15)
        open_here = "SELECT trx_mysql_thread_id FROM information_schema.innodb_trx"
        for name in ("n1", "n3"):
            self.wait(lambda name=name: not self.sb.node(name).sql(open_here), 5, f"no transaction is open on {name}")


class MovingEvents(Switcher):
    nodes = 2
    settings = {"MoveEventsToNewMaster": True}

    def test_events_follow_a_switchover_there_and_back(self):
        self.sb.master.sql("CREATE USER app@'%'; GRANT ALL ON test_baton.* TO app@'%'; "
                           "CREATE DEFINER=app@'%' EVENT test_baton.cleanup ON SCHEDULE EVERY 1 HOUR DO DO 1")
        self.sb.caught_up("n2", "n1")
        self.baton.restart()
        self.wait(lambda: "cleanup" in str(self.store("SELECT store_value FROM kv_store WHERE store_key LIKE 'baton/events/%'")), 20,
                  "the enabled event is noted")
        for old, new in (("n1", "n2"), ("n2", "n1")):
            self.move(AUTO, old, new)
            self.wait(lambda new=new: [node.name for node in self.sb.nodes if node.value(
                "SELECT STATUS FROM information_schema.EVENTS") == "ENABLED"] == [new], 20, f"the event is enabled on {new} alone")


class WaitingForTwo(Switcher):
    """Commits wait without a limit for acknowledgements from both other servers."""

    nodes, semi_sync, flavors = 3, None, ("mysql97",)

    def test_nobody_is_starved_of_acknowledgements_and_the_new_master_waits_for_as_many(self):
        count = "rpl_semi_sync_source_wait_for_replica_count"
        self.sb.master.sql(f"SET GLOBAL {count} = 2")
        for node in self.sb.nodes:
            node.sql("SET GLOBAL rpl_semi_sync_source_timeout = 3600000")
        with self.sb.writer(rate=100, timeout=60) as writer:  # a writer that gives up and writes again would wake waiting commits
            for old, new in (("n1", "n2"), ("n2", "n3"), ("n3", "n1")):
                self.baton.wait_for(lambda old=old: self.baton.instance(old)["SemiSyncMasterWaitForReplicaCount"] == 2, 15, "it is seen")
                self.move(AUTO, old, new)
                self.assert_master(new)
                self.assertEqual(int(self.sb.node(new).value(f"SELECT @@GLOBAL.{count}")), 2)
                self.assertTrue(servers.waits_for_replicas(self.sb.node(new)))
                writer.await_ack(time.monotonic(), 10, node=new)
        self.assertEqual(writer.lost("n1"), [])
        self.assert_complete()


class RestartedMaster(Switcher):
    semi_sync = True

    def test_a_command_restores_semi_sync_before_the_writes_without_a_service(self):
        master = self.sb.master
        role = "source" if master.sql("SHOW VARIABLES LIKE 'rpl_semi_sync_source_enabled'") else "master"
        self.baton.wait_stored()
        self.baton.stop()
        self.waits_for_store = False
        master.fault("stop")
        master.argv += ["--read-only", f"--loose-rpl-semi-sync-{role}-enabled=0", f"--loose-rpl-semi-sync-{role}-timeout=3600000",
                        f"--loose-rpl-semi-sync-{role}-wait-point=AFTER_SYNC"]
        master.fault("start")
        self.assertEqual(master.value(f"SELECT @@rpl_semi_sync_{role}_enabled"), 0)
        self.command("set-writeable", "-i", master.address)
        self.assertTrue(servers.writeable(master))
        self.assertEqual(master.value(f"SELECT @@rpl_semi_sync_{role}_enabled"), 1)
        self.baton.start()


class SuperReadOnlyAlone(Switcher):
    """MySQL accepts writes with super_read_only on, if an init_file has switched read_only off."""

    flavors = ("mysql80", "mysql84", "mysql97")
    begins = False

    def setUp(self) -> None:
        super().setUp()
        master, script = self.sb.master, self.sb.folder / "init.sql"
        script.write_text("SET GLOBAL read_only = OFF;\n", encoding="utf-8")
        master.fault("stop")
        master.argv += ["--super-read-only", f"--init-file={script}"]
        master.fault("start")
        self.assertEqual(master.sql("SELECT @@read_only AS plain, @@super_read_only AS super"), [{"plain": 0, "super": 1}])
        for node in self.sb.nodes[1:]:
            node.sql(f"STOP {self.kind.replica_word}; START {self.kind.replica_word}")
        self.assert_master("n1")
        self.begin()

    def test_the_old_master_becomes_read_only_in_a_switchover(self):
        self.move(AUTO, "n1", "n2")
        self.assertFalse(servers.writeable(self.sb.node("n1")))
        self.assert_master("n2")

    def test_the_old_master_is_fenced_when_it_returns(self):
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.sb.fault("n1", "start")
        self.wait(lambda: not servers.writeable(self.sb.node("n1")), 20, "the old master is read-only")


class Refusing(Switcher):
    options = ("--default-time-zone=-05:00",)  # not the system's time zone, in which InnoDB tells when a transaction began

    def test_what_is_in_the_way_is_named_and_nothing_is_changed(self):
        self.assertIn("GracefulMasterTakeover: target instance not indicated", self.refused("graceful-master-takeover", "n1"))
        self.assertIn("is the master already", self.refused(AUTO, "n1", "n1"))
        self.sb.node("n3").sql(f"STOP {self.kind.replica_word}")
        with self.assertRaises(ApiError) as stopped:
            self.move(AUTO, "n1", "n3")
        self.assertIn("its replication does not run", str(stopped.exception))
        self.sb.node("n3").sql(f"START {self.kind.replica_word}")
        self.move("relocate", "n3", "n2")
        with self.assertRaises(ApiError) as deep:
            self.move(AUTO, "n1", "n3")
        self.assertIn(f"{self.address('n3')} must be directly replicating from the master", str(deep.exception))
        self.move("undo", "n3")
        with servers.root_session(self.sb.master) as session:
            session("BEGIN")
            session("INSERT INTO test_baton.acknowledged VALUES (1, 0)")
            work = "a transaction with 1 changed rows"
            self.wait(lambda: work in str(self.move(AUTO, "n1", "n2", "?plan=1")["Details"]["warnings"]), 10, "the plan names it")
            self.assertIn(work, self.refused(AUTO, "n1", "n2"))
            session("ROLLBACK")
            session("LOCK TABLES test_baton.acknowledged WRITE")
            self.assertRegex(self.refused(AUTO, "n1", "n2"), "session [0-9]+ of root@localhost: (locked tables|idle)")
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")


class InTheWay(Switcher):
    """Work other than transactions that the plan names."""

    def named(self, work: str) -> None:
        self.wait(lambda: work in str(self.move(AUTO, "n1", "n2", "?plan=1")["Details"]["warnings"]), 15, f"the plan names {work}")

    def test_locked_tables_stop_it_before_the_first_hook_and_a_backup_does_not(self):
        if self.kind.name in ("mysql56", "mysql57"):
            self.skipTest("this server shows LOCK TABLES only to SET read_only")
        hooked = self.baton.folder / "hooked"
        self.baton.restart(PreGracefulTakeoverProcesses=[f"touch {hooked}"])
        self.baton.wait_discovered("n1", self.nodes)
        with servers.root_session(self.sb.master) as session:
            session("LOCK TABLES test_baton.acknowledged WRITE")
            self.assertRegex(self.refused(AUTO, "n1", "n2"), "is in use: .*session [0-9]+ of root@localhost")
            self.assertFalse(hooked.exists())
            session("UNLOCK TABLES")
            if self.kind.family == "mariadb":
                session("BACKUP STAGE START")
            self.move(AUTO, "n1", "n2")
        self.assert_master("n2")

    def test_changes_of_tables_and_prepared_transactions_are_named(self):
        with servers.root_session(self.sb.master) as reader, servers.root_session(self.sb.master) as changer, \
                concurrent.futures.ThreadPoolExecutor(1) as people:
            reader("BEGIN")
            reader("SELECT * FROM test_baton.acknowledged")
            changed = people.submit(changer, "/* more */ alter table test_baton.acknowledged add column more int")
            self.named("a DDL statement")
            reader("ROLLBACK")
            changed.result()
            for statement in ("XA START 'b'", "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (1, 0)", "XA END 'b'", "XA PREPARE 'b'"):
                reader(statement)
            # Some servers count it as a transaction of its session until that session ends.
            self.named("transaction")
            reader("XA ROLLBACK 'b'")


class Emergency(Switcher):
    """Hooks that are written for dead masters do their work on a living one."""

    flavors = ("mariadb",)

    def configured(self) -> dict:
        self.folder = self.sb.folder / "hooks"
        self.folder.mkdir()
        hook = f"echo $ORC_COMMAND $ORC_FAILURE_TYPE >> {self.folder}/told; test ! -x {self.folder}/act || {self.folder}/act"
        begins, ends = (f"echo {word} $ORC_COMMAND >> {self.folder}/told" for word in ("before", "after"))
        return super().configured() | {"PreFailoverProcesses": [hook], "PreGracefulTakeoverProcesses": [begins],
                                       "PostGracefulTakeoverProcesses": [ends]}

    def act(self, *lines: str) -> None:
        script = self.folder / "act"
        script.write_text("\n".join(("#!/bin/sh", *lines)))
        script.chmod(0o755)

    def test_neither_two_masters_nor_none_come_of_it(self):
        master = self.sb.master
        client = f"mariadb --no-defaults -u root -S {master.socket} -e"
        with self.sb.writer(rate=100) as writer:
            self.act(f"{client} 'SET GLOBAL read_only = 0'")
            self.assertIn("accepts writes again since PreFailoverProcesses ran", self.refused(AUTO, "n1", "n2"))
            self.act("exit 3")
            self.assertIn("exit code 3", self.refused(AUTO, "n1", "n2"))
            self.act(f"kill -9 {self.sb.node('n2').pid}")
            with self.assertRaises(ApiError) as dead:
                self.move(AUTO, "n1", "n2")
            self.assertIn("Everything else was rolled back", str(dead.exception))
            self.assertTrue(servers.writeable(master), "nobody can write")
            self.sb.fault("n2", "start")
            self.assert_tree()
            self.act(f"kill -9 {master.pid}", "exit 1")
            self.move(AUTO, "n1", "n2")
            self.wait(lambda: servers.writeable(self.sb.node("n2")), 10, "somebody takes writes")
            writer.await_ack(0, 5, node="n2")
            self.act("true")
            self.sb.fault("n1", "start")
            self.wait(lambda: not servers.writeable(master), 20, "the old master, which came back, is read-only")
        self.assertEqual(writer.lost("n2"), [])
        told = (self.folder / "told").read_text().splitlines()
        self.assertEqual(told, [f"before {AUTO}", f"{AUTO} DeadMaster"] * 4 + [f"after {AUTO}"])


class AfterTheFirstHook(Switcher):
    """The hook stands for one that takes the master out of a proxy."""

    def configured(self) -> dict:
        self.began, self.goes = (self.sb.folder / name for name in ("hook-began", "hook-goes"))
        hook = f"touch {self.began}; until [ -e {self.goes} ]; do sleep 0.1; done"
        return super().configured() | {"PreGracefulTakeoverProcesses": [hook]}

    def test_a_transaction_is_an_obstacle_before_it_and_is_ended_after_it(self):
        with servers.root_session(self.sb.master) as session, concurrent.futures.ThreadPoolExecutor(1) as people:
            session("BEGIN")
            session("INSERT INTO test_baton.acknowledged VALUES (1, 0)")
            self.wait(lambda: "changed rows" in str(self.move(AUTO, "n1", "n2", "?plan=1")["Details"]["warnings"]), 10, "the plan names it")
            self.assertIn("Everything was rolled back", self.refused(AUTO, "n1", "n2"))
            self.assertFalse(self.began.exists())
            session("ROLLBACK")
            switchover = people.submit(self.move, AUTO, "n1", "n2")
            self.wait(self.began.exists, 30, "the hook runs")
            master = self.sb.master  # on MySQL 8, Baton may not kill root's sessions without SYSTEM_USER
            application = pymysql.connect(host=master.host, port=master.port, user=WRITER, password=WRITER_PASSWORD)
            self.enterContext(contextlib.closing(application)).cursor().execute("INSERT INTO test_baton.acknowledged VALUES (2, 0)")
            self.wait(lambda: self.sb.master.sql("SELECT 1 FROM information_schema.innodb_trx WHERE trx_started < NOW() - INTERVAL 2 SECOND"),
                      10, "it is a long transaction")
            self.goes.touch()
            self.assertIn("that had begun while the hooks ran", str(switchover.result()))
        self.assert_master("n2")
        self.assertEqual(self.sb.master.sql("SELECT id FROM test_baton.acknowledged"), [])


class Mighty:
    """An application with all rights. It looks for the writeable server once a second, and writes there until it looks again."""

    def __init__(self, nodes, first_id: int) -> None:
        self.acknowledged: list[int] = []
        self._nodes, self._next, self._stop = nodes, first_id, threading.Event()
        self._thread = threading.Thread(target=self._run, daemon=True)

    def __enter__(self) -> "Mighty":
        self._thread.start()
        return self

    def __exit__(self, *_) -> None:
        self._stop.set()
        self._thread.join(10)

    def _run(self) -> None:
        while not self._stop.is_set():
            master, until = next((node for node in self._nodes if servers.writeable(node)), None), time.monotonic() + 1
            while master and time.monotonic() < until and not self._stop.wait(0.01):
                with contextlib.suppress(pymysql.MySQLError, OSError), servers.root_session(master) as session:
                    if int(session(f"SELECT {IS_READ_ONLY} AS closed")[0]["closed"]):
                        break  # handed over since it looked: Baton ended the sessions of that time, and does not know this one
                    while time.monotonic() < until and not self._stop.wait(0.01):
                        self._next += 1
                        session(f"INSERT INTO test_baton.acknowledged VALUES ({self._next}, 0)")
                        self.acknowledged.append(self._next)


class IgnoringReadOnly(Switcher):
    """A scheduled event and an application have all rights, so they write to read-only servers as well."""

    nodes, flavors, options = 2, ("mariadb", "mysql97"), ("--event-scheduler=1",)

    def ticks(self, name: str) -> int:
        return int(self.sb.node(name).value("SELECT COUNT(*) FROM test_baton.ticks"))

    def test_neither_goes_on_beside_a_new_master_and_the_event_does_on_its_own(self):
        for statement in ("CREATE TABLE test_baton.ticks (id INT AUTO_INCREMENT PRIMARY KEY)",
                          "CREATE EVENT test_baton.tick ON SCHEDULE EVERY 1 SECOND DO INSERT INTO test_baton.ticks VALUES ()"):
            self.sb.master.sql(statement)
        self.sb.caught_up("n2", "n1")
        self.wait(lambda: self.ticks("n2") > 1, 10, "the event runs")
        with Mighty(self.sb.nodes, 500000) as application:
            self.wait(lambda: len(application.acknowledged) > 20, 10, "the application writes")
            warnings = " ".join(self.move(AUTO, "n1", "n2", "?plan=1")["Details"]["warnings"])
            self.assertEqual("REVOKE READ_ONLY ADMIN ON *.* FROM 'root'@'" in warnings, self.kind.family == "mariadb", warnings)
            self.move(AUTO, "n1", "n2")
            before, at_n1 = len(application.acknowledged), self.ticks("n1")
            self.wait(lambda: len(application.acknowledged) > before + 100, 20, "it has found the new master")
        self.assert_master("n2")
        self.assertEqual(set(application.acknowledged) - servers.rows_of(self.sb.node("n2")), set(), "they are on the old master alone")
        self.assertEqual(self.ticks("n1"), at_n1, "the event goes on")
        self.move(AUTO, "n2", "n1")
        self.assert_master("n1")
        self.wait(lambda: self.ticks("n2") > at_n1, 10, "the event runs again where it did")
        self.assertEqual(self.sb.master.value("SELECT EVENT_COMMENT FROM information_schema.EVENTS"), "")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: servers.writeable(self.sb.node("n2")), 20, "n2 takes over")
        self.sb.fault("n1", "start")
        self.wait(lambda: "is back" in " ".join(self.log_lines(self.baton.recoveries()[0]["UID"])), 20, "the old master is met")
        at_n1 = self.ticks("n1")
        self.holds_for(2, lambda: self.ticks("n1") == at_n1, "the event goes on there")


class EndingMeanwhile(Switcher):
    """Baton is stopped while hooks keep a switch before its point of no return."""

    nodes, same_everywhere = 3, True

    def configured(self) -> dict:
        self.begun = pathlib.Path(self.sb.folder) / "begun"
        return super().configured() | {"PreFailoverProcesses": [f"touch {self.begun}; sleep 2"]}

    def test_everything_is_as_before_and_whoever_asked_is_told(self):
        with concurrent.futures.ThreadPoolExecutor(1) as people:
            asked = people.submit(self.refused, AUTO, "n1", "n2")
            self.wait(self.begun.exists, 20, "the hook runs")
            self.baton.stop()
            self.assertIn("Baton is being stopped", asked.result(20))


class WritingLate(Switcher):
    """An event with all rights waits for a lock on the old master, and writes there once the new one has taken writes."""

    nodes, flavors, options = 2, ("mariadb",), ("--event-scheduler=1",)

    def test_the_old_master_gets_all_writes_of_the_new_one(self):
        self.sb.master.sql("CREATE TABLE test_baton.ticks (id INT AUTO_INCREMENT PRIMARY KEY)")
        self.sb.master.sql("CREATE EVENT test_baton.tick ON SCHEDULE EVERY 1 SECOND DO INSERT INTO test_baton.ticks VALUES ()")
        with self.sb.writer(rate=100) as writer:
            writer.await_ack(0, 10)
            with servers.root_session(self.sb.master) as locker:
                locker("FLUSH TABLES WITH READ LOCK")
                self.move(AUTO, "n1", "n2")
            self.assert_master("n2")
            writer.await_ack(time.monotonic(), 10, node="n2")
        self.wait(lambda: not writer.lost("n1"), 10, "n1 has all rows that n2 has acknowledged")


class WritingLater(Switcher):
    """A session with all rights is idle during the switch, and writes to the old master when it is over."""

    nodes, flavors = 2, ("mariadb",)

    def configured(self) -> dict:
        self.idle = self.enterContext(servers.root_session(self.sb.master))
        return super().configured()

    def test_it_is_ended_and_what_a_later_one_writes_is_found(self):
        self.wait(lambda: any("REVOKE" in text for one in self.baton.get("v2/readiness") for text in one["warnings"]), 15,
                  "readiness names its account")
        self.move(AUTO, "n1", "n2")
        self.assert_master("n2")
        with self.assertRaises(pymysql.MySQLError):
            self.idle("INSERT INTO test_baton.acknowledged VALUES (700000, 0)")
        with servers.root_session(self.sb.master) as later:
            later("INSERT INTO test_baton.acknowledged VALUES (700001, 0)")
            gtid = later("SELECT @@last_gtid AS gtid")[0]["gtid"]
        found = self.wait_finding("n1", lambda one: one["analysis"]["Analysis"] == "WriteableReplica", "what it wrote is found")
        self.assertIn(gtid, found["analysis"]["Description"])


class Often(Switcher):
    """In strict mode, with recovery of masters that take no writes, and with logs purged on the way."""

    flavors = ("mariadb",)
    options = ("--gtid-strict-mode=1",)
    settings = {"RecoverNonWriteableMaster": True}
    lasts = 40
    ROUNDS = 30

    def test_thirty_times_to_and_fro(self):
        names = ["n1", "n2"]
        with self.sb.writer(rate=100) as writer:
            for number in range(self.ROUNDS):
                old, new = names[number % 2], names[(number + 1) % 2]
                self.move(AUTO, old, new)
                self.assert_master(new)
                if number % 3 == 0:
                    for node in self.sb.nodes:
                        node.sql("FLUSH BINARY LOGS")
                        node.sql("PURGE BINARY LOGS BEFORE NOW()")
        self.assertEqual(writer.lost("n1"), [])
        self.assert_complete()


class MovedByAnother(Switcher):
    """Another process moves replicas, and the service has seen only a part of that when the new master dies."""

    nodes, semi_sync, same_everywhere = 4, None, True
    settings = {"InstancePollSeconds": 60}  # masters are asked more often

    def test_the_next_failover_takes_everybody_along(self):
        with self.sb.writer(rate=50) as writer:
            self.command(AUTO, "-i", self.address("n1"), "-d", self.address("n2"))
            self.wait(lambda: [self.baton.instance(name)["MasterKey"]["Port"] for name in ("n1", "n2")] == [self.sb.node("n2").port, 0], 10,
                      "the service sees the old master below the new one")
            writer.await_ack(0, 10, node="n2")
            self.sb.fault("n2", "kill9")
            self.wait(lambda: servers.one_master(self.sb.nodes), 30, "everybody alive follows one master")
        self.assertEqual(writer.lost(servers.one_master(self.sb.nodes).name), [])


class KilledOnTheWay(Switcher):
    """TstFailoversInMemory does the same on every kind of server, in memory."""

    same_everywhere, lasts = True, 40

    def test_killed_at_each_step_a_switch_is_finished_or_taken_back(self):
        self.baton.wait_stored()
        plan = self.move(AUTO, "n1", "n2", "?plan=1")["Details"]
        count = sum(len(stage["steps"]) for stage in plan["stages"])
        master, replica = "n1", "n2"
        with self.sb.writer(rate=200) as writer:
            for number in range(1, count + 1):
                with self.subTest(step=number):
                    self.end_at(number, self.baton.kill9, AUTO, master, replica)
                    began = time.monotonic()
                    self.baton.start()
                    self.wait(lambda: not self.open_plans(), 30, "the plan of the dead process is ended")
                    one = self.wait(lambda: servers.one_master(self.sb.nodes), 20, "there is one master, and everybody follows it")
                    self.assertIn(one.name, (master, replica))
                    writer.await_ack(began, 10, node=one.name)
                    self.baton.wait_discovered(one.name, self.nodes)
                    if one.name == replica:
                        master, replica = replica, master
        self.assertEqual(writer.lost(master), [])
