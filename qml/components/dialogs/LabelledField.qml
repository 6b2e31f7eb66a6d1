// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A field of a form, with its name in front.
Item {
    id: row

    property string label
    property alias text: field.text
    readonly property int indent: 104 ///< where the fields of a form begin

    signal accepted

    implicitHeight: Math.max(field.implicitHeight, words.implicitHeight)
    onActiveFocusChanged: if (activeFocus) field.forceActiveFocus(Qt.TabFocusReason)
    BText {
        id: words
        width: row.indent - Theme.gap
        anchors.verticalCenter: field.verticalCenter
        text: row.label
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    BField {
        id: field
        objectName: row.objectName + "Field"
        x: row.indent
        width: row.width - x
        Accessible.name: row.label
        onAccepted: row.accepted()
    }
}
