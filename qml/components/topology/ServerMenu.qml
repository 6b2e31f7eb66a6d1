// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// The menu of actions on the selected servers.
BMenu {
    id: menu

    required property Commands commands

    objectName: "serverMenu"

    BText {
        objectName: "serverMenuTitle"
        text: Navigation.otherKeys.length > 0 ? qsTr("%n server(s)", "", Navigation.selection.length) : Navigation.selectedKey
        leftPadding: Theme.gap
        rightPadding: Theme.gap
        height: Theme.row
        cuts: true
        color: Theme.color.muted
        font.pixelSize: Theme.small
    }
    Instantiator {
        model: menu.commands.ofServers
        delegate: BMenuItem {
            required property var modelData
            objectName: "serverMenu:" + modelData.name
            text: menu.commands.text(modelData.name)
            iconName: modelData.iconName
            hint: modelData.key ?? ""
            enabled: menu.commands.isPossible(modelData)
            onTriggered: menu.commands.run(modelData.name)
        }
        onObjectAdded: (index, object) => menu.insertItem(index + 1, object)
        onObjectRemoved: (index, object) => menu.removeItem(object)
    }
    BMenuItem {
        objectName: "serverMenu:drainHost"
        text: ServiceState.drainOf("host", menu.commands.server.host) ? qsTr("Undrain its host…") : qsTr("Drain its host…")
        iconName: "power"
        enabled: menu.commands.isPossible({ single: true })
        onTriggered: menu.commands.canvas.drainRequested("host", menu.commands.server.host)
    }
    BMenuItem {
        objectName: "serverMenu:drainDataCenter"
        text: ServiceState.drainOf("data-center", menu.commands.server.dataCenter) ? qsTr("Undrain its data centre…") : qsTr("Drain its data centre…")
        iconName: "power"
        enabled: menu.commands.isPossible({ single: true }) && menu.commands.server.dataCenter !== ""
        onTriggered: menu.commands.canvas.drainRequested("data-center", menu.commands.server.dataCenter)
    }
}
