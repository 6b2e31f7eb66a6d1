// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// A problem in a list: where, what, since when; leads to the server.
Rectangle {
    id: row

    required property string key
    required property string title
    required property string clusterAlias
    required property int severity
    required property string code
    required property string sentence
    required property int state
    required property var problems
    required property var lagSeconds
    required property var sinceMs
    required property string cluster
    required property var problem
    property bool current: false
    property bool namesCluster: true
    property var more: [] ///< further texts for its second line
    required property int errorNumber
    required property bool ioStopped
    required property bool sqlStopped
    required property bool lostInRecovery
    readonly property string words: problem ? Format.titled(Phrases.said(problem)) : code !== "" ? Findings.sentence(code, sentence)
        : [stateText()].concat(otherProblems()).filter(part => part !== "").join(", ")
          || qsTr("in downtime")

    signal gone

    function stateText() {
        if (state === ServerState.Lagging)
            return qsTr("lag %1").arg(Format.lag(lagSeconds))
        const text = state === ServerState.Ok ? "" : Words.status(row)
        return state > ServerState.Offline && errorNumber > 0 ? qsTr("%1 (%2)").arg(text).arg(errorNumber) : text
    }
    /// Those that the state does not imply.
    function otherProblems() {
        const implied = state === ServerState.Ok ? [] : [Problem.LastCheckInvalid, Problem.NotReplicating, state === ServerState.Offline ? Problem.OfflineMode : Problem.ReplicationLag]
        return problems.filter(value => state < ServerState.Refusing && !implied.includes(value)).map(value => Words.problem(value))
            .concat(lostInRecovery ? [qsTr("lost in a failover: rejoin, rebuild or forget it")] : [])
    }
    function go() {
        Navigation.openServer(key)
        gone()
    }

    implicitHeight: content.implicitHeight + 2 * Theme.gap
    radius: Theme.unit
    color: current || hover.hovered ? Theme.color.selected : "transparent"
    objectName: "finding:" + key
    Accessible.role: Accessible.ListItem
    Accessible.name: title + ": " + words
    Accessible.onPressAction: go()

    Icon {
        id: picture
        x: Theme.gap
        y: Theme.gap + 2
        name: row.problem || row.code !== "" ? Words.severityIcon(row.severity)
            : Words.stateIcon(row.state) !== "" ? Words.stateIcon(row.state) : row.problems.length > 0 ? "errant" : "downtimed"
        size: 14
        weight: 1.8
        color: Words.severityInk(row.severity, Theme.color)
    }
    Column {
        id: content
        anchors { left: picture.right; right: parent.right; top: parent.top; margins: Theme.gap }
        BText { width: parent.width; text: Format.unbroken(row.words); wrapMode: Text.Wrap }
        BText {
            width: parent.width
            text: [row.title, row.namesCluster ? row.clusterAlias : "", Format.ago(row.sinceMs), row.code].concat(row.more).filter(part => part !== "").join(" · ")
            wrapMode: Text.Wrap
            font.pixelSize: Theme.small
            color: Theme.color.muted
        }
        NextStep { width: parent.width; cluster: row.cluster; problem: row.problem; onTaken: row.gone() }
    }
    HoverHandler { id: hover }
    TapHandler { onTapped: row.go() }
}
