// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton.Ui

/// The jobs of all clusters as a table, the open ones first. The chosen row lists its tasks.
FocusScope {
    id: page

    readonly property var headings: [qsTr("Cluster"), qsTr("Job"), qsTr("Owner"), qsTr("Start time"), qsTr("End time"), qsTr("State"), qsTr("Progress")]
    readonly property var widths: Array.of(0.14, 0.16, 0.13, 0.16, 0.16, 0.11, 0.14).map(share => Math.floor(share * (list.width - 3 * Theme.gap)))

    function cellsOf(job: var): var {
        return [job.cluster, Jobs.title(job), Words.actor(job.by ?? ""), Format.dateTime(job.beganMs ?? job.atMs), Format.dateTime(job.endedMs), Jobs.stateText(job)]
    }

    objectName: "jobsPage"
    Accessible.role: Accessible.Pane
    Accessible.name: Words.page("jobs")

    ColumnLayout {
        anchors { fill: parent; leftMargin: Theme.wide; rightMargin: Theme.wide; topMargin: Theme.pad }
        spacing: Theme.gap
        PageTitle { text: Words.page("jobs") }
        ReadingNote {
            Layout.fillWidth: true
            list: ServiceState.jobs
            empty: qsTr("There are no jobs. Open a cluster to start a rolling restart or to schedule a switchover.")
        }
        Remark { Layout.fillWidth: true; text: ServiceState.jobs.controlError; color: Theme.color.critical }
        Rectangle {
            Layout.fillWidth: true
            Layout.rightMargin: Theme.gap
            implicitHeight: Theme.row
            visible: list.count > 0
            radius: Theme.unit
            color: Theme.color.sunken
            Row {
                x: Theme.gap
                anchors.verticalCenter: parent.verticalCenter
                Repeater {
                    model: page.headings.length
                    delegate: SectionTitle {
                        required property int index
                        width: page.widths[index]
                        text: page.headings[index]
                    }
                }
            }
        }
        RowList {
            id: list
            Layout.fillWidth: true
            Layout.fillHeight: true
            focus: true
            model: ServiceState.jobs
            delegate: RowGround {
                id: job
                required property int index
                required property var row
                readonly property var cells: page.cellsOf(row)
                readonly property int doneCount: Array.from(row.tasks).filter(task => task.ended !== "").length
                objectName: "job:" + row.id
                Accessible.name: cells.join(", ")
                Column {
                    width: parent.width
                    spacing: Theme.gap
                    TapHandler { onTapped: list.currentIndex = job.index }
                    Row {
                        Repeater {
                            model: job.cells.length
                            delegate: BText {
                                required property int index
                                width: page.widths[index]
                                rightPadding: Theme.gap
                                text: job.cells[index] || "–"
                                wrapMode: Text.Wrap
                                font.weight: index === 0 ? Font.DemiBold : Font.Normal
                            }
                        }
                        Rectangle {
                            y: Theme.gap - 1
                            width: page.widths[6] - tally.width
                            height: 6
                            radius: 3
                            color: Theme.color.line
                            Rectangle {
                                width: parent.width * job.doneCount / Math.max(1, job.row.tasks.length)
                                height: parent.height
                                radius: 3
                                color: job.row.state === "paused" ? Theme.color.warning : job.row.isOpen ? Theme.color.accent : Theme.color.edge
                            }
                        }
                        BText { id: tally; leftPadding: Theme.gap; text: job.doneCount + " / " + job.row.tasks.length; digits: true }
                    }
                    JobDetails {
                        x: page.widths[0]
                        width: parent.width - x
                        row: job.row
                        listsTasks: job.ListView.isCurrentItem
                        visible: listsTasks || Jobs.statusText(job.row) !== ""
                    }
                    JobButtons { x: page.widths[0]; row: job.row; jobs: ServiceState.jobs }
                }
            }
        }
    }
}
