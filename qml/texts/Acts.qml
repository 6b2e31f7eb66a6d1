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
        return server.state >= ServerState.Refusing ? qsTr("The server is unreachable.") : ofReplica(verb, server) ?? ofServer(verb, server) ?? ""
    }
    function ofReplica(verb, server) {
        const no = server.parentKey === "" ? qsTr("This server is not a replica.") : undefined
        const running = [server.receiver, server.applier].filter(thread => thread !== "stopped").length
        switch (verb) {
        case "start-replica": return no ?? (running === 2 && server.receiver === "running" ? qsTr("Replication is already running.") : "")
        case "stop-replica":
        case "stop-replica-nice": return no ?? (running === 0 ? qsTr("Replication is already stopped.") : "")
        case "skip-query": return no ?? (server.applier !== "stopped" || server.errorText === "" ? qsTr("No transaction has failed.") : "")
        case "enable-gtid": return no ?? (server.gtid ? qsTr("GTID is already in use.") : "")
        case "disable-gtid": return no ?? (server.gtid ? "" : qsTr("Binlog positions are already in use."))
        case "restart-replica":
        case "reset-replica":
        case "delay-replication": return no ?? ""
        }
    }
    function ofServer(verb, server) {
        const already = qsTr("Already set.")
        switch (verb) {
        case "set-read-only": return server.readOnly ? already : ""
        case "set-writeable": return server.readOnly ? "" : already
        case "enable-semi-sync-master": return server.semiSyncMaster === SemiSync.None ? "" : already
        case "disable-semi-sync-master": return server.semiSyncMaster === SemiSync.None ? already : ""
        case "enable-semi-sync-replica": return server.semiSyncReplica === SemiSync.Active ? already : ""
        case "disable-semi-sync-replica": return server.semiSyncReplica === SemiSync.None ? already : ""
        case "flush-binary-logs":
        case "purge-binary-logs": return server.binlogFormat === "" ? qsTr("Binary logging is off.") : ""
        case "gtid-errant-inject-empty":
        case "gtid-errant-reset-master": return server.errantCount > 0 ? "" : qsTr("No errant transactions.")
        }
    }
}
