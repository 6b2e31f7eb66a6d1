// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// Why a job waits or has ended, the output of its failed hook, and its tasks.
Column {
    id: job

    required property var row ///< of a JobsModel
    property bool listsTasks: true

    spacing: Theme.unit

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
    BText { width: job.width; visible: job.listsTasks; text: Jobs.tasksText(job.row); color: Theme.color.muted; wrapMode: Text.Wrap }
}
