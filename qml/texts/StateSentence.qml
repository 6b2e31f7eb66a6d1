// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// The state of a server in one sentence.
QtObject {
    function of(server) {
        switch (server.state) {
        case ServerState.Unknown: return qsTr("Baton knows its name, but it has never answered.")
        case ServerState.Unreachable: return gone(server, qsTr("It does not answer."), qsTr("It does not answer; it last did %1."))
        case ServerState.Hanging: return gone(server, qsTr("It accepts connections and does not answer."),
                                              qsTr("It accepts connections and does not answer; it last did %1."))
        case ServerState.Refusing: return qsTr("It is alive, but does not let Baton in.")
        case ServerState.Connecting: return qsTr("It cannot reach its master %1 and goes on trying.").arg(server.parentKey)
        case ServerState.NotReplicating: return server.errorNumber > 0 ? qsTr("Replication stopped with an error.")
                                                                       : qsTr("Replication is stopped.")
        case ServerState.Offline: return qsTr("offline_mode is ON: applications cannot connect.")
        case ServerState.Lagging: return qsTr("It is %1 behind its master.").arg(Format.lag(server.lagSeconds))
        default: return well(server)
        }
    }
    function gone(server, never, since) {
        return server.lastSeenMs === null ? never : since.arg(Format.ago(server.lastSeenMs))
    }
    function well(server) {
        if (Words.isTopRole(server.role))
            return server.readOnly ? qsTr("It answers, but takes no writes.") : qsTr("It answers and takes writes.")
        if (!server.readOnly && server.parentKey !== "")
            return qsTr("It replicates, and takes writes too.")
        if (server.delaySeconds > 0)
            return qsTr("It replicates, on purpose %1 late.").arg(Format.duration(server.delaySeconds))
        return server.parentKey === "" ? qsTr("It answers.") : qsTr("It replicates.")
    }
}
