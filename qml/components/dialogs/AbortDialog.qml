// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Asks before a job is aborted.
ServerDialog {
    name: "abort"
    keys: []
    title: Navigation.job === null ? "" : qsTr("Abort: %1").arg(Navigation.job.cluster + " · " + Jobs.title(Navigation.job))
    asker: MarkRequests { id: requests }

    BText {
        width: parent.width
        text: qsTr("An aborted job cannot be resumed. A task that is running is finished first, and nothing is rolled back.")
        wrapMode: Text.Wrap
    }
    BText { width: parent.width; text: Navigation.job === null ? "" : Jobs.tasksText(Navigation.job); color: Theme.color.muted; wrapMode: Text.Wrap }
    buttons: BButton {
        objectName: "abortSure"
        text: qsTr("Abort the job")
        primary: true
        enabled: !requests.asking
        onClicked: requests.request(["abort-job", Navigation.job.id], {})
    }
}
