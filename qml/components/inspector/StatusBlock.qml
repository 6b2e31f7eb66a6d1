// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The service that this picture comes from, and the picture's age.
Item {
    id: block

    readonly property bool live: Session.state === SessionState.Live
    readonly property string who: Session.isDemo ? qsTr("Demo")
                                : Session.leaderName !== "" && !Session.isLeader
                                  ? qsTr("%1 (leader %2)").arg(Session.nodeName).arg(Session.leaderName) : Session.nodeName
    readonly property string age: live ? qsTr("updated %1").arg(Format.ago(Session.heardMs))
                                       : qsTr("no update since %1").arg(Format.clock(Session.staleSinceMs))

    implicitWidth: Math.max(whoText.implicitWidth, ageText.implicitWidth) + 10 + Theme.gap
    implicitHeight: whoText.implicitHeight + ageText.implicitHeight
    Accessible.role: Accessible.StaticText
    Accessible.name: who + ", " + age

    Rectangle {
        id: lamp
        y: whoText.y + (whoText.height - height) / 2
        width: 10
        height: 10
        radius: 5
        color: block.live ? Theme.color.good : "transparent"
        border.width: block.live ? 0 : 2
        border.color: Theme.color.warning
    }
    BText {
        id: whoText
        anchors { left: lamp.right; leftMargin: Theme.gap; right: parent.right }
        text: block.who
        cuts: true
        font.weight: Font.DemiBold
    }
    BText {
        id: ageText
        objectName: "pictureAge"
        anchors { left: whoText.left; right: parent.right; top: whoText.bottom }
        text: block.age
        font.pixelSize: Theme.small
        color: block.live ? Theme.color.muted : Theme.color.warning
    }
}
