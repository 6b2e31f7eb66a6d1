// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQuick
import Baton

/// What the service foresees for a change, worst first, as rows of `{severity, text, note}`; and the texts of drains.
QtObject {
    /// The problems that say what a danger says, and more.
    readonly property var restated: ({ "loses": "transactions-lost", "may-lose": "transactions-at-risk", "adds-writer": "two-writers", "blocks-commits": "commits-wait" })
    /// These speak of the change itself. The other problems describe the cluster after it, in the present tense.
    readonly property var losses: ["transactions-lost", "transactions-at-risk"]

    function rowOf(severity: string, text: string, note: var): var { return { severity: severity, text: Format.titled(text), note: Format.titled(note ?? "") } }
    function foresees(afterwards: var, code: var): bool { return Array.from(afterwards?.problems ?? []).some(problem => problem.code === code) }

    function ofPlan(plan: var): var {
        const afterwards = plan.afterwards
        const all = Array.from(afterwards?.problems ?? [])
        const isLoss = problem => losses.includes(problem.code)
        const problems = all.filter(isLoss).concat(all.filter(problem => !isLoss(problem))).map(problem => rowOf(
            isLoss(problem) || problem.code === restated[plan.danger?.code] ? "critical" : Words.severityName(Statements.severityOf(problem.severity)),
            isLoss(problem) ? Phrases.said(problem) : qsTr("Afterwards: %1").arg(Phrases.said(problem)),
            Statements.joined(Array.from(problem.consequences).map(one => Phrases.said(one)))))
        const danger = foresees(afterwards, restated[plan.danger?.code]) ? "" : Phrases.said(plan.danger)
        return problems.filter(row => row.severity === "critical").concat(
            rowOf(afterwards?.allClear ? "" : "critical", danger),
            problems.filter(row => row.severity !== "critical"),
            Array.from(plan.warnings).map(warning => rowOf("warning", Phrases.said(warning))),
            rowOf("", Phrases.said(afterwards?.allClear), Phrases.said(afterwards?.protection))).filter(row => row.text !== "")
    }

    function ofDrain(preview: var): var {
        const parts = Array.from(preview?.clusters ?? [])
        const placeOf = part => parts.length > 1 ? part.cluster ?? "" : ""
        const all = preview ? Array.of(preview).concat(parts) : []
        const danger = Phrases.said(preview?.danger)
        const unprotected = Array.from(preview?.unprotected ?? []).join(", ")
        return all.filter(part => part.why).map(part => rowOf("critical", qsTr("Blocked: %1").arg(part.cluster ?? part.name), Phrases.said(part.why))).concat(
            preview?.danger ? rowOf("warning", unprotected === "" ? danger : qsTr("%1: %2").arg(unprotected).arg(danger)) : [],
            ...parts.map(part => Array.from(part.changes).filter(one => one.code === "drain-switchover").map(one => rowOf("warning", Phrases.said(one), placeOf(part)))),
            ...all.map(part => Array.from(part.notes ?? []).map(note => rowOf("warning", Phrases.said(note), placeOf(part)))))
    }

    function withdrawn(): string { return qsTr("The topology has changed, so this preview is withdrawn. Nothing was done.") }

    /// What a drain selects.
    function subject(kind: string, name: string): string {
        return kind === "host" ? qsTr("host %1").arg(name) : kind === "data-center" ? qsTr("data centre %1").arg(name) : Session.titleOf(name)
    }

    function drainState(drain: var): string {
        switch (drain?.state) {
        case "safe": return qsTr("Safe to switch off")
        case "draining": return qsTr("Draining: not safe to switch off yet")
        case "blocked": return drain.isInForce ? qsTr("Blocked: not safe to switch off") : qsTr("Blocked: not back in service")
        case "returning": return qsTr("Returning to service")
        case "ended": return drain.leftUndone ? qsTr("Undrained, but not back in service") : qsTr("Back in service")
        default: return ""
        }
    }
}
