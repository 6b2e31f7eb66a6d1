// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The newest change by another operator, for ten minutes, so that it is not overridden unseen.
BBanner {
    id: banner

    property alias own: foreign.own
    readonly property var told: foreign.latest
    property string closed ///< the change whose banner the user has closed

    objectName: "foreignBanner"
    cluster: Words.clusterOf(told?.serverKey ?? "")
    active: told !== null && told.uid !== closed && (told.running || Session.nowMs - told.atMs < 600000)
    severity: ""
    iconName: "note"
    text: told === null ? "" : sentence()

    ForeignChange { id: foreign }
    BButton {
        objectName: "showForeign"
        quiet: true
        text: qsTr("Show")
        onClicked: Navigation.openServer(banner.told.serverKey)
    }
    BButton {
        objectName: "closeForeign"
        quiet: true
        iconName: "close"
        tip: qsTr("Close")
        onClicked: banner.closed = banner.told.uid
    }

    function sentence() {
        const who = told.by === "" ? qsTr("an operator") : told.by
        const what = Plans.sentence(told)
        return told.running ? qsTr("Being changed by %1: %2").arg(who).arg(what)
                            : qsTr("Changed %1 by %2: %3").arg(Format.ago(told.atMs)).arg(who).arg(what)
    }
}
