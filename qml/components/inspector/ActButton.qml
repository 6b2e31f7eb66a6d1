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

    objectName: "act:" + verb
    text: Plans.act(verb)
    dangerous: Plans.danger(verb) !== ""
    visible: Acts.fits(verb, server)
    whyNot: Acts.whyNot(verb, server) || Phrases.said(trial.whyNot)
    onClicked: if (whyNot === "") Navigation.act(server.key, verb, "")

    // Whether there is a way to copy a server depends on the service's settings.
    PlanTrial { id: trial; verb: "rebuild"; key: button.verb === verb && button.visible && button.server.state < ServerState.Refusing ? button.server.key : "" }
}
