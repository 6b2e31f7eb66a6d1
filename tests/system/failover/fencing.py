# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""An old master that cannot be made read-only at once: Baton goes on trying, and reports it meanwhile."""

import contextlib

import pymysql
from sandbox.grants import ACCOUNT

from .. import servers
from .killing import Failover

CODE = "TwoWriteableMasters"


class Fencing(Failover):
    """Baton lacks a right, or a lock is in its way, so the old master goes on taking writes."""

    nodes, semi_sync = 3, False
    lasts = 20

    def configured(self) -> dict:
        self.told = self.sb.folder / "detections"
        return {"OnFailureDetectionProcesses": [f"echo \"$ORC_FAILURE_TYPE $ORC_FAILED_PORT\" >> {self.told}"]}

    def replace(self, fault: str) -> None:
        """n1 fails, and `self.successor` takes over."""
        with self.sb.writer(rate=50) as writer:
            _, self.successor = self.failed_over(self.sb.fault("n1", fault), writer)

    def assert_told(self, why: str) -> dict:
        """Analysis, command, explain, hooks and log tell of two servers that take writes."""
        old = self.sb.master
        found = self.wait_finding("n1", lambda one: one["codes"].startswith(CODE) and why in one["evidence"]["why"],
                                  f"two servers take writes: {why}", 40)
        self.assertFalse(found["analysis"]["SkippableDueToDowntime"], "its own downtime excuses it")
        self.assertEqual(self.baton.findings()[0]["analysis"]["Analysis"], CODE, "something else is told first")
        self.wait_printed(f"{old.address} (cluster {old.address}): {CODE}", "replication-analysis")
        self.assertIn(CODE, self.command("explain", "-i", old.address))
        self.assertIn("Two servers", self.baton.explain(self.successor.address)["summary"])
        self.wait(lambda: self.told.exists() and f"{CODE} {old.port}" in self.told.read_text(), 10, "the hooks are told")
        self.assertIn("is not read-only yet; in the way", self.baton.log_text())
        self.assertTrue(servers.writeable(old))
        return found

    def assert_ended(self) -> None:
        self.wait(lambda: not servers.writeable(self.sb.master), 20, "the old master is made read-only")
        self.wait(lambda: self.baton.finding("n1") is None, 10, "the finding is closed")


class FencingForbidden(Fencing):
    """The right to make a server read-only is missing, and is granted after the log has named it."""

    flavors = ("mariadb",)

    def test_a_right_that_is_missing_is_not_given_up_on(self):
        self.sb.master.sql("SET SESSION sql_log_bin = 0; "
                           f"REVOKE READ_ONLY ADMIN ON *.* FROM '{ACCOUNT}'@'%'")
        self.replace("kill9")
        self.sb.fault("n1", "start")
        self.assert_told("READ_ONLY ADMIN")
        self.baton.kill9()
        self.baton.start()
        self.assert_told("READ_ONLY ADMIN")
        self.sb.master.sql(f"SET SESSION sql_log_bin = 0; GRANT READ_ONLY ADMIN ON *.* TO '{ACCOUNT}'@'%'")
        self.assert_ended()


class FencingLocked(Fencing):
    """A session that Baton may not end holds a lock that read_only waits for."""

    flavors = ("mariadb", "mysql97")

    def test_a_lock_is_waited_for_and_its_holder_named(self):
        old = self.sb.master
        if self.kind.family == "mariadb":  # on MySQL an account without SYSTEM_USER cannot end a session of root's anyway
            old.sql(f"SET SESSION sql_log_bin = 0; REVOKE CONNECTION ADMIN ON *.* FROM '{ACCOUNT}'@'%'")
        with servers.root_session(old) as session:
            number = session("SELECT CONNECTION_ID() AS id")[0]["id"]
            session("CREATE TABLE test_baton.locked (id INT)")
            session("LOCK TABLES test_baton.locked WRITE")
            self.replace("hang")
            self.sb.fault("n1", "resume")
            found = self.assert_told(f"session {number} of root@")
            self.assertNotIn("LOCK TABLES", found["evidence"]["why"])
            with contextlib.suppress(pymysql.MySQLError), servers.root_session(old) as other:
                other("SET SESSION lock_wait_timeout = 1")
                other("CREATE TABLE test_baton.meanwhile (id INT)")
                self.fail("others write while the lock is waited for")
            session("UNLOCK TABLES")
            self.assert_ended()
