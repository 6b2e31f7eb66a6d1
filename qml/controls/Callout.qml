// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A statement that must be read first, on the ground of its severity: "", "warning" or "critical".
Rectangle {
    id: callout

    property string severity
    property string iconName: severity === "critical" ? "problem" : severity === "warning" ? "lagging" : "note"
    property string text
    property string note
    property bool isBold: true
    default property alias more: words.data ///< items below its texts
    readonly property color ink: severity === "critical" ? Theme.color.critical : severity === "warning" ? Theme.color.warning : Theme.color.text

    visible: text !== ""
    implicitHeight: words.implicitHeight + 2 * Theme.pad
    radius: Theme.radius
    color: severity === "critical" ? Theme.color.criticalGround : severity === "warning" ? Theme.color.warningGround : Theme.color.hover

    Icon { x: Theme.gap; y: Theme.pad + 2; size: 14; name: callout.iconName; color: callout.ink }
    Column {
        id: words
        x: 14 + 2 * Theme.gap
        y: Theme.pad
        width: callout.width - x - Theme.gap
        spacing: Theme.unit
        BText { width: words.width; text: Format.unbroken(callout.text); color: callout.ink; font.weight: callout.isBold ? Font.DemiBold : Font.Normal; wrapMode: Text.Wrap }
        Remark { width: words.width; text: Format.unbroken(callout.note); color: Theme.color.text }
    }
}
