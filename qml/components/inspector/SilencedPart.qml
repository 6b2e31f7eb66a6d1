// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// What a downtime of the servers silences: recoveries that Baton would carry out, and problems that it shows now.
Column {
    id: part

    required property Downtiming downtiming

    spacing: Theme.gap
    SectionTitle { width: parent.width; text: qsTr("Suppressed during the downtime") }
    Repeater {
        model: part.downtiming.recoveries
        delegate: MarkRow {
            required property var modelData
            objectName: "held:" + modelData.key
            width: part.width
            iconName: "gate"
            ink: Theme.color.warning
            text: part.sentence(modelData.what).arg(modelData.title)
        }
    }
    MarkRow {
        readonly property var readers: Array.from(part.downtiming.keys).filter(key => ServiceState.readers.has(key))
        objectName: "readersTakenOut"
        width: part.width
        iconName: "link"
        ink: Theme.color.warning
        text: readers.length === 0 ? "" : qsTr("These published readers get no more reads: %1").arg(readers.map(key => Session.titleOf(key)).join(", "))
    }
    ListView {
        id: problems
        objectName: "silencedProblems"
        width: parent.width
        height: Math.min(contentHeight, 168)
        visible: count > 0
        clip: true
        interactive: contentHeight > height
        boundsBehavior: Flickable.StopAtBounds
        ScrollBar.vertical: VBar {}
        model: FindingsModel { silencedBy: part.downtiming.keys }
        delegate: FindingRow { width: ListView.view.width; enabled: false }
    }
    BText {
        objectName: "silencesNothing"
        width: parent.width
        text: qsTr("No current problem is silenced.")
        visible: problems.count === 0
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }

    function sentence(what) {
        switch (what) {
        case Held.Moving: return qsTr("If %1 fails, Baton does not move its replicas.")
        case Held.Proof: return qsTr("All replicas of %1 will be in downtime. If it fails, no replica can confirm that, so there is no failover.")
        default: return qsTr("Baton does not fail over %1 during a downtime. If it fails, the cluster has no master until you intervene.")
        }
    }
}
