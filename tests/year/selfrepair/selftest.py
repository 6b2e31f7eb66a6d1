# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`python3 -m year.selfrepair.selftest`: how rounds are chosen and what excuses them, without any server."""

import dataclasses
import sys
import unittest

from sandbox import Ack

from .excuses import Record, assumption_for, only_lacks_the_astray
from .injection import Outage, step_in
from .law import Sight
from .rounds import FAILOVER_STEPS, OF_HOSTS, REJOIN_STEPS, SIZES, SWITCHOVER_STEPS, Fault, draw, read, setup_of, spares_the_master, written


class Rounds(unittest.TestCase):
    def test_any_24_seeds_give_every_setup(self) -> None:
        for first in (0, 7, 1001):
            self.assertEqual(len({setup_of(seed) for seed in range(first, first + 24)}), 24)

    def test_a_seed_always_gives_the_same_round(self) -> None:
        self.assertEqual([draw(7, number, 3) for number in range(20)], [draw(7, number, 3) for number in range(20)])
        self.assertNotEqual([draw(7, number, 3) for number in range(20)], [draw(8, number, 3) for number in range(20)])

    def test_every_round_can_be_replayed(self) -> None:
        for faults in (draw(1, number, size) for number in range(500) for size in SIZES):
            self.assertEqual(read(written(faults)), faults)

    def test_every_fault_and_every_step_comes_up(self) -> None:
        faults = [fault for number in range(500) for fault in draw(1, number, 3)]
        self.assertEqual({fault.kind for fault in faults}, {*OF_HOSTS, "drop", "switchover"})
        self.assertEqual({fault.step for fault in faults}, {"", "undo", *FAILOVER_STEPS, *SWITCHOVER_STEPS, *REJOIN_STEPS})

    def test_what_is_no_fault_is_refused(self) -> None:
        for text in ("", "kill", "kill n1 5", "drop master 5", "hang master/replicas 5", "kill target 5", "kill master 5 at"):
            self.assertRaises(ValueError, read, text)

    def test_only_faults_of_replicas_spare_the_master(self) -> None:
        self.assertTrue(spares_the_master(read("drop replicas/master 15; kill replica1 5 at 3")))
        for text in ("drop master/batons 15", "kill replicas 9; hang baton 9", "switchover replica1", "cut master 9"):
            self.assertFalse(spares_the_master(read(text)), text)

    def test_a_rollback_is_told_from_the_step_that_it_undoes(self) -> None:
        log = ("2026-01-01 10:00:00 INFO Recovery 3: Undo apply relay log db3:3306: nothing to undo\n"
               "2026-01-01 10:00:01 INFO Recovery 4: apply relay log db2:3306: everything received is applied (8.4 ms)\n")
        self.assertEqual((step_in(log, "undo")[1], step_in(log, "drain")[1]), ("db3:3306", "db2:3306"))
        self.assertIsNone(step_in(log, "point-to"))


class Exceptions(unittest.TestCase):
    without_n1 = Sight("n2", astray=(("n1", "has no source"),), commits_flow=True)

    def test_an_old_master_excuses_nothing_else(self) -> None:
        self.assertTrue(only_lacks_the_astray(self.without_n1, 3, "strict"))
        for wrong in ({"commits_flow": False}, {"unprotected": "alone"}, {"master": ""}, {"astray": ()}):
            self.assertFalse(only_lacks_the_astray(dataclasses.replace(self.without_n1, **wrong), 3, "strict"), wrong)

    def test_without_any_replica_commits_flow_under_lossless_and_wait_under_strict(self) -> None:
        for flow in (True, False):
            sight = dataclasses.replace(self.without_n1, commits_flow=flow, unprotected="no-replica")
            self.assertEqual([only_lacks_the_astray(sight, 2, policy) for policy in ("lossless", "strict")], [flow, not flow])


def outage(host: str, began: float, ended: float) -> Outage:
    return Outage(Fault("cut", "master"), (host,), began, ended)


class Assumptions(unittest.TestCase):
    """n3 has left the record of n1, which is cut off from 11 to 40 s, and replaced at 20 s."""

    records = [Record(0, "n1", frozenset({"n2", "n3"})), Record(5, "n1", frozenset({"n2"})), Record(20, "n2", frozenset({"n4"}))]
    of_master = outage("n1", 11, 40)

    def test_a_replica_that_returns_and_fails_again_with_the_master(self) -> None:
        lost, outages = Ack(1, 10.5, 10.5, "n1"), [outage("n3", 1, 10), self.of_master, outage("n3", 11, 30)]
        self.assertIn("assumption 6", assumption_for(lost, ["n1"], outages, self.records))
        for index in range(len(outages)):
            self.assertEqual(assumption_for(lost, ["n1"], outages[:index] + outages[index + 1:], self.records), "")

    def test_a_recorded_replica_or_a_master_alone_excuses_nothing(self) -> None:
        lost, outages = Ack(1, 10.5, 10.5, "n1"), [outage("n3", 1, 10), self.of_master, outage("n3", 11, 30)]
        for record in (Record(10.7, "n1", frozenset({"n2", "n3"})), Record(9, "n1", frozenset())):
            self.assertEqual(assumption_for(lost, ["n1"], outages, sorted([*self.records, record])), "")

    def test_a_replica_that_returns_to_the_replaced_master_has_the_row(self) -> None:
        lost, outages = Ack(1, 26, 26, "n1"), [outage("n3", 1, 25), self.of_master]
        self.assertIn("assumption 7", assumption_for(lost, ["n1", "n3"], outages, self.records))
        self.assertEqual(assumption_for(lost, ["n1"], outages, self.records), "")


if __name__ == "__main__":
    unittest.main(argv=sys.argv[:1], verbosity=2)  # a suite also says which Baton: no test here needs one
