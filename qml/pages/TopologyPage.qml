// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// One cluster, drawn live: its headline, its figures, the drawing.
FocusScope {
    id: page

    required property Commands commands
    readonly property bool stale: Session.state !== SessionState.Live
    readonly property QtObject facts: finder.current
    readonly property alias canvas: drawing
    property alias change: drawing.change

    function focusDrawing() { (Navigation.travels ? past : drawing).forceActiveFocus() }

    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Topology")

    ClusterFacts { id: finder; name: Navigation.cluster; onNameChanged: view.files.reset() }

    ColumnLayout {
        anchors.fill: parent
        spacing: 0
        visible: Navigation.cluster !== ""

        RowLayout {
            Layout.fillWidth: true
            Layout.leftMargin: Theme.gap
            Layout.rightMargin: Theme.gap
            Layout.preferredHeight: Theme.strip
            spacing: Theme.gap
            ClusterSwitch { Layout.maximumWidth: 260; text: page.facts?.alias ?? Navigation.cluster }
            BText {
                Layout.fillWidth: true
                text: Navigation.travels ? "" : page.summary()
                cuts: true
                color: Theme.color.muted
            }
            // Not hidden by `visible`: Qt 6.4 would give it no room when it comes back while another page is shown.
            DensitySwitch { objectName: "densitySwitch"; canvas: drawing; enabled: !Navigation.travels; opacity: enabled ? 1 : 0 }
            BButton {
                objectName: "travelButton"
                quiet: true
                on: Navigation.travels
                iconName: "delayed"
                tip: qsTr("Topology history")
                onClicked: Navigation.travels = !Navigation.travels
            }
            ViewButton { id: view; canvas: past.item?.canvas ?? drawing }
        }
        ClusterHeadline { Layout.fillWidth: true; visible: !Navigation.travels; facts: page.facts }
        Rectangle { Layout.fillWidth: true; visible: figures.visible; implicitHeight: 1; color: Theme.color.line }
        ClusterFigures { id: figures; Layout.fillWidth: true; visible: !Navigation.travels && Session.assessed; figures: page.facts?.figures ?? null }
        Rectangle { Layout.fillWidth: true; implicitHeight: 1; color: Theme.color.line }
        SavedNote { Layout.fillWidth: true; Layout.margins: Theme.gap; files: view.files }
        Loader {
            id: past
            Layout.fillWidth: true
            Layout.fillHeight: true
            visible: active
            active: Navigation.travels
            sourceComponent: TimeTravelView { focus: true; change: page.change }
            onLoaded: forceActiveFocus()
        }
        Rectangle {
            Layout.fillWidth: true
            Layout.fillHeight: true
            visible: !Navigation.travels
            color: Theme.color.window
            TopologyCanvas {
                id: drawing
                objectName: "canvas"
                anchors.fill: parent
                focus: true
                cluster: Navigation.cluster
                stale: page.stale
                onClusterChanged: Navigation.cluster = cluster // it follows a cluster that a recovery renamed
                onLeaving: Navigation.page = "clusters"
                onDrainRequested: (kind, name) => {
                    if (ServiceState.drainOf(kind, name) === null)
                        page.commands.drain(kind, name)
                    else
                        page.commands.undrain(kind, name)
                }
                Keys.forwardTo: picking
            }
            ServerPicking { id: picking; anchors.fill: parent; canvas: drawing; commands: page.commands }
            Legend { anchors { right: parent.right; bottom: parent.bottom; margins: Theme.gap } }
        }
    }
    EmptyState {
        objectName: "noCluster"
        anchors.centerIn: parent
        width: parent.width
        visible: Navigation.cluster === ""
        iconName: "topology"
        title: qsTr("No cluster is open")
        text: qsTr("Choose one on the clusters page, or press Ctrl+K and type its name.")
    }
    function summary() {
        if (facts === null)
            return ""
        const parts = [qsTr("%n server(s)", "", facts.serverCount)]
        if (facts.figures)
            return parts[0]
        if (drawing.topology.groupFrames.length > 0)
            return parts.concat(qsTr("the group elects its own primaries")).join(", ")
        if (facts.masterTitle !== "")
            parts.push(qsTr("master %1").arg(facts.masterTitle))
        if (facts.worstLagSeconds !== null)
            parts.push(qsTr("max lag %1").arg(Format.lag(facts.worstLagSeconds)))
        return parts.join(", ")
    }
}
