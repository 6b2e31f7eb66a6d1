// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// Whether the server below can be the new master: lit up with the method, or dimmed.
Item {
    id: target

    required property string key
    required property real w
    required property real h
    required x
    required y
    property var fate: null ///< the result of Destinations::at()
    property bool aimed: false
    property bool moved: false ///< this is the server that is being moved
    property bool dot: false
    property real stroke: 1
    readonly property bool possible: fate !== null && fate.possible

    objectName: "moveTarget:" + key
    width: w
    height: h

    Rectangle {
        // The larger margin dims the selection ring of the moved server, too.
        anchors { fill: parent; margins: (target.possible ? -2 : target.moved ? -6 : -1) * target.stroke }
        radius: target.dot ? width / 2 : Theme.radius + (target.possible ? 2 : 0)
        color: !target.possible ? Qt.alpha(Theme.color.window, 0.68) : target.aimed ? Qt.alpha(Theme.color.accent, 0.22) : "transparent"
        border.width: !target.possible ? 0 : (target.aimed ? 3 : 2) * target.stroke
        border.color: Theme.color.accent
    }
    // Dots have no label: there may be thousands.
    Loader {
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.top }
        active: target.possible && !target.dot
        sourceComponent: Rectangle {
            width: method.implicitWidth + 2 * Theme.unit + 2
            height: method.implicitHeight + 2
            radius: 3
            color: Theme.color.accent
            BText {
                id: method
                anchors.centerIn: parent
                text: Plans.methodName(target.fate?.method ?? "")
                font.pixelSize: Theme.small
                font.weight: Font.DemiBold
                color: Theme.color.onAccent
            }
        }
    }
}
