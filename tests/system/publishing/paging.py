# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Alerts in a real Alertmanager, and messages at stand-ins for the chat services and PagerDuty."""

import base64
import hmac
import http.client
import json
import shutil
import urllib.parse
from contextlib import closing

from harness.program import LOOPBACK, Program
from harness.receiver import Receiver
from sandbox import process

from ..failover.killing import Failover, address_of

ALERTMANAGER = "prometheus-alertmanager"
REPLIES = {"slack": b"ok", "pagerduty": b'{"status":"success"}', "dingtalk": b'{"errcode":0}', "wecom": b'{"errcode":0}',
           "feishu": b'{"code":0}'}
SECRET = "hidden-secret"


def get(port, path):
    with closing(http.client.HTTPConnection(LOOPBACK, port, timeout=process.HANG_LIMIT)) as connection:
        connection.request("GET", path)
        response = connection.getresponse()
        return response.status, response.read()


class Alertmanager(Program):
    name = "Alertmanager"

    def command_line(self):
        config = self.folder / "alertmanager.yml"
        config.write_text("route: {receiver: nobody}\nreceivers: [{name: nobody}]\n", encoding="utf-8")
        return [shutil.which(ALERTMANAGER), f"--web.listen-address={self.address}", "--cluster.listen-address=",
                f"--storage.path={self.folder}/data", f"--config.file={config}"]

    def ready(self):
        return get(self.port, "/-/ready")[0] == 200

    def alerts(self):
        """The firing alerts, by name."""
        return {alert["labels"]["alertname"]: alert for alert in json.loads(get(self.port, "/api/v2/alerts")[1])}


class Paging(Failover):
    nodes, semi_sync, same_everywhere = 3, True, True
    lasts = 40

    def configured(self):
        if not shutil.which(ALERTMANAGER):
            self.skipTest(f"{ALERTMANAGER} is not installed")
        self.alertmanager = Alertmanager(self.sb.folder)
        self.addCleanup(self.alertmanager.close)
        self.alertmanager.spawn()
        self.alertmanager.await_ready()
        self.services = {name: self.receiver(reply) for name, reply in REPLIES.items()}
        self.proxy, self.behind_proxy, self.other_team = (self.receiver(b"ok") for _ in range(3))
        webhooks = [{"Name": name, "Format": name, "URL": f"{receiver.url}/send?key=hidden-key"}
                    | ({} if name in ("slack", "wecom") else {"Secret": SECRET}) for name, receiver in self.services.items()]
        webhooks += [{"Format": "alertmanager", "URL": f"http://{self.alertmanager.address}"},
                     {"Format": "slack", "URL": self.other_team.url, "Clusters": ["billing"]},
                     {"Format": "slack", "URL": self.behind_proxy.url, "Proxy": self.proxy.url, "Headers": {"X-Team": "dba"}}]
        return {"Webhooks": webhooks, "RecoverMasterClusterFilters": [], "InstancePollSeconds": 1}

    def receiver(self, reply):
        receiver = Receiver()
        self.addCleanup(receiver.close)
        receiver.status, receiver.reply = 200, reply
        return receiver

    def alert(self, name):
        return self.wait(lambda: self.alertmanager.alerts().get(name), process.HANG_LIMIT, f"no alert {name}")

    def wait_resolved(self, name, kind):
        self.wait(lambda: name not in self.alertmanager.alerts(), process.HANG_LIMIT, f"{name} is not resolved")
        self.wait(lambda: self.pager_actions(kind)[-1:] == ["resolve"], process.HANG_LIMIT, f"PagerDuty still has {kind}")
        self.assertEqual(self.pager_actions(kind)[0], "trigger")

    def pager_actions(self, kind):
        key = f"baton/{kind}/{self.sb.node('n1').address}"
        return [call.event["event_action"] for call in list(self.services["pagerduty"].calls) if call.event["dedup_key"] == key]

    def wait_for_chats(self, words):
        for name in ("slack", "dingtalk", "wecom", "feishu"):
            calls = self.services[name].calls
            self.wait(lambda calls=calls: any(words in call.body.decode() for call in list(calls)), process.HANG_LIMIT,
                      f"{name} has no message with: {words}")

    def test_a_dead_master_pages_until_it_is_dealt_with(self):
        old = self.sb.node("n1").address
        self.baton.api(f"set-cluster-alias/{old}?alias=shop")
        self.sb.fault("n1", "kill9")
        problem = self.alert("BatonProblem")
        self.assertEqual(problem["labels"], {"alertname": "BatonProblem", "cluster": "shop", "instance": old, "severity": "critical"})
        self.assertRegex(problem["annotations"]["summary"], f"^Baton, cluster shop: {old}: The master does not .*baton failover shop")
        self.assertRegex(problem["annotations"]["summary"], "Run: baton [a-z]+ shop$")
        link = urllib.parse.urlsplit(problem["generatorURL"])
        self.assertEqual(get(link.port, link.path)[0], 200)
        self.wait_for_chats(f"{old}: The master does not respond")

        self.baton.api(f"recover/{old.replace(':', '/')}")
        recovery = self.wait(lambda: self.successful("n1"), process.HANG_LIMIT, "no recovery of n1 was successful")
        text = f"Failover from {old} to {address_of(recovery['SuccessorKey'])} (DeadMaster). No transaction was lost."
        self.assertIn(text, self.alert("BatonRecovery")["annotations"]["summary"])
        self.wait_for_chats(text)

        self.baton.restart()
        self.wait_resolved("BatonProblem", "alert.problem")
        self.assertIn("BatonRecovery", self.alertmanager.alerts())
        self.baton.api(f"ack-recovery/uid/{recovery['UID']}?comment=seen")
        self.wait_resolved("BatonRecovery", "alert.recovery")
        self.assertEqual(self.other_team.calls, [])
        self.assertNotIn("hidden-", self.baton.log_text())

    def test_one_command_sends_a_signed_test_message_and_reports_a_refusal(self):
        self.assertEqual(self.command("test-webhooks").count(": accepted\n"), 8)
        self.assertIn("test message", self.alert("BatonTest")["annotations"]["summary"])
        query = dict(urllib.parse.parse_qsl(urllib.parse.urlsplit(self.services["dingtalk"].calls[0].path).query))
        self.assertEqual(base64.b64decode(query["sign"]),
                         hmac.digest(SECRET.encode(), f"{query['timestamp']}\n{SECRET}".encode(), "sha256"))
        (call,) = self.proxy.calls
        self.assertEqual((call.path.rstrip("/"), call.headers["x-team"], self.behind_proxy.calls), (self.behind_proxy.url, "dba", []))

        self.services["dingtalk"].reply = b'{"errcode":310000,"errmsg":"sign not match for hidden-key"}'
        refused = self.said(1, "test-webhooks", "-pattern", "dingtalk").stdout
        self.assertRegex(refused, r"^webhook dingtalk at 127.0.0.1: FAILED: .*310000.*sign not match for \*\*\*.*\n$")

        self.baton.settings["Webhooks"] = [{"URL": "${BATON_TEST_UNSET}"}, {"URL": self.other_team.url}]
        self.baton.write_config()
        self.assertIn("entry 1: the environment has no BATON_TEST_UNSET", self.said(1, "test-webhooks").stdout)
