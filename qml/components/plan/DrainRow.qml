// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The state of a drain, and the buttons that repeat and end it.
Callout {
    id: row

    required property var drain ///< as the service lists it, or null
    readonly property bool isStuck: drain?.state === "blocked" || Boolean(drain?.leftUndone)

    severity: isStuck ? "warning" : ""
    iconName: isStuck ? "gate" : ["safe", "ended"].includes(drain?.state) ? "ok" : "recovery"
    text: Changes.drainState(drain)

    Flow {
        width: parent.width
        spacing: Theme.unit
        visible: Boolean(row.drain?.isInForce) && Session.mayWrite
        BButton {
            objectName: "drainAgain"
            small: true
            visible: row.isStuck
            text: qsTr("Drain again…")
            onClicked: Navigation.drainAsked("drain", row.drain.kind, row.drain.name, "")
        }
        BButton {
            objectName: "undrain"
            small: true
            text: qsTr("Undrain…")
            onClicked: Navigation.drainAsked("undrain", row.drain.kind, row.drain.name, row.drain.owner)
        }
    }
}
