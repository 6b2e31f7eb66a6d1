// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import Baton
import Baton.Ui

/// Ctrl+K: finds clusters, servers and commands by words; goes there, or does that.
BField {
    id: box

    required property Commands commands
    readonly property var offered: commands.matching(text).slice(0, 6)
    property int chosen: 0 ///< among the clusters and servers, then among the commands

    /// The keyboard is free for the page again.
    signal done

    objectName: "search"
    iconName: "search"
    hint: "Ctrl+K"
    clears: true
    placeholderText: qsTr("Search servers and commands")

    function begin() {
        forceActiveFocus(Qt.ShortcutFocusReason)
        selectAll()
    }
    function leave() {
        clear()
        done()
    }
    function go(hit) {
        if (hit === null)
            return
        if (hit.key !== "")
            Navigation.openServer(hit.key)
        else
            Navigation.openCluster(hit.cluster)
        leave()
    }
    function run(command) {
        if (!commands.isPossible(command))
            return
        leave()
        commands.run(command.name)
    }

    Keys.onDownPressed: chosen = Math.min(chosen + 1, Math.max(0, hits.count + offered.length - 1))
    Keys.onUpPressed: chosen = Math.max(chosen - 1, 0)
    Keys.onEscapePressed: leave()
    onTextChanged: chosen = 0
    onChosenChanged: hits.positionViewAtIndex(chosen, ListView.Contain)
    onAccepted: {
        hits.forceLayout()
        if (chosen < hits.count)
            go(hits.itemAtIndex(chosen))
        else if (chosen - hits.count < offered.length)
            run(offered[chosen - hits.count])
    }

    Popup {
        objectName: "searchPanel"
        y: box.height + Theme.unit
        width: Math.max(box.width, 440)
        padding: Theme.unit
        visible: box.activeFocus && box.text.trim() !== ""
        closePolicy: Popup.NoAutoClose
        background: Rectangle {
            radius: Theme.radius
            color: Theme.color.raised
            border.color: Theme.color.outline
        }
        contentItem: Column {
            ListView {
                id: hits
                objectName: "searchHits"
                width: parent.width
                height: Math.min(count, 10) * Theme.row
                clip: true
                model: SearchModel { text: box.text }
                delegate: SearchHit {
                    required property int index
                    width: ListView.view.width
                    current: index === box.chosen
                    onChosen: box.go(this)
                }
                ScrollBar.vertical: VBar {}
            }
            Repeater {
                model: box.offered
                delegate: BMenuItem {
                    required property int index
                    required property var modelData
                    objectName: "command:" + modelData.name
                    width: hits.width
                    focusPolicy: Qt.NoFocus
                    text: box.commands.text(modelData.name)
                    iconName: modelData.iconName
                    note: box.commands.whyNot(modelData)
                    enabled: note === ""
                    hint: modelData.key ?? ""
                    highlighted: hovered || index === box.chosen - hits.count
                    onClicked: box.run(modelData)
                }
            }
            BText {
                width: parent.width
                padding: Theme.pad
                visible: hits.count + box.offered.length === 0
                text: qsTr("No matches.")
                horizontalAlignment: Text.AlignHCenter
                color: Theme.color.muted
            }
        }
    }
}
