# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What the checker's model and the manual's list of assumptions say of a server. No Baton runs here."""

import concurrent.futures
import contextlib
import itertools

import pymysql
from sandbox import process

from .. import servers
from ..stage import Scenario
from .policies import FOREVER, semi_sync_of

WAITING = "SELECT ID FROM information_schema.PROCESSLIST WHERE STATE LIKE 'Waiting for semi-sync%'"


class SemiSyncFacts(Scenario):
    nodes, semi_sync, timeouts, begins = 2, True, "tuned", False
    options = ("--relay-log-recovery=1", "--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")
    flavors = ("mariadb", "mysql84")
    ends_otherwise = "no Baton runs"

    def setUp(self) -> None:
        super().setUp()
        self.master, self.replica = self.sb.nodes
        self.is_mariadb = self.kind.family == "mariadb"
        self.source_word, self.replica_word = ("master", "slave") if self.is_mariadb else ("source", "replica")
        self.master.sql(f"SET GLOBAL rpl_semi_sync_{self.source_word}_timeout = {FOREVER}")
        self.ids = itertools.count(1)
        self.pool = concurrent.futures.ThreadPoolExecutor()
        self.addCleanup(self.pool.shutdown, wait=False)

    def until(self, condition, what):
        return process.wait_until(condition, 30, what)

    def commit(self) -> bool:
        """Whether the client is told that it has succeeded."""
        with contextlib.suppress(pymysql.MySQLError), servers.root_session(self.master) as session:
            session(f"INSERT INTO test_baton.acknowledged VALUES ({next(self.ids)}, 0)")
            return True
        return False

    def waiting_commit(self) -> concurrent.futures.Future:
        commit = self.pool.submit(self.commit)
        self.session = self.until(lambda: self.master.sql(WAITING), "a commit waits")[0]["ID"]
        return commit

    def thread(self, verb: str, name: str = "IO_THREAD") -> None:
        self.replica.sql(f"{verb} {self.kind.replica_word} {name}")

    def still_waits(self, commit: concurrent.futures.Future) -> bool:
        return bool(concurrent.futures.wait([commit], timeout=2).not_done)

    def test_a_commit_waits_until_a_replica_connects_or_semi_sync_is_switched_off(self):
        self.thread("STOP")
        commit = self.waiting_commit()
        self.assertEqual(servers.rows_of(self.master), set())
        self.thread("START")
        self.assertTrue(commit.result(30))
        self.thread("STOP")
        commit = self.waiting_commit()
        self.master.sql(self.kind.semi_sync_switch(False))
        self.assertTrue(commit.result(30))
        self.assertEqual(semi_sync_of(self.master)["master_timeout"], FOREVER)

    def test_the_replica_side_changes_only_when_the_io_thread_starts(self):
        self.replica.sql(f"SET GLOBAL rpl_semi_sync_{self.replica_word}_enabled = 0")
        self.assertTrue(self.pool.submit(self.commit).result(30))
        self.thread("STOP")
        self.thread("START")
        commit = self.waiting_commit()
        self.until(lambda: len(servers.rows_of(self.replica)) == 2, "the replica has the row")
        self.assertTrue(self.still_waits(commit))

    def test_a_replica_that_hangs_is_a_client_until_its_dump_thread_is_killed(self):
        self.sb.fault("n2", "hang")
        commit = self.waiting_commit()
        self.assertEqual([semi_sync_of(self.master)[name] for name in ("master_clients", "master_status")], ["1", "ON"])
        self.master.sql("KILL " + str(self.master.value("SELECT ID FROM information_schema.PROCESSLIST WHERE COMMAND LIKE 'Binlog Dump%'")))
        self.until(lambda: semi_sync_of(self.master)["master_clients"] == "0", "the master has no client")
        self.assertTrue(self.still_waits(commit))
        self.sb.fault("n2", "resume")
        self.assertTrue(self.pool.submit(self.commit).result(30))

    def test_a_restart_discards_the_relay_log_and_starts_a_stopped_io_thread(self):
        self.thread("STOP", "SQL_THREAD")
        self.assertTrue(self.commit())
        self.thread("STOP")
        for name, fault in (("n1", "kill9"), ("n2", "kill9"), ("n2", "start")):
            self.sb.fault(name, fault)
        self.until(lambda: (status := self.replica.replica_status()).io == "Connecting" and status.sql == "Yes", "both threads run")
        self.assertEqual(servers.rows_of(self.replica), set())

    def test_a_crash_keeps_a_commit_that_waited_and_ends_its_session_with_an_error(self):
        self.thread("STOP")
        commit = self.waiting_commit()
        self.sb.fault("n1", "kill9")
        self.assertFalse(commit.result(30))
        self.sb.fault("n1", "start")
        self.assertEqual(servers.rows_of(self.master), {1})

    def test_a_killed_session_gets_an_error(self):
        self.thread("STOP")
        commit = self.waiting_commit()
        self.master.sql(f"KILL {self.session}")
        self.assertFalse(commit.result(30))

    def test_kill_query_completes_a_commit_only_on_mariadb(self):
        self.thread("STOP")
        commit = self.waiting_commit()
        self.master.sql(f"KILL QUERY {self.session}")
        self.assertTrue(commit.result(30) if self.is_mariadb else self.still_waits(commit))

    def test_a_clean_shutdown_ends_a_waiting_commit_with_an_error_on_mariadb(self):
        self.thread("STOP")
        commit = self.waiting_commit()
        self.sb.fault("n1", "stop")
        has_succeeded = commit.result(30)
        self.assertFalse(has_succeeded and self.is_mariadb)  # on MySQL, the response races with the end of the connection
        self.assertEqual(servers.rows_of(self.replica), set())

    def test_a_user_lock_is_free_only_when_its_killed_session_has_ended(self):
        with servers.root_session(self.master) as holder:
            (taken,) = holder("SELECT GET_LOCK('baton-change', 0) AS is_taken, CONNECTION_ID() AS id")
            self.assertEqual(self.master.value("SELECT GET_LOCK('baton-change', 0)"), 0)
            self.master.sql(f"KILL {taken['id']}")
            self.assertEqual(self.master.value("SELECT GET_LOCK('baton-change', 30)"), 1)
            self.assertRaises(pymysql.MySQLError, holder, self.kind.semi_sync_switch(False))
        self.assertTrue(servers.waits_for_replicas(self.master))
