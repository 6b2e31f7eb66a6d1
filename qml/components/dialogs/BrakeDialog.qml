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
            + (dialog.waiting.length > 0 ? qsTr("These clusters have a failed master, and fail over as soon as they are released:")
                                         : qsTr("No cluster has a failed master now."))
        wrapMode: Text.Wrap
    }
    Repeater {
        model: dialog.waiting
        delegate: BButton {
            required property string modelData
            objectName: "release:" + modelData
            text: qsTr("Release %1").arg(modelData)
            enabled: Session.mayWrite && !requests.asking
            onClicked: requests.request(["release-failover-brake", modelData], {})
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
