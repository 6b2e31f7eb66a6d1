// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A fact whose value leads to a server. Not shown without a value.
Item {
    id: fact

    property string name
    property string value
    property string key

    visible: value !== ""
    implicitHeight: visible ? Math.max(nameText.implicitHeight, link.implicitHeight) : 0
    BText {
        id: nameText
        width: Math.floor(parent.width * 0.38)
        text: fact.name
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    LinkText {
        id: link
        objectName: "masterLink"
        x: nameText.width + Theme.gap
        width: Math.min(implicitWidth, parent.width - x)
        text: fact.value.replace(":", "\u200b:") // a line may end before the port
        onClicked: Navigation.openServer(fact.key)
    }
}
