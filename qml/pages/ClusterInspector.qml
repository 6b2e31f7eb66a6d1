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
    readonly property var readiness: facts?.readiness ?? null
    readonly property bool isWatched: visible && Session.state === SessionState.Live

    objectName: "clusterInspector"
    spacing: Theme.wide

    ClusterFacts { id: finder; name: view.cluster }
    CurvesModel { id: history; ofCluster: true; subject: view.cluster; active: view.isWatched }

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
    ClusterStatement { width: parent.width; facts: view.facts }
    GateNote {
        width: parent.width
        gate: Session.assessed || view.facts === null || view.facts.recovering || Statements.has(view.facts.statement, view.facts.gateWhy) ? Gate.None : view.facts.gate
        why: view.facts === null ? "" : Phrases.of(view.facts.gateWhySaid, view.facts.gateWhy)
    }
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
            name: qsTr("Failover time")
            value: view.readiness?.ready ? qsTr("%1, at worst %2").arg(Format.milliseconds(view.readiness.expectedMs)).arg(Format.milliseconds(view.readiness.worstMs)) : ""
        }
    }
    Flow {
        width: parent.width
        spacing: Theme.gap
        visible: Session.mayWrite
        BButton {
            objectName: "switchover"
            small: true
            text: qsTr("Switchover…")
            onClicked: Navigation.act(view.facts?.masterKey ?? "", "graceful-master-takeover-auto", "")
        }
        BButton { objectName: "rollingRestart"; small: true; text: qsTr("Rolling restart…"); onClicked: Navigation.dialog = "rolling-restart" }
        BButton { objectName: "scheduleSwitchover"; small: true; text: qsTr("Schedule switchover…"); onClicked: Navigation.dialog = "schedule-switchover" }
        BButton {
            objectName: "pauseFailover"
            small: true
            text: ServiceState.pauseOf(view.cluster) === null ? qsTr("Pause failover…") : qsTr("Resume failover…")
            onClicked: Navigation.dialog = "pause"
        }
    }
    DrainsPart { width: parent.width; concerns: one => one.cluster === Session.aliasOf(view.cluster) }
    JobsPart { width: parent.width; jobs: JobsModel { subject: view.cluster; active: view.isWatched } }
    CurvesPart { width: parent.width; curves: history; measure: "lagSeconds"; title: qsTr("Lag over time") }
    CheckupPart { width: parent.width; checks: view.readiness?.checks ?? [] }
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
    PoolsPart { width: parent.width; cluster: view.cluster; active: view.isWatched }
    CurvesPart { width: parent.width; curves: history; measure: "answerMs"; title: qsTr("Response time") }
}
