// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The strip on top: the service, the age of the picture, the search, the number of problems, and a few settings.
Rectangle {
    id: strip

    required property Commands commands

    /// The search field has done its work.
    signal searched

    function search() { box.begin() }

    implicitHeight: Theme.strip + Theme.gap
    color: Theme.color.surface

    RowLayout {
        anchors { fill: parent; leftMargin: Theme.wide; rightMargin: Theme.gap }
        spacing: Theme.pad
        StatusBlock {
            Layout.fillWidth: true
            Layout.preferredWidth: 200
            Layout.minimumWidth: 160
        }
        SearchBox {
            id: box
            Layout.fillWidth: true
            Layout.preferredWidth: 320
            Layout.maximumWidth: 480
            Layout.minimumWidth: 160
            commands: strip.commands
            onDone: strip.searched()
        }
        RowLayout {
            Layout.fillWidth: true
            spacing: 0
            Item { Layout.fillWidth: true }
            BChip { objectName: "readOnlyChip"; visible: !Session.mayWrite; iconName: "readOnly"; text: qsTr("Read only"); tip: Words.readOnly() }
            ProblemsButton {}
            BButton {
                objectName: "recoverySwitch"
                visible: ServiceState.offers("recoverySwitch")
                quiet: true
                iconName: Session.recoveriesDisabled ? "gate" : "recovery"
                text: Session.recoveriesDisabled ? qsTr("Enable failovers…") : qsTr("Disable failovers…")
                tip: qsTr("Applies to all clusters")
                onClicked: Navigation.dialog = "recoverySwitch"
            }
            ThemeButton {}
            LanguageButton {}
            WindowButton {}
            BButton {
                objectName: "leaveButton"
                quiet: true
                iconName: "leave"
                tip: Session.isDemo ? qsTr("Leave the demo") : qsTr("Disconnect")
                onClicked: Session.disconnectNow()
            }
        }
    }
    Rectangle { anchors { left: parent.left; right: parent.right; bottom: parent.bottom } height: 1; color: Theme.color.line }
}
