# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Compares `--output json` of `baton -c` and of the client with the responses of a service on the same backend.

Every command that the help lists must have a row in EXAMPLES, be in TESTED_IN_UNITS, or refuse the flag.
"""

import argparse
import contextlib
import json
import os
import pathlib
import re
import shlex
import subprocess
import sys
import tempfile
import urllib.request

import backend
import comparing
import engines
import golden
import run

FIXTURE = golden.FOLDER / "shown"
MORE = {"servers": [], "rows": {"host_attributes": [
    {"hostname": "*", "attribute_name": "shop.example.com", "attribute_value": "shop1:3306"}]}}
# These count time, or name the process.
VARYING = {"SecondsSinceLastSeen", "ElapsedDowntime", "DowntimeRemainingSeconds", "Expiration", "ProcessingNodeToken"}
# These need database servers, raft or a job: see tests/unit/cli and tests/unit/client.
TESTED_IN_UNITS = {"correlate-binlog-pos", "correlate-relaylog-pos", "find-binlog-entry", "job", "last-executed-relay-entry",
                   "last-pseudo-gtid", "locate-gtid-errant", "master-pos-wait", "raft-health", "raft-leader", "raft-leader-hostname",
                   "which-gtid-errant"}


def key(host: str, port: int = 3306) -> dict:
    return {"Hostname": host, "Port": port}


def instances(*hosts: str):
    return lambda get: [get(f"instance/{host}/3306") for host in hosts]


def part(path: str, name: str):
    return lambda get: get(path)[name]


def value(constant):
    return lambda _: constant


# The command, and what it prints: the response of an endpoint, or a function of the service's responses.
EXAMPLES = [
    ("all-clusters-masters", "masters"),
    ("all-instances", "all-instances"),
    ("api -P clusters", "clusters"),
    ("bulk-instances", "bulk-instances"),
    ("bulk-promotion-rules", "bulk-promotion-rules"),
    ("can-replicate-from -i shop2 -d shop1", value(True)),
    ("can-replicate-from-gtid -i shop2 -d shop1", value(True)),
    ("check-global-recoveries", "check-global-recoveries"),
    ("cluster-pool-instances", lambda get: {"shop1:3306": get("cluster-pool-instances/shop1:3306")}),
    ("clusters", "clusters"),
    ("clusters-alias", "clusters-info"),
    ("dominant-dc", value("")),
    ("downtimed", "downtimed"),
    ("failover-brake", "v2/failover-brake"),
    ("failover-pauses", "v2/failover-pauses"),
    ("find -pattern ^maria", instances("maria1", "maria2")),
    ("find -pattern nothing", value([])),
    ("get-candidate-replica -i shop1", "instance/shop2/3306"),
    ("get-cluster-heuristic-lag -alias shop", value(90)),
    ("history -i shop2", "v2/history/instance/shop2/3306"),
    ("history -alias shop", "v2/history/shop"),
    ("in-maintenance -i shop1", value(False)),
    ("in-maintenance -i shop2", value(True)),
    ("instance -i shop2", "instance/shop2/3306"),
    ("instance-status -i shop3:3307", "instance/shop3/3307"),
    ("internal-suggest-promoted-replacement -i shop1 -d shop2", "instance/shop2/3306"),
    ("is-replicating -i shop2", value(True)),
    ("is-replication-stopped -i shop2", value(False)),
    ("jobs", "v2/jobs"),
    ("resolve -i 127.0.0.1:{port}", "resolve/127.0.0.1/{port}"),
    ("restart-replica-statements -i shop2 -statement x", "restart-replica-statements/shop2/3306?q=x"),
    ("search -pattern maria", "search/maria"),
    ("show-resolve-hosts", "hostname-resolve-cache"),
    ("show-unresolve-hosts", value({"shop1": "shop-vip.example.com"})),
    ("tag-value -i shop2 -tag role", "tag-value/shop2/3306/role"),
    ("tagged -tag role", "tagged?tag=role"),
    ("tags -i shop1", value([])),
    ("tags -i shop2", "tags/shop2/3306"),
    ("topology -alias shop", "topology/shop"),
    ("topology-tabulated -alias shop", "topology-tabulated/shop"),
    ("topology-tags -alias shop", "topology-tags/shop"),
    ("which-broken-replicas -i shop1", value([])),
    ("which-cluster -i shop2", "cluster-info/shop"),
    ("which-cluster-alias -i shop2", "cluster-info/shop"),
    ("which-cluster-domain -i shop2", "cluster-info/shop"),
    ("which-cluster-gh-ost-replicas -alias shop", instances("shop2")),
    ("which-cluster-instances -alias shop", "cluster/shop"),
    ("which-cluster-master -alias shop", "master/shop"),
    ("which-cluster-osc-replicas -alias shop", "cluster-osc-replicas/shop"),
    ("which-cluster-osc-running-replicas -alias maria", value([])),
    ("which-downtimed-instances -alias shop", "downtimed/shop"),
    ("which-heuristic-cluster-pool-instances -alias shop", "heuristic-cluster-pool-instances/shop"),
    ("which-heuristic-domain-instance -alias shop", value(key("shop1"))),
    ("which-instance -i shop2", "instance/shop2/3306"),
    ("which-lost-in-recovery", value([])),
    ("which-master -i shop1", value(None)),
    ("which-master -i shop2", part("instance/shop2/3306", "MasterKey")),
    ("which-replicas -i shop1", "instance-replicas/shop1/3306"),
    ("which-replicas -i shop3:3307", value([])),
]
# Their values depend on the time and on the process that analyses, so only the names of the members are compared.
EXPLANATIONS = [("explain -i shop2", "v2/explain/instance/shop2/3306"), ("explain -alias gone", "v2/explain/gone")]


def steady(found):
    """Without the values that differ from one call to the next."""
    if isinstance(found, dict):
        return {name: type(each).__name__ if name in VARYING else steady(each) for name, each in sorted(found.items())}
    return [steady(each) for each in found] if isinstance(found, list) else found


class Commands:
    """Runs commands on the backend of a service, or through the service."""

    def __init__(self, service: golden.Baton) -> None:
        self._service, self.port = service, str(service.client.port)
        self.url = f"http://127.0.0.1:{self.port}/api"
        self.sides = {"backend": ["-config", str(service.config), "-skip-continuous-registration"], "client": ["--api", self.url]}
        without_jobs = re.sub(r"\nJobs.*(\n\t.*)+", "", self.call("backend", "help").stdout)  # those go to the client
        self.names = {"backend": re.findall(r"^\t(\S+)", without_jobs, re.MULTILINE),
                      "client": re.findall(r"^  (\S+)", self.call("client", "-h").stdout.partition("Commands:")[2], re.MULTILINE)}

    def call(self, side: str, words: str) -> subprocess.CompletedProcess:
        argv = [self._service.binary, *self.sides[side], *shlex.split(words.replace("{port}", self.port))]
        return subprocess.run(argv, capture_output=True, text=True, stdin=subprocess.DEVNULL, timeout=60, check=False)

    def get(self, path: str):
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"{self.url}/{path.replace('{port}', self.port)}", timeout=60) as response:
            found = json.load(response)
        return found["Details"] if isinstance(found, dict) and "Code" in found else found

    def compare(self, side: str, words: str, wanted) -> list[str]:
        """What is wrong with the JSON; the exit code must be that of the text."""
        done, as_text = self.call(side, f"{words} --output json"), self.call(side, words)
        if done.returncode != as_text.returncode:
            return [f"exit code {done.returncode}, with text {as_text.returncode}: {done.stderr}"]
        try:
            found = json.loads(done.stdout)
        except json.JSONDecodeError as error:
            return [f"not one JSON document: {error}", done.stdout, done.stderr]
        return run.differences("JSON", *("\n".join(comparing.lines(steady(one))) for one in (wanted, found)))

    def fails(self, side: str, words: str, code: int, text: str) -> list[str]:
        done = self.call(side, words)
        if done.returncode == code and not done.stdout and text in done.stderr:
            return []
        return [f"{words}: wanted exit code {code} and '{text}', found {done.returncode}: {done.stdout[:200]}{done.stderr}"]


def examples(commands: Commands):
    for words, source in [*EXAMPLES, ("which-api", value(commands.url))]:
        sides = [side for side, names in commands.names.items() if words.split()[0] in names]
        if not sides:
            yield words, ["there is no such command"]
        for side in sides:
            wanted = commands.get(source) if isinstance(source, str) else source(commands.get)
            yield f"{side} {words}", commands.compare(side, f"-c {words}", wanted)


def refusals(commands: Commands):
    tested = {words.split()[0] for words, _ in EXAMPLES} | TESTED_IN_UNITS
    tested |= {"active-nodes", "dump-config", "explain", "readiness", "replication-analysis", "which-api"}
    tested.add("drains")  # needs a leader, which this service is not: see system/switchover/draining.py
    before = commands.get("all-instances")
    for side, names in commands.names.items():
        wrong = [] if len(names) > 100 else [f"the help lists only {len(names)} commands"]
        for name in sorted(set(names) - tested):
            server = "" if side == "client" else "-i shop2"
            wrong += commands.fails(side, f"-c {name} {server} --output json", 1, "has no JSON output")
        yield f"{side}: every other command refuses", wrong
    yield "nothing was changed", commands.compare("backend", "-c all-instances", before)
    for words in ("help", "-c help", "http", "init", "backup file", "restore file", "grants mysql84", "config --print-sample",
                  "hooks --try x"):
        yield words, commands.fails("backend", f"{words} --output json", 2, "has no JSON output")
    for side, code in (("backend", 2), ("client", 1)):
        yield f"{side}: unknown format", commands.fails(side, "-c clusters --output yaml", code, "text or json")
        yield f"{side}: unknown server", commands.fails(side, "-c which-master -i 127.0.0.1:1 --output json", 1, "127.0.0.1:1")


def others(commands: Commands):
    def printed(words: str, side: str = "backend"):
        return json.loads(commands.call(side, f"{words} --output json").stdout)

    def same(wanted, found) -> list[str]:
        return [] if wanted == found else [f"wanted {wanted}, found {found}"]

    for side in commands.sides:
        for words, path in EXPLANATIONS:
            yield f"{side} {words}", same(sorted(commands.get(path)), sorted(printed(f"-c {words}", side)))
    yield "client replication-analysis", commands.compare("client", "-c replication-analysis", commands.get("replication-analysis"))
    marked = [key("gone1"), key("shop2")]  # in downtime or maintenance
    yield "backend replication-analysis", commands.compare("backend", "-c replication-analysis", [
        one for one in commands.get("replication-analysis") if one["AnalyzedInstanceKey"] not in marked])
    yield "client readiness", commands.compare("client", "-c readiness -alias shop", commands.get("v2/readiness/shop"))
    yield "backend readiness", same([("shop", key("shop2"))],
                                    [(one["alias"], one["successor"]) for one in printed("-c readiness -alias shop")])
    yield "several instances", commands.compare("backend", "-c which-master -i shop2,shop1", [key("shop1"), None])
    yield "the second one fails", commands.compare("backend", "-c which-master -i shop2,127.0.0.1:1,shop2", [key("shop1")])
    yield "text is the default", same("shop1:3306\n", commands.call("backend", "-c which-master -i shop2 --output text").stdout)
    node = next(one for one in commands.get("health")["AvailableNodes"] if one["Hostname"] == "another-node")
    yield "active-nodes", same([node | {"ExtraInfo": "HttpMode", "Command": "http"}],
                               [one for one in printed("-c active-nodes") if one["Hostname"] == "another-node"])
    yield "dump-config", same("/golden-status", printed("-c dump-config")["StatusEndpoint"])
    yield "hooks", same(["echo <a>"], printed("hooks")["PostFailoverProcesses"])
    yield "config --check", same((True, []), tuple(printed("config --check")[name] for name in ("good", "errors")))
    missing = printed("config --check /nonexistent")
    yield "config --check fails", same((False, True), (missing["good"], "/nonexistent" in missing["errors"][0]))
    version = printed("version")
    yield "version", same(commands.call("backend", "version").stdout, f"{version['version']}\n{version['commit']}\n")
    yield "doctor rules", same([line.split(maxsplit=1) for line in commands.call("backend", "doctor rules").stdout.splitlines()],
                               [[rule["rule"], rule["finds"]] for rule in printed("doctor rules")])


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__.splitlines()[0])
    parser.add_argument("--baton", required=True, help="the binary")
    binary = os.path.abspath(parser.parse_args().baton)
    description = golden.read(FIXTURE / "service.json")
    passed = failed = 0
    with (contextlib.closing(engines.Sqlite(run.migrator(binary))) as engine, engine.backend() as store,
          tempfile.TemporaryDirectory(prefix="baton-json-") as folder):
        backend.fill(store, backend.describe(FIXTURE / "backend.json"))
        backend.fill(store, MORE)
        settings = run.COMMON | store.settings | description["config"] | {"PostFailoverProcesses": ["echo <a>"]}
        service = golden.Baton(binary=binary, settings=settings, folder=pathlib.Path(folder))
        try:
            service.start(arguments=description["arguments"])
            commands = Commands(service)
            for group in (examples, others, refusals):
                for name, wrong in group(commands):
                    passed, failed = passed + (not wrong), failed + bool(wrong)
                    print(f"case {name}: {'FAILED' if wrong else 'passed'}", *wrong, sep="\n  ", flush=True)
        finally:
            service.stop_surely()
    print(f"{passed} passed, {failed} failed")
    return 1 if failed else 0


if __name__ == "__main__":
    sys.exit(main())
