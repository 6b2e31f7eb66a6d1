# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A delayed replica stays delayed when it cannot follow the new master at once."""

from .. import servers
from . import policies, untidy


class DelayedReplica(policies.Managed):
    first_set = ("n2",)

    def prepare(self) -> None:
        untidy.change(self.sb.node("n3"), f"{self.kind.source_word}_DELAY=3600")

    def assert_is_delayed(self, held_back: set) -> None:
        delayed = self.sb.node("n3")
        self.assertEqual(int(untidy.status(delayed)["SQL_Delay"]), 3600)
        self.assertEqual(servers.rows_of(delayed) & held_back, set())

    def write(self) -> set:
        """Returns the rows that n3 has yet to apply."""
        with self.sb.writer(rate=50) as writer:
            self.wait(lambda: len(writer.acks()) > 10, 20, "rows are written")
        return servers.rows_of(self.sb.master) - servers.rows_of(self.sb.node("n3"))

    def test_it_keeps_its_relay_log_if_the_new_master_has_purged_it(self):
        held_back, successor = self.write(), self.sb.node("n2")
        self.wait(lambda: servers.rows_of(successor) >= held_back, 20, "n2 has applied them")

        def has_purged() -> bool:
            successor.sql("FLUSH LOCAL BINARY LOGS")
            successor.sql(f"PURGE BINARY LOGS TO '{successor.binlog_position()[0]}'")
            return len(successor.sql("SHOW BINARY LOGS")) <= 2
        successor.sql("FLUSH LOCAL BINARY LOGS")
        self.wait(lambda: has_purged() and has_purged(), 20, "n2 purges its binary logs")
        self.ends_otherwise = "n3 cannot follow until it has applied its relay log"
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.assertIn("It keeps its delay and its relay log", "\n".join(self.log_lines(self.baton.recoveries()[0]["UID"])))
        self.assert_is_delayed(held_back)

    def test_a_rejoin_keeps_its_delay(self):
        held_back, delayed = self.write(), self.sb.node("n3")
        self.ends_otherwise = "n3 is an hour behind"
        self.command("detach-replica-master-host", "-i", delayed.address)
        self.command("rejoin", "-i", delayed.address, "-d", self.sb.master.address)
        self.assertEqual(servers.source_of(delayed), self.sb.master.address)
        self.assert_is_delayed(held_back)
