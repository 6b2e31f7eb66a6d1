// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// What the change panel shows of a plan: the result, or else the consequences and checks; and its steps.
Column {
    id: details

    required property PlannedChange change
    readonly property bool planned: change.steps.length > 0

    signal stepRuns(Item step)

    function findRunningStep(): void {
        const step = stepRows.itemAt(Array.from(change.steps).findIndex(one => one.progress === StepProgress.Started))
        if (step !== null)
            stepRuns(step)
    }

    spacing: Theme.wide

    Timer { id: afterLayout; interval: 0; onTriggered: details.findRunningStep() }
    // Only the service knows what an undo will do exactly.
    BText {
        width: parent.width
        objectName: "planUndoes"
        text: details.change.verb === "undo" ? Phrases.said(details.change.summary)
            : details.change.undoes === "" ? "" : qsTr("This undoes: %1").arg(Phrases.said(details.change.undoes))
        visible: text !== ""
        wrapMode: Text.Wrap
        color: Theme.color.muted
    }
    PlanOutcome { width: parent.width; change: details.change }
    PlanNews { width: parent.width; change: details.change; visible: details.change.state === ChangeState.Changed }
    Consequences { width: parent.width; rows: details.change.confirmable ? Changes.ofPlan(details.change) : [] }
    PlanChecks { width: parent.width; change: details.change; visible: details.planned && details.change.confirmable }
    CandidatesPart { width: parent.width; change: details.change; visible: details.change.candidates.length > 0 && details.change.confirmable }
    InspectorPart {
        width: parent.width
        title: qsTr("Steps")
        visible: details.planned
        Repeater {
            id: stepRows
            model: details.change.steps
            delegate: PlanStep {
                width: parent.width
                onYChanged: afterLayout.restart()
            }
        }
    }
    InspectorPart {
        width: parent.width
        title: qsTr("Command line")
        visible: details.change.command !== ""
        Item {
            width: parent.width
            implicitHeight: Math.max(command.implicitHeight, copy.height)
            BText {
                id: command
                objectName: "planCommand"
                anchors { left: parent.left; right: copy.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                text: Format.unbroken(details.change.command)
                code: true
                font.pixelSize: Theme.small
                wrapMode: Text.WrapAtWordBoundaryOrAnywhere
            }
            CopyButton {
                id: copy
                objectName: "copyCommand"
                anchors.right: parent.right
                copies: details.change.command
                tip: qsTr("Copy the command")
            }
        }
    }
}
