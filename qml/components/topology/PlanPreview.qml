// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// Decides which tree is drawn while a plan is open, and lets the user compare the planned one with the present.
Row {
    id: preview

    required property var topology ///< the TopologyModel
    required property var change ///< the PlannedChange; null where no plan is drawn
    property bool suspended: false ///< a server is being moved, which happens in the present
    property bool showsPresent: false
    /// The plan was confirmed. Its places are kept until the feed reports them, so that the cards do not move with each step.
    property bool isUnderway: false
    readonly property bool isFuture: visible && !showsPresent

    objectName: "planPreview"
    visible: Boolean(change?.confirmable) && topology.awaitsMoves && !suspended
    spacing: Theme.unit

    onChangeChanged: {
        forget()
        if (change)
            follow()
    }

    function follow() {
        const isDone = change.state === ChangeState.Done
        if (change.confirmable) {
            release()
            topology.planned = Array.from(change.afterwards?.servers ?? [])
        } else if (change.state === ChangeState.Running) {
            isUnderway = true
        } else if (isUnderway && topology.awaitsMoves && (isDone || change.state === ChangeState.Idle && patience.running)) {
            patience.start()
        } else {
            forget()
        }
    }
    function release() {
        patience.stop()
        isUnderway = false
    }
    function forget() {
        topology.planned = []
        release()
        showsPresent = false
    }

    Binding {
        target: preview.topology
        property: "planView"
        value: preview.isUnderway ? TopologyModel.Underway : preview.showsPresent || preview.suspended ? TopologyModel.Present : TopologyModel.Afterwards
    }
    Connections {
        target: preview.change
        function onChanged() { preview.follow() }
    }
    Connections {
        target: preview.topology
        function onAwaitsMovesChanged() {
            if (patience.running)
                preview.follow()
        }
    }
    Timer { id: patience; interval: 5000; onTriggered: preview.forget() } // the result may differ from the plan

    BButton { objectName: "showPresent"; text: qsTr("Now"); on: preview.showsPresent; onClicked: preview.showsPresent = true }
    BButton { objectName: "showPlanned"; text: qsTr("Afterwards"); on: !preview.showsPresent; onClicked: preview.showsPresent = false }
    BText {
        anchors.verticalCenter: parent.verticalCenter
        leftPadding: Theme.gap
        text: qsTr("Preview: nothing has changed yet")
        color: Theme.color.accent
    }
}
