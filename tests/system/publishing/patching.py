# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Planned work with drains behind a real HAProxy, which clients that never retry do not notice."""

import itertools
import json
import os
import pathlib
import subprocess

from harness.clients import Clients
from harness.proxies import HaProxyReading
from harness.proxysql import LOAD, READERS
from harness.proxysqlstandin import any_proxysql
from harness.restarter import Restarter
from harness.ways import ALIAS
from sandbox import now

from .. import servers
from ..setup.verbs import LIMIT, WithVerbs
from ..stage import OPTIONS
from .finding import Published

PLAYBOOK = pathlib.Path(__file__).parents[3] / "resources/samples/ansible/patch.yml"


class WithPlaybook(WithVerbs, Published):
    needs, begins = ("haproxy",), False
    settings = WithVerbs.settings | {"RollingRestartDrainSeconds": 2}

    def make_ways(self) -> list:
        self.haproxy = HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes])
        return [self.haproxy]

    def play(self, restarter: Restarter, *flags: str, code: int = 0) -> str:
        """All servers have one host here, so each is drained by its name, and restarted instead of the host."""
        folder = self.sb.folder
        (folder / "bin").mkdir(exist_ok=True)
        (folder / "bin/baton").unlink(missing_ok=True)
        (folder / "bin/baton").symlink_to(self.baton.binary)
        restart = restarter.hook.replace("{serverPort}", "{{ number }}").replace("$ORC_SERVER_PORT", "{{ number }}")
        (folder / "work.json").write_text(json.dumps([{"shell": restart}]))
        hosts = {node.name: {"baton_drain": node.address, "number": node.port} for node in self.sb.nodes}
        shared = {"ansible_connection": "local", "ansible_become": False, "ansible_python_interpreter": "/usr/bin/python3",
                  "baton_patch_tasks": str(folder / "work.json")}
        (folder / "hosts.json").write_text(json.dumps({"all": {"vars": shared, "children": {
            "databases": {"hosts": hosts}, "baton": {"hosts": {"node": None}}}}}))
        environment = os.environ | {"PATH": f"{folder}/bin:{os.environ['PATH']}", "LC_ALL": "C.UTF-8", "HOME": str(folder),
                                    "ORCHESTRATOR_API": f"http://{self.baton.settings['ListenAddress']}/api"}
        done = subprocess.run(["ansible-playbook", "-i", folder / "hosts.json", *flags, PLAYBOOK], env=environment,
                              stdin=subprocess.DEVNULL, capture_output=True, text=True, timeout=8 * LIMIT, check=False)
        self.assertEqual(done.returncode, code, done.stdout + done.stderr)
        return done.stdout


class PatchingTwoServers(WithPlaybook):
    nodes = 2

    def test_the_playbook_names_its_variable_and_then_restarts_both(self):
        restarter = self.enterContext(Restarter(self.sb))
        self.begin_published()
        self.await_ok()
        self.assertIn("baton_allow_unprotected=true", self.play(restarter, code=2))
        self.assertEqual((restarter.restarted, self.baton.get("v2/drains")), ([], []))
        with Clients(self.haproxy, pause=0.05, reads=True) as clients:
            self.play(restarter, "-e", "baton_allow_unprotected=true")
            clients.await_writes()
        self.assertEqual((clients.errors, clients.lost(self.settled())), ([], set()))
        self.assertEqual(restarter.restarted, ["n1", "n2"])


class Patching(WithPlaybook):
    def test_the_sample_playbook_restarts_every_server_and_no_statement_fails(self):
        restarter = self.enterContext(Restarter(self.sb))
        self.begin_published()
        with Clients(self.haproxy, pause=0.05, reads=True) as clients:
            self.play(restarter)
            clients.await_writes()
        self.assertEqual((clients.errors, clients.lost(self.settled())), ([], set()))
        self.assertEqual(restarter.restarted, ["n1", "n2", "n3"])
        self.assertNotIn("Detected ", self.baton.log_text())
        self.assertLess(self.baton.log_text().count("stops acknowledging"), 20, "a step is repeated in vain")

    def test_one_of_three_sites_loses_its_power(self):
        east = self.sb.master
        sites = ", ".join(f"{node.port}" for node in self.sb.nodes)
        self.begin_published(DetectDataCenterQuery=f"SELECT ELT(FIELD(@@port, {sites}), 'east', 'west', 'north')",
                             DurabilityAcrossDataCenters=True, PreventCrossDataCenterMasterFailover=True)
        with Clients(self.haproxy, pause=0.05, reads=True) as clients:
            self.verb(0, "drain", "--data-center", "east", "--yes")
            master = next(node for node in self.sb.nodes if servers.writeable(node))
            cut = now()
            east.fault("hang")
            self.await_output("DOWN, drained", "status", "shop")
            clients.await_writes()
            self.assertNotIn("Problem: The replica", self.verb(None, "status", "shop"))
            self.assertEqual(self.record(master.name)["phase"], "protected")
            east.fault("kill9")
            east.fault("start")
            self.verb(0, "undrain", "--data-center", "east", "--yes")
        self.assertEqual((clients.errors, clients.lost(master)), ([], set()))
        gaps = [(later < cut, later - earlier) for earlier, later in itertools.pairwise(sorted(clients.times))]
        print(f"longest pause between commits: {max(gap for before, gap in gaps if before):.2f} s in the drain, "
              f"{max(gap for before, gap in gaps if not before):.2f} s from the cut on")
        self.verb(0, "switchover", "shop", "--to", east.address, "--yes")


class DrainingOtherRoutes(WithVerbs, Published):
    """The hostgroups 30 and 40, and the backend `reports`, are not Baton's."""

    needs, begins = ("haproxy",), False
    settings = Patching.settings

    def make_ways(self) -> list:
        self.haproxy = HaProxyReading(self.sb.folder, [node.address for node in self.sb.nodes])
        sample = self.haproxy.sample() + f"backend reports\n  mode tcp\n  server db3 {self.address('n3')}\n"
        self.haproxy.sample = lambda: sample
        self.proxysql = any_proxysql(self.sb, OPTIONS.baton, ALIAS)
        return [self.haproxy, self.proxysql]

    def test_a_drain_is_safe_only_when_nothing_leads_to_the_server(self):
        n2, n3 = self.sb.node("n2"), self.sb.node("n3")
        self.proxysql.load([(30, n2.host, n2.port), (30, n3.host, n3.port), (40, n3.host, n3.port)])
        self.begin_published(ProxySQLReaderHostgroups={ALIAS: str(READERS)})
        self.await_ok()
        draining = subprocess.Popen(self.argv("drain", n3.address, "--yes"), stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL)
        self.addCleanup(draining.kill)
        self.await_output(f"hostgroup 40 still sends traffic to {n3.address}", "drains")
        self.assertEqual(self.proxysql.rows(hostgroup=30), [n2.address])
        self.proxysql.sql(f"UPDATE mysql_servers SET status = 'OFFLINE_SOFT' WHERE hostgroup_id = 40; {LOAD}")
        self.await_output('backend reports still sends .* "set server reports/db3 state drain"', "drains")
        self.assertIsNone(draining.poll())
        self.haproxy.tell("set server reports/db3 state drain")
        self.assertEqual(draining.wait(LIMIT), 0)
        self.verb(0, "undrain", n3.address, "--yes")
        self.wait(lambda: len(self.proxysql.rows(hostgroup=30)) == 2, LIMIT, "the server does not return to its hostgroup")
        self.assertEqual(self.proxysql.rows(hostgroup=40), [])
