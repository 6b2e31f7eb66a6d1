// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A part of the inspector: a heading and what belongs below it.
Column {
    id: part

    property string title
    default property alias content: body.data

    spacing: Theme.gap
    SectionTitle { text: part.title; width: part.width; visible: text !== "" }
    Column {
        id: body
        width: part.width
        spacing: Theme.unit + 2
    }
}
