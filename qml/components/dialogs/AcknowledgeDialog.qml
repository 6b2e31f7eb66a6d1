// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Acknowledges a recovery, which allows the next one of its cluster.
ServerDialog {
    id: dialog

    name: "acknowledge"
    keys: [Navigation.recovery.failedKey]
    title: qsTr("Acknowledge the recovery of %1").arg(Navigation.recovery.failedKey)
    first: comment
    asker: MarkRequests { id: marks }
    onBegun: comment.text = ""

    BText {
        width: parent.width
        text: qsTr("This recovery can block the cluster's next failover until it is acknowledged or RecoveryPeriodBlockSeconds has passed.")
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    LabelledField { id: comment; objectName: "acknowledgeReason"; width: parent.width; label: qsTr("Reason"); onAccepted: dialog.go() }
    ClusterStatement { width: parent.width; title: qsTr("The cluster now"); cluster: dialog.visible ? Session.clusterOf(Navigation.recovery.failedKey) : "" }

    buttons: BButton {
        objectName: "acknowledgeSure"
        text: qsTr("Acknowledge")
        primary: true
        enabled: comment.text.trim() !== "" && !marks.asking
        onClicked: dialog.go()
    }

    function go() {
        if (comment.text.trim() !== "" && !marks.asking)
            marks.acknowledge(Navigation.recovery.uid, comment.text)
    }
}
