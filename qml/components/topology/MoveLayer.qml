// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Lies above the drawing while a server, or all its replicas, is being moved to another master. Dropping asks for the
/// plan; nothing is changed here.
FocusScope {
    id: moves

    required property Item canvas ///< the TopologyCanvas that it lies on
    required property Item drawing ///< the item in whose coordinates the servers are placed

    property bool active: false
    property bool carried: false ///< by the pressed mouse; otherwise the target is chosen with the keys or a click
    property bool dropped: false ///< dropped before the service's answer was there, which is awaited
    property string target       ///< the server below the pointer
    property point hand          ///< where the ghost is held
    readonly property string key: destinations.key
    readonly property bool together: destinations.together
    readonly property var fate: destinations.asking || target === "" ? null : destinations.at(target)

    /// Takes a server up with the mouse. False when there is none: then the drawing is panned.
    function lift(server, replicas) {
        if (!begin(server, replicas))
            return false
        carried = true
        target = ""
        return true
    }
    function carryTo(point) {
        if (!active)
            return
        hand = point
        target = canvas.keyAt(point)
    }
    /// Takes a server up, to choose its target with the arrows or a click.
    function begin(server, replicas) {
        if (server === "" || canvas.stale || canvas.source !== null || !Session.mayWrite || canvas.topology.get(server) === null)
            return false
        destinations.ask(server, replicas)
        Navigation.select(server)
        active = true
        carried = false
        aim(server)
        forceActiveFocus()
        return true
    }
    function drop() {
        dropped = active && destinations.asking && target !== "" && target !== key
        carried = carried && !dropped
        if (dropped)
            return
        const operation = destinations.operationTo(target)
        const wanted = active && operation.length > 0
        cancel()
        if (wanted)
            Navigation.moveAsked(operation)
    }
    /// A click that chooses the target.
    function dropAt(point) {
        carryTo(point)
        if (fate !== null && fate.possible)
            drop()
    }
    function cancel() {
        active = false
        carried = false
        dropped = false
        target = ""
        destinations.reset()
        focus = false
        if (canvas.activeFocus)
            canvas.forceActiveFocus()
    }
    function aim(server) {
        const place = canvas.topology.placeOf(server)
        target = server
        canvas.reveal(server)
        hand = drawing.mapToItem(moves, place.x + place.width / 2, place.y + place.height)
    }
    /// The nearest possible master in a direction; if no server is possible, the nearest one, to show the reason.
    function walk(dx, dy) {
        const places = destinations.possible.length > 0 ? destinations.possible : destinations.judged
        const middle = server => {
            const place = canvas.topology.placeOf(server)
            return Qt.point(place.x + place.width / 2, place.y + place.height / 2)
        }
        const from = middle(target === "" ? key : target)
        let nearest = ""
        let least = Infinity
        for (const server of places) {
            const to = middle(server)
            const ahead = (to.x - from.x) * dx + (to.y - from.y) * dy
            const aside = Math.abs((to.x - from.x) * dy) + Math.abs((to.y - from.y) * dx)
            if (server !== target && canvas.topology.indexOf(server) >= 0 && ahead > 1 && ahead + 2 * aside < least) {
                least = ahead + 2 * aside
                nearest = server
            }
        }
        if (nearest !== "")
            aim(nearest)
    }
    function words() {
        if (destinations.asking)
            return qsTr("Finding possible masters…")
        if (destinations.refusal !== Refusal.None)
            return Plans.refusal(destinations.refusal, destinations.message)
        if (fate !== null)
            return fate.possible ? Plans.drop(fate.verb, Session.titleOf(target), fate.method) : Phrases.said(fate.why)
        if (destinations.possible.length > 0)
            return qsTr("Drop it on its new master")
        const reasons = new Set(destinations.judged.map(server => Phrases.said(destinations.at(server).why)))
        return reasons.size === 1 ? reasons.values().next().value : qsTr("No server can be its new master")
    }

    objectName: "moveLayer"
    visible: active
    Accessible.role: Accessible.Pane
    Accessible.name: ghost.title + ": " + ghost.text
    Keys.onPressed: event => {
        const ways = new Map([[Qt.Key_Left, [-1, 0]], [Qt.Key_Right, [1, 0]], [Qt.Key_Up, [0, -1]], [Qt.Key_Down, [0, 1]]])
        const way = ways.get(event.key)
        event.accepted = true
        if (event.key === Qt.Key_Escape)
            cancel()
        else if (event.key === Qt.Key_Alt)
            destinations.ask(key, !together)
        else if (carried)
            return
        else if (way !== undefined && !(event.modifiers & Qt.ShiftModifier))
            walk(way[0], way[1])
        else if ((event.key === Qt.Key_Return || event.key === Qt.Key_Enter) && fate !== null && fate.possible)
            drop()
        else
            event.accepted = false
    }

    Destinations {
        id: destinations
        onChanged: {
            if (moves.dropped && !asking && operationTo(moves.target).length > 0)
                moves.drop()
            else if (!asking)
                moves.dropped = false // the reason is shown, and another target can be chosen
        }
    }
    Connections {
        target: moves.canvas
        function onClusterChanged() { moves.cancel() }
        function onStaleChanged() { moves.cancel() }
    }
    Item {
        x: moves.drawing.x
        y: moves.drawing.y
        scale: moves.drawing.scale
        transformOrigin: Item.TopLeft
        Repeater {
            model: ShownServers {
                topology: moves.canvas.topology
                area: moves.active && !destinations.asking ? moves.canvas.area : Qt.rect(0, 0, 0, 0)
            }
            delegate: MoveTarget {
                fate: destinations.asking ? null : destinations.at(key)
                aimed: key === moves.target
                moved: key === moves.key
                dot: moves.canvas.asDots
                stroke: moves.canvas.stroke
            }
        }
    }
    HoverHandler {
        property var rest: null ///< the mouse's position when the keys took the server up: it is ignored until the mouse moves
        enabled: moves.active && !moves.carried
        onEnabledChanged: rest = null
        onPointChanged: {
            if (hovered && rest === null)
                rest = point.position
            else if (hovered && Math.abs(point.position.x - rest.x) + Math.abs(point.position.y - rest.y) > Theme.unit)
                moves.carryTo(point.position)
        }
    }
    // Near the edge the drawing is panned.
    Timer {
        interval: 16
        repeat: true
        running: moves.carried
        onTriggered: {
            const rim = 28
            const push = (at, length) => at < rim ? 10 : at > length - rim ? -10 : 0
            const dx = push(moves.hand.x, moves.width)
            const dy = push(moves.hand.y, moves.height)
            if (dx !== 0 || dy !== 0) {
                moves.canvas.pan(dx, dy)
                moves.carryTo(moves.hand)
            }
        }
    }
    MoveGhost {
        id: ghost
        x: Math.max(Theme.gap, Math.min(moves.width - width - Theme.gap, moves.hand.x + Theme.pad))
        y: Math.max(Theme.gap, Math.min(moves.height - height - Theme.gap, moves.hand.y + Theme.pad))
        title: moves.together ? qsTr("Replicas of %1").arg(Session.titleOf(moves.key)) : Session.titleOf(moves.key)
        text: moves.active ? moves.words() : ""
        possible: moves.fate !== null && moves.fate.possible
        refused: moves.fate !== null && !moves.fate.possible
    }
    Rectangle {
        anchors { horizontalCenter: parent.horizontalCenter; bottom: parent.bottom; margins: Theme.pad }
        width: keys.width + 2 * Theme.pad
        height: Theme.row
        radius: Theme.radius
        color: Theme.color.raised
        border.color: Theme.color.outline
        Row {
            id: keys
            anchors.centerIn: parent
            spacing: Theme.gap
            KeyHint { text: "← ↑ ↓ →"; visible: !moves.carried }
            BText { text: qsTr("choose"); visible: !moves.carried; color: Theme.color.muted }
            KeyHint { text: "Enter"; visible: !moves.carried }
            BText { text: qsTr("drop"); visible: !moves.carried; color: Theme.color.muted }
            KeyHint { text: "Alt" }
            BText { text: moves.together ? qsTr("only the server") : qsTr("its replicas instead"); color: Theme.color.muted }
            KeyHint { text: "Esc" }
            BText { text: qsTr("cancel"); color: Theme.color.muted }
        }
    }
}
