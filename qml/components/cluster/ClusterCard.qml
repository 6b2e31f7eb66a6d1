// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// A cluster with problems: what is wrong, and what holds its recovery back.
Rectangle {
    id: card

    required property Item cluster ///< the ClusterItem that this card belongs to
    property bool hovered: false
    readonly property Item row: cluster
    readonly property string gateText: row.problem ? Format.titled(Phrases.said(row.cause?.text === row.problem.text ? null : row.cause))
        : row.recovering ? ""
        : [Words.gate(row.gate), Phrases.sentence(row.gateWhyPhrase, row.gateWhy)].filter(part => part !== "").join("  ·  ")

    implicitHeight: content.implicitHeight + 2 * Theme.pad
    radius: Theme.radius
    color: row.selected ? Theme.color.selected : hovered ? Theme.color.hover : Theme.color.surface
    border.color: Theme.color.line

    Rectangle {
        width: 3
        radius: 1.5
        anchors { left: parent.left; top: parent.top; bottom: parent.bottom; margins: Theme.gap; leftMargin: 3 }
        color: card.row.ink
    }
    ColumnLayout {
        id: content
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad; leftMargin: Theme.wide }
        spacing: Theme.gap

        RowLayout {
            spacing: Theme.pad
            Icon {
                name: Words.severityIcon(card.row.severity) || (card.row.recovering ? "recovery" : "note")
                size: 18
                color: card.row.ink
                Layout.alignment: Qt.AlignTop
                Layout.topMargin: 2
            }
            ColumnLayout {
                spacing: 0
                Layout.fillWidth: true
                Layout.preferredWidth: 220
                BText {
                    Layout.fillWidth: true
                    text: card.row.alias
                    cuts: true
                    font.pixelSize: Theme.title
                    font.weight: Font.DemiBold
                }
                BText {
                    Layout.fillWidth: true
                    text: card.row.domain !== "" ? card.row.domain : card.row.name
                    cuts: true
                    font.pixelSize: Theme.small
                    color: Theme.color.muted
                }
            }
            RowFact {
                Layout.minimumWidth: least
                Layout.preferredWidth: 150
                name: qsTr("Master")
                value: card.row.masterTitle !== "" ? card.row.masterTitle : "–"
            }
            RowFact {
                Layout.minimumWidth: least
                Layout.preferredWidth: 70
                name: qsTr("Servers")
                value: card.row.serverCount
            }
            RowFact {
                Layout.minimumWidth: least
                Layout.preferredWidth: 84
                name: qsTr("Max lag")
                value: Format.lag(card.row.worstLagSeconds)
                digits: true
            }
        }
        RowLayout {
            visible: card.row.told !== "" || card.row.recovering
            spacing: Theme.gap
            Layout.leftMargin: 18 + Theme.pad
            BChip {
                visible: card.row.recovering
                iconName: "recovery"
                text: qsTr("recovering")
                severity: "warning"
                Layout.alignment: Qt.AlignTop
            }
            BText {
                Layout.fillWidth: true
                text: Format.unbroken(card.row.told)
                wrapMode: Text.Wrap
            }
        }
        Flow {
            visible: card.row.unreachableCount + card.row.notReplicatingCount + card.row.laggingCount + card.row.downtimedCount > 0
            spacing: Theme.unit
            Layout.fillWidth: true
            Layout.leftMargin: 18 + Theme.pad
            BChip {
                visible: card.row.unreachableCount > 0
                iconName: "unreachable"
                text: qsTr("%n unreachable", "", card.row.unreachableCount)
                severity: Words.severityName(card.row.severity)
            }
            BChip {
                visible: card.row.notReplicatingCount > 0
                iconName: "notReplicating"
                text: qsTr("%n not replicating", "", card.row.notReplicatingCount)
                severity: Words.severityName(card.row.severity)
            }
            BChip {
                visible: card.row.laggingCount > 0
                iconName: "lagging"
                text: qsTr("%n lagging", "", card.row.laggingCount)
                severity: Words.severityName(Math.min(card.row.severity, Severity.Warning))
            }
            BChip {
                visible: card.row.downtimedCount > 0
                iconName: "downtimed"
                text: qsTr("%n in downtime", "", card.row.downtimedCount)
            }
        }
        RowLayout {
            visible: card.gateText !== ""
            spacing: Theme.gap
            Layout.leftMargin: 18 + Theme.pad
            Icon { name: "gate"; size: 14; color: Theme.color.muted; Layout.alignment: Qt.AlignTop; Layout.topMargin: 2 }
            BText {
                Layout.fillWidth: true
                text: card.gateText
                color: Theme.color.muted
                wrapMode: Text.Wrap
            }
        }
    }
}
