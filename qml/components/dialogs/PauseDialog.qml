// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Pauses the automatic failover of the open cluster, or resumes it.
ServerDialog {
    id: dialog

    property string cluster
    property bool resumes: false ///< fixed when it opens, so that the button keeps its meaning
    readonly property bool ready: resumes ? consent.isGiven : owner.text.trim() !== "" && reason.text.trim() !== "" && span.endMs !== null
    /// The changes of the drains that the pause holds up.
    readonly property var waiting: ServiceState.openDrains.reduce((all, drain) => all.concat(Array.from(drain.clusters)), [])
        .filter(part => part.cluster === Session.aliasOf(cluster) && part.why?.code === "drain-paused")
        .reduce((all, part) => all.concat(Array.from(part.changes)), [])
    readonly property Downtiming spans: Downtiming {}

    function submit(): void {
        if (!ready || requests.asking)
            return
        if (resumes)
            return requests.request(["resume-failover", cluster], {})
        Preferences.owner = owner.text.trim()
        const duration = spans.isOpen(span.endMs) ? "" : Math.ceil((span.endMs - Session.nowMs) / 1000) + "s"
        requests.request(["pause-failover", cluster], { owner: owner.text.trim(), reason: reason.text.trim(), duration: duration })
    }

    name: "pause"
    keys: []
    lifts: resumes ? "resume" : ""
    liftsIn: cluster
    title: (resumes ? qsTr("Resume the failover of %1?") : qsTr("Pause the failover of %1")).arg(Session.aliasOf(cluster))
    first: resumes ? null : reason
    asker: MarkRequests { id: requests }
    onBegun: {
        cluster = Navigation.cluster
        resumes = Navigation.ends || ServiceState.pauseOf(cluster) !== null
        owner.text = Words.owner()
        reason.text = ""
        span.reset()
    }

    BText {
        width: parent.width
        text: dialog.resumes ? qsTr("If no other blocker is left, a master that is down now is replaced at once. A drain that waits for this pause goes on, which can start a switchover.")
                             : qsTr("Baton still detects and reports failures, but does not replace a dead master of this cluster until the pause ends.")
        wrapMode: Text.Wrap
    }
    Callout {
        objectName: "waitingDrains"
        width: parent.width
        severity: "warning"
        text: dialog.resumes && dialog.waiting.length > 0 ? qsTr("A drain is waiting. These changes begin when you resume:") : ""
        note: dialog.waiting.map(change => Phrases.said(change)).join("\n")
    }
    ClusterStatement { width: parent.width; title: qsTr("The cluster now"); cluster: dialog.visible ? dialog.cluster : "" }
    Column {
        width: parent.width
        spacing: Theme.gap
        visible: !dialog.resumes
        LabelledField { id: owner; objectName: "pauseOwner"; width: parent.width; label: qsTr("Owner"); onAccepted: dialog.submit() }
        LabelledField { id: reason; objectName: "pauseReason"; width: parent.width; label: qsTr("Reason"); onAccepted: dialog.submit() }
        SpanChoice { id: span; width: parent.width; indent: reason.indent; downtiming: dialog.spans; onAccepted: dialog.submit() }
    }
    buttons: BButton {
        objectName: "pauseSure"
        text: dialog.resumes ? qsTr("Resume") : qsTr("Pause")
        primary: true
        dangerous: dialog.consent.isNeeded
        enabled: dialog.ready && !requests.asking
        onClicked: dialog.submit()
    }
}
