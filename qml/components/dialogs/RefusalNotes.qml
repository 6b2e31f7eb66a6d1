// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Which servers the service refused something for, and why; asks again for those.
Column {
    id: notes

    required property QtObject asker
    readonly property var names: ["NotAllowed", "LeaderElsewhere", "NotReached", "Said"]

    visible: asker.refusals.length > 0
    spacing: Theme.gap
    Repeater {
        model: notes.asker.refusals
        delegate: ErrorNote {
            required property var modelData
            objectName: "refusalError"
            width: notes.width
            code: notes.names.find(name => Refusal[name] === modelData.reason) ?? ""
            text: [[notes.who(modelData.titles), notes.sentence(modelData.reason)].filter(part => part !== "").join(": "),
                   modelData.reason === Refusal.NotAllowed ? "" : modelData.detail].filter(part => part !== "").join("\n")
        }
    }
    BButton {
        objectName: "retryButton"
        text: qsTr("Try again")
        enabled: !notes.asker.asking
        onClicked: notes.asker.retry()
    }

    function who(titles) {
        const shown = titles.slice(0, 8).join(", ")
        return titles.length > 8 ? qsTr("%1 and %n more", "", titles.length - 8).arg(shown) : shown
    }
    function sentence(reason) {
        if (Session.isDemo)
            return qsTr("Not available in the demo.")
        switch (reason) {
        case Refusal.NotAllowed: return qsTr("Permission denied: your user or the service is read-only. See the settings HTTPAuthUser, PowerAuthUsers, PowerAuthGroups and ReadOnly.")
        case Refusal.NotReached: return qsTr("The service is unreachable.")
        default: return qsTr("The service refused the request.")
        }
    }
}
