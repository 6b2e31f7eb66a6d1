// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/checks/assessmentrecorder.h"

#include "server/background/checks/reasonkeeper.h"

#include <algorithm>

namespace baton {

static StoredAssessments assessmentsToStore(const AssessmentRecorder::Results &results)
{
    StoredAssessments all;
    for (const FindingView &view : results.findings) {
        if (view.finding.code != AnalysisCode::NoProblem)
            all[view.finding.facts.clusterName].findings << view;
    }
    for (const Readiness &one : results.readiness) {
        if (one.protection.isWanted() || one.protection.commitsWait)
            all[one.clusterName].protection = one.protection;
    }
    for (const auto &[cluster, checks] : results.checks.asKeyValueRange()) {
        if (!checks.isEmpty())
            all[cluster].checks = checks;
    }
    if (results.rehearsal != Rehearsal())
        all[QString()].rehearsal = results.rehearsal;
    return all;
}

/// The texts of findings have times and counts in them, so they are written again after a while.
static bool isStillTrue(const StoredAssessment &stored, Duration age, const StoredAssessment &now)
{
    constexpr Duration kRenewal = 10s;
    const auto isSame = [](const FindingView &one, const FindingView &other) {
        return one.finding.key() == other.finding.key() && blockerIdentity(one) == blockerIdentity(other);
    };
    return stored.checks == now.checks && stored.protection == now.protection && stored.rehearsal == now.rehearsal
        && std::ranges::equal(stored.findings, now.findings, isSame) && (now.findings.isEmpty() || age < kRenewal);
}

Status AssessmentRecorder::takeOver()
{
    BATON_CHECK(deleteOlderAssessments(m_database));
    BATON_TRY(left, loadAssessments(m_database));
    m_written.emplace();
    for (const auto &[cluster, assessment] : left.asKeyValueRange())
        m_written->insert(cluster, {assessment});
    return Done{};
}

Status AssessmentRecorder::record(const Results &results)
{
    if (!m_written)
        BATON_CHECK(takeOver());
    const StoredAssessments wanted = assessmentsToStore(results);
    for (const QString &cluster : m_written->keys()) {
        if (wanted.contains(cluster))
            continue;
        BATON_CHECK(storeAssessment(m_database, cluster, {}, m_clock.wall()));
        m_written->remove(cluster);
    }
    for (const auto &[cluster, assessment] : wanted.asKeyValueRange()) {
        const Written before = m_written->value(cluster);
        if (isStillTrue(before.assessment, before.at == kNever ? Duration::max() : m_clock.now() - before.at,
                        assessment))
            continue;
        BATON_CHECK(storeAssessment(m_database, cluster, assessment, m_clock.wall()));
        m_written->insert(cluster, {assessment, m_clock.now()});
    }
    return Done{};
}

} // namespace baton
