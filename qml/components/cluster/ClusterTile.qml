// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A cluster that is well, in three quiet lines: many of them fit on a page.
Rectangle {
    id: tile

    required property Item cluster ///< the ClusterItem that this tile belongs to
    property bool hovered: false

    radius: Theme.radius
    color: cluster.selected ? Theme.color.selected : hovered ? Theme.color.hover : Theme.color.surface
    border.color: Theme.color.line

    Icon {
        id: picture
        x: Theme.pad
        anchors.verticalCenter: name.verticalCenter
        name: tile.cluster.downtimedCount > 0 ? "downtimed" : Statements.iconName(tile.cluster.statement)
        size: 14
        color: Statements.ink(tile.cluster.statement)
    }
    BText {
        id: name
        anchors { left: picture.right; leftMargin: Theme.gap; right: lag.left; rightMargin: Theme.gap; top: parent.top; topMargin: Theme.gap - 1 }
        text: tile.cluster.alias
        cuts: true
        font.weight: Font.DemiBold
    }
    BText {
        id: lag
        anchors { right: parent.right; rightMargin: Theme.pad; baseline: name.baseline }
        text: qsTr("%n server(s)", "", tile.cluster.serverCount) + " · " + Format.lag(tile.cluster.worstLagSeconds)
        digits: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    BText {
        anchors { left: name.left; right: parent.right; rightMargin: Theme.pad; top: name.bottom; topMargin: 2 }
        text: Statements.joined([Statements.summary(tile.cluster), ...Statements.reasons(tile.cluster.statement), tile.cluster.told]) || tile.cluster.masterTitle
        wrapMode: Text.Wrap
        maximumLineCount: 2
        elide: Text.ElideRight
        cuts: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
}
