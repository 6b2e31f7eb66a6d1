// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/reasonkeeper.h"

#include "model/analysis/analyzer.h"
#include "server/core/log.h"

namespace baton {

namespace {

/// Stored reasons are renewed after this time, because their texts have times and counts in them.
constexpr Duration kRenew = 10s;

/// What identifies a reason: the times in its text do not make it a new one.
QString reasonOf(const FindingView &view)
{
    QStringList parts{toString(view.finding.code), toString(view.gate.gate)};
    for (const Phrase &phrase : view.gate.whySaid)
        parts << phrase.code;
    return view.gate.whySaid.isEmpty() ? parts.join(u' ') + view.gate.why : parts.join(u' ');
}

/// Whether the log tells that nothing is done. A plan in shadow mode is logged when it is recorded,
/// and a recovery that runs here logs its own steps; one that waits for another process does not.
bool isWorthTelling(const FindingView &view)
{
    const Gate gate = view.gate.gate;
    const bool runsHere = gate == Gate::RecoveryInProgress && !view.gate.whySaid.isEmpty();
    return isDetection(view.finding.code) && !view.gate.open() && !runsHere && gate != Gate::ShadowMode;
}

} // namespace

void ReasonKeeper::tick(bool leads)
{
    if (!leads) {
        m_seen.clear();
        m_told.clear();
        m_kept.clear();
        m_led = false;
        return;
    }
    QList<FindingView> views = m_findings();
    views.removeIf([](const FindingView &view) { return view.finding.code == AnalysisCode::NoProblem; });
    tell(views);
    if (!m_notes)
        return;
    if (const Status kept = keep(views); !kept.ok())
        logWarning(QStringLiteral("Commands cannot be told why recoveries are not made: %1").arg(kept.error().message));
}

/// Logs the reasons that still hold at the next tick: while a master dies, several follow each other within a second.
void ReasonKeeper::tell(const QList<FindingView> &views)
{
    QHash<InstanceKey, QString> seen, told;
    for (const FindingView &view : views) {
        const InstanceKey key = view.finding.key();
        const QString reason = reasonOf(view);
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

Status ReasonKeeper::keep(const QList<FindingView> &views)
{
    if (!m_led)
        BATON_CHECK(m_noted.forget()); // what a former leader said
    m_led = true;
    QHash<QString, QList<FindingView>> clusters;
    for (auto it = m_kept.cbegin(); it != m_kept.cend(); ++it)
        clusters.insert(it.key(), {}); // with nothing wrong, unless the next lines know better
    for (const FindingView &view : views)
        clusters[view.finding.facts.clusterName].append(view);
    for (auto it = clusters.cbegin(); it != clusters.cend(); ++it) {
        QStringList reasons;
        for (const FindingView &view : it.value())
            reasons << view.finding.key().toString() + u' ' + reasonOf(view);
        const Kept before = m_kept.value(it.key());
        if (reasons == before.reasons && m_clock.now() - before.at < kRenew)
            continue;
        BATON_CHECK(m_noted.note(it.key(), it.value(), m_clock.wall()));
        if (reasons.isEmpty())
            m_kept.remove(it.key());
        else
            m_kept.insert(it.key(), {reasons, m_clock.now()});
    }
    return Done{};
}

} // namespace baton
