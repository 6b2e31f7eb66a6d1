// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// One step of a plan: its number or progress, the server, the reason, and how long it may take. A line above the first
/// step that cannot be undone says so.
Column {
    id: step

    required property int index
    required property var modelData
    readonly property bool isExpected: modelData.unreachable === true
    readonly property int progress: isExpected ? StepProgress.Skipped : modelData.progress
    readonly property color ink: progress === StepProgress.Failed ? Theme.color.critical : progress === StepProgress.Started ? Theme.color.accent
                               : progress === StepProgress.Done ? Theme.color.good : Theme.color.muted

    objectName: "planStep:" + (index + 1)
    spacing: Theme.gap
    opacity: modelData.forecast && progress === StepProgress.Planned ? 0.75 : 1
    Accessible.role: Accessible.ListItem
    Accessible.name: [title.text, Plans.progress(progress)].filter(part => part !== "").join(", ")

    Column {
        objectName: "noReturn"
        width: parent.width
        spacing: Theme.unit
        visible: step.modelData.noReturn
        Rectangle { width: parent.width; height: 2; color: Theme.color.warning }
        BText {
            width: parent.width
            text: qsTr("No rollback after this point")
            wrapMode: Text.Wrap
            font.pixelSize: Theme.small
            font.weight: Font.DemiBold
            color: Theme.color.warning
        }
    }
    Item {
        width: parent.width
        implicitHeight: Math.max(words.implicitHeight, 5 * Theme.unit)
        Rectangle {
            id: bullet
            width: 5 * Theme.unit
            height: width
            radius: width / 2
            color: "transparent"
            border.color: step.progress === StepProgress.Planned ? Theme.color.outline : step.ink
            BText {
                anchors.centerIn: parent
                text: step.progress === StepProgress.Planned ? step.index + 1 : ""
                digits: true
                font.pixelSize: Theme.small
                color: Theme.color.muted
            }
            Icon {
                anchors.centerIn: parent
                name: Plans.progressIcon(step.progress)
                size: 12
                weight: 2
                color: step.ink
            }
        }
        Column {
            id: words
            anchors { left: bullet.right; leftMargin: Theme.gap; right: parent.right }
            spacing: 2
            BText {
                id: title
                width: parent.width
                text: Format.unbroken(Plans.step(step.modelData.kind, step.modelData.target, step.modelData.other))
                wrapMode: Text.Wrap
                font.weight: step.modelData.isNew || step.progress === StepProgress.Started ? Font.DemiBold : Font.Normal
            }
            BText {
                objectName: "stepReason"
                width: parent.width
                text: Format.unbroken(Phrases.said(step.modelData.progress === StepProgress.Failed ? step.modelData.outcome : step.modelData.why))
                visible: text !== ""
                wrapMode: Text.Wrap
                font.pixelSize: Theme.small
                color: Theme.color.muted
            }
            BText {
                objectName: "stepTime:" + step.modelData.kind
                width: parent.width
                text: [step.modelData.isNew ? qsTr("new") : "",
                       step.progress === StepProgress.Planned ? "" : step.isExpected ? Plans.expectedFailure() : Plans.progress(step.progress),
                       step.modelData.tookMs !== null ? Format.milliseconds(step.modelData.tookMs)
                       : step.modelData.budgetMs > 0 && step.progress <= StepProgress.Started ? qsTr("%1 at most").arg(Format.milliseconds(step.modelData.budgetMs)) : ""]
                      .filter(part => part !== "").join(" · ")
                visible: text !== ""
                wrapMode: Text.Wrap
                font.pixelSize: Theme.small
                color: step.progress === StepProgress.Planned ? Theme.color.muted : step.ink
            }
        }
    }
}
