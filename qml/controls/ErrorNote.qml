// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton.Ui

/// An error: its code, its words, and a button that copies both.
Rectangle {
    id: note

    property string code ///< is copied with the text
    property bool showsCode: false ///< it means something to an operator, as the number of a server's error does
    property string text
    property bool quiet: false ///< it is a fact, whose severity is stated elsewhere
    readonly property color ink: quiet ? Theme.color.muted : Theme.color.critical
    readonly property string whole: code === "" ? text : code + ": " + text

    implicitHeight: content.implicitHeight + 2 * Theme.pad
    radius: Theme.radius
    color: quiet ? Theme.color.window : Theme.color.criticalGround
    visible: text !== ""
    Accessible.role: Accessible.AlertMessage
    Accessible.name: whole

    GridLayout {
        id: content
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad }
        columns: 3
        columnSpacing: Theme.gap
        rowSpacing: Theme.unit
        Icon { name: "notReplicating"; color: note.ink; size: 14; weight: 2 }
        BText {
            Layout.fillWidth: true
            text: note.showsCode ? note.code : qsTr("Error")
            code: note.showsCode
            font.pixelSize: Theme.small
            font.weight: Font.DemiBold
            color: note.ink
        }
        CopyButton {
            objectName: "copyError"
            copies: note.whole
            tip: qsTr("Copy the error")
        }
        BText {
            Layout.columnSpan: 3
            Layout.fillWidth: true
            text: Format.unbroken(note.text)
            wrapMode: Text.Wrap
            color: Theme.color.text
        }
    }
}
