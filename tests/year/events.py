# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""How events are written, as in `switch 2; kill master 8 & power target 12 at drain+0.03`. Nothing here touches a server."""

import re
import time
from collections.abc import Callable
from typing import NamedTuple

# An event begins after the checks, as soon as the previous one has ended, or together with it.
NEW_ROUND, NEXT, TOGETHER = ";", ",", "&"
_ROLE = r"master|replica[1-3]|replicas|servers|east|west|baton|batons|follower[12]|followers|target|others|all|ctl|[nb][1-5]"
_WHO = rf"(?:{_ROLE})(?:\+(?:{_ROLE}))*"
_SECONDS = r"\d+(?:\.\d+)?"
_EVENT = re.compile(rf"([a-z-]+)(?: ({_WHO})(?:/({_WHO}))?)?(?: (\d+))?(?: at (?:([a-z][a-z\d-]*)(?:\+({_SECONDS}))?|({_SECONDS})))?")


class Event(NamedTuple):
    """A fault, which says `who` it hits, or else an operation or a named list of events."""

    name: str
    who: str = ""
    number: int = 0  # a fault's duration in seconds, or an operation's choice
    moment: str = ""
    delay: float = 0  # seconds after the moment
    other: str = ""  # the other side of a link
    joint: str = TOGETHER

    def __str__(self) -> str:
        at = "+".join(filter(None, (self.moment, f"{self.delay:g}" if self.delay else "")))
        return " ".join(filter(None, (self.name, self.who + (self.other and f"/{self.other}"), str(self.number or ""), at and f"at {at}")))


Events = tuple[Event, ...]


def written(events: Events) -> str:
    return "".join(f"{' &' if event.joint == TOGETHER else event.joint} {event}" for event in events).lstrip(" ;,&")


def read(text: str) -> Events:
    """The opposite of `written`. Raises ValueError. Whether the names exist is for the table to say."""
    parts, events = re.split(r"([;,&])", text.strip().rstrip(";")), []
    for joint, part in zip((NEW_ROUND, *parts[1::2]), parts[::2], strict=True):
        found = _EVENT.fullmatch(" ".join(part.split()))
        if not found:
            raise ValueError(f"'{part.strip()}' is no event; write it like 'switch 2', 'power master 20' or 'cut baton 10 at drain'")
        name, who, other, number, moment, delay, start = found.groups("")
        events.append(Event(name, who, int(number or 0), moment, float(delay or start or 0), other, joint))
    return tuple(events)


def split(events: Events, *joints: str) -> list[Events]:
    """Begins a new part at each of these joints."""
    starts = [index for index, event in enumerate(events) if event.joint in joints or index == 0]
    return [events[start:end] for start, end in zip(starts, [*starts[1:], None], strict=False)]


def without(events: Events, left_out: range) -> Events:
    """If a round began among those that are left out, it begins with the next event."""
    rest = list(events[left_out.stop:])
    if rest and any(event.joint == NEW_ROUND for event in events[left_out.start:left_out.stop]):
        rest[0] = rest[0]._replace(joint=NEW_ROUND)
    return (*events[:left_out.start], *rest)


def shortest(events: Events, fails: Callable[[Events], bool], seconds: float, clock: Callable[[], float] = time.monotonic) -> Events:
    """Leaves out ever smaller parts as long as the rest still fails, and begins no other try after so many seconds."""
    deadline, size = clock() + seconds, max(len(events) // 2, 1)
    while True:
        before, end = events, len(events)
        while end > 0:
            part = range(max(end - size, 0), end)
            end = part.start
            if len(part) == len(events):
                continue
            if clock() >= deadline:
                return events
            if fails(tried := without(events, part)):
                events = tried
        if size == 1 and events == before:
            return events
        size = max(size // 2, 1)
