// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Asks before the automatic recoveries of all clusters are switched off, or on again.
ServerDialog {
    id: dialog

    readonly property bool off: Session.recoveriesDisabled

    name: "recoverySwitch"
    keys: []
    title: off ? qsTr("Switch automatic recoveries on?") : qsTr("Switch automatic recoveries off?")
    asker: MarkRequests { id: marks }

    BText {
        width: parent.width
        text: dialog.off ? qsTr("Baton recovers failed masters again, of all clusters that its filters name. A master that is down now may be replaced at once.")
                         : qsTr("Baton still detects and reports failures, and recovers no cluster until somebody switches it on again.")
        wrapMode: Text.Wrap
    }

    buttons: BButton {
        objectName: "switchSure"
        text: dialog.off ? qsTr("Switch on") : qsTr("Switch off")
        primary: true
        enabled: !marks.asking
        onClicked: marks.switchRecoveries(dialog.off)
    }
}
