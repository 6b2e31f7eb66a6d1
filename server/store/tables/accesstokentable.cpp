// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/accesstokentable.h"

#include "server/store/tables/keyvaluetable.h"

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

Status AccessTokenTable::addPending(const QString &publicToken, const Pending &pending)
{
    return KeyValueTable(m_database).put({{kPendingTokensUnder + hashedSecret(publicToken), pending.by}}, pending.made);
}

Result<std::optional<AccessTokenTable::Pending>> AccessTokenTable::takePending(const QString &publicToken)
{
    KeyValueTable table(m_database);
    BATON_TRY(records, table.recordsUnder(kPendingTokensUnder));
    const QString key = kPendingTokensUnder + hashedSecret(publicToken);
    const auto record = std::ranges::find(records, key, &KeyValueTable::Record::key);
    if (record == records.end())
        return std::optional<Pending>();
    BATON_TRY(removed, table.remove({{key, record->value}}));
    return removed > 0 ? std::optional(Pending{record->value, record->written}) : std::nullopt;
}

Status AccessTokenTable::purge(Wall before)
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from access_token where generated_at < ? and is_reentrant = 0"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

} // namespace baton
