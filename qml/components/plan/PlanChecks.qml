// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The facts for a decision: whether writes stop, what could be lost, and the method.
InspectorPart {
    id: checks

    required property PlannedChange change

    title: qsTr("Checks")
    MarkRow {
        objectName: "outage"
        width: parent.width
        visible: checks.change.outageMs !== null || checks.change.replacesMaster || !checks.change.danger
        iconName: checks.change.outageMs === null && !checks.change.replacesMaster ? "ok" : "lagging"
        text: checks.change.outageMs === null ? (checks.change.replacesMaster ? qsTr("Writes stop until the new master is ready") : qsTr("No write outage"))
            : checks.change.outageMs < 0 ? qsTr("Writes stop until you enable them again")
                                              : qsTr("Write outage: about %1").arg(Format.milliseconds(checks.change.outageMs))
    }
    LossRow {
        width: parent.width
        visible: text !== "" && !Changes.losses.some(code => Changes.foresees(checks.change.afterwards, code))
        known: checks.change.knownLoss
        whyUnknown: checks.change.unknownLoss
    }
    MarkRow {
        objectName: "method"
        width: parent.width
        visible: checks.change.method !== ""
        iconName: "link"
        text: qsTr("Method: %1").arg(Plans.methodName(checks.change.method))
        note: why.on ? checks.change.otherMethods.map(other => qsTr("Not by %1: %2").arg(Plans.methodName(other.method)).arg(Phrases.said(other.why))).join("\n") : ""

        BButton { id: why; objectName: "otherMethods"; small: true; quiet: true; visible: checks.change.otherMethods.length > 0; text: qsTr("Other methods"); onClicked: on = !on }
    }
}
