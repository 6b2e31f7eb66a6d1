// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// Asks the service to discover a server, and shows the result.
Column {
    id: form

    readonly property bool asking: discovery.state === DiscoveryState.Asking
    readonly property bool failed: discovery.state > DiscoveryState.Found

    /// The server has answered.
    signal found

    function begin() {
        discovery.reset()
        field.clear()
        field.forceActiveFocus()
    }
    function go() {
        if (field.text.trim() !== "")
            discovery.ask(field.text)
    }

    spacing: Theme.gap
    Discovery { id: discovery; onChanged: if (state === DiscoveryState.Found) form.found() }
    RowLayout {
        width: parent.width
        spacing: Theme.gap
        BField {
            id: field
            objectName: "discoverField"
            Layout.fillWidth: true
            iconName: "server"
            placeholderText: qsTr("Server, e.g. db1.example.com:3306")
            wrong: discovery.state === DiscoveryState.BadKey
            enabled: !form.asking
            onAccepted: form.go()
        }
        BButton {
            objectName: "discoverButton"
            primary: true
            text: form.asking ? qsTr("Discovering…") : qsTr("Discover")
            enabled: !form.asking && field.text.trim() !== ""
            onClicked: form.go()
        }
    }
    BText {
        objectName: "discoverAnswer"
        width: parent.width
        text: Words.discovery(discovery.state, discovery.key)
        visible: text !== "" && !form.failed
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    ErrorNote {
        objectName: "discoverError"
        width: parent.width
        visible: form.failed
        code: Words.discoveryCode(discovery.state)
        text: [Words.discovery(discovery.state, discovery.key), discovery.detail].filter(part => part !== "").join("\n")
    }
}
