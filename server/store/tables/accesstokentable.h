// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/store/sql/database.h"

namespace baton {

/// The beginning of a hashed secret. A secret without it is stored in plain text.
inline constexpr QStringView kHashedSecret = u"sha256:";
/// A secret as the table keeps it, so that reading the backend does not give access. One round is enough: 256 random bits cannot be
/// guessed.
QString hashedSecret(const QString &secret);

/// `access_token`. Any thread. Making and acquiring go through DecisionLog.
class AccessTokenTable
{
public:
    explicit AccessTokenTable(Database &database) : m_database(database) {}
    /// The secret of a re-entrant token, which is the same each time that one is handed out; nothing for any other.
    Result<std::optional<QString>> sharedSecretOf(const QString &publicToken);
    /// Whether this pair was handed out and generated since `oldest` (AccessTokenExpiryMinutes), or is re-entrant. The secrets
    /// are compared in constant time.
    Result<bool> isValid(const QString &publicToken, const QString &secretToken, Wall oldest);
    /// Hashes secrets that are stored in plain text, except those of re-entrant tokens.
    Status hashSecrets();
    /// A token that a command has made beside a raft node. A command cannot write to the log, so the token waits in this backend's
    /// `kv_store` until its owner comes for it.
    struct Pending {
        QString by;
        Wall made;
    };
    Status addPending(const QString &publicToken, const Pending &pending);
    /// Removes it; nothing when there is none.
    Result<std::optional<Pending>> takePending(const QString &publicToken);
    /// Deletes tokens generated before, but re-entrant ones.
    Status purge(Wall before);

private:
    Database &m_database;
};

} // namespace baton
