// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The number of problems, or why there may be more than are known; opens their list, worst first.
BButton {
    id: button

    readonly property string doubt: Words.doubt()

    objectName: "problemsButton"
    quiet: true
    iconName: Session.problemCount > 0 ? "problem" : doubt !== "" ? "gate" : "ok"
    text: Session.problemCount > 0 ? qsTr("%n problem(s)", "", Session.problemCount) : doubt !== "" ? doubt : qsTr("All healthy")
    on: panel.opened
    onClicked: panel.opened ? panel.close() : panel.open()

    Popup {
        id: panel
        closePolicy: Popup.CloseOnEscape | Popup.CloseOnPressOutsideParent
        objectName: "problemsPanel"
        x: button.width - width
        y: button.height + Theme.unit
        width: 420
        height: Math.min(contentHeight + 2 * padding, 480)
        contentHeight: well.visible ? well.implicitHeight : findings.contentHeight
        padding: Theme.unit
        focus: true
        background: Rectangle {
            radius: Theme.radius
            color: Theme.color.raised
            border.color: Theme.color.outline
        }
        contentItem: ListView {
            id: findings
            objectName: "problemsList"
            clip: true
            focus: true
            currentIndex: 0
            model: FindingsModel {}
            highlightMoveDuration: 0
            ScrollBar.vertical: VBar {}
            Keys.onReturnPressed: currentItem?.go()
            delegate: FindingRow {
                width: ListView.view.width
                current: ListView.isCurrentItem
                onGone: panel.close()
            }
            BText {
                id: well
                anchors.centerIn: parent
                text: button.doubt !== "" ? button.doubt : qsTr("No problems.")
                visible: findings.count === 0
                color: Theme.color.muted
                padding: Theme.wide
            }
        }
    }
}
