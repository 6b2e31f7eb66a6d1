// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A recovery in a line or two: successor and failed master, reason, time, duration.
MarkRow {
    id: line

    required property string uid
    required property bool acknowledged
    required property bool planned
    required property string code
    required property string failedKey
    required property string successorKey
    required property int state
    required property var startedMs
    required property var tookMs
    required property var errors
    required property var lostReplicas

    iconName: Words.isPartial(line) ? "lagging" : state === RecoveryState.Succeeded ? "ok" : state === RecoveryState.Running ? "recovery" : "notReplicating"
    text: successorKey === "" ? failedKey : qsTr("%1 took over from %2").arg(successorKey).arg(failedKey)
    note: [Words.occasion(line), Words.result(line), Format.ago(startedMs), tookMs === null ? "" : Format.milliseconds(tookMs)]
        .filter(word => word !== "").join(" · ")

    AcknowledgeLink { uid: line.uid; failedKey: line.failedKey; visible: !line.acknowledged && line.state !== RecoveryState.Running }
}
