// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Acknowledges a recovery, which allows the next one of its cluster. Without a uid it acknowledges all recoveries of the failed server,
/// and without a server all of the open cluster.
ServerDialog {
    id: dialog

    readonly property string failedKey: Navigation.recovery.failedKey
    readonly property bool ready: comment.text.trim() !== "" && !marks.asking && consent.isGiven

    name: "acknowledge"
    keys: [failedKey]
    title: failedKey === "" ? qsTr("Mark the recoveries of %1 as handled").arg(Session.aliasOf(Navigation.cluster))
                            : qsTr("Mark the recovery of %1 as handled").arg(failedKey)
    lifts: "ack-cluster-recoveries"
    liftsIn: !visible ? "" : failedKey === "" ? Navigation.cluster : Session.clusterOf(failedKey)
    first: comment
    asker: MarkRequests { id: marks }
    onBegun: comment.text = ""

    BText {
        width: parent.width
        text: qsTr("An unhandled recovery can block the next failover for RecoveryPeriodBlockSeconds. If no other blocker is left, a master that is down now is replaced as soon as you do this.")
        wrapMode: Text.Wrap
    }
    LabelledField { id: comment; objectName: "acknowledgeReason"; width: parent.width; label: qsTr("Reason"); onAccepted: dialog.go() }
    ClusterStatement {
        width: parent.width
        title: qsTr("The cluster now")
        cluster: dialog.liftsIn
    }

    buttons: BButton {
        objectName: "acknowledgeSure"
        text: qsTr("Mark as handled")
        primary: true
        dangerous: dialog.consent.isNeeded
        enabled: dialog.ready
        onClicked: dialog.go()
    }

    function go() {
        if (!ready)
            return
        if (Navigation.recovery.uid !== "")
            return marks.acknowledge(Navigation.recovery.uid, comment.text)
        const subject = failedKey === "" ? ["cluster", "alias", Session.aliasOf(Navigation.cluster)] : ["instance", ...failedKey.split(/:(?=\d+$)/)]
        marks.request(["ack-recovery", ...subject], { comment: comment.text.trim() })
    }
}
