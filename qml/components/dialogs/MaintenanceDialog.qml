// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Locks the selected servers against other operators, or unlocks them.
ServerDialog {
    id: dialog

    property bool ends: false ///< fixed when it opens
    readonly property bool ready: owner.text.trim() !== "" && reason.text.trim() !== "" && !marks.asking

    name: "maintenance"
    lifts: marks.lockedCount > 0 ? "end-maintenance" : ""
    title: ends ? qsTr("End the maintenance of %1?").arg(marks.titles.join(", "))
        : marks.keys.length === 1 ? qsTr("Maintenance of %1").arg(marks.keys[0]) : qsTr("Maintenance of %n server(s)", "", marks.keys.length)
    first: ends ? null : reason
    asker: MarkRequests { id: marks }
    onBegun: {
        ends = Navigation.ends
        owner.text = Words.owner()
        reason.text = ""
    }

    BText {
        width: parent.width
        text: dialog.ends ? qsTr("Others can change the server again. If no other blocker is left, a master that is down now is replaced at once.")
            : qsTr("Locks the server for ten minutes: nobody else can begin maintenance, and Baton does not fail it over. Baton also locks servers while it runs a plan.")
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    BText {
        objectName: "lockedNow"
        width: parent.width
        text: qsTr("%n of them in maintenance now", "", marks.lockedCount)
        visible: marks.lockedCount > 0 && !dialog.ends
        wrapMode: Text.Wrap
    }
    Column {
        width: parent.width
        visible: !dialog.ends
        spacing: Theme.gap
        LabelledField { id: owner; objectName: "maintenanceOwner"; width: parent.width; label: qsTr("Owner"); onAccepted: dialog.begin() }
        LabelledField { id: reason; objectName: "maintenanceReason"; width: parent.width; label: qsTr("Reason"); onAccepted: dialog.begin() }
    }

    buttons: [
        BButton {
            objectName: "maintenanceEnd"
            text: qsTr("End maintenance")
            visible: marks.lockedCount > 0
            primary: dialog.ends
            dangerous: dialog.consent.isNeeded
            enabled: !marks.asking && dialog.consent.isGiven
            onClicked: marks.endMaintenance()
        },
        BButton { objectName: "maintenanceBegin"; text: qsTr("Begin maintenance"); visible: !dialog.ends; primary: true; enabled: dialog.ready; onClicked: dialog.begin() }
    ]

    function begin() {
        if (!ready)
            return
        Preferences.owner = owner.text.trim()
        Preferences.noteReason(reason.text.trim())
        marks.beginMaintenance(owner.text, reason.text)
    }
}
