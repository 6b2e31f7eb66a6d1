// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Shapes
import Baton.Ui

/// A picture, or a line in its style, and what it means.
Item {
    id: line

    property string iconName
    property int strokes: 0
    property var dashes: []
    property string text

    implicitHeight: words.implicitHeight
    Icon { x: 6; y: 2; name: line.iconName; size: 14 }
    Loader {
        y: 9
        active: line.strokes > 0 && Window.window !== null // see Icon
        sourceComponent: Shape {
            ShapePath {
                strokeColor: Theme.color.text
                strokeWidth: 1.5
                strokeStyle: line.dashes.length > 0 ? ShapePath.DashLine : ShapePath.SolidLine
                dashPattern: line.dashes.length > 0 ? line.dashes : [1, 0]
                capStyle: ShapePath.FlatCap
                PathMultiline {
                    paths: line.strokes === 2 ? [[Qt.point(0, -1.5), Qt.point(26, -1.5)], [Qt.point(0, 2), Qt.point(26, 2)]]
                                              : [[Qt.point(0, 0), Qt.point(26, 0)]]
                }
            }
        }
    }
    BText {
        id: words
        x: 26 + Theme.gap
        width: parent.width - x
        text: line.text
        wrapMode: Text.Wrap
    }
}
