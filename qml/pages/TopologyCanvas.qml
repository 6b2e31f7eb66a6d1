// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The drawing of one cluster: pan by dragging or with Shift and the arrows, zoom by wheel or + −; the arrows walk from
/// server to server. The zoom decides how a server is drawn: as a card, a chip or a dot.
FocusScope {
    id: canvas

    enum Density { Cards, Chips, Dots }

    property alias cluster: fleet.cluster
    property alias source: fleet.source ///< the store of a past, which is drawn instead of the present and cannot be changed
    readonly property TopologyModel topology: fleet
    property bool stale: false
    property var acknowledgers: [] ///< the keys of the replicas that acknowledge commits
    property real shownMs: Session.staleSinceMs ?? Session.nowMs ///< the moment that it shows
    property PlannedChange change
    readonly property alias moves: mover
    readonly property Tokens tokens: stale ? Theme.faded : Theme.color

    property real zoom: 1
    readonly property int density: zoom >= 0.7 ? TopologyCanvas.Cards : zoom >= 0.3 ? TopologyCanvas.Chips : TopologyCanvas.Dots
    readonly property var sizes: [
        { w: 204, h: 66, dx: 56, dy: 10, unit: 1 },
        { w: 176, h: 28, dx: 44, dy: 8, unit: 0.5 },
        { w: 14, h: 14, dx: 30, dy: 6, unit: 0.15 }
    ]
    readonly property real contentScale: zoom / sizes[density].unit
    /// The density of this drawing has been chosen. No server is drawn before, as hundreds of cards might turn into dots at once.
    property bool settled: false
    property bool fitted: true ///< follows the drawing until someone pans or zooms

    /// The width of a line that is one pixel on the screen: parts of thinner lines would be missing.
    readonly property real stroke: Math.max(1, 1.2 / contentScale)

    /// What is in view, in the drawing's units, rounded to tiles so that it does not change with every pixel.
    readonly property rect area: {
        const tile = 128 / contentScale
        const left = Math.floor(-content.x / contentScale / tile) * tile
        const top = Math.floor(-content.y / contentScale / tile) * tile
        return Qt.rect(left, top, Math.ceil((width - content.x) / contentScale / tile) * tile - left,
                       Math.ceil((height - content.y) / contentScale / tile) * tile - top)
    }
    /// The user pans or zooms: smooth frames come first, and servers that come into view may appear a few frames later.
    property bool moving: false
    readonly property bool asDots: density === TopologyCanvas.Dots

    signal leaving

    clip: true
    activeFocusOnTab: true
    Accessible.role: Accessible.Canvas
    Accessible.name: qsTr("Topology of %1").arg(Session.aliasOf(cluster))

    onWidthChanged: follow()
    onHeightChanged: follow()
    onClusterChanged: {
        if (fleet.following)
            return
        fitted = true
        settled = false
        Qt.callLater(follow)
    }

    TopologyModel {
        id: fleet
        metrics: canvas.metricsOf(canvas.density)
        moveMs: Theme.move
        onContentWidthChanged: Qt.callLater(canvas.follow)
        onContentHeightChanged: Qt.callLater(canvas.follow)
    }
    Rectangle { anchors.fill: parent; color: Theme.color.window } // the background of a saved PNG
    Overview {
        objectName: "overview"
        anchors.fill: parent
        visible: canvas.settled
        topology: fleet
        offset: Qt.point(content.x, content.y)
        zoom: canvas.contentScale
        weight: canvas.asDots ? 1 : 1.5 * canvas.contentScale
        dots: canvas.asDots
        // Among thousands of dots, lines must stay in the background. A paler colour, not transparency: where lines
        // overlap, that would add up.
        line: canvas.asDots ? Qt.tint(canvas.tokens.window, Qt.alpha(canvas.tokens.edge, 0.55)) : canvas.tokens.edge
        edge: canvas.tokens.edge
        text: canvas.tokens.text
        crown: canvas.tokens.crown
        warning: canvas.tokens.warning
        critical: canvas.tokens.critical
    }
    Item {
        id: content
        objectName: "drawing"
        width: fleet.contentWidth
        height: fleet.contentHeight
        scale: canvas.contentScale
        transformOrigin: Item.TopLeft

        Repeater {
            model: fleet.groupFrames.length
            delegate: Rectangle {
                required property int index
                readonly property rect members: fleet.groupFrames[index] ?? Qt.rect(0, 0, 0, 0)
                objectName: "groupFrame"
                x: members.x - radius
                y: members.y - radius
                width: members.width + 2 * radius
                height: members.height + 2 * radius
                radius: Theme.radius
                color: Qt.alpha(canvas.tokens.crown, 0.1)
                border { color: canvas.tokens.crown; width: canvas.stroke }
            }
        }
        Repeater {
            model: ShownServers {
                topology: fleet
                area: canvas.settled && !canvas.asDots ? canvas.area : Qt.rect(0, 0, 0, 0)
            }
            delegate: ServerNode {
                tokens: canvas.tokens
                acknowledges: canvas.acknowledgers.includes(key)
                shownTitle: canvas.titleOf(key, title)
                look: canvas.density === TopologyCanvas.Cards ? card : chip
                later: canvas.moving
            }
        }
        SelectionRings {
            topology: fleet
            margin: canvas.asDots ? 6 : 3
            weight: Theme.focusWidth * Math.max(1, canvas.stroke)
            strong: canvas.activeFocus
        }
    }
    TapHandler {
        acceptedModifiers: Qt.NoModifier
        onTapped: point => {
            if (mover.active)
                return mover.dropAt(point.position)
            canvas.forceActiveFocus()
            Navigation.select(canvas.keyAt(point.position))
        }
    }
    // One tip for the whole drawing: two thousand would be slow to make. Only dots need one; cards and chips have their text.
    HoverHandler {
        id: hover
        readonly property string key: canvas.asDots && hovered ? canvas.keyAt(point.position) : ""
    }
    Loader {
        active: hover.key !== ""
        x: hover.point.position.x
        y: hover.point.position.y
        sourceComponent: tip
    }
    Timer { id: rest; interval: 200; onTriggered: canvas.moving = false }
    Component { id: card; ServerCard { stroke: canvas.stroke } }
    Component { id: chip; ServerChip { stroke: canvas.stroke } }
    Component {
        id: tip
        BTip {
            readonly property var server: fleet.get(hover.key)
            text: server === null ? "" : [server.title, Words.stateAside(server.state), Words.measure(server)].filter(part => part !== "").join("  ·  ")
            shown: true
        }
    }
    DragHandler {
        id: drag
        property vector2d done
        property bool carries: false ///< a server is dragged, not the drawing
        property bool isRefused: false ///< a user who may only read drags a server
        target: null
        onActiveChanged: {
            done = Qt.vector2d(0, 0)
            isRefused = active && !Session.mayWrite && canvas.source === null && canvas.keyAt(centroid.pressPosition) !== ""
            if (active)
                carries = mover.lift(canvas.keyAt(centroid.pressPosition), (centroid.modifiers & Qt.AltModifier) !== 0)
            else if (carries)
                mover.drop()
            if (active && carries) // on a slow machine, this may be the only move before the drop
                mover.carryTo(centroid.position)
        }
        onTranslationChanged: {
            if (isRefused)
                return
            if (carries)
                return mover.carryTo(centroid.position)
            const way = activeTranslation.minus(done)
            done = activeTranslation
            canvas.pan(way.x, way.y)
        }
    }
    WheelHandler {
        acceptedDevices: PointerDevice.Mouse | PointerDevice.TouchPad
        onWheel: event => canvas.zoomAt(point.position, Math.pow(1.0016, event.angleDelta.y))
    }
    MoveGhost {
        objectName: "dragRefusal"
        x: Math.max(Theme.gap, Math.min(canvas.width - width - Theme.gap, drag.centroid.position.x + Theme.pad))
        y: Math.max(Theme.gap, Math.min(canvas.height - height - Theme.gap, drag.centroid.position.y + Theme.pad))
        visible: drag.isRefused
        title: qsTr("Read only")
        text: Words.readOnly()
        refused: true
    }
    BChip {
        objectName: "staleNote"
        anchors { left: parent.left; bottom: parent.bottom; margins: Theme.pad }
        visible: canvas.stale || canvas.source !== null && canvas.shownMs > 0
        severity: "warning"
        text: qsTr("As of %1").arg(Format.dateTime(canvas.shownMs))
    }
    PlannedLinks { canvas: canvas; drawing: mover.drawing; change: mover.change; visible: canvas.source === null }
    MoveLayer {
        id: mover
        anchors.fill: parent
        canvas: canvas
        drawing: content
        change: canvas.change
    }
    FocusRing { shown: canvas.activeFocus && Navigation.selectedKey === ""; margin: 0; radius: 0; border.width: 1 }

    Keys.onPressed: event => {
        const step = 80
        const arrows = new Map([[Qt.Key_Left, [1, 0, Direction.Left]], [Qt.Key_Right, [-1, 0, Direction.Right]],
                                [Qt.Key_Up, [0, 1, Direction.Up]], [Qt.Key_Down, [0, -1, Direction.Down]]])
        const arrow = arrows.get(event.key)
        event.accepted = true
        if (arrow !== undefined && event.modifiers & Qt.ShiftModifier)
            pan(arrow[0] * step, arrow[1] * step)
        else if (arrow !== undefined)
            walk(arrow[2])
        else if (event.key === Qt.Key_Plus || event.key === Qt.Key_Equal)
            zoomBy(1.25)
        else if (event.key === Qt.Key_Minus)
            zoomBy(0.8)
        else if (event.key === Qt.Key_0 || event.key === Qt.Key_F)
            fit()
        else if (event.key === Qt.Key_Home)
            select(fleet.rootKey())
        else if (event.key === Qt.Key_N)
            select(fleet.worstKey)
        else if (event.key === Qt.Key_Escape && change.open && change.state !== ChangeState.Running)
            change.close()
        else if (event.key === Qt.Key_Escape && Navigation.selectedKey !== "")
            Navigation.selectedKey = ""
        else if (event.key === Qt.Key_Escape)
            leaving()
        else
            event.accepted = false
    }

    /// A number, while names are hidden.
    function titleOf(key, title) { return Navigation.hidesNames ? qsTr("server %1").arg(fleet.indexOf(key) + 1) : title }
    /// The server at a point of the canvas; empty for none.
    function keyAt(point) {
        const place = content.mapFromItem(canvas, point.x, point.y)
        return fleet.keyAt(place.x, place.y)
    }
    /// The place of a server on the canvas.
    function placeOf(key) {
        const place = fleet.placeOf(key)
        return content.mapToItem(canvas, place.x, place.y, place.width, place.height)
    }
    function metricsOf(density) {
        const size = sizes[density]
        return Qt.vector4d(size.w, size.h, size.dx, size.dy)
    }
    /// The size of the drawing at another density.
    function extent(density) {
        const size = fleet.sizeWith(metricsOf(density))
        return { w: size.width, h: size.height }
    }
    /// Brings the whole drawing into view at the largest useful size: as cards if they fit, else chips, else dots.
    function fit() {
        for (let d = TopologyCanvas.Cards; d <= TopologyCanvas.Dots; ++d) {
            const size = extent(d)
            if (d < TopologyCanvas.Dots && scaleFor(d, size) < leastScale[d])
                continue
            fitAs(d, size)
            break
        }
        fitted = true
    }
    readonly property var leastScale: [0.75, 0.65, 0.05]
    readonly property var mostScale: [1, 1, 1.9]
    function scaleFor(density, size) {
        const margin = Theme.wide * 2
        return Math.min((width - margin) / size.w, (height - margin) / size.h, mostScale[density])
    }
    function fitAs(density, size) {
        zoom = Math.max(leastScale[density], scaleFor(density, size)) * sizes[density].unit
        center(size)
    }
    function center(size) {
        content.x = Math.round((width - size.w * contentScale) / 2)
        content.y = Math.round((height - size.h * contentScale) / 2)
    }
    function follow() {
        if (width <= 0 || height <= 0 || fleet.contentWidth <= 0)
            return
        if (fitted)
            fit()
        settled = true
    }
    function zoomAt(point, factor) {
        const before = extent(density)
        const across = (point.x - content.x) / (before.w * contentScale)
        const down = (point.y - content.y) / (before.h * contentScale)
        moving = true
        rest.restart()
        zoom = Math.min(2, Math.max(0.0075, zoom * factor))
        fitted = false
        const after = extent(density)
        content.x = point.x - across * after.w * contentScale
        content.y = point.y - down * after.h * contentScale
    }
    function zoomBy(factor) { zoomAt(Qt.point(width / 2, height / 2), factor) }
    /// Draws the servers at this density, with as many of them in view as fit.
    function showDensity(density) {
        fitAs(density, extent(density))
        fitted = false
        if (Navigation.selectedKey !== "")
            Qt.callLater(reveal, Navigation.selectedKey)
    }
    function pan(dx, dy) {
        fitted = false
        moving = true
        rest.restart()
        content.x += dx
        content.y += dy
    }
    function walk(direction) {
        const from = Navigation.selectedKey
        select(from === "" ? fleet.rootKey() : fleet.neighbour(from, direction))
    }
    function select(key) {
        if (key === "")
            return
        Navigation.select(key)
        reveal(key)
    }
    /// Pans just far enough to show a server.
    function reveal(key) {
        const node = fleet.get(key)
        if (node === null)
            return
        const margin = Theme.wide
        const x = content.x + node.x * contentScale
        const y = content.y + node.y * contentScale
        const dx = x < margin ? margin - x : Math.min(0, width - margin - x - node.w * contentScale)
        const dy = y < margin ? margin - y : Math.min(0, height - margin - y - node.h * contentScale)
        if (dx !== 0 || dy !== 0)
            pan(dx, dy)
    }
}
