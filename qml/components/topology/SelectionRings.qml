// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// A ring around each selected server of the drawing; the one that the inspector shows has the strongest.
Repeater {
    id: rings

    required property TopologyModel topology
    property int margin: 3
    property real weight: Theme.focusWidth
    property bool strong: true ///< the drawing has the keyboard

    model: Navigation.selection
    delegate: Item {
        id: spot

        required property int index
        required property string modelData
        readonly property rect place: rings.topology.moves >= 0 && rings.topology.count > 0 ? rings.topology.placeOf(modelData)
                                                                                            : Qt.rect(0, 0, 0, 0)

        x: place.x
        y: place.y
        width: place.width
        height: place.height
        visible: width > 0
        FocusRing {
            objectName: spot.index === 0 ? "selectionRing" : "otherRing"
            shown: true
            margin: rings.margin
            border.width: spot.index === 0 ? rings.weight : rings.weight * 0.75
            opacity: rings.strong ? 1 : 0.6
        }
    }
}
