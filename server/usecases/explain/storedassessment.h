// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/readiness/readiness.h"
#include "server/store/sql/database.h"

#include <QHash>

namespace baton {

/// What the leader has found out about a cluster, and the rows of the backend do not tell. Commands and nodes that do not probe would judge
/// differently without it.
struct StoredAssessment {
    QList<FindingView> findings{}; ///< of each only the server, the code, the blocker and the verdict of the evidence
    QList<Check> checks{};
    std::optional<Protection> protection{}; ///< without a policy, only while commits wait
    Rehearsal rehearsal{};                  ///< only in the record of all clusters, whose name is empty
};

/// By cluster name.
using StoredAssessments = QHash<QString, StoredAssessment>;

/// These block (SQL). An empty assessment deletes the record. Of one that is too long for a row, the gravest parts are stored.
Status storeAssessment(Database &database, const QString &cluster, const StoredAssessment &assessment, Wall now);
Result<StoredAssessments> loadAssessments(Database &database);
/// Deletes what versions before 0.12.0 have stored instead.
Status deleteOlderAssessments(Database &database);

/// The findings that a command sees in a cluster's rows, replaced by the leader's for the same servers, and the leader's other ones.
QList<FindingView> withStoredFindings(QList<FindingView> views, const Cluster &cluster, const StoredAssessments &stored,
                                      const Policy &policy);

} // namespace baton
