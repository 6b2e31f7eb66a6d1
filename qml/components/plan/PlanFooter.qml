// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The actions that a plan allows now: confirm it, after typing the cluster's name where writes stop; undo it; close it.
Rectangle {
    id: footer

    required property PlannedChange change
    property bool hasKeys: false ///< the sheet has the keyboard focus, so that the name can be typed at once
    readonly property bool named: change.nameToType === "" || nameField.text.trim() === change.nameToType
    readonly property bool mayConfirm: change.confirmable && named && Session.state === SessionState.Live

    function confirm() {
        if (mayConfirm)
            change.confirm(nameField.text)
    }

    implicitHeight: content.implicitHeight + 2 * Theme.pad
    color: Theme.color.surface
    Rectangle { width: parent.width; height: 1; color: Theme.color.line }

    ColumnLayout {
        id: content
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad; leftMargin: Theme.wide; rightMargin: Theme.wide }
        spacing: Theme.gap
        BText {
            Layout.fillWidth: true
            visible: nameField.visible
            text: footer.change.danger ? Plans.question(footer.change.danger)
                : (footer.change.destroys ? qsTr("This deletes data permanently. Type the server's name to continue: %1")
                                          : qsTr("Writes will stop. Type the cluster's name to continue: %1")).arg(Format.unbroken(footer.change.nameToType))
            wrapMode: Text.Wrap
        }
        BField {
            id: nameField
            objectName: "clusterName"
            Layout.fillWidth: true
            visible: footer.change.confirmable && footer.change.nameToType !== ""
            placeholderText: footer.change.nameToType
            onVisibleChanged: {
                clear()
                if (visible && footer.hasKeys)
                    forceActiveFocus()
            }
            onAccepted: footer.confirm()
        }
        BText {
            objectName: "undoWhy"
            Layout.fillWidth: true
            visible: footer.change.state === ChangeState.Done && text !== ""
            text: footer.change.undoWhy === "" ? "" : qsTr("Cannot be undone: %1").arg(Phrases.said(footer.change.undoWhy))
            wrapMode: Text.Wrap
            font.pixelSize: Theme.small
            color: Theme.color.muted
        }
        // No button was here a moment ago, so that the second click of a double click does not confirm.
        RowLayout {
            Layout.fillWidth: true
            spacing: Theme.gap
            BButton {
                objectName: "undoChange"
                Layout.fillWidth: true
                visible: footer.change.undoable
                iconName: "undo"
                text: qsTr("Undo…")
                onClicked: footer.change.undo()
            }
            BButton {
                objectName: "closePlan"
                Layout.fillWidth: true
                enabled: footer.change.state !== ChangeState.Running
                text: footer.change.state === ChangeState.Running ? qsTr("Running…")
                    : footer.change.confirmable || footer.change.state === ChangeState.Planning ? qsTr("Cancel") : qsTr("Close")
                onClicked: footer.change.close()
            }
            BButton {
                objectName: "confirmPlan"
                Layout.fillWidth: true
                visible: footer.change.confirmable || footer.change.state === ChangeState.Planning
                enabled: footer.mayConfirm
                primary: true
                dangerous: footer.change.nameToType !== ""
                text: Plans.danger(footer.change.verb) || (footer.change.state === ChangeState.Changed ? qsTr("Confirm the new plan") : qsTr("Confirm"))
                onClicked: footer.confirm()
            }
        }
    }
}
