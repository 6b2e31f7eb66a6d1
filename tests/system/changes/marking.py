# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What people decide about servers: seen at once, followed when it comes from elsewhere, kept through a crash."""

import json
import urllib.parse

from ..stage import Scenario

CRASHES = 8


class Marking(Scenario):
    nodes = 3

    def url(self, server: str) -> str:
        return self.sb.node(server).address.replace(":", "/")

    def instance(self, server: str) -> dict:
        return self.baton.get(f"instance/{self.url(server)}")

    def row(self, server: str) -> tuple[str, int]:
        host, port = self.sb.node(server).address.rsplit(":", 1)
        return host, int(port)

    def test_marks_made_over_http_show_at_once_and_end(self):
        for number in range(20):  # at once means at once, not with luck
            self.baton.get(f"begin-downtime/{self.url('n2')}/ops/round%20{number}/1h")
            seen = self.instance("n2")
            self.assertEqual((seen["IsDowntimed"], seen["DowntimeOwner"], seen["DowntimeReason"]),
                             (True, "ops", f"round {number}"))
            self.baton.get(f"end-downtime/{self.url('n2')}")
            self.assertFalse(self.instance("n2")["IsDowntimed"])
        self.baton.get(f"register-candidate/{self.url('n3')}/must_not")
        self.assertEqual(self.instance("n3")["PromotionRule"], "must_not")
        self.baton.get(f"tag/{self.url('n3')}?tag=role%3Detl")
        self.assertIn("[role=etl]", self.baton.get(f"topology-tags/{self.url('n1')}")["Details"])
        cluster = self.instance("n1")["ClusterName"]
        self.baton.get(f"set-cluster-alias/{urllib.parse.quote(cluster)}?alias=shop")
        self.assertEqual(self.baton.get("cluster-info/shop")["ClusterName"], cluster)

    def test_a_downtime_expires(self):
        self.baton.get(f"begin-downtime/{self.url('n2')}/ops/brief/3s")
        self.assertTrue(self.instance("n2")["IsDowntimed"])
        self.wait(lambda: not self.instance("n2")["IsDowntimed"], 6, "a downtime of 3 s ends")
        self.wait(lambda: not self.store("SELECT * FROM database_instance_downtime"), 3, "its row goes")

    def test_what_others_write_is_followed_within_two_seconds(self):
        self.store("INSERT INTO database_instance_downtime (hostname, port, downtime_active, begin_timestamp, end_timestamp, "
                   "owner, reason) VALUES (?, ?, 1, datetime('now'), datetime('now', '+1 hour'), 'dba', 'by hand')",
                   *self.row("n2"))
        self.wait(lambda: self.instance("n2")["DowntimeReason"] == "by hand", 2, "an inserted downtime is seen")
        self.store("DELETE FROM database_instance_downtime")
        self.wait(lambda: not self.instance("n2")["IsDowntimed"], 2, "a deleted downtime is gone")
        self.command("begin-downtime", "-i", self.sb.node("n3").address, "-reason", "command line", "-duration", "1h")
        self.wait(lambda: self.instance("n3")["DowntimeReason"] == "command line", 2, "the command line's is seen")
        self.command("disable-global-recoveries")
        self.assertEqual(self.baton.get("check-global-recoveries")["Details"], "disabled")
        self.store("INSERT INTO database_instance_tags (hostname, port, tag_name, tag_value, last_updated) VALUES "
                   "(?, ?, 'by', 'hand', datetime('now'))", *self.row("n2"))
        self.assertEqual(self.baton.get(f"tags/{self.url('n2')}"), ["by=hand"])

    def test_an_acknowledged_mark_survives_a_crash(self):
        self.baton.wait_stored()
        for number in range(CRASHES):
            self.baton.get(f"begin-downtime/{self.url('n2')}/ops/crash{number}/1h")
            self.baton.kill9()
            self.assertEqual(self.store("SELECT reason FROM database_instance_downtime"), [(f"crash{number}",)])
            self.baton.start()
            self.assertEqual(self.instance("n2")["DowntimeReason"], f"crash{number}", "the first answer shows it")

    def test_a_forgotten_server_is_gone_at_once(self):
        self.baton.wait_stored()
        self.sb.fault("n3", "kill9")
        self.baton.get(f"forget/{self.url('n3')}")
        keys = [one["Key"]["Port"] for one in self.baton.get("all-instances")]
        self.assertNotIn(self.row("n3")[1], keys)

    def test_a_downtime_of_a_recovery_ends_when_the_server_replicates_again(self):
        self.sb.node("n2").sql(f"STOP {self.kind.replica_word}")
        self.wait(lambda: not self.instance("n2")["ReplicationSQLThreadRuning"], 25, "n2 is seen to be stopped")
        self.store("INSERT INTO database_instance_downtime (hostname, port, downtime_active, begin_timestamp, end_timestamp, "
                   "owner, reason) VALUES (?, ?, 1, datetime('now', '-70 seconds'), datetime('now', '+1 hour'), 'orchestrator', "
                   "'lost-in-recovery')", *self.row("n2"))
        self.wait(lambda: self.instance("n2")["IsDowntimed"], 2, "n2 counts as lost")
        self.wait_printed(self.sb.node("n2").address, "which-lost-in-recovery")
        self.sb.node("n2").sql(f"START {self.kind.replica_word}")
        self.wait(lambda: not self.instance("n2")["IsDowntimed"], 25, "n2 replicates, so that it is lost no more")
        lines = [line for line in self.baton.get("audit") if line["AuditType"] == "end-downtime"]
        self.assertEqual(len(lines), 1, json.dumps(lines))

    def configured(self) -> dict:
        return {"AuditToBackendDB": True, "InstancePollSeconds": 2}
