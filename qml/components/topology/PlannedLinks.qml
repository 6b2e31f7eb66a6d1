// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Lies above the drawing while a plan awaits its confirmation: a line from each server that it moves to the new source.
Item {
    id: links

    required property var canvas ///< the TopologyCanvas that it lies on
    required property Item drawing
    required property var change

    x: drawing.x
    y: drawing.y
    scale: drawing.scale
    transformOrigin: Item.TopLeft

    Repeater {
        model: Array.from(links.change?.confirmable ? links.change.afterwards?.servers ?? [] : [])
            .filter(one => one.moved && [one.server, one.source].every(key => links.canvas.topology.indexOf(key) >= 0))
        delegate: Rectangle {
            id: line

            required property var modelData
            readonly property var from: links.canvas.topology.placeOf(modelData.source)
            readonly property var to: links.canvas.topology.placeOf(modelData.server)
            readonly property point way: Qt.point(to.x - x, to.y + to.height / 2 - y)

            objectName: "plannedLink:" + modelData.server
            x: from.x + from.width
            y: from.y + from.height / 2
            width: Math.hypot(way.x, way.y)
            height: 2 * links.canvas.stroke
            rotation: Math.atan2(way.y, way.x) * 180 / Math.PI
            transformOrigin: Item.Left
            antialiasing: true
            color: Theme.color.accent

            Rectangle { x: line.width - radius; y: line.height / 2 - radius; width: 2 * radius; height: width; radius: 2.5 * line.height; color: line.color }
        }
    }
}
