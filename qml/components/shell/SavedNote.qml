// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Where a file was saved, or why it was not.
Remark {
    required property Downloads files

    objectName: "savedAs"
    text: files.saved !== "" ? qsTr("Saved as %1").arg(files.saved) : files.saveError !== "" ? qsTr("Not saved. %1").arg(files.saveError) : ""
    color: files.saveError === "" ? Theme.color.muted : Theme.color.critical
    wrapMode: Text.WrapAtWordBoundaryOrAnywhere
}
