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
    readonly property bool isBelow: link.implicitWidth > width - nameText.width - Theme.gap

    visible: value !== ""
    implicitHeight: visible ? Math.max(nameText.implicitHeight, link.y + link.implicitHeight) : 0
    BText {
        id: nameText
        width: Math.floor(parent.width * 0.43)
        text: fact.name
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    LinkText {
        id: link
        objectName: "masterLink"
        x: fact.isBelow ? 0 : nameText.width + Theme.gap
        y: fact.isBelow ? nameText.implicitHeight : 0
        width: Math.min(implicitWidth, parent.width - x)
        text: fact.value
        onClicked: Navigation.openServer(fact.key)
    }
}
