# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench raft: three nodes on this machine, each with a SQLite file.

Decisions a second; the time to the next leader; the gap for clients when the lead is handed over; the time to the next write when
leader and master are killed together; and disk and memory after the decisions of a day.
"""

import concurrent.futures
import contextlib
import http.client
import itertools
import pathlib
import random
import sys
import threading
import time

from harness import ApiError, Baton, BatonError, RaftGroup
from harness.raftgroup import name_of
from sandbox import CannotBeHad, Sandbox, SandboxError, now

from ._report import beside, load, machine, parsed, parser, percentile, resident_megabytes, table, tell

NAME = "bench-raft"
SERVERS = 1000
# A cron job renews each server's promotion rule every quarter of an hour, and the leader renews its lease every second.
DAY = SERVERS * 96 + 86_400


def decide(node: Baton, count: int) -> None:
    """Registers candidates, one after the other over one connection."""
    with contextlib.closing(http.client.HTTPConnection("127.0.0.1", node.client.port, timeout=30)) as connection:
        for _ in range(count):
            connection.request("GET", f"/api/register-candidate/db{random.randrange(SERVERS)}/3306/prefer")
            answer = connection.getresponse()
            body = answer.read()
            if answer.status != 200:
                raise BatonError(f"a decision is refused: {body!r}")


def decisions_a_second(node: Baton, count: int = 300) -> float:
    began = now()
    decide(node, count)
    return count / (now() - began)


def to_next_leader(group: RaftGroup) -> float:
    leader = group.whole()
    time.sleep(random.uniform(1, 1.1))
    began = now()
    leader.kill9()
    group.leader()
    took = now() - began
    leader.start()
    return took * 1000


def longest_gap(group: RaftGroup, stops: bool) -> float:
    """The longest time between two acknowledged writes through a follower, while the leader hands over."""
    leader = group.whole()
    follower, successor = group.others(leader)
    acknowledged, ends = [], threading.Event()

    def write() -> None:
        for number in itertools.takewhile(lambda _: not ends.is_set(), itertools.count()):
            with contextlib.suppress(ApiError):
                follower.client.call(f"tag/db1/3306/gap/{number}")
                acknowledged.append(now())
    with concurrent.futures.ThreadPoolExecutor(1) as pool:
        pool.submit(write)
        try:
            group.wait(lambda: len(acknowledged) > 20, 30, "no write is taken")
            leader.stop() if stops else leader.api(f"raft-yield/{name_of(successor)}")
            count = len(acknowledged)
            group.wait(lambda: len(acknowledged) > count + 20, 30, "no more write is taken")
        finally:
            ends.set()
    group.start()
    return max(later - earlier for earlier, later in itertools.pairwise(acknowledged)) * 1000


def killed_together(options) -> tuple[float, int]:
    """Milliseconds until a new master takes a write, and how many acknowledged rows it lacks."""
    with Sandbox.up(NAME, nodes=3, semi_sync=True, baton=options.baton) as sandbox, \
            contextlib.closing(RaftGroup(sandbox, options.baton, {})) as group:
        leader = group.start()
        leader.discover("n1")
        group.await_probing(3)
        with sandbox.writer(rate=100) as writer:
            time.sleep(random.uniform(1, 2))
            leader.kill9()
            killed = sandbox.fault("n1", "kill9")
            ack = writer.await_ack(killed, 60, other_than="n1")
            successor = next(node for node in sandbox.nodes if node.address == ack.node)
            return (ack.at - killed) * 1000, len(writer.lost(successor.name))


def megabytes_in(folder: pathlib.Path, pattern: str) -> float:
    return sum(path.stat().st_size for path in folder.glob(pattern)) / 2**20


def after_a_day(group: RaftGroup, count: int) -> list[list[str]]:
    """Takes a snapshot after each 48th of the decisions, as a node does every half hour."""
    leader = group.whole()
    for part in range(48):
        decide(leader, count // 48)
        for node in group.nodes:
            node.get("raft-snapshot", 120)
        tell(f"{(part + 1) * count // 48:,} of {count:,} decisions")
    return [[f"after {count:,} decisions: RaftDataDir, MB", f"{megabytes_in(leader.folder, 'raft/baton-raft/*'):.0f}", ""],
            ["the same: SQLite file, MB", f"{megabytes_in(leader.folder, 'baton.sqlite*'):.0f}", ""],
            ["the same: resident memory of the leader, MB", f"{resident_megabytes(leader.pid):.0f}", ""]]


def row(what: str, values: list[float], budget: float | None = None) -> list[str]:
    median = percentile(values, 0.5)
    tell(f"{what}: {median:,.0f}")
    return [what, beside(median, budget) if budget else f"{median:,.0f}", f"{min(values):,.0f} to {max(values):,.0f}"]


def measure(options) -> list[list[str]]:
    rounds = range(options.rounds)
    rows = [["", "median", "range"]]
    with contextlib.closing(RaftGroup(None, options.baton, {})) as group, Baton(binary=options.baton) as alone:
        leader = group.start()
        rates = [[decisions_a_second(node) for node in (leader, group.others(leader)[0], alone)] for _ in rounds]
        for what, values in zip(("at the leader", "through a follower", "without raft (the floor)"), zip(*rates)):
            rows.append(row(f"decisions a second, one client, {what}", list(values)))
        rows.append(row("leader killed, to the next one, ms", [to_next_leader(group) for _ in rounds]))
        rows.append(row("raft-yield, longest gap, ms", [longest_gap(group, False) for _ in rounds], 200))
        rows.append(row("leader stopped, longest gap, ms", [longest_gap(group, True) for _ in rounds], 200))
        if options.day:
            rows += after_a_day(group, DAY)
    times, lost = zip(*(killed_together(options) for _ in rounds))
    return [*rows, row("leader and master killed, to the next write, ms", list(times), 2500),
            ["acknowledged rows lost in all of these", str(sum(lost)), ""]]


def main() -> int:
    made = parser("raft", __doc__)
    made.add_argument("-n", "--rounds", type=int, default=9, help="rounds for each row (9)")
    made.add_argument("--day", action="store_true", help=f"also the {DAY:,} entries of a day with {SERVERS:,} servers; takes minutes")
    options, before = parsed(made), load()
    try:
        rows = measure(options)
    except (CannotBeHad, SandboxError, BatonError, ApiError) as error:
        tell(str(error))
        return getattr(error, "exit_code", 1)
    except KeyboardInterrupt:
        return 130
    print(f"\n{options.rounds} rounds, election timeout 1 s. {machine(before)}\n")
    table(rows)
    return 0


if __name__ == "__main__":
    sys.exit(main())
