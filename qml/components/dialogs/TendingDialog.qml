// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The changes of one server that keep it where it is. A choice opens the plan for it.
ServerDialog {
    id: dialog

    name: "tending"
    title: qsTr("Replication commands for %1").arg(server.titles[0] ?? "")
    asker: MarkRequests { id: server }
    onBegun: question.reset()

    ServerDetails { id: details; key: server.keys[0] ?? "" }
    ServerQuestion { id: question }

    Repeater {
        model: Plans.acts
        delegate: InspectorPart {
            id: group
            required property var modelData
            width: parent.width
            title: Plans.actGroup(modelData.name)
            Flow {
                width: parent.width
                spacing: Theme.gap
                Repeater {
                    model: group.modelData.verbs
                    delegate: ActButton {
                        required property string modelData
                        verb: modelData
                        server: details
                    }
                }
            }
        }
    }
    Item {
        width: parent.width
        implicitHeight: delay.implicitHeight
        LabelledField {
            id: delay
            objectName: "value:delay-replication"
            width: parent.width - go.width - Theme.gap
            label: qsTr("SQL delay (s)")
            onAccepted: go.clicked()
        }
        BButton {
            id: go
            objectName: "act:delay-replication"
            anchors.right: parent.right
            text: Plans.act("delay-replication")
            enabled: /^[0-9]+$/.test(delay.text.trim())
            whyNot: Acts.whyNot("delay-replication", details)
            onClicked: if (enabled && whyNot === "") Navigation.act(details.key, "delay-replication", delay.text.trim())
        }
    }
    InspectorPart {
        width: parent.width
        title: qsTr("Search binlogs")
        visible: ServiceState.offers("search-binlogs")
        Flow {
            width: parent.width
            spacing: Theme.gap
            Repeater {
                model: ["last-pseudo-gtid", "locate-gtid-errant"]
                delegate: BButton {
                    required property string modelData
                    objectName: "question:" + modelData
                    text: modelData === "last-pseudo-gtid" ? qsTr("Last Pseudo-GTID entry") : qsTr("Locate errant transactions")
                    enabled: Session.mayWrite && !question.asking
                    visible: modelData === "last-pseudo-gtid" || details.flavor !== "MariaDB"
                    onClicked: question.ask(modelData, server.keys[0])
                }
            }
        }
        BText {
            objectName: "serverAnswer"
            width: parent.width
            text: question.asking ? qsTr("Loading…") : question.answer !== "" ? question.answer
                : question.refusal !== Refusal.None ? Plans.refusal(question.refusal, question.message) : ""
            visible: text !== ""
            code: question.answer !== ""
            wrapMode: Text.WrapAtWordBoundaryOrAnywhere
        }
    }
}
