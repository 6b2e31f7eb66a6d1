// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The actions that a change allows now: confirm it, after typing the cluster's name where writes stop; undo it; close it.
Rectangle {
    id: footer

    required property var change ///< a PlannedChange or a DrainChange
    readonly property DrainChange drain: change as DrainChange
    property bool hasKeys: false ///< the sheet has the keyboard focus, so that the name can be typed at once
    readonly property bool named: change.nameToType === "" || nameField.text.trim() === change.nameToType
    readonly property bool lacksConsent: consent.visible && !consent.on
    readonly property bool mayConfirm: change.confirmable && named && !lacksConsent && Session.state === SessionState.Live

    signal leaveAsked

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
        RowLayout {
            visible: footer.change.confirmable && footer.drain?.verb === "drain"
            spacing: Theme.gap
            BText { id: reasonLabel; text: qsTr("Reason") }
            BField {
                objectName: "drainReason"
                Layout.fillWidth: true
                text: footer.drain?.reason ?? ""
                placeholderText: qsTr("kernel upgrade")
                Accessible.name: reasonLabel.text
                onTextChanged: if (footer.drain) footer.drain.reason = text
            }
        }
        RowLayout {
            visible: footer.change.confirmable && footer.drain?.unprotected.length > 0
            spacing: Theme.unit
            BButton {
                id: consent
                objectName: "allowUnprotected"
                quiet: true
                on: footer.drain?.allowsUnprotected ?? false
                iconName: on ? "ticked" : "unticked"
                Accessible.name: consentText.text
                Accessible.checkable: true
                Accessible.checked: on
                onClicked: footer.drain.allowsUnprotected = !on
            }
            BText {
                id: consentText
                Layout.fillWidth: true
                text: Format.unbroken(qsTr("Allow the loss of protection, or of the last candidate, in: %1").arg(footer.drain?.unprotected.join(", ") ?? ""))
                wrapMode: Text.Wrap
                TapHandler { onTapped: consent.clicked() }
            }
        }
        BText {
            Layout.fillWidth: true
            visible: nameField.visible
            text: footer.change.danger ? Format.unbroken(qsTr("Type %1 to confirm.").arg(footer.change.nameToType))
                : (footer.change.destroys ? qsTr("This deletes data permanently. Type the server's name to continue: %1")
                                          : qsTr("Writes will be interrupted. Type the cluster's name to continue: %1")).arg(Format.unbroken(footer.change.nameToType))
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
            text: !footer.change.undoWhy ? "" : qsTr("Cannot be undone: %1").arg(Phrases.said(footer.change.undoWhy))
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
                visible: footer.change.undoable ?? false
                iconName: "undo"
                text: qsTr("Undo…")
                onClicked: footer.change.undo()
            }
            BButton {
                objectName: "closePlan"
                Layout.fillWidth: true
                text: footer.change.state === ChangeState.Running && !footer.drain ? qsTr("Hide")
                    : footer.change.confirmable || footer.change.state === ChangeState.Planning ? qsTr("Cancel") : qsTr("Close")
                onClicked: footer.leaveAsked()
            }
            BButton {
                objectName: "confirmPlan"
                Layout.fillWidth: true
                visible: footer.change.confirmable || footer.change.state === ChangeState.Planning
                enabled: footer.mayConfirm
                primary: true
                dangerous: footer.change.nameToType !== ""
                text: footer.drain ? (footer.drain.verb === "drain" ? qsTr("Drain") : qsTr("Undrain"))
                    : Plans.danger(footer.change.verb) || (footer.change.state === ChangeState.Changed ? qsTr("Confirm the new plan") : qsTr("Confirm"))
                onClicked: footer.confirm()
            }
        }
    }
}
