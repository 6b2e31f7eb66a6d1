// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A server with what matters now: its name and lag, and below them its problem, roles and marks.
ServerFrame {
    id: card

    radius: Theme.gap

    Item {
        id: head
        x: Theme.pad
        y: Math.round((card.height - height - marks.height) / 2)
        width: card.width - 2 * Theme.pad
        height: 20

        Icon { id: crown; anchors.verticalCenter: parent.verticalCenter; name: card.node.isTop ? "master" : ""; size: 14; color: card.tokens.crown }
        BText {
            x: crown.width > 0 ? crown.width + Theme.unit + 2 : 0
            width: parent.width - x - measure.width - (measure.width > 0 ? Theme.gap : 0)
            height: parent.height
            text: card.node.shownTitle
            cuts: true
            elide: Text.ElideMiddle
            font.weight: Font.DemiBold
            color: card.nameInk
        }
        BText {
            id: measure
            anchors.right: parent.right
            height: parent.height
            text: card.node.texts.measureOf(card.node)
            digits: true
            font.pixelSize: Theme.small
            color: card.ink
        }
    }
    ServerMarks {
        id: marks
        objectName: "cardState:" + card.node.key
        anchors { left: head.left; top: head.bottom }
        room: head.width
        lines: 2
        marks: card.node.marks
        ruler: card.node.texts.ruler
        tokens: card.tokens
    }
}
