# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Commands that find a place of one server's logs in those of another, on servers whose own positions are known."""

import subprocess

from sandbox.flavours import flavour

from ..stage import Scenario, same_everywhere

MARK = "pseudo_asc"


class Logs(Scenario):
    """Three servers, and an operator's tool that writes a statement of its own now and then."""

    nodes = 3
    settings = {"PseudoGTIDPattern": f"{MARK}:", "PseudoGTIDPatternIsFixedSubstring": True, "PseudoGTIDMonotonicHint": "asc:",
                "BinlogEventsChunkSize": 100, "InstancePollSeconds": 1}

    def setUp(self) -> None:
        super().setUp()
        self.master, self.one, self.other = self.sb.nodes
        self.rows = 0

    def mark(self, number: int) -> None:
        self.master.sql(f"DROP VIEW IF EXISTS test_baton.`{MARK}:{number:04d}`")

    def write(self, rows: int) -> None:
        for self.rows in range(self.rows + 1, self.rows + rows + 1):
            self.master.sql(f"INSERT INTO test_baton.acknowledged VALUES ({self.rows}, 0)")

    def place(self, node) -> str:
        """Where a server's binary log stands, once it has everything."""
        if node is not self.master:
            self.sb.caught_up(node.name, self.master.name)
        file, position = node.binlog_position()
        return f"{file}:{position}"

    def rotate(self, node) -> None:
        """Begins a new binary log, and waits for what MariaDB writes there by itself, up to a second later: an event that says
        that older logs are not needed. From then on the log ends where the last statement ends."""
        node.sql("FLUSH BINARY LOGS")
        file, _ = node.binlog_position()
        if flavour(node.flavor).family == "mariadb":
            self.wait(lambda: any((event["Event_type"], event["Info"]) == ("Binlog_checkpoint", file)
                                  for event in node.sql(f"SHOW BINLOG EVENTS IN '{file}'")), 30, "the new log is the oldest needed")

    def refused(self, *arguments: str) -> str:
        """What is said of a command that ends with exit code 1 and prints nothing."""
        argv = self.sb.argv_in("ctl", [self.baton.binary, f"--config={self.baton.config}", "-c", *arguments])
        done = subprocess.run(argv, capture_output=True, text=True, timeout=60, check=False)
        self.assertEqual((done.returncode, done.stdout), (1, ""), done.stderr)
        return done.stderr

    def executed(self, node) -> str:
        """Where its applier stands in its relay log."""
        status = node.sql(flavour(node.flavor).show_replica)[0]
        return f"{status['Relay_Log_File']}:{status['Relay_Log_Pos']}"

    def correlated(self, node, below, *more: str) -> str:
        return self.command("correlate-binlog-pos", "-i", node.address, "-d", below.address, *more).strip()

    def test_a_place_is_found_in_the_binary_log_of_another(self):
        self.mark(1)
        self.write(5)
        earlier = {node.name: self.place(node) for node in self.sb.nodes}
        self.rotate(self.one)  # files need not begin at the same place
        self.write(50)  # more events than are asked for at once
        middle = {node.name: self.place(node) for node in self.sb.nodes}
        self.mark(2)
        self.write(3)
        now = {node.name: self.place(node) for node in self.sb.nodes}
        for node, below in ((self.one, self.master), (self.master, self.one), (self.one, self.other)):
            self.assertEqual(self.correlated(node, below), now[below.name], f"{node.name} below {below.name}, now")
            self.assertEqual(self.correlated(node, below, "-binlog", middle[node.name]), middle[below.name])
        self.assertEqual(self.correlated(self.master, self.other, "-binlog", earlier["n1"]), earlier["n3"])
        # A relay log is in the master's words, whatever a replica writes itself.
        self.assertEqual(self.correlated(self.one, self.master, "-skip-binlog-search"), now["n1"])
        file, position = now["n1"].rsplit(":", 1)
        self.assertIn("No event begins at", self.refused("correlate-binlog-pos", "-i", self.master.address, "-d",
                                                         self.one.address, "-binlog", f"{file}:{int(position) - 1}"))
        for statement in ("SET GLOBAL read_only=0", "CREATE DATABASE own_deed", "SET GLOBAL read_only=1"):
            self.one.sql(statement)
        said = self.refused("correlate-binlog-pos", "-i", self.one.address, "-d", self.master.address)
        self.assertIn("it is behind", said)

    def test_relay_logs_are_read(self):
        self.mark(1)
        self.write(60)
        for node in (self.one, self.other):
            self.sb.caught_up(node.name, self.master.name)
        place = self.executed(self.one)
        file, position = place.rsplit(":", 1)
        said = self.command("last-executed-relay-entry", "-i", self.one.address).strip()
        self.assertRegex(said, rf"^\{{file:{file} pos:\d+ type:\w+ end_log_pos:\d+ info:.*\}}:{position}$")
        own, theirs, following = self.command("correlate-relaylog-pos", "-i", self.one.address, "-d",
                                              self.other.address).strip().split(";")
        self.assertEqual(own, f"{file}:{said.split(' pos:')[1].split(' ')[0]}")
        self.assertEqual(following, self.executed(self.other))
        back = self.command("correlate-relaylog-pos", "-i", self.other.address, "-d", self.one.address, "-binlog", theirs)
        self.assertEqual(back.strip(), f"{theirs};{own};{place}")
        self.assertIn("are no siblings", self.refused("correlate-relaylog-pos", "-i", self.one.address, "-d", self.master.address))
        found = self.command("last-pseudo-gtid", "-i", self.one.address, "-skip-binlog-search")
        self.assertIn(f"{MARK}:0001", found)
        self.assertTrue(found.startswith(file.split(".")[0]), found)

    @same_everywhere
    def test_a_replica_is_waited_for(self):
        self.write(3)
        place = self.place(self.master)
        self.assertEqual(self.command("master-pos-wait", "-i", self.one.address, "-binlog", place), f"{self.one.address}\n")
        self.one.sql(f"STOP {flavour(self.one.flavor).replica_word} SQL_THREAD")
        self.assertIn("replication does not run", self.refused("master-pos-wait", "-i", self.one.address, "-binlog", place))

    @same_everywhere
    def test_the_service_finds_the_newest_entry(self):
        self.mark(7)
        self.mark(8)
        host, port = self.master.address.rsplit(":", 1)
        found = self.baton.get(f"last-pseudo-gtid/{host}/{port}")
        self.assertIn(f"{MARK}:0008", found["Details"])
        said = self.command("last-pseudo-gtid", "-i", self.master.address)
        self.assertEqual(said, f"{found['Message']}:{found['Details']}\n")


class LogsWithoutGtid(Logs):
    """What Pseudo-GTID is for: nothing but the logs tells where a transaction is."""

    gtid = False
