// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton
import Baton.Ui

/// What the feed does not report: jobs, drains, pauses, the failover brake and the published readers.
QtObject {
    id: service

    readonly property bool isLive: Session.state === SessionState.Live
    readonly property var jobs: JobsModel {
        subject: service.isLive ? "*" : ""
        active: service.isLive
        onAnswerChanged: service.pausedJobs = Array.from(rows()).filter(job => job.state === "paused")
    }
    property var pausedJobs: []
    /// Without keepsValue: "safe" must not outlast the service that has said it.
    readonly property var drains: ServiceValue { path: service.isLive ? ["v2", "drains"] : []; active: service.isLive && Navigation.page === "topology" }
    readonly property var openDrains: Array.from(drains.value ?? []).filter(drain => drain.state !== "ended")
    readonly property var pauses: ServiceValue { path: service.isLive ? ["v2", "failover-pauses"] : []; active: service.isLive; keepsValue: true }
    readonly property var brake: ServiceValue { path: service.isLive ? ["v2", "failover-brake"] : []; active: service.isLive; keepsValue: true }
    readonly property var published: ServiceValue {
        path: service.isLive ? ["v2", "masters"] : []
        active: service.isLive && (Navigation.page === "topology" || Navigation.dialog === "downtime")
        keepsValue: true
    }
    readonly property bool isBraked: brake.value?.engaged ?? false
    readonly property var missingInDemo: ["tags", "forget", "pause", "recoverySwitch", "rolling-restart", "schedule-switchover", "control-job", "discover", "alias",
                                          "search-binlogs", "recover", "force-master-failover", "force-master-takeover", "rebuild", "fence", "unfence"]
    /// The keys of all published readers.
    readonly property var readers: {
        const keys = new Set()
        for (const entry of published.value?.masters ?? []) {
            for (const reader of entry.readers ?? [])
                keys.add(reader.host + ":" + reader.port)
        }
        return keys
    }

    /// The drain in force of exactly that server, host or data centre; null if there is none.
    function drainOf(kind: string, name: string): var {
        return openDrains.find(drain => drain.isInForce && drain.kind === kind && drain.name === name) ?? null
    }

    /// Whether an operation, or its dialog, can be used. The demo that a user opens lacks some.
    function offers(operation: string): bool {
        return !Session.teaches || !missingInDemo.includes(operation)
    }

    /// Null while the cluster's failover is not paused.
    function pauseOf(cluster: string): var {
        return Array.from(pauses.value ?? []).find(pause => pause.cluster === cluster) ?? null
    }
}
