// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// What the service expects after a change: the new problems, and the branches of the tree that change.
InspectorPart {
    id: part

    required property var afterwards
    readonly property var problems: Array.from(afterwards?.problems ?? [])
    readonly property var servers: Array.from(afterwards?.servers ?? [])

    /// The server and those below it, depth first; empty if none of them moves.
    function branchOf(top: var): var {
        const below = servers.filter(one => one.source === top.server && one.depth > top.depth).reduce((all, one) => all.concat(branchOf(one)), [])
        return top.moved || below.length > 0 ? Array.of(top).concat(below) : []
    }

    objectName: "afterwards"
    title: qsTr("Afterwards")

    Repeater {
        model: part.problems
        delegate: MarkRow {
            required property var modelData
            objectName: "afterwards:" + modelData.code
            width: part.width
            iconName: "problem"
            ink: modelData.severity === "warning" ? Theme.color.warning : Theme.color.critical
            text: Phrases.verdict(modelData)
            note: Statements.joined(Array.from(modelData.consequences).map(one => Phrases.verdict(one)))
        }
    }
    MarkRow {
        width: part.width
        iconName: "note"
        text: part.problems.length > 0 ? "" : Statements.joined([qsTr("Baton expects no new problem."), Phrases.verdict(part.afterwards?.protection)])
    }
    Repeater {
        model: part.servers.filter(one => one.depth === 0).reduce((all, one) => all.concat(part.branchOf(one)), [])
        delegate: BText {
            required property var modelData
            objectName: "newPlace:" + modelData.server
            width: part.width
            leftPadding: modelData.depth * Theme.wide
            cuts: true
            text: (modelData.depth > 0 ? "└ " : "") + Session.titleOf(modelData.server)
            color: modelData.moved ? Theme.color.accent : Theme.color.muted
        }
    }
}
