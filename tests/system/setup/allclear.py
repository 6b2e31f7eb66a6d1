# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""When `baton doctor` is content, the cluster survives. It begins with servers at their built-in defaults."""

import json
import os
import pathlib
import re
import shlex
import subprocess

import pymysql
from harness.restarter import Restarter
from sandbox import now, process, topology
from sandbox.flavours import flavour
from year import rebuilding

from .. import servers
from ..stage import OPTIONS
from ..switchover.restarting import WithJobs
from ..switchover.switching import AUTO
from .newuser import ADMIN_PASSWORD, NewUser

LIMIT = 180  # a replica at its defaults connects once a minute
# What the sandbox sets, and a new user has not.
NOT_DEFAULT = ("--log-slave-updates", "--log-replica-updates", "--relay-log-recovery", "--read-only", "--super-read-only", "--sync-binlog",
               "--innodb-flush-log", "--master-info-repository", "--relay-log-info-repository", "--gtid-mode", "--binlog-format",
               "--performance-schema", "--loose-performance-schema")
# MySQL 5.7 has no clone plugin.
COPY_SCRIPT = """#!/bin/bash
set -euo pipefail
declare -A sockets=({sockets})
mysql --no-defaults -u root -S "${{sockets[$1]}}" -e 'SET GLOBAL super_read_only=OFF; RESET MASTER'
mysqldump --no-defaults -u root -S "${{sockets[$2]}}" --single-transaction --master-data=2 --add-drop-database --databases test_baton |
  mysql --no-defaults -u root -S "${{sockets[$1]}}"
"""


def my_cnf(node) -> pathlib.Path:
    return pathlib.Path(node.folder) / "my.cnf"


class Advised(WithJobs, NewUser):
    hides_writable_start = False

    def setUp(self) -> None:
        self.gtid = flavour(self.flavor or OPTIONS.flavor).family == "mariadb"
        super().setUp()
        programs = pathlib.Path(self.kind.server_argv()[0]).parent if self.kind.name == "mysql57" else "/usr/bin"
        if self.kind.name == "mariadb118":
            programs, program = self.sb.folder, self.sb.folder / "mariadb-binlog"
            program.write_text(f'#!/bin/sh\nexec {shlex.join(self.kind.binlog_program_argv())} "$@"\n', encoding="utf-8")
            program.chmod(0o755)
        self.with_path, plain = ["env", f"PATH={programs}:{os.environ['PATH']}"], self.baton.command_line
        self.baton.command_line = lambda arguments: self.with_path + plain(arguments)
        for node in reversed(self.sb.nodes):
            node.fault("stop")
        for node in self.sb.nodes:
            my_cnf(node).write_text("" if self.gtid else "[mysqld]\ngtid_mode=OFF\n", encoding="utf-8")  # 9.7 has it on
            node.argv = [word.replace("--no-defaults", f"--defaults-file={my_cnf(node)}") for word in node.argv
                         if not word.startswith(NOT_DEFAULT)]
            node.fault("start")
        master = self.sb.master
        for node in self.sb.nodes[1:]:
            if self.kind.name == "mysql57":  # it no longer finds its position, which was in a table
                node.sql("STOP SLAVE; RESET SLAVE ALL")
                node.sql("; ".join(self.kind.attach(master.host, master.port, False, False, *master.binlog_position())))

    def run_baton(self, *words: str) -> str:
        done = subprocess.run([*self.with_path, self.baton.binary, *words, "-config", str(self.baton.config)], stdin=subprocess.DEVNULL,
                              capture_output=True, text=True, timeout=LIMIT, check=False)
        self.assertTrue(done.stdout, done.stderr)
        return done.stdout

    def configure(self, members: str) -> None:
        self.baton.config.write_text(self.baton.config.read_text(encoding="utf-8").replace("{", "{" + members, 1), encoding="utf-8")

    def await_replication(self, master) -> None:
        for node in self.sb.nodes:
            process.wait_until(lambda node=node: node is master or servers.follows(node, master), LIMIT, f"{node.name} does not replicate")

    def prepare(self, *flags: str) -> dict:
        return json.loads(self.run_baton("prepare", *self.administrator(), "--observe", "1s", "--json", *flags))

    def administrator(self) -> list[str]:
        password = self.baton.folder / "admin.txt"
        password.write_text(ADMIN_PASSWORD + "\n", encoding="utf-8")
        return ["--admin-user", "admin", "--admin-password-file", str(password)]

    def carry_out(self, step: dict) -> None:
        """A step that `baton prepare` leaves to a person."""
        self.assertIn(step["action"], ("my.cnf", "restart", "switchover"), step)
        if step["action"] == "switchover":
            self.wait(lambda: json.loads(self.run_baton(*step["lines"][0].split()[2:], "--yes", "--json"))["exitCode"] == 0, LIMIT,
                      "there is no switchover")
            return
        for node in map(self.sb.node, step["servers"]):
            self.assertFalse(step["action"] == "restart" and servers.writeable(node), "a writing master is restarted")
            self.carry_out_on(node, step["action"], step["lines"])

    def carry_out_on(self, node, action: str, lines: list[str]) -> None:
        if action == "my.cnf":
            with my_cnf(node).open("a", encoding="utf-8") as file:
                file.write("\n".join(lines) + "\n")
        else:
            node.fault("stop")
            node.fault("start")
            if node is not self.sb.master:
                self.await_replication(self.sb.master)

    def above_info(self) -> list[dict]:
        return [check for cluster in json.loads(self.run_baton("doctor", "-json"))["clusters"] for check in cluster["checks"]
                if check["severity"] != "info" or check["rule"] == "unknown"]

    def only_master(self):
        try:
            return servers.one_master(self.sb.nodes)
        except pymysql.err.OperationalError:  # a server is being rebuilt
            return None

    def assert_well(self, writer):
        """Returns the master."""
        master = self.wait(self.only_master, LIMIT, "there is not one master with both others below it")
        self.assertEqual([node.state for node in self.sb.nodes], ["running"] * 3)
        writer.await_ack(now(), LIMIT, master.name)
        self.baton.wait_discovered(master.name, 3, LIMIT)
        self.wait(lambda: topology.semi_sync_clients(master, self.kind) == 2, LIMIT, "not both replicas acknowledge")
        acknowledged = list(writer.acks())
        for node in self.sb.nodes:
            self.wait(lambda node=node: not writer.lost(node.name, acknowledged), LIMIT, f"{node.name} lacks acknowledged rows")
        self.wait(lambda: [one["protection"]["state"] for one in self.baton.get("v2/readiness")] == ["protected"] and not self.above_info(),
                  LIMIT, "the cluster is not protected, or doctor warns")
        return master

    def initialize(self) -> None:
        self.await_replication(self.sb.master)
        printed = self.run_baton("init", "-i", self.sb.master.address, *self.administrator(), "-alias", "shop",
                                 "-auto-failover", "yes", "-yes")
        self.assertRegex(printed, "(?s)\\)\n  CRITICAL no-candidate.* prepare shop\n.*DO NOT RELY ON IT")

    def set_up_as_told(self) -> None:
        self.initialize()
        with self.sb.writer(rate=20, nodes=["n1"], timeout=LIMIT) as writer:
            result = self.prepare("--yes")
            if self.kind.name == "mysql57":  # it does not count violations
                self.sb.master.sql(re.search("run there: (.*)", result["error"])[1])
                result = self.prepare("--yes")
        self.assertEqual((result["exitCode"], writer.errors()), (5 if self.gtid or self.kind.name == "mysql57" else 0, []), result)
        self.baton.start()
        for step in result["left"]:
            self.carry_out(step)
        self.wait(lambda: self.only_master() and not self.above_info(), LIMIT, "doctor still warns")
        needed = {"RejoinOldMaster": True, "RecoverIntermediateMasterClusterFilters": ["alias=shop"]}
        keys = json.loads(self.baton.config.read_bytes())
        self.assertEqual({key: keys.pop(key, None) for key in needed}, needed)
        self.baton.config.write_text(json.dumps(keys), encoding="utf-8")
        result = self.prepare("--yes")
        self.assertEqual(len(result.get("keys", ())), len(needed), f"prepared servers need these keys too: {result}")
        self.assertEqual(self.prepare(), {"exitCode": 0, "keys": [], "grants": [], "steps": [], "left": []})
        self.assertEqual(len({my_cnf(node).read_text(encoding="utf-8") for node in self.sb.nodes}), 1)

    def rebuild_hook(self) -> pathlib.Path | None:
        if self.kind.family == "mariadb":
            return rebuilding.tool(self.sb)
        if self.kind.name != "mysql57":
            return None
        hook = self.sb.folder / "copy"
        hook.write_text(COPY_SCRIPT.format(sockets=" ".join(f"[{node.port}]={node.socket}" for node in self.sb.nodes)), encoding="utf-8")
        hook.chmod(0o755)
        return hook

    def kill_in_a_commit(self, master) -> float:
        """Its binlog then has a transaction that no replica has got."""
        replicas = [node for node in self.sb.nodes if node is not master]
        self.baton.suspend()  # otherwise it lets the master commit alone if this takes 3 s
        servers.stop_receivers(replicas)
        self.enterContext(servers.LocalClient(master, 1))
        # Not by the binlog's position, whose lock a second commit may hold.
        self.wait(lambda: master.sql("SHOW STATUS LIKE 'Rpl_semi_sync_%_wait_sessions'")[0]["Value"] != "0", LIMIT, "no commit waits")
        killed = master.fault("kill9")
        for node in replicas:
            node.sql(f"START {self.kind.replica_word} IO_THREAD")
        self.baton.resume()
        return killed


class AllClear(Advised):
    flavors = ("mariadb", "mariadb105", "mariadb118", "mysql57", "mysql80", "mysql84", "mysql97")
    lasts = 200

    def test_the_cluster_survives_restarts_switchovers_and_a_crash(self):
        self.set_up_as_told()
        if hook := self.rebuild_hook():
            self.configure(f'"RebuildOldMasterProcesses": ["{hook} {{failedPort}} {{donorPort}}"], ')
        self.baton.restart()
        with self.sb.writer(rate=50) as writer:
            master = self.assert_well(writer)
            for node in reversed(self.sb.nodes):
                node.fault("stop")
                node.fault("start")
                master = self.assert_well(writer)

            for successor in (next(node for node in self.sb.nodes if node is not master), master):
                self.assertNotIn("partly done", self.client(0, AUTO, "-alias", "shop", "-d", successor.address))
                self.assertIs(self.assert_well(writer), successor)

            old = master
            successor = self.sb.node(writer.await_ack(self.kill_in_a_commit(old), LIMIT, other_than=old.name).node)
            old.fault("start")
            if not hook and self.sb.errant(successor.name):
                self.wait(lambda: self.baton.instance(old.name)["IsLastCheckValid"], LIMIT, "the old master is not back")
                with Restarter(self.sb, supervises=True):
                    self.client(0, "rebuild", "-i", old.address)
            self.assert_well(writer)
            old.fault("stop")
            old.fault("start")
            self.assertIs(self.assert_well(writer), successor)


class AllClearAfterFormerAdvice(Advised):
    flavors = ("mariadb", "mariadb105", "mariadb118")

    def protection(self) -> dict:
        """As a command beside the service has it."""
        return json.loads(self.run_baton("-c", "readiness", "-output", "json"))[0]["protection"]

    def test_the_remedies_end_init_rpl_role_and_lead_to_a_protected_cluster(self):
        for node in reversed(self.sb.nodes):
            self.carry_out_on(node, "my.cnf", ["[mysqld]", "init_rpl_role=SLAVE"])
            self.carry_out_on(node, "restart", [])
        servers.stop_receivers(self.sb.nodes[1:])
        for node in self.sb.nodes[1:]:
            node.sql("START SLAVE")
        self.set_up_as_told()
        self.wait(lambda: json.loads(self.run_baton("-c", "readiness", "-output", "json")), LIMIT, "the backend lacks the cluster")
        self.wait(lambda: self.protection()["state"] == "protected", LIMIT, "the cluster is not protected")
        self.wait(lambda: [check["rule"] for check in json.loads(self.run_baton("doctor", "-json"))["clusters"][0]["checks"]]
                  == ["failure-domain"], LIMIT, "doctor finds more than that the servers share a host")
        self.assertIn("; protected (lossless)", self.run_baton("-c", "readiness"))

        servers.stop_receivers([node for node in self.sb.nodes if not servers.writeable(node)])
        self.wait(lambda: self.protection()["state"] == "alone", LIMIT, "the master is not alone")
        self.assertIn("The cluster is alone (lossless)", self.run_baton("-c", "explain", "-alias", "shop"))
        self.assertIn(("durability", "critical"), [(check["rule"], check["severity"]) for check in self.above_info()])
        self.baton.stop()
        process.wait_until(lambda: self.protection()["reason"] == "no-leader", LIMIT, "the service's last result is still shown")


class PreparingInTrouble(Advised):
    flavors = ("mysql80", "mysql84", "mysql97")

    def restart_replica(self) -> None:
        self.carry_out_on(self.sb.node("n3"), "restart", [])

    def test_it_stops_for_violations_and_bad_values_and_goes_on_after_being_killed(self):
        master = self.sb.master
        for node in self.sb.nodes:
            node.sql("SET PERSIST enforce_gtid_consistency = WARN")
        master.sql("CREATE TABLE test_baton.copied ENGINE=MyISAM AS SELECT 1 AS one")
        self.initialize()
        configuration = self.baton.config.read_bytes()
        self.assertEqual((self.prepare()["exitCode"], self.baton.config.read_bytes()), (4, configuration))
        error = self.prepare("--yes")["error"]
        self.assertEqual(master.value("SELECT @@enforce_gtid_consistency"), "WARN")
        master.sql(re.search("run there: (TRUNCATE.*)", error)[1])
        argv = [self.baton.binary, "prepare", *self.administrator(), "--observe", "1s", "--yes", "--config", str(self.baton.config)]
        for last in ("gtid_mode=OFF_PERMISSIVE", "gtid_mode=ON;", "PERSIST_ONLY"):
            with subprocess.Popen(argv, stdout=subprocess.PIPE, text=True) as running:
                self.assertTrue(any(line.startswith(self.sb.node("n3").address) and last in line for line in running.stdout), last)
                running.kill()
            self.restart_replica()
            master.sql("REPLACE INTO test_baton.acknowledged VALUES (1, UNIX_TIMESTAMP())")

        master.sql("SET sql_log_bin = 0; INSERT INTO mysql.time_zone VALUES (1, 'N'); INSERT INTO mysql.time_zone_name VALUES ('Own', 1); "
                   "INSERT INTO mysql.time_zone_transition_type VALUES (1, 0, 900, 0, 'OWN'); SET GLOBAL time_zone = 'Own'")
        self.assertIn("time zone", self.prepare("--yes")["error"])
        self.restart_replica()
        master.sql("SET GLOBAL time_zone = SYSTEM")
        self.assertEqual(self.prepare("--yes", "--proxy", "haproxy")["exitCode"], 0)
        self.assertEqual(json.loads(self.baton.config.read_bytes())["HAProxyWriterServers"], {"shop": "shop/master"})
        self.assertEqual({check["rule"] for check in self.above_info()}, {"durability", "route"})  # no service or proxy runs
