// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Whether the service would accept a change of a server. The plan is never confirmed; a refused one is requested again.
QtObject {
    id: trial

    required property string verb
    property string key ///< nothing is requested while it is empty
    property bool possible: false
    property var whyNot: "" ///< both keep their values while the next request runs

    readonly property PlannedChange change: PlannedChange {
        onChanged: {
            if (state !== ChangeState.Ready && state !== ChangeState.Refused)
                return
            trial.possible = state === ChangeState.Ready
            trial.whyNot = refusal === Refusal.Said ? codedMessage : ""
        }
    }
    readonly property Timer retry: Timer {
        interval: 5000
        repeat: true
        triggeredOnStart: true
        running: trial.key !== "" && !trial.possible && Session.mayWrite
        onTriggered: if (trial.change.state !== ChangeState.Planning) trial.change.previewOn(trial.key, trial.verb)
    }

    onKeyChanged: {
        change.close()
        possible = false
        whyNot = ""
    }
}
