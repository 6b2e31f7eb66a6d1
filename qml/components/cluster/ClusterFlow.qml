// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The clusters: cards of those that are not well, then tiles, as many beside each other as there is room for.
Flickable {
    id: list

    required property ClustersModel clusters
    readonly property int count: rows.count
    property int currentIndex: -1
    readonly property ClusterItem currentItem: currentIndex >= 0 && currentIndex < rows.count ? rows.itemAt(currentIndex) : null
    readonly property int columns: Math.max(1, Math.floor((width + Theme.gap) / (68 * Theme.unit + Theme.gap)))
    readonly property real tileWidth: Math.floor((width + Theme.gap) / columns) - Theme.gap

    /// Enter or a double click.
    signal opened(ClusterItem item)
    /// Chosen by the mouse.
    signal picked(ClusterItem item)

    function choose(index) {
        if (rows.count === 0)
            return
        currentIndex = Math.max(0, Math.min(rows.count - 1, index))
        const item = rows.itemAt(currentIndex)
        contentY = Math.max(0, Math.min(contentY, item.y - Theme.gap), item.y + item.height + Theme.gap - height)
    }
    /// One line up or down: a card is a line, and so is a row of tiles.
    function line(way) {
        if (currentItem === null)
            return choose(0)
        const next = rows.itemAt(currentIndex + way * columns)
        if (!currentItem.bad && next !== null && !next.bad)
            return choose(currentIndex + way * columns)
        let index = currentIndex + way
        while (index > 0 && index < rows.count - 1 && rows.itemAt(index).y === currentItem.y)
            index += way
        choose(index)
    }

    clip: true
    contentHeight: flow.height + Theme.wide
    boundsBehavior: Flickable.StopAtBounds
    ScrollBar.vertical: VBar {}
    Keys.onDownPressed: line(1)
    Keys.onUpPressed: line(-1)
    Keys.onRightPressed: choose(currentIndex + 1)
    Keys.onLeftPressed: choose(currentIndex - 1)
    Keys.onReturnPressed: if (currentItem !== null) opened(currentItem)
    Keys.onEnterPressed: if (currentItem !== null) opened(currentItem)

    Flow {
        id: flow
        y: 2
        width: list.width
        spacing: Theme.gap
        move: Transition { NumberAnimation { properties: "x,y"; duration: Theme.move; easing.type: Easing.OutCubic } }
        Repeater {
            id: rows
            model: list.clusters
            delegate: ClusterItem {
                width: bad ? list.width : list.tileWidth
                selected: name === Navigation.cluster
                focused: list.activeFocus
                // Every item has y = 0 until the Flow has placed it.
                inView: (y > 0 || index < list.columns) && Math.abs(y - list.contentY) < 2 * list.height
                onPicked: {
                    list.currentIndex = index
                    list.picked(this)
                }
                onOpened: list.opened(this)
            }
        }
    }
}
