// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Starts a rolling restart or schedules a switchover of the open cluster, exactly as the preview shows it.
ServerDialog {
    id: dialog

    readonly property bool restarts: name === "rolling-restart"
    property string cluster
    property string newMaster ///< a key; empty for Baton's choice
    property string requestId
    readonly property var path: {
        const colon = newMaster.lastIndexOf(":")
        return [name, cluster].concat(colon < 0 ? [] : [newMaster.slice(0, colon), newMaster.slice(colon + 1)])
    }
    readonly property var query: Object.assign(start.text.trim() === "" ? {} : { at: timeOf(start.text.trim()) },
                                               switchBack.on ? { "switch-back": "1" } : {})
    readonly property var job: preview.value?.hash ? preview.value : null

    /// A time without a zone is this machine's.
    function timeOf(text: string): string {
        const local = /^\d{4}-\d\d-\d\d[ T]\d\d:\d\d$/.test(text) ? new Date(text.replace(" ", "T") + ":00") : null
        return local !== null && !isNaN(local.getTime()) ? local.toISOString() : text
    }

    keys: []
    title: (restarts ? qsTr("Rolling restart of %1") : qsTr("Schedule a switchover of %1")).arg(Session.aliasOf(cluster))
    asker: MarkRequests { id: requests }
    onBegun: {
        cluster = Navigation.cluster
        newMaster = selected.parentKey === "" ? "" : Navigation.selectedKey
        requestId = "console-" + Date.now() + "-" + Math.random().toString(36).slice(2)
        start.text = restarts ? "" : "+1h"
        typed.text = ""
        switchBack.on = false
    }

    readonly property ServerDetails selected: ServerDetails { key: Navigation.selectedKey }
    readonly property var preview: ServiceValue {
        path: dialog.visible ? dialog.path : []
        query: Object.assign({ plan: "1" }, dialog.query)
        active: dialog.visible && !requests.asking
    }

    LabelledField { id: start; objectName: "jobStart"; width: parent.width; label: qsTr("Start time") }
    Remark {
        width: parent.width
        text: qsTr("Enter +2h, or a local time such as 2027-01-31 02:00. To choose the new master, select a replica before you open this dialog.")
    }
    BButton {
        id: switchBack
        objectName: "switchBack"
        visible: dialog.restarts
        iconName: on ? "ticked" : "unticked"
        text: qsTr("Switch back to the present master at the end")
        Accessible.checkable: true
        Accessible.checked: on
        onClicked: on = !on
    }
    InspectorPart {
        objectName: "jobPreview"
        width: parent.width
        title: qsTr("Plan")
        ReadingNote { width: parent.width; list: dialog.preview }
        BText {
            objectName: "jobTasks"
            width: parent.width
            visible: dialog.job !== null
            text: dialog.job === null ? "" : [dialog.job.at ? qsTr("Starts at %1, and is planned again then.").arg(Format.dateTime(Date.parse(dialog.job.at)))
                                                            : qsTr("Starts now."), Jobs.tasksText(dialog.job)].join("\n")
            wrapMode: Text.Wrap
        }
        BText {
            width: parent.width
            visible: text !== ""
            text: Array.from(dialog.job?.warnings ?? []).map(warning => Phrases.said(warning))
                .concat(dialog.job?.lacksCandidate ? [qsTr("While a server restarts, no replica could take over from the master.")] : []).join("\n")
            color: Theme.color.warning
            wrapMode: Text.Wrap
        }
    }
    ClusterStatement { width: parent.width; title: qsTr("The cluster now"); cluster: dialog.visible ? dialog.cluster : "" }
    LabelledField { id: typed; objectName: "jobName"; width: parent.width; visible: label !== ""; label: dialog.job?.danger ? Plans.question(dialog.job.danger) : "" }
    buttons: BButton {
        objectName: "submitJob"
        text: dialog.job?.at || !dialog.restarts ? qsTr("Schedule") : qsTr("Start now")
        primary: true
        dangerous: Boolean(dialog.job?.danger)
        enabled: dialog.job !== null && !requests.asking && (!dangerous || typed.text.trim() === dialog.job.danger?.name)
        onClicked: requests.request(dialog.path, Object.assign({ confirm: dialog.job.hash, id: dialog.requestId }, dialog.query))
    }
}
