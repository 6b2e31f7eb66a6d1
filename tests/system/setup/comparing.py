# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""`baton compare` and `baton report`. A second Baton stands in for orchestrator."""

import contextlib
import http.server
import json
import subprocess
import threading

from harness import Baton
from sandbox import process
from sandbox.grants import PASSWORD

from ..stage import OPTIONS, Scenario


class Comparing(Scenario):
    nodes = 3
    same_everywhere = True

    def start_shadow(self, arguments=("-noop",), **settings) -> Baton:
        shadow = Baton(self.sb, OPTIONS.baton, settings).start(arguments=list(arguments))
        self.addCleanup(shadow.stop_surely)
        shadow.discover("n1")
        shadow.wait_discovered("n1", self.nodes)
        return shadow

    def compare(self, shadow: Baton, *flags: str, url: str = "") -> subprocess.CompletedProcess:
        argv = [shadow.binary, "compare", url or self.baton.settings["ListenAddress"], "--api", shadow.settings["ListenAddress"], *flags]
        return subprocess.run(argv, capture_output=True, text=True, timeout=process.HANG_LIMIT, check=False)

    def test_a_healthy_fleet_under_load_has_no_difference(self):
        shadow = self.start_shadow()
        with self.sb.writer(rate=200):
            for _ in range(20):
                done = self.compare(shadow)
                self.assertEqual((done.returncode, done.stdout.count("\n")), (0, 1), done.stdout + done.stderr)

    def test_copying_can_be_repeated_and_follows_removals(self):
        shadow, server = self.start_shadow(), self.sb.node("n3").address.replace(":", "/")
        for request in (f"begin-downtime/{server}/anna/disk%2Fraid/2h", f"register-candidate/{server}/must_not",
                        f"tag/{server}/role/backup"):
            self.baton.api(request)
        found = json.loads(self.compare(shadow, "-output", "json").stdout)
        self.assertEqual([one["kind"] for one in found["differences"]], ["downtime", "promotion-rule"])
        audit = self.baton.get("audit")
        for written in (3, 1):
            done = self.compare(shadow, "-copy", "-output", "json")
            self.assertEqual((done.returncode, json.loads(done.stdout)["copied"]), (0, written), done.stdout + done.stderr)
        self.assertEqual(self.baton.get("audit"), audit)
        copied = shadow.instance("n3")
        self.assertEqual((copied["DowntimeReason"], copied["PromotionRule"], shadow.get(f"tags/{server}")),
                         ("disk/raid", "must_not", ["role=backup"]))
        for request in (f"end-downtime/{server}", f"register-candidate/{server}/neutral", f"untag/{server}/role"):
            self.baton.api(request)
        self.assertEqual(self.compare(shadow, "-copy").returncode, 0)
        self.assertEqual((shadow.instance("n3")["IsDowntimed"], shadow.get(f"tags/{server}") or []), (False, []))

    def test_a_cluster_that_only_one_would_fail_over_is_a_difference(self):
        done = self.compare(self.start_shadow(RecoverMasterClusterFilters=["alias=mistyped"]))
        self.assertEqual(done.returncode, 1)
        self.assertIn(f"automatic-failover {self.sb.master.address}\n  orchestrator: on\n  Baton:        off\n", done.stdout)

    def test_a_failover_that_the_shadow_would_refuse_is_a_difference(self):
        shadow = self.start_shadow(PromotionIgnoreHostnameFilters=["."])
        self.baton.api("disable-global-recoveries")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: shadow.get("v2/shadow")["plans"], process.HANG_LIMIT, "the shadow records no refusal")
        self.baton.api("enable-global-recoveries")
        self.baton.wait_recovered("n1")
        done = self.compare(shadow)
        self.assertEqual(done.returncode, 1)
        self.assertRegex(done.stdout, r"Z\n  orchestrator: promoted \S+\n  Baton: +would have refused\n  The shadow .*can take over")
        self.assertIn("refuse to recover DeadMaster", shadow.log_text())

    def test_what_keeps_only_one_from_recovering_is_a_difference(self):
        self.ends_otherwise = "recoveries are disabled"
        shadow = self.start_shadow(RecoverIntermediateMasterClusterFilters=[], DataCenterPattern="^(127)")
        self.baton.api("disable-global-recoveries")
        self.sb.fault("n1", "kill9")
        self.wait(lambda: shadow.get("v2/shadow")["plans"], process.HANG_LIMIT, "the shadow records no plan")
        kinds = {one["kind"] for one in json.loads(self.compare(shadow, "-output", "json").stdout)["differences"]}
        self.assertLessEqual({"global-recoveries", "intermediate-recovery", "data-center", "shadow-recovery"}, kinds)

    def test_only_a_shadow_is_written_to(self):
        done = self.compare(self.start_shadow(arguments=()), "-copy")
        self.assertEqual(done.returncode, 2)
        self.assertIn("does not run with -noop", done.stderr)

    def test_a_shadow_on_the_same_backend_is_not_written_to(self):
        done = self.compare(self.start_shadow(SQLite3DataFile=self.baton.settings["SQLite3DataFile"]), "-copy")
        self.assertEqual(done.returncode, 2)
        self.assertIn("uses orchestrator's backend", done.stderr)

    def test_a_wrong_response_gets_a_clear_error(self):
        responses = {"login": (200, b"<html>Log in</html>", "web page"), "cut": (200, b'[{"Key":{"Hostn', "truncated"),
                     "other": (200, b'[{"id":1}]', "does not return servers"), "guarded": (401, b"", "-b USER"), "gone": (404, b"", "404")}

        class Handler(http.server.BaseHTTPRequestHandler):
            def do_GET(self):  # noqa: N802
                status, body, _ = responses[self.path.split("/")[1]]
                self.send_response(status)
                self.end_headers()
                with contextlib.suppress(ConnectionError):
                    self.wfile.write(body)

            def log_message(self, *_):
                pass
        site = self.enterContext(http.server.HTTPServer(("127.0.0.1", 0), Handler))
        threading.Thread(target=site.serve_forever, daemon=True).start()
        self.addCleanup(site.shutdown)
        for prefix, (_, _, words) in responses.items():
            done = self.compare(self.baton, url=f"http://anna:hunter2@127.0.0.1:{site.server_port}/{prefix}")
            self.assertEqual(done.returncode, 2, prefix)
            self.assertIn(words, done.stderr)
            self.assertNotIn("hunter2", done.stderr)
        for password in ("a@127.0.0.1:1/hunter2", "a@127.0.0.1:1#hunter2", "a@127.0.0.1:hunter2 b"):
            done = self.compare(self.baton, url=f"http://anna:{password}@127.0.0.1:{site.server_port}")
            self.assertIn("percent-encode", done.stderr)
            self.assertNotIn("hunter2", done.stderr)


class Reporting(Scenario):
    nodes = 3
    same_everywhere = True
    settings = {"PreFailoverProcesses": ["echo planted-1"], "PostFailoverProcesses": ["echo planted-2; echo planted-3; false"],
                "OnFailureDetectionProcesses": ["echo planted-4"], "ReplicationCredentialsQuery": "SELECT 'repl', 'planted-5'",
                "WebhookURLs": ["http://127.0.0.1:1/planted-6"], "WebhookSecret": "planted-7", "ConsulAclToken": "planted-8",
                "HTTPAuthPassword": "planted-9", "RestartServerProcesses": ["echo planted-10; false"], "RollingRestartDrainSeconds": 0}

    def report(self, *flags: str, code: int = 0) -> str:
        done = subprocess.run([self.baton.binary, f"--config={self.baton.config}", "report", *flags], capture_output=True, text=True,
                              timeout=process.HANG_LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stderr)
        return done.stdout + done.stderr

    def test_a_report_has_the_recovery_and_no_secret(self):
        self.sb.fault("n1", "kill9")
        recovery = self.baton.wait_recovered("n1")
        master = "{Hostname}:{Port}".format(**recovery["SuccessorKey"])
        self.wait(lambda: self.baton.instance("n1")["IsDowntimed"], process.HANG_LIMIT, "the old master has no downtime")
        self.baton.wait_stored()
        for flags in (("-i", master), ("-recovery", "1"), ("-recovery", recovery["UID"], "-anonymize")):
            text = self.report(*flags)
            for part in ("Version: ", "## `topology`", "## `doctor`", "## Recovery 1: DeadMaster", "Evidence from", "### Plan",
                         "set-writeable", "semi-sync was not active", "PostFailoverProcesses [omitted]",
                         "A hook failed (exit code 1): PostFailoverProcesses", "(failed): PostFailoverProcesses",
                         "(done): PreFailoverProcesses", "ReasonableLockedSemiSyncMasterSeconds: 10 (derived)"):
                self.assertIn(part, text)
            self.assertRegex(text, r"(?s)Writes stopped: after \d.*Writes resumed: \d.*### Replicas\n.*\(promoted\): \w")
            self.assertRegex(text, r"Result: succeeded after (?!0 s)")
            self.assertNotIn("planted", text)
            self.assertNotIn(PASSWORD, text.replace(str(self.sb.folder), ""))
            self.assertEqual("127.0.0.1" in text, "-anonymize" not in flags)
        self.assertIn("no recovery '2'", self.report("-recovery", "2", code=1))
        self.assertIn("no cluster for 'nowhere'", self.report("-alias", "nowhere", code=1))

    def test_a_paused_job_is_reported_without_its_hook(self):
        master = self.sb.master.address
        self.baton.get(f"rolling-restart/{master}?except=master")
        self.wait(lambda: self.baton.get("v2/job/1")["state"] == "paused", process.HANG_LIMIT, "the job does not pause")
        text = self.report("-i", master)
        self.assertRegex(text, r"## Open jobs\n\n.*paused.*RestartServerProcesses: exit code 1")
        self.assertNotIn("planted", text)

    def test_a_switchover_is_called_one(self):
        self.baton.get(f"graceful-master-takeover-auto/{self.sb.master.address.replace(':', '/')}", timeout=process.HANG_LIMIT)
        text = self.report("-recovery", "1")
        self.assertIn(f"## Recovery 1: switchover on {self.sb.master.address}", text)
        self.assertRegex(text, r"Writes stopped: \d.*\n *Writes resumed: \d")
        self.assertNotIn("DeadMaster", text)
