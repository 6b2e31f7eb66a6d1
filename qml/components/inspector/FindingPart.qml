// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// How Baton knows that a master has failed. Without an assessment, also what is wrong and what holds the recovery.
InspectorPart {
    id: part

    required property ServerDetails server
    readonly property bool held: !Session.assessed && ![Gate.None, Gate.Open, Gate.RecoveryInProgress].includes(server.gate) && Words.gate(server.gate) + server.gateWhy !== ""

    title: held ? qsTr("Why no failover?") : Session.assessed ? qsTr("Evidence") : qsTr("Analysis")
    visible: Session.assessed ? server.lostMs !== null : server.findingSentence !== "" || server.gate !== Gate.None
    BText {
        objectName: "findingSentence"
        width: parent.width
        text: Session.assessed ? "" : Format.unbroken(Findings.named(part.server.findingKey, part.server.findingCode, part.server.findingSentence))
        wrapMode: Text.Wrap
        visible: text !== ""
    }
    BText {
        width: parent.width
        text: Session.assessed ? "" : part.server.findingCode
        code: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
        visible: text !== ""
        wrapMode: Text.Wrap
    }
    GateNote {
        objectName: "gateNote"
        width: parent.width
        gate: Session.assessed ? Gate.None : part.server.gate
        why: Phrases.sentence(part.server.gateWhyPhrase, part.server.gateWhy)
        remedy: Phrases.sentence(part.server.gateRemedyPhrase, part.server.gateRemedy)
    }
    // When the recovery waits for evidence, the gate's reason is this same text.
    BText {
        objectName: "evidenceWhy"
        width: parent.width
        text: !Session.assessed && part.server.why === part.server.gateWhy ? "" : Format.unbroken(Format.titled(Phrases.sentence(part.server.whyPhrase, part.server.why)))
        visible: text !== ""
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    BText {
        width: parent.width
        text: Session.assessed || part.server.remedy === part.server.gateRemedy ? "" : Phrases.sentence(part.server.remedyPhrase, part.server.remedy)
        visible: text !== ""
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    Repeater {
        model: FindingsModel { cluster: part.server.cluster; server: part.server.key }
        delegate: MarkRow {
            required property string code
            required property string sentence
            required property var sentencePhrase
            objectName: "otherFinding:" + code
            width: parent.width
            iconName: "note"
            text: code !== "" && code !== part.server.findingCode ? Findings.sentence(code, sentence, sentencePhrase) : ""
            note: code
        }
    }
    FactRow { width: parent.width; name: qsTr("Contact lost"); value: Format.ago(part.server.lostMs) }
    FactRow { width: parent.width; name: qsTr("Failure confirmed"); value: Format.ago(part.server.standingMs) }
}
