// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// What an analysis result says, in the user's language. The service's own sentence is translated, because one code has several.
QtObject {
    function sentence(code, told) {
        // Of a warning about the structure alone, the service says that it has found no problem, and at most adds details.
        const details = told.replace(/^No problem found\. ?/, "")
        if (told !== "" && details === told)
            return Phrases.said(told)
        return [structure(code) ?? code, Phrases.said(details)].filter(part => part !== "").join(" ")
    }
    /// The same after the name of its server.
    function named(key, code, told) { return code === "" ? "" : qsTr("%1: %2").arg(Session.titleOf(key)).arg(sentence(code, told)) }
    /// Whether no server is down, and only the structure of the cluster is warned about.
    function onlyStructure(code) { return code === "" || code === "NoProblem" || code.endsWith("StructureWarning") }
    function structure(code) {
        switch (code) {
        case "StatementAndMixedLoggingReplicasStructureWarning": return qsTr("Some replicas log statements, others mixed.")
        case "StatementAndRowLoggingReplicasStructureWarning": return qsTr("Some replicas log statements, others rows.")
        case "MixedAndRowLoggingReplicasStructureWarning": return qsTr("Some replicas log mixed, others rows.")
        case "MultipleMajorVersionsLoggingReplicasStructureWarning": return qsTr("The replicas with binary logs have different major versions.")
        case "NoLoggingReplicasStructureWarning": return qsTr("No replica writes a binary log.")
        case "DifferentGTIDModesStructureWarning": return qsTr("The replicas have different GTID modes.")
        case "ErrantGTIDStructureWarning": return qsTr("A replica has errant transactions.")
        case "NoFailoverSupportStructureWarning": return qsTr("No replica could take over: neither GTID nor binary logs.")
        case "NoWriteableMasterStructureWarning": return qsTr("No server in the cluster takes writes.")
        case "NotEnoughValidSemiSyncReplicasStructureWarning": return qsTr("The master has fewer semi-sync replicas than it waits for.")
        case "IncompleteReplicaStructureWarning": return qsTr("A replica lacks transactions, and will not get them.")
        case "SharedClusterAliasStructureWarning": return qsTr("Another cluster has the alias that this master suggests.")
        }
    }
}
