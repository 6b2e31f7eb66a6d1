// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// A change of the topology before, while and after it runs. It takes the place of the inspector, so that the drawing
/// stays visible and usable.
FocusScope {
    id: sheet

    required property PlannedChange change
    readonly property int changeState: change.state
    readonly property bool planned: change.steps.length > 0
    /// The confirmed plan was out of date. The new one has to be read first, so a second press of the same key must not confirm it.
    readonly property bool outdated: change.state === ChangeState.Changed

    signal closed

    function revealRunningStep() {
        const step = stepRows.itemAt(change.steps.findIndex(one => one.progress === StepProgress.Started))
        if (step !== null)
            scroller.contentY = Math.max(0, Math.min(scroller.contentHeight - scroller.height, step.mapToItem(body, 0, 0).y - scroller.height / 2))
    }

    objectName: "planSheet"
    visible: change.open
    Accessible.role: Accessible.Pane
    Accessible.name: qsTr("Plan")
    Keys.onEscapePressed: event => {
        event.accepted = change.state !== ChangeState.Running
        change.close()
    }
    onChangeStateChanged: {
        if (changeState !== ChangeState.Running)
            scroller.contentY = 0 // the result stands at the top
        if (changeState === ChangeState.Planning)
            scroller.forceActiveFocus()
    }
    onOutdatedChanged: if (outdated && activeFocus && change.nameToType === "") scroller.forceActiveFocus()
    onVisibleChanged: {
        if (visible)
            scroller.forceActiveFocus()
        else
            closed()
    }

    Rectangle { anchors.fill: parent; color: Theme.color.surface }
    Rectangle {
        width: scroller.activeFocus ? 2 * Theme.focusWidth : 1
        height: parent.height
        color: scroller.activeFocus ? Theme.color.accent : Theme.color.line
        z: 1
    }
    Flickable {
        id: scroller
        objectName: "planScroller"
        anchors { left: parent.left; right: parent.right; top: parent.top; bottom: footer.top; leftMargin: 1 }
        contentWidth: width
        contentHeight: body.implicitHeight + 2 * Theme.wide
        clip: true
        focus: true
        boundsBehavior: Flickable.StopAtBounds
        activeFocusOnTab: true
        ScrollBar.vertical: VBar {}
        Keys.onUpPressed: contentY = Math.max(0, contentY - 60)
        Keys.onDownPressed: contentY = Math.max(0, Math.min(contentHeight - height, contentY + 60))

        Column {
            id: body
            x: Theme.wide
            y: Theme.wide
            width: scroller.width - 2 * Theme.wide
            spacing: Theme.wide

            BText {
                objectName: "planSentence"
                width: parent.width
                text: Format.unbroken(Plans.sentence(sheet.change))
                wrapMode: Text.Wrap
                font.pixelSize: Theme.title
                font.weight: Font.DemiBold
                Accessible.role: Accessible.Heading
            }
            // Only the service knows what an undo will do exactly.
            BText {
                width: parent.width
                objectName: "planUndoes"
                text: sheet.change.verb === "undo" ? Phrases.said(sheet.change.summary)
                    : sheet.change.undoes === "" ? "" : qsTr("This undoes: %1").arg(Phrases.said(sheet.change.undoes))
                visible: text !== ""
                wrapMode: Text.Wrap
                color: Theme.color.muted
            }
            PlanOutcome { width: parent.width; change: sheet.change }
            PlanNews { width: parent.width; change: sheet.change; visible: sheet.change.state === ChangeState.Changed }
            PlanAfterwards { width: parent.width; afterwards: sheet.change.afterwards; visible: Boolean(afterwards) && sheet.change.confirmable }
            PlanChecks { width: parent.width; change: sheet.change; visible: sheet.planned && sheet.change.confirmable }
            CandidatesPart { width: parent.width; change: sheet.change; visible: sheet.change.candidates.length > 0 && sheet.change.confirmable }
            InspectorPart {
                width: parent.width
                title: qsTr("Steps")
                visible: sheet.planned
                Repeater {
                    id: stepRows
                    model: sheet.change.steps
                    delegate: PlanStep {
                        width: parent.width
                        onYChanged: Qt.callLater(sheet.revealRunningStep)
                    }
                }
            }
            InspectorPart {
                width: parent.width
                title: qsTr("Command line")
                visible: sheet.change.command !== ""
                Item {
                    width: parent.width
                    implicitHeight: Math.max(command.implicitHeight, copy.height)
                    BText {
                        id: command
                        objectName: "planCommand"
                        anchors { left: parent.left; right: copy.left; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
                        text: Format.unbroken(sheet.change.command)
                        code: true
                        font.pixelSize: Theme.small
                        wrapMode: Text.WrapAtWordBoundaryOrAnywhere
                    }
                    CopyButton {
                        id: copy
                        objectName: "copyCommand"
                        anchors.right: parent.right
                        copies: sheet.change.command
                        tip: qsTr("Copy the command")
                    }
                }
            }
        }
    }
    PlanFooter {
        id: footer
        anchors { left: parent.left; right: parent.right; bottom: parent.bottom; leftMargin: 1 }
        change: sheet.change
        hasKeys: sheet.activeFocus
    }
}
