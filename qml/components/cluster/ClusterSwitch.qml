// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The name of the drawn cluster; opens the list of the others.
BButton {
    id: button

    objectName: "clusterSwitch"
    quiet: true
    iconName: "chevron"
    iconAfter: true
    cuts: true
    font.pixelSize: Theme.title
    tip: qsTr("Open another cluster")
    onClicked: panel.opened ? panel.close() : panel.open()

    Popup {
        id: panel
        closePolicy: Popup.CloseOnEscape | Popup.CloseOnPressOutsideParent
        objectName: "clusterSwitchPanel"
        y: button.height + Theme.unit
        width: 280
        height: Math.min(list.contentHeight + 2 * padding, 400)
        padding: Theme.unit
        focus: true
        background: Rectangle {
            radius: Theme.radius
            color: Theme.color.raised
            border.color: Theme.color.outline
        }
        onOpened: list.currentIndex = clusters.indexOf(Navigation.cluster)
        contentItem: ListView {
            id: list
            clip: true
            focus: true
            highlightMoveDuration: 0
            model: ClustersModel { id: clusters }
            ScrollBar.vertical: VBar {}
            Keys.onReturnPressed: currentItem?.choose()
            delegate: ClusterLine {
                width: ListView.view.width
                current: ListView.isCurrentItem
                onChosen: panel.close()
            }
        }
    }
}
