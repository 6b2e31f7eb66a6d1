# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Baton does to stores only once a minute. Runs only when named: `python3 -m system --publishing --whole`."""

from harness import ways
from harness.ways import ALIAS

from .finding import LIMIT, Published
from ..stage import OPTIONS


class FindingAgain(Published):
    nodes = 2

    def make_ways(self) -> list:
        return ways.stores(self.sb.folder, OPTIONS.missing)

    def test_a_detected_alias_is_waited_for_and_what_others_change_or_delete_is_repaired(self):
        self.begin()
        generation = self.await_entries(self.sb.master)
        self.assertEqual([one["name"] for one in self.masters()["masters"]], [ALIAS], "it was published before its alias was detected")
        for store in self.stores:
            store.put(store.prefix + ALIAS, self.address("n2"))
            store.delete(f"{store.prefix}{ALIAS}/port")
        self.assertEqual(self.await_entries(self.sb.master, seconds=60 + LIMIT), generation)
