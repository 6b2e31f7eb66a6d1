# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Webhooks are told what happens: as the schema says, signed, in order, and again until they accept it."""

import base64
import json
import pathlib
import re

import jsonschema
from harness.receiver import Receiver
from support import certificates

from ..backend.keeping import Kept
from ..raft.electing import Grouped
from ..failover.killing import Failover, address_of
from ..stage import Scenario, only_when_named
from ..switchover.switching import AUTO, Switcher

DOCS = pathlib.Path(__file__).resolve().parents[3] / "resources" / "docs"
SCHEMA = json.loads((DOCS / "webhook-events.schema.json").read_text(encoding="utf-8"))
SECRET = "whsec_" + base64.b64encode(b"known to Baton and its receiver").decode()


def manuals_check():
    """The function that the manual gives to receivers."""
    names: dict = {}
    exec(re.search(r"```python\n(.*?)```", (DOCS / "reference/webhooks.md").read_text(encoding="utf-8"), re.DOTALL)[1], names)
    return names["is_genuine"]


class Notified:
    """`class X(Notified, Scenario)`: Baton posts to `self.receiver`, whose calls are all checked when the test ends."""

    same_everywhere = True

    def configured(self) -> dict:
        self.receiver = Receiver(self.receivers_tls())
        self.addCleanup(self.receiver.close)
        url = self.receiver.url.replace("//", "//baton:hidden-word@") + "/hidden-path"
        return super().configured() | {"WebhookURLs": [url], "WebhookSecret": SECRET}

    def receivers_tls(self) -> tuple | None:
        return None

    def tearDown(self) -> None:
        self.assert_calls_are_well()
        super().tearDown()

    def evidence(self) -> str:
        calls = self.receiver.calls if hasattr(self, "receiver") else []
        return "\n".join([super().evidence(), *(f"webhook, responded {call.status}: {call.body.decode()}" for call in calls)])

    def assert_calls_are_well(self) -> None:
        is_genuine, bodies = manuals_check(), {}
        for call in list(self.receiver.calls):
            jsonschema.validate(call.event, SCHEMA)
            self.assertTrue(is_genuine(SECRET, call.headers, call.body, most_age=3600), call)
            self.assertFalse(is_genuine(SECRET, call.headers, call.body + b" ", most_age=3600), call)
            self.assertEqual((call.path, call.headers["webhook-id"]), ("/hidden-path", call.event["id"]))
            self.assertEqual(call.headers["authorization"], "Basic " + base64.b64encode(b"baton:hidden-word").decode())
            self.assertEqual(bodies.setdefault(call.event["id"], call.body), call.body, "a repetition differs")
        numbers = [event["sequence"] for event in self.receiver.accepted() if event["sequence"]]
        self.assertEqual(numbers, list(range(1, len(numbers) + 1)), "an event is missing, doubled or out of order")
        self.assertNotIn("hidden-", self.baton.log_text())

    def events(self, kind: str, **data) -> list[dict]:
        """The accepted events of a type whose data has these values."""
        return [event for event in self.receiver.accepted() if event["type"] == kind and data.items() <= event["data"].items()]

    def told(self, kind: str, after: dict | None = None, **data) -> dict:
        """Waits for such an event, later than `after`."""
        def found():
            return next((event for event in self.events(kind, **data) if not after or event["sequence"] > after["sequence"]), None)
        return self.wait(found, 90, f"the webhook is not told of {kind} with {data}")

    def at(self, server: str) -> str:
        return self.sb.node(server).address

    def begin_downtime(self, server: str) -> None:
        self.baton.api(f"begin-downtime/{self.at(server).replace(':', '/')}/ops/upgrade/1h")


class NotifiedOfFailover(Notified, Failover):
    nodes = 3

    def test_a_receiver_that_hangs_holds_up_nothing_and_is_told_everything_after_baton_was_killed(self):
        self.receiver.status = None
        self.begin_downtime("n3")
        self.wait(lambda: self.receiver.calls, 60, "the receiver is not called")
        self.baton.api(f"end-downtime/{self.at('n3').replace(':', '/')}")
        self.sb.fault("n1", "kill9")
        recovery = self.wait(lambda: self.successful("n1"), 90, "no recovery of n1 was successful")
        self.settled(60)
        self.baton.kill9()
        self.receiver.status = 204
        self.baton.start(60)
        detected = self.told("failure.detected", server=self.at("n1"))
        begun = self.told("recovery.begun", detected, uid=recovery["UID"], server=self.at("n1"))
        self.told("recovery.ended", begun, uid=recovery["UID"], successful=True, successor=address_of(recovery["SuccessorKey"]))
        self.assertEqual(self.receiver.accepted()[0], self.receiver.calls[0].event, "the unanswered event is not repeated first")
        for kind in ("recovery.begun", "recovery.ended"):
            self.assertEqual(len(self.events(kind, uid=recovery["UID"])), 1, kind)

    def test_a_failed_hook_is_reported_without_its_command(self):
        self.baton.restart(PostMasterFailoverProcesses=["exit 7 # secret"])
        self.baton.wait_discovered("n1", self.nodes)
        self.sb.fault("n1", "kill9")
        self.told("recovery.ended", successful=True, errors=["A hook failed (exit code 7): PostMasterFailoverProcesses"])
        self.assertRegex(self.told("alert.recovery")["data"]["runbook"], "runbooks/after-a-failover.md$")

    @only_when_named
    def test_an_old_master_that_is_back_is_to_be_taken_out(self):
        self.sb.fault("n1", "kill9")
        self.told("recovery.ended", successful=True)
        self.sb.fault("n1", "start")
        self.told("replica.lost", server=self.at("n1"), takeOut=True)


class NotifiedOfSwitch(Notified, Switcher):
    def test_a_switch_is_told_as_one_and_not_as_a_recovery(self):
        self.move(AUTO, "n1", "n2")
        ended = self.told("switch.ended", server=self.at("n1"), successful=True, successor=self.at("n2"))
        uid = ended["data"]["uid"]
        self.assertEqual([event["type"] for event in self.receiver.accepted() if event["data"].get("uid") == uid],
                         ["switch.begun", "switch.ended"])
        self.assert_master("n2")


class NotifiedOverTls(Notified, Scenario):
    nodes = 2

    def receivers_tls(self) -> tuple:
        self.pems = self.sb.folder / "certificates"
        self.pems.mkdir()
        certificates.make(self.pems)
        return self.pems / "server.pem", self.pems / "server.key"

    def test_a_downtime_waits_until_the_receiver_is_trusted_and_accepts_it(self):
        self.begin_downtime("n2")
        self.wait(lambda: "its certificate is not trusted" in self.baton.log_text(), 60, "the log does not report the certificate")
        self.assertEqual(self.receiver.calls, [])
        self.receiver.status = 307
        self.baton.restart(WebhookSSLCAFile=str(self.pems / "ca.pem"))
        self.wait(lambda: self.receiver.calls, 60, "the receiver is not called")
        self.receiver.status = 204
        begun = self.told("downtime.begun", server=self.at("n2"), owner="ops", reason="upgrade")
        self.command("end-downtime", "-i", self.at("n2"))
        self.told("downtime.ended", begun, server=self.at("n2"))
        self.assertEqual(len(self.events("downtime.begun")), 1)


class NotifiedOfReaders(Notified, Scenario):
    nodes = 3
    settings = {"InstancePollSeconds": 1}
    lasts = 15

    def lose_both(self) -> dict:
        """Stops n2, then n3; returns the event that keeps n3."""
        self.sb.node("n2").sql("STOP SLAVE SQL_THREAD")
        lost = self.told("replica.lost", server=self.at("n2"), takeOut=True)
        self.sb.node("n3").sql("STOP SLAVE SQL_THREAD")
        return self.told("replica.lost", lost, server=self.at("n3"), takeOut=False)

    def test_a_lost_replica_is_to_be_taken_out_but_not_the_last_reader(self):
        self.lose_both()
        for node in self.sb.nodes[1:]:
            node.sql("START SLAVE SQL_THREAD")

    @only_when_named
    def test_the_last_reader_is_to_be_taken_out_when_another_one_has_returned(self):
        kept = self.lose_both()
        self.sb.node("n2").sql("START SLAVE SQL_THREAD")
        returned = self.told("replica.returned", kept, server=self.at("n2"))
        self.told("replica.lost", returned, server=self.at("n3"), takeOut=True)
        self.sb.node("n3").sql("START SLAVE SQL_THREAD")


class NotifiedOfQuorum(Notified, Grouped):
    nodes = 2
    lasts = 20

    def test_a_node_tells_that_it_has_no_quorum_and_that_it_has_one_again(self):
        def latest() -> str:
            return next((event["type"] for event in reversed(self.receiver.accepted()) if event["type"].startswith("quorum.")), "")
        away = self.group.others(self.baton)
        for node in away:
            node.kill9()
        self.wait(lambda: latest() == "quorum.lost", 90, "the webhook is not told of quorum.lost")
        regained = len(self.events("quorum.regained"))
        away[0].start(60)
        self.wait(lambda: len(self.events("quorum.regained")) > regained, 90, "the webhook is not told of quorum.regained")
        self.wait(lambda: self.events("alert.quorum", status="firing") and self.events("alert.quorum", status="resolved"), 90,
                  "the alert is not opened and resolved")
        self.follow_leader()


class NotifiedOfNode(Notified, Grouped):
    nodes = 2
    lasts = 70

    def test_a_dead_node_is_called_that(self):
        node = self.group.others(self.baton)[0]
        node.kill9()
        alert = self.told("alert.node", status="firing")["data"]
        self.assertRegex(alert["summary"], r"^The Baton node \S+ is down.* Run: baton api -path raft-status$")
        node.start(60)
        self.told("alert.node", status="resolved")
        self.follow_leader()


class NotifiedOfDetachedReplica(Notified, Scenario):
    nodes = 3
    lasts = 50

    def test_the_alert_of_a_broken_replica_ends_only_when_it_replicates_again(self):
        replica = self.at("n3")
        self.sb.node("n3").sql("STOP SLAVE SQL_THREAD")
        broken = self.told("alert.replica", server=replica, reason="not-replicating")
        self.assertEqual(broken["data"]["command"], f"baton start-replica {replica}")
        self.command("detach-replica", "-i", replica)
        detached = self.told("alert.replica", broken, server=replica)
        self.assertEqual((detached["data"]["status"], detached["data"]["reason"]), ("firing", "left-behind"))
        self.command("reattach-replica-master-host", "-i", replica)
        self.command("start-replica", "-i", replica)
        self.told("alert.replica", detached, server=replica, status="resolved")


class NotifiedWithoutBackend(Notified, Kept, Failover):
    nodes = 3
    lasts = 45

    def test_the_backend_and_then_the_master_die(self):
        old = self.sb.master.address
        self.keeper.fault("kill9")
        self.assertIn("runs no failover", self.told("alert.backend", status="firing")["data"]["summary"])
        self.sb.fault("n1", "kill9")
        self.assertIn("the backend does not respond", self.told("alert.problem", status="firing", server=old)["data"]["summary"])
        self.keeper.fault("start")
        self.told("recovery.ended", server=old, successful=True)
        self.told("alert.backend", status="resolved")
        self.told("alert.problem", status="resolved", server=old)
        self.assertEqual(len(self.events("alert.problem", status="firing")), 1)


class NotifiedSlowly(Notified, Scenario):
    nodes = 2

    def test_a_slow_receiver_gets_each_event_once_and_a_gone_one_is_disabled(self):
        self.receiver.delay = 6
        self.begin_downtime("n2")
        self.told("downtime.begun")
        self.receiver.status = 410
        self.baton.api(f"end-downtime/{self.at('n2').replace(':', '/')}")
        self.wait(lambda: len(self.receiver.calls) > 1, 60, "the receiver is not called again")
        self.assertEqual([call.event["sequence"] for call in self.receiver.calls], [1, 2])
        self.wait(lambda: "410 Gone" in self.baton.log_text(), 60, "the webhook is not disabled")
