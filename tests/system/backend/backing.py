# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The backend is a MySQL or MariaDB server, which dies, hangs and comes back."""

import contextlib
import threading
import time

from harness import ApiError

from .. import servers
from .keeping import Kept
from ..failover.killing import Failover
from ..stage import same_everywhere

STALL = 30  # seconds; more than the read timeout


class OnServer(Kept, Failover):
    """Baton's store is a database of another server, of the lane's flavour."""

    nodes = 3

    def unhealthy(self, word: str) -> bool:
        """Whether Baton says that it is not well, and why with that word."""
        try:
            self.baton.api("health")
            return False
        except ApiError as error:
            return word in str(error)

    def healthy(self) -> bool:
        try:
            return self.baton.api("health")["Healthy"]
        except ApiError:
            return False

    def test_text_stays_text_if_init_connect_sets_another_character_set(self):
        """In gbk, the last byte of this character and a backslash after it are one character."""
        self.keeper.sql("SET GLOBAL init_connect = 'SET NAMES gbk'")
        self.baton.restart()
        self.command("tag", "-i", self.sb.master.address, "-tag", "note=中' is here")
        self.assertEqual(self.kept("SELECT tag_value FROM database_instance_tags"), [("中' is here",)])

    def test_a_failover_is_decided_and_recorded_on_the_server(self):
        with self.sb.writer(rate=50) as writer:
            began = self.sb.fault("n1", "kill9")
            recovery, successor = self.failed_over(began, writer)
        stored = self.kept("SELECT is_successful, successor_port, uid FROM topology_recovery")
        self.assertEqual([(int(one[0]), int(one[1]), one[2]) for one in stored],
                         [(1, successor.port, recovery["UID"])])
        # The command line reads and writes the same backend.
        replica = next(node for node in self.sb.nodes if node.name not in ("n1", successor.name))
        self.wait_printed(f"{successor.address}\n", "which-cluster-master", "-i", replica.address)
        self.command("begin-downtime", "-i", replica.address, "--owner", "me", "--reason", "disk", "--duration", "1h")
        self.assertEqual(self.command("which-cluster-master", "-i", replica.address).strip(), successor.address)
        self.wait(lambda: self.baton.instance(replica.name)["IsDowntimed"], 5, "the service reads what was decided")
        # Rows that another program writes into these tables are obeyed as well.
        self.kept("INSERT INTO database_instance_downtime (hostname, port, downtime_active, begin_timestamp, end_timestamp, "
                  f"owner, reason) VALUES ('{successor.host}', {successor.port}, 1, NOW(), NOW() + INTERVAL 1 HOUR, 'dba', 'by hand')")
        self.wait(lambda: self.baton.instance(successor.name)["DowntimeReason"] == "by hand", 3, "a row put in by hand is seen")
        self.kept(f"DELETE FROM database_instance_downtime WHERE port = {successor.port}")
        self.wait(lambda: not self.baton.instance(successor.name)["IsDowntimed"], 3, "one taken out by hand is gone")
        # A crash of Baton forgets nothing.
        self.baton.kill9()
        self.baton.start()
        self.wait(lambda: self.baton.instance(replica.name)["IsDowntimed"], 10, "what was decided is still there")

    @same_everywhere
    def test_while_the_backend_is_away_nothing_begins_and_afterwards_everything_does(self):
        def stored() -> int:
            return int(self.kept("SELECT COUNT(*) FROM database_instance WHERE last_seen > '2000-01-01'")[0][0])
        self.wait(lambda: stored() == self.nodes, 10, "everybody is stored")
        self.keeper.fault("kill9")
        self.wait(lambda: self.unhealthy(str(self.keeper.port)), 8, "health says that the backend is unavailable")
        with self.sb.writer(rate=50) as writer:
            began = self.sb.fault("n1", "kill9")
            self.holds_for(4, self.nobody_is_writeable, "nobody may be promoted")
            self.keeper.fault("start")
            self.failed_over(began, writer, 40)
        self.wait(self.healthy, 10, "the backend is back")

    @same_everywhere
    def test_a_backend_that_hangs_is_told_before_its_read_timeout_and_holds_up_nobody_else(self):
        self.keeper.fault("hang")
        began, acknowledged = time.monotonic(), []
        self.wait(lambda: self.unhealthy("does not respond"), 8, "health says that the backend hangs")
        self.assert_in_time(time.monotonic() - began, 9, "telling that")
        people = [threading.Thread(target=self.decide, args=(number, acknowledged)) for number in range(30)]
        for one in people:
            one.start()
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.wait_closed()
            self.holds_for(began + STALL - time.monotonic(), self.answers_at_once, "an answer from memory waits for nobody")
            self.assertTrue(self.nobody_is_writeable())
            self.keeper.fault("resume")
            self.failed_over(killed, writer, 40)
        for one in people:
            one.join(60)
        self.wait(self.healthy, 15, "the backend is back")
        stored = {row[0] for row in self.kept("SELECT hostname FROM database_instance_downtime")}
        self.assertEqual(set(acknowledged) - stored, set())

    def decide(self, number: int, acknowledged: list) -> None:
        with contextlib.suppress(ApiError):
            self.baton.client.call(f"begin-downtime/down{number}/3306/me/why/1h", timeout=60)
            acknowledged.append(f"down{number}")

    def answers_at_once(self) -> bool:
        began = time.monotonic()
        return len(self.baton.get("all-instances")) == self.nodes and time.monotonic() - began < STALL / 10

    def test_a_read_only_backend_is_named_as_such_and_nothing_begins(self):
        self.keeper.sql("SET GLOBAL read_only = 1")
        self.wait(lambda: self.unhealthy("read-only"), 8, "health says that the backend is read-only")
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.wait_closed()
            self.holds_for(2, self.nobody_is_writeable, "nobody may be promoted")
            self.keeper.sql("SET GLOBAL read_only = 0")
            self.failed_over(killed, writer, 40)
        self.wait(self.healthy, 8, "the backend is writable again")

    def wait_closed(self) -> None:
        self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "backend-unavailable", "the gate is closed")

    def nobody_is_writeable(self) -> bool:
        return not any(node.alive and servers.writeable(node) for node in self.sb.nodes)
