// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The answer of one witness, and its age.
Item {
    id: row

    property string key
    property int testimony
    property var said
    property var heardMs: null

    implicitHeight: head.implicitHeight + words.implicitHeight
    Icon {
        id: picture
        anchors.verticalCenter: head.verticalCenter
        name: Words.testimonyIcon(row.testimony)
        size: 13
        weight: 1.8
        color: row.testimony === Testimony.MasterDead ? Theme.color.critical : Theme.color.muted
    }
    BText {
        id: head
        anchors { left: picture.right; leftMargin: Theme.unit + 2; right: age.left; rightMargin: Theme.gap }
        text: Session.titleOf(row.key)
        cuts: true
        elide: Text.ElideMiddle
    }
    BText {
        id: age
        anchors { right: parent.right; baseline: head.baseline }
        text: Format.ago(row.heardMs)
        font.pixelSize: Theme.small
        color: Theme.color.muted
    }
    BText {
        id: words
        anchors { left: head.left; right: parent.right; top: head.bottom }
        text: [Words.testimony(row.testimony), Phrases.said(row.said)].filter(part => part !== "").join(" · ")
        color: Theme.color.muted
        font.pixelSize: Theme.small
        wrapMode: Text.Wrap
    }
}
