// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// What a change leads to. The worst consequence stands out.
Column {
    id: part

    required property var rows ///< from Changes

    objectName: "afterwards"
    spacing: Theme.gap
    visible: rows.length > 0

    Callout { objectName: "worstConsequence"; width: part.width; severity: part.rows[0]?.severity ?? ""; text: part.rows[0]?.text ?? ""; note: part.rows[0]?.note ?? "" }
    Repeater {
        model: part.rows.slice(1)
        delegate: MarkRow {
            required property var modelData
            width: part.width
            iconName: modelData.severity === "critical" ? "problem" : modelData.severity === "warning" ? "lagging" : "note"
            ink: modelData.severity === "critical" ? Theme.color.critical : modelData.severity === "warning" ? Theme.color.warning : Theme.color.text
            textInk: Theme.color.text
            text: modelData.text
            note: modelData.note
        }
    }
}
