// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Opens the dialog that acknowledges a recovery.
LinkText {
    property string uid
    property string failedKey

    objectName: "acknowledge:" + failedKey
    enabled: Session.mayWrite
    text: qsTr("Mark as handled…")
    onClicked: Navigation.acknowledge(uid, failedKey)
}
