// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A cluster's name in a menu.
Rectangle {
    id: line

    required property string name
    required property string alias
    required property int severity
    required property int serverCount
    property bool current: false

    signal chosen

    function choose() {
        Navigation.openCluster(name)
        chosen()
    }

    implicitHeight: Theme.row
    radius: Theme.unit
    color: current || hover.hovered ? Theme.color.selected : "transparent"
    Accessible.role: Accessible.ListItem
    Accessible.name: alias

    BText {
        anchors { left: parent.left; leftMargin: Theme.gap; right: picture.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: line.alias
        cuts: true
    }
    Icon {
        id: picture
        anchors { right: count.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        name: Words.severityIcon(line.severity)
        size: 13
        weight: 1.8
        color: Words.severityInk(line.severity, Theme.color)
    }
    BText {
        id: count
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: line.serverCount
        digits: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    HoverHandler { id: hover }
    TapHandler { onTapped: line.choose() }
}
