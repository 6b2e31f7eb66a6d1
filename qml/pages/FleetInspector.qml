// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The whole fleet, while nothing of it is chosen: its size, its service, what is wrong, what was recovered lately.
Column {
    id: view

    objectName: "fleetInspector"
    spacing: Theme.wide

    BText {
        width: parent.width
        text: qsTr("Overview")
        font.pixelSize: Theme.title
        font.weight: Font.DemiBold
    }
    InspectorPart {
        width: parent.width
        title: qsTr("Status")
        FactRow { width: parent.width; name: qsTr("Clusters"); value: Session.clusterCount }
        FactRow { width: parent.width; name: qsTr("Servers"); value: Session.serverCount }
        FactRow { width: parent.width; name: qsTr("Service"); value: Session.nodeName }
        FactRow { width: parent.width; name: qsTr("Leader"); value: Session.leaderName }
        FactRow { width: parent.width; name: qsTr("Version"); value: Session.version }
    }
    InspectorPart {
        width: parent.width
        title: qsTr("Problems")
        visible: Session.serverCount > 0
        BText {
            width: parent.width
            visible: problems.count === 0
            text: Words.doubt() !== "" ? Words.doubt() : qsTr("No problems.")
            color: Theme.color.muted
            wrapMode: Text.Wrap
        }
        ListView {
            id: problems
            x: -Theme.gap
            width: view.width + 2 * Theme.gap
            height: Math.min(contentHeight, 440) // there may be thousands; only those in view are made
            clip: true
            interactive: contentHeight > height
            model: FindingsModel {}
            ScrollBar.vertical: VBar {}
            delegate: FindingRow { width: ListView.view.width }
        }
    }
    RecoveriesPart { width: parent.width }
    BText {
        width: parent.width
        text: qsTr("Select a cluster or a server to see its details.")
        visible: Session.serverCount > 0
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
}
