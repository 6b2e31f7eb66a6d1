// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The replicas that could become the master, best first, and the reason for each rank.
InspectorPart {
    id: part

    required property PlannedChange change

    title: qsTr("Candidates")
    Repeater {
        model: part.change.candidates
        delegate: MarkRow {
            required property var modelData
            objectName: "candidate:" + modelData.key
            width: parent.width
            iconName: modelData.chosen ? "master" : modelData.rank > 0 ? "server" : "gate"
            text: modelData.rank > 0 ? qsTr("%1. %2").arg(modelData.rank).arg(Session.titleOf(modelData.key)) : Session.titleOf(modelData.key)
            note: Phrases.said(modelData.why)
        }
    }
}
