# SPDX-FileCopyrightText: 2026 The Baton authors
# SPDX-License-Identifier: GPL-3.0-or-later
"""Drop-in, value by value: the JSON, hook variables and placeholders of a fleet that has every Detect…Query.

The values in which Baton differs from orchestrator on purpose are listed in the manual's page on differences.
"""

import re
import socket
import subprocess

from sandbox import TooLate, process

from . import expectedvalues as expected
from .. import servers
from ..stage import Scenario

LIMIT = process.HANG_LIMIT
PLACEHOLDERS = re.findall(r"\w+", """
    failureType instanceType isMaster isCoMaster failureDescription command failedHost failedPort failureCluster
    failureClusterAlias failureClusterDomain countReplicas countSlaves isDowntimed autoMasterRecovery autoIntermediateMasterRecovery
    orchestratorHost recoveryUID isSuccessful lostReplicas lostSlaves countLostReplicas replicaHosts slaveHosts successorHost successorPort
    successorAlias successorBinlogCoordinates""")
ONLY_PLACEHOLDERS = ("countSlaves", "lostSlaves", "countLostReplicas", "slaveHosts")
FAILOVER = ["OnFailureDetection", "PreFailover", "PostMasterFailover", "PostFailover"]
SWITCHOVER = ["PreGracefulTakeover", *FAILOVER, "PostGracefulTakeover"]
INTERMEDIATE = ["OnFailureDetection", "PreFailover", "PostIntermediateMasterFailover", "PostFailover"]


def hook_values(name, entry, record, command):
    """By placeholder."""
    successor, failed = record["SuccessorKey"], entry["AnalyzedInstanceKey"]
    first, second = ("{Hostname}:{Port}".format(**one) for one in entry["Replicas"])
    values = {
        "failureType": entry["Analysis"], "instanceType": "master" if entry["IsMaster"] else "intermediate-master", "command": command,
        "isMaster": str(entry["IsMaster"]).lower(), "failureDescription": expected.TEXT, "failedHost": failed["Hostname"],
        "failedPort": str(failed["Port"]), "failureCluster": entry["ClusterDetails"]["ClusterName"], "failureClusterAlias": "shop",
        "failureClusterDomain": "shop.example.com", "orchestratorHost": socket.gethostname(), "countLostReplicas": "0",
        "recoveryUID": expected.UID if name == "OnFailureDetection" else record["UID"],
        "isSuccessful": str(name.startswith("Post")).lower(), **expected.each("isCoMaster isDowntimed", "false"),
        **expected.each("autoMasterRecovery autoIntermediateMasterRecovery", "true"), **expected.each("countReplicas countSlaves", "2"),
        **expected.each("lostReplicas lostSlaves", ""),
        **expected.each("replicaHosts slaveHosts", re.compile(f"{first},{second}|{second},{first}"))}
    if name.startswith(("Post", "PreGraceful")):
        values |= {"successorHost": successor["Hostname"], "successorPort": str(successor["Port"]),
                   "successorAlias": f"alias-{successor['Port']}"}
    if name.startswith("Post"):
        values["successorBinlogCoordinates"] = re.compile(r".+\.\d{6}:\d+")
    return values


class Values(Scenario):
    """n1 has the replicas n2 and n3, and n2 has n4 and n5."""

    nodes, shape, semi_sync, timeouts = 5, "tree", True, "tuned"
    maxDiff = None

    def configured(self):
        lines = " ".join(f"'{name}={{{name}}}'" for name in PLACEHOLDERS)
        hook = f"(env | grep ^ORC_ | grep -v ^ORC_RECOVERY_NUMBER; printf '%s\\n' {lines}) >{self.sb.folder}/{{failureType}}."
        settings = {"ReplicationCredentialsQuery": servers.CREDENTIALS_QUERY, "InstancePollSeconds": 1, "PseudoGTIDPattern": "hint"}
        return expected.QUERIES | settings | {f"{name}Processes": [hook + name] for name in SWITCHOVER + INTERMEDIATE}

    def setUp(self):
        super().setUp()
        self.is_mysql = self.kind.family != "mariadb"
        self.becomes(lambda: self.baton.get("clusters-info")[0], expected.cluster_info(self.sb.master, 5))
        self.wait(lambda: all(one["InstanceAlias"] for one in self.baton.get("all-instances")), LIMIT, "the queries do not run")

    def becomes(self, ask, values):
        try:
            self.wait(lambda: not expected.differences(ask(), values), 20, "a value is wrong")
        except TooLate:
            self.assertEqual(expected.differences(ask(), values), [])

    def analysis_of(self, name):
        replicas = [one for one in self.sb.nodes if one.source == name]
        return expected.analysis(self.sb.node(name), self.sb.master, replicas, self.is_mysql)

    def kill(self, name):
        """With recoveries disabled, until its analysis has been compared. Returns that."""
        entry = expected.as_dead(self.analysis_of(name))
        self.baton.api("disable-global-recoveries")
        self.sb.fault(name, "kill9")
        self.becomes(lambda: next((one for one in self.baton.get("replication-analysis")["Details"]
                                   if one["AnalyzedInstanceKey"] == entry["AnalyzedInstanceKey"]), None), entry)
        return entry

    def assert_recorded(self, entry, successor, lists, command=""):
        (record,) = self.baton.recoveries()
        values = expected.recorded_recovery(entry, successor)
        (detection,) = self.baton.get(f"audit-failure-detection/id/{record['LastDetectionId']}")
        wrong = expected.differences(detection, expected.detection(values), "detection")
        if lists is SWITCHOVER:
            values |= {"IsActive": False, "Acknowledged": True, "AcknowledgedAt": expected.TIME, "AcknowledgedBy": expected.TEXT,
                       "AcknowledgedComment": "planned"}
        wrong += expected.differences(record, values, "record")
        for name in lists:
            values = hook_values(name, entry, record, command)
            variables = {"ORC_" + re.sub("(?<=[a-z])(?=[A-Z])", "_", one).upper(): value for one, value in values.items()
                         if one not in ONLY_PLACEHOLDERS}
            told = dict(line.split("=", 1) for line in (self.sb.folder / f"{entry['Analysis']}.{name}").read_text().splitlines())
            wrong += expected.differences(told, {one: f"{{{one}}}" for one in PLACEHOLDERS} | values | variables, name)
        self.assertEqual(wrong, [])

    def assert_ordered(self, entry, command, lists):
        successor = self.sb.node("n3")
        result = self.baton.get(f"{command}/shop/{successor.host}/{successor.port}", timeout=LIMIT)["Details"]
        ordered = entry | {"CommandHint": command.removesuffix("-auto"), "ClusterDetails": expected.cluster_info(self.sb.master, 5)}
        self.assertEqual(expected.differences(result, expected.recorded_recovery(entry, successor) | {
            "AnalysisEntry": ordered, "SuccessorBinlogCoordinates": expected.PLACE, "IsActive": False, "AllErrors": [],
            "Type": "MasterRecovery", "RecoveryType": "MasterRecoveryGTID"}), [])
        self.assert_recorded(entry, successor, lists, command)

    def recovered(self, name):
        self.baton.api("enable-global-recoveries")
        self.baton.wait_recovered(name)

    def test_an_instance(self):
        n1, n2, _, *below = self.sb.nodes
        self.baton.api(f"begin-downtime/{n2.host}/{n2.port}/dba/backup/1h")
        self.becomes(lambda: self.baton.instance("n2"), expected.instance(n2, n1, below, self.is_mysql))
        self.baton.api(f"end-downtime/{n2.host}/{n2.port}")

    def test_a_switchover(self):
        self.assert_ordered(self.analysis_of("n1"), "graceful-master-takeover-auto", SWITCHOVER)

    def test_a_forced_failover(self):
        self.assert_ordered(self.kill("n1"), "force-master-takeover", FAILOVER[1:])
        self.baton.api("enable-global-recoveries")

    def test_a_failover(self):
        entry = self.kill("n1")
        self.recovered("n1")
        self.assert_recorded(entry, next(one for one in self.sb.nodes[1:] if servers.writeable(one)), FAILOVER)

    def test_the_recovery_of_an_intermediate_master(self):
        entry = self.kill("n2")
        self.recovered("n2")
        source = next(one for one in self.sb.nodes if one.address == servers.source_of(self.sb.node("n4")))
        self.assert_recorded(entry, source, INTERMEDIATE)
        report = subprocess.check_output([self.baton.binary, "report", "-recovery", "1", "-config", self.baton.config], text=True)
        self.assertIn(f"New source of its replicas: {source.address}\n\n", report)
