# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""What Prometheus gets from a service, and whether the rules and the dashboard in resources/samples/monitoring fit it."""

import json
import pathlib
import re
import socket
import subprocess
import unittest

from harness.baton import free_port
from sandbox import CannotBeHad, fetch_debian
from sandbox.paths import cache_root
from sandbox.process import PATIENCE

from ..stage import Scenario

ROOT = pathlib.Path(__file__).parents[3]
RULES = ROOT / "resources/samples/monitoring/baton-alerts.yml"
DASHBOARD = ROOT / "resources/samples/monitoring/baton-dashboard.json"
RULE_TESTS = ROOT / "tests/data/monitoring/alerts-test.yml"
PAGE = ROOT / "resources/docs/reference/metrics.md"
# Served only in states that this scenario does not bring about.
NOT_SEEN_HERE = {"baton_published_master_in_doubt", "baton_webhooks_pending", "baton_server_drained", "baton_cluster_unprotected_allowed"}


class Promtool:
    """That of Debian 13, unpacked into the cache beside its own libc. Skips the test where it cannot be had."""

    def __init__(self) -> None:
        folder = cache_root() / "promtool"
        try:
            fetch_debian.fetch(folder, "trixie", ["promtool"], lambda text: None)
        except CannotBeHad as error:
            raise unittest.SkipTest(f"promtool cannot be had: {' '.join(str(error).split())}") from error
        loader = next((folder / "root/usr/lib").glob("*/ld-linux*.so*"))
        self._argv = [str(loader), "--library-path", str(loader.parent), str(folder / "root/usr/bin/promtool")]

    def passes(self, *arguments, given: str = "") -> None:
        done = subprocess.run([*self._argv, *arguments], input=given, capture_output=True, text=True, timeout=120 * PATIENCE,
                              check=False)
        if done.returncode:
            raise AssertionError(f"promtool {arguments[0]} {arguments[1]}: {done.stdout}{done.stderr}")


def metrics_in(text: str) -> set[str]:
    return set(re.findall(r"\bbaton_[a-z_]+", text))


def dashboard_expressions() -> list[str]:
    """Those of panels and variables, with a duration for each of Grafana's own variables."""
    dashboard = json.loads(DASHBOARD.read_text(encoding="utf-8"))
    found = [target["expr"] for panel in dashboard["panels"] for target in panel["targets"]]
    found += [re.fullmatch(r"label_values\((.*), \w+\)", one["query"])[1]
              for one in dashboard["templating"]["list"] if one["type"] == "query"]
    return [re.sub(r"\$__\w+", "1m", one) for one in found]


class WatchingSamples(unittest.TestCase):
    flavors = ("mariadb",)
    same_everywhere = True

    def test_every_alert_fires_when_it_should(self):
        promtool = Promtool()
        promtool.passes("check", "rules", "--lint-fatal", RULES)
        promtool.passes("test", "rules", RULE_TESTS)
        alerts = set(re.findall(r"- alert: (\w+)", RULES.read_text(encoding="utf-8")))
        self.assertEqual(alerts, set(re.findall(r'alertname="(\w+)"', RULE_TESTS.read_text(encoding="utf-8"))))
        self.assertEqual(alerts, set(re.findall(r"`(Baton[A-Z]\w+)`", PAGE.read_text(encoding="utf-8"))))

    def test_every_alert_names_a_runbook_that_names_it(self):
        for rule in RULES.read_text(encoding="utf-8").split("- alert: ")[1:]:
            page = ROOT / "resources/docs" / re.search(r"runbook: /usr/share/doc/baton/manual/(.*)", rule)[1]
            self.assertTrue(f"`{rule.split()[0]}`" in page.read_text(encoding="utf-8"), f"{page.name} lacks {rule.split()[0]}")

    def test_every_expression_of_the_dashboard_parses(self):
        rules = [{"record": f"panel:{number}", "expr": one} for number, one in enumerate(dashboard_expressions())]
        Promtool().passes("check", "rules", given=json.dumps({"groups": [{"name": "dashboard", "rules": rules}]}))


class Watching(Scenario):
    nodes = 3
    flavors = ("mariadb",)
    timeouts = "tuned"
    lasts = 10

    def setUp(self) -> None:
        self.promtool = Promtool()
        super().setUp()

    def configured(self) -> dict:
        """A raft group of one, and a store that refuses connections: both have metrics of their own."""
        closed = self.enterContext(socket.socket())
        closed.bind(("127.0.0.1", 0))
        return {"InstancePollSeconds": 1, "ConsulAddress": f"127.0.0.1:{closed.getsockname()[1]}", "RaftEnabled": True,
                "RaftBind": f"127.0.0.1:{free_port()}", "RaftDataDir": str(pathlib.Path(self.sb.folder) / "raft")}

    def begin(self, **overrides) -> None:
        self.baton.start(**overrides)
        for route in ("live", "ready", "leader"):
            self.wait(lambda path=f"/health/{route}": self.baton.client.raw(path, timeout=30) == (200, b"ok\n"), 60, f"it is {route}")
        self.baton.discover("n1")
        self.baton.wait_discovered("n1", self.nodes, 60)

    def scrape(self) -> str:
        status, body = self.baton.client.raw("/metrics", timeout=30)
        self.assertEqual(status, 200, body)
        text = body.decode()
        self.served |= metrics_in(text)
        return text

    def value(self, name: str, **labels: str) -> float | None:
        """Of the first series with these labels."""
        for series, value in re.findall(rf"^{name}(\{{.*\}})? (\S+)$", self.scrape(), re.MULTILINE):
            if all(f'{label}="{text}"' in series for label, text in labels.items()):
                return float(value)
        return None

    def wait_value(self, wanted: float, name: str, **labels: str) -> None:
        self.wait(lambda: self.value(name, **labels) == wanted, 60, f"{name} {labels} is {wanted}")

    def test_a_dead_replica_and_a_failover_show_in_the_metrics(self):
        self.served: set[str] = set()
        self.check_dead_replica()
        self.check_failover()
        self.assertEqual(metrics_in(" ".join(dashboard_expressions())) - self.served, set())
        self.assertEqual(metrics_in(RULES.read_text(encoding="utf-8")) - self.served - NOT_SEEN_HERE, set())
        self.assertEqual(metrics_in(PAGE.read_text(encoding="utf-8")), self.served | NOT_SEEN_HERE)

    def check_dead_replica(self) -> None:
        leaf = self.sb.node("n3").address
        silent, back = f"The replica {leaf} is unreachable: ", f"The replica {leaf} is reachable again."
        self.wait_value(1, "baton_server_up", server=leaf)
        began = self.baton.log.stat().st_size
        self.sb.fault("n3", "kill9")
        self.wait_value(0, "baton_server_up", server=leaf)
        self.check_format()  # in the seconds before the log tells
        self.wait(lambda: silent in self.baton.log_text(began), 60, "the dead replica is logged")
        failed = self.value("baton_probes_failed_total")
        self.wait(lambda: self.value("baton_probes_failed_total") >= failed + 2, 60, "it is probed again and again")
        self.sb.fault("n3", "start")
        self.wait(lambda: back in self.baton.log_text(began), 60, "its return is logged")
        self.assertEqual(self.baton.log_text(began).partition(back)[0].count(silent), 1)
        self.wait_value(1, "baton_replica_running", server=leaf)

    def check_format(self) -> None:
        """A writeable replica makes a finding, so that promtool sees that kind of series, too."""
        replica = self.sb.node("n2")
        replica.sql("SET GLOBAL read_only = OFF")
        self.wait_value(1, "baton_finding", server=replica.address, code="WriteableReplica")
        self.wait_value(0, "baton_destination_up")
        self.promtool.passes("check", "metrics", given=self.scrape())
        replica.sql("SET GLOBAL read_only = ON")
        self.wait_value(1, "baton_server_read_only", server=replica.address)

    def check_failover(self) -> None:
        master = self.sb.node("n1").address
        self.wait_value(1, "baton_cluster_ready", server=master)
        self.assertEqual(self.value("baton_recoveries_total", kind="dead_master", result="success"), 0)
        self.sb.fault("n1", "kill9")
        self.wait_value(1, "baton_recoveries_total", kind="dead_master", result="success")
        # The rules rely on this to be silent about a master that has been replaced.
        self.wait_value(1, "baton_server_downtimed", server=master)
