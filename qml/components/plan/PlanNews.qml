// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The topology changed after the plan was made: shows the differences. New steps are marked in the list of steps.
Rectangle {
    id: news

    required property PlannedChange change

    objectName: "planNews"
    implicitHeight: words.implicitHeight + 2 * Theme.pad
    radius: Theme.radius
    color: Theme.color.warningGround
    Accessible.role: Accessible.AlertMessage
    Accessible.name: head.text

    Column {
        id: words
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad }
        spacing: Theme.unit
        BText {
            id: head
            width: parent.width
            text: qsTr("The plan has changed. Nothing was done.")
            wrapMode: Text.Wrap
            font.weight: Font.DemiBold
            color: Theme.color.warning
        }
        BText { width: parent.width; text: Phrases.said(news.change.codedMessage); visible: text !== ""; wrapMode: Text.Wrap }
        BText {
            objectName: "formerPlan"
            width: parent.width
            text: Phrases.said(news.change.formerSummary) === Phrases.said(news.change.summary) ? "" : qsTr("Before: %1").arg(Phrases.said(news.change.formerSummary))
            visible: text !== ""
            wrapMode: Text.Wrap
            color: Theme.color.muted
        }
        Repeater {
            model: news.change.differences
            delegate: BText {
                required property var modelData
                width: parent.width
                text: qsTr("Removed: %1").arg(Plans.step(modelData.kind, modelData.target, modelData.other))
                wrapMode: Text.Wrap
                color: Theme.color.muted
            }
        }
    }
}
