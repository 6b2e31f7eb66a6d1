// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// Rolling restarts and scheduled switchovers, with their controls.
InspectorPart {
    id: part

    required property var jobs ///< a JobsModel
    property bool onlyPaused: false

    objectName: "jobs"
    title: qsTr("Maintenance jobs")
    visible: onlyPaused ? ServiceState.pausedJobs.length > 0 : jobs.count > 0

    Repeater {
        model: part.jobs
        delegate: Column {
            id: job
            required property var row

            objectName: "job:" + row.id
            width: part.width
            spacing: Theme.unit
            visible: !part.onlyPaused || row.state === "paused"
            BText {
                width: job.width
                text: [part.jobs.subject === "*" ? job.row.cluster : "", Jobs.title(job.row), Jobs.stateText(job.row),
                       job.row.state === "scheduled" ? Format.dateTime(job.row.atMs) : ""].filter(text => text).join(" · ")
                font.bold: true
                wrapMode: Text.Wrap
            }
            BText {
                width: job.width
                visible: text !== ""
                text: Jobs.statusText(job.row)
                color: job.row.state === "running" ? Theme.color.muted : Theme.color.warning
                wrapMode: Text.Wrap
            }
            BText {
                width: job.width
                visible: text !== ""
                text: job.row.state === "paused" ? (job.row.hookOutput ?? "").trim() : ""
                code: true
                font.pixelSize: Theme.small
                wrapMode: Text.Wrap
            }
            BText { width: job.width; text: Jobs.tasksText(job.row); color: Theme.color.muted; wrapMode: Text.Wrap }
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
                    onClicked: part.jobs.control(resumes ? "resume-job" : "pause-job", job.row.id)
                }
                BButton {
                    objectName: "abort:" + job.row.id
                    enabled: job.row.stop !== "abort"
                    small: true
                    text: qsTr("Abort…")
                    onClicked: Navigation.abort(job.row)
                }
            }
        }
    }
    BText { width: part.width; visible: text !== ""; text: part.jobs.controlError; color: Theme.color.critical; wrapMode: Text.Wrap }
}
