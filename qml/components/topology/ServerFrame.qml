// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The ground and the border of a card or a chip.
Rectangle {
    id: frame

    property ServerNode node: parent.parent as ServerNode ///< the ServerNode that it belongs to, whose Loader made it
    property real stroke: 1
    readonly property Tokens tokens: node.tokens
    readonly property bool bad: node.severity >= Severity.Warning
    readonly property bool isMoved: node.move !== ""
    readonly property color ink: Words.severityInk(node.severity, tokens)
    readonly property color nameInk: node.rests && !bad ? tokens.muted : tokens.text

    // The Loader clears `parent` before it deletes this: the assignment replaces the binding, so that `node` stays valid.
    Component.onCompleted: node = parent.parent as ServerNode
    Accessible.role: Accessible.StaticText
    Accessible.name: node.texts.summaryOf(node, node.shownTitle)
    color: bad ? Words.severityGround(node.severity, tokens) : isMoved ? tokens.selected : node.rests ? tokens.window : tokens.surface
    border.width: bad || isMoved || node.isTop ? 1.5 * stroke : stroke
    border.color: bad ? ink : isMoved ? tokens.accent : node.isTop ? tokens.crown : tokens.outline

    Repeater { // a Loader cannot make a bound component in Qt 6.4
        model: frame.node.texts.isGone(frame.node) ? 1 : 0
        delegate: Hatch { x: 2; y: 2; width: frame.width - 4; height: frame.height - 4; color: Qt.alpha(frame.ink, 0.16) }
    }
}
