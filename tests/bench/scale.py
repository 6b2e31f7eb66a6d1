# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench scale: one Baton with thousands of simulated servers in clusters of ten, and a real cluster among them.

For each size: discovery from the masters, a restart, steady probing, console and web page, failovers of the real cluster, and a tenth
of the clusters falling silent. Size 0 has only the real cluster.
"""

import contextlib
import statistics
import sys
import time

from harness import ApiError, Baton, BatonError
from sandbox import CannotBeHad, Sandbox, SandboxError

from ._report import load, machine, numbers, parsed, parser, percentile, processor_seconds, resident_megabytes, table, tell
from ._simulator import POLL, Simulator
from ._viewers import console_seconds, web_seconds

NAME = "bench-scale"
PATIENCE = 300
ROWS = {"discovered": "first start until all are probed, s", "restarted": "restart until all are probed, s (30)",
        "interval": "interval between probes, p99, s (5.25)", "cores": "Baton's CPU, cores (1)", "simulator": "the simulator's CPU, cores",
        "memory": "resident memory, MB (600)", "console": "console starts and lists the clusters, s (3)",
        "console_cluster": "console opens a cluster, s", "web": "web page lists the clusters, s (3)",
        "web_cluster": "web page opens a cluster, s",
        "failover": "real master killed, median, ms (1.5 x size 0)", "silent": "interval beside the silent servers, p99, s (5.25)"}


def seconds_until_probed(baton, simulator, size):
    simulator.ask("forget_probes")
    began = time.monotonic()
    baton.start(seconds=PATIENCE)
    baton.wait_for(lambda: simulator.ask("probed") >= size, PATIENCE, f"not all of {size} servers are probed")
    return time.monotonic() - began


def steady_state(baton, simulator, size, seconds):
    time.sleep(max(2 * POLL, size / 80))  # after a start, Baton reads each server's settings and privileges
    simulator.ask("take_intervals")
    began, used = time.monotonic(), [processor_seconds(pid) for pid in (baton.pid, simulator.process.pid)]
    time.sleep(seconds)
    took = time.monotonic() - began
    return {"interval": percentile(simulator.ask("take_intervals"), 0.99), "cores": (processor_seconds(baton.pid) - used[0]) / took,
            "simulator": (processor_seconds(simulator.process.pid) - used[1]) / took, "memory": resident_megabytes(baton.pid)}


def failover_milliseconds(baton, options, run):
    """Each run has other ports: Baton would fence a server that has the address of an old master."""
    with Sandbox.up(f"{NAME}-real", baton=options.baton, base_port=25001 + 20 * run, replace=True) as real:
        baton.discover(real.master.address)
        baton.wait_discovered(real.master.address, len(real.nodes), PATIENCE)
        with real.writer(rate=100) as writer:
            time.sleep(2)
            killed = real.fault("n1", "kill9")
            outage = writer.await_ack(killed, 60, other_than="n1").at - killed
        baton.wait_recovered(real.master.address)
        for node in real.nodes:
            baton.api(f"forget/{node.host}/{node.port}")
    return outage * 1000


def measure(models, size, options, figures):
    """Adds to `figures` as it goes, so that a size at which Baton fails keeps its earlier ones."""
    with Simulator(size, *models.nodes) as simulator:
        settings = {"DiscoverySeeds": simulator.masters, "InstancePollSeconds": POLL, "HostnameResolveMethod": "none"}
        with contextlib.ExitStack() as ending:
            baton = ending.push(Baton(models, options.baton, settings))
            figures["discovered"] = seconds_until_probed(baton, simulator, size)
            baton.wait_stored()
            baton.stop()
            figures["restarted"] = seconds_until_probed(baton, simulator, size)
            figures |= steady_state(baton, simulator, size, options.seconds if size else 1)
            if size:
                figures |= console_seconds(baton, simulator.masters) | web_seconds(baton, simulator.masters)
            figures["failover"] = statistics.median(failover_milliseconds(baton, options, run) for run in range(options.n))
            simulator.ask("silence")
            simulator.ask("take_intervals")
            time.sleep(options.seconds if size else 0)
            figures["silent"] = percentile(simulator.ask("take_intervals"), 0.99)


def main():
    made = parser("scale", __doc__)
    made.add_argument("--sizes", type=numbers, default=[0, 1000, 10000], help="numbers of simulated servers (0,1000,10000)")
    made.add_argument("--seconds", type=int, default=20, help="how long probing is measured (20)")
    made.add_argument("-n", type=int, default=3, help="failovers for each size (3)")
    options, before = parsed(made), load()
    results, failed = {size - size % 10: {} for size in options.sizes}, False
    try:
        with Sandbox.up(NAME, nodes=2, baton=options.baton, replace=True) as models:
            for size, figures in results.items():
                try:
                    measure(models, size, options, figures)
                except (ApiError, BatonError) as error:
                    failed = True
                    tell(f"{size} servers: {error}")
    except (CannotBeHad, SandboxError) as error:
        tell(str(error))
        return getattr(error, "exit_code", 1)
    print(f"\nGoals for 10,000 servers are in parentheses.\n{machine(before)}\n")
    table([["servers", *map(str, results)]] + [[label, *(f"{figures.get(key, float('nan')):,.2f}".replace("nan", "-")
                                                          for figures in results.values())] for key, label in ROWS.items()])
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
