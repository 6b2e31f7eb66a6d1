# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""A master that gets a part of its data from another one, whether Baton knows that one or not."""

from sandbox import Sandbox

from .. import servers
from .killing import Failover, address_of
from ..stage import OPTIONS, Scenario, sandbox_name


class Fed(Failover):
    semi_sync = False
    flavors = ("mariadb", "mysql97")

    def configured(self) -> dict:
        # On MariaDB two servers that take writes need GTID domains of their own.
        domain = ("--gtid-domain-id=9",) if self.kind.family == "mariadb" else ()
        self.elsewhere = Sandbox.up(sandbox_name(), flavor=self.kind.name, nodes=1, options=domain, baton=OPTIONS.baton)
        self.addCleanup(self.elsewhere.down)
        feeder = self.elsewhere.master
        # Its earlier transactions are not needed here.
        feeder.sql("RESET MASTER" if self.kind.family == "mariadb" else "RESET BINARY LOGS AND GTIDS")
        for statement in self.kind.attach(feeder.host, feeder.port, True, True, "", 0):
            self.sb.master.sql(statement)
        self.choose()
        return {"DiscoveryIgnoreMasterHostnameFilters": [f":{feeder.port}$"]}

    def choose(self) -> None:
        """The master replicates everything from there."""

    def assert_fed(self, successor) -> None:
        feeder = self.elsewhere.master
        self.wait(lambda: servers.follows(successor, feeder), 20, "it gets what its predecessor got")
        feeder.sql("CREATE DATABASE from_elsewhere")
        self.wait(lambda: all(node.sql("SHOW DATABASES LIKE 'from_elsewhere'") for node in self.sb.nodes[1:]), 20,
                  "what is written elsewhere reaches everybody")

    def replaced(self):
        recovery = self.wait(lambda: self.successful("n1"), 30, "no recovery of n1 was successful")
        return self.sb.node(next(node.name for node in self.sb.nodes if node.address == address_of(recovery["SuccessorKey"])))

    def test_its_successor_is_fed_as_well(self):
        self.wait(lambda: servers.follows(self.sb.master, self.elsewhere.master), 15, "the master is fed")
        with self.sb.writer(rate=50) as writer:
            writer.await_ack(0, 10)
            began = self.sb.fault("n1", "kill9")
            writer.await_ack(began, 15, other_than="n1")
            successor = self.replaced()
            self.assert_fed(successor)
            self.assertTrue(servers.writeable(successor))
            self.sb.fault("n1", "start")
            self.wait(lambda: not servers.writeable(self.sb.master), 20, "the old master is made read-only")

    def test_a_tree_that_is_only_fed_stays_read_only(self):
        self.ends_otherwise = "its writes come from elsewhere"
        self.sb.master.sql("SET GLOBAL read_only = 1")
        self.wait(lambda: self.baton.instance("n1")["ReadOnly"], 15, "it is seen to be read-only")
        self.sb.fault("n1", "kill9")
        self.assert_fed(self.replaced())
        self.assertFalse(any(servers.writeable(node) for node in self.sb.nodes[1:]))


class FedInPart(Fed):
    """The master replicates only one schema from there."""

    test_its_successor_is_fed_as_well = test_a_tree_that_is_only_fed_stays_read_only = None

    def choose(self) -> None:
        chosen = ("SET GLOBAL replicate_do_db='ref'" if self.kind.family == "mariadb"
                  else "CHANGE REPLICATION FILTER REPLICATE_DO_DB=(ref)")
        for statement in (f"STOP {self.kind.replica_word}", chosen, f"START {self.kind.replica_word}"):
            self.sb.master.sql(statement)

    def test_the_rest_reaches_nobody_after_a_failover(self):
        feeder = self.elsewhere.master
        self.wait(lambda: servers.follows(self.sb.master, feeder), 15, "the master is fed")
        self.wait(lambda: self.baton.instance("n1")["HasReplicationFilters"], 15, "the filter is seen")
        self.sb.fault("n1", "kill9")
        successor = self.replaced()
        feeder.sql("CREATE DATABASE from_elsewhere")
        self.assertIsNone(servers.source_of(successor))
        recovery = self.successful("n1")
        told = next((line for line in self.log_lines(recovery["UID"]) if "does not go on replicating from" in line), "")
        self.assertIn("(Replicate_Do_DB=ref)", told)
        self.assertIn(str(feeder.port), told)
        self.assertTrue(servers.writeable(successor))
        self.assertEqual(successor.sql("SHOW DATABASES LIKE 'from_elsewhere'"), [])


class FedFromNextDoor(Scenario):
    """n2 takes writes of its own below n1, and has n4 and n5 as replicas."""

    nodes, shape, timeouts = 5, "tree", "tuned"
    flavors = ("mariadb", "mysql97")
    ends_otherwise = "a successor of n2 takes writes beside n1, as n2 did"

    def create(self, node, name: str) -> None:
        """A database on one server, which reaches the last one of the tree."""
        node.sql(f"CREATE DATABASE {name}")
        self.wait(lambda: self.sb.node("n5").sql(f"SHOW DATABASES LIKE '{name}'"), 20, f"{name} reaches everybody")

    def replaced(self):
        """Kills n2 once it is known to have taken writes; returns the recovery and the successor, when the tree is whole again."""
        self.wait(lambda: self.baton.instance("n2")["GtidErrant"], 15, "it is seen to write")
        self.sb.fault("n2", "kill9")
        recovery = self.wait(lambda: next((one for one in self.baton.recoveries() if one["IsSuccessful"]), None), 30, "it is replaced")
        successor = next(node for node in self.sb.nodes if node.address == address_of(recovery["SuccessorKey"]))
        other = self.sb.node("n5" if successor.name == "n4" else "n4")
        self.wait(lambda: servers.follows(successor, self.sb.master) and servers.follows(other, successor), 20, "the tree is whole")
        self.create(self.sb.master, "from_next_door")
        self.assertTrue(servers.writeable(self.sb.master))
        return recovery, successor

    def test_one_of_its_replicas_takes_over_and_is_fed(self):
        master = self.sb.node("n2")
        if self.kind.family == "mariadb":
            master.sql("SET GLOBAL gtid_domain_id = 9")
        master.sql("SET GLOBAL read_only = 0")
        self.create(master, "own")
        self.wait(lambda: any(one["ready"] and one["master"] and address_of(one["master"]) == master.address for one in self.baton.get("v2/readiness")),
                  15, "readiness tells of it")
        recovery, successor = self.replaced()
        self.assertEqual(recovery["AnalysisEntry"]["Analysis"], "DeadMaster")
        self.assertEqual(recovery["AnalysisEntry"]["ClusterDetails"]["ClusterName"], master.address)
        self.assertTrue(servers.writeable(successor))
        self.sb.fault("n2", "start")
        self.wait(lambda: not servers.writeable(master), 20, "the old master is made read-only")

    def test_the_cluster_stays_whole_where_read_only_was_forgotten(self):
        self.sb.node("n2").sql("SET GLOBAL read_only = 0")
        self.create(self.sb.node("n2"), "by_mistake")
        self.create(self.sb.master, "as_ever")
        self.replaced()
