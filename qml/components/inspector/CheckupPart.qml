// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The results of `baton doctor` for one cluster, worst first, each with a remedy to copy.
InspectorPart {
    id: part

    required property var checks ///< `{rule, severity, servers, consequence, remedy}`

    function severityText(word) { return word === "critical" ? qsTr("Critical") : word === "warning" ? qsTr("Warning") : qsTr("Info") }
    /// A rule can apply to thousands of servers.
    function serverList(keys) {
        const shown = 8
        const titles = keys.slice(0, shown).map(key => Session.titleOf(key)).join(", ")
        return keys.length > shown ? qsTr("%1 and %n more", "", keys.length - shown).arg(titles) : titles
    }

    objectName: "checkup"
    title: qsTr("Check-up")
    visible: checks.length > 0

    Repeater {
        // By index, so that an update of the cluster does not recreate the rows and drop the keyboard focus.
        model: part.checks.length
        delegate: MarkRow {
            id: row

            required property int index
            readonly property var check: part.checks[index] ?? { rule: "", servers: [], consequence: "", remedy: "" }
            readonly property int severity: check.severity === "critical" ? Severity.Critical : check.severity === "warning" ? Severity.Warning : Severity.Notice

            objectName: "check:" + check.rule
            width: part.width
            iconName: Words.severityIcon(severity)
            ink: Words.severityInk(severity, Theme.color)
            text: part.severityText(check.severity) + " · " + check.rule
            note: part.serverList(check.servers)

            BText { width: parent.width; text: Phrases.of(row.check.consequencePhrase, row.check.consequence); wrapMode: Text.Wrap }
            Row {
                width: parent.width
                BText {
                    id: remedy
                    width: parent.width - copy.width
                    topPadding: Theme.unit
                    bottomPadding: Theme.unit
                    text: Phrases.of(row.check.remedyPhrase, row.check.remedy)
                    font.pixelSize: Theme.small
                    wrapMode: Text.Wrap
                }
                CopyButton { id: copy; objectName: "copyRemedy:" + row.check.rule; copies: remedy.text; tip: qsTr("Copy the remedy") }
            }
        }
    }
}
