// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton.Ui

/// One sentence across a page about something that affects everything below. `severity`: "", "warning" or "critical".
Rectangle {
    id: banner

    property string severity: "warning"
    property string iconName: "problem"
    property string text
    property string note ///< the consequence; stands apart, with an icon of its own
    property string noteIcon: "gate"
    default property alias actions: trailing.data
    readonly property color ink: severity === "critical" ? Theme.color.critical
                               : severity === "warning" ? Theme.color.warning : Theme.color.text

    implicitHeight: Math.max(Theme.row + Theme.unit, line.implicitHeight + 2 * Theme.gap)
    color: severity === "critical" ? Theme.color.criticalGround
         : severity === "warning" ? Theme.color.warningGround : Theme.color.sunken
    Accessible.role: Accessible.AlertMessage
    Accessible.name: [text, note].filter(part => part !== "").join(" ")

    RowLayout {
        id: line
        anchors { left: parent.left; right: parent.right; verticalCenter: parent.verticalCenter; margins: Theme.wide }
        spacing: Theme.gap
        Icon { name: banner.iconName; color: banner.ink; Layout.alignment: Qt.AlignVCenter }
        BText {
            Layout.fillWidth: true
            text: Format.unbroken(banner.text)
            color: banner.ink
            wrapMode: Text.Wrap
        }
        Rectangle {
            Layout.leftMargin: Theme.gap
            Layout.rightMargin: Theme.gap
            Layout.preferredWidth: 1
            Layout.preferredHeight: 5 * Theme.unit
            color: banner.ink
            opacity: 0.4
            visible: banner.note !== ""
        }
        Icon { name: banner.note === "" ? "" : banner.noteIcon; color: Theme.color.text; size: 14; visible: name !== "" }
        BText {
            objectName: "bannerNote"
            Layout.maximumWidth: banner.width / 2
            text: Format.unbroken(banner.note)
            wrapMode: Text.Wrap
            visible: text !== ""
        }
        Row { id: trailing; spacing: Theme.gap }
    }
}
