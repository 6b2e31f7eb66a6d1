// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQml.Models
import Baton
import Baton.Ui

/// The languages, each in its own words.
BButton {
    id: button

    objectName: "languageButton"
    quiet: true
    iconName: "language"
    tip: qsTr("Language")
    onClicked: menu.popup(button, 0, button.height + Theme.unit)

    BMenu {
        id: menu
        objectName: "languageMenu"
        Instantiator {
            model: Languages.available
            delegate: BMenuItem {
                required property var modelData
                objectName: "language:" + modelData.code
                text: modelData.name
                chosen: Languages.current === modelData.code
                onTriggered: Languages.current = modelData.code
            }
            onObjectAdded: (index, object) => menu.insertItem(index, object)
            onObjectRemoved: (index, object) => menu.removeItem(object)
        }
    }
}
