# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Whatever befalls a cluster under writes: acknowledged rows are there, no two servers acknowledge at once, and all end
up in one cluster."""

import itertools
import os
import pathlib
import threading
import unittest
from typing import NamedTuple

from sandbox.flavours import USUAL, flavour

from .. import servers
from ..failover.killing import Failover, address_of
from .ordeals import ORDEALS, Ordeal
from ..switchover.switching import Switcher

CONVERGES_IN = 60  # seconds after the last repair
REPLICATION = {True: "semi-sync", False: "asynchronous"}
PAUSE = 0.1  # seconds without an acknowledgement that count as an outage


class Result(NamedTuple):
    outage: str  # milliseconds
    lost: str
    verdict: str


@unittest.skipIf(os.getuid() != 0, "network namespaces need root")
class Chaos(Switcher, Failover):
    """Each cell of the table is a test of its own."""

    nodes, netns = 4, True
    lasts = 20
    ordeal: Ordeal
    results: dict[tuple, Result] = {}  # by scenario, servers, replication: a repeated test counts once
    _lock = threading.Lock()

    def configured(self) -> dict:
        self.failover_begins, self.failover_goes_on = (pathlib.Path(self.sb.folder) / name for name in ("begins", "goes-on"))
        held = f"touch {self.failover_begins}; until [ -e {self.failover_goes_on} ]; do sleep 0.02; done"
        return (super().configured() | {"RejoinOldMaster": True, "RecoverNonWriteableMaster": True}
                | (self.ordeal.safeguards if self.acknowledging else {})
                | ({"PreFailoverProcesses": [held]} if self.ordeal.is_held else {}))

    def endures(self) -> None:
        self.application = self.sb.writer(rate=50, timeout=0.5, home=self.ordeal.home)
        beside = self.sb.writer(rate=50, nodes=["n1"], home="n1")  # it does not know of a successor
        try:
            with self.application, beside:
                self.ordeal.befall(self)
                master = self.wait(self.converged, CONVERGES_IN, "there is not one cluster again")
                self.application.await_ack(self.application.acks()[-1].at, 10, node=master.name)
            verdict = self.judged(master, beside)
        except BaseException:
            self.tell("-", "-", "FAILED")
            raise
        self.tell(f"{self.outage():,.0f}", str(len(self.lost(master, beside))), verdict)

    # ---- what must be true ---------------------------------------------------------------------------
    def converged(self):
        """The only server that takes writes, once every server is below it or accounted for; else None."""
        masters = [node for node in self.sb.nodes if servers.writeable(node)]
        if len(masters) != 1 or servers.source_of(masters[0]):
            return None
        return masters[0] if all(self.place(node, masters[0]) is not None for node in self.sb.nodes) else None

    def place(self, node, master) -> str | None:
        """Empty when the node replicates from the master, perhaps through others; its fate, where a record tells that;
        else None."""
        if node is master:
            return ""
        source = servers.source_of(node)
        if not source:
            own = len(servers.rows_of(node) - servers.rows_of(master))
            told = [line for one in self.baton.recoveries() for line in self.log_lines(one["UID"])]
            named = any(node.address in line and f"it has {own} transaction" in line for line in told)
            return f"{node.name} stays alone with {own} of its own" if own and named else None
        above = self.place(self.sb.node(source), master)
        if above == "":
            return "" if servers.follows(node, master if source == master.address else self.sb.node(source)) else None
        own = len(servers.rows_of(node) - servers.rows_of(master))
        lost = [address_of(key) for one in self.baton.recoveries() for key in one["LostReplicas"]]
        return f"{node.name} stays below it with {own} of its own" if own and above and node.address in lost else None

    def judged(self, master, beside) -> str:
        """Checks the end, and returns the fates of all servers that are not below the master."""
        if self.ordeal.replaced is not None:
            self.assertEqual(master.name != "n1", self.ordeal.replaced, f"{master.name} is the master")
        outside = {node.name: place for node in self.sb.nodes if (place := self.place(node, master))}
        for node in self.sb.nodes:
            if node.name not in outside:
                self.wait(lambda one=node: servers.rows_of(one) == servers.rows_of(master), 20, f"{node.name} has the same rows")
        lost = self.lost(master, beside)
        if self.acknowledging:
            self.assertEqual(lost, set(), "acknowledged rows are lost")
            self.assert_one_at_a_time(beside)
        theirs = [servers.rows_of(self.sb.node(name)) for name in outside]
        self.assertLessEqual(lost, set().union(*theirs), "acknowledged rows are lost, and no record says so")
        return ", ".join([f"{master.name} is the master", *outside.values()])

    def lost(self, master, beside) -> set[int]:
        return set(self.application.lost(master.name)) | set(beside.lost(master.name))

    def assert_one_at_a_time(self, beside) -> None:
        """A server that acknowledged before another one took over never does so again."""
        acks = sorted([*self.application.acks(), *beside.acks()], key=lambda ack: ack.at)
        order = [address for address, _ in itertools.groupby(ack.node for ack in acks)]
        self.assertEqual(len(order), len(set(order)), f"two servers acknowledged: {order}")

    def outage(self) -> float:
        """Milliseconds in which the application could not write."""
        times = [ack.at for ack in self.application.acks()]
        return 1000 * sum(after - before for before, after in itertools.pairwise(times) if after - before > PAUSE)

    def tell(self, outage: str, lost: str, verdict: str) -> None:
        with Chaos._lock:
            self.results[ORDEALS.index(self.ordeal), self.kind.name, REPLICATION[self.acknowledging]] = Result(outage, lost, verdict)


def cells(long: bool) -> list[unittest.TestCase]:
    """A test for each scenario, or one for each scenario, kind of server and of replication."""
    tests = []
    for ordeal in ORDEALS:
        for kind in map(flavour, USUAL):
            for semi_sync in (True, False) if kind.semi_sync else (False,):
                if not long and kind.name + "+" * semi_sync not in ordeal.short:
                    continue
                method = f"test_{ordeal.title} ({kind.name}, {REPLICATION[semi_sync]})".replace(" ", "_")
                made = type("Chaos", (Chaos,), {"ordeal": ordeal, "timeouts": ordeal.timeouts, "flavor": kind.name, "semi_sync": semi_sync,
                                                method: Chaos.endures})
                tests.append(made(method))
    return tests


def table() -> str:
    rows = [("SCENARIO", "SERVERS", "REPLICATION", "OUTAGE ms", "LOST", "VERDICT"),
            *((ORDEALS[index].title, *kind, *result) for (index, *kind), result in sorted(Chaos.results.items()))]
    widths = [max(len(row[column]) for row in rows) for column in range(6)]
    return "\n".join("  ".join(text.ljust(width) for text, width in zip(row, widths)).rstrip() for row in rows)
