// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The present downtimes of the selected servers: owner, reason and end of each.
Column {
    id: part

    required property var downtimes
    readonly property int most: 6

    visible: downtimes.length > 0
    spacing: Theme.gap
    SectionTitle { width: parent.width; text: qsTr("In downtime now") }
    Repeater {
        model: part.downtimes.slice(0, part.most)
        delegate: MarkRow {
            required property var modelData
            objectName: "present:" + modelData.key
            width: part.width
            iconName: modelData.lostInRecovery ? "lost" : "downtimed"
            text: modelData.endMs === null ? qsTr("%1, no end time").arg(modelData.title)
                                           : qsTr("%1, until %2").arg(modelData.title).arg(Format.moment(modelData.endMs))
            note: modelData.lostInRecovery
                  ? qsTr("This server was replaced in a failover. If you end or change its downtime, Baton no longer makes it read-only when it returns, which risks split brain.")
                  : modelData.owner + ": " + modelData.reason
        }
    }
    BText {
        width: parent.width
        text: qsTr("and %n more", "", part.downtimes.length - part.most)
        visible: part.downtimes.length > part.most
        color: Theme.color.muted
    }
}
