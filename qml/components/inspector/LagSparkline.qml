// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import QtQuick.Shapes
import Baton.Ui

/// The latest lag samples as a line; a sample that is unknown (−1) breaks it.
Item {
    id: spark

    property var samples: []
    readonly property real peak: Math.max(1, ...samples)

    implicitHeight: 8 * Theme.unit
    Rectangle { anchors.bottom: parent.bottom; width: parent.width; height: 1; color: Theme.color.line }
    Shape {
        anchors.fill: parent
        antialiasing: true
        ShapePath {
            strokeColor: Theme.color.accent
            strokeWidth: 1.5
            fillColor: "transparent"
            joinStyle: ShapePath.RoundJoin
            PathMultiline { paths: spark.runs(spark.samples, spark.width, spark.height - 2) }
        }
    }
    function runs(samples, w, h) {
        const found = []
        let run = []
        const step = samples.length > 1 ? w / (samples.length - 1) : 0
        for (let i = 0; i < samples.length; ++i) {
            if (samples[i] >= 0) {
                run.push(Qt.point(i * step, 1 + h - h * samples[i] / spark.peak))
            } else if (run.length > 0) {
                found.push(run)
                run = []
            }
        }
        if (run.length > 0)
            found.push(run)
        return found.filter(points => points.length > 1)
    }
}
