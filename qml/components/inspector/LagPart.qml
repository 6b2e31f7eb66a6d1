// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The lag, now and over the last samples.
InspectorPart {
    id: part

    required property ServerDetails server

    title: qsTr("Lag")
    visible: server.parentKey !== "" && (server.lagSeconds !== null || server.lagHistory.some(value => value >= 0))
    BText {
        objectName: "lagNow"
        width: parent.width
        wrapMode: Text.Wrap
        text: part.server.lagSeconds === null ? qsTr("unknown: replication is not running") : Format.lag(part.server.lagSeconds)
        digits: part.server.lagSeconds !== null
        font.pixelSize: part.server.lagSeconds === null ? Theme.body : Theme.title
        color: part.server.lagSeconds === null ? Theme.color.muted : Theme.color.text
    }
    LagSparkline {
        width: parent.width
        visible: part.server.lagHistory.filter(value => value >= 0).length > 4
        samples: part.server.lagHistory
    }
}
