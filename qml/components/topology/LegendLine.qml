// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Shapes
import Baton.Ui

/// A picture, or a line in its style, and what it means.
Item {
    id: line

    property string iconName
    property real weight: 0 ///< of the line; 0 for none
    property color ink
    property var dashes: []
    property string text

    implicitHeight: words.implicitHeight
    Icon { x: 6; y: 2; name: line.iconName; size: 14 }
    Loader {
        y: 9
        active: line.weight > 0 && Window.window !== null // see Icon
        sourceComponent: Shape {
            ShapePath {
                strokeColor: line.ink
                strokeWidth: line.weight
                strokeStyle: line.dashes.length > 0 ? ShapePath.DashLine : ShapePath.SolidLine
                dashPattern: line.dashes.length > 0 ? line.dashes : [1, 0]
                capStyle: ShapePath.FlatCap
                PathLine { x: 26; y: 0 }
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
