# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Lives a life: act after act, and the questions whenever all have come to rest."""

import contextlib
import functools
import itertools
import math
import os
import sqlite3
import time
from collections.abc import Callable, Iterator
from typing import NamedTuple

import pymysql
from harness import ApiError, BatonError
from sandbox import Ack, SandboxError, TooLate

from .acts import BY_NAME, fittings_for
from .fleet import Complaint, Fleet, Impossible, Together
from .group import RaftFleet
from .groupquestions import GROUP_QUESTIONS
from .questions import QUESTIONS
from .remedies import follow_remedy
from .steps import BESIDE, Circumstances, Life, Step, groups, written

REST = 90  # seconds in which all must be well again
LONG = 3  # seconds of rest after which it is told what took them
_numbers = itertools.count(1)


class Outcome(NamedTuple):
    """How a life went: the acts after which all was well, those that were impossible, and what was wrong after the last one."""

    passed: int
    skipped: int
    lived: Life
    complaints: tuple[Complaint, ...] = ()
    lines: tuple[str, ...] = ()  # what people typed
    seen: str = ""  # what servers and Baton said at the end


def live(given: Circumstances, life: Life, baton: str, say: Callable[[str], None], seconds: float = math.inf,
         strictly: bool = False) -> Outcome:
    """Begins no other act after so many seconds. strictly: asks questions that are known to fail, too."""
    passed, skipped, lived, end = 0, 0, (), time.monotonic() + seconds
    given = given._replace(fittings=fittings_for(life))
    with (RaftFleet if given.raft else Fleet)(given, baton, f"year-{os.getpid()}-{next(_numbers)}", strictly) as fleet:
        for line in left_out_of(life, fleet.lacking):
            say(line)
        for group in groups(life):
            began, typed = time.monotonic(), len(fleet.lines)
            if began > end:
                break
            lived += group
            with fleet.acting():
                left_out = carry_out(fleet, group)
            complaints = at_rest(fleet)
            word = "FAILED" if complaints else "skipped" if left_out == len(group) else "ok"
            say(f"{word:7} Year: {written(group)} ({time.monotonic() - began:.1f} s)")
            if 0 < left_out < len(group):
                say(f"skipped Year: {left_out} of {written(group)}")
            for line in fleet.lines[typed:]:
                say(f"        {line}")
            skipped += left_out
            if complaints:
                return Outcome(passed, skipped, lived, tuple(complaints), tuple(fleet.lines), fleet.describe())
            passed += len(group) - left_out
    return Outcome(passed, skipped, lived)


def left_out_of(life: Life, lacking: dict[str, str]) -> Iterator[str]:
    """Names the acts that this machine does not allow."""
    for fitting, why in lacking.items():
        yield f"left out: {', '.join(sorted({step.act for step in life if BY_NAME[step.act].needs == fitting}))}: {why}"


def do(fleet: Fleet, step: Step) -> None:
    act = BY_NAME[step.act]
    if act.needs in fleet.lacking:
        raise Impossible(f"{act.name} is left out: {fleet.lacking[act.needs]}")
    act.do(fleet, step.which)


def carry_out(fleet: Fleet, group: Life) -> int:
    """Those that belong together begin together; returns how many were impossible."""
    impossible = 0
    fleet.alone, fleet.complaints = len(group) == 1, []
    for together in side_by_side(group):
        found = Together([functools.partial(do, fleet, step) for step in together])
        for error in found.errors:
            if isinstance(error, Impossible) or (isinstance(error, pymysql.OperationalError) and not fleet.alone):
                # Perhaps another act ends that server just now.
                fleet.typed(f"(impossible: {error})")
                impossible += 1
            elif isinstance(error, (SandboxError, BatonError, ApiError, pymysql.MySQLError, OSError)):
                fleet.complain(0, f"an act could not be carried out: {type(error).__name__}: {error}")
            else:
                raise error
    return impossible


def side_by_side(group: Life) -> list[list[Step]]:
    found: list[list[Step]] = []
    for step in group:
        if step.joint == BESIDE and found:
            found[-1].append(step)
        else:
            found.append([step])
    return found


def at_rest(fleet: Fleet) -> list[Complaint]:
    """Asks until nothing is wrong twice in a row, and tells what is still wrong when that takes too long."""
    acks, began = list(fleet.application.acks()), time.monotonic()
    well, last = 0, None

    def rests() -> bool:
        nonlocal well, last
        wrong = next(complaints(fleet, acks), None)
        well, last = (0, wrong) if wrong else (well + 1, last)
        if fleet.given.policy and wrong and wrong.question == 1:
            follow_remedy(fleet)
        if well < 2:
            return False
        try:
            fleet.settled(acks)
        except Impossible as error:
            well, last = 0, Complaint(1, f"all was well, and then {error}")
            fleet.typed(f"({last}:\n{fleet.describe()})")
        return well == 2
    with contextlib.suppress(TooLate):
        fleet.wait(rests, REST, "")
        if last and (took := time.monotonic() - began) > LONG:
            fleet.typed(f"(well after {took:.0f} s; the last thing was {last})")
        return fleet.complaints
    return fleet.complaints + list(complaints(fleet, acks))


def complaints(fleet: Fleet, acks: list[Ack]) -> Iterator[Complaint]:
    well = True
    for question in QUESTIONS + (GROUP_QUESTIONS if fleet.given.raft else ()):
        if question.not_yet and not fleet.strictly:
            continue
        try:
            for seen in question.ask(fleet, acks):
                well = False
                yield Complaint(question.number, fleet.named(seen))
        except Impossible as error:
            if well:
                yield Complaint(question.number, str(error))
            return  # without one writer there is nothing else to ask
        except (pymysql.MySQLError, sqlite3.Error, OSError, ApiError) as error:
            yield Complaint(question.number, f"{type(error).__name__}: {error}")
