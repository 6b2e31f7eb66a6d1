// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The failures that Baton could recover from and does not, each with the reason.
Column {
    id: part

    required property FindingsModel findings

    spacing: Theme.gap
    visible: findings.count > 0
    SectionTitle { width: parent.width; text: qsTr("Not recovered") }
    Repeater {
        model: part.findings
        delegate: Column {
            id: row
            required property string key
            required property string title
            required property string code
            required property string sentence
            required property var sentencePhrase
            required property int gate
            required property string gateWhy
            required property string gateRemedy
            required property var gateWhyPhrase
            required property var gateRemedyPhrase
            property bool open: false

            width: part.width
            spacing: Theme.unit
            LinkText {
                objectName: "unrecovered:" + row.key
                width: parent.width
                text: row.title
                onClicked: Navigation.openServer(row.key)
            }
            BText {
                width: parent.width
                text: Findings.sentence(row.code, row.sentence, row.sentencePhrase)
                wrapMode: Text.Wrap
            }
            LinkText {
                objectName: "whyNot:" + row.key
                text: qsTr("Why no failover?")
                visible: !row.open
                onClicked: row.open = true
            }
            GateNote {
                objectName: "whyNotNote:" + row.key
                width: parent.width
                visible: row.open
                gate: row.gate
                why: Phrases.sentence(row.gateWhyPhrase, row.gateWhy)
                remedy: Phrases.sentence(row.gateRemedyPhrase, row.gateRemedy)
            }
        }
    }
}
