# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""One server is named; the whole topology is found and told, by the API and by the command line."""

import re

from ..stage import Scenario, same_everywhere


def drawing(text: str) -> list[tuple[int, str, str]]:
    """(depth, address, ro or rw) of every line of a drawn topology."""
    found = []
    for line in text.rstrip("\n").split("\n"):
        match = re.fullmatch(r"( *)([+-] )?(\S+) +\[(.*)\]", line)
        depth = len(match[1]) // 2 + 1 if match[2] else 0
        tokens = match[4].split(",")
        found.append((depth, match[3], "rw" if "rw" in tokens else "ro"))
    return found


class Discovery(Scenario):
    """A star, in every way it can be looked at."""

    def setUp(self) -> None:
        super().setUp()
        self.master = self.sb.master.address

    def test_a_star_is_drawn(self):
        text = self.baton.topology("n1")
        expected = [(0, self.master, "rw")] + [(1, node.address, "ro") for node in self.sb.nodes[1:]]
        self.assertEqual(drawing(text), expected)
        self.assertEqual([line for line in text.split("\n")[1:] if not line.startswith("+ ")], [])
        self.assertEqual([",GTID" in line for line in text.split("\n")[1:]], [True] * 3, text)
        self.assertTrue(all("[0s,ok," in line for line in text.split("\n")), text)

    @same_everywhere
    def test_the_command_line_reads_the_same_store_while_the_service_runs(self):
        def stored():
            return self.command("topology", "-i", self.master).rstrip("\n") == self.baton.topology("n1")
        self.wait(stored, 10, "the store shows what the service shows")
        self.assertEqual(self.command("clusters"), f"{self.master}\n")
        for hint in (("-alias", self.master), ("-i", self.sb.node("n3").address)):
            self.assertEqual(self.command("which-cluster-master", *hint), f"{self.master}\n")
        self.assertEqual(self.command("replication-analysis"), "")
        self.assertEqual(self.command("discover", "-i", self.sb.node("n2").address), f"{self.sb.node('n2').address}\n")
        self.assertEqual(self.baton.recoveries(), [])

    def test_the_api_tells_clusters_instances_and_health(self):
        self.assertEqual(self.baton.get("_ping"), "OK")
        self.assertEqual(self.baton.get("clusters"), [self.master])
        info = self.baton.get("clusters-info")
        self.assertEqual([(one["ClusterName"], one["CountInstances"], one["HasAutomatedMasterRecovery"]) for one in info],
                         [(self.master, 4, True)])
        self.assertEqual({f"{one['Key']['Hostname']}:{one['Key']['Port']}" for one in self.baton.get(f"cluster/{self.master}")},
                         {node.address for node in self.sb.nodes})
        master, replica = self.baton.instance("n1"), self.baton.instance("n2")
        self.assertEqual((master["ReadOnly"], replica["ReadOnly"]), (False, True))
        self.assertEqual(replica["MasterKey"], master["Key"])
        self.assertEqual(len(master["Replicas"]), 3)
        self.assertEqual(master["Version"].split("-")[0], self.kind.version())
        health = self.baton.api("health")
        self.assertTrue(health["Healthy"] and health["IsActiveNode"])
        self.assertEqual((self.baton.findings(), self.baton.recoveries()), ([], []))
        # With the rights of `baton grants` the server knows every statement of its row of the dialect table.
        self.assertNotIn("refuses a query", self.baton.log_text())


class FromOutside(Scenario):
    begins, same_everywhere = False, True

    def test_a_server_named_on_the_command_line_is_found_by_the_running_service_with_all_others(self):
        self.baton.start()
        address = self.sb.node("n3").address
        self.assertEqual(self.command("discover", "-i", address), f"{address}\n")
        self.baton.wait_discovered("n1", self.nodes)

    def test_replicas_on_other_ports_are_explained(self):
        self.baton.start(DiscoverByShowSlaveHosts=False)
        self.baton.discover("n1")
        self.wait(lambda: "set DiscoverByShowSlaveHosts to true" in self.baton.log.read_text(), 60, "the log names the key")


class Shapes(Scenario):
    """Topologies that are no star, each found from its first server."""

    begins = False

    def found(self, expected: list[tuple[int, str, str]]) -> None:
        self.begin()
        named = [(depth, self.sb.node(name).address, mode) for depth, name, mode in expected]
        self.assertEqual(drawing(self.baton.topology("n1")), named)
        self.assertEqual(len(self.baton.get("clusters")), 1)


class Chain(Shapes):
    nodes, shape = 3, "chain"
    same_everywhere = True

    def test_a_chain_is_found_from_its_top(self):
        self.found([(0, "n1", "rw"), (1, "n2", "ro"), (2, "n3", "ro")])


class ChainFromBelow(Shapes):
    nodes, shape = 3, "chain"
    same_everywhere = True

    def test_a_chain_is_found_from_its_end(self):
        self.baton.start()
        self.baton.discover("n3")
        self.baton.wait_discovered("n1", 3)
        self.assertEqual(self.baton.get("clusters"), [self.sb.master.address])


class Tree(Shapes):
    nodes, shape = 5, "tree"

    def test_a_tree_is_found_from_its_top(self):
        self.found([(0, "n1", "rw"), (1, "n2", "ro"), (2, "n4", "ro"), (2, "n5", "ro"), (1, "n3", "ro")])


class CoMasters(Shapes):
    nodes, shape = 3, "co-masters"

    def test_co_masters_are_found_and_both_drawn(self):
        self.begin()
        drawn = [(address, mode) for _, address, mode in drawing(self.baton.topology("n1"))]
        self.assertEqual(sorted(address for address, _ in drawn), sorted(node.address for node in self.sb.nodes))
        self.assertEqual([address for address, mode in drawn if mode == "rw"], [self.sb.master.address])
        self.assertEqual([self.baton.instance(name)["IsCoMaster"] for name in ("n1", "n2", "n3")], [True, True, False])
        self.assertEqual(self.command("which-cluster-master", "-alias", self.sb.master.address),
                         f"{self.sb.master.address}\n")


