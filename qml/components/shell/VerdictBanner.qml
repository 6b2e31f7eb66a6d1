// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The most urgent problem of all clusters, with its cause and one button. Among equals, the open cluster comes first.
BBanner {
    id: banner

    required property var open ///< the facts of the open cluster, or null
    readonly property var worst: finder.current
    readonly property var facts: open?.problem && open.problem.severity === worst?.problem?.severity ? open : worst
    readonly property ClusterFacts finder: ClusterFacts { name: Session.worstCluster }

    objectName: "verdictBanner"
    active: Boolean(facts?.problem)
    urgency: facts?.problem?.severity === "failed" ? 2 : severity === "critical" ? 1 : 0
    cluster: active ? facts?.alias + " · " + Statements.stateName(facts?.problem) : ""
    severity: facts?.severity === Severity.Critical ? "critical" : "warning"
    text: Phrases.verdict(facts?.problem)
    note: Phrases.verdict(facts?.cause?.text === facts?.problem?.text ? facts?.cause?.action : facts?.cause)

    AdviceButton { id: advice; cluster: banner.facts?.name ?? ""; problem: banner.facts?.cause; command: problem?.commands[0] }
    // A step that can lose rows is offered only beside its price and the safe way.
    BButton {
        objectName: "showProblem"
        visible: !advice.command
        text: qsTr("Show")
        onClicked: {
            Navigation.openCluster(banner.facts.name)
            Navigation.select("")
        }
    }
}
