// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton.Ui

/// A count; invisible while it is 0.
Rectangle {
    property int count: 0
    property string severity: "critical"

    visible: count > 0
    implicitWidth: Math.max(height, label.implicitWidth + Theme.gap)
    implicitHeight: 4 * Theme.unit
    radius: height / 2
    color: severity === "critical" ? Theme.color.critical : severity === "warning" ? Theme.color.warning : Theme.color.muted
    BText {
        id: label
        anchors.centerIn: parent
        text: parent.count > 99 ? "99+" : parent.count
        font.pixelSize: Theme.small
        font.weight: Font.DemiBold
        color: Theme.color.onCritical
    }
}
