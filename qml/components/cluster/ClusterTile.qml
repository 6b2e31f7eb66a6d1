// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A cluster that is well, in two quiet lines: many of them fit on a page.
Rectangle {
    id: tile

    required property Item cluster ///< the ClusterItem that this tile belongs to
    property bool hovered: false
    readonly property bool noted: cluster.severity > Severity.Ok || cluster.downtimedCount > 0
    readonly property bool byHand: !cluster.recoversMaster
    readonly property bool unready: cluster.obstacle !== Obstacle.None
    /// Obstacles of all clusters are shown above the list, and "by hand" already says that no replica takes over by itself.
    readonly property string obstacle: byHand || cluster.obstacle === Obstacle.SwitchedOff ? "" : Words.obstacle(cluster.obstacle)

    implicitHeight: 14 * Theme.unit
    radius: Theme.radius
    color: cluster.selected ? Theme.color.selected : hovered ? Theme.color.hover : Theme.color.surface
    border.color: Theme.color.line

    Icon {
        id: picture
        x: Theme.pad
        anchors.verticalCenter: name.verticalCenter
        name: tile.cluster.downtimedCount > 0 ? "downtimed" : tile.noted ? "note" : tile.unready ? "gate" : "ok"
        size: 14
        color: Theme.color.muted
    }
    BText {
        id: name
        anchors { left: picture.right; leftMargin: Theme.gap; right: lag.left; rightMargin: Theme.gap; top: parent.top; topMargin: Theme.gap + 1 }
        text: tile.cluster.alias
        cuts: true
        font.weight: Font.DemiBold
    }
    BText {
        id: lag
        anchors { right: parent.right; rightMargin: Theme.pad; baseline: name.baseline }
        text: Format.lag(tile.cluster.worstLagSeconds)
        digits: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    BText {
        anchors { left: name.left; right: parent.right; rightMargin: Theme.pad; top: name.bottom; topMargin: 2 }
        text: [Obstacle.Paused, Obstacle.Braked].includes(tile.cluster.obstacle) ? Words.obstacle(tile.cluster.obstacle)
            : tile.cluster.told !== "" ? tile.cluster.told : tile.obstacle !== "" ? tile.obstacle
            : [qsTr("%n server(s)", "", tile.cluster.serverCount), tile.cluster.masterTitle, tile.byHand ? qsTr("manual") : ""]
                  .filter(part => part !== "").join(" · ")
        cuts: true
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
}
