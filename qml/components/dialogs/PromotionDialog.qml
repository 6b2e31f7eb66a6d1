// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Sets the promotion rule of the selected servers.
ServerDialog {
    id: dialog

    name: "promotion"
    title: marks.keys.length === 1 ? qsTr("Promotion rule of %1").arg(marks.keys[0]) : qsTr("Promotion rule of %n server(s)", "", marks.keys.length)
    asker: MarkRequests { id: marks }

    BText {
        width: parent.width
        text: qsTr("The rule ranks the candidates in a failover. It causes no data loss: a preferred replica first fetches its missing transactions.")
        wrapMode: Text.Wrap
        color: Theme.color.muted
    }
    Column {
        width: parent.width
        spacing: Theme.gap
        Repeater {
            model: [{ rule: "prefer", text: qsTr("Prefer"), note: qsTr("ranks above equal candidates") },
                    { rule: "neutral", text: qsTr("Neutral"), note: qsTr("the default") },
                    { rule: "prefer_not", text: qsTr("Prefer not"), note: qsTr("ranks below equal candidates") },
                    { rule: "must_not", text: qsTr("Must not"), note: qsTr("is never promoted") }]
            delegate: BButton {
                required property var modelData
                objectName: "rule:" + modelData.rule
                width: parent.width
                text: modelData.text + " – " + modelData.note
                on: marks.promotionRule === modelData.rule
                enabled: !marks.asking
                onClicked: marks.setPromotionRule(modelData.rule)
            }
        }
    }
    BText {
        width: parent.width
        text: qsTr("A rule expires after CandidateInstanceExpireMinutes (default 60). To keep it, run register-candidate from cron.")
        wrapMode: Text.Wrap
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
}
