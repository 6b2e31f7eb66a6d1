// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound

import QtQuick
import Baton.Ui

/// The drains that have not ended, and whether it is safe to switch their servers off.
InspectorPart {
    id: part

    /// Picks the drains by one of their clusters, as the service lists them.
    required property var concerns
    readonly property var drains: ServiceState.openDrains.filter(drain => Array.from(drain.clusters).some(concerns))

    objectName: "drains"
    title: qsTr("Drains")
    visible: drains.length > 0

    Repeater {
        // By index, so that an update does not recreate the buttons and drop the keyboard focus.
        model: part.drains.length
        delegate: DrainRow {
            required property int index
            width: part.width
            drain: part.drains[index] ?? null
            note: !drain ? "" : [Changes.subject(drain.kind, drain.name) + " · " + drain.owner + ": " + drain.reason, Phrases.said(drain.why)]
                .concat(Array.from(drain.clusters).filter(part.concerns).map(one => Format.titled(Phrases.said(one.why))))
                .filter(line => line !== "").join("\n")
        }
    }
}
