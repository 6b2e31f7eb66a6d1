// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/binlog/coordinates.h"
#include "model/json/recoveryjson.h"
#include "server/store/recoveries/recoverytable.h"

namespace baton {

/// Which detections are listed. Empty fields do not restrict.
struct DetectionFilter {
    int page = 0; ///< 20 per page, newest first
    qint64 id = 0;
    QString clusterAlias;
};

/// A place in a binary log of one server.
struct BinlogPlace {
    InstanceKey key;
    Coordinates coordinates;
};

/// Questions about recoveries that only readers ask. Any thread.
class RecoveryQuestions
{
public:
    explicit RecoveryQuestions(Database &database) : m_database(database) {}

    /// Each with the newest recovery that it caused.
    Result<QList<DetectionRecord>> detections(const DetectionFilter &filter);
    /// Recoveries of a cluster, by its exact name, that have not ended.
    Result<QList<Recovery>> unfinished(const QString &clusterName);
    /// Recoveries of a cluster that ended at `since` or later.
    Result<QList<Recovery>> endedSince(const QString &clusterName, Wall since);
    /// Recoveries of masters that began at `since` or later.
    Result<QList<Recovery>> ofMastersSince(Wall since);
    /// The newest 10,000 that nobody has acknowledged, if they have succeeded or left hooks not undone. Without orchestrator's.
    Result<QList<Recovery>> unacknowledged();
    /// The UIDs of the recoveries that orchestrator has made, which have no plan.
    Result<QSet<QString>> uidsOfOrchestrator();
    /// Recoveries that ended at `since` or later and promoted `successor`.
    Result<QList<Recovery>> promotedSince(const InstanceKey &successor, Wall since);
    /// Recoveries of, or with, a server as failed one or as successor; newest first, at most 20.
    Result<QList<Recovery>> ofServer(const InstanceKey &key);
    /// The same, and those that lost it; at most `most`.
    Result<QList<Recovery>> concerning(const InstanceKey &key, int most);
    /// The same of a cluster: under its name, under its alias, or those that made it have this master (a cluster takes its
    /// master's name).
    Result<QList<Recovery>> ofCluster(const QString &name, const QString &alias, const InstanceKey &master,
                                      int most = RecoveryFilter::kPageSize);
    /// Places on other servers that were recorded as equal to this one (master_position_equivalence).
    Result<QList<BinlogPlace>> equivalents(const BinlogPlace &place);

private:
    Result<QList<Recovery>> recoveries(const QString &where, const Binds &binds, int most = RecoveryFilter::kPageSize);
    Database &m_database;
};

} // namespace baton
