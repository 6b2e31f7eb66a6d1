// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The alias of a cluster as a heading, which can be changed in place.
Column {
    id: part

    property string cluster
    property string alias
    property bool editing: false

    spacing: Theme.unit
    onClusterChanged: end()

    MarkRequests { id: request; onAllDone: part.end() }

    Row {
        visible: !part.editing
        spacing: Theme.unit
        BText {
            objectName: "inspectorTitle"
            anchors.verticalCenter: parent.verticalCenter
            width: Math.min(implicitWidth, part.width - change.width - parent.spacing)
            text: part.alias
            cuts: true
            font.pixelSize: Theme.title
            font.weight: Font.DemiBold
        }
        BButton {
            id: change
            objectName: "changeAlias"
            visible: ServiceState.offers("alias")
            quiet: true
            small: true
            iconName: "edit"
            tip: qsTr("Change the alias")
            whyNot: Session.mayWrite ? "" : Words.readOnly()
            onClicked: {
                part.editing = whyNot === ""
                field.text = part.alias
                field.selectAll()
                field.forceActiveFocus()
            }
        }
    }
    BField {
        id: field
        objectName: "aliasField"
        width: parent.width
        visible: part.editing
        Accessible.name: change.tip
        onAccepted: text.trim() === part.alias ? part.end() : request.setAlias(part.cluster, text)
        Keys.onEscapePressed: part.end()
    }
    Remark {
        width: parent.width
        text: part.editing ? qsTr("Failover filters and applications may depend on the alias. Press Enter to save.") : ""
        font.pixelSize: Theme.small
    }
    RefusalNotes { width: parent.width; asker: request }

    function end() {
        editing = false
        request.reset()
    }
}
