// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The latest takeover, until an operator acknowledges it.
BBanner {
    id: banner

    property string closed ///< the planned switch whose banner the user has closed
    property int formerRank: -1

    objectName: "takeoverBanner"
    cluster: Words.clusterOf(latest.successorKey)
    active: latest.uid !== "" && latest.uid !== closed
    severity: latest.acknowledged ? "" : "warning"
    iconName: "recovery"
    text: (latest.acknowledged ? qsTr("Switchover: %1 took over from %2 %3.") : qsTr("%1 took over from %2 %3."))
        .arg(Session.titleOf(latest.successorKey)).arg(Session.titleOf(latest.failedKey)).arg(Format.ago(latest.endedMs))
    note: Format.titled(Phrases.said(Array.from(failed.assessedProblems).find(problem => problem.code === "lost-transactions")))
    noteIcon: "problem"

    onRankChanged: {
        if (rank >= 0 && rank < formerRank) // it has moved under the pointer
            pause.restart()
        formerRank = rank
    }

    LatestTakeover { id: latest }
    ServerDetails { id: failed; key: latest.failedKey }
    ServerDetails { id: successor; key: latest.successorKey }
    BlockerPrices { id: prices; command: successor.known && !latest.acknowledged ? "ack-cluster-recoveries" : ""; cluster: successor.cluster }
    MarkRequests {
        id: request
        // The dialog asks again, and shows why it is refused.
        onAsked: if (!asking && refusals.length > 0) Navigation.acknowledge(latest.uid, latest.failedKey)
    }
    // The second click of a double click must not acknowledge the takeover that is shown next.
    Timer { id: pause; interval: 700 }
    BButton {
        objectName: "moreTakeovers"
        quiet: true
        visible: latest.others > 0
        text: qsTr("Other recoveries: %1").arg(latest.others)
        onClicked: Navigation.page = "recoveries"
    }
    BButton {
        objectName: "acknowledgeTakeover"
        visible: !latest.acknowledged
        enabled: Session.mayWrite && !pause.running
        text: qsTr("Mark as handled") + (prices.found.length > 0 ? "…" : "")
        tip: qsTr("Allows the next failover of this cluster")
        onClicked: {
            if (prices.found.length > 0)
                return Navigation.acknowledge(latest.uid, latest.failedKey)
            pause.restart()
            request.keys = [latest.failedKey]
            request.acknowledge(latest.uid, "seen by " + Words.owner())
        }
    }
    BButton {
        objectName: "closeTakeover"
        visible: latest.acknowledged
        quiet: true
        iconName: "close"
        tip: qsTr("Close")
        onClicked: banner.closed = latest.uid
    }
}
