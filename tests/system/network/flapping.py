# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master that comes and goes."""

import pathlib
import time

from .. import servers
from ..failover.killing import Failover


class Flapping(Failover):
    flavor = "mariadb"
    semi_sync = True
    lasts = 20

    def test_a_flapping_master_never_leads_to_two_that_acknowledge(self):
        stubborn = self.sb.writer(rate=50, nodes=["n1"])
        with self.sb.writer(rate=50) as writer, stubborn:
            for _ in range(6):
                self.sb.fault("n1", "hang")
                time.sleep(0.8)
                self.sb.fault("n1", "resume")
                time.sleep(0.8)
            recoveries = self.wait(lambda: self.ended(), 15, "no recovery is under way")
            taken = [one for one in recoveries if one["IsSuccessful"]]
            self.assertLessEqual(len(taken), 1)
            if not taken:
                self.assertEqual(self.settled().name, "n1")
                return
            moved = writer.await_ack(0, 10, other_than="n1")
            self.wait(lambda: not servers.writeable(self.sb.node("n1")), 20, "the old master is made read-only")
            self.assertEqual([ack for ack in stubborn.acks() if ack.at > moved.at], [], "two servers acknowledged")
            self.assertEqual(writer.lost(self.sb.node(moved.node).name), [])
            self.assertEqual(servers.one_master(self.sb.nodes[1:]).address, moved.node)

    def ended(self):
        """All recoveries once each has ended, else None. An additional entry makes the result true even when there are none."""
        found = self.baton.recoveries()
        return [*found, {"IsSuccessful": False}] if all(one["RecoveryEndTimestamp"] for one in found) else None


class FlappingMySql(Flapping):
    flavor = "mysql97"


class Returning(Failover):
    """The master is back before a replica was promoted; all related settings are the defaults."""

    same_everywhere = True
    timeouts = "tuned"

    def configured(self) -> dict:
        self.began, self.goes = (pathlib.Path(self.sb.folder) / name for name in ("hook-began", "hook-goes"))
        return {"PreFailoverProcesses": [f"mkdir {self.began} || exit 0; while [ -d {self.began} -a ! -e {self.goes} ]; do sleep 0.1; done"]}

    def test_a_master_that_returns_amid_a_failover_stays_and_its_next_death_is_recovered(self):
        with self.sb.writer(rate=50) as writer:
            self.sb.fault("n1", "kill9")
            self.wait(self.began.exists, 15, "the failover begins")
            self.sb.fault("n1", "start")
            self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"], 15, "Baton sees that it is back")
            self.goes.touch()
            recovery = self.baton.wait_recovered("n1")
            self.assertFalse(recovery["IsSuccessful"])
            self.assertTrue(any(" responds " in error for error in recovery["AllErrors"]), recovery["AllErrors"])
            self.assertEqual(self.settled().name, "n1")
            killed = self.sb.fault("n1", "kill9")
            self.failed_over(killed, writer, 40)
