// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A replaced master that answers again: whether it can follow its successor, and the button for what it needs.
BBanner {
    id: banner

    required property PlannedChange change
    required property string successorKey
    required property bool isInView ///< its cluster is being drawn
    readonly property string oldTitle: Session.titleOf(returned.key)
    readonly property string newTitle: Session.titleOf(successorKey)

    objectName: "returnedBanner"
    active: isInView && returned.key !== ""
    iconName: "lost"
    text: [(returned.wasSwitchover ? qsTr("The old master %1 does not replicate.") : qsTr("The old master %1 is back.")).arg(oldTitle),
           rejoin.possible ? qsTr("No errant transactions compared with %1.").arg(newTitle) : Phrases.said(rejoin.whyNot)]
        .filter(part => part !== "").join(" ")
    note: Phrases.said(rebuild.whyNot)

    ReturnedMaster { id: returned; cluster: Navigation.cluster }
    PlanTrial { id: rejoin; verb: "rejoin"; key: banner.active ? returned.key : "" }
    PlanTrial { id: rebuild; verb: "rebuild"; key: rejoin.whyNot.includes("rebuild -i") ? rejoin.key : "" } // only where the service advises it
    BButton {
        objectName: "letFollow"
        visible: rejoin.possible
        enabled: banner.change.state !== ChangeState.Running
        text: qsTr("Rejoin as replica of %1…").arg(banner.newTitle)
        onClicked: banner.change.previewOn(returned.key, "rejoin")
    }
    BButton {
        objectName: "copyAnew"
        visible: rebuild.possible
        enabled: banner.change.state !== ChangeState.Running
        text: qsTr("Rebuild…")
        onClicked: banner.change.previewOn(returned.key, "rebuild")
    }
}
