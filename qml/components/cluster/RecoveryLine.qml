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
    /// The feed does not say what a failover has lost, so its record is read.
    readonly property string uidToRead: visible && state === RecoveryState.Succeeded && !planned && Session.state === SessionState.Live ? uid : ""
    readonly property real lost: record.plan.knownLoss ?? 0

    onUidToReadChanged: if (uidToRead !== "") record.ask(uidToRead)
    ink: lost > 0 ? Theme.color.critical : Theme.color.text
    iconName: lost > 0 ? "problem" : Words.isPartial(line) ? "lagging" : state === RecoveryState.Running || record.asking ? "recovery"
        : state === RecoveryState.Succeeded ? "ok" : "notReplicating"
    text: successorKey === "" ? failedKey : qsTr("%1 took over from %2").arg(Session.titleOf(successorKey)).arg(Session.titleOf(failedKey))
    note: [Words.occasion(line), record.asking ? "" : Words.result(line, lost), Format.ago(startedMs), tookMs === null ? "" : Format.milliseconds(tookMs)]
        .filter(word => word !== "").join(" · ")

    RecoveryDossier { id: record }
    AcknowledgeLink { uid: line.uid; failedKey: line.failedKey; visible: !line.acknowledged && line.state !== RecoveryState.Running }
}
