// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A mark of a server, with its reason. Not shown without text.
Item {
    id: row

    property string iconName
    property string text
    property string note
    property color ink: Theme.color.text
    property color textInk: ink
    default property alias more: words.data ///< items below its texts

    visible: text !== ""
    implicitHeight: visible ? words.implicitHeight : 0
    Icon {
        y: 2
        name: row.iconName
        size: 14
        color: row.ink
    }
    Column {
        id: words
        x: 14 + Theme.gap
        width: parent.width - x
        BText { width: parent.width; text: Format.unbroken(row.text); color: row.textInk; wrapMode: Text.Wrap }
        BText {
            width: parent.width
            text: Format.unbroken(row.note)
            visible: text !== ""
            font.pixelSize: Theme.small
            color: Theme.color.muted
            wrapMode: Text.Wrap
        }
    }
}
