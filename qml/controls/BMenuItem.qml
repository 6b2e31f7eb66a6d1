// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Controls.Basic
import Baton.Ui

/// A choice of a BMenu. The present choice has a tick, others have an icon or nothing; `hint` is the key that does the same.
MenuItem {
    id: choice

    property bool chosen: false
    property string iconName: chosen ? "ok" : ""
    property string hint
    property string note ///< a second line

    implicitHeight: Theme.row + (note === "" ? 0 : Theme.pad)
    bottomPadding: note === "" ? topPadding : topPadding + Theme.wide
    Accessible.description: note
    Accessible.selected: chosen
    implicitWidth: label.implicitWidth + leftPadding + rightPadding + (hint === "" ? 0 : mark.width + Theme.wide)
    leftPadding: Theme.wide + 16
    rightPadding: Theme.wide
    font.family: Theme.sans
    font.pixelSize: Theme.body
    indicator: Icon {
        x: Theme.gap
        anchors.verticalCenter: parent.verticalCenter
        name: choice.iconName
        size: 14
        color: choice.chosen ? Theme.color.accent : Theme.color.muted
    }
    contentItem: BText { id: label; text: choice.text; color: choice.enabled ? Theme.color.text : Theme.color.muted }
    BText {
        anchors { left: label.left; right: label.right; top: label.bottom }
        text: choice.note
        visible: text !== ""
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    KeyHint {
        id: mark
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: choice.hint
        visible: text !== ""
    }
    background: Rectangle {
        radius: Theme.unit
        color: choice.highlighted ? Theme.color.selected : "transparent"
    }
}
