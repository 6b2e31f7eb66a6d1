# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`status` for the fleet and for a cluster, `explain` and the API give one verdict."""

import json
import re
import shlex
import subprocess
import urllib.request

from year import rebuilding

from .. import servers
from .verbs import LIMIT, WithVerbs


class WithVerdicts(WithVerbs):
    def verdicts(self) -> list[list[str]]:
        """The state and the codes, from each client. A tree that is listed as a further cluster makes the list longer."""
        assessments = [*self.baton.get("v2/assessments"), *self.baton.get("v2/assessments?cached=1"),
                       *(one["assessment"] for one in json.loads(self.verb(None, "status", "--json"))["clusters"]),
                       *(json.loads(self.verb(None, verb, "shop", "--json"))["assessment"] for verb in ("status", "explain"))]
        return [[one["state"], *(problem["code"] for problem in one["problems"])] for one in assessments]

    def await_verdict(self, *verdict: str) -> None:
        try:
            self.wait(lambda: self.verdicts() == 5 * [list(verdict)], LIMIT, f"not all say {verdict}")
        except Exception as error:
            error.add_note(f"{self.verdicts()}\n{self.verb(None, 'explain', 'shop')}")
            raise
        for words in (["status"], ["status", "shop"], ["explain", "shop"]):
            self.verb(int(verdict != ("ok",)), *words)
        with urllib.request.urlopen(f"http://{self.baton.settings['ListenAddress']}/metrics", timeout=LIMIT) as metrics:
            states = re.findall(r'(?m)^baton_cluster_state\{.*\} (\d)', metrics.read().decode())
        self.assertEqual(states, [str(("ok", "warning", "not-ready", "failed").index(verdict[0]))])

    def make_duplicate_key(self) -> None:
        insert = "INSERT INTO test_baton.acknowledged VALUES (-1, 0)"
        self.sb.node("n3").sql(f"SET GLOBAL read_only = 0; {insert}; SET GLOBAL read_only = 1")
        self.sb.master.sql(insert)
        # The cluster can be unconfirmed for a moment while n3 stops acknowledging.
        self.await_set("n1", "n2")
        self.await_verdict("warning", "sql-error", "errant")

    def preview(self, command: str, *names: str) -> list:
        """The codes of the danger and of the new problems."""
        path = "".join(f"/{node.host}/{node.port}" for node in map(self.sb.node, names))
        plan = self.baton.get(f"{command}{path}?plan=1", timeout=LIMIT)
        plan = plan.get("Details", plan)
        return [plan["danger"] and plan["danger"]["code"], *(problem["code"] for problem in plan["afterwards"]["problems"])]


class Verdicts(WithVerdicts):
    def test_dead_replicas_are_the_cause(self):
        self.await_verdict("ok")
        for name in ("n2", "n3"):
            self.sb.fault(name, "kill9")
        self.await_verdict("not-ready", "replica-down", "replica-down")
        self.await_output("Effect: .*commits alone", "explain", "shop")
        for name in ("n2", "n3"):
            self.sb.fault(name, "start")
        self.await_verdict("ok")

    def test_a_duplicate_key_comes_before_its_errant_transaction(self):
        self.await_verdict("ok")
        self.make_duplicate_key()
        self.assertRegex(self.verb(1, "explain", "shop"), "^.*test_baton.acknowledged.*Duplicate entry")

    def test_a_preview_says_what_follows(self):
        self.await_verdict("ok")
        middle, last = self.sb.nodes[1:]
        self.assertEqual(self.preview("graceful-master-takeover-auto", "n1"), ["stops-writes"])
        self.assertEqual(self.preview("relocate", "n3", "n2"), [None])
        self.baton.get(f"relocate/{last.host}/{last.port}/{middle.host}/{middle.port}", timeout=LIMIT)
        self.await_verdict("ok")
        self.assertEqual(self.preview("set-writeable", "n3")[:2], ["adds-writer", "two-writers"])
        self.assertEqual(self.preview("stop-replica", "n2"), ["ends-protection", "not-replicating"])
        self.baton.get(f"stop-replica/{middle.host}/{middle.port}", timeout=LIMIT)
        self.await_verdict("not-ready", "not-replicating")

    def test_after_a_promotion_by_sql_the_advice_leads_to_the_new_master(self):
        old, replica, new = self.sb.nodes
        self.await_verdict("ok")
        self.baton.suspend()
        old.fault("kill9")
        new.sql(f"STOP {self.kind.replica_word}; RESET {self.kind.replica_word} ALL; SET GLOBAL read_only = OFF")
        self.baton.resume()
        self.follow_advice(f"{new.address} has become the master")
        self.wait(lambda: servers.follows(replica, new), LIMIT, "the replica stays below the old master")
        old.fault("start")
        self.follow_advice("does not replicate yet")
        self.await_verdict("ok")
        self.assertIs(self.settled(), new)


class VerdictsAfterFailovers(WithVerdicts):
    flavors = ("mariadb",)

    def begin_unmanaged(self) -> None:
        self.baton.restart(Durability="unmanaged", RebuildOldMasterProcesses=[f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"])
        self.await_output("no durability policy", "status", "shop")
        self.sb.master.sql("SET GLOBAL rpl_semi_sync_master_enabled = OFF")

    def test_a_loss_outlasts_a_rebuild_and_a_switchover(self):
        self.begin_unmanaged()
        servers.stop_receivers(self.sb.nodes[1:])
        self.sb.master.sql("INSERT INTO test_baton.acknowledged VALUES (-1, 0)")
        self.baton.discover("n1")
        self.sb.fault("n1", "kill9")
        for node in self.sb.nodes[1:]:
            node.sql("START SLAVE")
        self.baton.wait_recovered("n1")
        self.sb.fault("n1", "start")
        self.follow_advice("cannot rejoin", "Otherwise")
        self.await_verdict("warning", "lost-transactions")
        self.verb(0, "switchover", "shop", "--yes")
        self.await_verdict("warning", "lost-transactions")
        self.await_output("A rebuild has saved its own transactions in /", "explain", "shop")
        self.follow_advice("has lost at least 1 transaction")
        self.await_verdict("ok")

    def test_a_detached_replica_is_rebuilt_without_naming_a_donor(self):
        self.begin_unmanaged()
        replica = self.sb.node("n3")
        self.assertIn("detach it first", self.verb(1, "rebuild", replica.address, "--yes"))
        self.baton.get(f"detach-replica/{replica.host}/{replica.port}", timeout=LIMIT)
        self.await_verdict("warning", "detached-replica")
        self.verb(0, "rebuild", replica.address, "--yes")
        self.await_verdict("ok")
        self.assertTrue(servers.follows(replica, self.sb.master))

    def test_one_command_rebuilds_a_broken_replica(self):
        self.baton.restart(RebuildOldMasterProcesses=[f"{rebuilding.tool(self.sb)} {{failedPort}} {{donorPort}}"])
        self.await_verdict("ok")
        self.assertIn("switch over to another server first", self.verb(1, "rebuild", self.sb.master.address, "--yes"))
        self.make_duplicate_key()
        self.follow_advice("Duplicate entry", "Otherwise")
        self.await_verdict("ok")
        self.assertTrue(servers.follows(self.sb.node("n3"), self.sb.master))

    def test_a_promotion_that_is_left_to_hooks_is_finished_as_advised(self):
        self.begin_unmanaged()
        self.baton.restart(ApplyMySQLPromotionAfterMasterFailover=False)
        self.await_output("takes over", "status", "shop")
        self.sb.fault("n1", "kill9")
        advice = self.await_output("left the promotion to you(.|\n)*", "explain", "shop")[0]
        for command in re.findall("Run: (.*)", advice):
            subprocess.run([self.baton.binary, *shlex.split(command)[1:]], check=True, timeout=LIMIT, stdout=subprocess.DEVNULL)
        self.await_verdict("warning", "old-master-down")

    def test_a_lost_replica_stays_in_its_cluster(self):
        self.begin_unmanaged()
        lost = self.sb.node("n3")
        lost.sql("INSERT INTO test_baton.acknowledged VALUES (-1, 0)")
        lost.fault("kill9")
        self.sb.fault("n1", "kill9")
        self.baton.wait_recovered("n1")
        self.await_verdict("not-ready", "old-master-down", "lost-replica-down")
        self.assertRegex(self.verb(1, "status", "shop"), f"{lost.address} +lost replica, DOWN")
        lost.fault("start")
        self.follow_advice("was lost in a failover, and cannot rejoin", "Otherwise")
        self.await_verdict("warning", "old-master-down")
