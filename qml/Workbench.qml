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
    readonly property alias change: plan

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

    PlannedChange { id: plan }
    ClusterLoader { subject: Navigation.cluster; active: Session.state === SessionState.Live }
    Commands { id: actions; canvas: topology.canvas; change: plan }
    Rectangle { anchors.fill: parent; color: Theme.color.window }
    ColumnLayout {
        anchors.fill: parent
        spacing: 0
        HeaderStrip {
            id: strip
            Layout.fillWidth: true
            z: 1
            commands: actions
            onSearched: bench.focusPage()
        }
        Loader { Layout.fillWidth: true; active: Session.teaches; visible: active; sourceComponent: DemoGuide {} }
        BBanner {
            objectName: "staleBanner"
            Layout.fillWidth: true
            visible: Session.state === SessionState.Stale
            text: [Words.sessionError(Session.error, Session.address),
                qsTr("Showing the state as of %1.").arg(Format.clock(Session.staleSinceMs)),
                Session.retryAtMs === null ? "" : qsTr("Retrying in %1.").arg(Format.left(Session.retryAtMs))]
                .filter(part => part !== "").join(" ")
            BButton {
                objectName: "signIn"
                visible: Session.error === SessionError.NotAuthorized || Session.error === SessionError.Forbidden
                text: qsTr("Sign in…")
                onClicked: Session.connectTo(Session.address, Session.user, "")
            }
            BButton { objectName: "retry"; text: qsTr("Retry now"); onClicked: Session.retryNow() }
        }
        BBanner {
            objectName: "disabledBanner"
            Layout.fillWidth: true
            visible: Session.recoveriesDisabled
            iconName: "gate"
            text: qsTr("Automatic failover is disabled for all clusters.")
            BButton { objectName: "switchOn"; text: qsTr("Enable…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "recoverySwitch" }
        }
        BBanner {
            objectName: "brakeBanner"
            Layout.fillWidth: true
            visible: ServiceState.isBraked
            severity: "critical"
            iconName: "gate"
            text: qsTr("The failover brake is engaged: a cluster does not fail over until you release it.")
            BButton { objectName: "releaseBrake"; text: qsTr("Release…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "brake" }
        }
        BBanner {
            objectName: "jobBanner"
            Layout.fillWidth: true
            visible: ServiceState.pausedJobs.length > 0 && !["jobs", "problems"].includes(Navigation.page)
            text: qsTr("Paused jobs: %1").arg(ServiceState.pausedJobs.map(job => job.cluster + " · " + Jobs.title(job)).join(", "))
            BButton { objectName: "showJobs"; text: qsTr("Show"); onClicked: Navigation.page = "jobs" }
        }
        BBanner {
            objectName: "nodeBanner"
            Layout.fillWidth: true
            visible: Session.state === SessionState.Live && !Session.nodeHealthy
            text: Session.nodeWhy === "" ? qsTr("This Baton node is unhealthy.")
                                         : qsTr("This Baton node is unhealthy: %1").arg(Session.nodeWhy)
        }
        BBanner {
            objectName: "failedNodesBanner"
            Layout.fillWidth: true
            visible: Session.state === SessionState.Live && Session.failedNodes.length > 0
            text: qsTr("Raft nodes that are down or unhealthy: %1").arg(Session.failedNodes.map(node => node.name).join(", "))
        }
        BBanner {
            objectName: "keyringBanner"
            Layout.fillWidth: true
            visible: Session.keyringError !== ""
            text: Words.keyringError()
            BButton { objectName: "dismissKeyring"; text: qsTr("Close"); onClicked: Session.dismissKeyringError() }
        }
        TakeoverBanner { Layout.fillWidth: true; change: plan }
        ForeignBanner { Layout.fillWidth: true; change: plan }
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
                TopologyPage { id: topology; objectName: "topologyPage"; change: plan; commands: actions }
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
                visible: plan.open || !(["problems", "audit", "nodes", "jobs"].includes(Navigation.page) || Navigation.page === "topology" && Navigation.travels)
                Inspector { objectName: "inspector"; anchors.fill: parent; visible: !sheet.visible }
                PlanSheet { id: sheet; anchors.fill: parent; change: plan; onClosed: bench.focusPage() }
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
        target: Navigation
        function onPageChanged() { bench.focusPage() }
        function onTravelsChanged() { bench.focusPage() }
        function onPlanAsked(key, verb, value) {
            if (verb === "force-master-takeover")
                plan.previewTakeoverBy(key)
            else
                plan.previewOn(key, verb, value)
        }
    }
}
