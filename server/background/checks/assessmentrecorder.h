// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/usecases/explain/storedassessment.h"

namespace baton {

/// Keeps the StoredAssessment of each cluster up to date. Blocking (SQL).
class AssessmentRecorder
{
public:
    /// What this node knows now.
    struct Results {
        QList<FindingView> findings{};
        QList<Readiness> readiness{};
        QHash<QString, QList<Check>> checks{}; ///< by cluster name
        Rehearsal rehearsal{};
    };
    AssessmentRecorder(Database &database, const Clock &clock) : m_database(database), m_clock(clock) {}

    /// Every second on the leader. It writes only what has changed, and repeats a write that has failed.
    Status record(const Results &results);
    /// Every second on any other node, and in shadow mode, where the backend belongs to another leader.
    void pause() { m_written.reset(); }

private:
    struct Written {
        StoredAssessment assessment;
        Mono at = kNever;
    };
    Status takeOver();

    Database &m_database;
    const Clock &m_clock;
    std::optional<QHash<QString, Written>> m_written; ///< what the backend has; nothing while another node may write
};

} // namespace baton
