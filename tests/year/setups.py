# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What stays the same in all rounds of a cluster."""

from typing import NamedTuple

# What some events need. A cluster gets only what its events need, and all but a compiler need root.
HOSTS, DISKS, FIREWALL, CLOCKS = "network namespaces", "loop devices", "iptables", "cc"


class Setup(NamedTuple):
    flavor: str = "mariadb"
    servers: int = 4
    batons: int = 1  # more than one form a raft group
    semi_sync: bool = False
    policy: str = ""  # the value of Durability
    across: bool = False  # DurabilityAcrossDataCenters; n1 and n2 are in the east, and the others in the west
    rejoins: bool = True  # RejoinOldMaster
    over_http: bool = True  # whether commands go to the service, or work on the backend
    operator: bool = False  # whether a person brings servers back, and follows Baton's advice
    prepared: bool = False  # whether `baton init` and `baton prepare` make all settings, of Baton and of the servers
    timeouts: str = "tuned"
    options: tuple[str, ...] = ()  # more of every server's
    sites: tuple[str, ...] = ()  # the host of each Baton node; by default it has one of its own
    needs: frozenset[str] = frozenset()

    def __str__(self) -> str:
        parts = [f"{self.servers} × {self.flavor}", self.policy or ("semi-sync" if self.semi_sync else "asynchronous"),
                 "across data centres" if self.across else "", "raft" if self.batons > 1 else "one node",
                 "" if self.rejoins else "no RejoinOldMaster", "" if self.over_http else "commands on the backend"]
        return ", ".join(filter(None, parts))
