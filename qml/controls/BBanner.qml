// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Layouts
import Baton.Ui

/// A notice in a BannerRow. `severity`: "", "warning" or "critical".
Rectangle {
    id: banner

    property bool active: false
    property int urgency: severity === "critical" ? 1 : 0 ///< up to 2
    property string cluster ///< the alias of the cluster that it is about
    readonly property BannerRow row: parent as BannerRow
    readonly property int rank: row.ranked.indexOf(banner)
    property string severity: "warning"
    property string iconName: "problem"
    property string text
    property string note ///< the consequence; stands apart, with an icon of its own
    property string noteIcon: "gate"
    default property alias actions: trailing.data
    readonly property color ink: severity === "critical" ? Theme.color.critical
                               : severity === "warning" ? Theme.color.warning : Theme.color.text

    visible: rank === 0 || rank > 0 && row.unfolded
    y: row.offsetOf(rank)
    width: row.width
    height: Math.max(row.height, row.unfolded ? line.implicitHeight + Theme.pad : 0)
    color: severity === "critical" ? Theme.color.criticalGround
         : severity === "warning" ? Theme.color.warningGround : Theme.color.sunken
    Accessible.role: Accessible.AlertMessage
    Accessible.name: [cluster, text, note].filter(part => part !== "").join(" ")

    Rectangle { y: banner.height - 1; width: banner.width; height: 1; color: Qt.alpha(banner.ink, 0.2) }
    RowLayout {
        id: line
        anchors { left: parent.left; right: parent.right; verticalCenter: parent.verticalCenter; leftMargin: Theme.wide; rightMargin: banner.row.buttonWidth + Theme.gap }
        spacing: Theme.gap
        Icon { name: banner.iconName; color: banner.ink; Layout.alignment: Qt.AlignVCenter }
        BText { Layout.maximumWidth: 200; text: banner.cluster; visible: text !== ""; cuts: true; font.weight: Font.DemiBold; color: banner.ink }
        BText {
            Layout.fillWidth: true
            text: Format.unbroken(banner.text)
            cuts: true
            elide: Text.ElideRight
            maximumLineCount: banner.row.unfolded ? 20 : 2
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
            Layout.maximumWidth: banner.width / 3
            text: Format.unbroken(banner.note)
            cuts: true
            elide: Text.ElideRight
            maximumLineCount: banner.row.unfolded ? 20 : 2
            wrapMode: Text.Wrap
            visible: text !== ""
        }
        Row { id: trailing; spacing: Theme.gap }
    }
}
