// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// How much is drawn of each server, and how large.
Row {
    id: bar

    required property TopologyCanvas canvas

    spacing: Theme.unit
    Repeater {
        model: [qsTr("Cards"), qsTr("Compact"), qsTr("Dots")]
        delegate: BButton {
            required property int index
            required property string modelData
            objectName: "density:" + index
            quiet: true
            text: modelData
            on: bar.canvas.density === index
            onClicked: bar.canvas.showDensity(index)
        }
    }
    Rectangle { width: 1; height: 5 * Theme.unit; anchors.verticalCenter: parent.verticalCenter; color: Theme.color.line }
    BButton { objectName: "zoomOut"; quiet: true; iconName: "minus"; tip: qsTr("Zoom out (−)"); onClicked: bar.canvas.zoomBy(0.8) }
    BButton { objectName: "zoomIn"; quiet: true; iconName: "plus"; tip: qsTr("Zoom in (+)"); onClicked: bar.canvas.zoomBy(1.25) }
    BButton { objectName: "zoomFit"; quiet: true; iconName: "fit"; tip: qsTr("Fit to the window (F)"); onClicked: bar.canvas.fit() }
}
