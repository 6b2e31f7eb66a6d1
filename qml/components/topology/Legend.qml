// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import QtQuick.Shapes
import Baton.Ui

/// What the pictures and lines of the drawing mean.
BButton {
    id: button

    readonly property var marks: [
        ["master", qsTr("master")], ["acknowledges", qsTr("acknowledges commits")], ["edit", qsTr("writable")],
        ["nextMaster", qsTr("takes over next")], ["power", qsTr("draining or drained")], ["moves", qsTr("moved by the plan")],
        ["lagging", qsTr("lagging")], ["connecting", qsTr("connecting to its master")],
        ["notReplicating", qsTr("replication stopped, with the error number")], ["unreachable", qsTr("unreachable (hatched)")],
        ["hanging", qsTr("unresponsive: connects, but queries hang")], ["refusing", qsTr("up, but refuses Baton's login")],
        ["unknown", qsTr("never seen")], ["downtimed", qsTr("in downtime")], ["maintenance", qsTr("in maintenance")],
        ["lost", qsTr("lost in a failover")], ["errant", qsTr("errant transactions")], ["readOnly", qsTr("read-only master")]
    ]
    readonly property var lines: [
        [[], 1.5, "edge", qsTr("replicating")], [[], 3, "good", qsTr("replicating, semi-sync")], [[5, 3.5], 1.5, "critical", qsTr("stopped")],
        [[1, 2.5], 1.5, "warning", qsTr("connecting, or the master is unreachable")]
    ]

    objectName: "legendButton"
    text: qsTr("Legend")
    on: panel.opened
    onClicked: panel.opened ? panel.close() : panel.open()

    Popup {
        id: panel
        closePolicy: Popup.CloseOnEscape | Popup.CloseOnPressOutsideParent
        objectName: "legendPanel"
        x: button.width - width
        y: -implicitHeight - Theme.unit
        width: 300
        padding: Theme.pad
        background: Rectangle {
            radius: Theme.radius
            color: Theme.color.raised
            border.color: Theme.color.outline
        }
        contentItem: Column {
            spacing: Theme.unit
            Repeater {
                model: button.marks
                delegate: LegendLine {
                    required property var modelData
                    width: parent.width
                    iconName: modelData[0]
                    text: modelData[1]
                }
            }
            Repeater {
                model: button.lines
                delegate: LegendLine {
                    required property var modelData
                    width: parent.width
                    dashes: modelData[0]
                    weight: modelData[1]
                    ink: Theme.color[modelData[2]]
                    text: modelData[3]
                }
            }
        }
    }
}
