// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// How the drawing is shown, and saving it as a picture.
BButton {
    id: button

    required property TopologyCanvas canvas
    readonly property DrawingFiles files: DrawingFiles {}

    objectName: "viewButton"
    quiet: true
    iconName: "more"
    tip: qsTr("View")
    onClicked: menu.popup(button, 0, button.height + Theme.unit)

    BMenu {
        id: menu
        BMenuItem { objectName: "view:centers"; text: qsTr("Group by data centre"); chosen: Navigation.showsCenters; onTriggered: Navigation.showsCenters = !chosen }
        BMenuItem { objectName: "view:names"; text: qsTr("Hide server names"); chosen: Navigation.hidesNames; onTriggered: Navigation.hidesNames = !chosen }
        BMenuItem {
            objectName: "view:png"
            text: qsTr("Export the view as PNG")
            onTriggered: button.canvas.grabToImage(grabbed => button.files.savePng(button.fileName("png"), grabbed.image))
        }
        BMenuItem { objectName: "view:svg"; text: qsTr("Export the cluster as SVG"); onTriggered: button.saveSheet("svg") }
        BMenuItem { objectName: "view:pdf"; text: qsTr("Export the cluster as PDF"); onTriggered: button.saveSheet("pdf") }
    }
    Component { id: asCards; TopologyModel { moveMs: 0 } }

    function fileName(ending) { return "baton-topology-" + Format.stamp(Session.nowMs) + "." + ending }
    function saveSheet(ending) {
        const whole = asCards.createObject(button, { source: canvas.source, cluster: canvas.cluster, banded: Navigation.showsCenters,
                                                     metrics: canvas.metricsOf(TopologyCanvas.Cards) })
        const title = [Navigation.hidesNames ? "" : Session.aliasOf(Navigation.cluster), Format.dateTime(canvas.shownMs), canvas.texts.sharedText()]
            .filter(part => part !== "")
        files.saveSheet(fileName(ending), title.join("  ·  "), Theme.sans, whole, Array.from(whole.keys()).map(key => cardOf(whole.get(key))))
        whole.destroy()
    }
    function cardOf(server) {
        const isBad = server.severity >= Severity.Warning
        const isTop = Words.isTopRole(server.role)
        const marks = canvas.texts.marksOf(server).map(one => one.text)
        const inFirstLine = Math.ceil(marks.length / 2)
        return {
            key: server.key,
            title: canvas.titleOf(server.key, server.title),
            state: marks.slice(0, inFirstLine).join(" · "),
            about: marks.slice(inFirstLine).join(" · "),
            measure: canvas.texts.measureOf(server),
            frame: isBad ? Words.severityInk(server.severity, Theme.day) : isTop ? Theme.day.crown : Theme.day.outline,
            ground: Words.severityGround(server.severity, Theme.day),
            isStrong: isBad || isTop
        }
    }
}
