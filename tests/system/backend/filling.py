# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The disk below the store is full: Baton says so, begins nothing, loses nothing it acknowledged, and goes on by itself."""

import contextlib
import itertools

from harness import ApiError

from .. import servers
from .keeping import Kept
from ..failover.killing import Failover


class Filling(Failover):
    """How a store is filled and emptied is the engine's."""

    nodes = 3

    def setUp(self) -> None:
        self.acknowledged: dict[str, str] = {}
        self.numbers = itertools.count(1)
        super().setUp()

    def rows(self, sql: str) -> list[tuple]:
        raise NotImplementedError

    def put_tag(self) -> str:
        """One decision; what was wrong with it, '' when it was acknowledged. Long, so that it needs space."""
        host, value = f"tagged{next(self.numbers)}", "x" * 100
        try:
            self.baton.client.call(f"tag/{host}/3306?tag=t%3D{value}")
        except ApiError as error:
            return str(error)
        self.acknowledged[host] = value
        return ""

    def refused(self, most: int = 100_000) -> str:
        """Decides until a decision is refused; the words it is refused with."""
        return next(filter(None, (self.put_tag() for _ in range(most))), "")

    def assert_nothing_acknowledged_is_gone(self) -> None:
        stored = dict(self.rows("SELECT hostname, tag_value FROM database_instance_tags"))
        self.assertEqual({host: stored.get(host) for host in self.acknowledged}, self.acknowledged)

    def health(self) -> str:
        """'' when well, else what is wrong."""
        try:
            self.baton.api("health")
            return ""
        except ApiError as error:
            return str(error)


class FullDisk(Filling):
    """SQLite on a file system of its own, of a few megabytes."""

    def configured(self) -> dict:
        self.small = self.small_disk(6)
        return dict(self.settings) | {"SQLite3DataFile": str(self.small / "baton.sqlite")}

    def begin(self, **overrides) -> None:
        self.baton.store = self.small / "baton.sqlite"
        super().begin(**overrides)

    def rows(self, sql: str) -> list[tuple]:
        return self.store(sql)

    def fill(self) -> None:
        with contextlib.suppress(OSError), open(self.small / "ballast", "ab", buffering=0) as ballast:
            for size in (65536, 4096, 1):
                with contextlib.suppress(OSError):
                    while True:
                        ballast.write(b"x" * size)

    def test_a_full_disk_is_named_nothing_begins_and_all_goes_on_when_there_is_space(self):
        self.assertEqual([self.put_tag() for _ in range(20)], [""] * 20)
        self.fill()
        said = self.refused()
        self.assertIn("the disk is full; free some space", said)
        self.wait(lambda: "the disk is full; free some space" in self.health(), 10, "health names it")
        self.assertIn("The backend is unavailable", self.baton.log_text())
        self.assertEqual(len(self.baton.get("all-instances")), self.nodes)
        self.assert_nothing_acknowledged_is_gone()
        with self.sb.writer(rate=50) as writer:
            began = self.sb.fault("n1", "kill9")
            found = self.wait_finding("n1", lambda one: one["evidence"]["gate"]["gate"] == "backend-unavailable", "closed")
            self.assertIn("could not be recorded", found["evidence"]["gate"]["why"])
            self.holds_for(3, lambda: not any(node.alive and servers.writeable(node) for node in self.sb.nodes),
                           "nobody may be promoted")
            (self.small / "ballast").unlink()
            self.failed_over(began, writer, 30)
        self.wait(lambda: not self.health(), 10, "it is well again")
        self.assertEqual(self.put_tag(), "")
        self.assert_nothing_acknowledged_is_gone()
        self.assertEqual(self.rows("PRAGMA integrity_check"), [("ok",)])


class FullTablespace(Kept, Filling):
    """A server whose one table space may not grow any more."""

    nodes = 1
    promised_only = True

    def configured(self) -> dict:
        settings = super().configured()
        self.limit(32)
        return settings

    def limit(self, megabytes: int) -> None:
        self.keeper.fault("kill9")
        self.keeper.argv = [one for one in self.keeper.argv if not one.startswith("--innodb-data-file-path")] + [
            f"--innodb-data-file-path=ibdata1:12M:autoextend:max:{megabytes}M", "--innodb-file-per-table=0"]
        self.keeper.fault("start")

    def rows(self, sql: str) -> list[tuple]:
        return self.kept(sql)

    def fill(self) -> None:
        """Uses rows that fit into their page: MariaDB 10.11 sometimes crashes on a blob that gets no page of its own."""
        self.keeper.sql("CREATE DATABASE ballast; CREATE TABLE ballast.t (x VARBINARY(3000))")
        row = "(REPEAT('x', 3000))"
        for rows in (200, 10, 1):
            with contextlib.suppress(Exception):
                while True:
                    self.keeper.sql(f"INSERT INTO ballast.t VALUES {', '.join([row] * rows)}")

    def test_a_full_table_space_is_named_and_all_goes_on_when_there_is_space(self):
        self.assertEqual([self.put_tag() for _ in range(20)], [""] * 20)
        self.fill()
        said = self.refused()
        self.assertIn("its disk or table space is full; free some space", said)
        self.assertEqual(len(self.baton.get("all-instances")), self.nodes)
        self.assert_nothing_acknowledged_is_gone()
        self.limit(64)
        self.wait(lambda: not self.put_tag(), 10, "decisions are taken again")
        self.wait(lambda: not self.health(), 10, "it is well")
        self.assert_nothing_acknowledged_is_gone()
