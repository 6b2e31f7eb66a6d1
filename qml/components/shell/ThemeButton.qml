// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// Dark or light.
BButton {
    objectName: "themeButton"
    quiet: true
    iconName: Theme.dark ? "sun" : "moon"
    tip: Theme.dark ? qsTr("Light theme") : qsTr("Dark theme")
    onClicked: Theme.choose(!Theme.dark)
}
