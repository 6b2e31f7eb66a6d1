// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// What an analysis result says, in the user's language. The service's own sentence is translated, because one code has several.
QtObject {
    function sentence(code, told, phrase) {
        // Of a warning about the structure alone, the service says that it has found no problem, and at most adds details.
        const details = told.replace(/^No problem found\. ?/, "")
        if (told !== "" && details === told)
            return Phrases.of(phrase, told)
        return [structure(code) ?? code, Phrases.said(details)].filter(part => part !== "").join(" ")
    }
    /// The same after the name of its server.
    function named(key, code, told) { return code === "" ? "" : qsTr("%1: %2").arg(Session.titleOf(key)).arg(sentence(code, told)) }
    /// Whether no server is down, and only the structure of the cluster is warned about.
    function onlyStructure(code) { return code === "" || code === "NoProblem" || code.endsWith("StructureWarning") }
    function structure(code) {
        switch (code) {
        case "StatementAndMixedLoggingReplicasStructureWarning": return qsTr("The replicas differ in binlog_format: STATEMENT and MIXED.")
        case "StatementAndRowLoggingReplicasStructureWarning": return qsTr("The replicas differ in binlog_format: STATEMENT and ROW.")
        case "MixedAndRowLoggingReplicasStructureWarning": return qsTr("The replicas differ in binlog_format: MIXED and ROW.")
        case "MultipleMajorVersionsLoggingReplicasStructureWarning": return qsTr("The replicas with binary logs have different major versions.")
        case "NoLoggingReplicasStructureWarning": return qsTr("No replica has binary logging on.")
        case "DifferentGTIDModesStructureWarning": return qsTr("The replicas have different GTID modes.")
        case "ErrantGTIDStructureWarning": return qsTr("A replica has errant transactions.")
        case "NoFailoverSupportStructureWarning": return qsTr("Failover is not possible: neither GTID nor binlogs are available.")
        case "NoWriteableMasterStructureWarning": return qsTr("No server in the cluster is writable.")
        case "NotEnoughValidSemiSyncReplicasStructureWarning": return qsTr("The master has fewer semi-sync replicas than it waits for.")
        case "IncompleteReplicaStructureWarning": return qsTr("A replica is missing transactions and will not receive them.")
        case "SharedClusterAliasStructureWarning": return qsTr("This master's cluster alias is already used by another cluster.")
        }
    }
}
