// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The five latest recoveries of a cluster, or of all clusters.
InspectorPart {
    id: part

    property string cluster

    title: qsTr("Recoveries")
    visible: recoveries.count > 0

    Repeater {
        id: recoveries
        model: RecoveriesModel { cluster: part.cluster }
        delegate: RecoveryLine {
            required property int index
            width: part.width
            visible: index < 5
        }
    }
}
