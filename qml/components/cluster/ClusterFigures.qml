// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton
import Baton.Ui

/// The four figures of a cluster's assessment. They have no values while the service is unreachable.
Rectangle {
    id: strip

    required property var figures ///< as in the API, or null

    function nameOf(figure: string): string {
        switch (figure) {
        case "writes": return qsTr("Writes")
        case "protection": return qsTr("Protection")
        case "lag": return qsTr("Max lag")
        default: return qsTr("Next master")
        }
    }

    objectName: "figures"
    implicitHeight: cells.implicitHeight + 2 * Theme.gap
    color: Theme.color.surface

    Row {
        id: cells
        y: Theme.gap
        Repeater {
            model: ["writes", "protection", "lag", "nextMaster"]
            delegate: Item {
                id: cell

                required property int index
                required property string modelData
                readonly property var figure: Session.state === SessionState.Live ? strip.figures?.[modelData] ?? null : null
                readonly property int severity: Statements.severityOf(figure?.state)
                readonly property string text: Format.titled(Phrases.said(figure)) || "–"

                objectName: "figure:" + modelData
                width: Math.floor(strip.width / 4)
                height: value.y + value.height
                Accessible.role: Accessible.StaticText
                Accessible.name: label.text + ": " + text

                Rectangle { width: 1; height: cell.height; visible: cell.index > 0; color: Theme.color.line }
                BText { id: label; x: Theme.wide; text: strip.nameOf(cell.modelData); font.pixelSize: Theme.small; color: Theme.color.muted }
                Icon {
                    id: mark
                    x: Theme.wide
                    y: value.y + 3
                    size: 13
                    weight: 1.8
                    name: cell.figure?.state === "ok" ? "ok" : Words.severityIcon(cell.severity)
                    color: cell.figure?.state === "ok" ? Theme.color.good : value.color
                }
                BText {
                    id: value
                    x: Theme.wide + (mark.name === "" ? 0 : mark.size + Theme.unit + 2)
                    y: label.height
                    width: cell.width - x - Theme.gap
                    text: Format.unbroken(cell.text)
                    digits: cell.modelData === "lag"
                    wrapMode: Text.Wrap
                    font.weight: Font.DemiBold
                    color: cell.figure?.state === "ok" ? Theme.color.text : Words.severityInk(cell.severity, Theme.color)
                }
            }
        }
    }
}
