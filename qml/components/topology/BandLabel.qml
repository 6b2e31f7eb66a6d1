// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The name of a data centre at the left of its band. Its menu offers a drain, or its end.
BButton {
    id: label

    required property string name ///< empty for the servers that have no data centre
    property bool isLive: true    ///< the drawing is of the present
    property color ground         ///< hides the cards that are panned below it

    signal drainRequested

    objectName: "band:" + name
    width: Math.min(Math.ceil(implicitWidth), 144)
    text: name === "" ? qsTr("no data centre") : name
    cuts: name !== ""
    small: true
    font.pixelSize: name === "" ? Theme.small : Theme.body
    enabled: name !== "" && isLive
    iconName: enabled ? "chevron" : ""
    iconAfter: true
    activeFocusOnTab: false // a server's menu offers the same
    focusPolicy: Qt.NoFocus
    Accessible.name: name === "" ? text : qsTr("Data centre %1").arg(name)
    background: Rectangle { radius: Theme.radius; color: label.hovered && label.enabled ? Theme.color.hover : label.ground }
    onClicked: menu.popup(label, 0, label.height + Theme.unit)

    BMenu {
        id: menu
        BMenuItem {
            objectName: "bandMenu:drain"
            text: ServiceState.drainOf("data-center", label.name) ? qsTr("Undrain this data centre…") : qsTr("Drain this data centre…")
            iconName: "power"
            enabled: Session.mayWrite
            onTriggered: label.drainRequested()
        }
    }
}
