// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Why a list that is read from the service has no rows.
Remark {
    required property QtObject list ///< a PolledModel
    property string empty ///< what it means when there are none

    objectName: "readingNote"
    text: !list.answered ? qsTr("Loading…")
        : list.refusal === Refusal.NotAllowed ? qsTr("You need write permission to see this.")
        : list.refusal !== Refusal.None ? Plans.refusal(list.refusal, list.message)
        : list.count === 0 ? empty : ""
}
