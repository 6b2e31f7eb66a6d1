// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The window while there is a picture: strip above, rail on the left, page, inspector on the right.
FocusScope {
    id: bench

    readonly property alias canvas: topology.canvas
    readonly property PlannedChange change: plans.current
    readonly property alias drain: draining
    readonly property alias commands: actions
    readonly property alias banners: notices

    function search() { strip.search() }
    /// Gives the keyboard to the visible page.
    function focusPage() {
        if (Navigation.page === "topology")
            topology.focusDrawing()
        else if (Navigation.page === "recoveries")
            recoveries.focusList()
        else if (Navigation.page === "clusters")
            clusters.focusList()
        else
            otherPage.forceActiveFocus()
    }

    onChangeChanged: if (change?.open) draining.close()

    OpenChanges { id: plans }
    DrainChange { id: draining }
    ClusterLoader { subject: Navigation.cluster; active: Session.state === SessionState.Live }
    Commands { id: actions; canvas: topology.canvas; changes: plans }
    Rectangle { anchors.fill: parent; color: Theme.color.window }
    ColumnLayout {
        anchors.fill: parent
        spacing: 0
        HeaderStrip {
            id: strip
            Layout.fillWidth: true
            z: 2
            commands: actions
            onSearched: bench.focusPage()
        }
        Banners { id: notices; Layout.fillWidth: true; z: 1; changes: plans; facts: topology.facts }
        RowLayout {
            Layout.fillWidth: true
            Layout.fillHeight: true
            spacing: 0
            Rail { Layout.fillHeight: true }
            StackLayout {
                Layout.fillWidth: true
                Layout.fillHeight: true
                currentIndex: ({ clusters: 0, topology: 1, recoveries: 2 })[Navigation.page] ?? 3
                ClustersPage { id: clusters; objectName: "clustersPage" }
                TopologyPage { id: topology; objectName: "topologyPage"; change: bench.change; commands: actions }
                RecoveriesPage { id: recoveries; objectName: "recoveriesPage" }
                // These are made when they are looked at: they ask the service, or follow every server.
                Loader {
                    id: otherPage
                    source: ({ problems: "ProblemsPage.qml", audit: "AuditPage.qml", nodes: "NodesPage.qml", jobs: "JobsPage.qml" })[Navigation.page] ?? ""
                    onLoaded: {
                        item.focus = true
                        forceActiveFocus()
                    }
                }
            }
            Item {
                Layout.fillHeight: true
                Layout.preferredWidth: Math.max(280, Math.min(360, bench.width / 4.5))
                visible: bench.change.open || draining.open || !(["problems", "audit", "nodes", "jobs"].includes(Navigation.page) || Navigation.page === "topology" && Navigation.travels)
                Inspector { objectName: "inspector"; anchors.fill: parent; visible: !sheet.visible }
                PlanSheet { id: sheet; anchors.fill: parent; changes: plans; drain: draining; onClosed: bench.focusPage() }
            }
        }
    }
    DowntimeDialog {}
    PromotionDialog {}
    TagsDialog {}
    MaintenanceDialog {}
    ForgetDialog {}
    TendingDialog {}
    SessionsDialog {}
    PurgeDialog {}
    AcknowledgeDialog {}
    RecoverySwitchDialog {}
    JobDialog { name: "rolling-restart" }
    JobDialog { name: "schedule-switchover" }
    AbortDialog {}
    PauseDialog {}
    BrakeDialog {}
    Connections {
        target: bench.change
        function onChanged() { if (bench.change.open) draining.close() }
    }
    Connections {
        target: Session
        function onAddressChanged() { draining.close() }
    }
    Connections {
        target: Navigation
        function onPageChanged() { bench.focusPage() }
        function onTravelsChanged() { bench.focusPage() }
        function onDrainAsked(verb, kind, name, owner) {
            plans.leave()
            draining.begin(verb, kind, name, owner)
        }
        function onMoveAsked(operation) { plans.available().preview(operation) }
        function onPlanAsked(key, verb, value) {
            if (verb === "force-master-takeover")
                plans.available().previewTakeoverBy(key)
            else
                plans.available().previewOn(key, verb, value)
        }
    }
}
