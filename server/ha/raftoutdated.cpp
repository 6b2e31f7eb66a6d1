// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftoutdated.h"

#include "server/ha/raftfolder.h"
#include "server/store/raft/replicatedstore.h"

#include <QDateTime>
#include <QDir>

namespace baton {

using namespace Qt::StringLiterals;

/// The backend does not tell on a follower, where a migration moves it away.
static QString newerLogOfOrchestrator(const QDir &dataDir)
{
    const QFileInfoList own = QDir(dataDir.filePath(u"baton-raft"_s)).entryInfoList(QDir::Files, QDir::Time);
    const QFileInfoList theirs =
        dataDir.entryInfoList({u"raft_store.db"_s, u"raft_store.db-wal"_s}, QDir::Files, QDir::Time);
    if (own.isEmpty() || theirs.isEmpty() || theirs.first().lastModified() <= own.first().lastModified())
        return {};
    return u"orchestrator's %1 is newer than that log (remove the file if it was only copied)"_s.arg(
        theirs.first().filePath());
}

Status checkLogIsCurrent(const QString &dataDir, Database &database)
{
    BATON_TRY(change, ReplicatedStore::outsideChange(database));
    const bool hasLog = RaftFolder::existsIn(dataDir);
    if (!hasLog && !change.isEmpty())
        BATON_CHECK(ReplicatedStore::leaveGroup(database));
    if (change.isEmpty())
        change = newerLogOfOrchestrator(QDir(dataDir));
    if (!hasLog || change.isEmpty())
        return ReplicatedStore::noteStart(database);
    return Error{
        ErrorCode::Conflict,
        u"the backend %1 was changed outside Baton's raft log: %2. To keep the changes, stop all nodes, remove %3 on each, "
        "empty all backends but the one to keep, and start all nodes. To take the state of a running group instead, remove "
        "that directory only here"_s.arg(database.name(), change, QDir(dataDir).filePath(u"baton-raft"_s))};
}

} // namespace baton
