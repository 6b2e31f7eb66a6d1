// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/accesstokentable.h"

#include <QCryptographicHash>

namespace baton {

/// Takes the same time wherever the first difference is.
static bool sameSecret(const QByteArray &one, const QByteArray &other)
{
    if (one.size() != other.size())
        return false;
    int different = 0;
    for (qsizetype i = 0; i < one.size(); ++i)
        different |= one[i] ^ other[i];
    return different == 0;
}

QString hashedSecret(const QString &secret)
{
    return kHashedSecret.toString()
        + QString::fromLatin1(QCryptographicHash::hash(secret.toUtf8(), QCryptographicHash::Sha256).toHex());
}

Result<std::optional<QString>> AccessTokenTable::sharedSecretOf(const QString &publicToken)
{
    std::optional<QString> secret;
    BATON_CHECK(m_database.read(
        QStringLiteral("select secret_token from access_token where public_token = ? and is_reentrant = 1"),
        {publicToken}, [&](const Row &row) { secret = row.text(0); }));
    return secret;
}

Result<bool> AccessTokenTable::isValid(const QString &publicToken, const QString &secretToken, Wall oldest)
{
    bool valid = false;
    BATON_CHECK(m_database.read(
        QStringLiteral("select secret_token from access_token where public_token = ? and is_acquired = 1 and "
                       "(generated_at >= ? or is_reentrant = 1)"),
        {publicToken, sqlTimeNotNull(oldest)}, [&](const Row &row) {
            const QString stored = row.text(0);
            const QString given = stored.startsWith(kHashedSecret) ? hashedSecret(secretToken) : secretToken;
            valid = valid || sameSecret(stored.toUtf8(), given.toUtf8());
        }));
    return valid;
}

Status AccessTokenTable::hashSecrets()
{
    QList<Binds> rows;
    BATON_CHECK(
        m_database.read(QStringLiteral("select access_token_id, secret_token from access_token where is_reentrant = 0"),
                        {}, [&](const Row &row) {
                            if (!row.text(1).startsWith(kHashedSecret))
                                rows.append({hashedSecret(row.text(1)), row.number(0), row.text(1)});
                        }));
    // Only where the secret is still the one that was read: another node may have handed out the token meanwhile, with a new one.
    return m_database.writeEach(
        QStringLiteral("update access_token set secret_token = ? where access_token_id = ? and secret_token = ?"),
        rows);
}

static const QString kPendingUnder = QStringLiteral("baton/pending-token/");

Status AccessTokenTable::addPending(const QString &publicToken, const Pending &pending, Wall oldest)
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from kv_store where store_key like ? and last_updated < ?"),
                                 {kPendingUnder + u'%', sqlTimeNotNull(oldest)}));
    BATON_CHECK(m_database.write(
        QStringLiteral("insert into kv_store (store_key, store_value, last_updated) values (?, ?, ?)"),
        {kPendingUnder + hashedSecret(publicToken), sqlText(pending.by), sqlTimeNotNull(pending.made)}));
    return Done{};
}

Result<std::optional<AccessTokenTable::Pending>> AccessTokenTable::takePending(const QString &publicToken)
{
    const QString key = kPendingUnder + hashedSecret(publicToken);
    std::optional<Pending> pending;
    BATON_CHECK(m_database.read(QStringLiteral("select store_value, last_updated from kv_store where store_key = ?"),
                                {key}, [&](const Row &row) {
                                    pending = {row.text(0), row.time(1)};
                                }));
    if (!pending)
        return pending;
    BATON_TRY(deleted, m_database.write(QStringLiteral("delete from kv_store where store_key = ?"), {key}));
    return deleted.rows > 0 ? pending : std::nullopt;
}

Status AccessTokenTable::purge(Wall before)
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from access_token where generated_at < ? and is_reentrant = 0"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

} // namespace baton
