# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Baton tries beforehand what a failover will need, and tells what is wrong with a replica."""

from sandbox.grants import ACCOUNT, PASSWORD

from ..stage import Scenario


class Rehearsed(Scenario):
    nodes = 3
    flavors = ("mariadb", "mysql97")

    def reload(self, **settings) -> None:
        """After a reload everything is tried again at once, not only after a minute."""
        for replica in ("n2", "n3"):
            self.sb.caught_up(replica, "n1")
        self.baton.settings |= settings
        self.baton.write_config()
        self.baton.api("reload-configuration")

    def told(self) -> dict | None:
        """None until the cluster was judged for the first time."""
        return next(iter(self.baton.get(f"v2/readiness/{self.address('n1')}")), None)

    def address(self, name: str) -> str:
        return self.sb.node(name).address

    def wait_told(self, words: str, code: int) -> None:
        """The service says so, and a command with that exit code."""
        self.wait(lambda: (now := self.told()) and words in now["text"] and now["ready"] == (code == 0), 20, words)
        self.wait_printed(words, "readiness", "-i", self.address("n1"))
        self.said(code, "readiness", "-i", self.address("n1"))

    def test_ready_means_that_a_failover_would_succeed(self):
        self.ends_otherwise = "a failover that would not succeed is tried at the end"
        master = self.sb.master
        self.wait_told("would take over from", 0)
        # Open connections go on with the old password.
        master.sql(f"ALTER USER '{ACCOUNT}'@'%' IDENTIFIED BY 'another-1-A'")
        self.reload()
        self.wait_told("refuses new connections", 1)
        master.sql(f"ALTER USER '{ACCOUNT}'@'%' IDENTIFIED BY '{PASSWORD}'")
        right = "READ_ONLY ADMIN" if self.kind.family == "mariadb" else "SYSTEM_VARIABLES_ADMIN"
        master.sql(f"REVOKE {right} ON *.* FROM '{ACCOUNT}'@'%'")
        self.reload()
        self.wait_told(f"GRANT {right} ON *.* TO '{ACCOUNT}'@'%'", 1)
        master.sql(f"GRANT {right} ON *.* TO '{ACCOUNT}'@'%'")
        self.reload()
        self.wait_told("would take over from", 0)
        self.reload(PreFailoverProcesses=["echo {failedHost} >> /no/such/folder/log"])
        self.wait_told("may not write /no/such/folder/log", 1)
        self.sb.fault("n1", "kill9")
        self.wait_told("the last attempt failed", 1)

    def test_a_replica_that_stopped_is_explained(self):
        n3 = self.sb.node("n3")
        if self.kind.family == "mysql":
            n3.sql("SET GLOBAL super_read_only = 0")
        n3.sql("INSERT INTO test_baton.acknowledged VALUES (1, 1)")
        self.sb.master.sql("INSERT INTO test_baton.acknowledged VALUES (1, 2)")
        self.wait(lambda: n3.replica_status().sql == "No", 10, "it stops at a duplicate")
        self.wait_printed("has stopped applying", "explain", "-i", n3.address)
        said = self.command("explain", "-i", n3.address)
        error = "Duplicate entry" if self.kind.family == "mariadb" else "failed executing transaction"
        for words in (error, f"start-replica {n3.address}", f"baton rebuild {n3.address}"):
            self.assertIn(words, said)
