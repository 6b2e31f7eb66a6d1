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
    lifts: "release-failover-brake"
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
            // Without an alias, a cluster goes by the name of its first master.
            readonly property string cluster: Session.clusterOf(modelData) || modelData
            readonly property string alias: Session.aliasOf(cluster)
            objectName: "braked:" + modelData
            width: dialog.availableWidth
            spacing: Theme.gap
            ClusterStatement { width: held.width; title: held.modelData; cluster: held.cluster }
            BButton {
                objectName: "release:" + held.modelData
                text: qsTr("Release %1").arg(held.modelData)
                dangerous: dialog.consent.aliases.includes(held.alias)
                enabled: Session.mayWrite && !requests.asking && dialog.consent.isGivenFor(held.alias)
                onClicked: requests.request(["release-failover-brake", held.modelData], {})
            }
        }
    }
    buttons: BButton {
        objectName: "releaseAll"
        text: qsTr("Release all clusters")
        primary: true
        dangerous: dialog.consent.isNeeded
        enabled: !requests.asking && dialog.consent.isGiven
        onClicked: requests.request(["release-failover-brake", "*"], {})
    }
}
