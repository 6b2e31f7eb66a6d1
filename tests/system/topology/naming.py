# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A server with several names is one server, and a cluster keeps its alias and settings."""

import contextlib
import socket
import subprocess

from harness import ApiError
from sandbox import process
from sandbox.grants import ACCOUNT

from .. import servers
from ..failover.killing import Failover
from ..stage import same_everywhere


def keys(instances: list[dict]) -> list[str]:
    return sorted(f"{one['Key']['Hostname']}:{one['Key']['Port']}" for one in instances)


class Naming(Failover):
    def says(self, *arguments: str) -> str | None:
        """What a command says on the store; nothing when it fails."""
        argv = self.sb.argv_in("ctl", [self.baton.binary, f"--config={self.baton.config}", "-c", *arguments])
        done = subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)
        return done.stdout if done.returncode == 0 else None


class Renamed(Naming):
    """Servers whose options change before Baton is started."""

    begins, timeouts = False, "tuned"

    def restart(self, node, *options: str) -> None:
        """Starts it anew with these options in place of those of the same name."""
        names = tuple(option.split("=")[0] + "=" for option in options)
        node.fault("stop")
        node.argv = [one for one in node.argv if not one.startswith(names)] + list(options)
        node.fault("start")

    def all_replicate(self) -> bool:
        return all(node.replica_status().io == "Yes" for node in self.sb.nodes[1:])

    def begin_with(self, *addresses: str) -> None:
        self.baton.start()
        self.wait(self.all_replicate, 20, "the replicas are connected again")
        for address in addresses:
            self.baton.discover(address)
        self.wait(lambda: len(self.baton.get("all-instances")) == self.nodes and len(self.baton.get("clusters")) == 1, 15,
                  "every server is listed once, in one cluster")
        self.follow()

    def assert_one_entry(self, *addresses: str) -> None:
        """Every address leads to the same server."""
        def found() -> set[str]:
            with contextlib.suppress(ApiError):
                return {keys([self.baton.instance(address)])[0] for address in addresses}
            return set()
        self.wait(lambda: len(found()) == 1, 10, f"{addresses} are one server")


class TwoNames(Renamed):
    nodes, same_everywhere = 2, True

    def test_a_server_known_by_two_names_is_promoted_and_stays_writeable(self):
        replica = self.sb.node("n2")
        self.restart(replica, "--report-host=localhost")
        names = (replica.address, f"localhost:{replica.port}")
        self.begin_with(self.sb.master.address, replica.address)
        self.assert_one_entry(*names)
        for name in names:  # the command line, from the store
            self.wait(lambda name=name: self.says("which-master", "-i", name) == f"{self.sb.master.address}\n", 10,
                      f"{name} leads to it")
        with self.sb.writer(rate=50) as writer:
            began = self.sb.fault("n1", "kill9")
            writer.await_ack(began, 15, node="n2")
            self.holds_for(4, lambda: servers.writeable(replica), "the new master was made read-only")
        self.assertEqual(len(self.baton.get("all-instances")), 2)

    def test_marks_lead_to_the_server_by_any_name(self):
        replica = self.sb.node("n2")
        self.restart(replica, "--report-host=localhost")
        names = (replica.address, f"localhost:{replica.port}")
        self.begin_with(self.sb.master.address, replica.address)
        self.assert_one_entry(*names)
        for begins, ends in (names, names[::-1]):
            self.baton.api(f"begin-downtime/{begins.replace(':', '/')}/me/why/1h")
            self.wait(lambda: self.baton.instance("n2")["IsDowntimed"], 10, f"{begins} leads to it")
            self.baton.api(f"end-downtime/{ends.replace(':', '/')}")
            self.wait(lambda: not self.baton.instance("n2")["IsDowntimed"], 10, f"{ends} leads to it")


class ByCommandAlone(Renamed):
    """No service runs, and no record has the servers' own names."""

    nodes, same_everywhere = 3, True
    settings = {"MySQLHostnameResolveMethod": "@@report_host"}
    ends_otherwise = "n3 replicates from another name than the questions know"

    def test_servers_are_one_cluster_and_known_by_every_address(self):
        for node in self.sb.nodes:
            self.restart(node, "--report-host=localhost")
        self.baton.write_config()
        process.wait_until(self.all_replicate, 20, "the replicas are connected again")
        names = {node.name: f"localhost:{node.port}" for node in self.sb.nodes}
        master, second, third = self.sb.nodes
        for address in (master.address, second.address, names["n3"]):
            self.assertEqual(self.says("discover", "-i", address), f"localhost:{address.split(':')[1]}\n")
        for address in (master.address, names["n1"]):
            self.assertEqual(sorted(self.says("which-replicas", "-i", address).split()), sorted([names["n2"], names["n3"]]), address)
        self.assertEqual(self.command("relocate", "-i", third.address, "-d", second.address), f"{names['n3']}<{names['n2']}\n")


class NameOfAnother(Renamed):
    """On a plain Debian the machine's own name resolves to 127.0.1.1, while the server listens on 127.0.0.1."""

    nodes, same_everywhere = 2, True
    settings = {"MySQLHostnameResolveMethod": "@@report_host"}

    def test_a_name_where_nobody_answers_is_not_taken_and_told(self):
        for node in self.sb.nodes:
            self.restart(node, "--report-host=127.0.1.1")
        self.begin_with(*(node.address for node in self.sb.nodes))
        self.assertEqual(keys(self.baton.get("all-instances")), sorted(node.address for node in self.sb.nodes))
        master = self.sb.master
        self.assertIn(f"{master.address} calls itself 127.0.1.1:{master.port}, but it does not respond there", self.baton.log_text())
        self.sb.fault("n1", "kill9")
        self.wait(lambda: servers.writeable(self.sb.node("n2")), 15, "it is watched, and replaced")

    def test_a_name_where_another_server_answers_is_not_taken(self):
        master, replica = self.sb.nodes
        self.restart(replica, "--report-host=localhost")
        self.begin_with(master.address, replica.address)
        self.assertEqual(keys(self.baton.get("all-instances")), sorted([master.address, f"localhost:{replica.port}"]))


class ReportingInPart(Renamed):
    """One replica has a report_host, the other has none."""

    nodes = 3

    def unname(self) -> None:
        replica = self.sb.node("n2")
        replica.argv = [one for one in replica.argv if not one.startswith("--report-host=")]
        self.restart(replica)

    def test_whoever_reports_and_whoever_is_connected_is_found(self):
        self.unname()
        self.begin_with(self.sb.master.address)

    def test_they_are_found_without_performance_schema(self):
        self.unname()
        self.restart(self.sb.master, "--performance-schema=0")
        self.begin_with(self.sb.master.address)


class FurtherPort(Renamed):
    """An additional port for administrators."""

    nodes, flavors = 2, ("mariadb", "mariadb118")

    def test_a_server_with_two_ports_is_one(self):
        replica = self.sb.node("n2")
        with socket.socket() as free:
            free.bind(("127.0.0.1", 0))
            port = free.getsockname()[1]
        self.restart(replica, f"--extra-port={port}")
        self.begin_with(f"127.0.0.1:{port}", self.sb.master.address)
        self.wait(lambda: keys(self.baton.get("all-instances")) == sorted(node.address for node in self.sb.nodes), 10,
                  "it goes by the port that is its own")
        self.assert_one_entry(f"127.0.0.1:{port}", replica.address)


class LeftOver(Renamed):
    """A master that still has the settings of an old CHANGE MASTER."""

    nodes = 3
    settings = {"InstancePollSeconds": 1}

    def leave(self, port: int) -> None:
        """Leaves the master with a stopped replication from that port."""
        for statement in self.kind.attach("127.0.0.1", port, False, True, "gone.000001", 4):
            if "START" not in statement:
                self.sb.master.sql(statement)

    def replaced(self) -> None:
        self.baton.start()
        for node in self.sb.nodes:
            self.baton.discover(node.name)
        self.wait(lambda: "what is left of its replication" in self.baton.log_text(), 15, "the left-over is told")
        with self.sb.writer(rate=50) as writer:
            self.failed_over(self.sb.fault("n1", "kill9"), writer)

    def test_it_is_replaced_when_it_once_replicated_from_one_of_its_replicas(self):
        self.leave(self.sb.node("n2").port)
        self.replaced()

    @same_everywhere
    def test_it_is_replaced_when_nobody_listens_where_it_once_replicated_from(self):
        self.leave(1)
        self.replaced()


class Moving(Naming):
    """Names and settings that operators gave to a cluster."""

    same_everywhere = True
    nodes = 3

    def configured(self) -> dict:
        return {"RecoverMasterClusterFilters": [self.sb.master.address]}

    def test_the_filter_that_names_the_first_master_holds_for_the_next(self):
        with self.sb.writer(rate=50) as writer:
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
        self.wait(lambda: any(one["ClusterName"] == successor.address and one["HasAutomatedMasterRecovery"]
                              for one in self.baton.get("clusters-info")), 10, "the new cluster is recovered too")
        self.baton.api("ack-all-recoveries?comment=seen")
        self.sb.fault(successor.name, "kill9")
        self.baton.wait_recovered(successor.name)

    def test_the_alias_that_a_person_gave_means_the_new_master(self):
        master = self.sb.master.address
        self.baton.api(f"set-cluster-alias/{master}?alias=orders")
        self.wait(lambda: self.baton.get("clusters-info")[0]["ClusterAlias"] == "orders", 10, "the alias is read")
        with self.sb.writer(rate=50) as writer:
            _, successor = self.failed_over(self.sb.fault("n1", "kill9"), writer)
        self.wait(lambda: self.says("which-cluster-master", "-alias", "orders") == f"{successor.address}\n", 10,
                  "the alias means the new master")


class NoAnswer(Failover):
    """An operator's query on a table that gets emptied."""

    same_everywhere, begins, nodes = True, False, 2
    settings = {"DetectRegionQuery": "SELECT region FROM meta.place", "PreventCrossRegionMasterFailover": True,
                "InstancePollSeconds": 1}

    def regions(self) -> set[str]:
        return {one["Region"] for one in self.baton.get("all-instances")}

    def test_the_last_known_region_counts(self):
        for statement in ("CREATE DATABASE meta", "CREATE TABLE meta.place (region VARCHAR(16))", "INSERT INTO meta.place VALUES ('eu')",
                          f"GRANT SELECT ON meta.* TO '{ACCOUNT}'@'%'"):
            self.sb.master.sql(statement)
        self.begin()
        self.wait(lambda: self.regions() == {"eu"}, 15, "the region is known")
        self.sb.master.sql("DELETE FROM meta.place")
        self.holds_for(3, lambda: self.regions() == {"eu"}, "no answer took it back")
        with self.sb.writer(rate=50) as writer:
            self.failed_over(self.sb.fault("n1", "kill9"), writer)
