// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A sentence beside the matter, in a quiet colour. Not shown without text.
BText {
    visible: text !== ""
    color: Theme.color.muted
    wrapMode: Text.Wrap
}
