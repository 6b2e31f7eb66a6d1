// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A server with its most important facts: name, role, marks, version, state.
Rectangle {
    id: card

    property Item node: parent.parent ///< the ServerNode that this card belongs to, whose Loader made it
    property real stroke: 1
    readonly property Tokens tokens: node.tokens
    readonly property bool bad: node.tone >= Severity.Warning
    readonly property color ink: Words.severityInk(node.tone, tokens)
    readonly property string about: Words.about(node)
    /// The only thing to say about it is its configured delay.
    readonly property bool isDelayed: node.delaySeconds > 0 && node.readOnly && node.state === ServerState.Ok && !node.downtimed && !node.maintenance
    readonly property string stateText: Words.standing(node, node.acknowledges)

    // The Loader clears `parent` before it deletes this: the assignment replaces the binding, so that `node` stays valid.
    Component.onCompleted: node = parent.parent
    Accessible.role: Accessible.StaticText
    Accessible.name: Words.spoken(node)
    radius: Theme.radius
    color: Words.severityGround(node.tone, tokens)
    border.width: bad || node.isTop ? 1.5 * stroke : stroke
    border.color: bad ? ink : node.isTop ? tokens.crown : tokens.outline

    Loader {
        anchors { fill: parent; margins: 2 }
        active: card.node.isGone
        sourceComponent: Hatch { color: Qt.alpha(card.ink, 0.16) }
    }
    Item {
        anchors { fill: parent; leftMargin: Theme.pad; rightMargin: Theme.pad; topMargin: Theme.gap; bottomMargin: Theme.gap }
        opacity: card.node.downtimed ? 0.72 : 1

        Icon {
            id: crown
            anchors.verticalCenter: name.verticalCenter
            name: card.node.isTop ? "master" : ""
            size: 14
            color: card.tokens.crown
        }
        BText {
            id: name
            x: crown.width > 0 ? crown.width + Theme.unit + 2 : 0
            width: parent.width - x - marks.width - (marks.width > 0 ? Theme.unit : 0)
            text: card.node.shownTitle
            cuts: true
            elide: Text.ElideMiddle
            font.weight: Font.DemiBold
            color: card.tokens.text
        }
        ServerMarks {
            id: marks
            anchors { right: parent.right; verticalCenter: name.verticalCenter }
            downtimed: card.node.downtimed
            acknowledges: card.node.acknowledges
            maintenance: card.node.maintenance
            lostInRecovery: card.node.lostInRecovery
            errantCount: card.node.errantCount
            readOnly: card.node.readOnly
            role: card.node.role
            tokens: card.tokens
        }
        BText {
            id: reader
            objectName: "readerMark"
            anchors { right: parent.right; verticalCenter: parent.verticalCenter }
            text: qsTr("reader")
            visible: !Navigation.travels && ServiceState.readers.has(card.node.key)
            font.pixelSize: Theme.small
            color: card.tokens.muted
        }
        BText {
            anchors { left: parent.left; right: reader.visible ? reader.left : parent.right; verticalCenter: parent.verticalCenter }
            text: card.about
            cuts: true
            font.pixelSize: Theme.small
            color: card.tokens.muted
        }
        Icon {
            id: picture
            anchors { left: parent.left; verticalCenter: line.verticalCenter }
            name: Words.stateIcon(card.node.state) !== "" ? Words.stateIcon(card.node.state) : card.isDelayed ? "delayed" : ""
            size: 13
            weight: Words.stateIcon(card.node.state) !== "" ? 1.8 : 1.4
            color: card.ink
        }
        BText {
            id: line
            anchors { left: picture.right; leftMargin: picture.name === "" ? 0 : Theme.unit + 2; right: measure.left; rightMargin: Theme.unit; bottom: parent.bottom }
            objectName: "cardState:" + card.node.key
            text: card.stateText
            cuts: true
            font.pixelSize: Theme.small
            color: card.bad ? card.ink : card.tokens.muted
        }
        BText {
            id: measure
            anchors { right: parent.right; baseline: line.baseline }
            text: Words.measure(card.node)
            digits: true
            font.pixelSize: Theme.small
            color: card.bad ? card.ink : card.tokens.text
        }
    }
}
