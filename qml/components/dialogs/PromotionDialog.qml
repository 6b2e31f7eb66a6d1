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
    title: marks.keys.length === 1 ? qsTr("Promotion of %1").arg(marks.keys[0]) : qsTr("Promotion of %n server(s)", "", marks.keys.length)
    asker: MarkRequests { id: marks }

    BText {
        width: parent.width
        text: qsTr("When a master dies, which of its replicas takes over? A rule costs no transaction: a preferred replica first fetches what it lacks.")
        wrapMode: Text.Wrap
        color: Theme.color.muted
    }
    Column {
        width: parent.width
        spacing: Theme.gap
        Repeater {
            model: [{ rule: "prefer", text: qsTr("Prefer"), note: qsTr("before others that are as good") },
                    { rule: "neutral", text: qsTr("No rule"), note: qsTr("as good as any") },
                    { rule: "prefer_not", text: qsTr("Rather not"), note: qsTr("after others that are as good") },
                    { rule: "must_not", text: qsTr("Never"), note: qsTr("it is no candidate") }]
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
        text: qsTr("The service forgets a rule after a while (CandidateInstanceExpireMinutes, 60 as shipped). Whoever needs it for longer registers it again by a job.")
        wrapMode: Text.Wrap
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
}
