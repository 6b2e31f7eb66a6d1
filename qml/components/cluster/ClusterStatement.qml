// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// For a dialog: whether a cluster is protected and what its master's failure leads to, with every blocker, as the service states it.
Rectangle {
    id: box

    property string cluster ///< its name or alias
    required property string title
    readonly property var facts: (finder.object as ClusterFacts)?.current ?? null
    readonly property var statement: facts?.statement ?? null
    readonly property var lines: Statements.lines(facts)
        .concat(facts?.problem ? [{ kind: "problem", text: Phrases.said(facts.cause), remedy: "" }] : [])
    readonly property string text: lines.map(line => line.text).join("\n")

    objectName: "statement"
    visible: lines.length > 0 && (!Session.assessed || Boolean(facts?.problem)) // good news would seem to be about a dialog's change
    implicitHeight: words.implicitHeight + 2 * Theme.pad
    radius: Theme.radius
    color: Statements.severity(statement) === Severity.Ok ? Theme.color.window : Words.severityGround(Statements.severity(statement), Theme.color)

    Instantiator { id: finder; active: box.cluster !== ""; delegate: ClusterFacts { name: box.cluster } }
    Icon { x: Theme.gap; y: Theme.pad + 2; name: Statements.iconName(box.statement); color: Statements.ink(box.statement) }
    Column {
        id: words
        anchors { left: parent.left; right: parent.right; top: parent.top; topMargin: Theme.pad; leftMargin: Theme.row; rightMargin: Theme.gap }
        spacing: Theme.unit
        BText { width: words.width; text: box.title; font.weight: Font.DemiBold; wrapMode: Text.Wrap }
        Repeater {
            model: box.lines.length
            delegate: Column {
                id: line
                required property int index
                readonly property var told: box.lines[index] ?? { kind: "", text: "", remedy: "" }
                BText {
                    width: words.width
                    text: Format.unbroken(line.told.text)
                    wrapMode: Text.Wrap
                }
                Remark { width: words.width; text: Format.unbroken(line.told.remedy); font.pixelSize: Theme.small }
            }
        }
    }
}
