// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// All notices about the service and about the cluster that is drawn, in the order of their importance.
BannerRow {
    id: banners

    required property PlannedChange change
    required property var facts ///< of the open cluster, or null
    readonly property string clusterAlias: facts?.alias ?? ""
    readonly property bool showsCluster: Navigation.page === "topology" && !Navigation.travels
    readonly property bool showsFindings: showsCluster && !Session.assessed ///< in place of the VerdictBanner
    /// Changes when a banner's button has led somewhere.
    readonly property string place: Navigation.page + Navigation.dialog + Navigation.selectedKey + change.open

    /// Whether the master is dead, and Baton is not about to replace it by itself.
    function isDeadAndHeld(): bool {
        return facts !== null && /^Dead(Co)?Master(AndSomeReplicas)?$/.test(facts.code)
            && ![Gate.Open, Gate.Confirming, Gate.RecoveryInProgress].includes(facts.gate)
    }

    objectName: "banners"
    idleText: qsTr("%n cluster(s)", "", Session.clusterCount) + " · " + qsTr("%n server(s)", "", Session.serverCount)
    onPlaceChanged: unfolded = false

    BBanner {
        objectName: "staleBanner"
        urgency: 2
        active: Session.state === SessionState.Stale
        text: Statements.joined([Words.sessionError(Session.error, Session.address),
            qsTr("Showing the state as of %1.").arg(Format.clock(Session.staleSinceMs)),
            Session.retryAtMs === null ? "" : qsTr("Retrying in %1.").arg(Format.left(Session.retryAtMs))])
        BButton {
            objectName: "signIn"
            visible: Session.error === SessionError.NotAuthorized || Session.error === SessionError.Forbidden
            text: qsTr("Sign in…")
            onClicked: Session.connectTo(Session.address, Session.user, "")
        }
        BButton { objectName: "retry"; text: qsTr("Retry now"); onClicked: Session.retryNow() }
    }
    DemoGuide {}
    BBanner {
        objectName: "nodeBanner"
        urgency: 1
        active: Session.state === SessionState.Live && !Session.nodeHealthy
        text: Session.nodeWhy === "" ? qsTr("This Baton node is unhealthy.")
                                     : qsTr("This Baton node is unhealthy: %1").arg(Session.nodeWhy)
    }
    VerdictBanner { open: banners.facts }
    BBanner {
        objectName: "brakeBanner"
        active: ServiceState.isBraked
        severity: "critical"
        iconName: "gate"
        text: qsTr("The failover brake is engaged: a cluster does not fail over until you release it.")
        BButton { objectName: "releaseBrake"; text: qsTr("Release…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "brake" }
    }
    BBanner {
        objectName: "switchoverBanner"
        urgency: 1
        active: banners.facts?.obstacle === Obstacle.Switchover && banners.showsCluster
        cluster: banners.clusterAlias
        severity: ""
        iconName: "recovery"
        text: qsTr("A switchover is running. Writes pause until the new master is ready; do not make a server writable.")
    }
    ReturnedBanner { change: banners.change; cluster: banners.clusterAlias; isInView: banners.showsFindings; successorKey: banners.facts?.masterKey ?? "" }
    TakeoverBanner { change: banners.change }
    BBanner {
        objectName: "keyringBanner"
        active: Session.keyringError !== ""
        text: Words.keyringError()
        BButton { objectName: "dismissKeyring"; text: qsTr("Close"); onClicked: Session.dismissKeyringError() }
    }
    ForeignBanner { change: banners.change }
    BBanner {
        objectName: "disabledBanner"
        active: Session.recoveriesDisabled
        iconName: "gate"
        text: qsTr("Automatic failover is disabled for all clusters.")
        BButton { objectName: "switchOn"; text: qsTr("Enable…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "recoverySwitch" }
    }
    BBanner {
        readonly property var pause: ServiceState.pauseOf(Navigation.cluster)
        objectName: "pauseBanner"
        active: pause !== null && banners.showsCluster
        cluster: banners.clusterAlias
        iconName: "gate"
        text: pause === null ? "" : qsTr("Automatic failover is paused (%1: %2).").arg(pause.owner).arg(pause.reason)
            + (pause.end ? " " + qsTr("Ends %1.").arg(Format.moment(Date.parse(pause.end))) : "")
        BButton { objectName: "resumeFailover"; text: qsTr("Resume…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "pause" }
    }
    BBanner {
        objectName: "jobBanner"
        active: ServiceState.pausedJobs.length > 0 && !["jobs", "problems"].includes(Navigation.page)
        text: qsTr("Paused jobs: %1").arg(ServiceState.pausedJobs.map(job => job.cluster + " · " + Jobs.title(job)).join(", "))
        BButton { objectName: "showJobs"; text: qsTr("Show"); onClicked: Navigation.page = "jobs" }
    }
    BBanner {
        objectName: "failedNodesBanner"
        active: Session.state === SessionState.Live && Session.failedNodes.length > 0
        text: qsTr("Raft nodes that are down or unhealthy: %1").arg(Array.from(Session.failedNodes).map(node => node.name).join(", "))
    }
    BBanner {
        objectName: "clusterFinding"
        urgency: severity === "critical" || banners.facts?.code === "NoWriteableMasterStructureWarning" ? 1 : 0
        active: banners.facts !== null && banners.facts.sentence !== "" && banners.showsFindings
        cluster: banners.clusterAlias
        severity: banners.facts === null || Findings.onlyStructure(banners.facts.code) ? "warning" : Words.severityName(banners.facts.severity)
        text: banners.facts === null ? "" : Findings.named(banners.facts.findingKey, banners.facts.code, banners.facts.sentence)
        note: banners.facts === null ? "" : Words.gate(banners.facts.gate)
        noteIcon: banners.facts !== null && (banners.facts.gate === Gate.Open || banners.facts.gate === Gate.RecoveryInProgress) ? "recovery" : "gate"
        BButton {
            readonly property string successor: banners.facts?.readiness?.successorTitle ?? ""
            objectName: "failOverDead"
            visible: banners.isDeadAndHeld()
            enabled: Session.mayWrite && banners.change.state !== ChangeState.Running
            text: successor === "" ? qsTr("Fail over now…") : qsTr("Fail over to %1 now…").arg(successor)
            onClicked: banners.change.previewOn(banners.facts.findingKey, "force-master-failover")
        }
    }
}
