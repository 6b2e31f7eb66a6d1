// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Everything about one server: what it is, how it fares and why, and what Baton will do.
Column {
    id: view

    property alias key: server.key
    readonly property bool bad: server.severity >= Severity.Warning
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
            BChip { text: Words.role(server.role) }
            BChip {
                objectName: "stateChip"
                iconName: server.state === ServerState.Ok ? "ok" : Words.stateIcon(server.state)
                text: Words.status(server)
                severity: Words.severityName(server.severity)
            }
            BChip { visible: server.readOnly; iconName: view.isTop ? "readOnly" : ""; text: qsTr("read-only"); severity: view.isTop ? "warning" : "" }
            BChip { visible: !server.readOnly && !view.isTop && server.state < ServerState.Refusing; text: qsTr("writable"); severity: "warning" }
        }
    }
    ServerActions { width: parent.width }
    BText {
        objectName: "stateSentence"
        width: parent.width
        text: Format.unbroken(StateSentence.of(server))
        visible: text !== ""
        wrapMode: Text.Wrap
        color: view.bad ? Words.severityInk(server.severity, Theme.color) : Theme.color.text
    }
    ErrorNote {
        objectName: "serverError"
        width: parent.width
        code: server.errorNumber > 0 ? qsTr("Error %1").arg(server.errorNumber) : ""
        showsCode: code !== ""
        text: server.errorText
    }
    Column {
        objectName: "sqlRemedies"
        width: parent.width
        spacing: Theme.gap
        visible: server.errorText !== "" && server.applier === "stopped" && server.state === ServerState.NotReplicating
        Remark { width: parent.width; text: qsTr("Fix the cause, then start replication. Skipping the transaction makes this replica inconsistent with its master.") }
        ActRow { width: parent.width; server: server; verbs: ["start-replica", "skip-query"] }
    }
    ServerMarksList { width: parent.width; server: server }
    DrainsPart { width: parent.width; concerns: one => Array.from(one.servers).includes(server.key) }
    LagPart { width: parent.width; server: server; curves: history }
    FindingPart { width: parent.width; server: server }
    WitnessPart { width: parent.width; witnesses: server.witnesses }
    RecoveriesPart { width: parent.width; recoveries: server.recoveries }
    FactsPart { width: parent.width; server: server }
    CurvesPart { width: parent.width; curves: history; measure: "answerMs"; title: qsTr("Response time") }
}
