// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The rolling restarts and scheduled switchovers of a cluster.
// In Qt 6.4, qmllint does not find the base class of JobsModel, which is in a namespace.
InspectorPart { // qmllint disable
    id: part

    property alias cluster: jobs.subject
    property alias active: jobs.active

    function stateText(state: string): string {
        switch (state) {
        case "scheduled": return qsTr("scheduled")
        case "running": return qsTr("running")
        case "paused": return qsTr("paused")
        case "done": return qsTr("done")
        case "aborted": return qsTr("aborted")
        case "dropped": return qsTr("dropped")
        default: return state
        }
    }
    function phaseText(phase: string): string {
        switch (phase) {
        case "draining":
        case "drained": return qsTr("draining")
        case "restarting": return qsTr("restarting")
        case "catching-up": return qsTr("catching up")
        case "switching": return qsTr("running")
        default: return qsTr("checking")
        }
    }
    function tasksText(job: var): string {
        const tasks = Array.from(job.tasks)
        const current = job.isOpen && job.state !== "scheduled" ? tasks.findIndex(task => task.ended === "") : -1
        return tasks.map((task, index) => {
            const what = task.newMaster === "" ? qsTr("Restart %1").arg(Session.titleOf(task.server))
                                               : qsTr("Switchover to %1").arg(Session.titleOf(task.newMaster))
            const how = task.ended !== "" ? qsTr("done") : index === current ? phaseText(job.phase) : ""
            return (index + 1) + ". " + what + (how === "" ? "" : " · " + how)
        }).join("\n")
    }

    objectName: "jobs"
    title: qsTr("Maintenance jobs")
    visible: jobs.count > 0 // qmllint disable

    JobsModel { id: jobs } // qmllint disable
    Repeater {
        model: jobs
        delegate: Column {
            id: job
            required property var row
            objectName: "job:" + row.id
            width: part.width
            spacing: Theme.unit

            BText {
                width: job.width
                text: [job.row.kind === "switchover" ? qsTr("Switchover %1").arg(job.row.id) : qsTr("Rolling restart %1").arg(job.row.id),
                       part.stateText(job.row.state)].concat(job.row.state === "scheduled" ? [Format.dateTime(job.row.atMs)] : []).join(" · ")
                font.bold: true
                wrapMode: Text.Wrap
            }
            BText {
                width: job.width
                visible: text !== ""
                text: job.row.stop !== "" ? qsTr("Stops after this task.") : job.row.status
                color: job.row.state === "running" ? Theme.color.muted : Theme.color.warning
                wrapMode: Text.Wrap
            }
            BText { width: job.width; text: part.tasksText(job.row); color: Theme.color.muted; wrapMode: Text.Wrap }
            Flow {
                width: job.width
                spacing: Theme.gap
                visible: job.row.isOpen && Session.mayWrite
                BButton {
                    readonly property bool resumes: job.row.state === "paused" || job.row.stop !== ""
                    objectName: "pauseOrResume:" + job.row.id
                    visible: job.row.state !== "scheduled" && job.row.kind !== "switchover"
                    small: true
                    text: resumes ? qsTr("Resume") : qsTr("Pause")
                    onClicked: jobs.control(resumes ? "resume" : "pause", job.row.id)
                }
                BButton {
                    objectName: "abort:" + job.row.id
                    enabled: job.row.stop !== "abort"
                    small: true
                    text: qsTr("Abort")
                    onClicked: jobs.control("abort", job.row.id)
                }
            }
        }
    }
    BText { width: part.width; visible: text !== ""; text: jobs.controlError; color: Theme.color.critical; wrapMode: Text.Wrap }
}
