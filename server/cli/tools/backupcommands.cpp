// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/tools/backupcommands.h"

#include "server/cli/commands/storedfleet.h"
#include "server/config/settings.h"
#include "server/core/syncedfile.h"
#include "server/ha/raftfolder.h"
#include "server/store/backup.h"
#include "server/store/schema/schema.h"

#include <QFileInfo>
#include <QTemporaryFile>
#include <QTextStream>
#include <cerrno>
#include <unistd.h>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status backUpTo(const QString &path, const Settings &settings, Wall now, QTextStream &out)
{
    if (QFileInfo::exists(path))
        return Error{ErrorCode::Conflict, u"it exists; remove it, or name another file"_s};
    BATON_TRY(database, openBackendToRead(settings));
    // Only its owner can read it, and it gets its name when it is complete.
    QTemporaryFile file(QFileInfo(path).absoluteFilePath() + u".XXXXXX"_s);
    if (!file.open())
        return Error{ErrorCode::Storage, u"it cannot be written: "_s + file.errorString()};
    BATON_TRY(summary, writeBackup(*database, file, now));
    if (!file.flush() || ::fsync(file.handle()) != 0)
        return writeError(errno);
    if (!file.rename(path))
        return Error{ErrorCode::Storage, u"it cannot be written: "_s + file.errorString()};
    file.setAutoRemove(false);
    BATON_CHECK(syncNameOf(path));
    out << u"Wrote %1 servers and %2 records from %3 to %4.\n"_s.arg(
        QString::number(summary.servers), QString::number(summary.records), database->name(), path);
    return Done{};
}

Status restoreFrom(const QString &path, const Settings &settings, Wall now, QTextStream &out)
{
    QFile file(path);
    if (QFileInfo::exists(path) && !QFileInfo(path).isFile())
        return Error{ErrorCode::InvalidArgument, u"it is not a regular file"_s};
    if (!file.open(QIODevice::ReadOnly))
        return Error{ErrorCode::NotFound, u"it cannot be read: "_s + file.errorString()};
    BATON_CHECK(checkBackup(file));
    if (RaftFolder::existsIn(settings.raftDataDir))
        return Error{ErrorCode::Conflict,
                     u"this node is a member of a raft group. To restore a group, stop all nodes, remove baton-raft "
                     "in each RaftDataDir, and empty each backend"_s};
    BATON_TRY(database, openBackend(settings));
    BATON_TRY(summary, restoreBackup(*database, file, now));
    out << u"Restored %1 servers and %2 records of %3 into %4. Start Baton now.\n"_s.arg(
        QString::number(summary.servers), QString::number(summary.records), summary.created, database->name());
    for (const InstanceKey &key : std::as_const(summary.unverified))
        out << u"%1 was replaced, lost or fenced at that time. Baton no longer keeps it read-only, and does not make it writable: check it. If it is the master, run: `baton set-writeable %1`\n"_s
                   .arg(key.toString());
    return Done{};
}

} // namespace

int runBackupCommand(const Arguments &arguments, const Settings &settings, const Streams &streams, const Clock &clock)
{
    const QString word = arguments.positional.value(0), path = arguments.positional.value(1);
    if (arguments.positional.size() != 2 || path.isEmpty() || path == u"-" || arguments.noop || arguments.dryRun) {
        streams.err << u"Usage: baton %1 FILE [-config FILE]\n"_s.arg(word);
        return kExitUsage;
    }
    const Status done = (word == u"backup" ? backUpTo : restoreFrom)(path, settings, clock.wall(), streams.out);
    if (!done)
        streams.err << u"%1 %2 failed: %3\n"_s.arg(word, path, done.error().message);
    return done ? kExitDone : kExitFatal;
}

} // namespace baton
