// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// One cluster, drawn live: its summary, what is wrong with it, the drawing.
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
        Rectangle { Layout.fillWidth: true; implicitHeight: 1; color: Theme.color.line }
        BBanner {
            objectName: "switchoverBanner"
            Layout.fillWidth: true
            visible: page.facts?.obstacle === Obstacle.Switchover && !Navigation.travels
            severity: ""
            iconName: "recovery"
            text: qsTr("A switchover is running. Writes pause until the new master is ready; do not make a server writable.")
        }
        BBanner {
            objectName: "clusterFinding"
            Layout.fillWidth: true
            visible: page.facts !== null && page.facts.sentence !== "" && !Navigation.travels
            severity: page.facts === null || Findings.onlyStructure(page.facts.code) ? "warning" : Words.severityName(page.facts.severity)
            text: page.facts === null ? "" : Findings.named(page.facts.findingKey, page.facts.code, page.facts.sentence)
            note: page.facts === null || page.facts.gate === Gate.NotActionable ? "" : Words.gate(page.facts.gate)
            noteIcon: page.facts !== null && (page.facts.gate === Gate.Open || page.facts.gate === Gate.RecoveryInProgress) ? "recovery" : "gate"
            BButton {
                readonly property string successor: page.facts?.readiness?.successorTitle ?? ""
                objectName: "failOverDead"
                visible: page.isDeadAndHeld()
                enabled: Session.mayWrite && page.change.state !== ChangeState.Running
                text: successor === "" ? qsTr("Fail over now…") : qsTr("Fail over to %1 now…").arg(successor)
                onClicked: page.change.previewOn(page.facts.findingKey, "force-master-failover")
            }
        }
        BBanner {
            readonly property var pause: ServiceState.pauseOf(Navigation.cluster)
            objectName: "pauseBanner"
            Layout.fillWidth: true
            visible: pause !== null && !Navigation.travels
            iconName: "gate"
            text: pause === null ? "" : qsTr("Automatic failover is paused (%1: %2).").arg(pause.owner).arg(pause.reason)
                + (pause.end ? " " + qsTr("Ends %1.").arg(Format.moment(Date.parse(pause.end))) : "")
            BButton { objectName: "resumeFailover"; text: qsTr("Resume…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "pause" }
        }
        ReturnedBanner { Layout.fillWidth: true; change: page.change; successorKey: page.facts?.masterKey ?? "" }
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
    /// Whether the master is dead, and Baton is not about to replace it by itself.
    function isDeadAndHeld() {
        return facts !== null && /^Dead(Co)?Master(AndSomeReplicas)?$/.test(facts.code)
            && ![Gate.Open, Gate.Confirming, Gate.RecoveryInProgress].includes(facts.gate)
    }
    function summary() {
        if (facts === null)
            return ""
        const parts = [qsTr("%n server(s)", "", facts.serverCount)]
        if (drawing.topology.groupFrames.length > 0)
            return parts.concat(qsTr("the group elects its own primaries")).join(", ")
        if (facts.masterTitle !== "")
            parts.push(qsTr("master %1").arg(facts.masterTitle))
        if (facts.worstLagSeconds !== null)
            parts.push(qsTr("max lag %1").arg(Format.lag(facts.worstLagSeconds)))
        if (facts.readiness === null)
            parts.push(facts.recoversMaster ? qsTr("automatic failover") : qsTr("manual failover"))
        else if (facts.readiness.ready)
            parts.push(qsTr("candidate %1").arg(facts.readiness.successorTitle))
        else
            parts.push(qsTr("not ready for failover"))
        return parts.join(", ")
    }
}
