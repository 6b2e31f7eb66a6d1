// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// The replicas that were asked about a lost master, with their answers and the age of these.
InspectorPart {
    id: part

    property var witnesses: []

    title: qsTr("Confirming replicas")
    visible: witnesses.length > 0
    Repeater {
        model: part.witnesses
        delegate: WitnessRow {
            required property var modelData
            width: parent.width
            objectName: "witness:" + modelData.key
            key: modelData.key
            testimony: modelData.testimony
            said: modelData.said
            heardMs: modelData.heardMs
        }
    }
}
