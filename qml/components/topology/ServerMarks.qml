// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import Baton.Ui

/// A server's marks in a few lines. If they do not all fit, the less important ones keep only their icons: no text is cut.
Item {
    id: flow

    required property var marks ///< of CardTexts.marksOf()
    required property FontMetrics ruler
    required property Tokens tokens
    property real room ///< the width of a line
    property int lines: 1
    readonly property int lineHeight: 15
    readonly property int iconSize: 12
    readonly property var placed: place()
    readonly property string text: placed.map(one => one.text).filter(part => part !== "").join(", ")

    width: placed.reduce((most, one) => Math.max(most, one.x + one.width), 0)
    height: placed.reduce((most, one) => Math.max(most, (one.line + 1) * lineHeight), 0)

    /// With texts for the first `worded` marks.
    function placeWith(worded) {
        const found = []
        let x = 0, line = 0
        marks.forEach((mark, index) => {
            const text = index < worded ? mark.text : ""
            if (text === "" && mark.icon === "")
                return
            const lead = mark.icon === "" ? 0 : iconSize + (text === "" ? 0 : Theme.unit)
            const width = lead + Math.ceil(ruler.advanceWidth(text))
            if (x > 0 && x + width > room) {
                x = 0
                ++line
            }
            found.push({ mark: mark, text: text, lead: lead, x: x, line: line, width: width })
            x += width + (text === "" ? Theme.unit : Theme.gap)
        })
        return found
    }
    function place() {
        const fits = one => one.line < lines && one.width <= room
        for (let worded = ruler.font.family === "" ? 0 : marks.length; worded > 0; --worded) { // another font places them again
            const found = placeWith(worded)
            if (found.every(fits))
                return found
        }
        return placeWith(0).filter(fits)
    }

    Repeater {
        model: flow.placed.length
        delegate: Item {
            id: spot

            required property int index
            readonly property var one: flow.placed[index] ?? null
            readonly property color ink: flow.tokens[one?.mark.ink ?? "muted"]

            objectName: (one?.mark.kind ?? "") + "Mark"
            x: one?.x ?? 0
            y: (one?.line ?? 0) * flow.lineHeight
            width: one?.width ?? 0
            height: flow.lineHeight
            Icon { anchors.verticalCenter: parent.verticalCenter; name: spot.one?.mark.icon ?? ""; size: flow.iconSize; weight: 1.7; color: spot.ink }
            BText {
                x: spot.one?.lead ?? 0
                height: parent.height
                text: spot.one?.text ?? ""
                font.pixelSize: Theme.small
                color: spot.ink
                Accessible.ignored: true
            }
        }
    }
}
