// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// How the drawing is shown, and saving it as a picture.
BButton {
    id: button

    required property Item picture ///< what is saved
    readonly property Downloads files: Downloads {}

    objectName: "viewButton"
    quiet: true
    iconName: "more"
    tip: qsTr("View")
    onClicked: menu.popup(button, 0, button.height + Theme.unit)

    BMenu {
        id: menu
        BMenuItem { objectName: "view:centers"; text: qsTr("Colours by data centre"); chosen: Navigation.showsCenters; onTriggered: Navigation.showsCenters = !chosen }
        BMenuItem { objectName: "view:names"; text: qsTr("Hide the names in the drawing"); chosen: Navigation.hidesNames; onTriggered: Navigation.hidesNames = !chosen }
        BMenuItem {
            objectName: "view:png"
            text: qsTr("Save the drawing as PNG")
            onTriggered: button.picture.grabToImage(grabbed => button.files.savePng("baton-topology-" + Format.stamp(Session.nowMs) + ".png", grabbed.image))
        }
    }
}
