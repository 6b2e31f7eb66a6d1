// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Pauses, resumes or aborts a job.
Row {
    id: job

    required property var row
    required property var jobs ///< the JobsModel of that row

    spacing: Theme.gap
    visible: (job.row.isOpen || job.row.hasFailed === true) && Session.mayWrite && ServiceState.offers("control-job")
    BButton {
        readonly property bool resumes: job.row.state === "paused" || job.row.stop !== ""
        objectName: "pauseOrResume:" + job.row.id
        visible: job.row.isOpen && job.row.state !== "scheduled" && job.row.kind !== "switchover"
        small: true
        text: resumes ? qsTr("Resume") : qsTr("Pause")
        onClicked: job.jobs.control(resumes ? "resume-job" : "pause-job", job.row.id)
    }
    BButton {
        objectName: "abort:" + job.row.id
        enabled: job.row.stop !== "abort"
        small: true
        text: qsTr("Abort…")
        onClicked: Navigation.abort(job.row)
    }
}
