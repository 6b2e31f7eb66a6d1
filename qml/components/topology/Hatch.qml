// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Shapes

/// Diagonal lines over a rectangle: the ground of a server that cannot be reached.
Item {
    id: hatch

    property color color
    property int step: 8

    clip: true
    Shape {
        anchors.fill: parent
        ShapePath {
            strokeColor: hatch.color
            strokeWidth: 1
            fillColor: "transparent"
            PathMultiline { paths: hatch.lines(hatch.width, hatch.height, hatch.step) }
        }
    }
    function lines(w, h, step) {
        const found = []
        for (let x = step; x < w + h; x += step)
            found.push([Qt.point(x, 0), Qt.point(x - h, h)])
        return found
    }
}
