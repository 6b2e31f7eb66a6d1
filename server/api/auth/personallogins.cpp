// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/api/auth/personallogins.h"

#include "server/core/log.h"
#include "server/core/randomtoken.h"

#include <QMessageAuthenticationCode>
#include <algorithm>

namespace baton {

using namespace Qt::StringLiterals;

PersonalLogins::PersonalLogins(QString path, Matcher matches)
    : m_path(std::move(path))
    , m_matches(std::move(matches))
    , m_key(randomToken().toLatin1())
{
    read([](const Result<LoginFile> &) {});
}

void PersonalLogins::read(std::function<void(const Result<LoginFile> &)> then)
{
    m_reading.ask<LoginFile>([path = m_path] { return Result<LoginFile>(LoginFile::read(path)); },
                             [this, then = std::move(then)](const Result<LoginFile> &file) {
                                 if (file.ok() && std::exchange(m_problems, file->problems) != file->problems) {
                                     for (const QString &problem : file->problems)
                                         logError(u"HTTPAuthFile: "_s + problem);
                                 }
                                 then(file);
                             });
}

void PersonalLogins::check(const QString &user, const QByteArray &password, Answer answer)
{
    read([this, user, password, answer = std::move(answer)](const Result<LoginFile> &file) {
        if (file.ok())
            compare(*file, user, password, answer);
        else
            answer(file.error());
    });
}

void PersonalLogins::compare(const LoginFile &file, const QString &user, const QByteArray &password,
                             const Answer &answer)
{
    if (file.hashes.isEmpty())
        return answer(false);
    // An unknown name costs a hash too, so that the time does not tell which names exist.
    const bool exists = file.hashes.contains(user);
    const QByteArray hash = exists ? file.hashes.value(user) : std::ranges::min(file.hashes);
    const QByteArray digest = QMessageAuthenticationCode::hash(
        (exists ? '+' : '-') + hash + ':' + user.toUtf8() + ':' + password, m_key, QCryptographicHash::Sha256);
    if (const bool isRight = m_right.value(user) == digest; isRight || m_wrong.contains(digest))
        return answer(isRight);
    QList<Answer> &waiting = m_waiting[digest];
    waiting << answer;
    if (waiting.size() > 1)
        return;
    m_hashing.ask<bool>(
        [matches = m_matches, password, hash, exists] { return Result<bool>(matches(password, hash) && exists); },
        [this, user, digest](const Result<bool> &isRight) {
            if (isRight.valueOr(false))
                m_right.insert(user, digest);
            else if (isRight.ok())
                m_wrong.insert(digest, std::make_unique<bool>().release()); // the cache owns it
            for (const Answer &each : m_waiting.take(digest))
                each(isRight);
        });
}

} // namespace baton
