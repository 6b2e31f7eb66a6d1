// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// How long something lasts: a usual length, or a typed one; tells when it ends by this machine's clock.
Item {
    id: choice

    required property Downtiming downtiming
    property int indent: 0
    property string usual: "30m"
    readonly property string value: typed.text.trim() === "" ? usual : typed.text
    readonly property var endMs: downtiming.endOf(value, Session.nowMs)

    signal accepted

    function reset() {
        usual = "30m"
        typed.clear()
    }

    implicitHeight: fields.implicitHeight
    BText {
        width: choice.indent - Theme.gap
        height: Theme.row
        text: qsTr("Duration")
        color: Theme.color.muted
        wrapMode: Text.Wrap
    }
    Column {
        id: fields
        x: choice.indent
        width: choice.width - x
        spacing: Theme.gap
        Flow {
            width: parent.width
            spacing: Theme.unit
            Repeater {
                model: [{ value: "30m", text: qsTr("30 min") }, { value: "2h", text: qsTr("2 h") },
                        { value: "tomorrow", text: qsTr("tomorrow 9:00") }, { value: "open", text: qsTr("until I end it") }]
                delegate: BButton {
                    required property var modelData
                    objectName: "span:" + modelData.value
                    text: modelData.text
                    on: choice.value === modelData.value
                    Accessible.checkable: true
                    Accessible.checked: on
                    onClicked: {
                        choice.usual = modelData.value
                        typed.clear()
                    }
                }
            }
            BField {
                id: typed
                objectName: "spanTyped"
                width: 128
                placeholderText: qsTr("or 90m, 2h, 3d")
                wrong: choice.endMs === null
                onAccepted: choice.accepted()
            }
        }
        BText {
            objectName: "spanEnd"
            width: parent.width
            text: choice.endMs === null ? qsTr("Enter a number and a unit: 90m, 2h, 3d, 1w.")
                : choice.downtiming.isOpen(choice.endMs) ? qsTr("No end time.")
                : qsTr("Ends %1.").arg(Format.moment(choice.endMs))
            color: choice.endMs === null ? Theme.color.critical : Theme.color.muted
            wrapMode: Text.Wrap
        }
    }
}
