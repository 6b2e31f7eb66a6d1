// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// A cluster's most urgent problem with its cause and one button, or that it has none. It grows only for very long texts.
Rectangle {
    id: headline

    required property var facts ///< a row of ClustersModel, or null
    readonly property bool isLive: Session.state === SessionState.Live
    readonly property var problem: isLive ? facts?.problem ?? null : null
    readonly property bool isHealthy: isLive && Boolean(facts?.assessed) && !problem && !facts?.switching
    readonly property int severity: problem ? facts?.severity ?? Severity.Ok : Severity.Ok
    readonly property string server: problem?.servers[0] ?? (isLive && !facts?.assessed ? facts?.findingKey ?? "" : "")
    readonly property string text: Format.titled(title())
    readonly property string note: Format.titled(details())

    function title(): string {
        if (!isLive)
            return qsTr("The present state is unknown.")
        if (problem || isHealthy)
            return Phrases.said(problem) || qsTr("The cluster is healthy.")
        if (!facts)
            return ""
        return facts.switching ? qsTr("A switchover is running. Writes pause until the new master is ready; do not make a server writable.")
            : Findings.named(facts.findingKey, facts.code, facts.sentence) || qsTr("The service has not assessed this cluster.")
    }
    function details(): string {
        if (!isLive)
            return ""
        if (problem)
            return Phrases.said(Statements.sequel(facts))
        if (!isHealthy && Words.gate(facts?.gate) !== "")
            return [Words.gate(facts.gate), Phrases.sentence(facts.gateWhyPhrase, facts.gateWhy)].filter(part => part !== "").join(" · ")
        return Statements.joined(Statements.lines(facts).filter(line => !facts.figures || line.kind === "outcome").map(line => line.text))
    }

    objectName: "headline"
    implicitHeight: Math.max(15 * Theme.unit, line.implicitHeight + 2 * Theme.gap)
    color: Words.severityGround(severity, Theme.color)
    Accessible.role: Accessible.Heading
    Accessible.name: Statements.joined([text, note])

    RowLayout {
        id: line
        anchors { left: parent.left; right: parent.right; verticalCenter: parent.verticalCenter; leftMargin: Theme.wide; rightMargin: Theme.wide }
        spacing: Theme.pad
        Icon {
            size: 20
            name: headline.isHealthy ? "ok" : Words.severityIcon(headline.severity) || (headline.isLive ? "note" : "unknown")
            color: headline.isHealthy ? Theme.color.good : Words.severityInk(headline.severity, Theme.color)
        }
        Column {
            id: words
            Layout.fillWidth: true
            // Only the text of a server's error is ever cut off, and that server's panel has it in full.
            BText {
                width: words.width
                text: Format.unbroken(headline.text)
                cuts: true
                maximumLineCount: 3
                elide: Text.ElideRight
                wrapMode: Text.Wrap
                font.pixelSize: text.length > 120 ? Theme.body : Theme.title
                font.weight: Font.DemiBold
                color: headline.problem ? Words.severityInk(headline.severity, Theme.color) : Theme.color.text
            }
            Remark { width: words.width; text: Format.unbroken(headline.note); color: headline.problem ? Theme.color.text : Theme.color.muted }
        }
        AdviceButton { id: advice; primary: true; cluster: headline.facts?.name ?? ""; problem: headline.problem ? headline.facts?.cause : null; command: problem?.commands[0] }
        // A step that can lose rows is offered only in the panel, beside its price and the safe way.
        BButton {
            objectName: "showServer"
            visible: !advice.isOffered && Navigation.selectedKey !== headline.server && Session.clusterOf(headline.server) !== ""
            text: qsTr("Show %1").arg(Session.titleOf(headline.server))
            onClicked: Navigation.openServer(headline.server)
        }
    }
}
