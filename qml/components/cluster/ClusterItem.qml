// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// One cluster in the list: a tile while it is well, a card across the page while it is not. Drawn only in view.
Item {
    id: entry

    required property int index
    required property string name
    required property string alias
    required property string domain
    required property int serverCount
    required property string masterTitle
    required property int severity
    required property string code
    required property string findingKey
    required property string sentence
    required property int gate
    required property string gateWhy
    required property var gateWhyPhrase
    required property var statement
    required property var worstLagSeconds
    required property int problemCount
    required property int downtimedCount
    required property int unreachableCount
    required property int notReplicatingCount
    required property int laggingCount
    required property bool recovering
    required property var problem
    required property var cause

    property bool selected: false
    property bool focused: false
    property bool inView: true
    readonly property bool bad: problemCount > 0 || recovering || (!Session.assessed && !Findings.onlyStructure(code))
    readonly property string told: problem ? Statements.stateName(problem) + " · " + Format.titled(Phrases.said(problem)) : Session.assessed ? "" : Findings.named(findingKey, code, sentence)
    readonly property color ink: Words.severityInk(severity, Theme.color)
    property real usualHeight: 120 ///< of a card that was not drawn yet

    signal picked
    signal opened

    objectName: "cluster:" + name
    height: !bad ? 17 * Theme.unit : look.item !== null ? look.item.implicitHeight : usualHeight
    onHeightChanged: if (bad && look.item !== null) usualHeight = height
    Accessible.role: Accessible.ListItem
    Accessible.name: [alias, told, inView ? Statements.summary(entry) : ""].filter(part => part !== "").join(": ")
    Accessible.selected: selected

    Loader {
        id: look
        width: entry.width
        height: entry.height
        active: entry.inView
        sourceComponent: Item {
            implicitHeight: face.item?.implicitHeight ?? 0

            Loader { id: face; anchors.fill: parent; sourceComponent: entry.bad ? card : tile }
            FocusRing { shown: entry.selected && entry.focused; margin: 0 }
            MouseArea {
                id: mouse
                anchors.fill: parent
                hoverEnabled: true
                onClicked: entry.picked()
                onDoubleClicked: entry.opened()
            }
            // Not called item: inside of a Loader that is the Loader's own.
            Component { id: card; ClusterCard { cluster: entry; hovered: mouse.containsMouse } }
            Component { id: tile; ClusterTile { cluster: entry; hovered: mouse.containsMouse } }
        }
    }
}
