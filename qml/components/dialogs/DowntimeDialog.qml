// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Begins or ends the downtime of the selected servers; shows beforehand what that silences.
ServerDialog {
    id: dialog

    property bool ends: false ///< fixed when it opens
    readonly property bool ready: owner.text.trim() !== "" && reason.text.trim() !== "" && span.endMs !== null

    name: "downtime"
    lifts: downtiming.present.length > 0 ? "end-downtime" : ""
    title: ends ? qsTr("End the downtime of %1?").arg(downtiming.titles.join(", "))
        : downtiming.keys.length === 1 ? qsTr("Downtime for %1").arg(downtiming.keys[0]) : qsTr("Downtime for %n server(s)", "", downtiming.keys.length)
    first: !ends && reason.text === "" ? reason : null // Enter must not begin a downtime whose fields were filled in unasked
    asker: Downtiming { id: downtiming }
    onBegun: {
        // A downtime that is changed keeps its reason, if all the servers have the same.
        const reasons = new Set(downtiming.present.filter(one => !one.lostInRecovery).map(one => one.reason))
        ends = Navigation.ends
        owner.text = Words.owner()
        reason.text = reasons.size === 1 && downtiming.present.length === downtiming.keys.length ? Array.from(reasons)[0] : ""
        span.reset()
        if (Navigation.untilTomorrow) {
            reason.text = reason.text || (Preferences.reasons[0] ?? qsTr("planned work"))
            span.usual = "tomorrow"
        }
    }

    PresentDowntimes { width: parent.width; downtimes: downtiming.present }
    Remark {
        width: parent.width
        color: Theme.color.text
        text: dialog.ends ? qsTr("Baton reports its problems again. If no other blocker is left, a master that is down now is replaced at once.") : ""
    }
    Column {
        width: parent.width
        visible: !dialog.ends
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
    SilencedPart { width: parent.width; downtiming: downtiming; visible: !dialog.ends }
    ClusterStatement { width: parent.width; title: qsTr("The cluster now"); cluster: dialog.visible ? Navigation.cluster : "" }

    buttons: [
        BButton {
            objectName: "downtimeEnd"
            text: qsTr("End downtime")
            visible: downtiming.present.length > 0
            primary: dialog.ends
            dangerous: dialog.consent.isNeeded
            enabled: !downtiming.asking && dialog.consent.isGiven
            onClicked: downtiming.end()
        },
        BButton {
            objectName: "downtimeBegin"
            text: qsTr("Begin downtime")
            visible: !dialog.ends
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
