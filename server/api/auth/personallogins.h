// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/config/loginfile.h"
#include "server/usecases/storework.h"

#include <QCache>

namespace baton {

/// Checks passwords against HTTPAuthFile. The file is read for each check, so a change counts at once. A hash is computed once for each
/// password, and the result holds while the login's line stays the same. Lives in the main thread, and never blocks it.
class PersonalLogins
{
public:
    using Answer = std::function<void(Result<bool>)>;
    using Matcher = std::function<bool(const QByteArray &password, const QByteArray &hash)>;

    /// Logs the file's problems, now and whenever they change.
    explicit PersonalLogins(QString path, Matcher matches = matchesHash);

    /// Answers in this thread. An error means that too many checks are waiting.
    void check(const QString &user, const QByteArray &password, Answer answer);

private:
    void read(std::function<void(const Result<LoginFile> &)> then);
    void compare(const LoginFile &file, const QString &user, const QByteArray &password, const Answer &answer);

    static constexpr qsizetype kWrongRemembered = 1000;

    const QString m_path;
    const Matcher m_matches;
    const QByteArray m_key; ///< of the digests that stand for a name, a password and a hash
    QStringList m_problems;
    QHash<QString, QByteArray> m_right; ///< by name, so that wrong passwords cannot displace them
    QCache<QByteArray, bool> m_wrong{kWrongRemembered};
    QHash<QByteArray, QList<Answer>> m_waiting;
    StoreWork m_reading;
    StoreWork m_hashing; ///< a thread of its own, so that a known password never waits for a hash
};

} // namespace baton
