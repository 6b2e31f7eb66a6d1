// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The result of a change, or the reason why there is no plan.
Column {
    id: outcome

    required property PlannedChange change
    readonly property int state: change.state
    readonly property bool isPartial: state === ChangeState.Done && change.errors.length > 0
    readonly property bool hasLost: state === ChangeState.Done && change.knownLoss > 0
    /// Only the leader's feed would have reported that the change began.
    readonly property bool mayHaveBegun: change.sent && change.refusal === Refusal.Said && !(Session.isLeader && Session.state === SessionState.Live)

    spacing: Theme.gap
    visible: state !== ChangeState.Ready && state !== ChangeState.Changed
    onStateChanged: if (state === ChangeState.Unsure) patience.restart()

    Timer { id: patience; interval: 30000 } // a request that has never arrived leaves no record
    MarkRow {
        objectName: "planOutcome"
        width: parent.width
        iconName: outcome.hasLost ? "problem" : outcome.isPartial ? "lagging" : outcome.state === ChangeState.Done ? "ok" : outcome.state === ChangeState.Refused ? "gate"
                : outcome.state === ChangeState.Failed ? "notReplicating" : outcome.state === ChangeState.Unsure ? "unknown" : "recovery"
        ink: outcome.hasLost ? Theme.color.critical : outcome.isPartial ? Theme.color.warning : outcome.state === ChangeState.Done ? Theme.color.good
           : outcome.state === ChangeState.Failed || outcome.state === ChangeState.Unsure ? Theme.color.critical : Theme.color.text
        text: {
            switch (outcome.state) {
            case ChangeState.Planning: return qsTr("Planning…")
            case ChangeState.Running: return qsTr("Running")
            case ChangeState.Done: return outcome.isPartial ? qsTr("Partly done") : outcome.hasLost ? qsTr("Done, but transactions were lost")
                : outcome.change.measuredOutageMs === null ? qsTr("Done")
                : qsTr("Done. Write outage: %1").arg(Format.milliseconds(outcome.change.measuredOutageMs))
            case ChangeState.Refused: return outcome.change.refusal === Refusal.None ? Changes.withdrawn()
                : outcome.mayHaveBegun ? qsTr("Failed. The audit shows whether anything was changed.") : qsTr("Refused. Nothing was changed.")
            case ChangeState.Failed: return outcome.change.undone ? qsTr("Failed. All steps were rolled back.") : qsTr("Failed")
            case ChangeState.Unsure: return outcome.change.replacesMaster && patience.running ? qsTr("Result unknown: the connection was lost. Waiting for the leader's record…")
                : qsTr("Result unknown: the connection was lost. Check the audit before you try again.")
            default: return ""
            }
        }
    }
    LossRow {
        width: parent.width
        visible: outcome.state === ChangeState.Done && text !== ""
        known: outcome.change.knownLoss
        whyUnknown: outcome.isPartial && outcome.change.unknownLoss === "" ? undefined : outcome.change.unknownLoss
    }
    ErrorNote {
        objectName: "planError"
        width: parent.width
        visible: text !== ""
        // A successful change may have left some servers where they were.
        text: outcome.state === ChangeState.Done ? outcome.change.errors.map(error => Phrases.said(error)).join("\n") : outcome.state < ChangeState.Refused ? "" : [Plans.refusal(outcome.change.refusal, outcome.change.codedMessage)]
              .concat(outcome.change.errors.filter(error => !outcome.change.message.includes(error)).map(error => Phrases.said(error))).filter(part => part !== "").join("\n")
    }
    MarkRow {
        objectName: "planRemarks"
        width: parent.width
        visible: outcome.state === ChangeState.Done && text !== ""
        iconName: "lagging"
        ink: Theme.color.warning
        text: Phrases.said(outcome.change.remarks)
    }
    Flow {
        width: parent.width
        spacing: Theme.gap
        visible: outcome.state === ChangeState.Failed || outcome.state === ChangeState.Refused
        BButton { objectName: "planAgain"; text: qsTr("Try again"); onClicked: outcome.change.again() }
        BButton {
            readonly property var obstacle: outcome.change.obstacle
            objectName: "endObstacle"
            visible: obstacle !== null
            text: qsTr("KILL %1…").arg(obstacle?.session ?? "")
            onClicked: outcome.change.previewOn(obstacle.key, "kill-session", obstacle.session)
        }
    }
}
