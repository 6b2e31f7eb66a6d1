// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Controls.Basic
import Baton.Ui

/// A push button: an icon, a text, or both. `primary` is the one thing a page is for; `quiet` has no outline.
Button {
    id: button

    property string iconName
    property bool iconAfter: false
    property bool primary: false
    property bool quiet: false
    property bool dangerous: false
    property bool on: false ///< the state that it stands for holds now (its panel is open, its choice is selected)
    property bool cuts: false ///< its text is a name, which may be cut off
    property bool wraps: false ///< its text takes several lines if it is narrower than that
    property bool small: false
    property string tip
    /// Why it cannot be used now: it is grey, and says so. Unlike one that is not `enabled` it gets the focus, and signals its click.
    property string whyNot

    readonly property color ink: !enabled || whyNot !== "" ? Theme.color.muted : primary ? Theme.color.onAccent : dangerous ? Theme.color.critical : Theme.color.text

    implicitHeight: Math.max(small ? 6 * Theme.unit : Theme.row, wraps ? label.implicitHeight + Theme.gap : 0)
    implicitWidth: Math.max(small ? 6 * Theme.unit : Theme.row, contentItem.implicitWidth + leftPadding + rightPadding)
    leftPadding: text === "" || small ? Theme.gap : Theme.pad
    rightPadding: leftPadding
    topPadding: 0
    bottomPadding: 0
    activeFocusOnTab: true
    focusPolicy: Qt.StrongFocus
    font.family: Theme.sans
    font.pixelSize: small ? Theme.small : Theme.body
    Accessible.name: text !== "" ? text : tip
    Accessible.description: whyNot
    Keys.onReturnPressed: event => { if (!event.isAutoRepeat) clicked() } // a key that is held down is one press
    Keys.onEnterPressed: event => { if (!event.isAutoRepeat) clicked() }

    contentItem: Item {
        implicitWidth: label.implicitWidth + (picture.name === "" ? 0 : 16 + (button.text === "" ? 0 : Theme.gap))
        implicitHeight: label.implicitHeight
        Icon {
            id: picture
            x: button.text === "" ? (parent.width - width) / 2 : button.iconAfter ? label.x + label.width + Theme.gap
             : label.x - width - Theme.gap
            anchors.verticalCenter: parent.verticalCenter
            name: button.iconName
            color: button.ink
        }
        BText {
            id: label
            readonly property real free: parent.width - (parent.implicitWidth - implicitWidth)
            x: (button.iconAfter ? 0 : parent.implicitWidth - implicitWidth) + Math.max(0, (free - implicitWidth) / 2)
            width: Math.min(implicitWidth, free)
            anchors.verticalCenter: parent.verticalCenter
            text: button.text
            cuts: button.cuts
            wrapMode: button.wraps ? Text.Wrap : Text.NoWrap
            font.pixelSize: button.font.pixelSize
            font.weight: button.primary || button.font.pixelSize > Theme.body ? Font.DemiBold : Font.Normal
            color: button.ink
        }
    }
    background: Rectangle {
        radius: Theme.radius
        color: button.primary ? (!button.enabled ? Theme.color.sunken : button.dangerous ? Theme.color.critical : Theme.color.accent)
             : button.whyNot !== "" && !button.quiet ? Theme.color.sunken
             : button.down || button.on ? Theme.color.selected
             : button.hovered ? Theme.color.hover
             : button.quiet ? "transparent" : Theme.color.surface
        border.width: button.quiet || button.primary && button.enabled ? 0 : 1
        border.color: button.whyNot === "" ? Theme.color.outline : Theme.color.line
        opacity: button.primary && button.hovered && !button.down ? 0.92 : 1
        FocusRing { shown: button.activeFocus && button.focusReason !== Qt.MouseFocusReason }
    }
    BTip { text: button.whyNot !== "" ? button.whyNot : button.tip; shown: button.hovered || button.activeFocus && button.focusReason !== Qt.MouseFocusReason }
}
