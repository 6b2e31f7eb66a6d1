// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Everything about one server: its problems first, then what can be done with it, then its facts.
Column {
    id: view

    property alias key: server.key
    readonly property bool isTop: Words.isTopRole(server.role)

    objectName: "serverInspector"
    spacing: Theme.wide

    ServerDetails { id: server; watched: view.visible && Session.state === SessionState.Live }
    CurvesModel { id: history; subject: server.key; active: server.watched }

    Column {
        width: parent.width
        spacing: Theme.unit
        Row {
            spacing: Theme.gap
            width: parent.width
            Icon {
                anchors.verticalCenter: parent.verticalCenter
                name: view.isTop ? "master" : "server"
                size: 18
                color: view.isTop ? Theme.color.crown : Theme.color.muted
            }
            BText {
                objectName: "inspectorTitle"
                width: parent.width - 18 - Theme.gap
                text: server.title
                cuts: true
                font.pixelSize: Theme.title
                font.weight: Font.DemiBold
            }
        }
        BText { width: parent.width; text: server.key; cuts: true; code: true; font.pixelSize: Theme.small; color: Theme.color.muted; elide: Text.ElideMiddle }
        Flow {
            width: parent.width
            topPadding: Theme.unit
            spacing: Theme.unit
            BChip { visible: server.role !== ServerRole.Orphan; text: Words.role(server.role) }
            BChip {
                objectName: "stateChip"
                visible: server.state !== ServerState.Ok
                iconName: Words.stateIcon(server.state)
                text: Words.status(server)
                severity: Words.severityName(server.severity)
            }
            BChip { visible: server.state < ServerState.Refusing; text: server.readOnly ? qsTr("read-only") : qsTr("writable") }
        }
    }
    ServerProblems { width: parent.width; server: server }
    DrainsPart { width: parent.width; concerns: one => Array.from(one.servers).includes(server.key) }
    ServerActions { width: parent.width }
    ErrorNote {
        objectName: "serverError"
        width: parent.width
        code: server.errorNumber > 0 ? qsTr("Error %1").arg(server.errorNumber) : ""
        showsCode: code !== ""
        quiet: true
        text: server.errorText
    }
    ServerMarksList { width: parent.width; server: server }
    LagPart { width: parent.width; server: server; curves: history }
    FindingPart { width: parent.width; server: server }
    WitnessPart { width: parent.width; witnesses: Session.assessed && server.lostMs === null ? [] : server.witnesses }
    RecoveriesPart { width: parent.width; cluster: server.cluster }
    FactsPart { width: parent.width; server: server }
    CurvesPart { width: parent.width; curves: history; measure: "answerMs"; title: qsTr("Response time") }
}
