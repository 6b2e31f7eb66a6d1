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
    lifts: off ? "enable-global-recoveries" : ""
    title: off ? qsTr("Enable automatic failover?") : qsTr("Disable automatic failover?")
    asker: MarkRequests { id: marks }

    BText {
        width: parent.width
        text: dialog.off ? qsTr("This applies to all clusters that match the recovery filters. A master that is down now may be failed over immediately.")
                         : qsTr("Baton still detects and reports failures, but recovers no cluster until you enable it again.")
        wrapMode: Text.Wrap
    }

    buttons: BButton {
        objectName: "switchSure"
        text: dialog.off ? qsTr("Enable") : qsTr("Disable")
        primary: true
        dangerous: dialog.consent.isNeeded
        enabled: !marks.asking && dialog.consent.isGiven
        onClicked: marks.switchRecoveries(dialog.off)
    }
}
