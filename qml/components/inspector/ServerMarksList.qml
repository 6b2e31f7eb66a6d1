// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The marks of a server in words.
InspectorPart {
    id: part

    required property ServerDetails server

    title: qsTr("Notices")
    visible: server.downtimed || server.maintenance || server.lostInRecovery || server.errantCount > 0
    MarkRow {
        width: parent.width
        iconName: "downtimed"
        text: !part.server.downtimed || part.server.lostInRecovery ? "" : part.server.downtimeEndMs === null ? qsTr("In downtime")
            : qsTr("In downtime, %1 left").arg(Format.left(part.server.downtimeEndMs))
        note: [part.server.downtimeOwner, part.server.downtimeReason].filter(word => word !== "").join(": ")
    }
    MarkRow { width: parent.width; iconName: "maintenance"; text: part.server.maintenance ? qsTr("In maintenance") : "" }
    MarkRow {
        width: parent.width
        iconName: "lost"
        text: part.server.lostInRecovery ? qsTr("Lost in a failover") : ""
        note: qsTr("A failover left it out of the cluster. Check its data before you rejoin it.")
        ActRow { width: parent.width; topPadding: Theme.unit; server: part.server; verbs: ["rejoin", "rebuild"] }
    }
    MarkRow {
        width: parent.width
        iconName: "errant"
        ink: Theme.color.warning
        text: part.server.errantCount > 0 ? qsTr("%n errant transaction(s)", "", part.server.errantCount) : ""
        note: Format.gtids(part.server.gtidErrant)
        ActRow { width: parent.width; topPadding: Theme.unit; server: part.server; verbs: ["gtid-errant-inject-empty", "gtid-errant-reset-master"] }
    }
}
