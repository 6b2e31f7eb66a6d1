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
    /// What the headline above the drawing says, and so is not repeated here.
    readonly property bool hasHeadline: Navigation.page === "topology" && Session.state === SessionState.Live
    readonly property var headlined: hasHeadline && facts?.problem ? Array.from(new Set([facts.problem.text, facts.cause?.text])) : []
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
        objectName: "nextStep"
        width: parent.width
        title: advice.hasStep ? qsTr("What to do") : qsTr("Details")
        visible: view.headlined.length > 0 && !advice.isEmpty
        NextStep {
            id: advice
            width: parent.width
            ink: Theme.color.text
            cluster: view.cluster
            problem: view.facts?.cause ?? null
            // A step that can lose rows stands only beside the safe way.
            shown: problem?.riskyCommand ? [] : [Statements.sequel(view.facts)?.text, problem?.commands[0]?.line]
        }
    }
    InspectorPart {
        width: parent.width
        title: view.headlined.length > 0 ? qsTr("Other problems") : qsTr("Problems")
        visible: problems.count > view.headlined.length
        ListView {
            id: problems
            x: -Theme.gap
            width: view.width + 2 * Theme.gap
            height: Math.min(contentHeight, 400) // a cluster may have thousands; only those in view are made
            clip: true
            interactive: contentHeight > height
            model: FindingsModel { cluster: view.cluster }
            ScrollBar.vertical: VBar {}
            delegate: FindingRow {
                width: ListView.view.width
                height: isHeadlined ? 0 : implicitHeight
                visible: !isHeadlined
                namesCluster: false
                readonly property bool isHeadlined: view.headlined.includes(problem?.text)
            }
        }
    }
    InspectorPart {
        width: parent.width
        title: qsTr("Status")
        visible: view.facts !== null
        FactRow { width: parent.width; name: qsTr("Domain"); value: view.facts === null ? "" : view.facts.domain }
        LinkRow {
            width: parent.width
            name: qsTr("Master")
            value: view.facts === null ? "" : view.facts.masterTitle
            key: view.facts === null ? "" : view.facts.masterKey
        }
        FactRow { width: parent.width; name: qsTr("Max lag"); value: view.facts === null || view.hasHeadline ? "" : Format.lag(view.facts.worstLagSeconds); digits: true }
        FactRow {
            width: parent.width
            name: qsTr("Failover time")
            value: view.isWatched && view.readiness?.ready ? qsTr("%1, at worst %2").arg(Format.milliseconds(view.readiness.expectedMs)).arg(Format.milliseconds(view.readiness.worstMs)) : ""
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
        BButton { objectName: "rollingRestart"; visible: ServiceState.offers("rolling-restart"); small: true; text: qsTr("Rolling restart…"); onClicked: Navigation.dialog = "rolling-restart" }
        BButton { objectName: "scheduleSwitchover"; visible: ServiceState.offers("schedule-switchover"); small: true; text: qsTr("Schedule switchover…"); onClicked: Navigation.dialog = "schedule-switchover" }
        BButton {
            objectName: "pauseFailover"
            visible: ServiceState.offers("pause")
            small: true
            text: ServiceState.pauseOf(view.cluster) === null ? qsTr("Pause failover…") : qsTr("Resume failover…")
            onClicked: Navigation.dialog = "pause"
        }
    }
    DrainsPart { width: parent.width; concerns: one => one.cluster === Session.aliasOf(view.cluster) }
    JobsPart { width: parent.width; jobs: JobsModel { subject: view.cluster; active: view.isWatched } }
    CurvesPart { width: parent.width; curves: history; measure: "lagSeconds"; title: qsTr("Lag over time") }
    CheckupPart { width: parent.width; checks: view.readiness?.checks ?? [] }
    RecoveriesPart { width: parent.width; cluster: view.cluster }
    PoolsPart { width: parent.width; cluster: view.cluster; active: view.isWatched }
    CurvesPart { width: parent.width; curves: history; measure: "answerMs"; title: qsTr("Response time") }
}
