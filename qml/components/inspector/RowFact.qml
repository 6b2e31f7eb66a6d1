// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton.Ui

/// A small heading with a value below it.
ColumnLayout {
    id: fact

    property string name
    property string value
    property bool digits: false
    /// What its heading needs.
    readonly property int least: Math.ceil(heading.implicitWidth)

    spacing: 0
    BText {
        id: heading
        Layout.fillWidth: true
        text: fact.name
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    BText {
        Layout.fillWidth: true
        text: fact.value
        cuts: true
        digits: fact.digits
    }
}
