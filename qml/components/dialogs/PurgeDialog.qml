// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The binary logs of a server, newest first. A button opens the plan that deletes those before one, or those of an age.
ServerDialog {
    id: dialog

    name: "purge"
    title: qsTr("Binary logs of %1").arg(server.titles[0] ?? "")
    asker: MarkRequests { id: server }

    BinaryLogsModel { id: logs; subject: server.keys[0] ?? ""; active: dialog.visible }

    Flow {
        width: parent.width
        spacing: Theme.gap
        BText { height: 6 * Theme.unit; verticalAlignment: Text.AlignVCenter; text: qsTr("Purge binlogs older than"); color: Theme.color.muted }
        Repeater {
            model: [1, 3, 7, 14, 30]
            delegate: BButton {
                required property int modelData
                objectName: "purgeOlder:" + modelData
                small: true
                text: qsTr("%n day(s)…", "", modelData)
                whyNot: Session.mayWrite ? "" : Words.readOnly()
                onClicked: if (whyNot === "") Navigation.act(logs.subject, "purge-binary-logs", modelData + "d")
            }
        }
    }
    ReadingNote { width: parent.width; list: logs }
    RowList {
        objectName: "logList"
        width: parent.width
        height: 320
        model: logs
        delegate: RowGround {
            id: line
            required property var row
            RowLayout {
                width: parent.width
                spacing: Theme.wide
                BText { Layout.fillWidth: true; text: line.row.id; code: true; cuts: true; elide: Text.ElideLeft }
                BText { text: Format.bytes(line.row.bytes); digits: true; color: Theme.color.muted }
                BButton {
                    objectName: "purgeBefore:" + line.row.id
                    small: true
                    text: line.row.bytesBefore === 0 ? qsTr("No older binlogs") : qsTr("Purge older (%1)…").arg(Format.bytes(line.row.bytesBefore))
                    whyNot: !Session.mayWrite ? Words.readOnly() : line.row.bytesBefore === 0 ? qsTr("This is the oldest binlog.") : ""
                    onClicked: if (whyNot === "") Navigation.act(logs.subject, "purge-binary-logs", line.row.id)
                }
            }
        }
    }
}
