# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Many servers die at once: all of them are found dead, and the others are still asked as often as before. All the while some
more swallow every packet.

Every address of 127.0.0.0/8 reaches a server that listens on 0.0.0.0, and each address is a server of its own to Baton.
"""

from harness import BlackHole

from ..stage import Scenario

DYING, LIVING, BLACK = 50, 150, 20


class Crowding(Scenario):
    nodes = 2
    bind = "0.0.0.0"
    options = (f"--max-connections={3 * (DYING + LIVING)}",)
    begins = False

    def configured(self) -> dict:
        master, replica = (node.port for node in self.sb.nodes)
        self.dying = {f"127.30.0.{number}:{replica}" for number in range(1, DYING + 1)}
        self.living = {f"127.31.0.{number}:{master}" for number in range(1, LIVING + 1)}
        hole = BlackHole()
        self.addCleanup(hole.close)
        black = {f"127.32.0.{number}:{hole.port}" for number in range(1, BLACK + 1)}
        return {"DiscoverySeeds": sorted(self.dying | self.living | black), "EveryAddressIsAServer": True, "HostnameResolveMethod": "none",
                "InstancePollSeconds": 1, "RecoverMasterClusterFilters": [], "RecoverIntermediateMasterClusterFilters": []}

    def seen(self) -> dict[str, str]:
        """When each server that answers was seen last, as the API says it."""
        return {f"{one['Key']['Hostname']}:{one['Key']['Port']}": one["LastSeenTimestamp"]
                for one in self.baton.get("all-instances") if one["IsLastCheckValid"]}

    def seen_living(self) -> dict[str, str] | None:
        """The result of seen() once all living servers are in it."""
        now = self.seen()
        return now if self.living <= now.keys() else None

    def all_seen_since(self, before: dict[str, str]) -> bool:
        now = self.seen()
        return all(now.get(one, "") > before[one] for one in self.living)

    def test_fifty_servers_that_die_at_once_are_found_while_the_others_are_watched(self):
        self.baton.start()
        self.wait(lambda: self.dying | self.living <= self.seen().keys(), 30, "everybody is known")
        self.sb.fault("n2", "kill9")
        self.wait(lambda: not self.dying & self.seen().keys(), 20, "all that died are found")
        before = self.wait(self.seen_living, 10, "the others answer")
        for _ in range(2):
            self.wait(lambda told=before: self.all_seen_since(told), 10, "the others are asked again and again")
            before = self.wait(self.seen_living, 10, "the others answer")
        self.sb.fault("n2", "start")
        self.wait(lambda: self.dying | self.living <= self.seen().keys(), 30, "everybody is well again")
