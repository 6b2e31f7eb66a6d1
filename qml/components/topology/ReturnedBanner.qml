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
    readonly property string oldTitle: Session.titleOf(returned.key)
    readonly property string newTitle: Session.titleOf(successorKey)
    property string whyNot ///< of the last trial that was refused
    property bool mayFollow: false ///< the same of one that was not; both stay while the next trial runs

    objectName: "returnedBanner"
    visible: returned.key !== ""
    iconName: "lost"
    text: mayFollow ? qsTr("The old master %1 is back. It has nothing that %2 has not.").arg(oldTitle).arg(newTitle)
                    : [qsTr("The old master %1 is back.").arg(oldTitle), whyNot].filter(part => part !== "").join(" ")
    onVisibleChanged: tryIt()

    ReturnedMaster {
        id: returned
        cluster: Navigation.cluster
        onKeyChanged: {
            banner.mayFollow = false
            banner.whyNot = ""
            banner.tryIt()
        }
    }
    // Only the service can compare the two servers. This plan is never confirmed.
    PlannedChange {
        id: trial
        onChanged: {
            if (state !== ChangeState.Ready && state !== ChangeState.Refused)
                return
            banner.mayFollow = state === ChangeState.Ready
            banner.whyNot = refusal === Refusal.Said ? Phrases.said(message) : ""
        }
    }
    Timer { interval: 5000; repeat: true; running: banner.visible && !banner.mayFollow; onTriggered: banner.tryIt() }
    BButton {
        objectName: "letFollow"
        visible: banner.mayFollow
        enabled: banner.change.state !== ChangeState.Running
        text: qsTr("Let it follow %1…").arg(banner.newTitle)
        onClicked: banner.change.previewOn(returned.key, "rejoin")
    }
    BButton {
        objectName: "copyAnew"
        visible: !banner.mayFollow && banner.whyNot !== ""
        enabled: banner.change.state !== ChangeState.Running
        text: qsTr("Copy it anew…")
        onClicked: banner.change.previewOn(returned.key, "rebuild")
    }

    function tryIt() {
        if (visible && returned.key !== "" && Session.mayWrite)
            trial.previewOn(returned.key, "rejoin")
        else
            trial.close()
    }
}
