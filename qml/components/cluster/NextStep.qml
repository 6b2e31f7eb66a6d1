// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The effects of a problem, and what the service advises.
Column {
    id: step

    required property string cluster
    required property var problem

    signal taken

    spacing: Theme.unit

    Remark {
        width: step.width
        text: Format.unbroken(Statements.joined(Array.from(step.problem?.consequences ?? []).map(one => Phrases.verdict(one))))
    }
    Remark { width: step.width; text: step.problem?.action ? qsTr("Next: %1").arg(Format.unbroken(Phrases.verdict(step.problem.action))) : "" }
    AdviceButton { small: true; cluster: step.cluster; problem: step.problem; command: step.problem?.commands[0]; onClicked: step.taken() }
    AdviceButton { small: true; cluster: step.cluster; problem: step.problem; command: step.problem?.riskyCommand; onClicked: step.taken() }
    Remark { width: step.width; text: Format.unbroken(Phrases.verdict(step.problem?.price)); font.pixelSize: Theme.small }
}
