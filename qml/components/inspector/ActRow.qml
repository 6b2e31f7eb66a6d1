// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Small buttons for the changes of a server, below the fact that they change. Not for those that the service advises or would refuse.
Flow {
    id: row

    required property ServerDetails server
    property var verbs: []
    readonly property var advised: Array.from(server.assessedProblems)
        .reduce((all, problem) => all.concat(Array.from(problem.commands), problem.riskyCommand ?? []), []).map(command => command.name)

    spacing: Theme.unit
    Repeater {
        model: row.verbs
        delegate: ActButton {
            required property string modelData
            objectName: "beside:" + modelData
            verb: modelData
            server: row.server
            small: true
            wraps: true
            width: Math.min(implicitWidth, row.width)
            isWanted: row.visible && Acts.fits(verb, server) && !row.advised.includes(verb)
            visible: isWanted && isAccepted
        }
    }
}
