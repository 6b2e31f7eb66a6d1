# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The runbooks: each fault is made, and then ended as its page says."""

import concurrent.futures
import os
import shutil
import subprocess

from harness.restarter import Restarter
from sandbox import fetch_conda, process
from sandbox.paths import cache_root
from system import servers

from ..page import blocks_of
from .changes import DRAIN_PROGRESS, BehindHaProxy
from .failover import Lossless, OnMySql


def mysql_programs() -> str:
    """The directory with MySQL's mysql and mysqlbinlog."""
    client = cache_root() / "mysql84-client"
    fetch_conda.fetch(client, "mysql-client=8.4.2", lambda _: None)
    return f"{client}/root/bin"


class MasterDown(OnMySql):
    page = "runbooks/master-down.md"

    def test_the_loss_is_accepted(self):
        self.baton.suspend()
        for name in ("n3", "n1"):
            self.sb.fault(name, "kill9")
        self.baton.resume()
        self.show_state("explain", "--accept-loss", code=1)
        self.show("--accept-loss", has="The master is now db2:3306")


class OldMasterRejoined(OnMySql):
    page, sections = "runbooks/after-a-failover.md", ("Rejoin", "Mark it as handled")

    def test_rejoin(self):
        self.fail_over()
        self.start_old_master()
        self.show_state("explain", "Run: baton rejoin", code=1)
        self.show("rejoin", has="Done")
        self.set_rule("n1", "prefer")
        self.show("ack-cluster-recoveries")
        self.show_state("status", "OK")


class Rebuilding(OnMySql):
    """Baton has MySQL's mysqlbinlog, with which it saves transactions."""

    def begin(self, **overrides) -> None:
        programs, plain = mysql_programs(), self.baton.command_line
        self.baton.command_line = lambda arguments: ["env", f"PATH={programs}:{os.environ['PATH']}", *plain(arguments)]
        super().begin(**overrides)

    def write_only_on(self, name: str) -> None:
        self.sb.node(name).sql("SET GLOBAL super_read_only = 0; CREATE DATABASE only_here; SET GLOBAL super_read_only = 1")

    def assert_rebuilt(self, name: str) -> None:
        self.assertFalse(self.sb.node(name).sql("SHOW DATABASES LIKE 'only_here'"))


class RelayLogSaved(Lossless):
    """Two acknowledged rows are only in the relay log of db3, and db1 never returns."""

    page, sections = "runbooks/master-down.md", ("If the master cannot return",)
    ends_otherwise = "db1 is gone"
    client, block = "mariadb", 2

    def search_path(self) -> str:
        return os.environ["PATH"]

    def run_block(self, number: int) -> None:
        db3, path = self.sb.node("n3"), self.search_path()
        self.add_program(self.client, f'exec {shutil.which(self.client, path=path)} --no-defaults -u root -S {db3.socket} "$@"')
        script = blocks_of(self.page, "sh")[number].replace("~/", f"{self.sb.folder}/").replace("/var/lib/mysql", str(db3.data))
        pasted = subprocess.run(["bash", "-e", "-c", script], env={"PATH": f"{self.programs}:{path}"}, check=False, text=True,
                                capture_output=True, timeout=process.HANG_LIMIT)
        self.assertEqual((pasted.returncode, pasted.stdout + pasted.stderr), (0, ""))

    def test_the_new_master_has_them(self):
        db1, db2, db3 = self.sb.nodes
        word = self.kind.replica_word
        self.baton.suspend()
        db2.sql(f"STOP {word} IO_THREAD")
        db3.sql(f"STOP {word} SQL_THREAD")
        db1.sql("INSERT INTO test_baton.acknowledged VALUES (1, 0); INSERT INTO test_baton.acknowledged VALUES (2, 0)")
        for name in ("n3", "n1"):
            self.sb.fault(name, "kill9")
        db2.sql(f"START {word} IO_THREAD")
        self.baton.resume()
        self.wait(lambda: f"copy the relay log files of {db3.address}" in str(self.baton.get("v2/explain/shop")["nextSteps"]),
                  process.HANG_LIMIT, "explain does not advise the copy")
        self.run_block(0)
        self.sb.fault("n3", "start")
        self.wait_finding("n1", lambda one: "was restarted" in one["evidence"]["gate"]["why"], "a refusal", process.HANG_LIMIT)
        self.assertFalse(servers.rows_of(db3), "the start has kept the relay log")
        self.run_block(self.block)
        self.run_block(self.block)  # nothing is left to apply
        subprocess.run([self.programs / "baton", "failover", "shop", "--accept-loss", "--yes"], check=True, timeout=process.HANG_LIMIT,
                       stdout=subprocess.DEVNULL)
        master = next(node for node in (db2, db3) if servers.writeable(node))
        self.assertEqual(set(servers.rows_of(master)), {1, 2})
        self.wait(lambda: servers.rows_of(db2) == servers.rows_of(db3), process.HANG_LIMIT, "the other replica lacks them")


class RelayLogSavedOnMySql(RelayLogSaved, OnMySql):
    client, block = "mysql", 1

    def search_path(self) -> str:
        return f"{mysql_programs()}:{super().search_path()}"


class OldMasterRebuilt(Rebuilding):
    page, sections = "runbooks/after-a-failover.md", ("Rebuild",)

    def test_rebuild(self):
        self.fail_over()
        self.start_old_master()
        self.wait(lambda: "is back: made read-only" in self.baton.log_text(), process.HANG_LIMIT, "db1 is not fenced")
        self.write_only_on("n1")
        self.show("rejoin", code=1, has="A rebuild deletes them, and says first whether it can save them")
        with Restarter(self.sb, supervises=True):
            self.show("rebuild", has="are saved in")
        self.assert_rebuilt("n1")


class CommitsHang(OnMySql):
    page = "runbooks/commits-hang.md"
    settings = {"Durability": "strict", "ReasonableLockedSemiSyncMasterSeconds": 1}

    def hang_commit(self, database: str) -> concurrent.futures.Future:
        servers.stop_receivers(self.sb.nodes[1:])
        client = self.enterContext(concurrent.futures.ThreadPoolExecutor(1))
        commit = client.submit(self.sb.master.sql, f"CREATE DATABASE {database}")
        self.wait(lambda: self.baton.get("v2/readiness")[0]["protection"]["commitsWait"], process.HANG_LIMIT, "no commit waits")
        return commit

    def test_a_replica_and_then_the_policy_release_them(self):
        commit = self.hang_commit("one")
        self.show_state("explain", "The master is locked")
        self.show("start-replica")
        commit.result()
        commit = self.hang_commit("two")
        self.baton.settings["Durability"] = "lossless"
        self.baton.write_config()
        self.baton.api("reload-configuration")
        commit.result()


class NotProtected(OnMySql):
    page = "runbooks/not-protected.md"

    def test_the_master_is_alone(self):
        servers.stop_receivers(self.sb.nodes[1:])
        self.sb.master.sql("CREATE DATABASE alone")
        self.show_state("status shop", "commits alone", code=1)
        for server in ("db2:3306", "db3:3306"):
            self.succeed(f"baton start-replica {server}")
        self.show_state("status", "OK")


class SplitBrain(OnMySql):
    page = "runbooks/split-brain.md"

    def test_an_old_master_is_made_writable(self):
        self.fail_over()
        self.start_old_master()
        self.wait(lambda: "is back: made read-only" in self.baton.log_text(), process.HANG_LIMIT, "db1 is not fenced")
        self.wait(lambda: (seen := self.baton.instance("n1"))["ReadOnly"] and seen["Uptime"] > 4, process.HANG_LIMIT, "no new probe")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.show_state("explain", "is still writable", code=1)
        self.show("set-read-only")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.wait(lambda: not self.baton.instance("n1")["ReadOnly"], process.HANG_LIMIT, "db1 is not seen writable")
        self.show("baton fence")
        self.assertFalse(any(map(servers.writeable, self.sb.nodes)))
        self.show("unfence")
        self.assertEqual([node.name for node in self.sb.nodes if servers.writeable(node)], ["n2"])


class ReplicaDown(OnMySql):
    page = "runbooks/replica-down.md"

    def test_it_returns(self):
        self.sb.fault("n3", "kill9")
        self.await_acknowledgers("n2")
        self.show_state("status shop", "is protected", code=1)
        self.show("begin-downtime")
        self.sb.fault("n3", "start")
        self.await_acknowledgers("n2", "n3")
        self.succeed("baton end-downtime db3:3306")
        self.wait(lambda: self._run("baton status")[0] == 0, process.HANG_LIMIT, "shop is not OK")


class BrokenReplica(Rebuilding):
    page = "runbooks/broken-replica.md"

    def test_it_is_started_and_then_rebuilt(self):
        self.sb.node("n3").sql("STOP REPLICA SQL_THREAD")
        self.show_state("explain", "start-replica", code=1)
        self.show("start-replica")
        self.write_only_on("n3")
        self.show("which-gtid-errant", until=":1")
        self.sb.master.sql("CREATE DATABASE only_here; DROP DATABASE only_here")
        self.wait(lambda: self.baton.instance("n3")["LastSQLError"].strip('"'), process.HANG_LIMIT, "its SQL thread does not fail")
        self.succeed(next(block for block in blocks_of(self.page, "sh") if "detach-replica" in block).strip())
        with Restarter(self.sb, supervises=True):
            self.succeed("baton rebuild db3:3306 --from db2:3306 --yes")
        self.assert_rebuilt("n3")
        self.await_acknowledgers("n2", "n3")


class MasterRestarted(OnMySql):
    page = "runbooks/restart-the-master.md"

    def configured(self) -> dict:
        self.restarter = Restarter(self.sb)
        return super().configured() | {"RestartServerProcesses": [self.restarter.hook]}

    def test_a_drain_a_pause_and_a_job(self):
        self.show("drain", has="safe to switch off", progress=DRAIN_PROGRESS)
        self.succeed("baton undrain db1:3306 --yes")
        self.await_acknowledgers("n1", "n3")
        self.succeed("baton switchover shop --to db1:3306 --yes")
        self.await_acknowledgers("n2", "n3")
        self.show("pause")
        self.sb.fault("n1", "stop")
        self.start_old_master()
        self.baton.wait_discovered("n1", self.nodes)
        self.baton.wait_rounds("jobs", 2)
        self.show("resume")
        self.wait(lambda: self._run("baton status")[0] == 0, process.HANG_LIMIT, "shop is not OK")
        self.assertTrue(servers.writeable(self.sb.master))
        with self.restarter:
            self._run("baton restart shop --to db2:3306 --expect-version 8.4.3 --yes")
        self.show("job 1", has="and not 8.4.3", code=1)
        self.succeed("baton abort-job 1")


class WrongRoute(OnMySql, BehindHaProxy):
    page = "runbooks/wrong-route.md"

    def test_the_proxy_is_down(self):
        self.proxy.kill9()
        self.show_state("explain", "HAProxy", code=1)
        self.proxy.spawn()
        self.show_state("status", "leads to db1:3306")


class ServiceDown(OnMySql):
    page, sections = "runbooks/baton-down.md", ("The service is down",)

    def test_commits_are_released_by_hand(self):
        self.baton.stop()
        self.show("status", code=3)
        servers.stop_receivers(self.sb.nodes[1:])
        self.sb.master.sql(blocks_of(CommitsHang.page, "sql")[0] + "CREATE DATABASE alone")
        for replica in self.sb.nodes[1:]:
            replica.sql("START REPLICA")
        self.baton.start()
        self.await_acknowledgers("n2", "n3")
