// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What the menu of a server, the keys and Ctrl+K can do.
QtObject {
    id: commands

    required property Item canvas ///< the TopologyCanvas
    required property PlannedChange change
    /// For each: its name, its icon, its key, the command line's words for it, whether it works on one server at a time only, and whether
    /// it only `reads`. Without texts, so that a change of language makes no shortcut anew.
    readonly property var ofServers: [
        { name: "downtime", iconName: "downtimed", key: "D", words: "begin-downtime end-downtime" },
        { name: "promotion", iconName: "master", key: "P", words: "register-candidate" },
        { name: "tags", iconName: "tag", key: "T", words: "untag", reads: true },
        { name: "maintenance", iconName: "maintenance", words: "begin-maintenance end-maintenance" },
        { name: "move", single: true, iconName: "topology", key: "M", words: "relocate" },
        { name: "moveReplicas", single: true, iconName: "topology", key: "Shift+M", words: "relocate-replicas" },
        { name: "switch", single: true, iconName: "master", key: "Shift+P", words: "graceful-master-takeover switch" },
        { name: "tending", single: true, iconName: "server", key: "R", words: "start-replica stop-replica skip-query", reads: true },
        { name: "sessions", single: true, iconName: "link", key: "S", words: "processlist kill-query kill-session" },
        { name: "history", single: true, iconName: "audit", key: "H", words: "history audit", reads: true },
        { name: "undo", single: true, iconName: "undo", key: "Ctrl+Z", words: "undo" },
        { name: "forget", iconName: "close", words: "forget" },
        { name: "copy", iconName: "copy", words: "", reads: true }
    ]
    readonly property var others: Navigation.pages.map((page, at) => ({ name: "page:" + page.name, iconName: page.iconName, key: "Ctrl+" + (at + 1), words: page.name, reads: true }))
        .concat([{ name: "travel", iconName: "delayed", words: "topology history", reads: true },
                 { name: "recoverySwitch", iconName: "gate", words: "disable-global-recoveries enable-global-recoveries" },
                 { name: "window", iconName: "window", key: "Ctrl+N", words: "window connect", reads: true },
                 { name: "theme", iconName: "moon", key: "Ctrl+D", words: "theme", reads: true }])
    readonly property ServerDetails server: ServerDetails { key: Navigation.selectedKey }
    readonly property TextEdit copier: TextEdit {}

    function text(name) {
        switch (name) {
        case "downtime": return qsTr("Downtime…")
        case "promotion": return qsTr("Promotion…")
        case "tags": return qsTr("Tags…")
        case "maintenance": return qsTr("Maintenance…")
        case "move": return qsTr("Move…")
        case "moveReplicas": return qsTr("Move its replicas…")
        case "switch": return qsTr("Make it the master…")
        case "tending": return qsTr("Replication and logs…")
        case "sessions": return qsTr("Sessions…")
        case "history": return qsTr("Who changed it")
        case "undo": return qsTr("Undo last change…")
        case "forget": return qsTr("Forget…")
        case "copy": return qsTr("Copy name")
        case "travel": return qsTr("Time travel")
        case "recoverySwitch": return qsTr("Switch automatic recoveries on or off…")
        case "window": return qsTr("Another service in a new window")
        case "theme": return qsTr("Dark or light")
        default: return Words.page(name.slice(5))
        }
    }
    function isPossible(command) {
        const hasServers = Navigation.page === "topology" && !Navigation.travels && Navigation.selectedKey !== ""
        if (ofServers.some(one => one.name === command.name) && (!hasServers || command.single && Navigation.otherKeys.length > 0))
            return false
        return command.name === "switch" ? Session.mayWrite && server.parentKey !== ""
             : command.name === "travel" ? Navigation.cluster !== "" : Session.mayWrite || command.reads === true
    }
    /// Those that are possible now, and have all the words.
    function matching(typed) {
        const words = typed.trim().toLowerCase().split(/\s+/)
        return typed.trim() === "" ? [] : ofServers.concat(others).filter(command =>
            isPossible(command) && words.every(word => (text(command.name) + " " + command.words).toLowerCase().includes(word)))
    }
    function run(name) {
        const key = Navigation.selectedKey
        switch (name) {
        case "move":
        case "moveReplicas": return canvas.moves.begin(key, name === "moveReplicas")
        case "switch": return change.previewSwitchTo(key)
        case "undo": return change.previewUndoOf(key)
        case "history": return Navigation.openAudit(key)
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
