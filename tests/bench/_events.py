# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The events of `./dev bench groupreplication`: what is done to a cluster, and how its clients are read afterwards."""

import contextlib
import random
import statistics
from collections.abc import Callable, Iterator

from sandbox import Ack, Node, Sandbox, TooLate, Writer, now, process
from sandbox.disk import Disk

from ._contenders import LIMIT, Contender
from ._outcomes import Outcome, longest_gap

COMMIT = "commit"
SWITCHOVER, KILL, HANG, POWER, PARTITION = "switchover", "kill", "hang", "power", "partition"
SECONDARY_FAULTS = {"secondary-kill": "kill9", "secondary-hang": "hang"}
FAULTS = (KILL, HANG, POWER, PARTITION, *SECONDARY_FAULTS)
EVENTS = (COMMIT, SWITCHOVER, *FAULTS)
RATE = 200
COMMIT_SECONDS = 3
PARTITION_SECONDS = 10
# Writes count as back after that many, so that a stall just after the first one is seen too.
STEADY_ROWS = 5


def clusters_for(events: list[str]) -> list[list[str]]:
    """Each fault needs new servers. The other events come before the first fault that leaves the servers on the plain disk."""
    harmless, clusters = [event for event in events if event not in FAULTS], [[event] for event in events if event in FAULTS]
    shared = next((cluster for cluster in clusters if cluster != [POWER]), None)
    if shared is None:
        return [harmless, *clusters] if harmless else clusters
    shared[:0] = harmless
    return clusters


class Cluster:
    """Three servers under a contender. Each host has a client that writes to its own server, and never gives up."""

    def __init__(self, sandbox: Sandbox, contender: Contender) -> None:
        self._sandbox, self._contender, self._primary = sandbox, contender, sandbox.master
        self._writers: list[Writer] = [sandbox.writer(rate=RATE, retry=1 / RATE, timeout=3600, nodes=[node.name], home=node.name)
                                       for node in sandbox.nodes]

    @contextlib.contextmanager
    def writing(self) -> Iterator[None]:
        with contextlib.ExitStack() as ending:
            for writer in self._writers:
                ending.callback(writer.start(0).stop)
            yield

    def measure(self, event: str) -> Outcome:
        """Raises if the cluster does not come to rest before the event."""
        self._contender.await_rest(self._primary)
        self._await_writes(now() + random.uniform(0.5, 1.5))  # so that no timer of a contender is always met in the same phase
        began = now()
        try:
            if event == COMMIT:
                return self._time_commits(began)
            if event == SWITCHOVER:
                return self._switch_over(began)
            if event in SECONDARY_FAULTS:
                return self._lose_secondary(began, SECONDARY_FAULTS[event])
            return self._lose_primary(began, event)
        except TooLate:
            return Outcome.not_recovered()

    def _time_commits(self, began: float) -> Outcome:
        self._await_ack(lambda ack: ack.at > began + COMMIT_SECONDS)
        return Outcome(statistics.median(ack.at - ack.sent for ack in self._acks() if ack.sent > began))

    def _switch_over(self, began: float) -> Outcome:
        old, self._primary = self._primary, self._sandbox.nodes[1]
        self._contender.switch_over(old, self._primary)
        self._await_writes(now())
        return self._outcome(began, self._acks())

    def _lose_secondary(self, began: float, fault: str) -> Outcome:
        """Writes can also stall when the contender gives the secondary up, so that is waited for."""
        secondary = self._sandbox.nodes[-1]
        secondary.fault(fault)
        process.wait_until(lambda: secondary.address not in self._contender.members(self._primary), LIMIT, "it stays a member", 0.2)
        self._await_writes(now())
        return self._outcome(began, self._acks())

    def _lose_primary(self, began: float, event: str) -> Outcome:
        """What the old primary acknowledges after the fault does not shorten the outage, but it must be on the new one."""
        old = self._primary
        if event == POWER:
            self._cut_power(old)
        else:
            old.fault({KILL: "kill9", HANG: "hang", PARTITION: "isolate"}[event])
        struck = now()
        first = self._await_ack(lambda ack: ack.node != old.address and ack.at > began)
        self._primary = self._sandbox.node(first.node)
        self._await_writes(max(first.at, struck + PARTITION_SECONDS if event == PARTITION else 0))
        return self._outcome(began, [ack for ack in self._acks() if ack.node != old.address or ack.at < struck])

    def _cut_power(self, server: Node) -> None:
        programs = self._contender.programs_beside(server)
        server.fault("hang")
        for program in programs:
            program.suspend()
        server.fault("isolate")
        Disk(server.data).cut_power()
        server.fault("kill9")
        for program in programs:
            program.kill9()
        self._writers[self._sandbox.nodes.index(server)].stop()

    def _outcome(self, began: float, acks: list[Ack]) -> Outcome:
        lost = sum(len(writer.lost(self._primary.name, list(writer.acks()))) for writer in self._writers)
        return Outcome(longest_gap([ack.at for ack in acks], began), lost)

    def _acks(self) -> list[Ack]:
        return [ack for writer in self._writers for ack in writer.acks()]

    def _await_ack(self, is_wanted: Callable[[Ack], bool]) -> Ack:
        first: Ack = process.wait_until(lambda: next(filter(is_wanted, self._acks()), None), LIMIT, "no write is accepted", 0.1)
        return first

    def _await_writes(self, after: float) -> None:
        process.wait_until(lambda: sum(ack.node == self._primary.address and ack.at > after for ack in self._acks()) >= STEADY_ROWS,
                           LIMIT, f"{self._primary.name} accepts no writes", 0.1)
