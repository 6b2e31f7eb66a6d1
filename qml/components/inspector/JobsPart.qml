// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The rolling restarts and scheduled switchovers that have not ended, with their controls.
InspectorPart {
    id: part

    required property var jobs ///< a JobsModel
    property bool onlyPaused: false

    function isListed(row: var): bool { return onlyPaused ? row.state === "paused" : row.isOpen }

    objectName: "jobs"
    title: qsTr("Maintenance jobs")
    visible: jobs.answered && Array.from(jobs.rows()).some(row => isListed(row))

    Repeater {
        model: part.jobs
        delegate: Column {
            id: job
            required property var row

            objectName: "job:" + row.id
            width: part.width
            spacing: Theme.unit
            visible: part.isListed(row)
            BText {
                width: job.width
                text: [part.jobs.subject === "*" ? job.row.cluster : "", Jobs.title(job.row), Jobs.stateText(job.row),
                       job.row.state === "scheduled" ? Format.dateTime(job.row.atMs) : ""].filter(text => text).join(" · ")
                font.bold: true
                wrapMode: Text.Wrap
            }
            JobDetails { width: job.width; row: job.row }
            JobButtons { row: job.row; jobs: part.jobs }
        }
    }
    BText { width: part.width; visible: text !== ""; text: part.jobs.controlError; color: Theme.color.critical; wrapMode: Text.Wrap }
}
