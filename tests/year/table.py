# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The events that have a name: operations, and lists of faults and operations. A soak test draws from them."""

import dataclasses
from collections.abc import Callable, Iterator
from typing import NamedTuple

from . import faults, jobs, operations
from .cluster import Cluster
from .events import Event, Events, read
from .moments import REQUESTS
from .setups import FIREWALL, HOSTS


@dataclasses.dataclass(frozen=True)
class Expected:
    """What a cluster is like after some events, as far as that can be known without servers."""

    size: int
    outside: int = 0  # dead, or back and not yet part of the cluster
    stopped: int = 0  # replicas whose threads an operator has stopped
    changed: bool = False  # whether there is something to undo
    moved: bool = False  # whether a replica is below another one

    @property
    def replicas(self) -> int:
        return self.size - 1 - self.outside - self.stopped


class Row(NamedTuple):
    name: str
    often: int  # 0: it is never drawn
    # An operation, a list of events, or one list for each number. In a list, {n} is the number, and {replica} that replica.
    how: Callable[[Cluster, int], None] | str | tuple[str, ...]
    choices: int = 0  # of the number behind its name
    possible: Callable[[Expected], bool] = lambda _: True
    then: Callable[[Expected], Expected] = lambda state: state
    alone: bool = False  # it is skipped beside another event
    single: bool = False  # it is skipped with raft


def _has(replicas: int) -> Callable[[Expected], bool]:
    return lambda state: state.replicas >= replicas


def _sets(**fields: object) -> Callable[[Expected], Expected]:
    return lambda state: dataclasses.replace(state, **fields)


def _loses_one(state: Expected) -> Expected:
    return dataclasses.replace(state, outside=state.outside + 1, changed=False)


def _is_whole(state: Expected) -> bool:
    return state.outside == 0


ROWS = (
    Row("switch", 12, operations.switch, 3, _has(1), _sets(changed=True)),
    Row("unheard", 2, operations.unheard, 3, _has(1), _sets(changed=True)),
    Row("unheard-best", 2, operations.unheard_best, 0, _has(1), _sets(changed=True)),
    Row("move", 6, operations.move, 3, _has(2), _sets(changed=True, moved=True)),
    Row("gather", 4, operations.gather, 0, lambda state: state.moved, _sets(changed=True, moved=False)),
    Row("undo", 4, operations.undo, 0, lambda state: state.changed, _sets(changed=False)),
    Row("kill", 8, "down master", 0, _has(2), _loses_one),
    Row("restart", 4, "restart master", 0, _has(2), _loses_one),
    Row("hang", 4, "hang master {n}", 14, _has(2), _loses_one),
    Row("kill-replica", 3, "down {replica}", 3, _has(2), _loses_one),
    Row("restart-replica", 3, "restart {replica}", 3, _has(2)),
    Row("return", 20, operations.bring_back, 0, lambda state: state.outside > 0, _sets(outside=0)),
    Row("downtime", 3, operations.downtime, 0, _has(1)),
    Row("stop", 3, operations.stop, 3, _has(2), lambda state: dataclasses.replace(state, stopped=state.stopped + 1)),
    Row("start", 8, operations.start, 0, lambda state: state.stopped > 0, _sets(stopped=0)),
    Row("lock", 2, operations.lock, 3),
    Row("transaction", 3, operations.transaction, 3),
    Row("alter", 2, operations.alter),
    Row("event", 2, operations.event),
    Row("event-of-root", 2, operations.event_of_root),
    Row("purge", 3, operations.purge, 0, _is_whole),
    Row("errant", 2, operations.errant, 3, _has(2)),
    Row("password", 2, operations.password, 0, _is_whole),
    Row("own-password", 1, operations.own_password, 0, _is_whole),
    # 8 s are longer than a plan may go without a record.
    Row("backend-in-switch", 2, "switchover {replica} & block baton 8 at step-{n}", 16, _has(1), _sets(changed=False), True, True),
    Row("backend-in-failover", 2, "down master & block baton 8 at step-{n}", 10, _has(2), _loses_one, alone=True, single=True),
    Row("second-baton", 2, operations.second_baton, 0, _has(2), _loses_one, alone=True, single=True),
    Row("offline", 1, operations.offline, 3, _has(1), alone=True),
    Row("member", 1, operations.member, 3, _has(1), alone=True),
    Row("kill-baton", 4, "kill baton 1"),
    Row("restart-baton", 2, "restart baton"),
    Row("rolling", 2, jobs.rolling, 2, _has(2), _sets(changed=False), alone=True),
    Row("switch-in-rolling", 1, jobs.switch_in_rolling, 0, _has(2), _sets(changed=False), alone=True),
    Row("kill-baton-in-rolling", 1, jobs.kill_baton_in_rolling, 0, _has(2), _sets(changed=False), alone=True),
    Row("kill-in-rolling", 1, jobs.kill_in_rolling, 0, _has(3), lambda state: _loses_one(_loses_one(state)), alone=True),
    Row("schedule", 3, jobs.schedule, 3, _has(1), _sets(changed=False)),
    Row("switch-before-schedule", 2, jobs.switch_before_schedule, 3, _has(1), _sets(changed=False), alone=True),
    Row("kill-in-pause", 2, jobs.kill_in_pause, 0, _has(2), _loses_one, alone=True),
    Row("kill-while-disabled", 1, jobs.kill_while_disabled, 0, _has(2), _loses_one, alone=True),
    Row("detach", 0, operations.detach),
    Row("rebuild", 0, operations.rebuild),
)

# The faults of a raft leader. In a blackout, the others are started first, so they must have all that it has acknowledged.
# A freeze lasts longer than a step may take.
OF_THE_LEADER = {"kill": ("kill baton@",), "hang": ("hang baton@",), "freeze": ("hang baton@ & hang baton 7@",),
                 "blackout": ("kill batons 1@ & kill baton@",), "isolate": ("cut baton/batons@",), "fill": ("fill baton@",),
                 "mistime": ("ahead baton@", "behind baton@")}


def _leader_rows(word: str) -> Iterator[Row]:
    """That fault alone, together with the master, and after so many steps of each kind of plan."""
    def lists(frame: str, moment: str = "") -> tuple[str, ...]:
        return tuple(frame.replace("*", one.replace("@", moment)) for one in OF_THE_LEADER[word])
    ways, in_plan = len(lists("*")) // 2 * 2, " at step-{n}"
    yield Row(f"{word}-in-failover", 3, lists("down master & *", in_plan), 10, _has(2), _loses_one)
    yield Row(f"{word}-in-switch", 3, lists("switch {n} & *", in_plan), 16, _has(1), _sets(changed=True))
    if word != "freeze":
        yield Row(word if word == "blackout" else f"{word}-leader", 3, lists("*"), ways)
        yield Row(f"{word}-with-master", 2, lists("* & down master"), ways, _has(2), _loses_one)
        yield Row(f"{word}-in-rebuild", 2, lists("detach {n}, rebuild 1 & *, rebuild 2", in_plan), 4, _has(2))


RAFT_ROWS = (
    *(row for word in OF_THE_LEADER for row in _leader_rows(word)),
    Row("kill-follower", 3, ("kill follower1", "kill follower2"), 2),
    Row("mistime-follower", 2, ("ahead follower1", "behind follower2"), 2),
    Row("yield", 3, operations.yield_lead, 2),
    Row("wipe", 4, ("erase baton", "erase follower1", "erase follower2"), 3),
)
POLICY_ROWS = (
    Row("partition", 16, ("cut east/others 15", "cut master 15", "cut master+replica1/others 15", "cut east/west 15"), 4, _has(2),
        _loses_one, alone=True),
    Row("kill-replicas", 3, operations.kill_replicas, 0, _has(1), alone=True),
    Row("power", 6, ("power master 8", "power replica1 4", "power batons 2", "power servers+batons 2"), 4, _has(2), _loses_one, alone=True),
    Row("late", 4, tuple(f"down master & cut batons/target 14 at late-{name}" for name in ("writable", "change", "stop")), 3, _has(2),
        _loses_one, alone=True),
)
BY_NAME = {row.name: row for row in ROWS + RAFT_ROWS + POLICY_ROWS}


def parts_of(event: Event) -> Events:
    """The events of a named list, or none."""
    how = None if event.who else BY_NAME[event.name].how
    if how is None or callable(how):
        return ()
    number = max(event.number, 1)
    text = how if isinstance(how, str) else how[(number - 1) % len(how)]
    return read(text.format(n=number, replica=f"replica{(number - 1) % 3 + 1}"))


def needs_of(events: Events) -> frozenset[str]:
    own = {need for event in events if event.who for need in faults.FAULTS[event.name].needs}
    late = {HOSTS, FIREWALL} if any(event.moment in REQUESTS for event in events) else set()
    return frozenset().union(own, late, *(needs_of(parts_of(event)) for event in events))


def parse(text: str) -> Events:
    """Like `read`, but raises ValueError also for an event that does not exist."""
    events = read(text)
    for event in events:
        if event.moment.startswith("late-") and event.moment not in REQUESTS:
            raise ValueError(f"'{event}': the late requests are {', '.join(REQUESTS)}")
        if event.who:
            faults.validate(event)
        elif event.name not in BY_NAME or event.moment:
            raise ValueError(f"'{event}' is no event; a fault says whom it hits, and --list shows all others")
    return events
