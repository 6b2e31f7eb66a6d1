// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// The moved server beside the pointer, and what dropping it here would do, or why it cannot be dropped.
Rectangle {
    id: ghost

    property string title
    property string text
    property bool possible: false ///< it can be dropped here
    property bool refused: false  ///< it cannot

    objectName: "moveGhost"
    width: Math.max(120, Math.min(300, Math.max(head.implicitWidth + 14 + Theme.gap, words.implicitWidth) + 2 * Theme.pad))
    height: column.implicitHeight + 2 * Theme.gap
    radius: Theme.radius
    color: Theme.color.raised
    border.width: 2
    border.color: possible ? Theme.color.accent : Theme.color.outline
    Accessible.role: Accessible.StaticText
    Accessible.name: title + ": " + text

    Column {
        id: column
        x: Theme.pad
        y: Theme.gap
        width: parent.width - 2 * Theme.pad
        spacing: 2
        Row {
            width: parent.width
            spacing: Theme.gap
            Icon { anchors.verticalCenter: parent.verticalCenter; name: ghost.refused ? "refusing" : "server"; size: 14; color: Theme.color.muted }
            BText { id: head; width: parent.width - 14 - Theme.gap; text: ghost.title; cuts: true; font.weight: Font.DemiBold }
        }
        BText {
            id: words
            objectName: "moveWords"
            width: parent.width
            text: ghost.text
            visible: text !== ""
            wrapMode: Text.Wrap
            font.pixelSize: Theme.small
            color: ghost.possible ? Theme.color.accent : Theme.color.muted
        }
    }
}
