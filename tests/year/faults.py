# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The faults. Each lasts as long as its `with` block, and hits servers (n1…), Baton nodes (b1…) or the applications' host (ctl).

Faults may overlap: a process runs, and a link carries packets, when the last fault on it has ended.
"""

import contextlib
import functools
import re
import sqlite3
from collections.abc import Callable, Iterator
from typing import NamedTuple

from harness import ApiError, smalldisk
from harness.raftgroup import stored, wipe
from harness.wrongclock import TOLD, mistime
from sandbox import SandboxError, admin, now, process

from .cluster import Cluster, Outage
from .events import Event
from .quickstart import START_LIMIT
from .setups import CLOCKS, DISKS, HOSTS
from .view import ALIAS, Impossible, within

WRONG = 600  # seconds by which a clock is off
NOTICES = 30  # seconds in which a node must notice its fault
# In a log: which way the clock is off by minutes, or nothing if by less.
CLOCK = re.compile(rf"clock is (?:\d+ min.* (ahead of|behind)|.*) {TOLD}")

Lasting = contextlib.AbstractContextManager[object]


def resolve(cluster: Cluster, who: str) -> list[str]:
    """The names of those that have these roles now. `target` and `others` stay as they are."""
    servers = [node.name for node in cluster.sb.nodes]

    def followers() -> list[str]:
        return [name for name, node in cluster.batons.items() if node is not cluster.active()]
    roles: dict[str, Callable[[int], list[str]]] = {
        "master": lambda _: [cluster.master().name], "replica": lambda number: [cluster.replica(number).name],
        "replicas": lambda _: [node.name for node in cluster.below(cluster.master())], "servers": lambda _: servers,
        "east": lambda _: servers[:2], "west": lambda _: servers[2:], "all": lambda _: ["ctl", *servers, *cluster.batons],
        "baton": lambda _: [cluster.name_of(cluster.active())], "batons": lambda _: list(cluster.batons),
        "follower": lambda number: followers()[number - 1:number], "followers": lambda _: followers()}
    names = []
    for role, number in re.findall(r"([a-z]+)(\d?)", who):
        found = roles[role](int(number or 0)) if role in roles else [role + number]
        if not found or not set(found) <= {"ctl", "target", "others", *servers, *cluster.batons}:
            raise Impossible(f"the cluster has no {role}{number}")
        names += found
    return names


@contextlib.contextmanager
def lasting(cluster: Cluster, kind: str, names: list[str], others: list[str]) -> Iterator[Outage]:
    """One fault. At the block's end, the servers that it has ended respond again."""
    others = [name for name in resolve(cluster, "all") if name not in names] if others == ["others"] else others
    what = f"{kind} {'+'.join(names)}{'/' if others else ''}{'+'.join(others)}"
    outage = Outage((*names, *others), now())
    cluster.note(f"{what} begins")
    with contextlib.ExitStack() as stack:
        FAULTS[kind].begin(cluster, stack, names, *([others] if FAULTS[kind].sides > 1 else []))
        cluster.outages.append(outage)
        try:
            yield outage
        finally:
            outage.ended = now()
    for node in cluster.sb.nodes:
        if node.name in names:  # unless another fault has taken it over
            within(lambda one=node: one.state != "running" or admin.answers(one.socket), START_LIMIT)
    cluster.note(f"{what} has ended")


# ---- the states of a process, a link or a disk ---------------------------------------------------
@contextlib.contextmanager
def _held(cluster: Cluster, state: tuple[str, ...], begin: Callable[[], object], end: Callable[[], object]) -> Iterator[None]:
    """The first fault that wants a state begins it, and the last one ends it. `state[1]` is whose it is."""
    with cluster.locks[state[1]]:
        if not cluster.holds[state]:
            begin()
        cluster.holds[state] += 1
    try:
        yield
    finally:
        with cluster.locks[state[1]]:
            cluster.holds[state] -= 1
            if not cluster.holds[state]:
                end()


def _signal(cluster: Cluster, name: str, what: str) -> None:
    if baton := cluster.batons.get(name):
        {"hang": baton.suspend, "resume": baton.resume, "kill9": baton.kill9, "stop": lambda: baton.stop(60)}[what]()
    elif name != "ctl" and (node := cluster.sb.node(name)).alive:
        try:
            node.fault(what)
        except SandboxError:
            if node.alive:
                raise


def _start(cluster: Cluster, name: str) -> None:
    if baton := cluster.batons.get(name):
        baton.start(START_LIMIT)
    elif name != "ctl" and not cluster.holds["down", name] and not (node := cluster.sb.node(name)).alive:
        node.spawn()
        cluster.stopped.discard(name)
    if cluster.holds["hung", name]:
        _signal(cluster, name, "hang")


def hung(cluster: Cluster, name: str) -> Lasting:
    return _held(cluster, ("hung", name), lambda: _signal(cluster, name, "hang"), lambda: _signal(cluster, name, "resume"))


def _dead(cluster: Cluster, name: str, how: str = "kill9") -> Lasting:
    return _held(cluster, ("dead", name), lambda: _signal(cluster, name, how), lambda: _start(cluster, name))


def _isolated(cluster: Cluster, name: str) -> Lasting:
    host, network = cluster.host_of(name), cluster.sb.network
    return _held(cluster, ("isolated", host), lambda: network.isolate(host), lambda: network.heal(host))


def _dropped(cluster: Cluster, sender: str, receiver: str) -> Lasting:
    network, link = cluster.sb.network, (sender, [receiver])
    return _held(cluster, ("dropped", sender, receiver), lambda: network.drop(*link), lambda: network.carry(*link))


# ---- the faults ----------------------------------------------------------------------------------
def hang(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    for name in names:
        stack.enter_context(hung(cluster, name))


def kill(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    with contextlib.ExitStack() as meanwhile:
        hang(cluster, meanwhile, names[1:])  # a kill waits for the process's end, and the next one may not act meanwhile
        for name in names:
            stack.enter_context(_dead(cluster, name))


def down(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    cluster.outside.update(names)
    for name in names:
        stack.enter_context(_held(cluster, ("down", name), lambda: None, lambda: None))
    kill(cluster, stack, names)


def restart(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    for name in names:
        stack.enter_context(_dead(cluster, name, "stop"))


def power(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    """No peer hears that a connection was closed. A host's disk and network are back before its process starts."""
    with contextlib.ExitStack() as unpowered, contextlib.ExitStack() as meanwhile:
        hang(cluster, meanwhile, names)
        for name in names:
            unpowered.enter_context(_isolated(cluster, name))
            if disk := cluster.disks.get(name):
                unpowered.enter_context(_held(cluster, ("unpowered", name), disk.cut_power, disk.restore_power))
        for name in names:
            stack.enter_context(_dead(cluster, name))
            cluster.sb.network.forget_connections(cluster.host_of(name))
        stack.enter_context(unpowered.pop_all())


def drop(cluster: Cluster, stack: contextlib.ExitStack, senders: list[str], receivers: list[str]) -> None:
    for sender in set(map(cluster.host_of, senders)):
        for receiver in set(map(cluster.host_of, receivers)) - {sender}:
            stack.enter_context(_dropped(cluster, sender, receiver))


def cut(cluster: Cluster, stack: contextlib.ExitStack, names: list[str], others: list[str]) -> None:
    drop(cluster, stack, names, others)
    drop(cluster, stack, others, names)
    for name in () if others else names:
        stack.enter_context(_isolated(cluster, name))


def unroute(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    for host in map(cluster.host_of, names):
        route = [cluster.sb.network.address(host).rsplit(".", 1)[0] + ".0/24", "dev", "eth0"]
        cluster.sb.run_in(host, ["ip", "route", "del", *route], check=True)
        stack.callback(cluster.sb.run_in, host, ["ip", "route", "add", *route], check=True)


def fill(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    for name in names:
        stored(cluster.batons[name], "PRAGMA wal_checkpoint(TRUNCATE)")  # SQLite would go on in the space that its log has already
        stack.enter_context(smalldisk.filled(cluster.disks[name].directory))


def block(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    for name in names:
        stack.enter_context(contextlib.closing(sqlite3.connect(cluster.batons[name].store, timeout=60))).execute("BEGIN IMMEDIATE")


def erase(cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    kill(cluster, stack, names)
    for name in names:
        wipe(cluster.batons[name])


def shift_clock(seconds: int, cluster: Cluster, stack: contextlib.ExitStack, names: list[str]) -> None:
    """It jumps back when the node has logged it. An earlier line counts too: the node says nothing new after a moment of right time."""
    def await_report(name: str) -> None:
        if not within(lambda: CLOCK.findall(cluster.batons[name].log_text())[-1:] == ["ahead of" if seconds > 0 else "behind"], NOTICES):
            cluster.complain("leader", f"{name} does not report its clock")
    for name in names:
        mistime(cluster.batons[name], seconds)
        stack.callback(mistime, cluster.batons[name], 0)
        stack.callback(await_report, name)


def switchover(cluster: Cluster, _: contextlib.ExitStack, names: list[str]) -> None:
    """Its result does not matter: other faults interrupt it. With raft, a follower passes the request on."""
    node = cluster.group.others(cluster.active())[0] if cluster.group else cluster.baton
    try:
        candidate = cluster.sb.node(names[0]).address.replace(":", "/")
        node.client.call(f"graceful-master-takeover-auto/{ALIAS}/{candidate}", timeout=30 * process.PATIENCE)
    except ApiError as error:
        cluster.note(f"the switchover: {str(error)[-300:]}")
    cluster.changed = None


class Fault(NamedTuple):
    begin: Callable[..., None]
    what: str
    needs: tuple[str, ...] = ()
    sides: int = 1  # 2: it has or may have another side
    only: str = ""  # "n" or "b", if it hits only servers or only Baton nodes
    is_brief: bool = False  # without a duration it ends at once, and not when Baton has coped with it
    stills_baton: bool = True  # whether Baton is held still while it is set up at a step, which is faster than a change to the network
    deposes: bool = True  # whether a leader must give way


FAULTS = {
    "kill": Fault(kill, "the process is killed, and started again"),
    "down": Fault(down, "the server is killed, and stays down until `return`", only="n"),
    "restart": Fault(restart, "the process is shut down, and started again", is_brief=True, stills_baton=False),
    "hang": Fault(hang, "the process is suspended"),
    "power": Fault(power, "the host loses its power, and its disk what was not synced", (HOSTS, DISKS)),
    "cut": Fault(cut, "all packets of the host are dropped, or those between two sides", (HOSTS,), 2),
    "drop": Fault(drop, "the packets from one side to the other are dropped", (HOSTS,), 2),
    "unroute": Fault(unroute, "the host has no route", (HOSTS,)),
    "fill": Fault(fill, "the node's disk is full", (DISKS,), only="b", stills_baton=False),
    "block": Fault(block, "the node's backend accepts no writes", only="b", stills_baton=False),
    "erase": Fault(erase, "the node is killed, and starts without its raft log and its backend", only="b", is_brief=True),
    "ahead": Fault(functools.partial(shift_clock, WRONG), "the node's clock jumps ten minutes ahead", (CLOCKS,), only="b", deposes=False),
    "behind": Fault(functools.partial(shift_clock, -WRONG), "the same, backwards", (CLOCKS,), only="b", deposes=False),
    "switchover": Fault(switchover, "somebody asks for a switchover to that replica", only="n", is_brief=True, stills_baton=False),
}


def validate(event: Event) -> None:
    """Raises ValueError."""
    if event.name not in FAULTS:
        raise ValueError(f"'{event}' is no fault; there are {', '.join(FAULTS)}")
    fault = FAULTS[event.name]
    if (event.other and fault.sides == 1) or (event.name == "drop" and not event.other):
        raise ValueError(f"'{event}': drop needs two sides, as in replicas/master, and only cut may have them too")
    if "target" in event.who + event.other and not event.moment:
        raise ValueError(f"'{event}': only a moment has a target")
    if "others" in event.who or ("others" in event.other and event.other != "others"):
        raise ValueError(f"'{event}': others stands alone on the second side")
    if fault.only and any(role == "all" or role.startswith(("b", "follower")) != (fault.only == "b") for role in event.who.split("+")):
        raise ValueError(f"'{event}': {event.name} hits only {'Baton nodes' if fault.only == 'b' else 'servers'}")
