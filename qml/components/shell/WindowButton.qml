// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The window among the others of the desktop: another one beside it, and notifications while it is in the background.
BButton {
    id: button

    objectName: "windowButton"
    quiet: true
    iconName: "window"
    tip: qsTr("Window")
    onClicked: menu.popup(button, 0, button.height + Theme.unit)

    BMenu {
        id: menu
        BMenuItem { objectName: "window:another"; text: qsTr("New window"); hint: "Ctrl+N"; onTriggered: Navigation.anotherWindowAsked() }
        BMenuItem { objectName: "window:notifies"; text: qsTr("Desktop notifications"); chosen: Preferences.notifies; onTriggered: Preferences.notifies = !chosen }
    }
}
