# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commits that wait use up the master's connections or threads. That must keep neither a replica nor Baton from ending the wait."""

import contextlib
import subprocess
import threading
from collections.abc import Iterator

import pymysql

from sandbox import process
from sandbox.node import Node
from sandbox.writer import now

from .. import servers
from . import policies

CLIENTS = 300


class Crowded(policies.Managed):
    """Replicas wait a minute between two attempts to connect."""

    nodes, timeouts, starts_with_replica_side = 2, "shipped", False
    flavors = ("mariadb", "mariadb118", "mysql84")

    def prepare(self) -> None:
        self.sb.master.sql("CREATE DATABASE crowd; CREATE TABLE crowd.t (id SERIAL);"
                           "CREATE USER app IDENTIFIED BY 'app'; GRANT INSERT ON crowd.* TO app")

    @contextlib.contextmanager
    def crowd(self, master: Node, administrators: int = 0) -> Iterator[list[float]]:
        """Clients that give up after 5 s, and connect again. Yields the moments of their commits."""
        commits, ended = [], threading.Event()

        def write(login: dict) -> None:
            while not ended.wait(1):
                with contextlib.suppress(pymysql.MySQLError, OSError), pymysql.connect(read_timeout=5, autocommit=True, **login) as session:
                    session.cursor().execute("INSERT INTO crowd.t VALUES ()")
                    commits.append(now())
        application = {"host": master.host, "port": master.port, "user": "app", "password": "app"}
        logins = [application] * CLIENTS + [{"unix_socket": str(master.socket), "user": "root"}] * administrators
        threads = [threading.Thread(target=write, args=(login,), daemon=True) for login in logins]
        for thread in threads:
            thread.start()
        try:
            self.await_commit(commits)
            yield commits
        finally:
            ended.set()
            for thread in threads:
                thread.join()

    def await_commit(self, commits: list[float]) -> None:
        since = now()
        self.wait(lambda: commits and commits[-1] > since, 30, "commits complete")
        print(f"commits completed after {next(one for one in commits if one > since) - since:.1f} s")

    def await_limit_restored(self) -> None:
        self.wait(lambda: "restores max_connections=151" in self.baton.log_text(), 30, "the limit is restored")


class UsedUpConnections(Crowded):
    options = (*Crowded.options, "--max-connections=151")

    def test_the_master_goes_on_alone(self):
        with self.crowd(self.sb.master, administrators=5) as commits:
            self.sb.fault("n2", "kill9")
            self.await_phase("n1", "alone")
            self.await_commit(commits)
            self.await_limit_restored()
        self.assertEqual(int(self.sb.master.value("SELECT @@max_connections")), 151)
        self.sb.fault("n2", "start")
        self.await_set("n1", "n2", seconds=60)

    def test_a_baton_that_starts_meanwhile_probes_through_the_reserved_connection(self):
        master = self.sb.master
        session = self.enterContext(contextlib.ExitStack())
        ordinary = session.enter_context(servers.root_session(master))  # before the clients can use up the connections
        with self.crowd(master) as commits:
            with session:
                self.baton.kill9()
                self.sb.fault("n2", "kill9")
                process.wait_until(lambda: sum(one["User"] == "app" and bool(one["Info"]) for one in ordinary("SHOW PROCESSLIST")) >= 149,
                                   30, "the connections are used up")
                self.baton.start()
                self.await_phase("n1", "alone")
            self.await_commit(commits)
            self.await_limit_restored()
        self.sb.fault("n2", "start")
        self.await_set("n1", "n2", seconds=60)


class UsedUpConnectionsUnderStrict(Crowded):
    options, settings = UsedUpConnections.options, Crowded.settings | {"Durability": "strict"}

    def test_a_replica_that_returns_gets_in(self):
        with self.crowd(self.sb.master, administrators=5) as commits:
            self.sb.fault("n2", "kill9")
            self.wait(lambda: "Do not kill these sessions" in str(self.baton.explain("n1")), 30, "the connections are used up")
            self.assertNotIn("raises max_connections", self.baton.log_text())
            self.sb.fault("n2", "start")
            self.await_commit(commits)
            self.await_limit_restored()
        self.assertEqual(int(self.sb.master.value("SELECT @@max_connections")), 151)
        self.await_set("n1", "n2")


class ThreadPool(Crowded):
    flavors = ("mariadb", "mariadb118")
    options = (*Crowded.options, "--thread-handling=pool-of-threads", "--thread-pool-size=4", "--max-connections=3000")

    def follow_the_doctor(self) -> None:
        remedy = "SET GLOBAL thread_pool_stall_limit=10;"
        argv = [self.baton.binary, f"--config={self.baton.config}", "doctor", "-i", self.sb.master.address]
        self.assertIn(remedy, subprocess.run(argv, capture_output=True, text=True, check=False).stdout)
        for node in self.sb.nodes:
            node.sql(remedy)

    def test_the_master_goes_on_alone(self):
        self.follow_the_doctor()
        with self.crowd(self.sb.master) as commits:
            self.sb.fault("n2", "kill9")
            self.await_commit(commits)
            self.await_phase("n1", "alone")
            self.await_commit(commits)
        self.assertEqual(self.baton.recoveries(), [])
        self.sb.fault("n2", "start")
        self.await_set("n1", "n2", seconds=60)

    def test_the_old_master_acknowledges_the_first_commit_after_a_switchover(self):
        old, new = self.sb.nodes
        with self.crowd(old), self.sb.writer(rate=100) as writer:
            self.baton.api(f"graceful-master-takeover-auto/{old.host}/{old.port}/{new.host}/{new.port}", timeout=60)
            writer.await_ack(now(), 10, node="n2")
        steps = self.store("SELECT kind FROM baton_step WHERE kind IN ('attach', 'set-writeable') ORDER BY seq")
        self.assertEqual(steps, [("attach",), ("set-writeable",)])
        self.assertTrue(servers.waits_for_replicas(new))
        self.assert_has_all(writer, new)
