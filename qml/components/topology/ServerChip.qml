// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A server in one line: state, name, lag or error number.
Rectangle {
    id: chip

    property Item node: parent.parent ///< the ServerNode that this chip belongs to, whose Loader made it
    property real stroke: 1
    readonly property Tokens tokens: node.tokens
    readonly property bool bad: node.tone >= Severity.Warning
    readonly property color ink: Words.severityInk(node.tone, tokens)

    // The Loader clears `parent` before it deletes this: the assignment replaces the binding, so that `node` stays valid.
    Component.onCompleted: node = parent.parent
    Accessible.role: Accessible.StaticText
    Accessible.name: Words.spoken(node)
    radius: Theme.unit
    color: Words.severityGround(node.tone, tokens)
    border.width: bad || node.isTop ? 1.5 * stroke : stroke
    border.color: bad ? ink : node.isTop ? tokens.crown : tokens.outline

    Loader {
        anchors { fill: parent; margins: 2 }
        active: chip.node.isGone
        sourceComponent: Hatch { color: Qt.alpha(chip.ink, 0.16) }
    }
    Icon {
        id: picture
        x: Theme.gap + 2
        anchors.verticalCenter: parent.verticalCenter
        name: Words.stateIcon(chip.node.state) !== "" ? Words.stateIcon(chip.node.state) : chip.node.isTop ? "master" : chip.node.downtimed ? "downtimed"
            : chip.node.tone > chip.node.severity ? "edit" : chip.node.maintenance ? "maintenance" : chip.node.delaySeconds > 0 ? "delayed" : ""
        size: 12
        weight: 1.8
        color: chip.bad ? chip.ink : chip.node.isTop ? chip.tokens.crown : chip.tokens.muted
    }
    Icon {
        id: crown
        anchors { left: picture.right; leftMargin: name === "" ? 0 : Theme.unit; verticalCenter: parent.verticalCenter }
        name: chip.node.isTop && picture.name !== "master" ? "master" : chip.node.acknowledges ? "acknowledges" : ""
        size: 12
        color: chip.node.isTop ? chip.tokens.crown : chip.tokens.good
    }
    BText {
        id: label
        anchors { left: crown.right; leftMargin: picture.name + crown.name === "" ? 0 : Theme.unit + 2; right: measure.left; rightMargin: Theme.unit; verticalCenter: parent.verticalCenter }
        text: chip.node.shownTitle
        cuts: true
        elide: Text.ElideMiddle
        opacity: chip.node.downtimed ? 0.72 : 1
        color: chip.tokens.text
    }
    BText {
        anchors { right: label.right; rightMargin: Theme.unit; baseline: measure.baseline }
        text: chip.node.dataCenter
        visible: label.implicitWidth + implicitWidth + Theme.gap < label.width
        font.pixelSize: Theme.small
        color: chip.tokens.muted
    }
    BText {
        id: measure
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        text: Words.measure(chip.node)
        digits: true
        font.pixelSize: Theme.small
        color: chip.bad ? chip.ink : chip.tokens.muted
    }
}
