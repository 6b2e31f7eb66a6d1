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
        model: part.drains

        delegate: MarkRow {
            required property var modelData

            width: part.width
            iconName: "maintenance"
            ink: modelData.state === "blocked" ? Theme.color.warning : Theme.color.muted
            text: modelData.name + " · " + (!modelData.isInForce ? qsTr("not back in service yet")
                : modelData.state === "safe" ? qsTr("safe to switch off") : qsTr("not safe to switch off"))
            note: [modelData.owner + ": " + modelData.reason, Phrases.verdict(modelData.why)]
                .concat(Array.from(modelData.clusters).filter(part.concerns).map(one => Phrases.verdict(one.why)))
                .filter(line => line !== "").join("\n")
        }
    }
}
