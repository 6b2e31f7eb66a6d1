// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The service itself: its nodes, and the settings of the one that the console is connected to.
FocusScope {
    id: page

    objectName: "nodesPage"
    Accessible.role: Accessible.Pane
    Accessible.name: Words.page("nodes")

    NodesModel { id: nodes; active: true }
    SettingsModel { id: settings; subject: words.text.trim(); active: true }

    ColumnLayout {
        anchors { fill: parent; leftMargin: Theme.wide; rightMargin: Theme.wide; topMargin: Theme.pad }
        spacing: Theme.gap
        PageTitle { text: Words.page("nodes") }
        ReadingNote { Layout.fillWidth: true; list: nodes }
        Flow {
            Layout.fillWidth: true
            spacing: Theme.pad
            Repeater {
                model: Session.failedNodes.filter(node => !node.reachable)
                delegate: Rectangle {
                    id: absent
                    required property var modelData
                    objectName: "node:" + modelData.name
                    width: 290
                    height: absence.implicitHeight + 2 * Theme.pad
                    radius: Theme.radius
                    color: Theme.color.criticalGround
                    border.color: Theme.color.critical
                    MarkRow {
                        id: absence
                        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad }
                        iconName: "unreachable"
                        ink: Theme.color.critical
                        text: absent.modelData.name
                        note: qsTr("Unreachable. Start it, or remove it with raft-remove-peer.")
                    }
                }
            }
            Repeater {
                model: nodes
                delegate: Rectangle {
                    id: card
                    required property var row
                    objectName: "node:" + row.id
                    width: 290
                    height: facts.implicitHeight + 2 * Theme.pad
                    radius: Theme.radius
                    color: Theme.color.surface
                    border.color: row.leads ? Theme.color.crown : Theme.color.line
                    Column {
                        id: facts
                        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad }
                        spacing: Theme.unit
                        BText { width: parent.width; text: card.row.name; cuts: true; elide: Text.ElideMiddle; font.weight: Font.DemiBold }
                        MarkRow {
                            width: parent.width
                            iconName: "problem"
                            ink: Theme.color.critical
                            text: card.row.isConnected && !Session.nodeHealthy || Session.failedNodes.some(node => node.token === card.row.id) ? qsTr("unhealthy") : ""
                        }
                        FactRow { width: parent.width; name: qsTr("Role"); value: page.roleOf(card.row) }
                        FactRow { width: parent.width; name: qsTr("Version"); value: card.row.version }
                        FactRow { width: parent.width; name: qsTr("Started"); value: Format.ago(card.row.upSinceMs) }
                        FactRow { width: parent.width; name: qsTr("Backend"); value: card.row.backend }
                        FactRow {
                            readonly property string text: page.clockText(nodes.clocks[card.row.id])
                            objectName: "clock:" + card.row.id
                            width: parent.width
                            name: qsTr("Clock")
                            value: text
                        }
                    }
                }
            }
        }
        RowLayout {
            Layout.topMargin: Theme.gap
            spacing: Theme.pad
            BText {
                Layout.fillWidth: true
                text: settings.subject === "" ? qsTr("Configured settings") : qsTr("Settings")
                font.pixelSize: Theme.title
                font.weight: Font.DemiBold
            }
            BField {
                id: words
                objectName: "settingSearch"
                Layout.preferredWidth: 340
                focus: true
                iconName: "search"
                clears: true
                placeholderText: qsTr("Search all settings")
                Keys.onEscapePressed: clear()
                Keys.onDownPressed: list.forceActiveFocus()
            }
        }
        ReadingNote { Layout.fillWidth: true; list: settings; empty: qsTr("No matches.") }
        RowList {
            id: list
            objectName: "settingList"
            Layout.fillWidth: true
            Layout.fillHeight: true
            model: settings
            delegate: RowGround {
                id: line
                required property var row
                objectName: "setting:" + row.key
                Accessible.name: row.key + ": " + row.value
                Column {
                    width: parent.width
                    spacing: 2
                    BText { width: parent.width; text: line.row.key + ": " + line.row.value; code: true; wrapMode: Text.WrapAtWordBoundaryOrAnywhere }
                    Remark {
                        width: parent.width
                        text: [Phrases.said(line.row.help), line.row.isDefault ? qsTr("default") : "", line.row.needsRestart ? qsTr("a change needs a restart") : ""]
                            .filter(part => part !== "").join(" · ")
                        font.pixelSize: Theme.small
                    }
                    Remark {
                        width: parent.width
                        text: line.row.whyUnused === "" ? "" : qsTr("No effect: %1").arg(Phrases.said(line.row.whyUnused))
                        font.pixelSize: Theme.small
                        color: Theme.color.warning
                    }
                }
            }
        }
    }

    function roleOf(node) {
        return !node.leads ? qsTr("follower") : node.leadsSinceMs === null ? qsTr("leader") : qsTr("leader since %1").arg(Format.moment(node.leadsSinceMs))
    }
    function clockText(aheadMs) {
        if (aheadMs === undefined)
            return qsTr("unknown: add its address when you connect")
        const by = Format.duration(Math.abs(aheadMs) / 1000)
        return Math.abs(aheadMs) < 2000 ? qsTr("in sync with this machine") : aheadMs > 0 ? qsTr("%1 ahead of this machine").arg(by) : qsTr("%1 behind this machine").arg(by)
    }
}
