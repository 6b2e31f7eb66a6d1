// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// Who did what, when and from where, newest first.
FocusScope {
    id: page

    objectName: "auditPage"
    Accessible.role: Accessible.Pane
    Accessible.name: Words.page("audit")

    AuditModel { id: acts; subject: Navigation.auditWords.trim(); active: true }
    Downloads { id: downloads }

    ColumnLayout {
        anchors { fill: parent; leftMargin: Theme.wide; rightMargin: Theme.wide; topMargin: Theme.pad }
        spacing: Theme.gap
        RowLayout {
            spacing: Theme.pad
            PageTitle { Layout.fillWidth: true; text: Words.page("audit") }
            BField {
                objectName: "auditSearch"
                Layout.preferredWidth: 340
                focus: true
                iconName: "search"
                clears: true
                placeholderText: qsTr("Server, user or command")
                text: Navigation.auditWords
                onTextChanged: Navigation.auditWords = text
                Keys.onEscapePressed: clear()
                Keys.onDownPressed: list.forceActiveFocus()
            }
            BButton {
                objectName: "saveAudit"
                text: "CSV"
                tip: qsTr("Export the list as CSV")
                enabled: acts.count > 0
                onClicked: downloads.saveCsv("baton-audit-" + Format.stamp(Session.nowMs) + ".csv", page.table())
            }
        }
        SavedNote { Layout.fillWidth: true; files: downloads }
        ReadingNote { Layout.fillWidth: true; list: acts; empty: acts.subject === "" ? qsTr("No audit entries yet.") : qsTr("No matches.") }
        Remark {
            Layout.fillWidth: true
            text: [acts.isWhole ? "" : qsTr("Older entries are not shown."),
                   acts.hasMarks ? "" : qsTr("Downtimes, tags and promotion rules are listed only if AuditToBackendDB is set.")].join(" ").trim()
        }
        RowList {
            id: list
            objectName: "auditList"
            Layout.fillWidth: true
            Layout.fillHeight: true
            model: acts
            Keys.onReturnPressed: Navigation.openServer(currentItem?.row.server ?? "")
            delegate: RowGround {
                id: line
                required property var row
                objectName: "act:" + row.what
                Accessible.name: [Format.dateTime(row.atMs), row.by, row.what, row.text].join(", ")
                RowLayout {
                    width: parent.width
                    spacing: Theme.wide
                    BText { Layout.alignment: Qt.AlignTop; text: Format.dateTime(line.row.atMs); digits: true; color: Theme.color.muted }
                    Column {
                        Layout.alignment: Qt.AlignTop
                        Layout.preferredWidth: 150
                        BText { width: 150; text: page.actorOf(line.row); cuts: true }
                        BText { width: 150; text: line.row.from; visible: text !== ""; cuts: true; font.pixelSize: Theme.small; color: Theme.color.muted }
                    }
                    Column {
                        Layout.fillWidth: true
                        BText { width: parent.width; text: Format.unbroken(Phrases.said(line.row.text)); wrapMode: Text.WrapAtWordBoundaryOrAnywhere }
                        BText {
                            width: parent.width
                            text: [line.row.what, line.row.title, page.outcomeOf(line.row)].filter(part => part !== "").join(" · ")
                            cuts: true
                            font.pixelSize: Theme.small
                            color: line.row.outcome === "failed" ? Theme.color.critical : Theme.color.muted
                        }
                    }
                }
            }
        }
    }

    function actorOf(act) {
        return act.by === "" && act.outcome !== "" ? "Baton" : Words.actor(act.by)
    }
    function outcomeOf(act) {
        switch (act.outcome) {
        case "open": return qsTr("running")
        case "done": return qsTr("done")
        case "failed": return qsTr("failed")
        case "partly done": return qsTr("partly done")
        case "undone": return qsTr("rolled back")
        case "shadow": return qsTr("dry run")
        default: return act.outcome
        }
    }
    function table() {
        return [[qsTr("Time"), qsTr("User"), qsTr("From"), qsTr("Command"), qsTr("Server"), qsTr("Cluster"), qsTr("Result"), qsTr("Details")]]
            .concat(acts.rows().map(act => [act.at, act.by, act.from, act.what, act.server, act.cluster, act.outcome, act.text]))
    }
}
