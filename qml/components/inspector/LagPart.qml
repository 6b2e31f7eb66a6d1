// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The lag, now and over the last hours.
InspectorPart {
    id: part

    required property ServerDetails server
    required property CurvesModel curves

    title: qsTr("Lag")
    visible: server.parentKey !== ""
    BText {
        objectName: "lagNow"
        width: parent.width
        wrapMode: Text.Wrap
        text: part.server.lagSeconds !== null ? Format.lag(part.server.lagSeconds)
            : part.server.state === ServerState.NotReplicating ? qsTr("unknown: replication is not running") : qsTr("unknown")
        digits: part.server.lagSeconds !== null
        font.pixelSize: part.server.lagSeconds === null ? Theme.body : Theme.title
        color: part.server.lagSeconds === null ? Theme.color.muted : Theme.color.text
    }
    Plot { width: parent.width; curves: part.curves; measure: "lagSeconds" }
}
