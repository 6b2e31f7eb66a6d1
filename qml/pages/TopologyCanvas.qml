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
    property real shownMs: Session.staleSinceMs ?? Session.nowMs ///< the moment that it shows
    property PlannedChange change
    readonly property alias moves: mover
    readonly property Tokens tokens: stale ? Theme.faded : Theme.color
    readonly property CardTexts texts: CardTexts { shared: fleet.shared; isStale: canvas.stale; isPresent: canvas.source === null && !preview.isFuture }
    readonly property var bands: Array.from(fleet.bands)

    property real zoom: 1
    readonly property int density: zoom >= 0.7 ? TopologyCanvas.Cards : zoom >= 0.3 ? TopologyCanvas.Chips : TopologyCanvas.Dots
    property bool isSmall: false ///< a few servers have more room between them
    readonly property var sizes: [
        { w: 220, h: 62, dx: 56, dy: isSmall ? 28 : 12, unit: 1 },
        { w: 196, h: 28, dx: 40, dy: 8, unit: 0.5 },
        { w: 14, h: 14, dx: 16, dy: 6, unit: 0.15 }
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

    /// Where a fitted drawing stands: to the right of the bands' labels, and above the last line.
    readonly property rect room: {
        const left = Theme.wide + Theme.gap + labels.childrenRect.width
        return Qt.rect(left, Theme.pad, width - left - Theme.wide - Theme.gap, height - Theme.pad - Theme.strip)
    }

    signal leaving
    /// `kind` is `data-center` or `host`.
    signal drainRequested(string kind, string name)

    clip: true
    activeFocusOnTab: true
    Accessible.role: Accessible.Canvas
    Accessible.name: qsTr("Topology of %1").arg(Session.aliasOf(cluster))

    onWidthChanged: follow()
    onHeightChanged: follow()
    onRoomChanged: Qt.callLater(follow)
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
        banded: Navigation.showsCenters
        onContentWidthChanged: Qt.callLater(canvas.follow, true)
        onContentHeightChanged: Qt.callLater(canvas.follow, true)
        onPlannedChanged: Qt.callLater(canvas.follow, true)
    }
    Rectangle { anchors.fill: parent; color: Theme.color.window } // the background of a saved PNG
    Repeater {
        model: canvas.settled ? canvas.bands.length : 0
        delegate: Rectangle {
            required property int index
            readonly property rect place: canvas.bandAt(index)
            x: place.x
            y: place.y
            width: place.width
            height: place.height
            radius: Theme.gap
            color: canvas.tokens.sunken
            border.color: canvas.tokens.line
        }
    }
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
        good: canvas.tokens.good
        accent: canvas.tokens.accent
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
                texts: canvas.texts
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
    Item {
        id: labels
        x: Theme.pad
        Repeater {
            model: canvas.bands.length
            delegate: BandLabel {
                required property int index
                readonly property rect band: canvas.bandAt(index)
                /// The label stays in the part of its band that is in view.
                readonly property real seenTop: Math.max(0, band.top)
                readonly property real seenHeight: Math.min(canvas.height, band.bottom) - seenTop
                y: Math.round(seenTop + Math.max(0, Math.min(Theme.unit, (seenHeight - height) / 2)))
                visible: canvas.settled && seenHeight >= height - Theme.gap && y + height <= canvas.height
                name: canvas.bands[index]?.name ?? ""
                isLive: canvas.source === null && !canvas.stale
                ground: canvas.tokens.sunken
                onDrainRequested: canvas.drainRequested("data-center", name)
            }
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
    // One tip for the whole drawing: two thousand would be slow to make. Cards need none: they have their texts.
    HoverHandler {
        id: hover
        readonly property string key: canvas.density !== TopologyCanvas.Cards && hovered && !mover.active ? canvas.keyAt(point.position) : ""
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
            text: server === null ? "" : canvas.texts.summaryOf(server, canvas.titleOf(server.key, server.title))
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
    Rectangle { anchors { fill: lastLine; margins: -Theme.unit } visible: lastLine.width > 0; radius: Theme.radius; color: Theme.color.window }
    Row {
        id: lastLine
        anchors { left: parent.left; bottom: parent.bottom; leftMargin: Theme.pad; bottomMargin: Theme.gap }
        height: Theme.row
        spacing: Theme.pad
        BChip {
            objectName: "staleNote"
            anchors.verticalCenter: parent.verticalCenter
            visible: canvas.stale || canvas.source !== null && canvas.shownMs > 0
            severity: "warning"
            text: qsTr("As of %1").arg(Format.dateTime(canvas.shownMs))
        }
        PlanPreview {
            id: preview
            topology: fleet
            change: canvas.source === null ? canvas.change : null
            suspended: mover.active || canvas.stale
        }
        BText {
            objectName: "sharedSetup"
            height: parent.height
            visible: !preview.visible && !mover.active && text !== ""
            text: canvas.texts.sharedText()
            font.pixelSize: Theme.small
            color: canvas.tokens.muted
        }
    }
    Rectangle {
        objectName: "previewFrame"
        anchors.fill: parent
        visible: preview.isFuture
        color: Qt.alpha(Theme.color.accent, 0.05)
        border { color: Theme.color.accent; width: 3 }
    }
    ParallelAnimation {
        id: refit
        property real zoom
        property point corner
        NumberAnimation { target: canvas; property: "zoom"; to: refit.zoom; duration: Theme.move; easing.type: Easing.InOutCubic }
        NumberAnimation { target: content; property: "x"; to: refit.corner.x; duration: Theme.move; easing.type: Easing.InOutCubic }
        NumberAnimation { target: content; property: "y"; to: refit.corner.y; duration: Theme.move; easing.type: Easing.InOutCubic }
    }
    MoveLayer {
        id: mover
        anchors.fill: parent
        canvas: canvas
        drawing: content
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
    /// The place of a band on the canvas, across which it runs.
    function bandAt(index) {
        const band = bands[index] ?? { top: 0, height: 0 }
        return Qt.rect(Theme.gap, content.y + band.top * contentScale, width - 2 * Theme.gap, band.height * contentScale)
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
    function fit(glides) {
        for (let d = TopologyCanvas.Cards; d <= TopologyCanvas.Dots; ++d) {
            const size = extent(d)
            if (d < TopologyCanvas.Dots && scaleFor(d, size) < leastScale[d])
                continue
            fitAs(d, size, glides)
            break
        }
        fitted = true
    }
    readonly property var leastScale: [0.8, 0.65, 0.05]
    readonly property var mostScale: [1.5, 1.2, 1.9]
    function scaleFor(density, size) { return Math.min(room.width / size.w, room.height / size.h, mostScale[density]) }
    /// With `glides`, the view moves together with the servers instead of jumping before them.
    function fitAs(wanted, size, glides) {
        const scale = Math.max(leastScale[wanted], scaleFor(wanted, size))
        refit.stop()
        refit.zoom = scale * sizes[wanted].unit
        refit.corner = Qt.point(Math.round(room.x + (room.width - size.w * scale) / 2), Math.round(room.y + (room.height - size.h * scale) / 2))
        if (glides && settled && wanted === density && Theme.move > 0)
            return refit.start()
        zoom = refit.zoom
        content.x = refit.corner.x
        content.y = refit.corner.y
    }
    function follow(glides) {
        if (width <= 0 || height <= 0 || fleet.contentWidth <= 0)
            return
        isSmall = fleet.count <= 4
        if (fitted)
            fit(glides)
        settled = true
    }
    function zoomAt(point, factor) {
        refit.stop()
        const before = extent(density)
        const across = (point.x - content.x) / (before.w * contentScale)
        const down = (point.y - content.y) / (before.h * contentScale)
        moving = true
        rest.restart()
        zoom = Math.min(2.5, Math.max(0.0075, zoom * factor))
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
        refit.stop()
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
        const margin = Theme.pad
        const x = content.x + node.x * contentScale
        const y = content.y + node.y * contentScale
        const dx = x < margin ? margin - x : Math.min(0, width - margin - x - node.w * contentScale)
        const dy = y < margin ? margin - y : Math.min(0, height - margin - y - node.h * contentScale)
        if (dx !== 0 || dy !== 0)
            pan(dx, dy)
    }
}
