// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The pages, one below the other.
Rectangle {
    id: rail

    implicitWidth: Array.from(doors.children).reduce((widest, door) => Math.max(widest, door.implicitWidth), 0)
    color: Theme.color.surface
    Accessible.role: Accessible.PageTabList

    Column {
        id: doors
        anchors { left: parent.left; right: parent.right; top: parent.top; topMargin: Theme.unit }
        Repeater {
            model: Navigation.pages
            delegate: RailButton {
                required property var modelData
                objectName: "rail:" + modelData.name
                width: rail.width
                iconName: modelData.iconName
                text: Words.page(modelData.name)
                current: Navigation.page === modelData.name
                count: modelData.name === "problems" ? Session.problemCount : 0
                severity: Words.severityName(Session.worst)
                onClicked: Navigation.page = modelData.name
            }
        }
    }
    Rectangle { anchors { right: parent.right; top: parent.top; bottom: parent.bottom } width: 1; color: Theme.color.line }
}
