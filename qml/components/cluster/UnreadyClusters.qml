// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The clusters that would not survive the loss of their master now, each with the obstacle; a row leads to its cluster.
ListView {
    id: part

    signal gone

    height: Math.min(contentHeight, 440) // there may be thousands; only those in view are made
    clip: true
    interactive: contentHeight > height
    model: ClustersModel { unready: true }
    ScrollBar.vertical: VBar {}
    delegate: AbstractButton {
        id: row
        required property string name
        required property string alias
        required property int obstacle
        required property var readiness
        required property var statement
        required property bool recovering

        objectName: "unready:" + name
        width: part.width
        padding: Theme.gap
        activeFocusOnTab: true
        text: [Obstacle.Degraded, Obstacle.NoWriter].includes(obstacle) ? Words.obstacle(obstacle) : Statements.summary(row)
        Accessible.name: alias + ": " + text
        Keys.onReturnPressed: clicked()
        Keys.onEnterPressed: clicked()
        onClicked: {
            Navigation.openCluster(name)
            part.gone()
        }
        background: Rectangle {
            radius: Theme.unit
            color: row.hovered ? Theme.color.selected : "transparent"
            FocusRing { shown: row.activeFocus; margin: 0 }
        }
        contentItem: Item {
            implicitHeight: words.implicitHeight
            Icon { y: 2; name: "gate"; size: 14; weight: 1.8; color: Theme.color.warning }
            Column {
                id: words
                x: 14 + Theme.gap
                width: parent.width - x
                BText { width: parent.width; text: row.text; wrapMode: Text.Wrap }
                BText {
                    width: parent.width
                    text: [row.alias].concat(Statements.lines(row).filter(line => line.kind !== "outcome").map(line => Statements.joined([line.text, line.remedy]))).join(" · ")
                    font.pixelSize: Theme.small
                    color: Theme.color.muted
                    wrapMode: Text.Wrap
                }
            }
        }
    }
}
