# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench durability: what the policy `lossless` costs, beside lossless semi-sync without a policy.

The rounds alternate between the two, each with new servers. Never asserts the budget.
"""

import collections
import contextlib
import statistics
import sys
from collections.abc import Iterator

from harness import Baton
from sandbox import CannotBeHad, Sandbox, now
from sandbox.flavours import FLAVOURS, USUAL
from sandbox.writer import Writer

from . import _report
from .takeover import ACCOUNT, switch

RATIO = 1.5
RESUME_MS = 5000
POLICIES = ("unmanaged", "lossless")
DURABLE = ("--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")


def await_rest(baton: Baton, sandbox: Sandbox, writer: Writer, policy: str) -> None:
    def is_ready() -> bool:
        (cluster,) = baton.get("v2/readiness")
        protection = cluster["protection"]
        is_protected = protection["state"] == "protected" and len(protection["acknowledgers"]) == len(sandbox.nodes) - 1
        return bool(cluster["ready"] and (is_protected or policy == "unmanaged"))
    writer.await_ack(now() + 1.5, 10)
    baton.wait_for(is_ready, 60, "the cluster is ready")


@contextlib.contextmanager
def running(flavor: str, nodes: int, policy: str, binary: str, client_timeout: float = 10) -> Iterator[tuple[Baton, Sandbox, Writer]]:
    with Sandbox.up("bench-durability", flavor=flavor, nodes=nodes, semi_sync=True, options=DURABLE, baton=binary,
                    replace=True) as sandbox, \
            Baton(sandbox, binary, ACCOUNT | {"Durability": policy}) as baton:
        sandbox.master.sql("SET GLOBAL read_only = 0")  # otherwise it is known to start writable
        baton.discover("n1")
        baton.wait_discovered("n1", nodes)
        with sandbox.writer(rate=200, timeout=client_timeout) as writer:
            await_rest(baton, sandbox, writer, policy)
            yield baton, sandbox, writer


def change_masters(flavor: str, policy: str, binary: str) -> Iterator[tuple[str, float]]:
    with running(flavor, 4, policy, binary) as (baton, sandbox, writer):
        for old, new in zip(sandbox.nodes, sandbox.nodes[1:], strict=False):
            yield "switchover", switch(baton, sandbox, writer, old, new)
            await_rest(baton, sandbox, writer, policy)
        baton.get("ack-all-recoveries?comment=bench")
        killed = sandbox.fault("n4", "kill9")
        yield "master killed", (writer.await_ack(killed, 30, other_than="n4").at - killed) * 1000


def hang_master(flavor: str, binary: str) -> float:
    with running(flavor, 4, "lossless", binary, client_timeout=1) as (_, sandbox, writer):
        struck = sandbox.fault("n1", "hang")
        return float(writer.await_ack(struck, 30, other_than="n1").at - struck) * 1000


def lose_last_replica(flavor: str, fault: str, binary: str) -> float:
    with running(flavor, 2, "lossless", binary) as (_, sandbox, writer):
        struck = sandbox.fault("n2", fault)
        return float(writer.await_ack(struck + 0.1, 30).at - struck) * 1000


def measure(flavor: str, rounds: int, binary: str) -> Iterator[list[str]]:
    times: dict[tuple[str, str], list[float]] = collections.defaultdict(list)
    for policy in POLICIES * rounds:
        for event, took in change_masters(flavor, policy, binary):
            _report.tell(f"{flavor}, {policy}, {event}: {took:.1f} ms")
            times[event, policy].append(took)
    for event in ("master killed", "switchover"):
        without, managed = (statistics.median(times[event, policy]) for policy in POLICIES)
        yield [flavor, event, f"{without:.1f}", f"{managed:.1f}", "ratio " + _report.beside(managed / without, RATIO, "{:.2f}")]
    yield [flavor, "master hangs", "-", f"{statistics.median(hang_master(flavor, binary) for _ in range(rounds)):.0f}", "-"]
    for fault, event in (("kill9", "last replica killed"), ("hang", "last replica hangs")):
        took = lose_last_replica(flavor, fault, binary)
        yield [flavor, event, "-", f"{took:.0f}", _report.beside(took, RESUME_MS, "{:.0f}")]


def main() -> int:
    parser = _report.parser("durability", __doc__)
    parser.add_argument("--flavor", action="append", choices=list(FLAVOURS), help=f"repeat for more (default: {', '.join(USUAL)})")
    parser.add_argument("-n", "--rounds", type=int, default=7, help="of each policy, with three switchovers and one failover (default: 7)")
    options = _report.parsed(parser)
    before, rows = _report.load(), [["servers", "event", *POLICIES, "budget"]]
    try:
        for flavor in options.flavor or USUAL:
            rows += measure(flavor, options.rounds, options.baton)
    except CannotBeHad as error:
        _report.tell(str(error))
        return int(error.exit_code)
    print(f"\nMedian time without a write, milliseconds. {_report.machine(before)}\n")
    _report.table(rows)
    return 0


if __name__ == "__main__":
    sys.exit(main())
