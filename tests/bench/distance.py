# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""./dev bench distance: for how many round trips writes are down when all hosts are far apart. Needs root.

Three servers under `lossless` switch over, and then the new master is killed. That is done by one Baton node on a host of its own, by a
raft group with a node beside each server, and by a script on the servers' own hosts, which checks nothing. Each host has a client
that writes to its own server. Never asserts the budget.
"""

import argparse
import collections
import contextlib
import dataclasses
import datetime
import statistics
import sys
import time
from collections.abc import Iterator

from harness import Baton, RaftGroup
from sandbox import CannotBeHad, Sandbox, now, process
from sandbox.distance import apart
from sandbox.flavours import FLAVOURS, flavour
from sandbox.grants import ACCOUNT as BATON_ACCOUNT
from sandbox.node import Node
from sandbox.writer import Writer

from . import _report
from .durability import DURABLE
from .takeover import ACCOUNT

ACTORS = ("script", "one node", "raft")
SWITCHOVER, KILLED, HUNG = "switchover", "master killed", "master hangs"
BUDGETS = {SWITCHOVER: 12, KILLED: 35}
PAIR_BUDGET = 30
RAFT_ADDS = 8
LIMIT = 120
SETTINGS = ACCOUNT | {"Durability": "lossless"}


@dataclasses.dataclass
class Outage:
    """By the wall clock, which the servers and Baton share."""

    began: float
    seconds: float
    estimate: float | None = None
    went_alone: bool = False


class Cluster:
    """The servers, and a client on each host."""

    def __init__(self, sandbox: Sandbox, writers: dict[str, Writer]) -> None:
        self.sandbox, self.writers = sandbox, writers
        self.kind = flavour(sandbox.master.flavor)

    def first_write(self, server: str, after: float) -> float:
        """A row that was sent before may have waited for the promotion."""
        return float(process.wait_until(lambda: next((ack.at for ack in self.writers[server].acks() if ack.at > after), None), LIMIT,
                                        f"{server} accepts no write"))

    def outage(self, since: float, server: str) -> Outage:
        return Outage(since + time.time() - now(), self.first_write(server, since) - since)

    def outage_of_switchover(self) -> Outage:
        self.first_write("n2", 0)
        return self.outage(self.writers["n1"].acks()[-1].at, "n2")

    def point(self, replica: Node, source: Node) -> None:
        replica.sql(f"STOP {self.kind.replica_word}; " + "; ".join(self.kind.attach(source.host, source.port, True, False, "", 0)))

    def promote(self, server: Node) -> None:
        server.sql(f"STOP {self.kind.replica_word}; {self.kind.semi_sync_switch(True)}; SET GLOBAL read_only = 0")

    @staticmethod
    def unacknowledged_commits(server: Node) -> int:
        return int(server.sql("SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_%_no_tx'")[0]["Value"])

    def await_acknowledgers(self, master: Node, count: int) -> None:
        question = self.kind.semi_sync_clients()
        process.wait_until(lambda: int(master.sql(question)[0]["Value"]) == count, LIMIT, "too few replicas acknowledge")


def attach_old_master(cluster: Cluster, n1: Node, n2: Node) -> None:
    side = "slave" if cluster.kind.replica_word == "SLAVE" else "replica"
    n1.sql(f"{cluster.kind.semi_sync_switch(False)}; SET GLOBAL rpl_semi_sync_{side}_enabled = 1")
    if cluster.kind.family == "mariadb":
        n1.sql("SET GLOBAL gtid_slave_pos = @@gtid_current_pos")
    cluster.point(n1, n2)


def by_script(cluster: Cluster) -> Iterator[tuple[str, Outage]]:
    n1, n2, n3 = cluster.sandbox.nodes
    cluster.point(n3, n2)
    cluster.await_acknowledgers(n2, 1)
    n1.sql("SET GLOBAL read_only = 1")
    cluster.sandbox.caught_up("n2", "n1")
    cluster.promote(n2)
    yield SWITCHOVER, cluster.outage_of_switchover()
    attach_old_master(cluster, n1, n2)
    cluster.await_acknowledgers(n2, 2)
    killed = cluster.sandbox.fault("n2", "kill9")
    cluster.point(n3, n1)
    cluster.promote(n1)
    yield KILLED, cluster.outage(killed, "n1")


def pair_by_script(cluster: Cluster) -> Iterator[tuple[str, Outage]]:
    """Nearly all of this outage is the handshake of the old master."""
    n1, n2 = cluster.sandbox.nodes
    n1.sql("SET GLOBAL read_only = 1")
    cluster.sandbox.caught_up("n2", "n1")
    cluster.promote(n2)
    attach_old_master(cluster, n1, n2)
    yield SWITCHOVER, cluster.outage_of_switchover()


def await_rest(baton: Baton, master: Node) -> dict:
    """Returns the cluster's readiness, once Baton has had two rounds of probes after the last change."""
    def readiness() -> dict | None:
        return next((one for one in baton.get("v2/readiness") if one["ready"] and one["protection"]["state"] == "protected"
                     and len(one["protection"]["acknowledgers"]) == len(baton.sandbox.nodes) - 1
                     and master.address not in one["protection"]["acknowledgers"]), None)
    baton.wait_for(readiness, LIMIT, "the cluster is not ready")
    time.sleep(6)
    return dict(baton.wait_for(readiness, LIMIT, "the cluster is not ready"))


def alarms_during(batons: list[Baton], minutes: float) -> list[str]:
    """What any node logs above the level INFO, its problems, and the reasons why the first would not fail over."""
    logged, end = [len(baton.log_text()) for baton in batons], now() + minutes * 60
    alarms: dict[str, None] = {}
    while now() < end:
        found = [f"problem: {one['code']}" for baton in batons for one in baton.findings()]
        found += [f"not ready: {one['blockers']}" for one in batons[0].get("v2/readiness") if not one["ready"]]
        found += [one["protection"]["state"] for one in batons[0].get("v2/readiness") if one["protection"]["state"] != "protected"]
        alarms |= {f"{time.strftime('%H:%M')} {text}": None for text in found}
        time.sleep(1)
    lines = [line for baton, began in zip(batons, logged, strict=True) for line in baton.log_text()[began:].splitlines()]
    return [*alarms, *(line for line in lines if " INFO " not in line)]


def by_baton(cluster: Cluster, batons: list[Baton], options: argparse.Namespace) -> Iterator[tuple[str, Outage]]:
    n1, n2, *_ = cluster.sandbox.nodes
    baton = batons[0]
    baton.discover("n1")
    baton.wait_discovered("n1", len(cluster.sandbox.nodes), LIMIT)
    await_rest(baton, n1)
    if options.watch:
        alarms = alarms_during(batons, options.watch)
        _report.tell("\n".join([f"{len(alarms)} alarms in {options.watch:g} minutes", *alarms]))
    order = f"graceful-master-takeover-auto/{n1.address}/{n2.address}".replace(":", "/")
    planned = baton.api(f"{order}?plan=1", timeout=LIMIT)
    baton.get(order, timeout=LIMIT)
    yield SWITCHOVER, dataclasses.replace(cluster.outage_of_switchover(), estimate=planned["outageMicroseconds"] / 1e6)
    if options.pair:
        return
    baton.get("ack-all-recoveries?comment=bench")
    baton.api(f"register-candidate/{n1.host}/{n1.port}/prefer")
    ready, logged = await_rest(baton, n2), len(baton.log_text())
    unacknowledged = cluster.unacknowledged_commits(n1)
    outage = cluster.outage(cluster.sandbox.fault("n2", "hang" if options.hang else "kill9"), "n1")
    baton.wait_recovered(n2.address, LIMIT)
    went_alone = "commits alone" in baton.log_text()[logged:] or cluster.unacknowledged_commits(n1) > unacknowledged
    estimate = None if options.hang else ready["expectedOutageMs"] / 1000
    yield HUNG if options.hang else KILLED, dataclasses.replace(outage, estimate=estimate, went_alone=went_alone)


@contextlib.contextmanager
def running_nodes(sandbox: Sandbox, actor: str, binary: str) -> Iterator[list[Baton]]:
    """The leader comes first. Under raft, it is beside neither master."""
    if actor == "one node":
        with Baton(sandbox, binary, SETTINGS) as baton:
            yield [baton]
        return
    with contextlib.closing(RaftGroup(sandbox, binary, SETTINGS, ("n1", "n2", "n3"))) as group:
        group.start()
        yield [group.lead_by(group.nodes[2]), *group.nodes[:2]]


def statements_during(sandbox: Sandbox, outage: Outage, round_trip: float) -> list[tuple[float, str]]:
    """How each request of Baton began, on the servers that still run."""
    found, latest = [], collections.defaultdict(float)
    for node in (one for one in sandbox.nodes if one.alive):
        rows = node.sql("SELECT UNIX_TIMESTAMP(event_time) AS at, thread_id, command_type, CONVERT(argument USING utf8) AS text "
                        f"FROM mysql.general_log WHERE user_host LIKE '%{BATON_ACCOUNT}%' OR command_type <> 'Query'")
        for row in rows:
            at, session = float(row["at"]), f"{node.name} {row['thread_id']:>4}"
            if at - latest[session] > round_trip / 2 and -1 < at - outage.began < outage.seconds:
                found.append((at, f"{session}  {' '.join((row['text'] or row['command_type']).split())[:110]}"))
            latest[session] = at
    return found


def steps_during(baton: Baton, outage: Outage) -> list[tuple[float, str]]:
    steps = baton.dossier(baton.recoveries()[0]["UID"])["steps"]
    names = {node.host: node.name for node in baton.sandbox.nodes}
    found = [(datetime.datetime.fromisoformat(step["startedAt"]).timestamp(),
              f"step {step['kind']} {names.get(next(iter((step['target'] or {}).values()), None), step['hooks'])}") for step in steps]
    return [(at, text) for at, text in found if -1 < at - outage.began < outage.seconds]


def tell_timeline(events: list[tuple[float, str]], outage: Outage, round_trip: float) -> None:
    for at, text in sorted([*events, (outage.began, "WRITES STOP"), (outage.began + outage.seconds, "WRITES GO ON")]):
        _report.tell(f"{(at - outage.began) / round_trip:6.1f}  {text}")


def one_round(name: str, round_trip_ms: int, actor: str, options: argparse.Namespace) -> Iterator[tuple[str, Outage]]:
    logs = ("--general-log=1", "--log-output=TABLE") if options.statements else ()
    with Sandbox.up(options.name, flavor=name, nodes=2 if options.pair else 3, semi_sync=True, netns=True, options=(*DURABLE, *logs),
                    baton=options.baton, replace=True) as sandbox, \
            apart(sandbox, round_trip_ms, options.unsteady), contextlib.ExitStack() as ending:
        sandbox.master.sql("SET GLOBAL read_only = 0")  # otherwise it is known to start writable
        rate = 10 if options.watch else 200
        writers = {node.name: sandbox.writer(rate=rate, retry=1 / rate, timeout=LIMIT, nodes=[node.name], home=node.name)
                   for node in sandbox.nodes}
        for writer in writers.values():
            ending.callback(writer.start(0).stop)
        cluster = Cluster(sandbox, writers)
        cluster.first_write("n1", 0)
        if actor == "script":
            yield from (pair_by_script if options.pair else by_script)(cluster)
            return
        batons = ending.enter_context(running_nodes(sandbox, actor, options.baton))
        for event, outage in by_baton(cluster, batons, options):
            yield event, outage
            if options.steps or options.statements:
                statements = statements_during(sandbox, outage, round_trip_ms / 1000) if options.statements else []
                tell_timeline(steps_during(batons[0], outage) + statements, outage, round_trip_ms / 1000)
        lost = [row for writer in writers.values() for row in writer.lost("n2" if options.pair else "n1")]
        if lost:
            raise SystemExit(f"{len(lost)} acknowledged rows are lost")


def measure(name: str, round_trip_ms: int, options: argparse.Namespace) -> Iterator[list[str]]:
    outages: dict[tuple[str, str], list[Outage]] = collections.defaultdict(list)
    for actor in (options.actor or list(ACTORS[:2] if options.pair else ACTORS)) * options.rounds:
        for event, outage in one_round(name, round_trip_ms, actor, options):
            _report.tell(f"{name}, {round_trip_ms} ms, {actor}, {event}: {outage.seconds * 1000:.0f} ms")
            outages[event, actor].append(outage)
    for (event, actor), all_rounds in sorted(outages.items()):
        milliseconds = statistics.median(one.seconds for one in all_rounds) * 1000
        budget = PAIR_BUDGET if options.pair else BUDGETS.get(event, 0) + (RAFT_ADDS if actor == "raft" else 0)
        trips = milliseconds / round_trip_ms
        estimates = [one.estimate * 1000 for one in all_rounds if one.estimate]
        yield [name, str(round_trip_ms), event, actor, f"{milliseconds:.0f}",
               _report.beside(trips, budget, "{:.1f}") if estimates and round_trip_ms > 10 else f"{trips:.1f}",
               f"{statistics.median(estimates):.0f}" if estimates else "-", str(sum(one.went_alone for one in all_rounds))]


def main() -> int:
    parser = _report.parser("distance", __doc__)
    parser.add_argument("--flavor", action="append", choices=list(FLAVOURS), help="repeat for more (default: mariadb, mysql84)")
    parser.add_argument("--round-trips", type=_report.numbers, default=[2, 80], help="in milliseconds, even numbers (default: 2,80)")
    parser.add_argument("--actor", action="append", choices=ACTORS, help="repeat for more (default: all)")
    parser.add_argument("-n", "--rounds", type=int, default=5, help="each with new servers (default: 5)")
    parser.add_argument("--pair", action="store_true", help="only a switchover, in a cluster of two servers")
    parser.add_argument("--hang", action="store_true", help="Baton's master hangs instead of being killed")
    parser.add_argument("--unsteady", action="store_true", help="the delay varies, and 1 %% of the packets is lost")
    parser.add_argument("--watch", type=float, default=0, metavar="MINUTES", help="first list Baton's false alarms for that long")
    parser.add_argument("--steps", action="store_true", help="show after how many round trips each of Baton's steps begins")
    parser.add_argument("--statements", action="store_true", help="show that also for each statement, from the servers' general logs")
    parser.add_argument("--name", default="bench-distance", help="of the sandbox")
    options = _report.parsed(parser)
    before, rows = _report.load(), [["servers", "round trip", "event", "by", "ms", "round trips", "estimate, ms", "went alone"]]
    try:
        for name in options.flavor or ("mariadb", "mysql84"):
            for round_trip_ms in options.round_trips:
                rows += measure(name, round_trip_ms, options)
    except CannotBeHad as error:
        _report.tell(str(error))
        return int(error.exit_code)
    print(f"\nMedian time without a write. {_report.machine(before)}\n")
    _report.table(rows)
    return 0


if __name__ == "__main__":
    sys.exit(main())
