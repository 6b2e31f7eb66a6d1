// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/events.h"
#include "server/store/sql/database.h"

#include <QHash>
#include <QList>

namespace baton {

/// Keeps the active node's findings in the internal key-value store, for commands: a command sees only the backend's rows, not what
/// that node has observed itself, and would give other reasons. Blocking (SQL).
class NotedFindings
{
public:
    explicit NotedFindings(Database &database) : m_database(database) {}

    /// Replaces the record of a cluster; without findings it has none.
    Status note(const QString &cluster, const QList<FindingView> &views, Wall now);
    /// Takes out the records of all clusters.
    Status forget();

    /// Code, gate and what the evidence amounts to, by server. The rest is not kept.
    Result<QHash<InstanceKey, FindingView>> all();

private:
    Database &m_database;
};

/// The findings that a command sees in a cluster's rows, with the active node's words about the same servers, and the noted
/// findings that the rows do not show yet.
QList<FindingView> inNotedWords(QList<FindingView> stored, const Cluster &cluster,
                                const QHash<InstanceKey, FindingView> &noted, const Policy &policy);

/// Whether a recovery may begin, and if not, the reason: the log, the API and the commands say it in these words.
QString verdictText(const FindingView &view);

} // namespace baton
