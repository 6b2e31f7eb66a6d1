// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The sessions of a server: who, for how long, which statement. A button opens the plan that ends one.
ServerDialog {
    id: dialog

    name: "sessions"
    title: qsTr("Sessions of %1").arg(server.titles[0] ?? "")
    asker: MarkRequests { id: server }

    SessionsModel { id: sessions; subject: server.keys[0] ?? ""; active: dialog.visible }

    ReadingNote { width: parent.width; list: sessions; empty: qsTr("No sessions.") }
    RowList {
        id: list
        objectName: "sessionList"
        width: parent.width
        height: 400 // always the same, so that no button moves below the pointer when a session ends
        model: sessions
        delegate: RowGround {
            id: line
            required property var row
            objectName: "session:" + row.id
            RowLayout {
                width: parent.width
                spacing: Theme.unit
                ColumnLayout {
                    spacing: 0
                    BText { Layout.fillWidth: true; text: line.row.id + " · " + line.row.user + (line.row.host === "" ? "" : "@" + line.row.host); cuts: true }
                    BText {
                        Layout.fillWidth: true
                        text: [line.row.command, Format.duration(line.row.seconds), line.row.state].filter(part => part !== "").join(" · ")
                        cuts: true
                        font.pixelSize: Theme.small
                        color: Theme.color.muted
                    }
                    BText {
                        Layout.fillWidth: true
                        text: line.row.statement
                        visible: text !== ""
                        code: true
                        cuts: true
                        font.pixelSize: Theme.small
                        wrapMode: Text.WrapAtWordBoundaryOrAnywhere
                        maximumLineCount: 3
                    }
                }
                BButton {
                    objectName: "endStatement:" + line.row.id
                    small: true
                    visible: !line.row.isServersOwn && line.row.statement !== ""
                    text: Plans.act("kill-query")
                    onClicked: Navigation.act(sessions.subject, "kill-query", line.row.id)
                }
                BButton {
                    objectName: "endSession:" + line.row.id
                    small: true
                    visible: !line.row.isServersOwn
                    text: Plans.act("kill-session")
                    onClicked: Navigation.act(sessions.subject, "kill-session", line.row.id)
                }
            }
        }
    }
}
