// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A name and a value on one line; the value wraps in its column, or takes a line of its own if it is `code`. Not shown without a value.
Item {
    id: fact

    property string name
    property string value
    property bool digits: false
    property bool code: false
    property color ink: Theme.color.text
    readonly property bool isBelow: code && metrics.advanceWidth > width - nameText.width - Theme.gap

    visible: value !== ""
    implicitHeight: visible ? Math.max(nameText.implicitHeight, valueText.y + valueText.implicitHeight) : 0
    Accessible.role: Accessible.StaticText
    Accessible.name: name + ": " + value

    TextMetrics { id: metrics; font: valueText.font; text: fact.code ? fact.value : "" }
    BText {
        id: nameText
        width: Math.floor(parent.width * 0.43)
        text: fact.name
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    BText {
        id: valueText
        x: fact.isBelow ? 0 : nameText.width + Theme.gap
        y: fact.isBelow ? nameText.implicitHeight : nameText.baselineOffset - baselineOffset
        width: parent.width - x
        text: fact.value
        digits: fact.digits
        code: fact.code
        font.pixelSize: fact.code ? Theme.small : Theme.body
        color: fact.ink
        wrapMode: Text.WrapAtWordBoundaryOrAnywhere
    }
}
