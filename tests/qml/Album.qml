// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The pictures of the demo fleet that `./dev screenshots` takes; each is a state of the window.
QtObject {
    id: album

    required property Window window
    property Workbench workbench
    readonly property var names: ["connect", "clusters", "topology", "trouble", "server", "chips", "dots", "pair", "wide", "move", "plan", "switch", "ring", "downtime", "tending", "unrecovered", "recoveries", "takeover",
                                  "problems", "audit", "nodes", "sessions", "purge", "travel", "promotion", "tags", "maintenance", "forget", "acknowledge", "recoverySwitch",
                                  "rolling-restart", "pause", "protected", "jobs", "brake", "banners",
                                  "drain"]
    /// Shows the connect page although the demonstration is running.
    readonly property Binding connecting: Binding { property: "visible"; value: true; when: false }
    property real stands: -1 ///< the moment of the demonstration, in milliseconds from its beginning
    readonly property ClusterFacts clusters: ClusterFacts {}

    function part(name) { return Array.from(window.contentItem.children).find(item => item.objectName === name) }
    /// The moment for a picture: most is visible just after the master has died; recoveries need a later one.
    function standFor(name) {
        const moment = ["recoveries", "takeover", "audit", "travel", "acknowledge", "banners"].includes(name) ? 20000 : 15950
        if (moment !== stands)
            Session.playDemoAt(moment)
        stands = moment
    }
    function show(name) {
        standFor(name)
        Theme.move = 0 // a picture holds still
        Theme.quick = 0
        workbench = part("workbench")
        connecting.target = part("connectPage")
        connecting.when = name === "connect"
        workbench.canvas.moves.cancel()
        workbench.change.close()
        workbench.drain.close()
        Navigation.reset()
        workbench.canvas.fitted = true
        workbench.banners.unfolded = false
        ServiceState.brake.value = ["brake", "banners"].includes(name) ? { engaged: true, waiting: ["billing", "shop-main"] } : null
        switch (name) {
        case "drain":
            open("sessions", "", -1)
            return workbench.commands.drain("server", "ses-1.sessions.example:3306")
        case "protected": return open("sessions", "", -1)
        case "banners":
            open("billing", "", -1)
            workbench.banners.unfolded = true
            return
        case "clusters": return workbench.focusPage()
        case "unrecovered":
        case "recoveries":
            Navigation.page = "recoveries"
            return
        case "problems":
        case "audit":
        case "jobs":
        case "nodes":
            Navigation.page = name
            return
        case "travel":
            Navigation.openCluster("db-07.shop.example:3306")
            return Navigation.travel()
        case "topology": return open("shop-main", "db-03.shop.example:3306", -1)
        case "takeover": return open("shop-main", "", -1)
        case "trouble": return open("billing", "", -1)
        case "server": return open("billing", "bill-04.billing.example:3306", -1)
        case "chips": return open("shop-main", "db-07.shop.example:3306", TopologyCanvas.Chips)
        case "dots": return open("analytics", "", TopologyCanvas.Dots)
        case "pair": return open("crm", "", -1)
        case "wide": return open("analytics", "", -1)
        case "move": return move("billing", "bill-08.billing.example:3306", "bill-01.billing.example:3306", false)
        case "plan": return move("billing", "bill-08.billing.example:3306", "bill-01.billing.example:3306", true)
        case "switch": return move("sessions", "ses-2.sessions.example:3306", "ses-1.sessions.example:3306", true)
        case "ring": return move("sessions", "ses-1.sessions.example:3306", "ses-2.sessions.example:3306", true)
        case "downtime":
            open("shop-main", "", -1)
            Navigation.selectAll(["db-03.shop.example:3306", "db-12.shop.example:3306"])
            Navigation.dialog = "downtime"
            return
        case "acknowledge":
            Navigation.page = "recoveries"
            return Navigation.acknowledge("", "db-03.shop.example:3306")
        case "promotion":
        case "tags":
        case "maintenance":
        case "forget":
        case "recoverySwitch":
        case "rolling-restart":
        case "brake":
        case "pause":
        case "sessions":
        case "purge":
        case "tending":
            open("billing", "bill-04.billing.example:3306", -1)
            Navigation.dialog = name
        }
    }
    /// Shows a server on its way to another master, or, once dropped there, the plan for that.
    function move(alias, key, onto, drop) {
        open(alias, key, -1)
        workbench.canvas.moves.begin(key, false)
        workbench.canvas.moves.aim(onto)
        if (drop)
            workbench.canvas.moves.drop()
    }
    /// Density −1 chooses the one that fits.
    function open(alias, key, density) {
        clusters.name = alias
        Navigation.openCluster(Session.clusterOf(clusters.current.masterKey)) // the list may still be that of another moment
        const canvas = workbench.canvas
        canvas.fit()
        if (density >= 0)
            canvas.showDensity(density)
        Navigation.selectedKey = key
    }
}
