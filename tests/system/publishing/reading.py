# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The readers of a cluster reach real stores, a real HAProxy by socket and by agent check, ProxySQL and the HTTP check."""

import contextlib

import pymysql
from harness import ways
from harness.finder import connect
from harness.program import AWAY
from harness.proxies import HaProxyReading
from harness.proxysql import LOAD, READERS
from harness.proxysqlstandin import any_proxysql
from harness.ways import ALIAS
from sandbox.topology import WRITER

from ..stage import OPTIONS
from .finding import LIMIT, Published, is_ended


def has_failed(session) -> bool:
    with contextlib.suppress(pymysql.err.OperationalError):
        return not session.execute("SELECT 1")
    return True


class Reading(Published):
    nodes, needs = 3, ("haproxy",)

    def make_ways(self) -> list:
        self.haproxy = HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes], checks=True)
        self.proxysql = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [*ways.stores(self.sb.folder, OPTIONS.missing), self.haproxy, self.proxysql]

    def readers_everywhere(self) -> list[set[str]]:
        checked = {node.address for node in self.sb.nodes
                   if self.baton.client.raw(f"v2/reader-check/{ALIAS}/{node.host}/{node.port}")[0] == 200}
        listed = {f"{one['host']}:{one['port']}" for entry in self.masters()["masters"] for one in entry.get("readers", [])}
        stored = [set((store.get(f"{store.prefix}{ALIAS}/readers") or "").split(",")) for store in self.stores]
        return [checked, listed, *stored, self.haproxy.readers(), self.haproxy.readers("asking"),
                set(self.proxysql.rows("runtime_mysql_servers", READERS))]

    def await_readers(self, *names: str) -> None:
        def agree() -> bool:
            with contextlib.suppress(*AWAY):
                return all(found == set(map(self.address, names)) for found in self.readers_everywhere())
            return False
        self.wait(agree, LIMIT, f"the readers are not {names} everywhere")

    def test_readers_follow_tags_faults_a_restart_and_a_failover(self):
        self.begin_published(ProxySQLReaderHostgroups={ALIAS: str(READERS)})
        self.await_readers("n2", "n3")
        self.command("tag", "-i", self.address("n2"), "-tag", "baton-drained")
        self.await_readers("n3")
        pooled, pinned = connect(self.haproxy.read_address, LIMIT), self.proxysql.session(READERS)
        pinned.execute("SET @pinned = 1")
        self.haproxy.reload()
        self.sb.node("n3").sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.await_readers("n1")
        self.wait(lambda: is_ended(pooled), LIMIT, "a pooled connection goes on reading from a stopped replica")
        self.wait(lambda: has_failed(pinned), LIMIT, "a pinned session goes on reading from a stopped replica")

        self.baton.stop()
        self.haproxy.reload()
        self.assertEqual([self.haproxy.readers(), self.haproxy.readers("asking")], [{self.address("n1")}] * 2)
        self.baton.start()
        self.await_readers("n1")
        self.sb.node("n3").sql(f"START {self.kind.replica_word} SQL_THREAD")
        self.command("untag", "-i", self.address("n2"), "-tag", "baton-drained")
        self.await_readers("n2", "n3")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.await_readers(*{"n2", "n3"} - {self.settled().name})

    def test_a_planned_drain_lets_a_query_end(self):
        self.begin_published(ProxySQLReaderHostgroups={ALIAS: str(READERS)}, RollingRestartDrainSeconds=60)
        self.command("tag", "-i", self.address("n2"), "-tag", "baton-drained")
        self.await_readers("n3")
        with connect(self.haproxy.read_address, LIMIT) as reading, reading.cursor() as cursor:
            self.command("untag", "-i", self.address("n2"), "-tag", "baton-drained")
            self.command("tag", "-i", self.address("n3"), "-tag", "baton-drained")
            self.await_readers("n2")
            cursor.execute("SELECT SLEEP(8), @@port")
            self.assertEqual(cursor.fetchone(), (0, self.sb.node("n3").port))
        self.command("untag", "-i", self.address("n3"), "-tag", "baton-drained")
        self.await_readers("n2", "n3")

    def test_a_reader_whose_name_was_set_through_the_socket_is_put_back(self):
        self.begin_published(ProxySQLReaderHostgroups={ALIAS: str(READERS)})
        self.command("tag", "-i", self.address("n2"), "-tag", "baton-drained")
        self.await_readers("n3")
        self.assertIn("changed", self.haproxy.tell("set server shop_readers/db1 fqdn localhost"))
        self.command("untag", "-i", self.address("n2"), "-tag", "baton-drained")
        self.await_readers("n2", "n3")

    def test_the_master_serves_reads_while_the_proxies_send_none_to_the_readers(self):
        def reads_from(*names: str) -> bool:
            return set(self.proxysql.rows(hostgroup=READERS)) == set(map(self.address, names))
        self.begin_published(ProxySQLReaderHostgroups={ALIAS: str(READERS)}, ReaderMaxLagSeconds=600)
        self.await_readers("n2", "n3")
        self.haproxy.tell("set weight shop_readers/db1 0")
        self.proxysql.sql(f"UPDATE mysql_servers SET weight = 0 WHERE port = {self.sb.node('n2').port}; {LOAD}")
        self.command("tag", "-i", self.address("n3"), "-tag", "baton-drained")
        self.wait(lambda: reads_from("n1", "n2") and self.address("n1") in self.haproxy.readers(), LIMIT, "the master is no reader")
        with connect(self.haproxy.read_address, LIMIT) as connection, contextlib.closing(self.proxysql.session(READERS)) as session:
            self.assertEqual(session.execute("SELECT @@port"), ((self.sb.master.port,),))
            connection.ping(reconnect=False)
        self.command("untag", "-i", self.address("n3"), "-tag", "baton-drained")
        self.await_readers("n2", "n3")
        if self.kind.family != "mariadb":  # ProxySQL 2.7 cannot read the lag of MySQL 8.4
            return
        self.sb.master.sql(f"GRANT REPLICA MONITOR ON *.* TO {WRITER}")
        self.proxysql.set_variable("mysql-monitor_replication_lag_interval", "1000")
        self.proxysql.sql(f"UPDATE mysql_servers SET max_replication_lag = 3 WHERE hostgroup_id = {READERS}; {LOAD}")
        self.command("delay-replication", "-i", self.address("n3"), "-duration", "300s")
        self.sb.master.sql("CREATE DATABASE late")
        self.wait(lambda: reads_from("n1", "n2"), LIMIT, "the master does not stand in for a reader that ProxySQL shuns")
        self.command("delay-replication", "-i", self.address("n3"), "-duration", "0s")

    def test_the_lag_limit_and_the_fallback_are_those_of_the_configuration(self):
        self.begin_published(ProxySQLReaderHostgroups={ALIAS: str(READERS)}, ReaderMaxLagSeconds=2, ReaderFallback="best")
        self.await_readers("n2", "n3")
        self.command("delay-replication", "-i", self.address("n2"), "-duration", "5s")
        self.await_readers("n3")
        self.command("tag", "-i", self.address("n3"), "-tag", "baton-drained")
        self.await_readers("n1")
        self.command("stop-replica", "-i", self.address("n3"))
        self.command("untag", "-i", self.address("n3"), "-tag", "baton-drained")
        self.await_readers("n3")
        self.command("start-replica", "-i", self.address("n3"))
        self.command("delay-replication", "-i", self.address("n2"), "-duration", "0s")
