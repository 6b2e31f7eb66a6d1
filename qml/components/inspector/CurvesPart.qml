// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Lag and time of answer over the last hours, of a server or of a cluster.
Column {
    id: part

    property alias subject: history.subject
    property alias ofCluster: history.ofCluster
    property alias active: history.active

    spacing: Theme.gap
    visible: history.count > 0

    CurvesModel { id: history }

    SectionTitle { width: parent.width; text: qsTr("Lag over time"); visible: lag.peak >= 0 }
    Plot { id: lag; width: parent.width; curves: history; measure: "lagSeconds" }
    SectionTitle { width: parent.width; text: qsTr("Response time"); visible: answer.peak >= 0 }
    Plot { id: answer; width: parent.width; curves: history; measure: "answerMs" }
    Flow {
        width: parent.width
        spacing: Theme.gap
        visible: part.ofCluster
        Repeater {
            model: history
            delegate: Row {
                id: key
                required property int index
                required property var row
                spacing: Theme.unit
                Rectangle { anchors.verticalCenter: parent.verticalCenter; width: Theme.pad; height: 3; color: Theme.series(key.index) }
                BText { width: Math.min(implicitWidth, 200); text: key.row.title; cuts: true; elide: Text.ElideMiddle; font.pixelSize: Theme.small }
            }
        }
    }
    Remark {
        width: parent.width
        text: history.servers > history.count ? qsTr("The %1 of %2 servers with the highest lag.").arg(history.count).arg(history.servers) : ""
        font.pixelSize: Theme.small
    }
}
