// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// The state of a server in one sentence.
QtObject {
    function of(server) {
        switch (server.state) {
        case ServerState.Unknown: return qsTr("Baton has never reached this server.")
        case ServerState.Unreachable: return gone(server, qsTr("The server is unreachable."), qsTr("The server is unreachable; last seen %1."))
        case ServerState.Hanging: return gone(server, qsTr("The server accepts connections, but does not respond."),
                                              qsTr("The server accepts connections, but does not respond; last seen %1."))
        case ServerState.Refusing: return qsTr("The server is up, but refuses Baton's login.")
        case ServerState.Connecting: return qsTr("The IO thread cannot connect to %1 and is retrying.").arg(server.parentKey)
        case ServerState.NotReplicating: return server.errorNumber > 0 ? qsTr("Replication stopped with an error.")
                                                                       : qsTr("Replication is stopped.")
        case ServerState.Offline: return qsTr("offline_mode is ON: applications cannot connect.")
        case ServerState.Lagging: return qsTr("Replication lag is %1.").arg(Format.lag(server.lagSeconds))
        default: return well(server)
        }
    }
    function gone(server, never, since) {
        return server.lastSeenMs === null ? never : since.arg(Format.ago(server.lastSeenMs))
    }
    function well(server) {
        if (Words.isTopRole(server.role))
            return server.readOnly ? qsTr("The server is up and read-only.") : qsTr("The server is up and writable.")
        if (!server.readOnly && server.parentKey !== "")
            return qsTr("Replication is running, and the replica is writable.")
        if (server.delaySeconds > 0)
            return qsTr("Replication is running with an SQL delay of %1.").arg(Format.duration(server.delaySeconds))
        return server.parentKey === "" ? qsTr("The server is up.") : qsTr("Replication is running.")
    }
}
