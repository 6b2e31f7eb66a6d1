// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What can be done with the selected servers, in the inspector.
Column {
    id: part

    spacing: Theme.gap
    BText {
        objectName: "selectionSize"
        width: parent.width
        text: qsTr("%n server(s) selected", "", Navigation.selection.length)
        visible: Navigation.otherKeys.length > 0
        color: Theme.color.accent
        wrapMode: Text.Wrap
    }
    Flow {
        width: parent.width
        spacing: Theme.unit
        BButton {
            objectName: "downtimeButton"
            small: true
            iconName: "downtimed"
            text: qsTr("Downtime…")
            tip: qsTr("Shortcut: %1").arg("D")
            whyNot: Session.mayWrite ? "" : Words.readOnly()
            onClicked: if (whyNot === "") Navigation.dialog = "downtime"
        }
        BButton {
            objectName: "untilTomorrow"
            small: true
            text: qsTr("Downtime until tomorrow…")
            tip: qsTr("Downtime until 9:00 tomorrow, with your last reason")
            whyNot: Session.mayWrite ? "" : Words.readOnly()
            onClicked: if (whyNot === "") Navigation.askDowntimeUntilTomorrow()
        }
        BButton {
            objectName: "moreButton"
            small: true
            iconName: "chevron"
            iconAfter: true
            text: qsTr("More")
            tip: qsTr("Or right-click a server")
            onClicked: Navigation.menuAsked()
        }
    }
}
