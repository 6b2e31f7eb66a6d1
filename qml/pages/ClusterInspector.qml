// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// One cluster: its facts, what is wrong in it, its latest recoveries.
Column {
    id: view

    property string cluster
    readonly property QtObject facts: finder.current

    function failoverText(isAutomatic) {
        const gates = Array.from(facts.readiness?.blockers ?? []).map(blocker => blocker.gate)
        return !isAutomatic ? qsTr("manual") : ServiceState.pauseOf(cluster) !== null ? qsTr("paused")
             : gates.includes("failover-brake") ? qsTr("braked") : Session.recoveriesDisabled ? qsTr("disabled") : qsTr("automatic")
    }

    objectName: "clusterInspector"
    spacing: Theme.wide

    ClusterFacts { id: finder; name: view.cluster }

    Column {
        width: parent.width
        spacing: Theme.unit
        AliasField { width: parent.width; cluster: view.cluster; alias: view.facts?.alias ?? view.cluster }
        BText {
            width: parent.width
            text: view.cluster
            cuts: true
            code: true
            font.pixelSize: Theme.small
            color: Theme.color.muted
            elide: Text.ElideMiddle
        }
    }
    BButton {
        objectName: "openTopology"
        visible: Navigation.page === "clusters"
        iconName: "topology"
        text: qsTr("Show topology")
        onClicked: Navigation.openCluster(view.cluster)
    }
    Flow {
        width: parent.width
        spacing: Theme.gap
        visible: Session.mayWrite
        BButton { objectName: "rollingRestart"; small: true; text: qsTr("Rolling restart…"); onClicked: Navigation.dialog = "rolling-restart" }
        BButton { objectName: "scheduleSwitchover"; small: true; text: qsTr("Schedule switchover…"); onClicked: Navigation.dialog = "schedule-switchover" }
        BButton {
            objectName: "pauseFailover"
            small: true
            text: ServiceState.pauseOf(view.cluster) === null ? qsTr("Pause failover…") : qsTr("Resume failover…")
            onClicked: Navigation.dialog = "pause"
        }
    }
    JobsPart { width: parent.width; jobs: JobsModel { subject: view.cluster; active: view.visible && Session.state === SessionState.Live } }
    InspectorPart {
        width: parent.width
        title: qsTr("Status")
        visible: view.facts !== null
        FactRow { width: parent.width; name: qsTr("Domain"); value: view.facts === null ? "" : view.facts.domain }
        FactRow { width: parent.width; name: qsTr("Servers"); value: view.facts === null ? "" : view.facts.serverCount }
        LinkRow {
            width: parent.width
            name: qsTr("Master")
            value: view.facts === null ? "" : view.facts.masterTitle
            key: view.facts === null ? "" : view.facts.masterKey
        }
        FactRow { width: parent.width; name: qsTr("Max lag"); value: view.facts === null ? "" : Format.lag(view.facts.worstLagSeconds); digits: true }
        FactRow {
            width: parent.width
            name: qsTr("Master failover")
            objectName: "masterFailover"
            value: view.facts === null ? "" : view.failoverText(view.facts.recoversMaster)
        }
        FactRow {
            width: parent.width
            name: qsTr("Intermediate master failover")
            value: view.facts === null ? "" : view.failoverText(view.facts.recoversIntermediate)
        }
    }
    InspectorPart {
        id: readiness
        readonly property var told: view.facts === null ? null : view.facts.readiness
        objectName: "readiness"
        width: parent.width
        title: qsTr("If the master fails now")
        visible: told !== null
        LinkRow {
            width: parent.width
            name: qsTr("New master")
            value: readiness.told === null ? "" : readiness.told.ready ? readiness.told.successorTitle : qsTr("none")
            key: readiness.told === null || !readiness.told.ready ? "" : readiness.told.successorKey
        }
        FactRow {
            width: parent.width
            visible: readiness.told !== null && readiness.told.ready
            name: qsTr("Write outage")
            value: readiness.told === null ? "" : qsTr("%1, at worst %2").arg(Format.milliseconds(readiness.told.expectedMs)).arg(Format.milliseconds(readiness.told.worstMs))
        }
        FactRow {
            width: parent.width
            visible: readiness.told !== null && readiness.told.ready
            name: qsTr("Latest commits")
            value: readiness.told !== null && readiness.told.mayLose ? qsTr("may be lost") : qsTr("are on a replica")
        }
        Repeater {
            model: readiness.told === null ? [] : readiness.told.blockers
            delegate: BText {
                required property var modelData
                width: readiness.width
                text: Format.unbroken(Phrases.blocker(modelData))
                wrapMode: Text.Wrap
            }
        }
    }
    GateNote {
        width: parent.width
        gate: view.facts === null ? Gate.None : view.facts.gate
        why: view.facts === null ? "" : Phrases.of(view.facts.gateWhySaid, view.facts.gateWhy)
    }
    InspectorPart {
        width: parent.width
        title: qsTr("Problems")
        BText {
            readonly property string obstacle: view.facts === null ? "" : Words.obstacle(view.facts.obstacle)
            objectName: "clusterVerdict"
            width: parent.width
            visible: problems.count === 0
            text: obstacle !== "" ? obstacle : qsTr("No problems.")
            color: Theme.color.muted
            wrapMode: Text.Wrap
        }
        ListView {
            id: problems
            x: -Theme.gap
            width: view.width + 2 * Theme.gap
            height: Math.min(contentHeight, 400) // a cluster may have thousands; only those in view are made
            clip: true
            interactive: contentHeight > height
            model: FindingsModel { cluster: view.cluster }
            ScrollBar.vertical: VBar {}
            delegate: FindingRow { width: ListView.view.width }
        }
    }
    CheckupPart { width: parent.width; checks: readiness.told?.checks ?? [] }
    InspectorPart {
        width: parent.width
        title: qsTr("Recoveries")
        visible: recoveries.count > 0
        Repeater {
            id: recoveries
            model: RecoveriesModel { cluster: view.cluster }
            delegate: RecoveryLine { width: parent.width }
        }
    }
    PoolsPart { width: parent.width; cluster: view.cluster; active: view.visible && Session.state === SessionState.Live }
    CurvesPart { width: parent.width; ofCluster: true; subject: view.cluster; active: view.visible && Session.state === SessionState.Live }
}
