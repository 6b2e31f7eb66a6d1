# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Servers that are joined in other ways than one master each: several masters, and a replication group."""

import contextlib
import threading
import uuid

from harness import ApiError, BatonError
from sandbox import Sandbox, process
from sandbox.flavours.base import REPLICATION_USER

from .. import servers
from ..failover.killing import Failover
from ..stage import NOT_OLD, OPTIONS, Scenario, sandbox_name


class SeveralMasters(Failover):
    """n3 replicates from n1 by its default channel, and from the master of another sandbox by the channel `side`."""

    nodes = 3
    flavors = NOT_OLD

    def setUp(self) -> None:
        super().setUp()
        # On MariaDB, transactions of two masters in one GTID domain could not be told apart.
        domain = ("--gtid-domain-id=9",) if self.kind.family == "mariadb" else ()
        self.other = Sandbox.up(sandbox_name(), flavor=self.kind.name, nodes=2, options=domain, baton=OPTIONS.baton)
        self.addCleanup(self.other.down)
        self.side, self.replica = self.other.master, self.sb.node("n3")
        for statement in self.kind.attach_channel("side", self.side):
            self.replica.sql(statement)
        self.wait(lambda: len(self.known(self.side)) == 2, 15, "the other master and its replica are found")
        self.wait(lambda: [one[1:] for one in self.channels()] == [(self.sb.master.port, True, 1), (self.side.port, False, 1)], 15,
                  "both channels are known")

    def details(self) -> dict:
        host, port = self.replica.address.rsplit(":", 1)
        return self.baton.get(f"v2/explain/instance/{host}/{port}")

    def known(self, master) -> list[dict]:
        """The servers of its cluster."""
        return self.baton.get(f"cluster/{master.address}") if any(
            one["ClusterName"] == master.address for one in self.baton.get("clusters-info")) else []

    def channels(self) -> list[tuple]:
        told = self.details()["server"]["details"].get("channels", [])
        return [(one["name"], one["master"]["Port"], one["placesInTree"], one["ioThreadState"]) for one in told]

    def link(self, channel: str) -> dict:
        """What must stay as it is when a channel moves."""
        row = self.replica.sql(self.kind.show_channel(channel))[0]
        kept = {name: row[name] for name in row if name.endswith(("_User", "SQL_Delay", "_SSL_Allowed", "Connect_Retry"))}
        if self.kind.family == "mariadb":
            period = next(one["Slave_heartbeat_period"] for one in self.replica.sql("SHOW ALL SLAVES STATUS")
                          if one["Connection_name"] == channel)
        else:
            period = self.replica.value("SELECT HEARTBEAT_INTERVAL FROM performance_schema.replication_connection_configuration "
                                        f"WHERE CHANNEL_NAME = '{channel}'")
        return kept | {"heartbeat": float(period)}

    def reads_from(self, channel: str, master) -> bool:
        row = self.replica.sql(self.kind.show_channel(channel))[0]
        status = self.kind.replica_status(row)
        port = row.get("Source_Port", row.get("Master_Port"))
        return (status.io, status.sql, int(port)) == ("Yes", "Yes", master.port)

    def receivers(self) -> set[int]:
        """The sessions of connected receivers. A new session means that the receiver was stopped meanwhile."""
        return {row["id"] for row in self.replica.sql(
            "SELECT ID AS id FROM information_schema.PROCESSLIST WHERE STATE LIKE 'Waiting for % to send event'")}

    def both_receivers(self) -> set[int]:
        """Waits, since a receiver that is writing to its relay log is in another state for a moment."""
        return self.wait(lambda: (seen := self.receivers()) and len(seen) == 2 and seen, 15, "both receivers are connected")

    @contextlib.contextmanager
    def only_moves(self, channel: str, master):
        """The block within points this channel to that master, and leaves the other channel running."""
        stays = "side" if channel == "" else ""
        before = {name: self.link(name) for name in ("", "side")}
        running = self.both_receivers()
        yield
        self.wait(lambda: self.reads_from(channel, master), 20, f"channel '{channel}' follows {master.name}")
        self.assertEqual(len(running & self.both_receivers()), 1, f"channel '{stays}' was stopped, too")
        self.assertEqual({name: self.link(name) for name in ("", "side")}, before, "the links are as before")

    def assert_both_go_on(self, *masters) -> None:
        for number, master in enumerate(masters):
            name = f"after_{number}_{uuid.uuid4().hex[:8]}"
            master.sql(f"CREATE DATABASE {name}")
            self.wait(lambda name=name: self.replica.value(f"SHOW DATABASES LIKE '{name}'"), 10, f"what {master.address} writes arrives")

    def test_a_failover_moves_only_the_channel_that_followed_the_dead_master(self):
        master = self.sb.master
        text = self.details()["text"]
        self.assertIn(f'{self.replica.address} replicates from several masters: the default channel ({master.address}) places it '
                      f'in its tree, not so channel "side" ({self.side.address})', text)
        self.assertIn(f"+ {self.replica.address} ", self.baton.topology("n1"))
        with self.only_moves("", self.sb.node("n2")), self.sb.writer(rate=50) as writer:
            ack = writer.await_ack(self.sb.fault("n1", "kill9"), 20, other_than="n1")
            recovery = self.wait(lambda: self.successful("n1"), 20, "no recovery of n1 was successful")
        self.assertEqual({fate[0]: fate[1] for fate in self.fates(recovery["UID"])},
                         {self.sb.node("n2").port: "promoted", self.replica.port: "reattached"})
        self.assert_both_go_on(self.sb.node("n2"), self.side)
        self.wait(lambda: servers.rows_of(self.replica) >= servers.rows_of(self.sb.node("n2")), 10, "it has every row")
        self.assertTrue(any("only the one to this server is moved" in one["analysis"]["Description"] for one in self.findings_of("n1")))
        self.skips_what_it_stopped_at(self.sb.node("n2"))
        self.assert_both_go_on(self.sb.node("n2"), self.side)

    def stop_at_a_row(self, master) -> None:
        """Stops the channel that places the replica in its tree, at a row that it has already; the other channel runs on."""
        row = "INSERT INTO test_baton.acknowledged (id, at_ms) VALUES (7777777, 0)"
        with servers.root_session(self.replica) as session:
            for statement in ("SET SESSION sql_log_bin = 0", "SET GLOBAL read_only = 0", row, "SET GLOBAL read_only = 1"):
                session(statement)
        with servers.root_session(master) as session:
            session(row)
        self.wait(lambda: not self.reads_from("", master), 15, "its SQL thread stopped at a row that it has")

    def skips_what_it_stopped_at(self, master) -> None:
        self.stop_at_a_row(master)
        self.baton.get(f"skip-query/{self.replica.address.replace(':', '/')}", timeout=60)
        self.wait(lambda: self.reads_from("", master), 15, "it goes on")

    def test_killed_while_both_stand_baton_starts_both_again(self):
        if self.kind.family != "mariadb":  # only there the other channel has to be stopped as well
            self.skipTest("its channels have no position in common")
        self.stop_at_a_row(self.sb.master)
        self.side.sql("CREATE TABLE test_baton.locked (id INT)")
        self.wait(lambda: self.replica.sql("SHOW TABLES IN test_baton LIKE 'locked'"), 10, "the other one applies")
        with servers.root_session(self.replica) as lock:
            lock("LOCK TABLES test_baton.locked WRITE")
            self.side.sql("INSERT INTO test_baton.locked VALUES (1)")
            before = self.stops()
            asking = threading.Thread(target=self.asks, args=(f"skip-query/{self.replica.address.replace(':', '/')}",))
            asking.start()
            self.wait(lambda: self.stops() == before + 2, 15, "Baton stops its own link, and then the one that waits for a lock")
            self.baton.kill9()
            asking.join(10)
        process.wait_until(lambda: not self.reads_from("side", self.side), 10, "the other link stands")
        self.baton.start()
        self.wait(lambda: self.reads_from("side", self.side), 30, "it goes on")

    def stops(self) -> int:
        """How many STOP SLAVE the replica has begun."""
        return int(self.replica.sql("SHOW GLOBAL STATUS LIKE 'Com_stop_slave'")[0]["Value"])

    def asks(self, path: str) -> None:
        with contextlib.suppress(ApiError, BatonError):  # it dies
            self.baton.get(path, timeout=60)

    def test_what_it_alone_has_received_it_keeps_and_gives_nobody(self):
        """MySQL's replicas follow all the same; MariaDB refuses replicas that have more than their master."""
        master, successor = self.sb.master, self.sb.node("n2")
        follows = self.kind.family != "mariadb"
        if follows:  # it has yet to apply that
            for statement in ("STOP REPLICA SQL_THREAD", "CHANGE REPLICATION SOURCE TO SOURCE_DELAY=3600", "START REPLICA SQL_THREAD"):
                self.replica.sql(f"{statement} FOR CHANNEL ''")
        rows = set(range(1, 6))
        with servers.root_session(master) as session:
            session("SET sql_log_bin=0")
            session(f"DROP USER '{REPLICATION_USER}'@'%'")
            for word in ("STOP", "START"):
                successor.sql(f"{word} {self.kind.replica_word} IO_THREAD")
            session("SET sql_log_bin=1")
            for row in rows:
                session(f"INSERT INTO test_baton.acknowledged (id, at_ms) VALUES ({row}, 0)")

        def place() -> int:
            told = self.replica.sql(self.kind.show_channel(""))[0]
            return int(told.get("Read_Source_Log_Pos", told.get("Read_Master_Log_Pos")))
        self.wait(lambda: place() == master.binlog_position()[1], 10, "it has received the rows")
        self.sb.fault("n1", "kill9")
        recovery = self.wait(lambda: self.successful("n1"), 40, "no recovery of n1 was successful")
        told = next(fate for fate in self.fates(recovery["UID"]) if fate[0] == self.replica.port)
        self.assertEqual(told[1], "reattached" if follows else "lost", told)
        self.assertIn("5 transactions that", told[3])
        self.assertEqual(servers.rows_of(successor), set())
        self.wait(lambda: servers.rows_of(self.replica) == rows, 20, "it keeps what it has received")
        if follows:
            self.wait(lambda: self.reads_from("", successor), 20, "it follows the new master")
            self.assertEqual(self.link("")["SQL_Delay"], 3600)
        self.assertTrue(self.reads_from("side", self.side))

    def test_it_follows_the_successor_of_a_master_outside_its_tree(self):
        successor = self.other.node("n2")
        with self.only_moves("side", successor):
            self.other.fault("n1", "kill9")
        self.wait(lambda: servers.writeable(successor), 20, "the other cluster has a new master")
        self.assert_both_go_on(successor, self.sb.master)
        self.assertEqual(servers.source_of(self.sb.node("n2")), self.sb.master.address)

    def test_moves_and_switches_take_one_channel(self):
        here, there = self.sb.node("n2"), self.other.node("n2")
        for node in (self.replica, here, there):
            self.wait_printed(node.address, "all-instances")
        for channel, below, before in (("", here, self.sb.master), ("side", there, self.side)):
            with self.only_moves(channel, below):
                self.command("relocate", "-i", self.replica.address, "-d", below.address)
            with self.only_moves(channel, before):
                self.command("undo", "-i", self.replica.address)
        with self.only_moves("side", there):
            self.command("relocate-replicas", "-i", self.side.address, "-d", there.address)
        with self.only_moves("side", self.side):
            self.command("relocate", "-i", self.replica.address, "-d", self.side.address)
        for channel, master, successor in (("side", self.side, there), ("", self.sb.master, here)):
            with self.only_moves(channel, successor):
                self.command("graceful-master-takeover-auto", "-i", master.address, "-d", successor.address)
        self.assert_both_go_on(here, there)


class Grouped(Scenario):
    """n1, n2 and n3 are a replication group with n1 as its primary; n4 replicates from n1."""

    shape = "group"
    timeouts = "tuned"
    ends_otherwise = "members of a group have no source to follow"
    flavors = ("mysql97",)

    def member(self, server: str) -> tuple:
        told = self.baton.instance(server)
        return told["ReplicationGroupMemberRole"], told["ReplicationGroupMemberState"]

    def primary_of(self, server: str) -> int:
        return self.baton.instance(server)["ReplicationGroupPrimaryInstanceKey"]["Port"]

    def test_members_are_known_and_the_group_elects_its_primary_by_itself(self):
        one, two, three, below = self.sb.nodes
        self.wait(lambda: [self.member(name) for name in ("n1", "n2", "n3")]
                  == [("PRIMARY", "ONLINE"), ("SECONDARY", "ONLINE"), ("SECONDARY", "ONLINE")], 15, "roles and states")
        told = self.baton.instance("n3")
        self.assertTrue(told["ReplicationGroupName"] and told["ReplicationGroupIsSinglePrimary"], told)
        self.assertEqual([key["Port"] for key in told["ReplicationGroupMembers"]], [one.port, two.port])
        lines = self.baton.topology("n1").splitlines()
        self.assertEqual([line.split(" [")[0].rstrip() for line in lines],
                         [one.address, f"‡ {two.address}", f"‡ {three.address}", f"+ {below.address}"])
        self.holds_for(12, lambda: "UnwritableMaster" not in str(self.baton.finding("n1")), "idle group threads are no hanging commits")
        self.sb.fault("n1", "kill9")
        left = [node for node in (two, three)]
        elected = self.wait(lambda: next((node for node in left if self.member(node.name)[0] == "PRIMARY"), None), 30,
                            "the new primary is seen")
        self.wait(lambda: all(self.primary_of(node.name) == elected.port for node in left), 10, "both know it")
        self.assertTrue(servers.writeable(elected))
        self.wait(lambda: any(servers.follows(below, node) for node in left), 30, "its replica goes on below another member")
        recovery = self.wait(lambda: next((each for each in self.baton.recoveries() if each["IsSuccessful"]), None), 10, "it is recorded")
        self.assertEqual(recovery["AnalysisEntry"]["Analysis"], "DeadReplicationGroupMemberWithReplicas")
        self.assertEqual(recovery["AnalysisEntry"]["AnalyzedInstanceKey"]["Port"], one.port)
