# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Two services on one backend server: both obey what either is told, and only one of them recovers."""

import contextlib
import pathlib
import threading

from harness import ApiError, Baton
from sandbox.flavours.base import REPLICATION_PASSWORD, REPLICATION_USER

from .keeping import Kept
from ..failover.killing import Failover
from ..stage import OPTIONS


class Pair(Kept, Failover):
    """`self.baton` leads, `self.other` does not."""

    nodes = 3

    def begin(self, **overrides) -> None:
        super().begin(**overrides)
        self.other = self.one_more()
        self.other.start()
        self.other.wait_discovered("n1", self.nodes)
        self.wait(lambda: len(self.health(self.baton)["AvailableNodes"]) == 2, 10, "both nodes are registered")

    def one_more(self) -> Baton:
        another = Baton(self.sb, OPTIONS.baton, self.configured_again())
        self.addCleanup(another.stop_surely)
        return another

    def configured_again(self) -> dict:
        return dict(self.settings) | self.on_keeper()

    def evidence(self) -> str:
        return f"{super().evidence()}\nthe other's log:\n{self.other.log_text()[-4000:]}"

    def health(self, baton: Baton) -> dict:
        return baton.api("health")

    def leads(self, baton: Baton) -> bool:
        try:
            return self.health(baton)["IsActiveNode"]
        except ApiError:  # not yet, or not at the moment
            return False

    def url(self, server: str) -> str:
        return self.sb.node(server).address.replace(":", "/")

    def gate(self, baton: Baton) -> str:
        found = baton.finding("n1")
        return found["evidence"]["gate"]["gate"] if found else ""

    def assert_one_recovery(self) -> None:
        """There is exactly one recovery, and it is the leader's."""
        tokens = self.kept("SELECT processcing_node_token FROM topology_recovery")
        self.assertEqual(tokens, [(self.health(self.baton)["Token"],)])


class Sharing(Pair):
    def test_what_one_is_told_the_other_obeys_and_shows(self):
        self.assertEqual((self.leads(self.baton), self.leads(self.other)), (True, False))
        self.assertEqual(self.health(self.other)["ActiveNode"]["Token"], self.health(self.baton)["Token"])
        self.other.api(f"begin-downtime/{self.url('n2')}/ops/disk/1h")
        self.wait(lambda: self.baton.instance("n2")["DowntimeReason"] == "disk", 3, "a downtime is followed")
        self.baton.api(f"end-downtime/{self.url('n2')}")
        self.wait(lambda: not self.other.instance("n2")["IsDowntimed"], 3, "its end too")
        self.other.api("disable-global-recoveries")
        self.wait(lambda: self.baton.get("check-global-recoveries")["Details"] == "disabled", 3, "a switch is followed")
        with self.sb.writer(rate=50) as writer:
            began = self.sb.fault("n1", "kill9")
            self.wait(lambda: self.gate(self.baton) == "globally-disabled", 10, "who leads obeys")
            self.wait(lambda: self.gate(self.other) == "not-leader", 10, "who does not lead says so")
            self.other.api("enable-global-recoveries")
            recovery, _ = self.failed_over(began, writer, 25)
        self.assert_one_recovery()
        self.assertNotIn("Recovering ", self.other.log_text())
        self.other.api(f"ack-recovery/uid/{recovery['UID']}?comment=seen")
        self.wait(lambda: self.baton.recoveries()[0]["Acknowledged"], 3, "an acknowledgement is followed")

    def test_when_the_leader_dies_the_other_recovers(self):
        with self.sb.writer(rate=50) as writer:
            self.baton.kill9()
            began = self.sb.fault("n1", "kill9")
            self.baton, self.other = self.other, self.baton
            self.failed_over(began, writer, 25)
        self.assertTrue(self.leads(self.baton))
        self.assert_one_recovery()
        self.other.start()
        self.wait(lambda: len(self.health(self.baton)["AvailableNodes"]) == 2, 10, "it is back")
        self.assertEqual((self.leads(self.baton), self.leads(self.other)), (True, False))

    def test_the_lease_stays_where_it_was_put(self):
        self.other.api("grab-election")
        self.wait(lambda: self.leads(self.other) and not self.leads(self.baton), 5, "it is taken over")
        third = self.one_more()
        third.start(arguments=["-grab-election"])
        self.wait(lambda: self.leads(third), 5, "a flag takes it over")
        self.other.api("grab-election")
        self.wait(lambda: self.leads(self.other) and not self.leads(third), 5, "it is taken back")
        self.holds_for(3, lambda: self.leads(self.other), "who was deposed does not take it again")


class Halted(Pair):
    """The leader halts in the middle of its work, at the first run of `hooks`, until the test lets it go on."""

    hooks = "PreFailoverProcesses"

    def configured(self) -> dict:
        return super().configured() | self.slow_once()

    def configured_again(self) -> dict:
        return super().configured_again() | self.slow_once()

    def slow_once(self) -> dict:
        self.began, self.goes = (pathlib.Path(self.sb.folder) / name for name in ("hook-began", "hook-goes"))
        hook = f"mkdir {self.began} || exit 0; while [ -d {self.began} -a ! -e {self.goes} ]; do sleep 0.1; done"
        return {self.hooks: [hook]}


class Suspended(Halted):
    """The leader is suspended there, and wakes up when the other node has done the work."""

    def test_who_was_suspended_amid_a_recovery_stops_when_it_wakes_up(self):
        with self.sb.writer(rate=50) as writer:
            killed = self.sb.fault("n1", "kill9")
            self.wait(self.began.exists, 15, "the leader recovers")
            self.baton.suspend()
            former, self.baton, self.other = self.baton, self.other, self.baton
            _, successor = self.failed_over(killed, writer, 30)
            size = former.log.stat().st_size
            self.goes.touch()
            former.resume()
            self.wait(lambda: "Stopping here: another process" in former.log_text(size), 10, "the former leader stops")
            former.wait_rounds("jobs", 2)  # what it might do wrong it would do now
            self.assertEqual(self.settled().name, successor.name)
            acks = writer.acks()[-20:]
        self.assertEqual({ack.node for ack in acks}, {successor.address})
        rows = self.kept("SELECT is_successful, successor_hostname FROM topology_recovery ORDER BY recovery_id")
        self.assertEqual([int(row[0]) for row in rows], [0, 1])
        self.assertFalse(self.leads(former))


class AnswerLost(Halted):
    """A client gets no answer about its planned switch, and asks again."""

    hooks = "PostGracefulTakeoverProcesses"
    same_everywhere = True

    def slow_once(self) -> dict:
        # MariaDB keeps the replication account in a file, where SQL cannot read it.
        return super().slow_once() | {
            "ReplicationCredentialsQuery": f"SELECT '{REPLICATION_USER}', '{REPLICATION_PASSWORD}'"}

    def switched(self, query: str = "") -> dict:
        """Switches, and returns the new master named in the answer. Every name of the cluster has to lead to it at once."""
        key = self.baton.api(f"graceful-master-takeover-auto/billing{query}", timeout=60)["SuccessorKey"]
        self.assertEqual(self.baton.get("master/billing")["Key"], key)
        self.assertEqual(self.baton.get("cluster-info/billing")["ClusterName"], f"{key['Hostname']}:{key['Port']}")
        return key

    def test_a_switch_is_made_once_however_often_it_is_asked_for(self):
        self.baton.api(f"set-cluster-alias/{self.sb.master.address}?alias=billing")
        self.wait(lambda: self.other.get("clusters-info")[0]["ClusterAlias"] == "billing", 5, "both nodes know the alias")
        asking = threading.Thread(target=self.ask_in_vain)
        asking.start()
        self.wait(self.began.exists, 30, "the new master takes writes")
        self.baton.kill9()
        asking.join()
        self.baton, self.other = self.other, self.baton
        first = self.switched("?id=one")
        self.assertEqual(self.settled().address, f"{first['Hostname']}:{first['Port']}")
        self.assertEqual(self.switched("?id=one"), first)
        self.assertEqual(len(self.baton.recoveries()), 1)
        second = self.switched()
        self.assertNotEqual(second, first)
        self.assertEqual(self.switched(), second, "orchestrator's client makes no ids")
        self.assertNotEqual(self.switched("?id=two"), second)
        self.assertEqual(len(self.baton.recoveries()), 3)

    def ask_in_vain(self) -> None:
        with contextlib.suppress(ApiError):
            self.baton.client.call("graceful-master-takeover-auto/billing?id=one", timeout=60)
