// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What deserves a notification on the desktop, in words. A topic is a server's key, or empty for the fleet and the service.
QtObject {
    id: notices

    readonly property Alarms alarms: Alarms {
        onRaised: alarms => notices.tellAlarms(alarms)
        onRecoveryEnded: (failedKey, successorKey, hasSucceeded) => notices.tellRecovery(failedKey, successorKey, hasSucceeded)
    }
    /// A property of its own: each failed attempt to connect signals the state again, which would start the timer again.
    readonly property bool isAway: Session.state === SessionState.Stale
    /// A connection that is back within this time, as after an election, is not worth an interruption.
    readonly property Timer silence: Timer {
        interval: 15000
        running: notices.isAway
        onTriggered: notices.noticed("", qsTr("Connection to Baton lost"), Words.sessionError(Session.error, Session.address), true)
    }

    signal noticed(string topic, string title, string text, bool isUrgent)

    function tellAlarms(alarms) {
        if (alarms.length > 3)
            return noticed("", qsTr("%n new failure(s)", "", alarms.length), alarms.slice(0, 10).map(alarm => alarm.title).join(", "), true)
        for (const alarm of alarms)
            noticed(alarm.key, alarm.clusterAlias + ": " + alarm.title,
                    alarm.problem.code ? Phrases.said(alarm.problem) : alarm.code === "" ? Words.state(alarm.state) : Findings.sentence(alarm.code, alarm.sentence), true)
    }
    function tellRecovery(failedKey, successorKey, hasSucceeded) {
        const failed = Session.titleOf(failedKey)
        const text = !hasSucceeded ? qsTr("The recovery of %1 has failed.").arg(failed)
                   : successorKey === "" ? qsTr("The recovery of %1 has finished.").arg(failed)
                   : qsTr("%1 took over from %2.").arg(Session.titleOf(successorKey)).arg(failed)
        noticed(failedKey, Session.aliasOf(Session.clusterOf(failedKey)) || failed, text, !hasSucceeded)
    }
}
