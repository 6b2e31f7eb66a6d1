# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One kind of failure at a time, under writes. Each cell of the table is a test of its own, and the soak test's checks judge it."""

import concurrent.futures
import itertools
import socket
import struct
import unittest
from collections.abc import Callable
from typing import Any, NamedTuple

import pymysql
from harness import wire
from harness.laterequest import LateRequest
from harness.wrongclock import TOLD
from sandbox import now
from sandbox.flavours import USUAL, flavour
from sandbox.writer_process import ACCOUNT
from year import checks, driver
from year.table import parse

from .. import servers
from .driven import Driven

REPLICATION = {True: "semi-sync", False: "asynchronous"}
PAUSE = 0.1  # seconds without an acknowledgement that count as an outage


class Case(NamedTuple):
    title: str
    events: str | Callable[["Chaos"], None]
    short: tuple[str, ...] = ()  # the servers on which the short form has it; with a + they have semi-sync
    replaced: bool | None = True  # whether n1 is not the master any more; None: either may be right
    timeouts: str = "shipped"  # the servers'
    settings: dict[str, Any] = {}  # Baton's, with semi-sync
    hooks: str = "PreFailoverProcesses"  # the ones that wait for a fault `at hook`
    clock_is_wrong: bool = False  # the leader's, from before the events


class Chaos(Driven):
    case: Case
    lasts = 20
    ends_otherwise = "the driver has judged the round"
    results: dict[tuple[str, str, str], tuple[str, str, str]] = {}  # a repeated test counts once

    def configured(self) -> dict:
        return ({"RejoinOldMaster": True, "RecoverNonWriteableMaster": True, "ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY}
                | ({self.case.hooks: [self.cluster.gated_hook]} if "at hook" in self.events else {})
                | (self.case.settings if self.acknowledging else {}))

    def play(self) -> None:
        cluster, case, cell = self.cluster, self.case, (self.case.title, self.kind.name, REPLICATION[self.acknowledging])
        self.results[cell] = ("-", "-", "FAILED")
        driver.begin(cluster)
        with self.lasting:
            if case.clock_is_wrong:
                self.inflict("ahead baton")
                self.wait(lambda: TOLD in self.baton.log_text(), 30, "it reports its clock")
            is_list = isinstance(case.events, str)
            result = driver.play(cluster, parse(case.events)) if is_list else driver.play(cluster, (), lambda: case.events(self))
        self.assert_passed(result)
        self.assertFalse([line for line in result.lines if "moment has not come" in line])
        self.assertIn(case.replaced, (None, cluster.master().name != "n1"), cluster.picture())
        if self.acknowledging:
            self.assert_one_at_a_time()
        if cluster.deposed:
            self.assertNotRegex(cluster.deposed[0].log_text(cluster.deposed[1]), r"set-writeable \S+: accepts|writable again")
        times = [ack.at for ack in cluster.applications[0].acks()]
        outage = sum(after - before for before, after in itertools.pairwise(times) if after - before > PAUSE)
        self.results[cell] = (f"{outage * 1000:,.0f}", str(len(cluster.excused)), cluster.picture())

    def assert_one_at_a_time(self) -> None:
        """Once another server has acknowledged a row, n1 acknowledges none that is sent afterwards; and no third one takes over."""
        acks, first = self.cluster.acks(), self.sb.master.address
        moved = min((ack.at for ack in acks if ack.node != first), default=now())
        self.assertEqual([ack for ack in acks if ack.node == first and ack.sent > moved], [], "two servers acknowledged")
        self.assertLessEqual(len({ack.node for ack in acks}), 2)

    # ---- the cases that wait for something on their way --------------------------------------------
    def await_rows(self, count: int) -> None:
        wanted = len(self.cluster.applications[0].acks()) + count
        self.wait(lambda: len(self.cluster.applications[0].acks()) > wanted, 20, "writes go on")

    def await_new_master(self) -> None:
        self.cluster.applications[0].await_ack(now(), 40, other_than="n1")

    def replicas_cut_off(self) -> None:
        with self.fault("cut n1/replicas"):
            self.wait(lambda: all(node.replica_status().io == "Connecting" for node in self.sb.nodes[1:]), 30, "the replicas notice")

    def relay_logs_lost(self) -> None:
        """A replica with received but unapplied transactions dies with the master."""
        replica = self.sb.node("n2")
        with servers.root_session(replica) as session, self.lasting:
            session("LOCK TABLES test_baton.acknowledged READ")
            self.await_rows(20)
            self.inflict("kill n1")
            with self.fault("kill n2"):
                for path in replica.data.glob("relay*"):
                    path.unlink()
                self.await_new_master()
            self.wait(lambda: servers.source_of(replica) != self.sb.master.address, 40, "n2 gets the new master")

    def best_replica_dies(self) -> None:
        """Only n2 has received the master's last writes."""
        def await_refusal(words: str) -> None:
            self.wait_finding("n1", lambda one: words in one["evidence"]["gate"]["why"], "the loss is refused", 30)
        with self.fault("cut n1/n3+n4"), self.lasting:
            self.await_rows(10)
            self.inflict("kill n1")
            with self.fault("kill n2"):
                await_refusal("MaxLostTransactions") if self.acknowledging else self.await_new_master()
            if self.acknowledging:
                await_refusal("in the restart of")  # only an operator can know that it had applied its relay log before it died
                self.baton.api(f"recover/{self.sb.master.address.replace(':', '/')}")
                self.await_new_master()

    def master_flaps(self) -> None:
        """It hangs whenever Baton has seen it well, and goes on whenever Baton has noticed."""
        for _ in range(4):
            with self.fault("hang n1"):
                self.wait(lambda: self.baton.recoveries() or self.baton.finding("n1"), 30, "Baton notices")
            self.wait(lambda: self.baton.recoveries() or self.baton.instance("n1")["IsLastCheckValid"], 30, "Baton sees it again")

    def death_is_unseen(self) -> None:
        with self.lasting:
            with self.fault("cut baton"):
                self.wait_finding("n1", lambda one: one["evidence"]["verdict"] == "no-witness", "Baton knows that it is cut off", 40)
                self.inflict("kill n1")
                self.assertEqual(self.baton.recoveries(), [])
            self.await_new_master()


CASES = (
    Case("the master is killed", "kill master", ("mariadb",)),
    Case("the master hangs", "hang master"),
    Case("the master is isolated", "cut master"),
    Case("the replicas are cut off from the master", Chaos.replicas_cut_off, ("mariadb+",), replaced=False, timeouts="tuned"),
    Case("the master dies, and a replica loses its relay logs", Chaos.relay_logs_lost, ("mysql97+",), timeouts="tuned"),
    Case("the master dies with its best replica", Chaos.best_replica_dies, ("mariadb+", "mariadb"), timeouts="tuned",
         settings={"MaxLostTransactions": 0}),
    Case("the master comes and goes", Chaos.master_flaps, replaced=None),
    Case("the master hangs every other second", ", ".join(["hang n1 1 at 0.8"] * 6), ("mariadb+", "mysql97+"), replaced=None),
    Case("the candidate dies during the failover", "kill master & kill target at hook", ("mysql97",), timeouts="tuned"),
    Case("the master dies while Baton is cut off from everybody", Chaos.death_is_unseen, ("mariadb",)),
    Case("Baton is killed when it stops IO threads", "kill master & kill baton at stop-receiver"),
    Case("Baton is killed when it lets the candidate apply", "kill master & kill baton at drain"),
    Case("Baton is killed when it promotes", "kill master & kill baton at set-writeable", ("mariadb+",)),
    Case("Baton is killed when it repoints", "kill master & kill baton at point-to"),
)
OF_THE_LEADER = {"is killed": "kill baton@", "hangs": "hang baton@", "is isolated": "cut baton@", "has a wrong clock": "kill baton@",
                 "has a full disk": "fill baton@", "is killed with all": "kill batons 1@ & kill baton@"}
PLANS = {"at rest": "*", "in a failover": "kill master & *", "in a switchover": "switchover replica1 & *",
         "in a rebuild": "detach 2, rebuild 1 & *, rebuild 2"}
SHORT = "the leader of 5 is isolated in a switchover"


def _test(case: Case, **attributes: object) -> unittest.TestCase:
    method = f"test_{case.title} ({attributes['flavor']}, {REPLICATION[attributes['semi_sync']]})".replace(" ", "_")
    events = (case.events if isinstance(case.events, str) else "") + (" & ahead baton" if case.clock_is_wrong else "")
    return type("Chaos", (Chaos,), attributes | {"case": case, "timeouts": case.timeouts, "events": events, method: Chaos.play})(method)


def cells(long: bool) -> list[unittest.TestCase]:
    """Each case on each kind of server and of replication, and each fault of a raft leader in each plan; or the short form."""
    tests = [_test(case, flavor=kind.name, semi_sync=semi_sync) for case in CASES for kind in map(flavour, USUAL)
             for semi_sync in {kind.semi_sync, False} if long or kind.name + "+" * semi_sync in case.short]
    for size, fault, plan in itertools.product((3, 5), OF_THE_LEADER, PLANS):
        case = Case(f"the leader of {size} {fault} {plan}",
                    PLANS[plan].replace("*", OF_THE_LEADER[fault].replace("@", "" if plan == "at rest" else " at hook")),
                    replaced="failover" in plan, timeouts="tuned", clock_is_wrong="clock" in fault,
                    hooks="RebuildOldMasterProcesses" if "rebuild" in plan else "PreFailoverProcesses")
        if long or case.title == SHORT:
            tests.append(_test(case, flavor="mariadb", semi_sync=True, nodes=3, batons=size))
    return tests


def table() -> str:
    rows = [("SCENARIO", "SERVERS", "REPLICATION", "OUTAGE ms", "LOST", "AT THE END"),
            *((*cell, *result) for cell, result in sorted(Chaos.results.items()))]
    widths = [max(len(row[column]) for row in rows) for column in range(6)]
    return "\n".join("  ".join(text.ljust(width) for text, width in zip(row, widths, strict=True)).rstrip() for row in rows)


class PowerFailures(Driven):
    """They are real: servers that sync nothing lose acknowledged rows in one, although a kill takes none from them."""

    nodes, semi_sync, timeouts, events = 2, True, "tuned", "power servers"
    options = ("--sync-binlog=0", "--innodb-flush-log-at-trx-commit=2", "--innodb-flush-log-at-timeout=2700")
    ends_otherwise = "only the rows matter"

    def rows_lost_by(self, fault: str) -> int:
        self.cluster.mark_as_established()
        with self.cluster.writer(rate=200) as writer:
            self.wait(lambda: len(writer.acks()) > 50, 60, "rows are acknowledged")
            with self.fault(fault):
                writer.stop()
        return len(checks.lost_rows(self.cluster))

    def test_rows_are_lost_when_nothing_is_synced(self) -> None:
        self.assertGreater(self.rows_lost_by("power servers"), 0)

    def test_a_kill_loses_none_of_them(self) -> None:
        self.assertEqual(self.rows_lost_by("kill servers"), 0)

    def test_no_row_is_lost_when_each_commit_is_synced(self) -> None:
        for node in self.sb.nodes:
            node.sql("SET GLOBAL sync_binlog = 1, GLOBAL innodb_flush_log_at_trx_commit = 1")
        self.assertEqual(self.rows_lost_by("power servers"), 0)


class LateRequests(Driven):
    nodes, events = 2, "cut baton at late-writable"

    def test_a_request_takes_effect_after_its_sender_has_reset_the_connection(self) -> None:
        master, network, insert = self.sb.master, self.sb.network, "INSERT INTO test_baton.acknowledged VALUES (7, 0)"
        connection = pymysql.connect(defer_connect=True, autocommit=True, read_timeout=1, **ACCOUNT)
        connection.connect(link := wire.connect(master.host, master.port, 30, network.namespace("ctl")))
        link.setsockopt(socket.SOL_SOCKET, socket.SO_LINGER, struct.pack("ii", 1, 0))
        with LateRequest(network, ["ctl"], ["n1"], insert) as request, concurrent.futures.ThreadPoolExecutor(1) as pool:
            sending = pool.submit(connection.query, insert)
            self.assertEqual(self.wait(request.catch, 30, "the request is sent"), ("ctl", "n1"))
            self.assertRaises(pymysql.OperationalError, sending.result)
            self.assertEqual(servers.rows_of(master), set())
        self.wait(lambda: servers.rows_of(master) == {7}, 30, "the request takes effect")
