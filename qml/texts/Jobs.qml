// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQml
import Baton

/// Texts for rolling restarts and scheduled switchovers.
QtObject {
    function title(job: var): string {
        return job.kind === "switchover" ? qsTr("Switchover %1").arg(job.id) : qsTr("Rolling restart %1").arg(job.id)
    }
    function stateText(job: var): string {
        switch (job.state) {
        case "scheduled": return qsTr("scheduled")
        case "running": return qsTr("running")
        case "paused": return qsTr("paused")
        case "done": return job.leftUndone?.length > 0 ? qsTr("partly done") : qsTr("done")
        case "aborted": return qsTr("aborted")
        case "dropped": return qsTr("dropped")
        default: return job.state
        }
    }
    function statusText(job: var): string {
        return job.stop === "abort" ? qsTr("Aborts after this task.") : job.stop !== "" ? qsTr("Pauses after this task.") : job.status
    }
    function phaseText(job: var): string {
        switch (job.state === "paused" ? "paused" : job.phase) {
        case "paused": return qsTr("paused")
        case "draining":
        case "drained": return qsTr("draining")
        case "restarting": return qsTr("restarting")
        case "catching-up": return qsTr("catching up")
        case "switching": return qsTr("running")
        default: return qsTr("checking")
        }
    }
    function tasksText(job: var): string {
        const tasks = Array.from(job.tasks)
        const current = job.isOpen && job.state !== "scheduled" ? tasks.findIndex(task => task.ended === "") : -1
        return tasks.map((task, index) => {
            const what = task.newMaster === "" ? qsTr("Restart %1").arg(Session.titleOf(task.server))
                                               : qsTr("Switchover to %1").arg(Session.titleOf(task.newMaster))
            const how = task.ended !== "" ? qsTr("done") : index === current ? phaseText(job) : ""
            return (index + 1) + ". " + what + (how === "" ? "" : " · " + how)
        }).join("\n")
    }
}
