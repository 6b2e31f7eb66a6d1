// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The pools that servers of a cluster are in. A pool's name selects its members in the drawing.
InspectorPart {
    id: part

    property alias cluster: pools.subject
    property alias active: pools.active

    title: qsTr("Pools")
    visible: pools.count > 0

    PoolsModel { id: pools }
    Repeater {
        model: pools
        delegate: Column {
            id: pool
            required property var row
            width: part.width
            LinkText {
                objectName: "pool:" + pool.row.id
                width: Math.min(implicitWidth, parent.width)
                text: pool.row.id
                onClicked: part.select(Array.from(pool.row.keys))
            }
            BText {
                width: parent.width
                text: qsTr("%n server(s)", "", pool.row.keys.length) + ": " + Array.from(pool.row.keys).slice(0, 12).map(key => Session.titleOf(key)).join(", ")
                color: Theme.color.muted
                cuts: true
            }
        }
    }

    function select(keys) {
        Navigation.openCluster(cluster)
        Navigation.selectAll(keys)
    }
}
