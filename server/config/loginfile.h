// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHash>
#include <QStringList>

namespace baton {

/// The logins of HTTPAuthFile, which has the format of htpasswd.
struct LoginFile {
    QHash<QString, QByteArray> hashes; ///< by name; only of lines without a problem
    QStringList problems;              ///< sentences that name the file and the line, and show no hash

    /// `path` is only for the problems.
    static LoginFile parse(const QByteArray &bytes, const QString &path);
    /// Blocks. A file that cannot be read has no logins.
    static LoginFile read(const QString &path);
};

/// Takes as long as the hash demands, which can be seconds. Any thread.
bool matchesHash(const QByteArray &password, const QByteArray &hash);

} // namespace baton
