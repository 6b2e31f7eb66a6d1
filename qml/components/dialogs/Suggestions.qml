// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// Words to choose instead of typing them: those used last, then common ones.
Flow {
    id: row

    property var words: []
    property var common: []

    signal chosen(string word)

    spacing: Theme.unit
    Repeater {
        model: row.words.concat(row.common.filter(word => !row.words.includes(word))).slice(0, 6)
        delegate: BButton {
            required property string modelData
            objectName: "suggestion:" + modelData
            width: Math.min(implicitWidth, row.width)
            small: true
            quiet: true
            cuts: true
            iconName: "plus"
            text: modelData
            onClicked: row.chosen(modelData)
        }
    }
}
