// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// One server of the drawing, as a card or a chip; exists only while the server is in view (ShownServers).
Item {
    id: server

    required property string key
    required property string title
    required property int role
    required property int state
    required property int severity
    required property var label
    required property var roles
    required property string move
    required property var lagSeconds
    required property int delaySeconds
    required property bool ioStopped
    required property bool sqlStopped
    required property int errorNumber
    required property var lastSeenMs
    required property bool downtimed
    required property var downtimeEndMs
    required property bool maintenance
    required property bool lostInRecovery
    required property real errantCount
    required property bool readOnly
    required property bool gtid
    required property string version
    required property string binlogFormat
    required property real w
    required property real h
    required x
    required y

    property string shownTitle: title
    required property CardTexts texts
    property Tokens tokens: Theme.color
    property Component look ///< ServerCard or ServerChip
    property bool later: false ///< may be made in a later frame

    readonly property var marks: texts.marksOf(server)
    readonly property bool isTop: texts.isTop(server)
    readonly property bool rests: downtimed || roles.includes("drained")

    width: w
    height: h
    objectName: "server:" + key

    Loader {
        width: server.width
        height: server.height
        asynchronous: server.later
        sourceComponent: server.look
    }
}
