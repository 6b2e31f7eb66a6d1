// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A change whose panel was hidden while it ran, until the user has seen its result.
BBanner {
    id: banner

    required property PlannedChange change
    readonly property bool runs: change.state === ChangeState.Running

    signal showAsked

    objectName: "hiddenChange"
    active: change.open
    cluster: Words.clusterOf(change.serverKey)
    severity: runs || change.state === ChangeState.Done && change.errors.length + change.knownLoss === 0 ? "" : "warning"
    iconName: runs ? "recovery" : severity === "" ? "note" : "problem"
    text: {
        const what = Plans.sentence(change)
        switch (change.state) {
        case ChangeState.Running: return qsTr("Running: %1").arg(what)
        case ChangeState.Done: return qsTr("Ended: %1").arg(what)
        case ChangeState.Failed: return qsTr("Failed: %1").arg(what)
        default: return qsTr("Needs your attention: %1").arg(what)
        }
    }

    BButton { objectName: "showChange"; text: qsTr("Show"); onClicked: banner.showAsked() }
}
