// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// What the drawing says about its servers: the service's verdict, and facts. It grades nothing.
QtObject {
    required property var shared ///< TopologyModel.shared
    property bool isStale: false
    property bool isPresent: true ///< neither a past nor a preview
    readonly property FontMetrics ruler: FontMetrics { font { family: Theme.sans; pixelSize: Theme.small } }
    /// The marks that a label of the service already says.
    readonly property var saidBy: ({ "is-errant": "errant", "is-read-only": "readOnly", "is-writable-replica": "writable",
                                     "is-writable-old-master": "writable", "is-one-of-two": "role", "is-detached": "lost",
                                     "is-unable-to-rejoin": "lost" })

    function isTop(server) { return Words.isTopRole(server.role) }
    function isGone(server) { return server.state === ServerState.Unreachable || server.state === ServerState.Hanging }
    /// The number beside the name: that of the error, else the lag.
    function measureOf(server) { return server.label?.code === "is-lagging" ? "" : Words.measure(server) }
    /// `{kind, icon, text, ink}`, the most important first. `ink` names a colour of Tokens.
    function marksOf(server) {
        const covered = saidBy[server.label?.code]
        const marks = moveMarks(server).concat(problemMark(server), roleMarks(server), detailMark(server), operatorMarks(server), setupMarks(server))
            .filter(one => one !== null && one.kind !== covered)
        return marks.length > 0 ? marks : [mark("role", "", Words.role(server.role))]
    }
    /// All of it in one line, for screen readers and tooltips.
    function summaryOf(server, title) {
        const parts = marksOf(server).map(one => one.text).concat(measureOf(server))
        return title + ", " + parts.filter(part => part !== "").join(", ")
    }
    /// What is said once for the cluster; empty for nothing.
    function sharedText() {
        const parts = Object.values(setupTexts(shared)).filter(part => part !== "").join(" · ")
        return parts === "" ? "" : shared.isUniform ? qsTr("All servers: %1").arg(parts) : qsTr("Most servers: %1").arg(parts)
    }

    function mark(kind, icon, text, ink) { return { kind: kind, icon: icon, text: text, ink: ink ?? "muted" } }
    function moveMarks(server) {
        switch (server.move) {
        case "master": return [mark("move", "moves", qsTr("becomes the master"), "accent")]
        case "source": return [mark("move", "moves", qsTr("gets a new source"), "accent")]
        case "leaves": return [mark("move", "leave", qsTr("leaves the cluster"), "accent")]
        default: return []
        }
    }
    /// The service's label, or without one the state.
    function problemMark(server) {
        const ink = Words.severityName(server.severity) || "muted"
        const icon = Words.stateIcon(server.state) || Words.severityIcon(server.severity)
        return server.label ? mark("label", icon, Phrases.said(server.label), ink)
             : server.state === ServerState.Ok ? null : mark("state", icon, Words.status(server), ink)
    }
    /// What the first mark does not say: since when the server is down, or which thread is stopped.
    function detailMark(server) {
        if (isGone(server) && server.lastSeenMs !== null)
            return mark("detail", "", qsTr("last seen %1").arg(Format.ago(server.lastSeenMs)))
        const namesThread = server.state === ServerState.NotReplicating && server.ioStopped !== server.sqlStopped
        return namesThread && server.label && server.label.code !== "is-stopped-by-error" ? mark("detail", "", Words.status(server)) : null
    }
    /// Without the feed, nobody knows who would take over, or whether a server may still be switched off.
    function roleMarks(server) {
        const has = role => server.roles.includes(role)
        const responds = server.state !== ServerState.Unknown && server.state < ServerState.Refusing
        return [
            has("drained") ? mark("drained", "power", qsTr("drained"), "text") : null,
            has("drained") && !isStale ? mark("safe", "", qsTr("safe to switch off"), "good") : null,
            has("draining") ? mark("draining", "power", qsTr("draining"), "text") : null,
            has("undraining") ? mark("undraining", "undo", qsTr("undraining"), "text") : null,
            isTop(server) && server.move !== "master" ? mark("role", "", Words.role(server.role), "crown") : null,
            responds && !server.readOnly ? mark("writable", "edit", qsTr("writable"), "text") : null,
            responds && server.readOnly && isTop(server) ? mark("readOnly", "readOnly", qsTr("read-only"), "text") : null,
            has("commits-alone") ? mark("alone", "lagging", qsTr("commits alone"), "warning") : null,
            has("errant") || server.errantCount > 0 ? mark("errant", "errant", qsTr("errant transactions"), "text") : null,
            has("needs-rebuild") ? mark("rebuild", "recovery", qsTr("needs a rebuild"), "text") : null,
            has("next-master") && !isStale ? mark("next", "nextMaster", qsTr("takes over next"), "crown") : null,
            has("acknowledges") ? mark("acknowledges", "acknowledges", qsTr("acknowledges"), "good") : null
        ]
    }
    function operatorMarks(server) {
        const isLost = server.lostInRecovery && server.role === ServerRole.Orphan
        const isInDrain = server.roles.some(role => role.includes("drain"))
        const downtime = () => server.downtimeEndMs === null || server.lostInRecovery ? qsTr("in downtime")
                                                                                       : qsTr("downtime, %1 left").arg(Format.left(server.downtimeEndMs))
        return [
            isLost ? mark("lost", "lost", qsTr("has not rejoined")) : null,
            server.downtimed && !isLost && !isInDrain ? mark("downtime", "downtimed", downtime()) : null,
            server.maintenance ? mark("maintenance", "maintenance", qsTr("maintenance")) : null,
            server.delaySeconds > 0 ? mark("delayed", "delayed", qsTr("delayed by %1").arg(Format.duration(server.delaySeconds))) : null,
            isPresent && ServiceState.readers.has(server.key) ? mark("reader", "", qsTr("reader")) : null
        ]
    }
    /// Only where the server differs from the cluster.
    function setupMarks(server) {
        const own = setupTexts(server), common = setupTexts(shared)
        return Object.keys(own).filter(name => server.version !== "" && own[name] !== common[name]).map(name => mark(name, "", own[name]))
    }
    function setupTexts(setup) {
        return { version: (setup.version ?? "").replace(/-.*/, ""),
                 binlogFormat: setup.binlogFormat === "" ? qsTr("no binlog") : setup.binlogFormat ?? "",
                 gtid: setup.gtid === undefined ? "" : setup.gtid ? "GTID" : qsTr("no GTID") }
    }
}
