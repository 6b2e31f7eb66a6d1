# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""The verbs against a running service, and the advice of `baton explain`, followed as it is printed."""

import concurrent.futures
import json
import os
import re
import shlex
import subprocess

from harness.restarter import Restarter
from harness.terminal import Terminal
from sandbox import Sandbox, process
from year import rebuilding

from .. import servers
from ..backend.keeping import Kept
from ..failover.policies import Managed
from ..raft.electing import Grouped
from ..stage import OPTIONS, sandbox_name

LIMIT = process.HANG_LIMIT


class WithVerbs(Managed):
    settings = Managed.settings | {"ClusterNameToAlias": {".": "shop"}, "RejoinOldMaster": False}

    def argv(self, *words: str) -> list[str]:
        return ["env", f"--chdir={self.baton.folder}", self.baton.binary, *words, "--config", str(self.baton.config)]

    def verb(self, code: int | None, *words: str) -> str:
        """All that it prints; with --json only the document."""
        done = subprocess.run(self.argv(*words), stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=4 * LIMIT, check=False)
        self.assertIn(code, (None, done.returncode), done.stdout + done.stderr)
        return done.stdout + ("" if "--json" in words else done.stderr)

    def await_output(self, pattern: str, *words: str) -> re.Match:
        outputs = [""]

        def matches() -> re.Match | None:
            outputs[0] = self.verb(None, *words)
            return re.search(pattern, outputs[0], re.MULTILINE)
        try:
            return process.wait_until(matches, LIMIT, f"{words} does not print {pattern}")
        except Exception as error:
            error.add_note(outputs[0])
            raise

    def follow_advice(self, problem: str, kind: str = "Run") -> None:
        words = shlex.split(self.await_output(rf"{problem}.*\n(?:  (?:Effect|Next|Run): .*\n)*?  {kind}: (.*)", "explain", "shop")[1])
        subprocess.run([self.baton.binary, *words[1:], *(["--yes"] if words[0] == "baton" else [])], check=True, timeout=LIMIT,
                       stdout=subprocess.DEVNULL)
        self.wait(lambda: problem not in self.verb(None, "explain", "shop"), LIMIT, f"'{problem}' stays")

    def restart_with(self, replica, *options: str) -> None:
        replica.fault("stop")
        replica.argv = [*replica.argv, *options]
        replica.fault("start")
        replica.sql(f"START {self.kind.replica_word}")

    def await_ok(self) -> None:
        self.await_output("^OK", "status", "shop")


class Verbs(WithVerbs):
    def test_a_switchover_needs_consent_and_status_follows_it(self):
        n2 = self.sb.node("n2")
        self.await_ok()
        self.assertRegex(self.verb(0, "status"), rf"\nOK +shop +{self.sb.master.address} +3 +Protected")
        order = ("switchover", "shop", "--to", n2.address)
        self.assertNotIn("set-read-only", self.verb(4, *order))
        self.assertIn("set-read-only", self.verb(0, *order, "--dry-run", "--yes"))
        self.assertIn("is up", self.verb(1, "failover", "shop", "--yes", "--accept-loss"))
        self.assertIn("Give the whole name", self.verb(1, "switchover", "shop", "--to", n2.host, "--yes"))
        with Terminal(["env", "-u", "NO_COLOR", "TERM=xterm", *self.argv("status", "shop", "--watch")]) as watching:
            watching.expect("\033[32mOK", b"")
            for reply, code in (("", 4), ("yes", 0)):
                self.assertIs(self.settled(), self.sb.master)
                with Terminal(self.argv(*order)) as terminal:
                    terminal.answer("Go on? (yes/no) [no]", reply)
                    self.assertEqual(terminal.finish(), code, terminal.screen)
            watching.expect(f"{n2.address}  master", b"")
        self.assertIs(self.settled(), n2)
        self.await_ok()
        self.assertEqual(json.loads(self.verb(0, "status", "shop", "--json"))["master"], n2.address)

    def test_the_plan_of_a_switchover_stays_valid_under_load(self):
        with self.sb.writer(rate=1000) as writer:
            for _ in range(6):
                self.await_output(f"^OK +shop +{self.settled().address}", "status")
                self.verb(0, "switchover", "shop", "--yes")
        self.assert_has_all(writer, self.settled())

    def test_the_service_is_found_with_its_login_or_named_as_down(self):
        self.baton.stop()
        self.assertIn("baton -c graceful-master-takeover-auto -alias shop", self.verb(3, "switchover", "shop", "--yes"))
        self.baton.start(AuthenticationMethod="basic", HTTPAuthUser="dba", HTTPAuthPassword="secret")
        self.await_ok()
        api = self.baton.settings["ListenAddress"]
        self.assertIn("401", self.verb(1, "status", "--api", api))
        shown = subprocess.run([self.baton.binary, "status", "-b", "dba:secret"], env=os.environ | {"ORCHESTRATOR_API": api},
                               capture_output=True, text=True, check=False)
        self.assertIn("shop", shown.stdout)
        self.baton.restart(AuthenticationMethod="")

    def test_a_service_that_dies_in_a_switchover_is_not_reported_as_done(self):
        begun, killed = self.baton.folder / "begun", self.baton.folder / "killed"
        self.baton.restart(PreGracefulTakeoverProcesses=[f"touch {begun}; until [ -e {killed} ]; do sleep 0.1; done"])
        self.await_ok()
        with self.sb.writer() as writer, concurrent.futures.ThreadPoolExecutor(1) as operator:
            switchover = operator.submit(self.verb, 3, "switchover", "shop", "--yes")
            self.wait(begun.exists, LIMIT, "the hook does not run")
            self.baton.kill9()
            killed.touch()
            self.assertIn("The change may have been made", switchover.result())
            self.baton.start()
            self.follow_advice("but not its hooks in PreGracefulTakeoverProcesses")
            self.await_ok()
        self.assert_has_all(writer, self.settled())

    def test_a_switchover_uses_the_settings_of_replicas_that_have_just_restarted(self):
        self.baton.restart(Durability="unmanaged", InstancePollSeconds=600)
        self.await_output("no durability policy", "status", "shop")
        for value in ("OFF", "ON"):
            for node in self.sb.nodes[1:]:
                self.baton.discover(node.name)
                self.restart_with(node, f"--log-slave-updates={value}")
        self.verb(0, "switchover", "shop", "--yes")
        self.assertIsNot(self.settled(), self.sb.master)

    def test_restart_restarts_every_server(self):
        with Restarter(self.sb) as restarter:
            self.baton.restart(RestartServerProcesses=[restarter.hook])
            self.await_ok()
            self.verb(4, "restart", "shop")
            self.assertEqual(json.loads(self.verb(0, "restart", "shop", "--switch-back", "--yes", "--json"))["result"]["state"], "done")
        self.assertEqual((sorted(restarter.restarted), self.settled()), (["n1", "n2", "n3"], self.sb.master))


class VerbsWithRaft(WithVerbs, Grouped):
    def test_a_follower_passes_a_switchover_on(self):
        self.await_ok()
        leader, self.baton = self.baton, self.group.others(self.baton)[0]
        self.verb(0, "switchover", "shop", "--to", self.sb.node("n3").address, "--yes")
        self.baton = leader
        self.assertEqual(self.settled().name, "n3")

    def test_without_a_quorum_the_advice_is_to_start_the_other_nodes(self):
        self.await_ok()
        others = self.group.others(self.baton)
        for node in others:
            node.kill9()
        self.await_output(r"(?s)\AThis node has no raft quorum.*may have promoted.*[Ss]tart the other raft nodes", "explain", "shop")
        self.assertNotRegex(self.verb(None, "status", "shop"), "^OK|takes over")
        endpoints = " ".join(f"http://{node.settings['ListenAddress']}" for node in [*others, self.baton])
        self.assertRegex(self.verb(1, "explain", "shop", "--api", endpoints), r"\AThis node has no raft quorum")
        for node in others:
            node.start(60)
        self.follow_leader()
        self.await_ok()


class AdviceWithoutBackend(Kept, WithVerbs):
    promised_only = True

    def await_set(self, *_) -> None:
        self.await_ok()

    def test_nothing_is_promised_or_changed_until_it_is_restored(self):
        self.keeper.fault("kill9")
        self.await_output("does not replace it.\nThe master shares the host .*\nProblem: .*without its backend.*\n\\Z", "status", "shop")
        self.assertIn("backend", self.verb(None, "switchover", "shop", "--yes"))
        self.assertTrue(servers.writeable(self.sb.master))
        self.sb.fault("n1", "kill9")
        self.await_output("does not act.*\n  Next: Restore the backend", "explain", "shop")
        self.keeper.fault("start")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])


class FollowingAdvice(WithVerbs):
    def test_each_blocker_goes_when_its_advice_is_followed(self):
        self.await_ok()
        master = self.sb.master.address.replace(":", "/")
        self.verb(0, "pause", "shop", "--reason", "move", "--yes")
        for request in (f"begin-downtime/{master}/me/forgotten/1h", f"begin-maintenance/{master}/me/work", "disable-global-recoveries"):
            self.baton.api(request)
        self.await_output("^NOT-READY", "status")
        self.sb.fault("n1", "kill9")
        self.await_output("^FAILED", "status")
        for problem in ("in downtime", "in maintenance", "disabled", "has paused"):
            self.assertEqual(self.baton.recoveries(), [])
            self.follow_advice(problem)
        self.await_output(f"old master .*\n  Next: Start {self.sb.master.address}", "explain", "shop")
        self.sb.fault("n1", "start")
        self.follow_advice("does not replicate yet")
        self.sb.master.sql(f"STOP {self.kind.replica_word} SQL_THREAD")
        self.follow_advice("SQL thread")
        self.await_ok()

    def test_a_filter_and_the_anti_flapping_limit(self):
        self.baton.restart(RecoverMasterClusterFilters=[], RecoveryPeriodBlockSeconds=3600)
        self.await_set("n1", "n2", "n3")
        self.sb.fault("n1", "kill9")
        self.await_output("Promote", "failover", "shop", "--dry-run")
        self.follow_advice("does not act: RecoverMasterClusterFilters")
        second = self.settled()
        self.baton.restart(RecoverMasterClusterFilters=["*"])
        self.await_set(second.name, "n3" if second.name == "n2" else "n2")
        second.fault("kill9")
        self.follow_advice("does not act: the cluster's recent failovers")
        self.assertTrue(self.baton.wait_recovered(second.name)["IsSuccessful"])

    def test_a_failed_hook_is_shown_until_its_failover_is_acknowledged(self):
        self.baton.restart(PostMasterFailoverProcesses=["exit 7 # secret"])
        self.await_ok()
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        shown = self.await_output(r"A hook failed \(exit code 7\): PostMasterFailoverProcesses", "status", "shop")
        self.assertNotIn("secret", shown.string)
        self.follow_advice("A hook failed")

    def test_a_paused_job(self):
        fixed = self.baton.folder / "fixed"
        with Restarter(self.sb) as restarter:
            self.baton.restart(RestartServerProcesses=[f"test -e {fixed}", restarter.hook])
            self.await_ok()
            self.verb(1, "restart", "shop", "--yes")
            # The job has reconnected a replica, and the cluster is not ready while its master still counts the old connection.
            self.await_output(r"(?s)\AWARNING.*Job 1, .*paused", "status", "shop")
            self.verb(1, "status", "shop")
            self.assertNotIn("Nothing is wrong", self.verb(1, "explain", "shop", "--json", "--evidence"))
            self.assertRegex(self.baton.get("v2/explain/shop")["summary"], "Job 1, .*paused")
            fixed.touch()
            self.follow_advice("Job 1")
        self.await_ok()

    def test_a_fence(self):
        self.await_ok()
        master = self.sb.master
        self.baton.get(f"fence/{master.host}/{master.port}", timeout=LIMIT)
        self.await_output(f"The cluster is fenced.*baton unfence {master.address}", "explain", "shop")
        self.baton.get(f"unfence/{master.host}/{master.port}", timeout=LIMIT)
        self.await_ok()

    def test_shadow_mode(self):
        self.baton.stop()
        self.baton.start(arguments=["--noop"])
        self.await_output("does not replace it", "status", "shop")
        self.sb.fault("n1", "kill9")
        self.await_output("does not act.*\n  Next: Restart Baton without --noop", "explain", "shop")
        self.baton.stop()
        self.baton.start(arguments=[])
        self.await_output("old master", "status", "shop")

    def test_missing_evidence(self):
        self.baton.restart(Durability="unmanaged")
        self.await_output("no durability policy", "status", "shop")
        servers.stop_receivers(self.sb.nodes[1:])
        self.sb.fault("n1", "kill9")
        self.await_output("does not act: .*cannot tell.*\n  Next: .*[Ss]tart", "explain", "shop")
        for node in self.sb.nodes[1:]:
            node.sql(f"START {self.kind.replica_word}")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])

    def test_the_brake(self):
        other = self.enterContext(Sandbox.up(sandbox_name(), nodes=2, baton=OPTIONS.baton))
        self.baton.restart(FailoverBrakeMasters=1, FailoverBrakeWindowSeconds=3600, Durability={"alias=shop": "lossless"},
                           ClusterNameToAlias={f":{node.port}$": "shop" for node in self.sb.nodes})
        self.baton.discover(other.master.address)
        self.baton.wait_discovered(other.master.address, 2)
        self.await_ok()
        other.fault("n1", "kill9")
        self.baton.wait_recovered(other.master.address)
        self.sb.fault("n1", "kill9")
        self.follow_advice("failover brake")
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])

    def test_a_replica_that_starts_writable(self):
        replica, usual = self.sb.node("n3"), self.sb.node("n3").argv
        self.restart_with(replica, "--loose-super-read-only=OFF", "--read-only=OFF")
        self.await_output("was seen to start writable.*\n  Next: .*read_only=ON, and restart it", "explain", "shop")
        replica.argv = usual
        self.restart_with(replica)
        self.await_ok()

    def test_a_split_brain(self):
        lone = self.sb.node("n3")
        lone.sql(f"STOP {self.kind.replica_word}; RESET {self.kind.replica_word} ALL; SET GLOBAL read_only = OFF")
        self.await_output(f"Next: Keep the master that .*set-read-only {lone.address}", "explain", "shop")
        self.baton.api(f"set-read-only/{lone.host}/{lone.port}")
        self.verb(0, "rejoin", lone.address, "--to", self.sb.master.address, "--yes")
        self.await_ok()

    def test_an_old_master_that_is_made_writable(self):
        self.await_ok()
        self.sb.fault("n1", "kill9")
        master = self.baton.wait_recovered("n1")["SuccessorKey"]
        self.sb.fault("n1", "start")
        self.wait(lambda: "is back" in self.baton.log_text(), LIMIT, "it is not fenced")
        # Baton fences it again unless it has seen it read-only clearly after its start, which it knows only to the second.
        self.wait(lambda: (seen := self.baton.instance("n1"))["ReadOnly"] and seen["Uptime"] > 4, LIMIT, "it is not seen again")
        self.sb.master.sql("SET GLOBAL read_only = 0")
        self.await_output("(?s)^FAILED.*not protected: the old master", "status", "shop")
        plan = self.baton.get(f"set-writeable/{master['Hostname']}/{master['Port']}?plan=1")["Details"]
        self.assertIn("split brain", str(plan["warnings"]))
        self.follow_advice("is still writable")
        self.follow_advice("does not replicate yet")
        self.await_ok()

    def test_a_detached_replica_is_not_first_advised_to_take_writes(self):
        lone = self.sb.node("n3")
        lone.sql(f"STOP {self.kind.replica_word}; RESET {self.kind.replica_word} ALL")
        self.await_output(f"Run: baton rejoin {lone.address} --to {self.sb.master.address}", "explain", lone.address)
        self.assertNotIn("set-writeable", self.verb(1, "explain", lone.address))
        self.follow_advice("its replication was reset")
        self.await_ok()

    def test_a_failover_that_can_lose_rows_comes_second_and_needs_its_flag(self):
        self.await_ok()
        self.baton.suspend()
        for name in ("n3", "n1"):
            self.sb.fault(name, "kill9")
        self.baton.resume()
        self.await_output("Next: Bring .* back.*\n  Otherwise: baton failover shop --accept-loss.*\n.*lose acknowledged rows",
                          "explain", "shop")
        self.assertIn("--accept-loss", self.verb(4, "failover", "shop", "--yes"))
        self.assertFalse(servers.writeable(self.sb.node("n2")))
        self.follow_advice("allows no failover", "Otherwise")
        self.assertEqual(self.settled().name, "n2")


class SkippedTransactions(WithVerbs):
    def skip_on(self, *names: str) -> None:
        """These replicas then lack the row -2."""
        self.await_ok()
        for node in map(self.sb.node, names):
            node.sql("SET GLOBAL read_only = 0; SET sql_log_bin = 0; INSERT INTO test_baton.acknowledged VALUES (-1, 0); "
                     "SET sql_log_bin = 1; SET GLOBAL read_only = 1")
        self.sb.master.sql("INSERT INTO test_baton.acknowledged VALUES (-1, 0), (-2, 0)")
        for node in map(self.sb.node, names):
            self.wait(lambda node=node: node.replica_status().sql == "No", LIMIT, "its SQL thread does not fail")
            self.baton.get(f"skip-query/{node.host}/{node.port}", timeout=LIMIT)
            self.await_output(f"{node.address} has skipped a transaction", "status", "shop")

    def test_the_replica_with_all_rows_takes_over(self):
        self.skip_on("n2")
        self.await_set("n1", "n3")
        self.assertIn("has skipped", self.verb(1, "switchover", "shop", "--to", self.sb.node("n2").address, "--yes"))
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.assertTrue(self.settled().sql("SELECT 1 FROM test_baton.acknowledged WHERE id = -2"))

    def test_a_server_that_was_below_the_skipping_one_does_not_take_over(self):
        n1, n2, n3 = self.sb.nodes
        self.await_ok()
        self.baton.get(f"relocate/{n3.host}/{n3.port}/{n2.host}/{n2.port}", timeout=LIMIT)
        self.await_set("n1", "n2")
        self.skip_on("n2")
        n1.sql("INSERT INTO test_baton.acknowledged VALUES (-3, 0)")
        self.wait(lambda: n3.sql("SELECT 1 FROM test_baton.acknowledged WHERE id = -3"), LIMIT, "it does not replicate")
        self.assertFalse(n3.sql("SELECT 1 FROM test_baton.acknowledged WHERE id = -2"))
        self.baton.get(f"relocate/{n3.host}/{n3.port}/{n1.host}/{n1.port}", timeout=LIMIT)
        self.await_output(f"{n3.address} has skipped", "status", "shop")
        n1.fault("kill9")
        self.await_refusal("has skipped")
        n1.fault("start")
        self.assertIs(self.settled(), n1)

    def test_nobody_takes_over_until_the_data_is_vouched_for(self):
        self.skip_on("n2", "n3")
        self.await_output("not protected: .* has skipped.*\n.*does not replace it", "status", "shop")
        self.sb.fault("n1", "kill9")
        self.await_refusal("has skipped")
        for command in re.findall("`baton (untag .*)`", self.verb(1, "explain", "shop")):
            subprocess.run([self.baton.binary, "--api", self.baton.settings["ListenAddress"], *shlex.split(command)], check=True,
                           timeout=LIMIT, stdout=subprocess.DEVNULL)
        self.assertTrue(self.baton.wait_recovered("n1")["IsSuccessful"])


class RebuildingAsAdvised(WithVerbs):
    flavors = ("mariadb",)

    def test_an_old_master_that_cannot_rejoin(self):
        shown = self.baton.folder / "shown"
        self.baton.restart(RebuildOldMasterProcesses=[
            f"until [ -e {shown} ]; do sleep 0.1; done; {rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"])
        self.await_ok()
        old = self.sb.master
        old.fault("kill9")
        self.baton.wait_recovered("n1")
        old.fault("start")
        old.sql("INSERT INTO test_baton.acknowledged VALUES (-1, 0)")
        self.baton.get(f"tag/{old.host}/{old.port}/baton-skipped/me")  # the status is OK only once the rebuild has removed it
        self.await_output("cannot rejoin.*\n.*\n  Otherwise: baton rebuild", "explain", old.address)
        self.assertNotRegex(self.verb(1, "explain", old.address, "--evidence"), "add the cluster|rejoin -i|baton rejoin")
        old.sql("FLUSH LOCAL BINARY LOGS")
        self.wait(lambda: len(old.sql(f"PURGE BINARY LOGS TO '{old.binlog_position()[0]}'; SHOW BINARY LOGS")) == 1, LIMIT, "no purge")
        self.assertIn("--force", self.verb(4, "rebuild", old.address, "--yes"))
        with Terminal(self.argv("rebuild", old.address, "--yes", "--force")) as terminal:
            terminal.expect("Transactions lost: 1", b"")
            terminal.expect("\nAfter ", b"")
            shown.touch()
            self.assertEqual(terminal.finish(), 0, terminal.screen)
        self.await_ok()
