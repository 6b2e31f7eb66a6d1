// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Layouts
import Baton
import Baton.Ui

/// The tags of the selected servers: shows, adds and removes them.
ServerDialog {
    id: dialog

    name: "tags"
    title: tagging.keys.length === 1 ? qsTr("Tags of %1").arg(tagging.keys[0]) : qsTr("Tags of %n server(s)", "", tagging.keys.length)
    first: field
    stays: true
    asker: Tagging { id: tagging }
    onBegun: {
        field.clear()
        tagging.read()
    }

    RowLayout {
        width: parent.width
        spacing: Theme.gap
        BField {
            id: field
            objectName: "tagField"
            Layout.fillWidth: true
            iconName: "tag"
            placeholderText: qsTr("Tag, e.g. backup or role=etl")
            onAccepted: dialog.add()
        }
        BButton { objectName: "tagAdd"; text: qsTr("Add"); primary: true; enabled: field.text.trim() !== "" && !tagging.asking; onClicked: dialog.add() }
    }
    Flow {
        width: parent.width
        spacing: Theme.unit
        visible: tagging.tags.length > 0
        Repeater {
            model: tagging.tags
            delegate: BButton {
                required property var modelData
                objectName: "tag:" + modelData.tag
                width: Math.min(implicitWidth, parent.width)
                cuts: true
                iconName: "close"
                iconAfter: true
                text: modelData.count === tagging.keys.length ? modelData.tag : modelData.tag + " (" + modelData.count + ")"
                tip: qsTr("Remove this tag")
                enabled: !tagging.asking
                onClicked: tagging.remove(modelData.tag)
            }
        }
    }
    BText {
        width: parent.width
        text: qsTr("No tags yet. Tags are for your scripts and searches.")
        visible: tagging.tags.length === 0
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }

    function add() {
        if (field.text.trim() === "" || tagging.asking)
            return
        tagging.add(field.text)
        field.clear()
    }
}
