// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Asks before the service stops watching the selected servers.
ServerDialog {
    id: dialog

    name: "forget"
    title: marks.keys.length === 1 ? qsTr("Forget %1?").arg(marks.keys[0]) : qsTr("Forget %n server(s)?", "", marks.keys.length)
    asker: MarkRequests { id: marks; onAllDone: Navigation.select("") }

    BText {
        width: parent.width
        text: qsTr("Baton stops monitoring the server and does not change it. It is discovered again if it is still the master or a replica of a monitored server.")
        wrapMode: Text.Wrap
    }

    buttons: BButton { objectName: "forgetSure"; text: qsTr("Forget"); primary: true; enabled: !marks.asking; onClicked: marks.forget() }
}
