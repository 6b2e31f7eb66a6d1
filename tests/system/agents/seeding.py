# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""orchestrator's agents, played by a stand-in: registration, polls, commands, seeds and TLS."""

import concurrent.futures
import contextlib
import http.client
import json
import pathlib
import ssl
import subprocess
import tempfile
import unittest
import urllib.parse

from harness import ApiError, Baton
from harness.agent import SNAPSHOT_BYTES, VOLUME, StandInAgent
from harness.api import Api
from harness.baton import free_port
from harness.raftgroup import RaftGroup
from sandbox import process
from support import certificates

from ..backend.keeping import Kept
from ..stage import OPTIONS, Scenario

LIMIT = process.HANG_LIMIT
LONG_AGO = "2001-01-01 00:00:00"


def serving() -> dict:
    return {"ServeAgentsHttp": True, "AgentsServerPort": f"127.0.0.1:{free_port()}", "SeedWaitSecondsBeforeSend": 0,
            "AuditToBackendDB": True}


def agents_port(baton: Baton) -> Api:
    return Api("127.0.0.1", int(baton.settings["AgentsServerPort"].split(":")[1]))


class Seeds:
    """What tests do with `self.baton` and two agents."""

    def add_agents(self) -> None:
        self.target = self.enterContext(StandInAgent("127.0.0.1"))
        self.source = self.enterContext(StandInAgent("127.0.0.2"))

    def register(self, baton: Baton) -> None:
        for agent in (self.target, self.source):
            self.assertEqual(agents_port(baton).get(agent.registration), agent.host)

    def seed(self) -> int:
        return self.baton.get(f"agent-seed/{self.target.host}/{self.source.host}")

    def copying(self) -> int:
        """Starts a seed whose copy does not end by itself."""
        self.target.values["seed-command-completed"] = False
        seed = self.seed()
        self.baton.wait_for(lambda: any(one["Action"].startswith("Copied") for one in self.baton.get(f"agent-seed-states/{seed}")),
                            LIMIT, "the copy begins")
        return seed

    def error_of(self, seed: int) -> str:
        """Waits for the end of the seed; its error, or nothing."""
        self.baton.wait_for(lambda: self.baton.get(f"agent-seed-details/{seed}")[0]["IsComplete"], LIMIT, "the seed ends")
        error = self.baton.get(f"agent-seed-states/{seed}")[0]["ErrorMessage"]
        self.assertEqual(self.baton.get(f"agent-seed-details/{seed}")[0]["IsSuccessful"], not error)
        return error

    def assert_cleaned_up(self, seed: int) -> None:
        self.baton.wait_for(lambda: not self.source.values["mount"]["IsMounted"], LIMIT, "the snapshot is unmounted")
        for agent in (self.target, self.source):
            self.assertIn(f"abort-seed/{seed}", agent.commands())
        self.assertNotIn("mysql-start", self.target.commands())

    def assert_refused(self, path: str, words: str) -> None:
        with self.assertRaises(ApiError) as refusal:
            self.baton.get(path)
        self.assertIn(words, str(refusal.exception))


class WithoutServers(Seeds, unittest.TestCase):
    flavors, same_everywhere = ("mariadb",), True
    store = Scenario.store

    def setUp(self) -> None:
        self.baton = self.enterContext(Baton(None, OPTIONS.baton, serving()))
        self.port = agents_port(self.baton)
        self.add_agents()
        self.register(self.baton)


class Registering(WithoutServers):
    def test_agents_are_listed_polled_and_forgotten(self):
        instances = [f"{agent.host}:{agent.values['mysql-port']}" for agent in (self.target, self.source)]
        self.baton.wait_for(lambda: self.port.get("agents-instances") == instances, LIMIT, "both are polled")
        self.assertEqual(self.port.get("agent-ping"), "OK")
        self.assertEqual(self.port.raw("agents-hosts?format=txt"), (200, b"127.0.0.1\n127.0.0.2"))
        listed = self.baton.get("agents")[0]
        self.assertEqual((listed["Port"], listed["Token"], listed["LogicalVolumes"]), (self.target.port, "", None))
        self.assertEqual(listed["MySQLPort"], self.target.values["mysql-port"])

        self.target.values["lvs-snapshots"] *= 3
        self.store("UPDATE host_agent SET last_checked = ?", LONG_AGO)
        self.baton.wait_for(lambda: self.store("SELECT MAX(count_mysql_snapshots) FROM host_agent") == [(3,)], LIMIT, "polled again")
        self.store("UPDATE host_agent SET last_submitted = ? WHERE hostname = ?", LONG_AGO, self.source.host)
        self.baton.wait_for(lambda: self.port.get("agents-hosts") == [self.target.host], LIMIT, "the silent one is forgotten")

    def test_invalid_registrations_are_refused(self):
        for path in ("a%2Fb/1/t", "a%3Bb/1/t", "-a/1/t", "127.0.0.1/0/t", "127.0.0.1/65536/t", f"127.0.0.1/1/{'t' * 129}"):
            self.assertEqual(self.port.get(f"submit-agent/{path}")["Code"], "ERROR", path)
        self.assertEqual([one["Port"] for one in self.baton.get("agents")], [self.target.port, self.source.port])
        self.assertEqual(self.port.raw("agents")[0], 404)
        self.assertEqual(self.baton.client.raw(self.target.registration)[0], 404)

    def test_host_attributes_are_stored(self):
        for host, rack in (("db1", "a1"), ("db2", "b1")):
            self.assertIs(self.port.get(f"host-attribute/{host}/rack/{rack}"), True)
        self.assertEqual([one["Hostname"] for one in self.port.get("host-attribute/attr/rack/")], ["db1", "db2"])
        self.assertEqual([one["AttributeValue"] for one in self.port.get("host-attribute/attr/rack/?valueMatch=%5Eb")], ["b1"])

    def test_commands_reach_the_agent_as_text(self):
        host, volume = self.source.host, urllib.parse.quote(VOLUME, safe="")
        mounted = self.baton.get(f"agent-mount/{host}?lv={volume}")
        self.assertEqual((mounted["MountPoint"]["LVPath"], mounted["MountPoint"]["MySQLDiskUsage"]), (VOLUME, SNAPSHOT_BYTES))
        self.assertEqual(mounted["LogicalVolumes"], self.source.values["lvs-snapshots"])
        self.assertTrue(self.baton.get(f"agent-mysql-start/{host}")["MySQLRunning"])
        for action in ("mysql-stop", "umount", "create-snapshot", "removelv"):
            self.assertEqual(self.baton.get(f"agent-{action}/{host}?lv={volume}")["Hostname"], host)
        self.assertEqual(self.baton.get(f"agent-custom-command/{host}/a%3Fb%23c%2541"), "ran a?b#c%41")
        self.assert_refused(f"agent-custom-command/{host}/..%2Fmysql-stop", "Invalid command name")
        self.assert_refused(f"agent-removelv/{host}", "?lv=PATH")
        self.assert_refused(f"agent-removelv/{host}?lv=a%3Bb", "Invalid logical volume")
        self.assert_refused("agent/db9", "No agent is registered for db9")
        printed = subprocess.run([self.baton.binary, f"--config={self.baton.config}", "-c", "custom-command", "-hostname", host,
                                  "-pattern", "backup"], capture_output=True, text=True, timeout=LIMIT, check=True)
        self.assertEqual(printed.stdout, "ran backup\n")
        self.assertEqual(self.source.commands(), ["mountlv", "mysql-start", "mysql-stop", "umount", "create-snapshot", "removelv",
                                                  "custom-commands/a?b#c%41", "custom-commands/backup"])
        self.assertIn((["removelv"], {"lv": VOLUME}), self.source.requests)
        self.assertEqual(self.store("SELECT message FROM audit WHERE audit_type = 'agent-mount'"), [(f"host: {host}, lv: {VOLUME}",)])

    def test_failures_are_reported_without_the_token(self):
        self.target.failing = {"mysql-stop", "mysql-port", "mount"}
        self.assert_refused("agent-mysql-stop/127.0.0.1", "mysql-stop: status 500: cannot do that for ***")
        self.assertEqual(self.baton.get("agent/127.0.0.1")["MySQLErrorLogTail"], ["ready"])
        self.register(self.baton)
        self.store("UPDATE host_agent SET last_checked = ?", LONG_AGO)
        self.baton.wait_for(lambda: "mysql-port: status 500" in self.baton.log_text(), LIMIT, "the failed poll is logged")
        self.assertNotIn(self.target.token[:16], self.baton.log_text() + str(self.store("SELECT message FROM audit")))
        self.target.token = "another"
        self.assert_refused("agent/127.0.0.1", "Invalid token")

    def test_an_agent_that_hangs_holds_up_nothing_else_and_no_command_waits_for_it(self):
        self.target.responds.clear()
        with concurrent.futures.ThreadPoolExecutor(16) as clients:
            calls = [clients.submit(self.baton.client.raw, "agent-custom-command/127.0.0.1/look", timeout=LIMIT) for _ in range(16)]
            try:
                self.baton.wait_for(lambda: len(self.target.commands()) + sum(call.done() for call in calls) == len(calls),
                                    LIMIT, "each request hangs or is refused")
                self.assert_refused("agent-mysql-stop/127.0.0.1", "this one was not sent")
                self.assertEqual(self.baton.get("agent/127.0.0.2")["Hostname"], self.source.host)
                self.assertEqual(self.baton.get("seeds"), [])
            finally:
                self.target.responds.set()
        self.assertEqual(self.baton.get("agent-custom-command/127.0.0.1/look"), "ran look")
        self.assertNotIn("mysql-stop", self.target.commands())

    def test_a_command_that_has_run_is_not_reported_as_failed(self):
        self.target.failing = set(self.target.values)
        self.assertEqual(self.baton.get("agent-mysql-stop/127.0.0.1")["Hostname"], self.target.host)
        self.assertEqual(self.target.commands(), ["mysql-stop"])

    def test_a_passive_node_changes_nothing(self):
        self.baton.restart(ReadOnly=True)
        self.assert_refused("agent-mysql-stop/127.0.0.1", "Unauthorized")
        self.assertIn("ReadOnly", self.port.get(self.target.registration)["Message"])
        self.baton.stop()
        self.baton.start(arguments=["--noop"], ReadOnly=False)
        self.assert_refused("agent-seed/127.0.0.1/127.0.0.2", "--noop")
        self.baton.restart(ServeAgentsHttp=False)
        self.assert_refused("agents", "set ServeAgentsHttp")
        self.assertRaises(ApiError, self.port.get, "agent-ping")
        self.assertEqual(self.target.commands() + self.source.commands(), [])


class Seeding(WithoutServers):
    def test_a_seed_runs_from_one_agent_to_another(self):
        self.baton.restart(SeedWaitSecondsBeforeSend=1)
        seed = self.seed()
        self.assertEqual(self.error_of(seed), "")
        self.assertEqual(self.target.commands(), ["delete-mysql-datadir", f"receive-mysql-seed-data/{seed}", "post-copy/", "mysql-start"])
        self.assertEqual(self.source.commands(), ["mountlv", f"send-mysql-seed-data/127.0.0.1/{seed}", "umount"])
        self.assertIn((["post-copy", ""], {"sourceHost": self.source.host}), self.target.requests)
        at = {one["Action"]: one["StateTimestamp"] for one in self.baton.get(f"agent-seed-states/{seed}")}
        self.assertLess(at["Starting the receiver"], at["Starting the sender"])
        self.assertEqual(self.baton.get("agent-recent-seeds/127.0.0.2"), self.baton.get("seeds"))
        self.assertEqual(self.baton.get("agent-active-seeds/127.0.0.2"), [])

    def test_nothing_is_deleted_when_in_doubt(self):
        self.assert_refused("agent-seed/127.0.0.1/127.0.0.1", "from itself")
        for agent, name, value, words in ((self.target, "mysql-status", True, "MySQL is running"),
                                          (self.target, "mysql-status", "false", "Cannot tell whether"),
                                          (self.source, "lvs-snapshots", None, "has no snapshot"),
                                          (self.source, "mount", {"IsMounted": True}, "A volume is mounted"),
                                          (self.target, "mysql-datadir-available-space", 1, "Free some disk space")):
            usual, agent.values[name] = agent.values[name], value
            seed = self.seed()
            self.assertIn(words, self.error_of(seed))
            agent.values[name] = usual
        self.assert_cleaned_up(seed)
        self.assertEqual(self.source.commands().count("umount"), 1, "only the seed's own mount is removed")
        self.target.failing = {"mysql-status"}
        self.assertIn("status 500", self.error_of(self.seed()))
        self.assertNotIn("delete-mysql-datadir", self.target.commands())

    def test_a_failed_transfer_is_cleaned_up(self):
        self.source.values["seed-command-succeeded"] = False
        seed = self.seed()
        self.assertIn("failed to send", self.error_of(seed))
        self.assert_cleaned_up(seed)

    def test_hosts_are_locked_until_the_seed_is_aborted(self):
        seed = self.copying()
        self.assertEqual([(one["SeedId"], one["EndTimestamp"]) for one in self.baton.get("agent-active-seeds/127.0.0.1")],
                         [(seed, "1971-01-01T00:00:00Z")])
        for path in ("agent-seed/127.0.0.1/127.0.0.2", "agent-seed/127.0.0.2/127.0.0.1", "agent-mysql-start/127.0.0.1",
                     "agent-umount/127.0.0.2"):
            self.assert_refused(path, f"takes part in seed {seed}")
        self.assertIs(self.baton.get(f"agent-abort-seed/{seed}"), True)
        self.target.values["seed-command-completed"] = True
        self.baton.wait_for(lambda: f"Seed {seed} has ended" in self.baton.log_text(), LIMIT, "its thread notices the abort")
        self.assertIn("Aborted on request. The transfer may still run on both hosts", self.error_of(seed))
        self.assert_cleaned_up(seed)
        self.assertEqual(self.error_of(self.seed()), "")

    def test_a_seed_uses_the_new_token_of_an_agent(self):
        seed = self.copying()
        self.target.token = "renewed"
        self.target.values["seed-command-completed"] = True
        self.register(self.baton)
        self.assertEqual(self.error_of(seed), "")

    def test_a_stop_aborts_the_seed(self):
        seed = self.copying()
        self.baton.restart()
        self.assertIn("Baton was stopped", self.error_of(seed))
        self.assert_cleaned_up(seed)

    def test_the_seed_of_a_killed_baton_goes_stale(self):
        seed = self.copying()
        self.baton.kill9()
        self.baton.start()
        self.assert_refused("agent-seed/127.0.0.1/127.0.0.2", f"agent-abort-seed/{seed}")
        # Within AuditPurgeDays, so that the states remain.
        self.store("UPDATE agent_seed SET start_timestamp = datetime('now', ?)", "-1 day")
        self.store("UPDATE agent_seed_state SET state_timestamp = datetime('now', ?)", "-1 day")
        self.assertIn("StaleSeedFailMinutes", self.error_of(seed))
        self.assert_cleaned_up(seed)


class SeedingWithRaft(Seeds, unittest.TestCase):
    flavors, same_everywhere = ("mariadb",), True

    def new_group(self) -> RaftGroup:
        self.add_agents()
        group = self.enterContext(contextlib.closing(RaftGroup(None, OPTIONS.baton, {})))
        for node in group.nodes:
            node.settings |= serving()
            self.enterContext(node)
        return group

    def test_a_seed_ends_when_its_node_stops_leading(self):
        group = self.new_group()
        leader = group.start()
        with group.unless_elected_anew():
            self.register(leader)
            self.baton = group.others(leader)[0]
            seed = self.copying()
        group.lead_by(self.baton)
        self.assert_cleaned_up(seed)
        self.assertIn("no longer the raft leader", leader.log_text())
        self.assertEqual(self.baton.get("agents"), [])

    def test_a_new_leader_does_not_touch_the_target_of_a_dead_one(self):
        group = self.new_group()
        self.baton = group.start()
        with group.unless_elected_anew():
            self.register(self.baton)
            self.copying()
        self.baton.kill9()
        self.baton = group.leader()
        self.source.values["mount"] = {"IsMounted": False}
        self.target.values["seed-command-completed"] = True
        self.register(self.baton)
        self.baton.wait_for(lambda: self.baton.get("agents")[0]["MySQLPort"], LIMIT, "the target is polled")
        for path in ("agent-seed/127.0.0.1/127.0.0.2", "agent-mysql-start/127.0.0.1"):
            self.assert_refused(path, "is being overwritten by seed 1 of")
        self.assertEqual(self.target.commands().count("delete-mysql-datadir"), 1)
        self.baton.api(f"untag/127.0.0.1/{self.target.values['mysql-port']}/baton-seeding")
        self.assertEqual(self.error_of(self.seed()), "")


class Encrypted(Seeds, unittest.TestCase):
    flavors, same_everywhere = ("mariadb",), True

    def setUp(self) -> None:
        self.files = pathlib.Path(self.enterContext(tempfile.TemporaryDirectory(prefix="baton-agents-")))
        certificates.make(self.files)
        self.baton = self.enterContext(Baton(None, OPTIONS.baton, serving() | {
            "AgentsUseSSL": True, "AgentSSLCertFile": f"{self.files}/server.pem", "AgentSSLPrivateKeyFile": f"{self.files}/server.key",
            "AgentSSLCAFile": f"{self.files}/ca.pem", "AgentSSLValidOUs": ["dba"]}))

    def agent(self, certificate: str, verify: ssl.VerifyMode = ssl.CERT_NONE) -> StandInAgent:
        context = ssl.create_default_context(ssl.Purpose.CLIENT_AUTH, cafile=self.files / "ca.pem")
        context.load_cert_chain(self.files / f"{certificate}.pem", self.files / "server.key")
        context.verify_mode = verify
        return self.enterContext(StandInAgent("127.0.0.1", context))

    def submit(self, agent: StandInAgent, client: str = "") -> int:
        """Registers the agent with that client certificate; the status."""
        context = ssl.create_default_context(cafile=self.files / "ca.pem")
        if client:
            context.load_cert_chain(self.files / f"{client}.pem", self.files / f"{client}.key")
        with contextlib.closing(http.client.HTTPSConnection("127.0.0.1", agents_port(self.baton).port, timeout=LIMIT,
                                                            context=context)) as connection:
            connection.request("GET", f"/api/{agent.registration}")
            response = connection.getresponse()
            if response.status == 200:
                self.assertEqual(json.load(response), agent.host)
            return response.status

    def test_certificates_of_agents_are_verified(self):
        agent = self.agent("elsewhere")
        self.assertEqual(agents_port(self.baton).raw("agent-ping")[0], 400)
        self.assertEqual(self.submit(agent), 200)
        self.assert_refused("agent/127.0.0.1", "not trusted (AgentSSLCAFile)")
        self.assertEqual(agent.requests, [])
        self.baton.restart(AgentSSLSkipVerify=True)
        self.assertEqual(self.baton.get("agent/127.0.0.1")["MySQLDiskUsage"], 100)

    def test_mutual_tls_admits_only_valid_units(self):
        self.baton.restart(AgentsUseMutualTLS=True)
        agent = self.agent("server", ssl.CERT_REQUIRED)
        self.assertEqual([self.submit(agent, client) for client in ("", "web", "forged")], [403] * 3)
        self.assertEqual(self.baton.get("agents"), [])
        self.assertEqual(self.submit(agent, "dba"), 200)
        self.assertEqual(self.baton.get("agent/127.0.0.1")["MySQLDiskUsage"], 100)


class OnServers(Seeds, Kept, Scenario):
    """With real servers, and a MySQL backend."""

    nodes = 2
    begins = False
    same_everywhere = True

    def test_an_agent_gets_its_server_discovered_and_cannot_have_it_overwritten(self):
        self.add_agents()
        unused_port, self.target.values["mysql-port"] = self.target.values["mysql-port"], self.sb.master.port
        self.baton.start(**serving())
        self.register(self.baton)
        self.baton.wait_discovered("n1", self.nodes)
        self.assertIn("is reachable, although its agent", self.error_of(self.seed()))
        self.assertEqual(self.target.commands(), [])
        self.target.values["mysql-port"] = unused_port
        self.assertEqual(self.error_of(self.seed()), "")
