// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A row of a RowList, as high as its one child needs.
Rectangle {
    id: ground

    default property alias content: inner.data

    width: ListView.view.width - Theme.gap
    height: inner.children[0].implicitHeight + 2 * Theme.gap
    color: "transparent"
    Accessible.role: Accessible.ListItem
    data: [
        Item { id: inner; anchors { fill: parent; margins: Theme.gap } },
        Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line },
        FocusRing { shown: ground.ListView.isCurrentItem && ground.ListView.view.activeFocus; margin: 0 }
    ]
}
