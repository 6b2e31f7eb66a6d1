// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The problems of the assessment that name a server, each with what the service advises.
Column {
    id: part

    required property ServerDetails server
    readonly property var problems: Array.from(server.assessedProblems)

    objectName: "serverProblems"
    spacing: Theme.gap
    visible: problems.length > 0

    Repeater {
        // By index, so that an update does not recreate the buttons and drop the keyboard focus.
        model: part.problems.length
        delegate: Callout {
            id: row

            required property int index
            readonly property var problem: part.problems[index] ?? null

            width: part.width
            severity: index === 0 ? Words.severityName(Statements.severityOf(problem?.severity)) : ""
            isBold: index === 0 && text.length <= 160 // a server's error is too long for bold type
            iconName: Words.severityIcon(Statements.severityOf(problem?.severity))
            text: Format.titled(Phrases.said(problem))

            NextStep { width: parent.width; cluster: part.server.cluster; problem: row.problem; ink: Theme.color.text }
        }
    }
}
