// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/reasonkeeper.h"

#include "model/analysis/analyzer.h"
#include "server/core/log.h"

namespace baton {

QString verdictText(const FindingView &view)
{
    if (view.gate.open())
        return QStringLiteral("A recovery may begin.");
    return QStringLiteral("No recovery is made (%1): %2").arg(toString(view.gate.gate), view.gate.why);
}

QString blockerIdentity(const FindingView &view)
{
    QStringList parts{toString(view.finding.code), toString(view.gate.gate)};
    const Phrases clauses = view.gate.why.namedClauses();
    for (const Phrase &clause : clauses)
        parts << clause.code();
    return clauses.isEmpty() ? parts.join(u' ') + view.gate.why : parts.join(u' ');
}

/// Whether the log tells that nothing is done. A plan in shadow mode is logged when it is recorded,
/// and a recovery that runs here logs its own steps; one that waits for another process does not.
static bool isWorthTelling(const FindingView &view)
{
    const Gate gate = view.gate.gate;
    const bool runsHere = view.gate.why.code() == u"recovery-running";
    return isDetection(view.finding.code) && !view.gate.open() && !runsHere && gate != Gate::ShadowMode;
}

/// Logs the reasons that still hold at the next tick: while a master dies, several follow each other within a second.
void ReasonKeeper::tick(bool leads)
{
    QHash<InstanceKey, QString> seen, told;
    for (const FindingView &view : leads ? m_findings() : QList<FindingView>()) {
        if (view.finding.code == AnalysisCode::NoProblem)
            continue;
        const InstanceKey key = view.finding.key();
        const QString reason = blockerIdentity(view);
        const bool stands =
            m_seen.value(key) == reason && isWorthTelling(view) && !(m_isExpected && m_isExpected(view));
        if (stands && m_told.value(key) != reason)
            logWarning(
                QStringLiteral("%1 on %2: %3").arg(toString(view.finding.code), key.toString(), verdictText(view)));
        seen.insert(key, reason);
        told.insert(key, stands ? reason : m_told.value(key));
    }
    m_seen = seen;
    m_told = told;
}

} // namespace baton
