// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// One row of a fixed height for the BBanners that are its children. It shows the most urgent one, and among equals the first.
/// The others unfold over the page, so that nothing below ever moves.
Rectangle {
    id: row

    property string idleText
    property bool unfolded: false
    readonly property var ranked: {
        const active = Array.from(children).filter(child => child.active === true)
        return [2, 1, 0].reduce((all, urgency) => all.concat(active.filter(banner => banner.urgency === urgency)), [])
    }
    readonly property int count: ranked.length
    readonly property real buttonWidth: more.width + Theme.gap

    function offsetOf(rank: int): real { return ranked.slice(0, Math.max(0, rank)).reduce((sum, banner) => sum + banner.height, 0) }

    implicitHeight: 11 * Theme.unit
    color: Theme.color.surface
    onCountChanged: if (count === 0) unfolded = false
    Keys.onEscapePressed: unfolded = false

    Remark { x: Theme.wide; height: row.height; text: row.count === 0 ? row.idleText : "" }
    Rectangle { y: row.height - 1; width: row.width; height: 1; color: Theme.color.line }
    MouseArea {
        width: row.width
        height: Window.height
        visible: row.unfolded
        hoverEnabled: true
        onClicked: row.unfolded = false
        Rectangle { anchors.fill: parent; color: Theme.color.shadow }
    }
    BButton {
        id: more
        objectName: "moreBanners"
        anchors { right: parent.right; rightMargin: Theme.gap; verticalCenter: parent.verticalCenter }
        z: 1
        visible: row.count > 0
        quiet: row.count < 2
        on: row.unfolded
        iconName: "chevron"
        iconAfter: true
        text: row.count > 1 ? qsTr("%n more", "", row.count - 1) : ""
        tip: qsTr("Show all notices in full")
        onClicked: row.unfolded = !row.unfolded
    }
}
