// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftforcing.h"

#include "server/ha/raftengine.h"
#include "server/ha/raftnetwork.h"

#include <QEventLoop>
#include <QFileInfo>
#include <unistd.h>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

struct LoadedLog {
    QList<IndexedEntry> entries;
    bool isReadable = true;
};

/// The greetings of the named nodes that respond, by name.
QMap<QString, Greeting> greetNodes(const RaftOptions &options, quint64 id)
{
    QMap<QString, Greeting> greetings;
    QEventLoop events;
    RaftNetwork network(options.tls, {}, {});
    Greeting own;
    own.id = id;
    qsizetype pending = options.nodes.size();
    for (const QString &name : options.nodes) {
        network.call(name, own, [&, name](const Result<Greeting> &answer, int) {
            if (answer.ok())
                greetings.insert(name, *answer);
            if (--pending == 0)
                events.quit();
        });
    }
    if (pending > 0)
        events.exec();
    return greetings;
}

Status checkIsBestSurvivor(const QMap<QString, Greeting> &others, quint64 group, quint64 lastIndex)
{
    for (const auto &[name, other] : others.asKeyValueRange()) {
        if (other.hasLeader)
            return Error{
                ErrorCode::Conflict,
                u"the raft group of %1 has a leader, so nothing needs to be forced; start this node"_s.arg(name)};
        if (other.group == group && other.logIndex > lastIndex)
            return Error{ErrorCode::Conflict,
                         u"%1 has a longer raft log; stop it and run this command there"_s.arg(name)};
    }
    return Done{};
}

} // namespace

Result<QList<IndexedEntry>> loadLog(const RaftFolder &folder)
{
    LoadedLog loaded;
    if (folder.group() == 0)
        return loaded.entries;
    RaftEngineHost host{};
    host.self = &loaded;
    host.committed = [](void *self, uint64_t index, const char *bytes, size_t size) {
        auto &log = *static_cast<LoadedLog *>(self);
        const auto entry = unpackEntry({bytes, qsizetype(size)});
        log.isReadable = log.isReadable && entry;
        log.entries.append({index, entry.value_or(RaftEntry()).bytes});
    };
    host.restored = [](void *self, const char *bytes, size_t size) {
        const auto entries = unpackSnapshot({bytes, qsizetype(size)});
        *static_cast<LoadedLog *>(self) = {entries.value_or(QList<IndexedEntry>()), entries.has_value()};
    };
    RaftEngine *engine = raftEngineNew(host);
    const QString error =
        QString::fromUtf8(raftEngineReplay(engine, QFile::encodeName(folder.path()).constData(), folder.id()));
    raftEngineClose(engine);
    if (!error.isEmpty() || !loaded.isReadable)
        return folder.unreadable(error.isEmpty() ? u"an entry has an unknown format"_s : error);
    return loaded.entries;
}

Status forceNewGroup(const RaftOptions &options, Database &database)
{
    if (const QFileInfo lock(options.dataDir + u"/baton-raft.lock"_s); lock.exists() && lock.ownerId() != ::geteuid())
        return Error{ErrorCode::Forbidden, u"run this command as user %1, who owns the raft log"_s.arg(lock.owner())};
    BATON_TRY(folder, RaftFolder::open(options.dataDir));
    ReplicatedStore store(database, options.dataDir);
    BATON_TRY(storedGroup, store.group());
    const quint64 group = folder->group() != 0 ? folder->group() : storedGroup;
    if (group == 0)
        return Error{ErrorCode::NotFound,
                     u"this node has never been in a raft group; run this command on one that has"_s};
    BATON_TRY(entries, loadLog(*folder));
    BATON_CHECK(
        checkIsBestSurvivor(greetNodes(options, folder->id()), group, entries.isEmpty() ? 0 : entries.last().index));
    // First, so that an interruption does not leave a healthy member whose backend has uncommitted entries.
    if (folder->group() != 0)
        BATON_CHECK(folder->markReplacedBy(options.advertise));
    for (const IndexedEntry &entry : std::as_const(entries)) {
        if (!entry.bytes.isEmpty())
            BATON_CHECK(store.apply({group, folder->id(), entry.index}, entry.bytes));
    }
    return folder->prepareToReplace(group);
}

Status checkHasLeftGroup(const QString &dataDir, Database &database)
{
    const bool hasFolder = RaftFolder::existsIn(dataDir);
    // Removing the directory is how a node leaves. Without RaftDataDir it is not known whether that was done.
    if (!hasFolder && (!dataDir.isEmpty() || ReplicatedStore(database, dataDir).group().valueOr(0) == 0))
        return Done{};
    return Error{
        ErrorCode::Conflict,
        u"%1 belongs to a raft group, but RaftEnabled is false: this node would fail over beside the group's "
        "leader. Set RaftEnabled. To leave raft, stop all nodes, remove baton-raft in RaftDataDir on each, and "
        "keep RaftDataDir set for the next start"_s.arg(hasFolder ? dataDir : database.name())};
}

} // namespace baton
