# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Carries out events that begin together: each fault at its moment and for its time, and the operations beside them."""

import concurrent.futures
import contextlib
import sqlite3
import threading
import time
from collections.abc import Callable

from sandbox import Node, now, process

from . import faults, moments
from .cluster import Cluster, Outage
from .events import Event, Events
from .faults import FAULTS, NOTICES
from .view import Impossible, within

COPES_IN = 60  # seconds in which another server or node must have taken over
LINGER = 6  # seconds for which a fault still waits for its moment when nothing else is going on
LATE_BY = 5  # seconds from the end of a fault until the request arrives that was held back for it
POLL = 0.002
INTERRUPTED = threading.Event()  # ends all waiting


def pause(seconds: float) -> None:
    if INTERRUPTED.wait(seconds):
        raise KeyboardInterrupt


def promise_for(cluster: Cluster, master: Node) -> float:
    """Before the master fails: in how many seconds Baton promises another one at worst. Raises Impossible if it would not fail over."""
    cluster.command("ack-all-recoveries", "-reason", "seen")
    promise = within(lambda: (found := cluster.readiness().get(master.name, {})).get("ready") and found, 20)
    if not promise:
        raise Impossible(f"Baton is not ready: {' '.join(one['text'] for one in cluster.readiness().values())}")
    cluster.note(f"baton -c readiness   # {promise['text']}")
    cluster.outside.add(master.name)
    return int(promise["worstOutageMs"]) / 1000


def await_new_master(cluster: Cluster, old: str, began: float, promised: float = COPES_IN) -> None:
    """Beside other events there may be no candidate left. Then only the checks at the round's end count."""
    ack = within(lambda: cluster.first_commit(began, other_than=old), COPES_IN)
    if cluster.alone and not ack:
        cluster.complain("failover", f"no replica took over from {old} within {COPES_IN} s")
    elif cluster.alone and ack.at - began > promised * process.PATIENCE:
        cluster.complain("failover", f"nobody could write for {ack.at - began:.1f} s, and {promised:.1f} s were promised at worst")


class Injection:
    """The roles are those at its start, except that `baton` is the node that has reached a fault's moment."""

    def __init__(self, cluster: Cluster, events: Events, operate: Callable[[Event], None]) -> None:
        self._cluster, self._events, self._operate = cluster, events, operate
        self._busy = {index for index, event in enumerate(events) if not event.moment}  # those that wait for no moment, until they end
        self._last_end = now()
        self._sides: dict[int, list[list[str]]] = {}
        self._watches: dict[int, tuple[contextlib.ExitStack, moments.Watch]] = {}
        self._master, self._promised = "", float(COPES_IN)

    def run(self) -> list[BaseException]:
        """Returns what the events have raised."""
        with contextlib.ExitStack() as stack:
            self._prepare(stack)
            self._last_end = now()
            with concurrent.futures.ThreadPoolExecutor(len(self._events)) as pool:
                running = [pool.submit(self._carry_out, index, event) for index, event in enumerate(self._events)]
        return [error for one in running if (error := one.exception())]

    def _prepare(self, stack: contextlib.ExitStack) -> None:
        cluster, chosen = self._cluster, {index: event for index, event in enumerate(self._events) if event.who}
        self._sides = {index: [faults.resolve(cluster, side) for side in (event.who, event.other)] for index, event in chosen.items()}
        hit = {name for index, event in chosen.items() if event.name != "switchover" for name in self._sides[index][0]}
        for master in cluster.writable()[:1]:
            self._master = master.name
            if cluster.setup.operator and (master.name in hit or "east" in (event.who for event in chosen.values())):
                self._promised = promise_for(cluster, master)
                cluster.outside |= hit - {"ctl", "target", *cluster.batons}
        for index, event in chosen.items():
            if event.moment:
                own = stack.enter_context(contextlib.ExitStack())
                self._watches[index] = own, own.enter_context(moments.watching(cluster, event.moment))

    def _carry_out(self, index: int, event: Event) -> None:
        try:
            if not event.who:
                pause(event.delay)
                self._operate(event)
            elif not event.moment:
                self._inflict(event, *self._sides[index])
            else:
                with self._watches[index][0]:
                    self._inflict_at_moment(index, event)
        finally:
            if index in self._busy:
                self._last_end = now()
                self._busy.discard(index)

    def _inflict_at_moment(self, index: int, event: Event) -> None:
        cluster, is_counted = self._cluster, event.moment.startswith("step-")
        while not (found := self._watches[index][1]()) and (self._busy or now() < self._last_end + (0 if is_counted else LINGER)):
            time.sleep(POLL)
        if not found and is_counted:  # the plan had fewer steps
            found = cluster.name_of(cluster.active()), ""
        if not found or ("target" in event.who + event.other and not found[1]):
            cluster.note(f"{event}: the moment has not come")
            return
        self._busy.add(index)
        baton, target = found
        cluster.note(f"{baton} has reached {event.moment} {target}")
        names, others = ([baton] if role == "baton" else [target if name == "target" else name for name in side]
                         for role, side in zip((event.who, event.other), self._sides[index], strict=True))
        self._inflict(event, names, others, baton if FAULTS[event.name].stills_baton and event.delay < 1 else "")
        if event.moment in moments.REQUESTS:
            pause(LATE_BY)
            cluster.note(f"the late request arrives at {target}")

    def _inflict(self, event: Event, names: list[str], others: list[str], stilled: str = "") -> None:
        cluster = self._cluster
        pause(event.delay)
        with contextlib.ExitStack() as stack:
            with faults.hung(cluster, stilled) if stilled else contextlib.nullcontext():
                outage = stack.enter_context(faults.lasting(cluster, event.name, names, others))
            hits_nodes = bool(cluster.group and set(names) & set(cluster.batons))
            if event.moment == "hook" and (event.number or not hits_nodes):
                moments.release_hook(cluster)
            if event.number:
                pause(event.number)
            elif not FAULTS[event.name].is_brief:
                self._await_coping(event, names, outage, hits_nodes)

    def _await_coping(self, event: Event, names: list[str], outage: Outage, hits_nodes: bool) -> None:
        cluster = self._cluster
        if hits_nodes:
            self._await_other_nodes(event, names)
        elif self._master in names:
            await_new_master(cluster, self._master, outage.began, self._promised)
        elif event.name != "down" and not set(names) & set(cluster.batons):
            within(lambda: cluster.first_commit(outage.began), COPES_IN)

    def _await_other_nodes(self, event: Event, names: list[str]) -> None:
        """Until they have stored a decision and ended the plan, and commits flow. A leader with a wrong clock may do that itself."""
        cluster = self._cluster
        unfit = [cluster.batons[name] for name in names if name in cluster.batons and FAULTS[event.name].deposes]

        def plans_have_ended() -> bool:
            with contextlib.suppress(sqlite3.Error):
                return any(node not in unfit and not cluster.open_plans(node) for node in cluster.leaders())
            return False
        if not within(lambda: any(cluster.set_tag(node) for node in cluster.leaders() if node not in unfit), COPES_IN):
            cluster.complain("leader", f"without {'+'.join(names)}, the others decided nothing within {COPES_IN} s")
        cluster.deposed = (unfit[0], unfit[0].log.stat().st_size) if unfit else None
        moments.release_hook(cluster)
        if not within(plans_have_ended, COPES_IN) and cluster.alone:
            cluster.complain("leftovers", f"without {'+'.join(names)}, plans stay open")
        since = now()
        within(lambda: cluster.first_commit(since), COPES_IN)
        if not within(lambda: not any(map(cluster.leads, unfit)), NOTICES):
            cluster.complain("leader", f"{'+'.join(names)} can store nothing, and still says after {NOTICES} s that it leads")
