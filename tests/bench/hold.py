# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench hold: switchovers under load through a real HAProxy that holds the traffic.

Four clients connect for each transaction and never retry. The pause is the longest time without an acknowledged write during a switchover,
so it includes the open transactions. The exit code is 1 if a statement failed or a row was lost.
"""

import itertools
import statistics
import sys

from harness import Baton, ways
from harness.clients import Clients
from harness.proxies import HaProxyHolding
from sandbox import Sandbox, programs
from sandbox.flavours import FLAVOURS, flavour

from . import _report
from .takeover import ACCOUNT

MEDIAN_MS = 150
NODES = 3


def pause_of_switchover(baton: Baton, clients: Clients, old, new) -> float:
    """Milliseconds."""
    baton.wait_discovered(old.name, NODES)
    clients.await_writes()
    first = len(clients.times) - 1
    baton.get(f"graceful-master-takeover-auto/{old.address}/{new.address}".replace(":", "/"), timeout=60)
    clients.await_writes()
    return max(after - before for before, after in itertools.pairwise(sorted(clients.times[first:]))) * 1000


def main() -> int:
    made = _report.parser("hold", __doc__)
    made.add_argument("--flavor", choices=list(FLAVOURS), default="mariadb")
    made.add_argument("-n", "--rounds", type=int, default=100, help="switchovers (default: 100)")
    made.add_argument("--off", action="store_true", help="without HAProxyHoldTraffic, for comparison")
    options = _report.parsed(made)
    before, kind = _report.load(), flavour(options.flavor)
    programs.fetch("haproxy", _report.tell)
    with Sandbox.up("bench-hold", flavor=options.flavor, nodes=NODES, baton=options.baton, replace=True, semi_sync=kind.semi_sync) as sb:
        proxy = HaProxyHolding(sb.folder)
        account = ACCOUNT if kind.family == "mariadb" else {}
        try:
            ways.start([proxy])
            with Baton(sb, options.baton, proxy.settings() | ways.NAMED | account | {"HAProxyHoldTraffic": not options.off}) as baton:
                baton.discover("n1")
                baton.wait_for(lambda: proxy.master(ways.ALIAS) == sb.master.address, 60, "the master is not published")
                turns = [sb.nodes[number % NODES] for number in range(options.rounds + 1)]
                with Clients(proxy) as clients:
                    pauses = [pause_of_switchover(baton, clients, old, new) for old, new in itertools.pairwise(turns)]
                lost = len(clients.lost(turns[-1]))
        finally:
            proxy.close()
    print(f"\nSwitchovers through HAProxy, {options.flavor} {kind.version()}. {_report.machine(before)}\n")
    _report.table([["switchovers", "rows", "failed", "lost", "median pause (ms)", "longest"],
                   [str(options.rounds), str(len(clients.rows)), str(len(clients.errors)), str(lost),
                    _report.beside(statistics.median(pauses), MEDIAN_MS, "{:.0f}"), f"{max(pauses):.0f}"]])
    for error in sorted(set(clients.errors))[:5]:
        _report.tell(error)
    return int(bool(clients.errors or lost))


if __name__ == "__main__":
    sys.exit(main())
