// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The first page: two fields and a button, or the demo fleet.
FocusScope {
    id: page

    readonly property bool connecting: Session.state === SessionState.Connecting
    readonly property bool wantsUser: Session.error === SessionError.NotAuthorized || Session.error === SessionError.Forbidden
    readonly property bool isKept: visible && Session.saved.length > 0 && Session.hasPassword(address.text, user.text.trim())
    property bool keeps: isKept ///< the password is to be in the keyring

    /// Connects to a saved service, after asking for the password if it has a user and the keyring has none.
    function take(service) {
        address.text = service.address
        user.text = service.user
        password.clear()
        keeps = isKept
        if (service.user === "" || isKept)
            go()
        else
            password.forceActiveFocus()
    }
    function go() {
        if (address.text.trim() !== "")
            Session.signIn(address.text.trim(), user.text.trim(), password.text, keeps)
    }

    onIsKeptChanged: keeps = isKept
    onVisibleChanged: password.clear()
    onWantsUserChanged: if (wantsUser) Qt.callLater(() => (user.text === "" ? user : password).forceActiveFocus())

    Rectangle { anchors.fill: parent; color: Theme.color.window }
    RowLayout {
        anchors { right: parent.right; top: parent.top; margins: Theme.gap }
        spacing: Theme.unit
        ThemeButton {}
        LanguageButton {}
    }
    Rectangle {
        anchors.centerIn: parent
        width: form.width + 4 * Theme.wide
        height: form.height + 4 * Theme.wide
        radius: 2 * Theme.radius
        color: Theme.color.surface
        border.color: Theme.color.line
    }
    ColumnLayout {
        id: form
        anchors.centerIn: parent
        width: Math.min(parent.width - 6 * Theme.wide, 400)
        spacing: Theme.pad

        Row {
            spacing: Theme.pad
            Layout.alignment: Qt.AlignHCenter
            Layout.bottomMargin: Theme.gap
            Icon { anchors.verticalCenter: parent.verticalCenter; name: "topology"; size: 32; weight: 1.1; color: Theme.color.accent }
            BText { anchors.verticalCenter: parent.verticalCenter; text: "Baton"; font.pixelSize: Theme.head; font.weight: Font.DemiBold }
        }
        BText {
            Layout.fillWidth: true
            text: qsTr("Connect to a Baton service. If it has several nodes, list them all, separated by commas.")
            color: Theme.color.muted
            horizontalAlignment: Text.AlignHCenter
            wrapMode: Text.Wrap
        }
        Flow {
            Layout.fillWidth: true
            spacing: Theme.unit
            visible: Session.saved.length > 0 && !page.connecting
            Repeater {
                model: Session.saved
                delegate: Row {
                    id: saved
                    required property var modelData
                    BButton {
                        objectName: "saved:" + saved.modelData.address
                        width: Math.min(implicitWidth, 160)
                        small: true
                        cuts: true
                        text: saved.modelData.address
                        tip: [saved.modelData.user, text].filter(part => part !== "").join(" @ ")
                        onClicked: page.take(saved.modelData)
                    }
                    BButton {
                        objectName: "forgetSaved:" + saved.modelData.address
                        small: true
                        quiet: true
                        iconName: "close"
                        tip: qsTr("Remove from the list")
                        onClicked: Session.forgetSaved(saved.modelData.address)
                    }
                }
            }
        }
        BField {
            id: address
            objectName: "address"
            Layout.fillWidth: true
            focus: true
            iconName: "server"
            text: Session.address || "127.0.0.1:3000"
            onActiveFocusChanged: if (activeFocus && Session.address === "") selectAll() // typing replaces the suggestion
            placeholderText: qsTr("Address, e.g. baton.example.com:3000")
            wrong: Session.error === SessionError.BadAddress || Session.error === SessionError.HostUnknown
            enabled: !page.connecting
            onAccepted: page.go()
        }
        RowLayout {
            Layout.fillWidth: true
            spacing: Theme.gap
            BField {
                id: user
                objectName: "user"
                Layout.fillWidth: true
                Layout.preferredWidth: 1
                text: Session.user
                placeholderText: qsTr("User (optional)")
                wrong: page.wantsUser
                enabled: !page.connecting
                onAccepted: password.forceActiveFocus()
            }
            BField {
                id: password
                objectName: "password"
                Layout.fillWidth: true
                Layout.preferredWidth: 1
                visible: user.text !== "" || page.wantsUser
                echoMode: TextInput.Password
                placeholderText: page.isKept && !page.wantsUser ? qsTr("In the keyring") : qsTr("Password")
                enabled: !page.connecting
                onAccepted: page.go()
            }
        }
        BButton {
            objectName: "keepPassword"
            Layout.maximumWidth: form.width
            visible: password.visible
            enabled: !page.connecting
            small: true
            quiet: true
            iconName: page.keeps ? "ticked" : "unticked"
            text: qsTr("Save the password in the keyring")
            Accessible.role: Accessible.CheckBox
            Accessible.checked: page.keeps
            onClicked: page.keeps = !page.keeps
        }
        Remark { objectName: "keyringNote"; Layout.fillWidth: true; text: Words.keyringError(); color: Theme.color.warning }
        ErrorNote {
            objectName: "connectError"
            Layout.fillWidth: true
            visible: Session.state === SessionState.Failed
            code: Words.sessionErrorCode(Session.error)
            text: [Words.sessionError(Session.error, Session.address), Session.errorDetail].filter(part => part !== "").join("\n")
        }
        BButton {
            objectName: "connect"
            Layout.fillWidth: true
            primary: true
            cuts: page.connecting
            text: page.connecting ? qsTr("Connecting to %1…").arg(Session.address) : page.wantsUser ? qsTr("Sign in") : qsTr("Connect")
            enabled: !page.connecting && address.text.trim() !== ""
            onClicked: page.go()
        }
        BButton {
            objectName: "cancelConnect"
            Layout.fillWidth: true
            visible: page.connecting
            text: qsTr("Cancel")
            onClicked: Session.disconnectNow()
        }
        BButton {
            objectName: "tryDemo"
            Layout.fillWidth: true
            visible: !page.connecting
            text: qsTr("Try the demo")
            onClicked: Session.tryDemo()
        }
        BText {
            Layout.fillWidth: true
            text: qsTr("The demo is simulated and connects to no server.")
            font.pixelSize: Theme.small
            color: Theme.color.muted
            horizontalAlignment: Text.AlignHCenter
            wrapMode: Text.Wrap
        }
    }
}
