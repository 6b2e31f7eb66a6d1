// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A server in one line: its name, the marks that have an icon, and its lag or error number.
ServerFrame {
    id: chip

    radius: Theme.radius

    Icon { id: crown; x: Theme.gap; anchors.verticalCenter: parent.verticalCenter; name: chip.node.isTop ? "master" : ""; size: 12; color: chip.tokens.crown }
    BText {
        id: name
        x: Theme.gap + (crown.width > 0 ? crown.width + Theme.unit : 0)
        width: Math.min(implicitWidth, measure.x - x - (marks.marks.length > 0 ? marks.iconSize + 2 * Theme.gap : Theme.gap))
        height: parent.height
        text: chip.node.shownTitle
        cuts: true
        elide: Text.ElideMiddle
        font.weight: Font.DemiBold
        color: chip.nameInk
    }
    ServerMarks {
        id: marks
        readonly property real end: measure.x - (measure.width > 0 ? Theme.gap : 0)
        x: end - width
        anchors.verticalCenter: parent.verticalCenter
        room: end - name.x - name.width - Theme.gap
        marks: chip.node.marks.filter(one => one.icon !== "")
        ruler: chip.node.texts.ruler
        tokens: chip.tokens
    }
    BText {
        id: measure
        x: chip.width - width - Theme.gap
        height: parent.height
        text: chip.node.texts.measureOf(chip.node)
        digits: true
        font.pixelSize: Theme.small
        color: chip.ink
    }
}
