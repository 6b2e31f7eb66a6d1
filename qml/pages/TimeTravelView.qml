// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma ComponentBehavior: Bound
import QtQuick
import QtQuick.Controls.Basic
import QtQuick.Layouts
import Baton
import Baton.Ui

/// A cluster as it was: its drawing at a moment, a slider over the recorded changes, and what differs between two moments.
FocusScope {
    id: view

    required property PlannedChange change
    readonly property alias canvas: drawing
    readonly property real firstMs: travel.moments[0] ?? Session.nowMs - 1000
    readonly property real lastMs: Math.max(Session.nowMs, travel.moments[travel.moments.length - 1] ?? 0, firstMs + 1000)

    objectName: "timeTravel"
    Keys.onEscapePressed: Navigation.travels = false

    TimeTravel { id: travel; objectName: "travel"; subject: Navigation.cluster; active: true }

    GridLayout {
        anchors.fill: parent
        columns: 2
        rowSpacing: 0
        columnSpacing: 0
        TopologyCanvas {
            id: drawing
            objectName: "pastCanvas"
            Layout.fillWidth: true
            Layout.fillHeight: true
            source: travel.past
            shownMs: travel.atMs
            cluster: Navigation.cluster
            change: view.change
            onLeaving: Navigation.travels = false
        }
        Rectangle {
            Layout.preferredWidth: 300
            Layout.fillHeight: true
            color: Theme.color.surface
            Rectangle { width: 1; height: parent.height; color: Theme.color.line }
            ColumnLayout {
                anchors { fill: parent; margins: Theme.wide }
                spacing: Theme.gap
                BText {
                    objectName: "travelTitle"
                    Layout.fillWidth: true
                    visible: travel.moments.length > 0
                    text: qsTr("As of %1").arg(Format.dateTime(travel.atMs))
                    wrapMode: Text.Wrap
                    font.weight: Font.DemiBold
                }
                BButton {
                    objectName: "pinMoment"
                    Layout.fillWidth: true
                    visible: travel.moments.length > 0
                    on: travel.pinned
                    text: travel.pinned ? qsTr("Stop comparing") : qsTr("Compare with this time")
                    tip: travel.pinned ? "" : qsTr("Then choose another time")
                    onClicked: travel.pinned = !travel.pinned
                }
                Remark {
                    Layout.fillWidth: true
                    text: travel.moments.length === 0 ? "" : travel.otherMs <= travel.atMs ? qsTr("Changed since %1:").arg(Format.dateTime(travel.otherMs))
                                                                                           : qsTr("Changed until %1:").arg(Format.dateTime(travel.otherMs))
                }
                ReadingNote { Layout.fillWidth: true; list: travel; empty: travel.moments.length > 0 ? qsTr("No changes.") : qsTr("No history yet.") }
                RowList {
                    Layout.fillWidth: true
                    Layout.fillHeight: true
                    spacing: Theme.gap
                    model: travel
                    delegate: MarkRow {
                        required property var row
                        objectName: "difference:" + row.id
                        width: ListView.view.width
                        iconName: row.after === null ? "minus" : row.before === null ? "plus" : "server"
                        text: row.title
                        note: view.standing(row.before) + "  →  " + view.standing(row.after)
                    }
                }
            }
        }
        Rectangle {
            Layout.columnSpan: 2
            Layout.fillWidth: true
            implicitHeight: Theme.strip + Theme.gap
            color: Theme.color.surface
            Rectangle { width: parent.width; height: 1; color: Theme.color.line }
            RowLayout {
                anchors { fill: parent; leftMargin: Theme.pad; rightMargin: Theme.pad }
                spacing: Theme.gap
                BButton { objectName: "travelBack"; iconName: "back"; tip: qsTr("Previous change"); onClicked: travel.step(-1) }
                BButton { objectName: "travelOn"; iconName: "on"; tip: qsTr("Next change"); onClicked: travel.step(1) }
                Item {
                    id: slider
                    objectName: "travelSlider"
                    Layout.fillWidth: true
                    Layout.margins: Theme.gap
                    implicitHeight: Theme.row
                    focus: true
                    activeFocusOnTab: true
                    Accessible.role: Accessible.Slider
                    Accessible.name: Format.dateTime(travel.atMs)
                    Keys.onLeftPressed: travel.step(-1)
                    Keys.onRightPressed: travel.step(1)
                    function placeOf(timeMs) { return width * Math.max(0, timeMs - view.firstMs) / (view.lastMs - view.firstMs) }
                    Rectangle { anchors.verticalCenter: parent.verticalCenter; width: parent.width; height: 2; color: Theme.color.outline }
                    Repeater {
                        // One mark for all changes within a thousandth of the whole time.
                        model: Array.from(new Set(Array.from(travel.moments).map(timeMs => Math.round(1000 * (timeMs - view.firstMs) / (view.lastMs - view.firstMs)))))
                        delegate: Rectangle {
                            required property int modelData
                            x: slider.width * modelData / 1000 - 1
                            y: Theme.gap
                            width: 2
                            height: slider.height - 2 * y
                            color: Theme.color.muted
                        }
                    }
                    Rectangle { visible: travel.pinned; x: slider.placeOf(travel.otherMs) - 1; width: 3; height: parent.height; color: Theme.color.crown }
                    Rectangle {
                        x: slider.placeOf(travel.atMs) - width / 2
                        anchors.verticalCenter: parent.verticalCenter
                        width: Theme.wide
                        height: width
                        radius: width / 2
                        color: Theme.color.accent
                        FocusRing { shown: slider.activeFocus; margin: 3 }
                    }
                    Repeater {
                        model: slider.width > 420 ? [0, 0.5, 1] : [0, 1]
                        delegate: BText {
                            required property real modelData
                            readonly property real timeMs: view.firstMs + modelData * (view.lastMs - view.firstMs)
                            objectName: "travelLabel"
                            x: modelData * (slider.width - width)
                            y: slider.height - Theme.gap
                            text: view.lastMs - view.firstMs < 3600000 ? Format.clock(timeMs) : Format.moment(timeMs)
                            digits: true
                            font.pixelSize: Theme.small
                            color: Theme.color.muted
                        }
                    }
                    MouseArea {
                        anchors.fill: parent
                        onPressed: mouse => slide(mouse.x)
                        onPositionChanged: mouse => slide(mouse.x)
                        function slide(x) {
                            slider.forceActiveFocus()
                            travel.goTo(view.firstMs + Math.min(1, x / width) * (view.lastMs - view.firstMs))
                        }
                    }
                }
                BField {
                    objectName: "travelTime"
                    Layout.preferredWidth: 160
                    placeholderText: "03:00"
                    Accessible.name: qsTr("Go to a time")
                    wrong: text !== "" && isNaN(view.timeOf(text))
                    onAccepted: if (!isNaN(view.timeOf(text))) travel.goTo(view.timeOf(text))
                }
                BButton { objectName: "travelEnd"; text: qsTr("Back to live view"); onClicked: Navigation.travels = false }
            }
        }
    }

    function standing(server) {
        if (server === null)
            return qsTr("not monitored")
        const place = server.master === "" ? qsTr("no master") : qsTr("replica of %1").arg(server.master)
        const writes = server.state === ServerState.Unreachable ? "" : server.readOnly ? qsTr("read-only") : qsTr("writable")
        return [place, writes, Words.stateAside(server.state)].filter(part => part !== "").join(", ")
    }
    /// Of `2026-01-31 03:00`, or of `03:00`, which is the last such time. NaN for any other text.
    function timeOf(typed) {
        const parts = /^(?:(\d{4})-(\d\d?)-(\d\d?)[ T])?([01]?\d|2[0-3]):([0-5]\d)(?::([0-5]\d))?$/.exec(typed.trim())
        if (parts === null)
            return NaN
        const time = parts[1] === undefined ? new Date(Session.nowMs) : new Date(parts[1], parts[2] - 1, parts[3])
        time.setHours(parts[4], parts[5], parts[6] ?? 0, 0)
        if (parts[1] === undefined && time.getTime() > Session.nowMs)
            time.setDate(time.getDate() - 1)
        return Math.min(time.getTime(), lastMs)
    }
}
