// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// The jobs of all clusters, the open ones first.
Flickable {
    id: page

    objectName: "jobsPage"
    clip: true
    contentHeight: content.height + 2 * Theme.pad
    boundsBehavior: Flickable.StopAtBounds
    ScrollBar.vertical: VBar {}
    Accessible.role: Accessible.Pane
    Accessible.name: Words.page("jobs")

    Column {
        id: content
        x: Theme.wide
        y: Theme.pad
        width: page.width - 2 * Theme.wide
        spacing: Theme.pad
        PageTitle { text: Words.page("jobs") }
        ReadingNote {
            width: parent.width
            list: ServiceState.jobs
            empty: qsTr("There are no jobs. Open a cluster to start a rolling restart or to schedule a switchover.")
        }
        JobsPart { width: parent.width; title: ""; jobs: ServiceState.jobs }
    }
}
