# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Debian's Prometheus on a host of its own, with the configuration of monitoring.md and the sample rules."""

import json
import urllib.request

import yaml

from .clients import Receiver
from .control import PASSWORDS, RESOURCES, Control, blocks
from .hosts import Hosts, address


class Prometheus:
    def __init__(self, hosts: Hosts, control: Control) -> None:
        self.hosts, self.control = hosts, control

    def install(self) -> None:
        self.hosts.start("monitor")
        self.hosts.on("monitor", "DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends prometheus")
        self.stop()

    def scrape(self, nodes: list[str]) -> None:
        config = yaml.safe_load(blocks("monitoring.md", "yaml")[0])
        (job,) = config["scrape_configs"]
        job["static_configs"] = [{"targets": [f"{node}:3000" for node in nodes]}]
        config |= {"global": {"evaluation_interval": job["scrape_interval"]},  # as in Debian's file
                   "alerting": {"alertmanagers": [{"static_configs": [{"targets": [Receiver.URL.removeprefix("http://")]}]}]}}
        files = {"/etc/prometheus/prometheus.yml": yaml.safe_dump(config),
                 config["rule_files"][0]: (RESOURCES / "samples/monitoring/baton-alerts.yml").read_text(),
                 job["tls_config"]["ca_file"]: (self.control.folder / "tls/ca.pem").read_text(),
                 job["basic_auth"]["password_file"]: PASSWORDS[job["basic_auth"]["username"]]}
        for path, text in files.items():
            self.hosts.write("monitor", path, text)
        self.hosts.on("monitor", "systemctl reload-or-restart prometheus")

    def stop(self) -> None:
        """Without its samples, because after a restart it would take the last ones for current for five minutes."""
        self.hosts.on("monitor", "systemctl stop prometheus; rm -r /var/lib/prometheus/metrics2/*")

    def _ask(self, path: str) -> dict:
        opener = urllib.request.build_opener(urllib.request.ProxyHandler({}))
        with opener.open(f"http://{address('monitor')}:9090/api/v1/{path}", timeout=60) as response:
            return json.load(response)["data"]

    def troubles(self) -> list[str]:
        """Targets and rules that do not work, and alerts that are pending or firing."""
        try:
            targets = self._ask("targets")["activeTargets"]
            rules = [rule for group in self._ask("rules")["groups"] for rule in group["rules"]]
        except OSError as error:
            return [str(error)]
        return ([] if targets and rules else ["no targets or no rules"]) + [
            *(f"{target['scrapeUrl']}: {target['lastError']}" for target in targets if target["health"] != "up"),
            *(f"{rule['name']}: {rule.get('lastError')}" for rule in rules if rule["health"] != "ok"),
            *(alert["annotations"]["summary"] for rule in rules for alert in rule.get("alerts", [])
              if alert["labels"]["severity"] != "info")]
