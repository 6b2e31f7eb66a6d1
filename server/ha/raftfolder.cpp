// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/ha/raftfolder.h"

#include <QDir>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRandomGenerator>
#include <QSaveFile>
#include <sys/file.h>

namespace baton {
namespace {

using namespace Qt::StringLiterals;

constexpr int kFolderFormat = 1;
const QString kIdentityFile = u"/identity.json"_s;

Error unusable(const QString &path, const QString &why)
{
    return {ErrorCode::Storage, u"RaftDataDir: %1 %2"_s.arg(path, why)};
}

} // namespace

RaftFolder::RaftFolder(const QString &dataDir)
    : m_path(QDir(dataDir).absoluteFilePath(u"baton-raft"_s))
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
        return unusable(dataDir, u"is used by another Baton; each node needs its own"_s);
    BATON_CHECK(folder->readIdentity());
    if (folder->m_group == 0) {
        if (!QDir(path).removeRecursively() || !QDir().mkpath(path))
            return unusable(path, u"cannot be emptied; make it writable for the user that runs Baton"_s);
        folder->m_id = QRandomGenerator::system()->generate64() | 1;
    }
    // The log holds what the backend holds, access tokens among it.
    QFile::setPermissions(path, QFile::ReadOwner | QFile::WriteOwner | QFile::ExeOwner);
    return folder;
}

Status RaftFolder::readIdentity()
{
    QFile file(m_path + kIdentityFile);
    // The library keeps its term and vote in these two files.
    const bool hasLog = QFile::exists(m_path + u"/metadata1"_s) || QFile::exists(m_path + u"/metadata2"_s);
    if (!file.exists() || !hasLog)
        return Done{};
    if (!file.open(QIODevice::ReadOnly))
        return unusable(file.fileName(), u"cannot be read: "_s + file.errorString());
    const QJsonObject json = QJsonDocument::fromJson(file.readAll()).object();
    if (json[u"format"].toInt() > kFolderFormat)
        return unusable(m_path, u"was written by a newer Baton; start that one"_s);
    m_id = json[u"id"].toString().toULongLong();
    m_group = json[u"group"].toString().toULongLong();
    if (m_id == 0 || m_group == 0)
        return unusable(file.fileName(), u"is damaged; remove its folder, and the node joins its group anew"_s);
    return Done{};
}

Status RaftFolder::join(quint64 group)
{
    const QJsonObject json{
        {u"format"_s, kFolderFormat}, {u"id"_s, QString::number(m_id)}, {u"group"_s, QString::number(group)}};
    QSaveFile file(m_path + kIdentityFile);
    if (!file.open(QIODevice::WriteOnly) || file.write(QJsonDocument(json).toJson()) < 0 || !file.commit())
        return unusable(file.fileName(), u"cannot be written: "_s + file.errorString());
    m_group = group;
    return Done{};
}

} // namespace baton
