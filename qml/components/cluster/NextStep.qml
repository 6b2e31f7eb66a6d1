// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// The effects of a problem, and what the service advises.
Column {
    id: step

    required property string cluster
    required property var problem
    property var shown: [] ///< the messages and commands that stand elsewhere on the screen
    property color ink: Theme.color.muted
    readonly property var consequences: remaining(problem?.consequences ?? [])
    readonly property var action: remaining([problem?.action])[0] ?? null
    readonly property var commands: remaining(problem?.commands ?? [])
    readonly property bool hasStep: commands.length > 0 || Boolean(action) || risky.isOffered
    readonly property bool isEmpty: consequences.length + commands.length === 0 && !action && !problem?.price

    signal taken

    function remaining(parts: var): var { return Array.from(parts).filter(part => part && !shown.includes(part.text ?? part.line)) }

    spacing: Theme.unit + 2
    visible: !isEmpty

    Remark { width: step.width; color: step.ink; text: Format.unbroken(Format.titled(Statements.joined(step.consequences.map(one => Phrases.said(one))))) }
    Remark { width: step.width; color: step.ink; text: step.action ? qsTr("Next: %1").arg(Format.unbroken(Format.titled(Phrases.said(step.action)))) : "" }
    Repeater {
        model: step.commands.length
        delegate: AdviceButton {
            required property int index
            small: true
            cluster: step.cluster
            problem: step.problem
            command: step.commands[index]
            onClicked: step.taken()
        }
    }
    AdviceButton { id: risky; small: true; cluster: step.cluster; problem: step.problem; command: step.problem?.riskyCommand; onClicked: step.taken() }
    Remark {
        width: step.width
        color: step.ink
        text: risky.command && !risky.isOffered ? "" : Format.unbroken(Format.titled(Phrases.said(step.problem?.price)))
        font.pixelSize: Theme.small
    }
}
