// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQml.Models
import Baton
import Baton.Ui

/// Several servers of the drawing at once, and the menu of what can be done with them. Lies over the canvas, which forwards its keys.
Item {
    id: picking

    required property TopologyCanvas canvas
    required property Commands commands
    /// A plan asks for a name, or is about to: letters are text then, wherever the focus is.
    readonly property bool expectsTyping: canvas.change.state === ChangeState.Planning || canvas.change.confirmable && canvas.change.nameToType !== ""

    TapHandler {
        acceptedModifiers: Qt.ControlModifier
        onTapped: point => {
            const key = picking.canvas.keyAt(point.position)
            picking.canvas.forceActiveFocus()
            if (key !== "")
                Navigation.toggle(key)
        }
    }
    TapHandler {
        acceptedButtons: Qt.RightButton
        onTapped: point => {
            const key = picking.canvas.keyAt(point.position)
            picking.canvas.forceActiveFocus()
            if (key === "")
                return
            if (!Navigation.selection.includes(key))
                Navigation.select(key)
            menu.popup(point.position)
        }
    }
    ServerMenu { id: menu; commands: picking.commands }
    Instantiator {
        model: picking.commands.ofServers.filter(command => command.key !== undefined)
        delegate: Shortcut {
            required property var modelData
            sequence: modelData.key
            enabled: picking.visible && !picking.expectsTyping && picking.commands.isPossible(modelData)
            onActivated: picking.commands.run(modelData.name)
        }
    }
    Connections {
        target: Navigation
        function onMenuAsked() { picking.openMenu() }
    }

    Keys.onPressed: event => {
        const shift = event.modifiers & Qt.ShiftModifier
        event.accepted = true
        if (event.key === Qt.Key_A && event.modifiers & Qt.ControlModifier)
            pickAll()
        else if (event.key === Qt.Key_Escape && Navigation.otherKeys.length > 0)
            Navigation.select(Navigation.selectedKey)
        else if ((event.key === Qt.Key_Menu || event.key === Qt.Key_F10 && shift) && Navigation.selectedKey !== "")
            openMenu()
        else
            event.accepted = false
    }

    /// All of the cluster; the inspector stays with the server that it shows.
    function pickAll() {
        const first = Navigation.selectedKey !== "" ? Navigation.selectedKey : canvas.topology.rootKey()
        Navigation.selectAll([first].concat(canvas.topology.keys().filter(key => key !== first)))
    }
    /// Below the server that the inspector shows.
    function openMenu() {
        canvas.reveal(Navigation.selectedKey)
        const place = canvas.placeOf(Navigation.selectedKey)
        menu.popup(Qt.point(place.x, place.y + place.height))
    }
}
