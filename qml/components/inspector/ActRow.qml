// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Small buttons for the changes of a server, below the fact that they change.
Flow {
    id: row

    required property ServerDetails server
    property var verbs: []

    spacing: Theme.unit
    Repeater {
        model: row.verbs
        delegate: ActButton {
            required property string modelData
            objectName: "beside:" + modelData
            verb: modelData
            server: row.server
            small: true
        }
    }
}
