# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`baton doctor` finds bad settings on real servers, and its remedies cure them."""

import json
import os
import re
import subprocess
import tempfile

from harness.groups import form_galera
from sandbox import process
from sandbox.grants import ACCOUNT, PASSWORD

from ..stage import Scenario

LIMIT = process.HANG_LIMIT


class Examined(Scenario):
    nodes, begins, timeouts = 3, False, "tuned"
    flavors = ("mariadb", "mysql97", "mysql84", "mysql57")
    ends_otherwise = "most run without a service"

    def doctor(self, seed="n2", user=ACCOUNT, password=PASSWORD):
        """Runs with flags alone, and must leave no file. Returns the exit code and the only cluster."""
        with tempfile.TemporaryDirectory() as home:
            argv = [os.path.abspath(self.baton.binary), "doctor", "-json", "-i", self.sb.node(seed).address, "-user", user]
            done = subprocess.run(argv, capture_output=True, text=True, timeout=LIMIT, check=False, cwd=home,
                                  env=os.environ | {"HOME": home, "XDG_DATA_HOME": home, "TMPDIR": home, "MYSQL_PWD": password})
            self.assertEqual(os.listdir(home), [])
        self.assertTrue(done.stdout, done.stderr)
        [cluster] = json.loads(done.stdout)["clusters"]
        return done.returncode, cluster

    def problems(self):
        return [one for one in self.doctor()[1]["checks"] if one["severity"] != "info" or one["rule"] == "unknown"]

    def settle(self):
        for node in self.sb.nodes[1:]:
            process.wait_until(lambda node=node: node.replica_status().io == "Yes", LIMIT, "the IO thread connects")
            self.sb.caught_up(node.name, "n1")

    def restart(self):
        for node in reversed(self.sb.nodes):
            node.fault("stop")
        for node in self.sb.nodes:
            # With --no-defaults, MySQL ignores what was persisted.
            node.argv = [word.replace("--no-defaults", "--defaults-file=/dev/null") for word in node.argv]
            node.fault("start")
        self.sb.master.sql(f"SET GLOBAL read_only = 0; {self.kind.semi_sync_switch(True)}")

    def apply(self, check):
        """Runs a remedy as printed; its my.cnf lines become options for the next start."""
        for node in self.sb.nodes:
            if node.address in check["servers"]:
                if re.match("SET |STOP |INSTALL ", check["remedy"]):
                    node.sql(check["remedy"])
                lines = check["remedy"].partition("my.cnf: ")[2].partition(" -- ")[0]
                node.argv += ["--" + line.replace("'", "") for line in lines.split(", ") if line]

    def cure(self):
        """Applies remedies until only those are left that need a restart; returns the rules that it met."""
        met = set()

        def is_cured():
            self.sb.master.sql("FLUSH LOCAL BINARY LOGS")  # an idle master does not notice that an IO thread was restarted
            self.settle()
            found = self.problems()
            for check in found:
                met.add(check["rule"])
                self.apply(check)
            return all(check["remedy"].startswith("my.cnf") for check in found)

        process.wait_until(is_cured, LIMIT, "the remedies cure the results")
        return met

    def on_replica(self, name, sql):
        node = self.sb.node(name)
        if node.sql("SHOW VARIABLES LIKE 'super_read_only'"):
            node.sql("SET GLOBAL super_read_only = 0")
        node.sql(sql)


class Neglected(Examined):
    """The remedies of single results. allclear.py has the whole cure, with the way to semi-sync."""

    options, semi_sync = ("--relay-log-recovery=0",), True

    def test_the_printed_remedies_leave_no_warning(self):
        kind, (n1, n2, n3) = self.kind, self.sb.nodes
        stop, start = f"STOP {kind.replica_word}", f"START {kind.replica_word}"
        n1.sql("SET GLOBAL expire_logs_days=1" if kind.name == "mysql57" else "SET GLOBAL binlog_expire_logs_seconds=86400")
        n2.sql("SET GLOBAL sql_mode='', GLOBAL time_zone='+08:45', GLOBAL character_set_server=ascii, GLOBAL max_connections=20,"
               f"GLOBAL max_allowed_packet=65536, GLOBAL read_only=0, GLOBAL {kind.net_timeout_variable}=3600")
        n3.sql(f"{stop}; {kind.change_source} {kind.source_word}_HEARTBEAT_PERIOD=0, {kind.source_word}_DELAY=90000; {start}")
        expected = {"sync-binlog", "flush-log", "sql-mode", "time-zone", "character-set",
                    "max-connections", "packet-size", "writable-replica", "net-timeout", "heartbeat", "binlog-retention"}
        if kind.family == "mysql":
            n2.sql(f"{stop}; SET GLOBAL {kind.replica_word}_parallel_workers=2,"
                   f"GLOBAL {kind.replica_word}_preserve_commit_order=0; {start}")
            expected |= {"commit-order", "relay-log-recovery"}
        if kind.name != "mysql57":
            expected |= {"read-only-restart"}
        before = [node.gtid_executed() for node in self.sb.nodes]
        self.assertEqual(self.doctor()[0], 2)
        self.assertLessEqual(expected, self.cure())
        self.restart()
        self.assertLessEqual(self.cure(), {"semi-sync-replicas"})
        code, cluster = self.doctor()
        self.assertEqual((code, len(cluster["servers"])), (0, 3), cluster)
        self.assertEqual([node.gtid_executed() for node in self.sb.nodes], before)


class Damaged(Examined):
    semi_sync = True

    def test_what_is_missing_or_cannot_be_seen(self):
        n1, n2, n3 = self.sb.nodes
        monitor = ", SLAVE MONITOR" if self.kind.family == "mariadb" else ""
        n1.sql(f"CREATE USER app; CREATE USER weak IDENTIFIED BY '{PASSWORD}'; GRANT REPLICATION CLIENT{monitor} ON *.* TO weak")
        self.settle()
        unknown = [one["remedy"] for one in self.doctor(user="weak")[1]["checks"] if one["rule"] == "unknown"]
        self.assertIn("mysql.user", str(unknown))
        for remedy in unknown:
            n1.sql(remedy.removeprefix("Run on the master: "))
        self.settle()
        self.assertEqual(self.doctor(user="weak"), self.doctor())
        code, cluster = self.doctor(user="weak", password="wrong")
        self.assertEqual(code, 3)
        self.assertIn("-password-file", cluster["checks"][0]["remedy"])

        self.on_replica("n3", "DROP USER app")
        n2.fault("stop")
        n2.argv += ["--replicate-ignore-db=a", "--binlog-ignore-db=b"]
        n2.fault("start")
        process.wait_until(lambda: n2.replica_status().io == "Yes", LIMIT, "the IO thread connects")
        found = {one["rule"]: one for one in self.problems()}
        for rule in ("errant-transactions", "accounts"):
            self.assertEqual(found[rule]["servers"], [n3.address])
        self.assertIn("Replicate_Ignore_DB=a; binlog_ignore_db=b", found["filters"]["consequence"])
        for node, fault in ((n3, "hang"), (n1, "kill9")):
            node.fault(fault)
            code, cluster = self.doctor()
            self.assertEqual((code, cluster["checks"][0]["rule"], cluster["checks"][0]["servers"]), (2, "unreachable", [node.address]))

    def test_the_remedies_for_replication_run_as_printed(self):
        kind, n2 = self.kind, self.sb.node("n2")

        def remedy(rule):
            return next((one["remedy"].rpartition("run: ")[2] for one in self.problems() if one["rule"] == rule), None)

        self.begin()
        self.settle()
        by_position = "MASTER_USE_GTID=no" if kind.family == "mariadb" else f"{kind.source_word}_AUTO_POSITION=0"
        n2.sql(f"STOP {kind.replica_word}; {kind.change_source} {by_position}")
        n2.sql(remedy("replication-stopped"))
        self.settle()
        n2.sql(remedy("gtid"))
        if kind.family == "mysql":
            self.on_replica("n2", "DROP DATABASE IF EXISTS absent")
            self.wait(lambda: self.baton.instance("n2")["GtidErrant"], LIMIT, "the service sees the errant transaction")
            words = remedy("errant-transactions").split()[1:]
            subprocess.run([self.baton.binary, "--api", self.baton.settings["ListenAddress"], *words], timeout=LIMIT, check=True,
                           stdout=subprocess.DEVNULL)
        self.settle()
        self.assertFalse({"replication-stopped", "gtid", "errant-transactions"} & {one["rule"] for one in self.problems()})

    def test_readiness_has_the_same_results_and_silences_them(self):
        def checks():
            """Without the results about the service's own machine and settings, which a doctor without a configuration does not check."""
            return [check for one in self.baton.get("v2/readiness") for check in one["checks"]
                    if check["rule"] not in ("binlog-program", "old-master-account", "master-restart")]

        self.begin()
        wanted = [one for one in self.doctor()[1]["checks"] if one["rule"] not in ("read-only-restart", "semi-sync", "durability")]
        process.wait_until(lambda: checks() == wanted, LIMIT, f"readiness has {wanted}")
        self.wait_printed("WARNING sync-binlog", "readiness")
        self.baton.settings["DoctorSilencedRules"] = ["sync-binlog"]
        self.baton.write_config()
        for node in self.sb.nodes:
            node.sql("SET GLOBAL innodb_flush_log_at_trx_commit = 1")
        self.baton.api("reload-configuration")
        process.wait_until(lambda: not {"sync-binlog", "flush-log"} & {one["rule"] for one in checks()}, LIMIT, "both results go")
        self.assertNotIn("sync-binlog", self.command("readiness"))


class Grouped(Examined):
    nodes = 4
    options = ("--sync-binlog=1", "--innodb-flush-log-at-trx-commit=1")

    def assert_only_differences_count(self):
        process.wait_until(lambda: self.doctor(seed="n4")[0] == 0, LIMIT, "a healthy group gets no warning")
        self.assertEqual(len(self.doctor()[1]["servers"]), 4)
        self.sb.node("n3").sql("SET GLOBAL sql_mode = ''")
        self.assertEqual({one["rule"] for one in self.problems()}, {"sql-mode"})


class ExaminedGroup(Grouped):
    shape, flavors = "group", ("mysql97", "mysql84")

    def test_group_members_get_only_their_rules(self):
        self.assert_only_differences_count()


class ExaminedGalera(Grouped):
    flavors = ("mariadb",)

    def test_galera_nodes_get_only_their_rules(self):
        form_galera(self.sb, self.sb.nodes[:3])
        self.assert_only_differences_count()
