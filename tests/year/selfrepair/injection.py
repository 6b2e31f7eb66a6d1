# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out the faults of one round, each at its moment and for its time, and notes what happened when."""

import collections
import concurrent.futures
import contextlib
import dataclasses
import itertools
import re
import signal
import threading
import time
from collections.abc import Iterator

from harness import ApiError, Baton
from sandbox import Node, admin, now

from ..fleet import ALIAS
from .cluster import SETUP_LIMIT, Cluster
from .rounds import Fault, Round

LINGER = 6  # seconds for which a fault still waits for its step when nothing else is going on
POLL = 0.004


@dataclasses.dataclass
class Outage:
    """A fault as it happened. `hosts` are those on both sides."""

    fault: Fault
    hosts: tuple[str, ...]
    began: float
    ended: float = float("inf")


def step_in(text: str, step: str) -> re.Match[str] | None:
    """The first line of a log that reports that step. Its group is the step's server."""
    if step == "rejoin":
        return re.search(r'asks for "rejoin -i (\S+:\d+)\b.*\n', text)
    name = {"undo": "Undo [a-z -]+", "drain": "apply relay log"}.get(step, re.escape(step))
    return re.search(rf"^\S+ \S+ [A-Z]+ (?:Recovery \d+: )?{name} (\S+:\d+): .*\n", text, re.MULTILINE)


class Injection:
    """Faults may overlap: a process runs, and a link carries packets, when the last fault on it has ended."""

    def __init__(self, cluster: Cluster, master: Node) -> None:
        self.cluster, self.network = cluster, cluster.sb.network
        self.outages: list[Outage] = []
        self.lines: list[str] = []
        self.unreached = 0  # faults whose step Baton has not logged
        self._batons = {baton.site: baton for baton in cluster.batons}
        self._leader = cluster.leader() or cluster.batons[0]
        replicas = [node.name for node in cluster.sb.nodes if node is not master]
        self._roles = {"master": [master.name], "replicas": replicas, "servers": [master.name, *replicas], "batons": list(self._batons),
                       "all": self.network.members}
        self._roles |= {f"replica{number + 1}": [replicas[number % len(replicas)]] for number in range(3)}
        self._holds: collections.Counter[tuple[str, ...]] = collections.Counter()
        self._locks = {host: threading.RLock() for host in self.network.members}
        self._sizes = {baton: baton.log.stat().st_size for baton in cluster.batons}
        self._busy: set[int] = set()  # the faults that no longer wait for a step, and have not ended
        self.began = self._last_end = now()

    def run(self, faults: Round) -> float:
        """Returns the moment at which the last fault ended, and all servers responded again."""
        self._busy = {index for index, fault in enumerate(faults) if not fault.step}
        with concurrent.futures.ThreadPoolExecutor(len(faults)) as pool:
            list(pool.map(self._carry_out, itertools.count(), faults))
        return self._last_end

    def note(self, text: str) -> None:
        self.lines.append(f"{time.strftime('%H:%M:%S')} {now() - self.began:5.1f} s  {self.cluster.named(text)}")

    def _carry_out(self, index: int, fault: Fault) -> None:
        found = self._await_step(fault.step) if fault.step else (self._leader, "")
        if found is None:
            self.unreached += 1
            self.note(f"{fault}: the step was not reached")
            return
        self._busy.add(index)
        try:
            time.sleep(fault.delay)
            if fault.kind == "switchover":
                self._switch_over(self._roles[fault.who][0])
            else:
                self._inflict(fault, *found)
        finally:
            self._last_end = now()
            self._busy.discard(index)

    def _await_step(self, step: str) -> tuple[Baton, str] | None:
        """The node that has logged it, and the step's server."""
        sizes = dict(self._sizes)
        while self._busy or now() < self._last_end + LINGER:
            for baton, size in sizes.items():
                if baton.log.stat().st_size > size:
                    text = baton.log_text(size)
                    if found := step_in(text, step):
                        return baton, self.cluster.named(found[1])
                    sizes[baton] += len(text[:text.rfind("\n") + 1].encode())
            time.sleep(POLL)
        return None

    def _switch_over(self, candidate: str) -> None:
        """Its result does not matter here: a fault may interrupt it."""
        self.note(f"switchover to {candidate}")
        try:
            path = f"graceful-master-takeover-auto/{ALIAS}/{self.cluster.sb.node(candidate).address.replace(':', '/')}"
            self._leader.client.call(path, timeout=30)
            self.note("the switchover is done")
        except ApiError as error:
            self.note(f"the switchover: {str(error)[-300:]}")

    def _inflict(self, fault: Fault, baton: Baton, target: str) -> None:
        roles = self._roles | {"baton": [baton.site], "target": [target], "": []}
        hosts, others = roles[fault.who], roles[fault.other]
        what = f"{fault.kind} {','.join(hosts)}{'/' if others else ''}{','.join(others)}"
        with contextlib.ExitStack() as lasting:
            # A step takes less time than a change to the network, so Baton is held still until the fault has begun.
            with self._hung(baton.site) if fault.step and fault.delay < 1 else contextlib.nullcontext():
                self.outages.append(outage := Outage(fault, (*hosts, *others), now()))
                self._begin(lasting, fault.kind, hosts, others)
            self.note(f"{what} begins" + (f", after {fault.step} {target}" if fault.step else ""))
            time.sleep(fault.seconds)
            outage.ended = now()
        for node in self.cluster.sb.nodes:
            if node.name in hosts and fault.kind in ("kill", "power"):
                self._await_start(node)
        self.note(f"{what} has ended")

    def _begin(self, lasting: contextlib.ExitStack, kind: str, hosts: list[str], others: list[str]) -> None:
        if others:
            for senders, receivers in ((hosts, others), (others, hosts))[:2 if kind == "cut" else 1]:
                for sender in senders:
                    lasting.enter_context(self._dropped(sender, [one for one in receivers if one != sender]))
            return
        cuts = contextlib.ExitStack()
        for host in hosts if kind in ("cut", "power") else ():
            cuts.enter_context(self._isolated(host))
        for host in hosts if kind != "cut" else ():
            lasting.enter_context(self._hung(host) if kind == "hang" else self._dead(host))
            if kind == "power":
                self.network.forget_connections(host)
        lasting.enter_context(cuts)  # a host's network is up before its server starts

    def _await_start(self, node: Node) -> None:
        """Unless another fault has taken it over."""
        deadline = now() + SETUP_LIMIT
        while node.state == "running" and not admin.answers(node.socket) and now() < deadline:
            time.sleep(0.1)

    # ---- the states of a host, for as long as a block lasts ----------------------------------------
    def _count(self, change: int, *state: str) -> bool:
        """Whether this makes the state begin or end."""
        self._holds[state] += change
        return self._holds[state] == max(change, 0)

    @contextlib.contextmanager
    def _isolated(self, host: str) -> Iterator[None]:
        with self._locks[host]:
            if self._count(1, "isolated", host):
                self.network.isolate(host)
        yield
        with self._locks[host]:
            if self._count(-1, "isolated", host):
                self.network.heal(host)

    @contextlib.contextmanager
    def _dropped(self, sender: str, receivers: list[str]) -> Iterator[None]:
        with self._locks[sender]:
            self.network.drop(sender, [one for one in receivers if self._count(1, "dropped", sender, one)])
        yield
        with self._locks[sender]:
            self.network.carry(sender, [one for one in receivers if self._count(-1, "dropped", sender, one)])

    @contextlib.contextmanager
    def _hung(self, host: str) -> Iterator[None]:
        with self._locks[host]:
            self._count(1, "hung", host)
            self._signal(host, signal.SIGSTOP)
        yield
        with self._locks[host]:
            if self._count(-1, "hung", host):
                self._signal(host, signal.SIGCONT)

    @contextlib.contextmanager
    def _dead(self, host: str) -> Iterator[None]:
        with self._locks[host]:
            self._count(1, "dead", host)
            self._signal(host, signal.SIGKILL)
        yield
        with self._locks[host]:
            if self._count(-1, "dead", host):
                self._start(host)

    def _signal(self, host: str, number: signal.Signals) -> None:
        if baton := self._batons.get(host):
            {signal.SIGSTOP: baton.suspend, signal.SIGCONT: baton.resume, signal.SIGKILL: baton.kill9}[number]()
        for node in self.cluster.sb.nodes:
            if node.name == host and node.alive:
                node.fault({signal.SIGSTOP: "hang", signal.SIGCONT: "resume", signal.SIGKILL: "kill9"}[number])

    def _start(self, host: str) -> None:
        if baton := self._batons.get(host):
            baton.start(SETUP_LIMIT)
        for node in self.cluster.sb.nodes:
            if node.name == host:
                node.spawn()
