// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// A filter: opens a menu of the values that occur.
BButton {
    id: button

    property string all ///< the text while nothing is chosen
    property var choices: []
    property string value

    text: value === "" ? all : value
    on: value !== ""
    cuts: value !== ""
    iconName: "chevron"
    iconAfter: true
    enabled: choices.length > 0 || value !== ""
    onClicked: menu.popup(button, 0, button.height + Theme.unit)

    BMenu {
        id: menu
        Instantiator {
            model: [""].concat(Array.from(button.choices))
            delegate: BMenuItem {
                required property string modelData
                objectName: "choice:" + modelData
                text: modelData === "" ? button.all : modelData
                chosen: button.value === modelData
                onTriggered: button.value = modelData
            }
            onObjectAdded: (index, object) => menu.insertItem(index, object)
            onObjectRemoved: (index, object) => menu.removeItem(object)
        }
    }
}
