// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// The name of a page.
BText {
    font.pixelSize: Theme.head
    font.weight: Font.DemiBold
    Accessible.role: Accessible.Heading
}
