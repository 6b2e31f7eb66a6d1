// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// One change of a server. Where it cannot be made it is grey, and its tip says why.
BButton {
    id: button

    required property string verb
    required property ServerDetails server
    property bool isWanted: Acts.fits(verb, server) && ServiceState.offers(verb)
    /// Only the service knows whether it would accept this change, so its plan is requested beforehand.
    readonly property bool isTried: verb.startsWith("gtid-errant") || (server.lostInRecovery && ["rejoin", "rebuild", "set-writeable"].includes(verb))
    readonly property bool isAccepted: !isTried || trial.possible

    objectName: "act:" + verb
    text: Plans.act(verb)
    dangerous: Plans.danger(verb) !== ""
    visible: isWanted
    whyNot: Acts.whyNot(verb, server) || Phrases.said(trial.whyNot)
    onClicked: if (whyNot === "") Navigation.act(server.key, verb, "")

    PlanTrial { id: trial; verb: button.verb; key: button.isTried && button.isWanted && Acts.whyNot(verb, button.server) === "" ? button.server.key : "" }
}
