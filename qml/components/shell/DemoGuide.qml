// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// In the demonstration: says what happens to the cluster on which a failover is played, and why, and lets the user kill its master.
BBanner {
    id: guide

    readonly property QtObject stage: finder.item?.current ?? null
    readonly property bool isDying: stage !== null && (stage.recovering || !Findings.onlyStructure(stage.code))
    readonly property bool isAfter: stage !== null && stage.downtimedCount > 0

    /// The demo opens on the drawing of that cluster.
    function openStage(): void {
        if (Session.teaches && stage !== null && Navigation.cluster === "")
            Navigation.openCluster(stage.name)
    }

    onStageChanged: Qt.callLater(openStage)
    objectName: "demoGuide"
    active: Session.teaches
    urgency: 2
    severity: ""
    iconName: "note"
    text: stage === null ? ""
        : stage.recovering ? qsTr("The failure is confirmed. The most up-to-date replica applies its relay log and is promoted. The others then replicate from it.")
        : isDying ? qsTr("The master is unreachable. Before a failover, Baton checks whether the replicas can still reach it.")
        : isAfter ? qsTr("%1 is the new master. If the old master returns, Baton makes it read-only. The Recoveries page lists each step.").arg(stage.masterTitle)
        : qsTr("These servers are simulated. Drag a replica onto another server, or kill a master and watch the failover.")

    Loader { id: finder; active: guide.active; visible: false; sourceComponent: ClusterFacts { name: "shop-main" } }
    BButton {
        objectName: "killMaster"
        visible: !guide.isDying && !guide.isAfter
        text: qsTr("Kill the master of shop-main")
        onClicked: {
            Navigation.openCluster(guide.stage.name)
            Session.killDemoMaster()
        }
    }
    BButton {
        objectName: "watchStage"
        visible: (guide.isDying || guide.isAfter) && (Navigation.page !== "topology" || Navigation.cluster !== guide.stage.name)
        text: qsTr("Show")
        onClicked: Navigation.openCluster(guide.stage.name)
    }
}
