# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench publishing: for how long an application cannot write, by the way in which it finds its master.

From the last write that the old master acknowledged to the first one of the new master. All ways are measured at once, beside a writer that
tries every server and so shows the least that is possible. Each round has MariaDB servers of its own. Nothing is asserted.
"""

import contextlib
import statistics
import sys

from harness import Baton, ways
from harness.finder import Finder
from sandbox import Sandbox, now

from . import _report
from .takeover import ACCOUNT

NAME = "bench-publishing"
DIRECT = "trying every server"
ACTS = ("switch", "kill9", "hang")
NODES = 4


def outages(writers: dict, old, began: float) -> dict[str, float]:
    """Milliseconds without a write, for each of them."""
    found = {}
    for name, writer in writers.items():
        first = writer.await_ack(began, 60, other_than=old.name)
        found[name] = (first.at - max(ack.at for ack in writer.acks() if ack.node == old.address and ack.at < first.at)) * 1000
    return found


def live(sandbox: Sandbox, baton: Baton, writers: dict) -> dict[str, dict[str, float]]:
    """The outages of each act, one after the other."""
    master, left, found = sandbox.master, NODES, {}
    for act in ACTS:
        baton.wait_discovered(master.name, left)
        for writer in writers.values():
            writer.await_ack(now() + 1, 60, node=master.name)
        began = now()
        if act == "switch":
            baton.get(f"graceful-master-takeover-auto/{master.address}/{sandbox.nodes[1].address}".replace(":", "/"), timeout=60)
        else:
            sandbox.fault(master.name, act)
            left -= 1
        found[act] = outages(writers, master, began)
        if act != "switch":
            baton.api(f"ack-recovery/{baton.wait_recovered(master.name)['Id']}?comment=measured")
        master = sandbox.node(writers[DIRECT].acks()[-1].node)
    return found


def one_round(options, missing: dict) -> dict[str, dict[str, float]]:
    with contextlib.ExitStack() as running:
        sandbox = running.enter_context(Sandbox.up(NAME, nodes=NODES, baton=options.baton, replace=True, semi_sync=True))
        every = ways.stores(sandbox.folder, missing) + ways.proxies(sandbox, options.baton, missing)
        for way in every:
            running.callback(way.close)
        ways.start(every)
        baton = running.enter_context(Baton(sandbox, options.baton, ACCOUNT | ways.NAMED | ways.settings(every)))
        baton.discover("n1")
        writers = {DIRECT: sandbox.writer(rate=options.rate, timeout=options.timeout)}
        writers |= {way.name: Finder(sandbox, way, ways.ALIAS, options.rate, options.timeout) for way in every}
        for writer in writers.values():
            running.enter_context(writer)
        return live(sandbox, baton, writers)


def main() -> int:
    parser = _report.parser("publishing", __doc__)
    parser.add_argument("--rounds", type=int, default=5)
    parser.add_argument("--rate", type=float, default=50, help="writes a second, of each writer")
    parser.add_argument("--timeout", type=float, default=0.25, help="seconds after which a writer gives a connection up")
    options = _report.parsed(parser)
    missing, before, rounds = ways.fetch_all(_report.tell), _report.load(), []
    for name, why in missing.items():
        _report.tell(f"without {name}: {why}")
    for number in range(options.rounds):
        _report.tell(f"round {number + 1} of {options.rounds}")
        rounds.append(one_round(options, missing))

    def cell(act: str, name: str) -> str:
        times = [one[act][name] for one in rounds]
        return f"{statistics.median(times):,.0f} ({max(times):,.0f})"
    _report.table([["ms without a write: median (most)", *ACTS], *([name, *(cell(act, name) for act in ACTS)] for name in rounds[0]["hang"])])
    print(f"{options.rounds} rounds; ProxySQL is a stand-in that routes nothing. {_report.machine(before)}")
    return 0


if __name__ == "__main__":
    sys.exit(main())
