// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Controls.Basic
import Baton.Ui

/// A name that leads somewhere.
AbstractButton {
    id: link

    implicitWidth: label.implicitWidth
    implicitHeight: label.implicitHeight
    activeFocusOnTab: true
    focusPolicy: Qt.StrongFocus
    Accessible.role: Accessible.Link
    Accessible.name: text
    Keys.onReturnPressed: event => { if (!event.isAutoRepeat) clicked() } // a key that is held down is one press
    Keys.onEnterPressed: event => { if (!event.isAutoRepeat) clicked() }
    contentItem: BText {
        id: label
        text: link.text
        wrapMode: Text.WrapAtWordBoundaryOrAnywhere
        color: link.enabled ? Theme.color.accent : Theme.color.muted
        font.underline: link.hovered
    }
    background: Item { FocusRing { shown: link.activeFocus && link.focusReason !== Qt.MouseFocusReason } }
}
