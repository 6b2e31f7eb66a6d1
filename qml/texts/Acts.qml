// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Which changes of one server make sense now. The service has the last word: it plans each of them anew.
QtObject {
    /// False for what this kind of server never has.
    function fits(verb, server) {
        switch (verb) {
        case "gtid-errant-inject-empty":
        case "gtid-errant-reset-master": return server.flavor !== "MariaDB"
        case "force-master-failover": return server.parentKey === "" && server.group === ""
        case "force-master-takeover": return server.parentKey !== ""
        case "rejoin":
        case "rebuild": return server.lostInRecovery
        default: return true
        }
    }
    /// Empty when nothing is known to be in the way.
    function whyNot(verb, server) {
        if (!Session.mayWrite)
            return Words.readOnly()
        if (verb.startsWith("force-master") || verb.endsWith("fence"))
            return ""
        return server.state >= ServerState.Refusing ? qsTr("The server does not answer.") : ofReplica(verb, server) ?? ofServer(verb, server) ?? ""
    }
    function ofReplica(verb, server) {
        const no = server.parentKey === "" ? qsTr("It has no master.") : undefined
        const running = [server.receiver, server.applier].filter(thread => thread !== "stopped").length
        switch (verb) {
        case "start-replica": return no ?? (running === 2 && server.receiver === "running" ? qsTr("It replicates already.") : "")
        case "stop-replica":
        case "stop-replica-nice": return no ?? (running === 0 ? qsTr("It is stopped already.") : "")
        case "skip-query": return no ?? (server.applier !== "stopped" || server.errorText === "" ? qsTr("No transaction has failed.") : "")
        case "enable-gtid": return no ?? (server.gtid ? qsTr("It uses GTID already.") : "")
        case "disable-gtid": return no ?? (server.gtid ? "" : qsTr("It uses coordinates already."))
        case "restart-replica":
        case "reset-replica":
        case "delay-replication": return no ?? ""
        }
    }
    function ofServer(verb, server) {
        const already = qsTr("It is so already.")
        switch (verb) {
        case "set-read-only": return server.readOnly ? already : ""
        case "set-writeable": return server.readOnly ? "" : already
        case "enable-semi-sync-master": return server.semiSyncMaster === SemiSync.None ? "" : already
        case "disable-semi-sync-master": return server.semiSyncMaster === SemiSync.None ? already : ""
        case "enable-semi-sync-replica": return server.semiSyncReplica === SemiSync.Active ? already : ""
        case "disable-semi-sync-replica": return server.semiSyncReplica === SemiSync.None ? already : ""
        case "flush-binary-logs":
        case "purge-binary-logs": return server.binlogFormat === "" ? qsTr("It writes no binary log.") : ""
        case "gtid-errant-inject-empty":
        case "gtid-errant-reset-master": return server.errantCount > 0 ? "" : qsTr("It has no errant transactions.")
        }
    }
}
