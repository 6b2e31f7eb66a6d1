// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Begins or ends the downtime of the selected servers; shows beforehand what that silences.
ServerDialog {
    id: dialog

    readonly property bool ready: owner.text.trim() !== "" && reason.text.trim() !== "" && span.endMs !== null

    name: "downtime"
    title: downtiming.keys.length === 1 ? qsTr("Downtime for %1").arg(downtiming.keys[0]) : qsTr("Downtime for %n server(s)", "", downtiming.keys.length)
    first: reason.text === "" ? reason : null // Enter must not begin a downtime whose fields were filled in unasked
    asker: Downtiming { id: downtiming }
    onBegun: {
        // A downtime that is changed keeps its reason, if all the servers have the same.
        const reasons = new Set(downtiming.present.filter(one => !one.lostInRecovery).map(one => one.reason))
        owner.text = Words.owner()
        reason.text = reasons.size === 1 && downtiming.present.length === downtiming.keys.length ? Array.from(reasons)[0] : ""
        span.reset()
        if (Navigation.untilTomorrow) {
            reason.text = reason.text || (Preferences.reasons[0] ?? qsTr("planned work"))
            span.usual = "tomorrow"
        }
    }

    PresentDowntimes { width: parent.width; downtimes: downtiming.present }
    Column {
        width: parent.width
        spacing: Theme.gap
        LabelledField { id: owner; objectName: "downtimeOwner"; width: parent.width; label: qsTr("Owner"); onAccepted: dialog.begin() }
        LabelledField { id: reason; objectName: "downtimeReason"; width: parent.width; label: qsTr("Reason"); onAccepted: dialog.begin() }
        Suggestions {
            x: reason.indent
            width: parent.width - x
            words: Preferences.reasons
            common: [qsTr("kernel upgrade"), qsTr("backup"), qsTr("disk replacement")]
            onChosen: word => {
                reason.text = word
                reason.forceActiveFocus()
            }
        }
        SpanChoice { id: span; width: parent.width; indent: reason.indent; downtiming: downtiming; onAccepted: dialog.begin() }
    }
    SilencedPart { width: parent.width; downtiming: downtiming }
    ClusterStatement { width: parent.width; title: qsTr("The cluster now"); cluster: dialog.visible ? Navigation.cluster : "" }

    buttons: [
        BButton {
            objectName: "downtimeEnd"
            text: qsTr("End downtime")
            visible: downtiming.present.length > 0
            enabled: !downtiming.asking
            onClicked: downtiming.end()
        },
        BButton {
            objectName: "downtimeBegin"
            text: qsTr("Begin downtime")
            primary: true
            enabled: dialog.ready && !downtiming.asking
            onClicked: dialog.begin()
        }
    ]

    function begin() {
        if (!ready || downtiming.asking)
            return
        Preferences.owner = owner.text.trim()
        Preferences.noteReason(reason.text.trim())
        downtiming.begin(owner.text, reason.text, span.value)
    }
}
