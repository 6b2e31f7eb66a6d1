// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What the menu of a server, the keys and Ctrl+K can do.
QtObject {
    id: commands

    required property Item canvas ///< the TopologyCanvas
    required property OpenChanges changes
    /// For each: its name, its icon, its key, the command line's words for it, whether it works on one server at a time only, and whether
    /// it only `reads`. Without texts, so that a change of language makes no shortcut anew.
    readonly property var ofServers: [
        { name: "downtime", iconName: "downtimed", key: "D", words: "begin-downtime end-downtime" },
        { name: "drain", single: true, iconName: "maintenance", words: "drain patch reboot" },
        { name: "undrain", single: true, iconName: "undo", words: "undrain" },
        { name: "promotion", iconName: "master", key: "P", words: "register-candidate promote" },
        { name: "tags", iconName: "tag", key: "T", words: "untag", reads: true },
        { name: "maintenance", iconName: "maintenance", words: "begin-maintenance end-maintenance" },
        { name: "move", single: true, iconName: "topology", key: "M", words: "relocate" },
        { name: "moveReplicas", single: true, iconName: "topology", key: "Shift+M", words: "relocate-replicas" },
        { name: "switch", single: true, iconName: "master", key: "Shift+P", words: "graceful-master-takeover switchover promote 主从切换 主從切換" },
        { name: "tending", single: true, iconName: "server", key: "R", words: "start-replica stop-replica skip-query delay-replication pseudo-gtid", reads: true },
        { name: "sessions", single: true, iconName: "link", key: "S", words: "processlist kill-query kill-session" },
        { name: "history", single: true, iconName: "audit", key: "H", words: "history audit", reads: true },
        { name: "undo", single: true, iconName: "undo", key: "Ctrl+Z", words: "undo" },
        { name: "forget", iconName: "close", words: "forget" },
        { name: "copy", iconName: "copy", words: "", reads: true }
    ]
    /// The buttons of TendingDialog; only Ctrl+K offers them.
    readonly property var acts: Plans.acts.reduce((verbs, group) => verbs.concat(group.verbs), [])
        .map(verb => ({ name: "act:" + verb, verb: verb, single: true, iconName: "server", words: verb }))
    readonly property var pageWords: ({ recoveries: "failover switchover 故障切换 容錯移轉", problems: "lag errant gtid 延迟 延遲", nodes: "raft leader settings" })
    readonly property var others: Navigation.pages.map((page, at) => ({ name: "page:" + page.name, iconName: page.iconName, key: "Ctrl+" + (at + 1), words: page.name + " " + (pageWords[page.name] ?? ""), reads: true }))
        .concat([{ name: "travel", iconName: "delayed", words: "topology history time travel", reads: true, ofCluster: true },
                 { name: "lag", iconName: "lagging", words: "replication lag seconds_behind_master", reads: true, ofCluster: true },
                 { name: "recoverySwitch", iconName: "gate", words: "disable-global-recoveries enable-global-recoveries failover" },
                 { name: "rolling-restart", iconName: "maintenance", words: "rolling-restart upgrade job", ofCluster: true },
                 { name: "schedule-switchover", iconName: "delayed", words: "schedule-switchover job", ofCluster: true },
                 { name: "pause", iconName: "gate", words: "pause-failover resume-failover", ofCluster: true },
                 { name: "brake", iconName: "gate", words: "release-failover-brake" },
                 { name: "window", iconName: "window", key: "Ctrl+N", words: "window connect", reads: true },
                 { name: "theme", iconName: "moon", key: "Ctrl+D", words: "theme", reads: true }])
    readonly property ServerDetails server: ServerDetails { key: Navigation.selectedKey }
    readonly property TextEdit copier: TextEdit {}

    /// Both open the change panel with the preview. `kind`: `server`, `host` or `data-center`.
    function drain(kind: string, name: string): void { Navigation.drainAsked("drain", kind, name, "") }
    function undrain(kind: string, name: string): void { Navigation.drainAsked("undrain", kind, name, "") }

    /// The drain in force that has the server: its own, or else that of its host or data centre.
    function drainWith(key: string): var {
        return ServiceState.drainOf("server", key)
            ?? ServiceState.openDrains.find(one => one.isInForce && Array.from(one.clusters).some(part => Array.from(part.servers).includes(key)))
    }

    function text(name) {
        switch (name) {
        case "downtime": return qsTr("Downtime…")
        case "drain": return qsTr("Drain…")
        case "undrain": return qsTr("Undrain…")
        case "promotion": return qsTr("Promotion rule…")
        case "tags": return qsTr("Tags…")
        case "maintenance": return qsTr("Maintenance…")
        case "move": return qsTr("Move…")
        case "moveReplicas": return qsTr("Move its replicas…")
        case "switch": return qsTr("Promote (switchover)…")
        case "tending": return qsTr("Replication commands…")
        case "sessions": return qsTr("Sessions…")
        case "history": return qsTr("Audit log")
        case "undo": return qsTr("Undo last change…")
        case "forget": return qsTr("Forget…")
        case "copy": return qsTr("Copy name")
        case "travel": return qsTr("Topology history")
        case "recoverySwitch": return qsTr("Enable or disable automatic failover…")
        case "rolling-restart": return qsTr("Rolling restart…")
        case "schedule-switchover": return qsTr("Schedule switchover…")
        case "pause": return ServiceState.pauseOf(Navigation.cluster) === null ? qsTr("Pause failover…") : qsTr("Resume failover…")
        case "brake": return qsTr("Release the failover brake…")
        case "window": return qsTr("New window")
        case "theme": return qsTr("Dark or light theme")
        case "lag": return qsTr("Go to the replica with the highest lag")
        default: return name.startsWith("act:") ? actText(name.slice(4)) : Words.page(name.slice(5))
        }
    }
    function actText(verb) {
        const group = Plans.groupOf(verb)
        return ["replication", "semiSync"].includes(group) ? qsTr("%1: %2…").arg(Plans.actGroup(group)).arg(Plans.act(verb)) : Plans.act(verb) + "…"
    }
    function isPossible(command) { return whyNot(command) === "" }
    /// Empty if the command can run now.
    function whyNot(command) {
        if (!Session.mayWrite && !command.reads)
            return Words.readOnly()
        if (!ServiceState.offers(command.verb ?? command.name))
            return qsTr("Not available in the demo.")
        if (command.ofCluster && Navigation.cluster === "")
            return qsTr("Open a cluster first.")
        if (command.name === "brake" && !ServiceState.isBraked)
            return qsTr("The failover brake is not engaged.")
        if (others.some(one => one.name === command.name))
            return command.name === "lag" && mostLagging() === "" ? qsTr("No replica reports its lag.") : ""
        if (Navigation.page !== "topology" || Navigation.travels || Navigation.selectedKey === "")
            return qsTr("Select a server in the topology first.")
        if (command.single && Navigation.otherKeys.length > 0)
            return qsTr("Select only one server.")
        if (command.name === "undrain")
            return drainWith(Navigation.selectedKey) ? "" : qsTr("The server is not drained.")
        if (command.verb)
            return Acts.fits(command.verb, server) ? Acts.whyNot(command.verb, server) : qsTr("Does not apply to the selected server.")
        return command.name === "switch" && server.parentKey === "" ? qsTr("Select a replica.") : ""
    }
    /// The key of the open cluster's replica with the highest lag; empty if no lag is known.
    function mostLagging() {
        const replicas = canvas.topology.keys().map(key => canvas.topology.get(key)).filter(one => one.lagSeconds !== null)
        return replicas.length === 0 ? "" : replicas.reduce((worst, one) => one.lagSeconds > worst.lagSeconds ? one : worst).key
    }
    /// The commands that have all the words. Those that can run now come first, and among them those whose label has the words.
    function matching(typed) {
        const words = typed.trim().toLowerCase().split(/\s+/)
        const matches = label => words.every(word => label.toLowerCase().includes(word))
        const found = typed.trim() === "" ? [] : ofServers.concat(others, acts).filter(command => matches(text(command.name) + " " + command.words))
        const ranks = [[], [], [], []]
        for (const command of found)
            ranks[(isPossible(command) ? 0 : 2) + (matches(text(command.name)) ? 0 : 1)].push(command)
        return ranks.reduce((all, rank) => all.concat(rank))
    }
    function run(name) {
        const key = Navigation.selectedKey
        if (name.startsWith("act:"))
            return Navigation.act(key, name.slice(4), "")
        switch (name) {
        case "move":
        case "moveReplicas": return canvas.moves.begin(key, name === "moveReplicas")
        case "drain": return drain("server", key)
        case "undrain": return undrain(drainWith(key).kind, drainWith(key).name)
        case "switch": return changes.available().previewSwitchTo(key)
        case "undo": return changes.available().previewUndoOf(key)
        case "history": return Navigation.openAudit(key)
        case "lag": return Navigation.openServer(mostLagging())
        case "travel": return Navigation.travel()
        case "window": return Navigation.anotherWindowAsked()
        case "theme": return Theme.choose(!Theme.dark)
        case "copy":
            copier.text = Navigation.selection.join("\n")
            copier.selectAll()
            return copier.copy()
        default: return name.startsWith("page:") ? Navigation.page = name.slice(5) : Navigation.dialog = name
        }
    }
}
