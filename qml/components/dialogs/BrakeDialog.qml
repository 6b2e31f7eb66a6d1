// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Releases the failover brake, for one cluster or for all.
ServerDialog {
    id: dialog

    readonly property var waiting: Array.from(ServiceState.brake.value?.waiting ?? [])

    name: "brake"
    keys: []
    title: qsTr("Release the failover brake")
    asker: MarkRequests { id: requests }

    BText {
        width: parent.width
        text: qsTr("Many masters failed within a short time, so the network may be the cause. Check it first.") + " "
            + (dialog.waiting.length > 0 ? qsTr("These clusters have a failed master. A released cluster fails over only if it has no other blocker.")
                                         : qsTr("The brake holds no cluster with a failed master now."))
        wrapMode: Text.Wrap
    }
    Repeater {
        model: dialog.visible ? dialog.waiting : []
        delegate: Column {
            id: held
            required property string modelData
            objectName: "braked:" + modelData
            width: dialog.availableWidth
            spacing: Theme.gap
            // Without an alias, a cluster goes by the name of its first master.
            ClusterStatement { width: held.width; title: held.modelData; cluster: Session.clusterOf(held.modelData) || held.modelData }
            BButton {
                objectName: "release:" + held.modelData
                text: qsTr("Release %1").arg(held.modelData)
                enabled: Session.mayWrite && !requests.asking
                onClicked: requests.request(["release-failover-brake", held.modelData], {})
            }
        }
    }
    buttons: BButton {
        objectName: "releaseAll"
        text: qsTr("Release all clusters")
        primary: true
        enabled: !requests.asking
        onClicked: requests.request(["release-failover-brake", "*"], {})
    }
}
