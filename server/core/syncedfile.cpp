// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/syncedfile.h"

#include <QDir>
#include <QSaveFile>
#include <fcntl.h>
#include <unistd.h>

namespace baton {

Status syncNameOf(const QString &path)
{
    // Those further up may be new as well. Some cannot be read, and some file systems sync no directories.
    for (QDir directory = QFileInfo(path).absoluteDir();;) {
        const int handle = ::open(QFile::encodeName(directory.path()).constData(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
        const int error = handle >= 0 && ::fsync(handle) != 0 ? errno : 0;
        if (handle >= 0)
            ::close(handle);
        if (error == EIO || error == ENOSPC || error == EDQUOT)
            return Error{ErrorCode::Storage, qt_error_string(error)};
        if (directory.isRoot() || !directory.cdUp())
            return Done{};
    }
}

Status commitSynced(QSaveFile &file)
{
    if (!file.flush())
        return Error{ErrorCode::Storage, file.errorString()};
    if (::fsync(file.handle()) != 0)
        return Error{ErrorCode::Storage, qt_error_string(errno)};
    if (!file.commit())
        return Error{ErrorCode::Storage, file.errorString()};
    return syncNameOf(file.fileName());
}

Status writeSynced(const QString &path, const QByteArray &content)
{
    QSaveFile file(path);
    if (!file.open(QIODevice::WriteOnly) || !file.setPermissions(QFile::ReadOwner | QFile::WriteOwner)
        || file.write(content) < 0)
        return Error{ErrorCode::Storage, file.errorString()};
    return commitSynced(file);
}

} // namespace baton
