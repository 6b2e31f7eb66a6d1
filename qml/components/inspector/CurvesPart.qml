// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// A plot with a title and, for a cluster, the names of its lines.
InspectorPart {
    id: part

    required property CurvesModel curves
    required property string measure

    visible: plot.peak >= 0

    Plot { id: plot; width: parent.width; curves: part.curves; measure: part.measure }
    Flow {
        width: parent.width
        visible: part.curves.count > 1
        Repeater {
            model: part.curves
            delegate: Row {
                id: key
                required property int index
                required property var row
                visible: plot.lines[index]?.some(value => value >= 0) ?? false
                rightPadding: Theme.gap
                spacing: Theme.unit
                Rectangle { anchors.verticalCenter: parent.verticalCenter; width: Theme.pad; height: 3; color: Theme.series(key.index) }
                BText { width: Math.min(implicitWidth, 200); text: key.row.title; cuts: true; elide: Text.ElideMiddle; font.pixelSize: Theme.small }
            }
        }
    }
    Remark {
        width: parent.width
        text: part.curves.servers > part.curves.count ? qsTr("The %1 of %2 servers with the highest lag.").arg(part.curves.count).arg(part.curves.servers) : ""
        font.pixelSize: Theme.small
    }
}
