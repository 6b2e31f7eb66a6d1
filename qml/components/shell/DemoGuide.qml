// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// In the demonstration: says what happens to the cluster on which a failover is played, and why, and lets the user kill its master.
BBanner {
    id: guide

    readonly property QtObject stage: finder.current
    readonly property bool isDying: stage !== null && (stage.recovering || !Findings.onlyStructure(stage.code))
    readonly property bool isAfter: stage !== null && stage.downtimedCount > 0

    objectName: "demoGuide"
    severity: ""
    iconName: "note"
    text: stage === null ? ""
        : stage.recovering ? qsTr("The death is proven. The replica with the newest data applies what it has received, takes writes, and the others follow it.")
        : isDying ? qsTr("The master does not answer. Baton does not trust its own view alone: it asks the replicas whether they still reach it.")
        : isAfter ? qsTr("%1 is the master now. The dead one is marked as lost, so that it takes no writes when it returns. Recoveries has each step.").arg(stage.masterTitle)
        : qsTr("This fleet is made up, and nothing can break. Drag a replica onto another server, or kill a master and watch.")

    ClusterFacts { id: finder; name: nameOf("shop-main") }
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
