# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The arithmetic of `./dev bench groupreplication`. Needs no servers."""

import unittest

from bench._events import clusters_for
from bench._outcomes import Outcome, longest_gap, table


class Gaps(unittest.TestCase):
    def test_an_outage_begins_with_the_last_write_before_the_event(self) -> None:
        self.assertEqual(longest_gap([0, 20, 21, 25, 26], began=22), 4)

    def test_a_stall_after_the_first_write_counts_whichever_client_wrote(self) -> None:
        self.assertEqual(longest_gap([3, 10, 11, 0, 1], began=1), 7)


class Tables(unittest.TestCase):
    def test_a_row_has_median_range_ratio_and_all_lost_rows(self) -> None:
        rows = table({("kill", "a"): [Outcome(0.2, 0)], ("kill", "b"): [Outcome(9, 2), Outcome(0.005, 0), Outcome(1, 1)]}, "a")
        self.assertEqual(rows[2], ["kill", "b", "3", "1,000", "5.00 - 9,000", "5.00", "3", "0"])

    def test_a_round_without_recovery_is_the_longest(self) -> None:
        never = Outcome.not_recovered()
        rows = table({("kill", "a"): [Outcome(1, 0), Outcome(2, 0), never], ("kill", "b"): [never]}, "a")
        self.assertEqual(rows[1][3:], ["2,000", "1,000 - not recovered", "1.00", "0", "1"])
        self.assertEqual(rows[2][3:], ["not recovered", "not recovered - not recovered", "-", "-", "1"])

    def test_what_was_not_measured_has_no_figure_and_gives_no_ratio(self) -> None:
        rows = table({("commit", "a"): [], ("commit", "b"): [Outcome(0.001)]}, "a")
        self.assertEqual([row[2:] for row in rows[1:]], [["0", "-", "-", "-", "-", "-"], ["1", "1.00", "1.00 - 1.00", "-", "-", "0"]])


class Clusters(unittest.TestCase):
    def test_harmless_events_share_the_servers_of_a_fault_but_not_of_the_power_failure(self) -> None:
        self.assertEqual(clusters_for(["commit", "switchover", "kill", "hang"]), [["commit", "switchover", "kill"], ["hang"]])
        self.assertEqual(clusters_for(["commit", "power", "partition"]), [["power"], ["commit", "partition"]])
        self.assertEqual(clusters_for(["commit", "power"]), [["commit"], ["power"]])
        self.assertEqual(clusters_for(["power"]), [["power"]])
