// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A cluster or a server that was found.
Rectangle {
    id: hit

    required property string key ///< empty for a cluster
    required property string cluster
    required property string title
    required property string clusterAlias
    required property int state
    required property int severity
    property bool current: false

    signal chosen

    implicitHeight: Theme.row
    radius: Theme.unit
    color: current || hover.hovered ? Theme.color.selected : "transparent"
    objectName: "hit:" + (key !== "" ? key : cluster)
    Accessible.role: Accessible.ListItem
    Accessible.name: title

    Icon {
        id: picture
        x: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        name: hit.key === "" ? "clusters" : "server"
        size: 14
        color: Theme.color.muted
    }
    BText {
        id: name
        anchors { left: picture.right; leftMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        width: Math.min(implicitWidth, parent.width - x - 48)
        text: hit.title
        cuts: true
        font.weight: hit.key === "" ? Font.DemiBold : Font.Normal
    }
    BText {
        anchors { left: name.right; leftMargin: Theme.gap; right: trouble.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: hit.key === "" ? qsTr("cluster") : hit.clusterAlias
        cuts: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    Icon {
        id: trouble
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        name: hit.key === "" ? Words.severityIcon(hit.severity) : Words.stateIcon(hit.state)
        size: 13
        weight: 1.8
        color: Words.severityInk(hit.severity, Theme.color)
    }
    HoverHandler { id: hover }
    TapHandler { onTapped: hit.chosen() }
}
