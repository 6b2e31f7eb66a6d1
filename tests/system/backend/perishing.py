# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""kill -9 of Baton at random moments of migrating, discovering and marking: what was acknowledged is there afterwards."""

import contextlib
import os
import random
import signal
import subprocess
import threading
import time

from harness import ApiError
from sandbox import process

from .keeping import DATABASE, Kept
from ..stage import Scenario


class Acknowledged:
    """What was answered with success: HTTP 200, or exit code 0."""

    def __init__(self) -> None:
        self._lock, self.downtimes, self.tags, self.servers = threading.Lock(), {}, {}, set()

    def add(self, kind: str, host: str, value: str = "") -> None:
        with self._lock:
            if kind == "server":
                self.servers.add(host)
            else:
                {"downtime": self.downtimes, "tag": self.tags}[kind][host] = value


class Perishing(Scenario):
    nodes = 1
    begins = False
    bind = "0.0.0.0"
    settings = {"EveryAddressIsAServer": True}  # each 127.x.y.z is one more to be discovered
    lasts = 30
    migrations = 12  # that are killed
    rounds = 12  # of deciding and discovering

    def setUp(self) -> None:
        super().setUp()
        self.seed = int(os.environ.get("BATON_TEST_SEED", random.randrange(10 ** 6)))
        self.chance, self.acknowledged = random.Random(self.seed), Acknowledged()
        self.numbers = iter(range(1, 10 ** 6))
        self.baton.write_config()

    def evidence(self) -> str:
        return f"again: BATON_TEST_SEED={self.seed}\n{super().evidence()}"

    # ---- the store, on whatever engine ---------------------------------------------------------------
    def kept(self, sql: str) -> list[tuple]:
        return self.store(sql)

    def empty(self) -> None:
        """As if Baton had never been there."""
        for path in self.baton.folder.glob("baton.sqlite*"):
            path.unlink()

    def schema(self) -> list[tuple]:
        return self.kept("SELECT type, name, sql FROM sqlite_master ORDER BY type, name")

    def assert_sound(self) -> None:
        self.assertEqual(self.kept("PRAGMA integrity_check"), [("ok",)])

    # ---- migrating -----------------------------------------------------------------------------------
    def test_a_migration_killed_at_any_moment_is_finished_by_the_next_start(self):
        began = time.monotonic()
        self.command("clusters")
        whole, finished = time.monotonic() - began, self.schema()
        killed = 0
        while killed < self.migrations:
            self.empty()
            for _ in range(self.chance.randrange(1, 3)):  # what finishes it may be killed too
                if self.command_killed_after(self.chance.uniform(0.0, whole), "clusters") < 0:
                    killed += 1
                else:
                    whole *= 0.8  # the machine was busier when it was measured
            two = [subprocess.Popen(self.argv("clusters"), stdout=subprocess.DEVNULL, stderr=subprocess.PIPE)
                   for _ in range(2)]  # both at once
            self.assertEqual([(one.communicate(timeout=60)[1], one.returncode) for one in two], [(b"", 0)] * 2)
            self.assertEqual(self.schema(), finished)
            self.assertEqual([int(row[0]) for row in self.kept("SELECT version FROM baton_schema ORDER BY version")],
                             list(range(1, 1 + len(self.kept("SELECT version FROM baton_schema")))))
        self.assert_sound()

    def argv(self, *arguments: str) -> list[str]:
        return [self.baton.binary, f"--config={self.baton.config}", "-c", *arguments]

    def command_killed_after(self, seconds: float, *arguments: str) -> int:
        """Its exit code; negative when it was killed."""
        running = subprocess.Popen(self.argv(*arguments), stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL)
        try:
            return running.wait(seconds)
        except subprocess.TimeoutExpired:
            running.send_signal(signal.SIGKILL)
            return running.wait()

    # ---- deciding and discovering --------------------------------------------------------------------
    def test_what_was_acknowledged_survives_any_kill(self):
        kinds = (self.acknowledged.downtimes, self.acknowledged.tags, self.acknowledged.servers)
        for number in range(5 * self.rounds):  # a slow machine needs more rounds for as many writes
            if number >= self.rounds and min(map(len, kinds)) > 10:
                break
            self.baton.start()
            self.perish(number)
        self.baton.start()
        self.compare("SELECT hostname, reason FROM database_instance_downtime", self.acknowledged.downtimes)
        self.compare("SELECT hostname, tag_value FROM database_instance_tags", self.acknowledged.tags)
        stored = {row[0] for row in self.kept("SELECT hostname FROM database_instance")}
        self.assertEqual(self.acknowledged.servers - stored, set())
        for count in map(len, kinds):
            self.assertGreater(count, 10)
        self.assert_sound()

    def compare(self, sql: str, acknowledged: dict) -> None:
        stored = dict(self.kept(sql))
        self.assertEqual({host: stored.get(host) for host in acknowledged}, acknowledged)

    def perish(self, number: int) -> None:
        """Several users mark and discover servers at once; Baton is killed meanwhile, at a random moment."""
        over = threading.Event()
        people = [threading.Thread(target=self.repeat, args=(over, what))
                  for what in (self.begin_downtime, self.put_tag, self.discover, self.discover, self.by_command)]
        for one in people:
            one.start()
        time.sleep(self.chance.uniform(0.05, 1.2))  # the random moment, not a wait for something
        self.kill(number)
        over.set()
        process.wait_until(lambda: not any(one.is_alive() for one in people), process.HANG_LIMIT, "a client still waits")

    def kill(self, _number: int) -> None:
        self.baton.kill9()

    def repeat(self, over: threading.Event, what) -> None:
        """Repeats `what` until `over` is set. A request that ends with an error is not acknowledged."""
        while not over.wait(0.005):
            with contextlib.suppress(ApiError):
                what(next(self.numbers))

    def begin_downtime(self, number: int) -> None:
        self.baton.client.call(f"begin-downtime/down{number}/3306/me/r{number}/2h")
        self.acknowledged.add("downtime", f"down{number}", f"r{number}")

    def put_tag(self, number: int) -> None:
        self.baton.client.call(f"tag/tagged{number}/3306?tag=number%3D{number}")
        self.acknowledged.add("tag", f"tagged{number}", str(number))

    def discover(self, number: int) -> None:
        host = f"127.1.{number // 200 % 200}.{number % 200 + 1}"
        self.baton.client.call(f"discover/{host}/{self.sb.master.port}", timeout=20)
        self.acknowledged.add("server", host)
        time.sleep(0.1)  # each is one more to be watched

    def by_command(self, number: int) -> None:
        arguments = ("begin-downtime", "-i", f"told{number}:3306", "--owner", "me", "--reason", f"r{number}",
                     "--duration", "2h")
        if self.command_killed_after(self.chance.uniform(0.01, 0.4), *arguments) == 0:
            self.acknowledged.add("downtime", f"told{number}", f"r{number}")


class PerishingOnServer(Kept, Perishing):
    """The same with the store on a server, which is killed too."""

    migrations = 4
    rounds = 9

    def kept(self, sql: str) -> list[tuple]:
        return Kept.kept(self, sql)

    def empty(self) -> None:
        self.keeper.sql(f"DROP DATABASE IF EXISTS {DATABASE}")

    def schema(self) -> list[tuple]:
        columns = self.keeper.sql("SELECT table_name, column_name, column_type, column_default, ordinal_position FROM "
                                  f"information_schema.columns WHERE table_schema = '{DATABASE}' ORDER BY 1, 5")
        keys = self.keeper.sql("SELECT table_name, index_name, column_name, seq_in_index, non_unique FROM "
                               f"information_schema.statistics WHERE table_schema = '{DATABASE}' ORDER BY 1, 2, 4")
        return [tuple(row.values()) for row in columns + keys]

    def assert_sound(self) -> None:
        """A database server checks its tables by itself."""

    def kill(self, number: int) -> None:
        """Kills Baton, and in two rounds of three the backend's server before or after it."""
        if number % 3 == 1:
            self.keeper.fault("kill9")
        self.baton.kill9()
        if number % 3 == 2:
            self.keeper.fault("kill9")
        if not self.keeper.alive:
            self.keeper.fault("start")
