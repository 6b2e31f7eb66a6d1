# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What is asked of real servers and of a running service by the command line and by the client."""

import os
import subprocess

from sandbox import process

from ..stage import Scenario, same_everywhere

MARK = "asked_for_0001"


class Asking(Scenario):
    settings = {"PseudoGTIDPattern": MARK, "PseudoGTIDPatternIsFixedSubstring": True}

    def client(self, *arguments: str) -> str:
        """What the client says of the same command, over HTTP."""
        api = self.baton.client
        argv = self.sb.argv_in("ctl", [self.baton.binary, "--api", f"http://{api.host}:{api.port}", "-c", *arguments])
        done = subprocess.run(argv, capture_output=True, text=True, timeout=30, check=False)
        self.assertEqual(done.returncode, 0, f"{arguments}: {done.stderr}")
        return done.stdout

    @same_everywhere
    def test_the_client_says_what_the_command_line_says(self):
        master, replica = self.sb.master.address, self.sb.nodes[1].address
        self.baton.wait_stored()
        for words in (("clusters",), ("all-clusters-masters",), ("which-master", "-i", replica),
                      ("which-replicas", "-i", master), ("which-cluster", "-i", replica), ("is-replicating", "-i", replica),
                      ("which-cluster-instances", "-i", replica), ("which-cluster-master", "-i", replica),
                      ("instance", "-i", replica)):
            known = ("which-instance", *words[1:]) if words[0] == "instance" else words
            self.assertEqual(self.client(*words), self.command(*known), words)
        self.assertEqual(self.client("topology", "-i", replica).rstrip("\n"), self.baton.topology("n1"))
        last = self.sb.nodes[3].address
        self.assertEqual(self.client("relocate-replicas", "-i", replica, "-d", master), "", "nobody to move is no failure")
        self.assertEqual(self.client("relocate", "-i", last, "-d", replica), f"{last}<{replica}\n")
        self.assertEqual(self.client("move-up", "-i", last, "-d", master), f"{last}<{master}\n")

    @same_everywhere
    def test_called_as_orchestrator_client_it_finds_the_leader_among_several(self):
        link = self.baton.folder / "orchestrator-client"
        link.symlink_to(self.baton.binary)
        api = self.baton.client
        endpoints = f"http://{api.host}:1 http://{api.host}:{api.port}/"
        done = subprocess.run(self.sb.argv_in("ctl", [str(link), "-c", "which-api"]), capture_output=True, text=True, timeout=30,
                              check=False, env=os.environ | {"ORCHESTRATOR_API": endpoints})
        self.assertEqual((done.returncode, done.stdout), (0, f"http://{api.host}:{api.port}/api\n"), done.stderr)

    def test_binary_logs_are_read(self):
        master = self.sb.master
        master.sql(f"CREATE DATABASE {MARK}")
        found = self.command("last-pseudo-gtid", "-i", master.address).rstrip("\n")
        file, position, text = found.split(":", 2)
        self.assertIn(MARK, text)
        self.assertEqual(self.command("find-binlog-entry", "-i", master.address, "-pattern", text), f"{file}:{position}\n")

    def test_errant_transactions_are_located(self):
        replica = self.sb.nodes[1]
        self.assertEqual(self.command("which-gtid-errant", "-i", replica.address), "\n")
        if self.kind.family == "mariadb":
            return  # it has no sets to compare
        self.ends_otherwise = "a person lets n2 accept writes, too"
        replica.sql("SET GLOBAL read_only = OFF")
        replica.sql("CREATE DATABASE own_deed")
        errant = self.command("which-gtid-errant", "-i", replica.address).strip()
        self.assertEqual(errant.split(":")[0], replica.sql("SELECT @@server_uuid AS uuid")[0]["uuid"])
        file = replica.sql("SHOW BINARY LOGS")[-1]["Log_name"]
        self.assertEqual(self.command("locate-gtid-errant", "-i", replica.address), f"{file}\n")


class WithoutApi(Scenario):
    begins, same_everywhere = False, True

    def test_continuous_watches_without_an_api(self):
        argv = self.sb.argv_in("ctl", [self.baton.binary, f"--config={self.baton.write_config()}", "-c", "continuous"])
        with subprocess.Popen(argv, stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True) as running:
            try:
                self.command("discover", "-i", self.sb.master.address)
                addresses = {node.address for node in self.sb.nodes}
                process.wait_until(lambda: set(self.command("all-instances").split()) == addresses, 20, "everybody is found")
            finally:
                running.terminate()
            out, err = running.communicate(timeout=20)
        self.assertEqual((running.returncode, out), (0, ""), err)
        self.assertIn("runs without the HTTP API", err)
