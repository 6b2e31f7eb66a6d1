// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// The meaning of an analysis code, in one sentence of the user's language. The service's own sentence is in English
/// and has its figures, so English users get that.
QtObject {
    function sentence(code, told) {
        const known = master(code) ?? other(code) ?? structure(code)
        // Of a warning about the structure alone, the service says that it has found no problem, and at most adds details.
        const details = told.replace(/^No problem found\. ?/, "")
        if (!Languages.current.startsWith("en"))
            return known ?? (details === "" && told !== "" ? code : details)
        return details === told ? told : details !== "" ? details : known ?? code
    }
    /// Whether no server is down, and only the structure of the cluster is warned about.
    function onlyStructure(code) { return code === "" || code === "NoProblem" || code.endsWith("StructureWarning") }
    function master(code) {
        switch (code) {
        case "DeadMasterWithoutReplicas": return qsTr("The master does not answer and has no replicas.")
        case "DeadMaster": return qsTr("The master does not answer and none of its replicas replicates.")
        case "DeadMasterAndReplicas": return qsTr("Neither the master nor any of its replicas answers.")
        case "DeadMasterAndSomeReplicas": return qsTr("The master does not answer; some of its replicas answer and none of them replicates.")
        case "UnreachableMasterWithLaggingReplicas": return qsTr("The master does not answer and all replicas lag, though they say that they replicate.")
        case "UnreachableMaster": return qsTr("The master does not answer, but some of its replicas say that they replicate.")
        case "MasterSingleReplicaNotReplicating": return qsTr("The master answers, but its only replica does not replicate.")
        case "MasterSingleReplicaDead": return qsTr("The master answers, but its only replica does not.")
        case "AllMasterReplicasNotReplicating": return qsTr("The master answers, but none of its replicas replicates.")
        case "AllMasterReplicasNotReplicatingOrDead": return qsTr("The master answers; some of its replicas answer and none of them replicates.")
        case "LockedSemiSyncMasterHypothesis": return qsTr("The master waits for semi-sync acknowledgements; it may be locked.")
        case "LockedSemiSyncMaster": return qsTr("The master is locked: it waits for semi-sync acknowledgements.")
        case "MasterWithTooManySemiSyncReplicas": return qsTr("The master has more semi-sync replicas than it waits for.")
        case "DeadCoMaster": return qsTr("The co-master does not answer and none of its replicas replicates.")
        case "DeadCoMasterAndSomeReplicas": return qsTr("The co-master does not answer; some of its replicas answer and none of them replicates.")
        case "UnreachableCoMaster": return qsTr("The co-master does not answer, but some of its replicas say that they replicate.")
        case "AllCoMasterReplicasNotReplicating": return qsTr("The co-master answers, but none of its replicas replicates.")
        case "NoWriteableMasterStructureWarning": return qsTr("No server in the cluster takes writes.")
        case "TwoWriteableMasters": return qsTr("Two servers of this cluster take writes, and this is one of them.")
        }
    }
    function other(code) {
        switch (code) {
        case "DeadIntermediateMaster": return qsTr("The intermediate master does not answer and none of its replicas replicates.")
        case "DeadIntermediateMasterWithSingleReplica": return qsTr("The intermediate master does not answer and its only replica does not replicate.")
        case "DeadIntermediateMasterWithSingleReplicaFailingToConnect": return qsTr("The intermediate master does not answer and its only replica cannot connect to it.")
        case "DeadIntermediateMasterAndSomeReplicas": return qsTr("The intermediate master does not answer; some of its replicas answer and none of them replicates.")
        case "DeadIntermediateMasterAndReplicas": return qsTr("Neither the intermediate master nor any of its replicas answers.")
        case "UnreachableIntermediateMasterWithLaggingReplicas": return qsTr("The intermediate master does not answer and all replicas lag, though they say that they replicate.")
        case "UnreachableIntermediateMaster": return qsTr("The intermediate master does not answer, but some of its replicas say that they replicate.")
        case "AllIntermediateMasterReplicasFailingToConnectOrDead": return qsTr("The intermediate master answers, but none of its replicas can connect to it.")
        case "AllIntermediateMasterReplicasNotReplicating": return qsTr("The intermediate master answers, but none of its replicas replicates.")
        case "FirstTierReplicaFailingToConnectToMaster": return qsTr("The replica cannot connect to its master.")
        case "UnwritableMaster": return qsTr("The master answers, and writes fail or do not end there.")
        case "WriteableReplica": return qsTr("This replica takes writes, and so does a master above it: what is written here is only here.")
        case "SeparatedServer": return qsTr("The server stands alone beside the cluster whose master it was, and does not replicate.")
        case "LockedSemiSyncReplica": return qsTr("The replica applies nothing: its own commits wait for semi-sync acknowledgements.")
        case "BinlogServerFailingToConnectToMaster": return qsTr("The binlog server cannot connect to its master.")
        case "DeadReplicationGroupMemberWithReplicas": return qsTr("The group member does not answer and none of its replicas replicates.")
        }
    }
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
        case "NotEnoughValidSemiSyncReplicasStructureWarning": return qsTr("The master has fewer semi-sync replicas than it waits for.")
        case "IncompleteReplicaStructureWarning": return qsTr("A replica lacks transactions, and will not get them.")
        case "SharedClusterAliasStructureWarning": return qsTr("Another cluster has the alias that this master suggests.")
        }
    }
}
