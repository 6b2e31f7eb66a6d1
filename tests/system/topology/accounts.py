# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Each cluster has an account of its own, whose password is rotated while Baton runs."""

import re
import subprocess

from sandbox import process
from sandbox.grants import ACCOUNT, PASSWORD

from .. import servers
from ..changes import returning
from ..stage import Scenario


class ClusterAccount:
    """Only the entry for the cluster of n1 has a password that works."""

    def configured(self):
        self.secret = self.sb.folder / "secret"
        self.secret.write_text(PASSWORD + "\n")
        entry = {"cluster": "shop", "host": self.sb.master.host, "port": self.sb.master.port, "user": ACCOUNT}
        return super().configured() | {"MySQLTopologyUser": "another", "mysqlTopologyCredentials": [entry | self.source()]}

    def source(self):
        return {"passwordFile": str(self.secret)}


class Rotating(ClusterAccount, Scenario):
    nodes = 3
    settings = {"MySQLConnectionLifetimeSeconds": 1, "InstancePollSeconds": 1}

    def set_password(self, password):
        self.sb.master.sql(f"ALTER USER '{ACCOUNT}'@'%' IDENTIFIED BY '{password}'")
        for replica in ("n2", "n3"):
            self.sb.caught_up(replica, "n1")

    def store_password(self, password):
        new = self.secret.with_suffix(".new")
        new.write_text(password + "\n")
        new.replace(self.secret)

    def failed_probes(self):
        return self.baton.get("/debug/metrics")["discoveries.fail"]

    def reconnect(self):
        """Waits until every server has a new connection of Baton's, and has been probed."""
        def newest(node):
            return node.value(f"SELECT COALESCE(MAX(ID), 0) FROM information_schema.PROCESSLIST WHERE USER = '{ACCOUNT}'")
        before = {node.name: int(newest(node)) for node in self.sb.nodes}
        self.wait(lambda: all(int(newest(node)) > before[node.name] for node in self.sb.nodes), process.HANG_LIMIT, "Baton connects again")
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")

    def test_no_probe_fails_during_a_rotation(self):
        failed = self.failed_probes()
        self.store_password("second-secret")
        self.reconnect()
        self.set_password("second-secret")
        self.reconnect()
        self.assertEqual(self.failed_probes(), failed)

        # By the alias alone, with nothing in memory.
        self.baton.api(f"set-cluster-alias/{self.sb.master.address}?alias=shop")
        self.baton.wait_stored()
        self.baton.restart(mysqlTopologyCredentials=[{"cluster": "shop", "user": ACCOUNT} | self.source()])
        self.reconnect()
        self.assertEqual(self.failed_probes(), 0)
        self.command("stop-replica", "-i", self.sb.node("n3").address)
        self.command("start-replica", "-i", self.sb.node("n3").address)
        self.baton.wait_discovered("n1", self.nodes)
        self.sb.fault("n1", "kill9")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])
        self.settled()
        self.baton.restart()
        self.sb.fault("n1", "start")
        self.wait(lambda: self.baton.instance("n1")["IsLastCheckValid"] and not servers.writeable(self.sb.master),
                  process.HANG_LIMIT, "the old master is read-only")
        self.assertNotIn("second-secret", self.baton.log_text())


class RotatingByCommand(Rotating):
    same_everywhere = True

    def source(self):
        return {"passwordCommand": f"tee {self.secret}.read < {self.secret}"}

    def store_password(self, password):
        super().store_password(password)
        self.wait(lambda: password in self.secret.with_suffix(".read").read_text(), process.HANG_LIMIT, "Baton runs the command again")


class MissingSecret(ClusterAccount, Scenario):
    nodes = 3
    same_everywhere = True

    def test_the_doctor_finds_the_cluster_and_a_missing_file_starts_no_failover(self):
        report = subprocess.run([self.baton.binary, "doctor", "-config", str(self.baton.config), "-i", self.sb.master.address],
                                capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False).stdout
        self.assertEqual(len(re.search(r"Cluster \S+ \((.*)\)", report)[1].split(", ")), self.nodes, report)
        self.assertNotIn("unreachable", report)
        self.secret.unlink()
        self.baton.restart()
        self.wait(lambda: f"passwordFile {self.secret}: cannot be read" in str(self.baton.explain("n1")), process.HANG_LIMIT,
                  "explain names the file")
        self.holds_for(2, lambda: not self.baton.recoveries(), "Baton failed over")
        self.secret.write_text(PASSWORD)
        self.baton.wait_discovered("n1", self.nodes)


class ClonedWithClusterAccount(ClusterAccount, returning.Cloned):
    """CLONE logs in to the donor with that account."""
