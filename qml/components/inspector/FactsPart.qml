// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
import QtQuick
import Baton
import Baton.Ui

/// The facts of a server; unknown ones are left out.
InspectorPart {
    id: part

    required property ServerDetails server

    readonly property int indent: Math.floor(width * 0.43) + Theme.gap ///< where the values begin
    /// It goes on from the last answer, as long as the server answers.
    readonly property real upSeconds: server.uptimeSeconds + (server.state < ServerState.Refusing ? Math.max(0, Session.nowMs - (server.lastSeenMs ?? Session.nowMs)) / 1000 : 0)

    title: qsTr("Status")
    LinkRow { width: parent.width; name: qsTr("Replicates from"); value: part.server.parentKey; key: part.server.parentKey }
    FactRow { width: parent.width; name: qsTr("Group"); value: part.server.group; code: true }
    FactRow { width: parent.width; name: qsTr("Replicas"); value: part.server.replicaCount > 0 ? part.server.replicaCount : "" }
    FactRow { width: parent.width; name: qsTr("Writes"); value: part.server.readOnly ? qsTr("read-only") : qsTr("allowed") }
    FactRow { width: parent.width; name: "super_read_only"; value: part.server.flavor === "MariaDB" ? "" : part.server.superReadOnly ? "ON" : "OFF" }
    ActRow { x: part.indent; width: parent.width - x; server: part.server; verbs: ["set-read-only", "set-writeable"] }
    FactRow { width: parent.width; name: qsTr("Version"); value: [part.server.flavor, part.server.version].filter(word => word !== "").join(" ") }
    FactRow { width: parent.width; name: qsTr("Binary log"); value: part.server.binlogFormat !== "" ? part.server.binlogFormat : qsTr("off") }
    ActRow { x: part.indent; width: parent.width - x; server: part.server; verbs: ["purge-binary-logs"]; visible: part.server.binlogFormat !== "" }
    FactRow { width: parent.width; name: "GTID"; value: part.server.gtid ? qsTr("in use") : qsTr("not in use") }
    FactRow { width: parent.width; name: qsTr("Semi-sync, as master"); value: Words.semiSync(part.server.semiSyncMaster) }
    FactRow { width: parent.width; name: qsTr("Semi-sync, as replica"); value: Words.semiSync(part.server.semiSyncReplica) }
    FactRow { width: parent.width; name: qsTr("IO thread"); value: Words.thread(part.server.receiver) }
    FactRow { width: parent.width; name: qsTr("SQL thread"); value: Words.thread(part.server.applier) }
    ActRow { x: part.indent; width: parent.width - x; server: part.server; verbs: ["start-replica", "stop-replica"]; visible: part.server.parentKey !== "" }
    FactRow { width: parent.width; name: qsTr("SQL delay"); value: part.server.delaySeconds > 0 ? Format.duration(part.server.delaySeconds) : "" }
    FactRow { width: parent.width; name: qsTr("Read position"); value: part.server.receivedPosition; code: true }
    FactRow { width: parent.width; name: qsTr("Executed position"); value: part.server.executedPosition; code: true }
    FactRow { width: parent.width; name: qsTr("Binlog position"); value: part.server.binlogPosition; code: true }
    FactRow { width: parent.width; name: qsTr("GTID retrieved"); value: Format.gtids(part.server.gtidReceived); code: true }
    FactRow { width: parent.width; name: qsTr("GTID executed"); value: Format.gtids(part.server.gtidExecuted); code: true }
    FactRow { width: parent.width; name: qsTr("Promotion rule"); value: Words.promotion(part.server.promotionRule) }
    FactRow { width: parent.width; name: qsTr("Replication filters"); value: part.server.hasFilters ? qsTr("configured") : "" }
    FactRow { width: parent.width; name: qsTr("Data centre"); value: [part.server.dataCenter, part.server.region].filter(word => word !== "").join(", ") }
    FactRow { width: parent.width; name: qsTr("Uptime"); value: part.server.uptimeSeconds > 0 ? Format.duration(part.upSeconds) : "" }
    FactRow { width: parent.width; name: qsTr("Last seen"); value: Format.ago(part.server.lastSeenMs) }
    FactRow { width: parent.width; name: qsTr("Probe time"); value: part.server.latencyMs > 0 ? Format.milliseconds(part.server.latencyMs) : "" }
    FactRow { width: parent.width; name: qsTr("Server ID"); value: part.server.serverId > 0 ? part.server.serverId.toFixed(0) : ""; code: true }
    FactRow { width: parent.width; name: "UUID"; value: part.server.serverUuid; code: true }
}
