// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftfolder.h"

#include "server/core/syncedfile.h"
#include "server/ha/raftgreeting.h"
#include "server/ha/raftsegments.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <sys/file.h>
#include <sys/statvfs.h>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

constexpr int kFolderFormat = 1;
/// The log grows by segments of 8 MiB.
constexpr quint64 kLeastFreeMiB = 16;
const QString kFolderName = u"baton-raft"_s;
const QString kIdentityFile = u"/identity.json"_s;

quint64 newNodeId()
{
    return QRandomGenerator::system()->generate64() | 1;
}

Error unusable(const QString &path, const QString &why)
{
    return {ErrorCode::Storage, u"RaftDataDir: %1 %2"_s.arg(path, why)};
}

} // namespace

RaftFolder::RaftFolder(const QString &dataDir)
    : m_path(QDir(dataDir).absoluteFilePath(kFolderName))
    , m_lock(m_path + u".lock"_s)
{
}

Result<std::unique_ptr<RaftFolder>> RaftFolder::open(const QString &dataDir)
{
    std::unique_ptr<RaftFolder> folder(new RaftFolder(dataDir));
    const QString &path = folder->m_path;
    if (!QDir().mkpath(path) || !folder->m_lock.open(QIODevice::WriteOnly))
        return unusable(dataDir, u"cannot be written; make it writable for the user that runs Baton"_s);
    if (::flock(folder->m_lock.handle(), LOCK_EX | LOCK_NB) != 0)
        return unusable(dataDir, u"is used by another Baton; stop that one, or give each node its own"_s);
    BATON_CHECK(folder->readIdentity());
    if (folder->m_group == 0) {
        BATON_CHECK(folder->discardLog());
        folder->m_id = newNodeId();
    }
    if (const QString segment = truncatedSegmentIn(path); !segment.isEmpty())
        return folder->unreadable(u"segment %1 is truncated"_s.arg(segment));
    // The log holds what the backend holds, access tokens among it.
    QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return folder;
}

bool RaftFolder::existsIn(const QString &dataDir)
{
    return !dataDir.isEmpty() && QFile::exists(QDir(dataDir).filePath(kFolderName) + kIdentityFile);
}

Status RaftFolder::discardLog()
{
    for (const QFileInfo &file : QDir(m_path).entryInfoList(QDir::Files | QDir::Hidden)) {
        const bool isKept = !m_replaces.isEmpty() && file.filePath().endsWith(kIdentityFile);
        if (!isKept && !QFile::remove(file.filePath()))
            return unusable(m_path, u"cannot be emptied; make it writable for the user that runs Baton"_s);
    }
    return Done{};
}

QString RaftFolder::trouble() const
{
    struct statvfs disk {
    };
    if (::statvfs(QFile::encodeName(m_group == 0 ? m_path : m_path + kIdentityFile).constData(), &disk) != 0)
        return u"RaftDataDir: %1 was deleted or cannot be read; check its disk, and restart Baton"_s.arg(m_path);
    if (disk.f_blocks > 0 && quint64(disk.f_bavail) * disk.f_frsize < kLeastFreeMiB << 20)
        return u"RaftDataDir: the disk of %1 has less than %2 MiB free; free some space"_s.arg(m_path).arg(
            kLeastFreeMiB);
    return {};
}

Error RaftFolder::unreadable(const QString &why) const
{
    return {
        ErrorCode::Storage,
        u"RaftDataDir: the log in %1 cannot be opened: %2. If the disk has free space, remove that directory and start "
        "Baton: the node rejoins as soon as the other nodes have a leader"_s.arg(m_path, why)};
}

Status RaftFolder::readIdentity()
{
    QFile file(m_path + kIdentityFile);
    // The library keeps its term and vote in these two files.
    const bool hasLog = QFile::exists(m_path + u"/metadata1"_s) || QFile::exists(m_path + u"/metadata2"_s);
    if (!file.exists())
        return Done{};
    if (!file.open(QIODevice::ReadOnly))
        return unusable(file.fileName(), u"cannot be read: "_s + file.errorString());
    const QJsonObject json = QJsonDocument::fromJson(file.readAll()).object();
    if (json[u"format"].toInt() > kFolderFormat)
        return unusable(m_path, u"was written by a newer Baton; start that one"_s);
    const bool founds = json[u"founds"].toBool();
    if (founds || hasLog)
        m_replaces = idsFrom(json[u"replaces"].toArray());
    if (founds || !hasLog)
        return Done{};
    m_replacedBy = json[u"replacedBy"].toString();
    m_id = json[u"id"].toString().toULongLong();
    m_group = json[u"group"].toString().toULongLong();
    if (m_id == 0 || m_group == 0)
        return unusable(file.fileName(), u"is damaged; remove its directory, and the node joins its group again"_s);
    return Done{};
}

Status RaftFolder::join(quint64 group, const QList<quint64> &replaces)
{
    m_group = group;
    m_replaces = replaces;
    return writeIdentity();
}

Status RaftFolder::markReplacedBy(const QString &node)
{
    m_replacedBy = node;
    return writeIdentity();
}

Status RaftFolder::prepareToReplace(quint64 group)
{
    m_group = 0;
    m_replacedBy.clear();
    m_replaces << group;
    return writeIdentity();
}

Status RaftFolder::reset()
{
    // First, so that an interruption leaves no id with a part of its log.
    if (!QFile::remove(m_path + kIdentityFile) || !syncNameOf(m_path + kIdentityFile).ok())
        return unusable(m_path, u"cannot be emptied; make it writable for the user that runs Baton"_s);
    m_group = 0;
    m_replaces.clear();
    m_replacedBy.clear();
    m_id = newNodeId();
    return discardLog();
}

Status RaftFolder::writeIdentity()
{
    const QJsonObject json{{u"format"_s, kFolderFormat},           {u"id"_s, QString::number(m_id)},
                           {u"group"_s, QString::number(m_group)}, {u"founds"_s, m_group == 0},
                           {u"replaces"_s, idsToJson(m_replaces)}, {u"replacedBy"_s, m_replacedBy}};
    const QString file = m_path + kIdentityFile;
    if (const Status written = writeSynced(file, QJsonDocument(json).toJson()); !written.ok())
        return unusable(file, u"cannot be written: "_s + written.error().message);
    return Done{};
}

} // namespace baton
