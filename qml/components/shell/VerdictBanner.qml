// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The most urgent problem of all clusters, with its cause and one button. Not where the page already begins with one as urgent.
BBanner {
    id: banner

    required property var open ///< the facts of the open cluster, or null
    readonly property var facts: finder.current
    readonly property bool isOnPage: Navigation.page === "clusters" || Navigation.page === "problems"
        || (Navigation.page === "topology" && !Navigation.travels && open?.problem?.severity === facts?.problem?.severity)
    readonly property ClusterFacts finder: ClusterFacts { name: Session.worstCluster }

    objectName: "verdictBanner"
    active: Boolean(facts?.problem) && !isOnPage && Session.state === SessionState.Live
    urgency: facts?.problem?.severity === "failed" ? 2 : severity === "critical" ? 1 : 0
    cluster: active ? facts?.alias + " · " + Statements.stateName(facts?.problem) : ""
    severity: facts?.severity === Severity.Critical ? "critical" : "warning"
    text: Format.titled(Phrases.said(facts?.problem))
    note: Format.titled(Phrases.said(Statements.sequel(facts)))

    AdviceButton { id: advice; cluster: banner.facts?.name ?? ""; problem: banner.facts?.cause; command: problem?.commands[0] }
    // A step that can lose rows is offered only beside its price and the safe way.
    BButton {
        objectName: "showProblem"
        visible: !advice.isOffered
        text: qsTr("Show")
        onClicked: {
            Navigation.openCluster(banner.facts.name)
            Navigation.select("")
        }
    }
}
