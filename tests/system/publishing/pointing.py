# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The samples that point a virtual address or a name in DNS to the master: by themselves, and, in the long chaos, under an application
that knows nothing else."""

import itertools
import json
import os
import pathlib
import shutil
import signal
import statistics
import subprocess
import sys
import time
import unittest
from typing import NamedTuple

from harness.baton import free_port
from sandbox import SandboxError, process
from sandbox.network import Network
from sandbox.writer import Writer

from .. import servers
from ..failover.killing import Failover
from ..failover.sampling import PATH, SAMPLES, TRIAL, Sample
from ..stage import sandbox_name
from ..switchover.switching import AUTO, Switcher

ZONE, NAME = "db.test", "shop.db.test"
TTL = 5  # the default of the sample
needs_root = unittest.skipIf(os.getuid() != 0, "network namespaces need root")


def run(*argv) -> str:
    done = subprocess.run(list(map(str, argv)), env={"PATH": PATH}, capture_output=True, text=True, timeout=60, check=False)
    if done.returncode:
        raise SandboxError(f"{' '.join(map(str, argv))}: {done.stderr}{done.stdout}")
    return done.stdout


class Machines:
    """The members of a network as `virtual-address` reaches them: through `ip netns exec`, unless they are marked as away."""

    def __init__(self, network: Network, folder: pathlib.Path) -> None:
        self.network, self.folder = network, folder
        self.members = network.members[1:]
        self.hosts = [network.address(member) for member in self.members]
        self.address = self.hosts[0].rsplit(".", 1)[0] + ".100"
        self.arguments = ["shop", f"{self.address}/24", "eth0", *self.hosts]
        cases = "".join(f"{network.address(member)}) space={network.namespace(member)} ;; " for member in self.members)
        (folder / "reach").write_text(f'[ -d {folder} ] || exit 0\n'  # ends what still tries when the test is over
                                      f'case $1 in {cases}*) exit 255 ;; esac\n'
                                      f'[ ! -e {folder}/away-$1 ] || exit 255\n'
                                      'exec ip netns exec "$space" sh -c "$2"\n', encoding="utf-8")
        self.variables = {"VIP_SHELL": f"sh {folder}/reach", "VIP_SUDO": "", "VIP_RETRY": "90"}
        run("ip", "-n", network.namespace("n1"), "address", "add", f"{self.address}/24", "dev", "eth0")

    def away(self, member: str) -> pathlib.Path:
        return self.folder / f"away-{self.network.address(member)}"

    def holders(self) -> list[str]:
        return [member for member in self.members if f" {self.address}/" in run("ip", "-n", self.network.namespace(member), "address")]


def start_named(test: unittest.TestCase, folder: pathlib.Path, listen: str, options: str, rest: str = "", inside: tuple = ()) -> None:
    """BIND until the test ends. It asks no other server than the forwarders of `options`."""
    program = shutil.which("named", path=PATH)
    if not program:
        raise SandboxError("named is missing: apt-get install bind9 bind9-dnsutils")
    program = shutil.copy(program, folder / "named")  # under its own path AppArmor keeps it from this folder
    config, log = folder / "named.conf", folder / "named.log"
    config.write_text(f'options {{ directory "{folder}"; pid-file none; session-keyfile none; listen-on {listen}; listen-on-v6 {{ none; }};'
                      f' dnssec-validation no; notify no; max-cache-size 4m; {options} }};\ncontrols {{ }};\n{rest}', encoding="utf-8")
    pid = process.spawn([*inside, str(program), "-g", "-4", "-n", "1", "-c", str(config)], log)
    test.addCleanup(process.send, pid, str(config), signal.SIGKILL, 30)

    def runs() -> bool:
        if process.state(pid, str(config)) == "dead":
            raise SandboxError(f"named has ended:\n{process.tail(log)}")
        return " running\n" in log.read_text(encoding="utf-8")
    process.wait_until(runs, 30, "named runs")


def start_zone(test: unittest.TestCase, folder: pathlib.Path, host: str, port: int, master: str, inside: tuple = ()) -> pathlib.Path:
    """The primary server of ZONE, in which NAME is `master`. Returns the file of the key that may change NAME and `alias`."""
    key = folder / "baton.key"
    key.write_text(run("tsig-keygen", "baton"), encoding="utf-8")
    (folder / "zone").write_text(f"$TTL {TTL}\n@ SOA ns root 1 60 60 60 5\n@ NS ns\nns A {host}\nshop A {master}\nalias CNAME shop\n",
                                 encoding="utf-8")
    start_named(test, folder, f"port {port} {{ {host}; }}", "recursion no;",
                f'include "{key}";\nzone "{ZONE}" {{ type primary; file "zone";'
                f' update-policy {{ grant baton name {NAME}. A; grant baton name alias.{ZONE}. A; }}; }};\n', inside)
    return key


@needs_root
class AddressSample(Sample):
    def setUp(self) -> None:
        super().setUp()
        self.network = Network(sandbox_name(), ["n1", "n2", "n3"])
        self.addCleanup(self.network.remove)
        self.network.create()
        self.machines = Machines(self.network, self.folder)

    def moved(self, code: int, old: str, new: str, **variables: str) -> str:
        told = {"ORC_FAILED_HOST": self.network.address(old), "ORC_SUCCESSOR_HOST": self.network.address(new)}
        return self.called(code, "virtual-address", *self.machines.arguments, **self.machines.variables | told | variables)

    def test_it_moves_for_its_own_master_alone_and_neighbours_hear_of_it(self):
        neighbours = ("ip", "-n", self.network.namespace("ctl"), "neighbour")
        run(*neighbours, "add", self.machines.address, "lladdr", "02:00:00:00:00:01", "dev", "eth0", "nud", "stale")
        self.moved(0, "n1", "n2", **TRIAL)
        self.moved(1, "n1", "n2", VIP_SUDO="false", **TRIAL)
        self.moved(0, "n1", "n2", ORC_FAILURE_CLUSTER_ALIAS="blog")
        self.moved(0, "n3", "n2", ORC_INSTANCE_TYPE="intermediate-master")
        self.moved(0, "n3", "n2", ORC_FAILURE_TYPE="DeadIntermediateMaster")
        self.moved(1, "n1", "n2", ORC_SUCCESSOR_HOST="")
        self.assertIn("cannot remove", self.moved(1, "n1", "n2", VIP_SUDO="false"))
        self.assertEqual(self.machines.holders(), ["n1"])
        self.moved(0, "n1", "n2")
        self.assertEqual(self.machines.holders(), ["n2"])
        hardware = run(*neighbours, "show", self.network.address("n2")).split()[4]
        process.wait_until(lambda: hardware in run(*neighbours, "show", self.machines.address), 20, "a neighbour hears of it")

    def test_a_machine_that_was_away_loses_the_address_when_it_returns(self):
        self.machines.away("n1").touch()
        self.assertIn(f"{self.network.address('n1')} cannot take", self.moved(1, "n1", "n2", **TRIAL))
        self.assertIn("cannot be reached", self.moved(0, "n1", "n2"))
        self.assertEqual(self.machines.holders(), ["n1", "n2"])
        self.machines.away("n1").unlink()
        process.wait_until(lambda: self.machines.holders() == ["n2"], 30, "n1 loses the address")


class NameSample(Sample):
    def test_the_name_follows_its_own_master_and_a_trial_finds_what_would_be_refused(self):
        port = free_port()
        key = start_zone(self, self.folder, "127.0.0.1", port, "127.0.0.11")

        def pointed(code: int, name: str = NAME, key: pathlib.Path = key, **variables: str) -> str:
            return self.called(code, "dns-name", "shop", name, "127.0.0.1", key,
                               **{"DNS_PORT": str(port), "ORC_SUCCESSOR_HOST": "127.0.0.12"} | variables)

        def records() -> list[str]:
            return run("dig", "-r", "@127.0.0.1", "-p", port, "+noall", "+answer", NAME, "A", ZONE, "SOA").split()
        before = records()
        pointed(0, **TRIAL)
        self.assertIn("REFUSED", pointed(1, f"ns.{ZONE}", **TRIAL))
        self.assertIn("YXRRSET", pointed(1, f"alias.{ZONE}", **TRIAL))
        pointed(1, key=self.file("other.key", run("tsig-keygen", "baton")), **TRIAL)
        pointed(0, ORC_FAILURE_CLUSTER_ALIAS="blog")
        pointed(0, ORC_INSTANCE_TYPE="intermediate-master")
        pointed(0, ORC_FAILURE_TYPE="DeadIntermediateMaster")
        self.assertEqual(records(), before)
        pointed(0, DNS_TTL="7")
        self.assertEqual(records()[:6], [f"{NAME}.", "7", "IN", "A", "127.0.0.12", f"{ZONE}."])


class Application(Writer):
    """A writer that knows only `host`. `inside` begins its command line."""

    def __init__(self, sandbox, inside: list[str], host: str, timeout: float) -> None:
        super().__init__(sandbox, timeout=timeout)
        self._inside, self._host = inside, host

    def start(self, seconds: float = 20) -> "Application":
        self._file = self._sandbox.folder / f"application-{self._first_id}.jsonl"
        self._file.touch()
        known = json.dumps({node.server_id: node.address for node in self._sandbox.nodes})
        self._process = subprocess.Popen([*self._inside, sys.executable, pathlib.Path(__file__).with_name("pointed_writer.py"), self._file,
                                          str(self._first_id), str(self._timeout), self._host, str(self._sandbox.master.port), known],
                                         stdin=subprocess.PIPE)
        try:
            self.await_ack(0, seconds)
        except SandboxError:
            self.stop()
            raise
        return self


class Measured(NamedTuple):
    gap: float  # seconds in which the application could not write
    direct: float  # the same for a writer that tries all servers
    late: int  # writes that the old master acknowledged to the application after its successor took writes
    late_patient: int  # the same for an application without a timeout
    load: float


@needs_root
class Pointing(Switcher, Failover):
    """Each round of a cell is a test of its own. The applications have a machine of their own, with a caching resolver."""

    flavor, netns, lasts = "mariadb", True, 30
    way: str
    fault: str
    results: dict[tuple, dict[str, Measured]] = {}  # by cell and test: a repeated one counts once

    def configured(self) -> dict:
        network, folder = self.sb.network, self.sb.folder
        self.machines = Machines(network, folder)
        self.inside = ["ip", "netns", "exec", self.machine_of_applications()]
        if self.way == "address":
            self.host = self.machines.address
            variables = " ".join(f"{name}='{value}'" for name, value in self.machines.variables.items())
            hook = f"{variables} {SAMPLES}/virtual-address {' '.join(self.machines.arguments)}"
        else:
            self.host, primary = NAME, network.address("ctl")
            for name in ("primary", "resolver"):
                (folder / name).mkdir()
            key = start_zone(self, folder / "primary", primary, 53, self.sb.master.host, self.sb.argv_in("ctl", []))
            start_named(self, folder / "resolver", "{ 127.0.0.1; }", f"forward only; forwarders {{ {primary}; }};", inside=self.inside)
            (folder / "resolv.conf").write_text("nameserver 127.0.0.1\n", encoding="utf-8")
            # `ip netns exec` gives each program mounts of its own.
            self.inside += ["sh", "-c", f'mount --bind {folder}/resolv.conf /etc/resolv.conf && exec "$@"', "sh"]
            hook = f"{SAMPLES}/dns-name shop {NAME} {primary} {key}"
        return super().configured() | {"DetectClusterAliasQuery": "SELECT 'shop'", "RejoinOldMaster": True, "PostFailoverProcesses": [hook]}

    def machine_of_applications(self) -> str:
        """One more namespace at the bridge. Unlike the sandbox's members it asks for hardware addresses, and no `cut` concerns it."""
        space, switch = self.sb.network.namespace("app"), self.sb.network.namespace("sw")
        run("ip", "netns", "add", space)
        self.addCleanup(run, "ip", "netns", "delete", space)
        run("ip", "-n", switch, "link", "add", "app", "type", "veth", "peer", "name", "eth0", "netns", space)
        run("ip", "-n", switch, "link", "set", "app", "master", "br0", "up")
        run("ip", "-n", space, "address", "add", self.machines.address.rsplit(".", 1)[0] + ".2/24", "dev", "eth0")
        for device in ("lo", "eth0"):
            run("ip", "-n", space, "link", "set", device, "up")
        return space

    def befall(self):
        """Does it to n1, and returns what brings n1 back."""
        if self.fault == "a switch":
            self.move(AUTO, "n1", "n2")
            return lambda: None
        if self.fault in ("a kill", "a hang"):
            fault, remedy = ("kill9", "start") if self.fault == "a kill" else ("hang", "resume")
            self.sb.fault("n1", fault)
            return lambda: self.sb.fault("n1", remedy)
        self.machines.away("n1").touch()
        if self.fault == "a lost machine":
            self.sb.fault("n1", "isolate")
            return lambda: (self.sb.fault("n1", "heal"), self.machines.away("n1").unlink())
        self.sb.cut("n1", "all")
        return lambda: (self.sb.mend("n1", "all"), self.machines.away("n1").unlink())

    def goes_on(self) -> None:
        old = self.sb.master
        self.wait(lambda: self.baton.get("clusters-info")[0]["ClusterAlias"] == "shop", 20, "the alias is read")
        with (Application(self.sb, self.inside, self.host, 1) as application, Application(self.sb, self.inside, self.host, 3600) as patient,
              self.sb.writer(rate=50) as direct):
            began = time.monotonic()
            bring_back = self.befall()
            first = direct.await_ack(began, 60, other_than="n1")
            self.wait(lambda: self.successful("n1"), 30, "the hook has run")
            if self.stays_at_old_master():
                application.await_ack(time.monotonic() + TTL + 1, 60, node="n1")
            else:
                application.await_ack(began, 60, node=first.node)
            bring_back()
            self.wait(lambda: not servers.writeable(old), 60, "the old master is read-only")
            successor = self.sb.node(first.node)
            if self.way == "address":
                self.wait(lambda: self.machines.holders() == [successor.name], 30, "only the successor has the address")
            application.await_ack(time.monotonic() + 2, 60, node=successor.name)
        late, late_patient = ([ack for ack in one.acks() if ack.node == old.address and ack.at > first.at] for one in (application, patient))
        if self.acknowledging or self.fault == "a switch":
            self.assertEqual(application.lost(successor.name) + patient.lost(successor.name), [], "acknowledged rows are lost")
        if self.acknowledging or self.fault != "a partition":
            self.assertEqual(late, [], "the old master has acknowledged writes beside its successor")
        if self.acknowledging or self.fault in ("a kill", "a switch") or (self.way, self.fault) == ("address", "a hang"):
            self.assertEqual(late_patient, [], "the old master has acknowledged writes beside its successor")
        measured = Measured(longest_pause(application), longest_pause(direct), len(late), len(late_patient), os.getloadavg()[0])
        self.results.setdefault((self.way, self.fault, "semi-sync" if self.acknowledging else "asynchronous"), {})[self.id()] = measured

    def stays_at_old_master(self) -> bool:
        """A connection that works is not made anew, whatever the name means by now."""
        return (self.way, self.fault, self.acknowledging) == ("name", "a partition", False)


def longest_pause(writer: Writer) -> float:
    return max(after.at - before.at for before, after in itertools.pairwise(writer.acks()))


# A partition cuts the master off Baton and its replicas, and not off the applications; a lost machine is cut off all.
FAULTS = (("a kill", False, 3), ("a hang", False, 3), ("a switch", False, 3), ("a lost machine", False, 3),
          ("a partition", False, 1), ("a partition", True, 1), ("a hang", True, 1))


def cells(long: bool) -> list[unittest.TestCase]:
    """A test for each way, fault and round; none without `long`."""
    tests = []
    for way, (fault, semi_sync, rounds) in itertools.product(("address", "name"), FAULTS if long else ()):
        for number in range(1, rounds + 1):
            method = f"test_by {way} after {fault}{' with semi-sync' * semi_sync}, round {number}".replace(" ", "_")
            made = type("Pointing", (Pointing,), {"way": way, "fault": fault, "semi_sync": semi_sync, method: Pointing.goes_on})
            tests.append(made(method))
    return tests


def table() -> str:
    """Medians of the times, and the most of the late writes."""
    rows = [("BY", "AFTER", "REPLICATION", "ROUNDS", "GAP s", "DIRECT s", "LATE", "LATE, NO TIMEOUT", "LOAD")]
    for cell, rounds in Pointing.results.items():
        gap, direct, late, late_patient, load = zip(*rounds.values())
        rows.append((*cell, str(len(rounds)), f"{statistics.median(gap):.2f}", f"{statistics.median(direct):.2f}", str(max(late)),
                     str(max(late_patient)), f"{statistics.median(load):.1f}"))
    widths = [max(map(len, column)) for column in zip(*rows)]
    return "\n".join("  ".join(text.ljust(width) for text, width in zip(row, widths)).rstrip() for row in rows)
