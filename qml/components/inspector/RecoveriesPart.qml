// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The latest recoveries of a cluster.
InspectorPart {
    id: part

    property var recoveries: []

    title: qsTr("Recoveries")
    visible: recoveries.length > 0
    Repeater {
        model: part.recoveries
        delegate: MarkRow {
            required property var modelData
            width: parent.width
            iconName: Words.isPartial(modelData) ? "lagging" : modelData.state === RecoveryState.Succeeded ? "ok" : modelData.state === RecoveryState.Running ? "recovery" : "notReplicating"
            text: modelData.successorKey === "" ? modelData.failedKey
                : qsTr("%1 took over from %2").arg(modelData.successorKey).arg(modelData.failedKey)
            note: [Words.occasion(modelData), Words.result(modelData), Format.ago(modelData.startedMs)].join(" · ")
            AcknowledgeLink {
                uid: modelData.uid
                failedKey: modelData.failedKey
                visible: !modelData.acknowledged && modelData.state !== RecoveryState.Running
            }
        }
    }
}
