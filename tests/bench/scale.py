# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench scale: one Baton with thousands of simulated servers in clusters of ten, and a real cluster among them.

For each size: discovery from the masters, a restart, steady probing, console and web page, failovers of the real cluster, and a tenth
of the clusters falling silent. Size 0 has only the real cluster. At the largest size, the previous release runs beside this one for a
while, with a simulator of its own, because the speed of a shared machine varies from minute to minute.

--release, as an option of ./dev, measures the service as it is shipped.
"""

import contextlib
import itertools
import operator
import os
import statistics
import sys
import time

from harness import ApiError, Baton, BatonError
from sandbox import CannotBeHad, Sandbox, SandboxError

from ._report import load, machine, numbers, parsed, parser, percentile, processor_seconds, resident_megabytes, table, tell
from ._simulator import CLUSTER_SIZE, POLL, Simulator
from ._viewers import console_seconds, console_starter, web_seconds

NAME = "bench-scale"
PATIENCE = 300
MOST_LOAD = 0.75  # of the cores; the simulators need the rest
BASE_PORTS = itertools.cycle(range(25001, 27001, 20))
ROWS = {"discovered": "first start until all are probed, s", "restarted": "restart until all are probed, s (30)",
        "interval": "interval between probes, p99, s (5.3)", "cores": "Baton's CPU, cores",
        "simulator": "the simulator's CPU, cores",
        "memory": "resident memory, MB (500)", "console": "console starts and lists the clusters, s (3; 2 x size 1000)",
        "console_cluster": "console opens a cluster, s", "web": "web page lists the clusters, s (3; 2 x size 1000)",
        "web_cluster": "web page opens a cluster, s", "failover": "real master killed, ms (2 x size 0)",
        "failover_console": "the same while a console connects, ms (2 x size 0)",
        "silent": "interval beside the silent servers, p99, s (5.3)",
        "cores_ratio": "CPU as a ratio to the previous release's (1.1)", "memory_ratio": "memory as such a ratio (1.1)",
        "failover_ratio": "a failover's time as such a ratio (1.1)"}


def medians(options, measure_once):
    runs = [measure_once() for _ in range(options.n)]
    return {key: statistics.median(run[key] for run in runs) for key in runs[0]}


def baton_for(simulator, models, binary):
    return Baton(models, binary, {"DiscoverySeeds": simulator.masters, "InstancePollSeconds": POLL, "HostnameResolveMethod": "none"})


def seconds_until_probed(baton, simulator, size):
    simulator.ask("forget_probes")
    began = time.monotonic()
    baton.start(seconds=PATIENCE)
    baton.wait_for(lambda: simulator.ask("probed") >= size, PATIENCE, f"not all of {size} servers are probed")
    return time.monotonic() - began


def cores_used(seconds, *pids):
    began, used = time.monotonic(), [processor_seconds(pid) for pid in pids]
    time.sleep(seconds)
    return [(processor_seconds(pid) - before) / (time.monotonic() - began) for pid, before in zip(pids, used, strict=True)]


def failover_alone(baton, other):
    """A Baton pauses its routine work for a failover, and the other one would take the cores that this frees."""
    other.suspend()
    try:
        time.sleep(2 * POLL)  # it has been suspended itself, and catches up
        return failover_milliseconds(baton)
    finally:
        other.resume()


def ratios(baton, previous, options):
    """Their failovers alternate, and are repeated more often because they vary more."""
    if sum(cores_used(options.seconds, baton.pid, previous.pid)) > MOST_LOAD * len(os.sched_getaffinity(0)):
        tell("no ratios, because the two would compete for this machine's cores: use --release, or fewer servers")
        return {}
    figures = medians(options, lambda: {"cores_ratio": operator.truediv(*cores_used(options.seconds, baton.pid, previous.pid)),
                                        "memory_ratio": resident_megabytes(baton.pid) / resident_megabytes(previous.pid)})
    outages = [(failover_alone(baton, previous), failover_alone(previous, baton)) for _ in range(3 * options.n)]
    tell("failovers in ms, this build/the previous release: " + " ".join(f"{own:.0f}/{other:.0f}" for own, other in outages))
    return figures | {"failover_ratio": operator.truediv(*map(statistics.median, zip(*outages, strict=True)))}


def settle(baton, models, size, options):
    """After a start, Baton reads each server's settings and privileges. Waits for that, and compares with the previous release."""
    if not options.previous or size == 0 or size < max(options.sizes) - CLUSTER_SIZE:
        time.sleep(max(2 * POLL, size / 50))
        return {}
    with Simulator(size, *models.nodes) as simulator, contextlib.ExitStack() as ending:
        previous = ending.push(baton_for(simulator, models, options.previous))
        seconds_until_probed(previous, simulator, size)
        time.sleep(max(2 * POLL, size / 50))
        figures = ratios(baton, previous, options)
    time.sleep(2 * POLL)
    return figures


def steady_state(baton, simulator, seconds):
    simulator.ask("take_intervals")
    own, simulated = cores_used(seconds, baton.pid, simulator.process.pid)
    return {"interval": percentile(simulator.ask("take_intervals"), 0.99), "cores": own, "simulator": simulated,
            "memory": resident_megabytes(baton.pid)}


def failover_milliseconds(baton, start_console=None):
    """Each run has other ports: Baton would fence a server that has the address of an old master."""
    with Sandbox.up(f"{NAME}-real", baton=baton.binary, base_port=next(BASE_PORTS), replace=True) as real:
        baton.discover(real.master.address)
        baton.wait_discovered(real.master.address, len(real.nodes), PATIENCE)
        with real.writer(rate=100) as writer, contextlib.ExitStack() as ending:
            time.sleep(2)
            if start_console:
                ending.enter_context(start_console()).wait(lambda _: True, PATIENCE, "the console's window")
            killed = real.fault("n1", "kill9")
            outage = writer.await_ack(killed, 60, other_than="n1").at - killed
        baton.wait_recovered(real.master.address)
        for node in real.nodes:
            baton.api(f"forget/{node.host}/{node.port}")
    return outage * 1000


def measure(models, size, options, figures):
    """Adds to `figures` as it goes, so that a size at which Baton fails keeps its earlier ones."""
    with Simulator(size, *models.nodes) as simulator, contextlib.ExitStack() as ending:
        baton = ending.push(baton_for(simulator, models, options.baton))
        figures["discovered"] = seconds_until_probed(baton, simulator, size)
        baton.wait_stored()
        baton.stop()
        figures["restarted"] = seconds_until_probed(baton, simulator, size)
        figures |= settle(baton, models, size, options)
        figures |= medians(options, lambda: steady_state(baton, simulator, options.seconds if size else 1))
        start_console = ending.enter_context(console_starter(baton, options.console))
        if size:
            figures |= medians(options, lambda: console_seconds(start_console, simulator.masters) | web_seconds(baton, simulator.masters))
        figures |= medians(options, lambda: {"failover": failover_milliseconds(baton),
                                             "failover_console": failover_milliseconds(baton, start_console)})
        simulator.ask("silence")
        simulator.ask("take_intervals")
        time.sleep(2 * options.seconds if size else 0)
        figures["silent"] = percentile(simulator.ask("take_intervals"), 0.99)


def main():
    made = parser("scale", __doc__)
    made.add_argument("--sizes", type=numbers, default=[0, 1000, 10000], help="numbers of simulated servers (0,1000,10000)")
    made.add_argument("--seconds", type=int, default=12, help="how long each measurement of probing takes (12)")
    made.add_argument("-n", type=int, default=5, help="how many measurements each median is taken of (5)")
    made.add_argument("--console", required=True, help="the console-driver program")
    made.add_argument("--previous", help="the baton program of the previous release")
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
