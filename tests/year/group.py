# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A fleet that three Batons watch, joined by raft, and people who set tags through each of them."""

import concurrent.futures
import contextlib
import itertools
import shutil
import threading
from collections.abc import Iterator
from typing import Any, NamedTuple

from harness import ApiError, Baton, RaftGroup, smalldisk
from harness.raftgroup import name_of
from harness.relays import Relays
from harness.wrongclock import mistime

from .fleet import ALIAS, PASSING, Fleet
from .steps import CLOCKS, DISKS, RELAYS

PAUSE = 0.2  # seconds between two decisions through one node
DISK = 64  # megabytes
TAG = "decision-"


class Decision(NamedTuple):
    """A tag that was answered with success, and the node that was asked."""

    tag: str
    through: Baton


class RaftFleet(Fleet):
    """`baton` is the node that led when it was last looked for."""

    passing = (*PASSING, "Nothing was changed: ", "none of the endpoints is or reaches the leader")

    def __init__(self, *arguments: Any) -> None:
        super().__init__(*arguments)
        self.hung: set[Baton] = set()
        self.mistimed: set[Baton] = set()
        self.relays = Relays()
        self.decided: list[Decision] = []
        self._numbers = itertools.count(1)

    def _new_batons(self, binary: str) -> list[Baton]:
        self.group = RaftGroup(self.sb, binary, self._settings())
        return self.group.nodes

    def _fit(self) -> None:
        """Before the nodes start. What cannot be had is noted in `lacking`."""
        if RELAYS in self.given.fittings:
            self.fitted.callback(self.relays.close)
            self.relays.namespace = self.sb.network.namespace("ctl") if self.sb.network else None
            for node in self.batons:
                node.settings |= self.relays.before(node.settings)
            self.group.name_all()
        if CLOCKS in self.given.fittings and not shutil.which("cc"):
            self.lacking[CLOCKS] = "a wrong clock needs a C compiler, cc"
        elif CLOCKS in self.given.fittings:
            for node in self.batons:
                mistime(node, 0)
        try:
            for node in self.batons if DISKS in self.given.fittings else ():
                smalldisk.keep_on(self.fitted.enter_context(smalldisk.mounted(node.folder / "disk", DISK)), node)
        except smalldisk.CannotMount as error:
            self.lacking[DISKS] = str(error)

    def _start_watching(self) -> None:
        """Asks again where an election comes in between."""
        self._fit()
        self.baton, first = self.group.start(), self.sb.master.address

        def told(path: str) -> bool:
            with contextlib.suppress(ApiError):
                self.active().client.call(path, timeout=20)
                return True
            return False
        self.group.wait(lambda: told(f"discover/{first.replace(':', '/')}"), 60, "the master is not discovered")
        self.baton.wait_discovered("n1", self.given.servers, 60)
        self.group.await_probing(self.given.servers)
        self.group.wait(lambda: told(f"set-cluster-alias/{first}?alias={ALIAS}"), 60, "the cluster gets no alias")

    def leaders(self) -> list[Baton]:
        """Those that say that they lead."""
        return [node for node in self.batons if self._leads(node)]

    def _leads(self, node: Baton) -> bool:
        with contextlib.suppress(ApiError):
            return node not in self.hung and node.client.raw("leader-check", timeout=2)[0] == 200
        return False

    def active(self) -> Baton:
        if not self._leads(self.baton):
            self.baton = next(iter(self.leaders()), self.baton)
        return self.baton

    def leader(self) -> Baton:
        """Waits until all nodes are well and know the same leader: only then may one of them go."""
        self.baton = self.group.whole(60)
        return self.baton

    def restart_batons(self, **settings: Any) -> None:
        for node in self.batons:
            self.leader()
            node.stop(60)
            node.start(60, **settings)

    def called(self, node: Baton) -> str:
        return f"b{self.batons.index(node) + 1}"

    def named(self, text: str) -> str:
        for node in self.batons:
            text = text.replace(name_of(node), self.called(node))
        return super().named(text)

    def logs(self) -> str:
        said = []
        for node in self.batons:
            lines = [line for line in node.log_text().splitlines() if TAG not in line]
            said += [f"The end of the log of {self.called(node)}:", *lines[-40:]]
        return "\n".join(said)

    @contextlib.contextmanager
    def acting(self) -> Iterator[None]:
        """Decisions are made only while acts go on: stores that change all the time cannot be compared."""
        ended = threading.Event()
        with concurrent.futures.ThreadPoolExecutor(len(self.batons)) as people:
            deciding = [people.submit(self._keep_deciding, node, ended) for node in self.batons]
            try:
                yield
            finally:
                ended.set()
        for one in deciding:
            one.result()

    def _keep_deciding(self, node: Baton, ended: threading.Event) -> None:
        while not ended.is_set():
            self.decide(node)
            ended.wait(PAUSE)

    def decide(self, node: Baton) -> bool:
        """Sets a new tag through that node; whether that was acknowledged."""
        tag = f"{TAG}{next(self._numbers)}"
        with contextlib.suppress(ApiError):
            node.client.call(f"tag/{self.sb.nodes[0].address.replace(':', '/')}/{tag}/made")
            self.decided.append(Decision(tag, node))
            return True
        return False
