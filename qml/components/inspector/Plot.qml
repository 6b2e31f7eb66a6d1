// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Shapes
import Baton
import Baton.Ui

/// One measure of one or more servers over the last hours, with its axes. A line breaks where a value is not known.
Item {
    id: plot

    required property CurvesModel curves
    required property string measure ///< `lagSeconds` or `answerMs`
    readonly property var lines: curves.endMs > 0 ? curves.rows().map(row => Array.from(row[measure])) : []
    readonly property real peak: Math.max(-1, ...lines.map(line => Math.max(...line)))
    readonly property real ceiling: roundedUp(Math.max(peak, 1))
    /// The time axis grows in steps, so that its marks are round.
    readonly property real spanMs: {
        const known = Math.max(0, ...lines.map(line => line.length - 1)) * curves.periodMs
        return 60000 * ([10, 30, 60, 120].find(minutes => minutes * 60000 >= known) ?? 360)
    }

    objectName: "plot:" + measure
    visible: peak >= 0
    implicitHeight: 104
    Accessible.role: Accessible.Chart
    Accessible.name: qsTr("Max %1").arg(valueText(peak))

    Item {
        id: field
        anchors { fill: parent; leftMargin: 56; topMargin: Theme.gap; bottomMargin: 5 * Theme.unit }
        Repeater {
            model: 3
            delegate: Item {
                id: mark
                required property int index
                anchors.fill: parent
                Rectangle { y: parent.height * mark.index / 2; width: parent.width; height: 1; color: Theme.color.line }
                BText {
                    x: -width - Theme.unit
                    y: parent.height * mark.index / 2 - height / 2
                    width: 52
                    text: mark.index === 2 ? "0" : plot.valueText(plot.ceiling * (1 - mark.index / 2))
                    cuts: true
                    horizontalAlignment: Text.AlignRight
                    font.pixelSize: Theme.small
                    color: Theme.color.muted
                }
                BText {
                    x: (parent.width - width) * mark.index / 2
                    y: parent.height + Theme.unit
                    text: Qt.formatTime(new Date(plot.curves.endMs - plot.spanMs * (1 - mark.index / 2)), "HH:mm")
                    font.pixelSize: Theme.small
                    color: Theme.color.muted
                }
            }
        }
        Repeater {
            model: plot.lines.length
            delegate: Shape {
                id: line
                required property int index
                anchors.fill: parent
                antialiasing: true
                ShapePath {
                    strokeColor: Theme.series(line.index)
                    strokeWidth: 1.5
                    fillColor: "transparent"
                    capStyle: ShapePath.RoundCap
                    joinStyle: ShapePath.RoundJoin
                    PathMultiline { paths: plot.runs(plot.lines[line.index] ?? []) }
                }
            }
        }
    }

    function valueText(value) {
        return measure === "lagSeconds" ? (value < 600 ? qsTr("%1 s").arg(value) : qsTr("%1 min").arg(Math.round(value / 60)))
                                        : value < 1000 ? qsTr("%1 ms").arg(value) : qsTr("%1 s").arg(value / 1000)
    }
    /// To 1, 2, 4, 6 or 10 times a power of ten, whose halves are round too.
    function roundedUp(value) {
        const power = Math.pow(10, Math.floor(Math.log10(value)))
        return power * ([1, 2, 4, 6].find(factor => factor * power >= value) ?? 10)
    }
    /// A value stands for its whole period, so a single one is a short line too.
    function runs(values) {
        const step = field.width * curves.periodMs / spanMs
        const found = []
        values.forEach((value, at) => {
            const end = Qt.point(field.width - (values.length - 1 - at) * step, field.height * (1 - value / ceiling))
            if (value >= 0 && !(values[at - 1] >= 0))
                found.push([Qt.point(Math.max(0, end.x - step), end.y)])
            if (value >= 0)
                found[found.length - 1].push(end)
        })
        return found
    }
}
