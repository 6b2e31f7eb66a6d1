// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What Baton will do about a finding, or why it does not: the sentence and the setting that decided it.
Rectangle {
    id: note

    property int gate: Gate.None
    property string why
    property string remedy
    readonly property bool holds: gate !== Gate.None && gate !== Gate.Open && gate !== Gate.RecoveryInProgress

    visible: gate !== Gate.None && Words.gate(gate) + why + remedy !== ""
    implicitHeight: visible ? words.implicitHeight + 2 * Theme.pad : 0
    radius: Theme.radius
    color: Theme.color.hover

    Icon {
        x: Theme.pad
        y: Theme.pad + 1
        name: note.holds ? "gate" : "recovery"
        color: Theme.color.text
    }
    Column {
        id: words
        anchors { left: parent.left; right: parent.right; top: parent.top; margins: Theme.pad; leftMargin: Theme.pad + 16 + Theme.gap }
        spacing: Theme.unit
        BText { width: parent.width; text: Words.gate(note.gate); visible: text !== ""; font.weight: Font.DemiBold; wrapMode: Text.Wrap }
        BText { objectName: "gateText"; width: parent.width; text: Format.unbroken(note.why); visible: text !== ""; wrapMode: Text.Wrap }
        BText { width: parent.width; text: Format.unbroken(note.remedy); visible: text !== ""; color: Theme.color.muted; wrapMode: Text.Wrap }
    }
}
