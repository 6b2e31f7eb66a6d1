// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// All notices about the service and about the fleet, in the order of their importance.
BannerRow {
    id: banners

    required property OpenChanges changes
    required property var facts ///< of the open cluster, or null
    /// Changes when a banner's button has led somewhere.
    readonly property string place: Navigation.page + Navigation.dialog + Navigation.selectedKey + changes.current.open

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
    TakeoverBanner {}
    BBanner {
        objectName: "keyringBanner"
        active: Session.keyringError !== ""
        text: Words.keyringError()
        BButton { objectName: "dismissKeyring"; text: qsTr("Close"); onClicked: Session.dismissKeyringError() }
    }
    Repeater {
        model: banners.changes.others.length
        delegate: HiddenChange {
            required property int index
            change: banners.changes.others[index]
            onShowAsked: banners.changes.show(change)
        }
    }
    ForeignBanner { own: banners.changes.confirmed }
    BBanner {
        objectName: "disabledBanner"
        active: Session.recoveriesDisabled
        iconName: "gate"
        text: qsTr("Automatic failover is disabled for all clusters.")
        BButton { objectName: "switchOn"; text: qsTr("Enable…"); enabled: Session.mayWrite; onClicked: Navigation.dialog = "recoverySwitch" }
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
        objectName: "olderServiceBanner"
        active: Session.state === SessionState.Live && !Session.assessed
        severity: ""
        iconName: "note"
        text: qsTr("This service is too old to assess its clusters, so the console shows only facts and analysis results. Upgrade the service.")
    }
}
