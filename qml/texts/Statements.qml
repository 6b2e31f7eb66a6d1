// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
pragma Singleton
import QtQuick
import Baton

/// Translates the service's statement about a cluster. `cluster` is a row of ClustersModel.
QtObject {
    function severity(statement: var): int {
        return ({ critical: Severity.Critical, warning: Severity.Warning })[statement?.level] ?? Severity.Ok
    }
    function iconName(statement: var): string {
        return statement?.level === "ok" ? "shield" : Words.severityIcon(severity(statement)) || "note"
    }
    function ink(statement: var): color {
        return statement?.level === "ok" && Session.state === SessionState.Live ? Theme.color.good : Words.severityInk(severity(statement), Theme.color)
    }
    /// The state that a problem of an assessment gives its cluster.
    function stateName(problem: var): string {
        return problem?.severity === "failed" ? qsTr("Failed") : problem?.severity === "not-ready" ? qsTr("Not ready") : qsTr("Warning")
    }
    /// The Severity of a problem's severity, or of a figure's state.
    function severityOf(state: var): int {
        return ({ "failed": Severity.Critical, "not-ready": Severity.Critical, "warning": Severity.Warning })[state] ?? Severity.Ok
    }
    /// The message that follows a cluster's first problem in a headline: its cause, or else what to do, or else its first consequence.
    function sequel(cluster: var): var {
        const cause = cluster?.cause
        return cause?.text !== cluster?.problem?.text ? cause : cause?.action ?? cause?.consequences[0] ?? null
    }
    /// With an assessment, blockers and warnings are among the problems.
    function isShown(line: var): bool { return !Session.assessed || line.kind === "protection" || line.kind === "outcome" }
    function joined(sentences: var): string {
        return sentences.filter(sentence => sentence).join(Languages.current.startsWith("zh") ? "" : " ")
    }
    /// What would happen is known only while the service says so.
    function isCurrent(): bool { return Session.state === SessionState.Live }

    /// The short form, with servers named as in the tree.
    function summary(cluster: var): string {
        return isCurrent() ? Format.titled(joined(Array.from(cluster?.statement?.summary ?? [])
            .map((sentence, index) => Phrases.of(cluster.statement.summaryPhrase?.[index], sentence)))) : ""
    }
    function lineText(line: var): string {
        const text = Phrases.said(line)
        if (line.kind !== "blocker" && line.kind !== "warning")
            return text
        return (line.kind === "blocker" ? qsTr("Blocker: %1.") : qsTr("Warning: %1.")).arg(text.replace(/[.。]$/, ""))
    }
    /// Every blocker and warning.
    function reasons(statement: var): var {
        return (statement?.lines ?? []).filter(line => isCurrent() && isShown(line) && ["blocker", "warning"].includes(line.kind)).map(line => lineText(line))
    }
    /// The whole statement as `{kind, text, remedy}`. Of a service that makes none, its blockers, or else its readiness line.
    function lines(cluster: var): var {
        const blockers = Array.from(cluster?.readiness?.blockers ?? [])
        const older = blockers.length > 0 ? blockers.map(blocker => ({ kind: "blocker", text: blocker.why }))
                                          : [{ kind: "outcome", text: cluster?.readiness?.text }]
        return (cluster?.statement?.lines ?? older).filter(line => isCurrent() && line.text && isShown(line)).map(line => {
            const blocker = blockers.find(one => one.why === line.text)
            return { kind: line.kind, text: lineText(line), remedy: Phrases.sentence(blocker?.remedyPhrase, blocker?.remedy ?? "") }
        })
    }
}
