// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import QtQuick.Window
import Baton
import Baton.Ui

/// The window: the connect page until there is a picture, then the workbench; Session.state alone decides.
ApplicationWindow {
    id: window

    property string theme ///< `dark`, `light`, or empty for what was chosen last, else the system's
    readonly property bool hasPicture: Session.state === SessionState.Live || Session.state === SessionState.Stale

    // For the program, which does these on the desktop.
    signal noticed(string topic, string title, string text, bool isUrgent)
    signal anotherWindowAsked

    /// A notification was clicked.
    function openNotice(topic) {
        if (Navigation.dialog === "")
            Navigation.openServer(topic)
        raise()
        requestActivate()
    }

    width: fitted(Preferences.windowWidth || 1280, minimumWidth, Screen.desktopAvailableWidth)
    height: fitted(Preferences.windowHeight || 800, minimumHeight, Screen.desktopAvailableHeight)
    visibility: Preferences.maximized ? Window.Maximized : Window.Windowed
    minimumWidth: 1024
    minimumHeight: 640
    visible: true
    title: hasPicture && Session.nodeName !== "" ? Session.nodeName + " – Baton" : "Baton"
    color: Theme.color.window
    font.family: Theme.sans
    font.pixelSize: Theme.body

    onThemeChanged: applyTheme()
    onHasPictureChanged: {
        if (hasPicture)
            bench.focusPage()
        else
            Navigation.reset()
    }
    Component.onCompleted: applyTheme()
    onClosing: keepSize()

    function applyTheme() {
        const wanted = theme !== "" ? theme : Preferences.theme
        Theme.dark = wanted === "dark" || wanted === "" && systemPalette.window.hslLightness < 0.5
    }
    /// No larger than the screen, unless the window cannot fit anyway.
    function fitted(wanted, least, available) { return available < least ? wanted : Math.min(wanted, available) }
    function keepSize() {
        Preferences.maximized = visibility === Window.Maximized
        if (visibility !== Window.Windowed)
            return
        Preferences.windowWidth = width
        Preferences.windowHeight = height
    }

    SystemPalette { id: systemPalette }
    Binding { target: Theme; property: "language"; value: Languages.current }
    Connections {
        target: Navigation
        function onAnotherWindowAsked() { window.anotherWindowAsked() }
    }
    Notices {
        objectName: "notices"
        onNoticed: (topic, title, text, isUrgent) => {
            if (Preferences.notifies && !window.active && !Session.isDemo)
                window.noticed(topic, title, text, isUrgent)
        }
    }

    ConnectPage {
        objectName: "connectPage"
        anchors.fill: parent
        visible: !window.hasPicture
        z: 1
        focus: visible
    }
    Workbench {
        id: bench
        objectName: "workbench"
        anchors.fill: parent
        visible: window.hasPicture
        enabled: visible
        focus: visible
    }
    Shortcut { sequences: ["Ctrl+K", "/"]; enabled: window.hasPicture; context: Qt.ApplicationShortcut; onActivated: bench.search() }
    Instantiator {
        model: Navigation.pages.length
        delegate: Shortcut {
            required property int index
            sequence: "Ctrl+" + (index + 1)
            context: Qt.ApplicationShortcut
            enabled: bench.visible && Navigation.dialog === ""
            onActivated: Navigation.page = Navigation.pages[index].name
        }
    }
    Shortcut { sequence: "Ctrl+N"; autoRepeat: false; onActivated: window.anotherWindowAsked() }
    Shortcut { sequence: "Ctrl+D"; onActivated: Theme.choose(!Theme.dark) }
    Shortcut { sequences: [StandardKey.Quit]; onActivated: window.close() }
}
