// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishedmaster.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"

#include <QStringList>

namespace baton {

/// Before a cluster's name: the key of the names that the cluster had before its master was replaced.
constexpr QStringView kFormerNamesUnder = u"baton/former-names/";

/// Before a server's name: the key of the scheduled events that were on there while it was a master.
constexpr QStringView kEventsUnder = u"baton/events/";

/// Before a server's name: the key that tells whether commits there wait for acknowledgements, or ought to.
constexpr QStringView kSemiSyncUnder = u"baton/semi-sync/";

/// `kv_store`, the internal key-value store, and `hostname_ips`, which its values come from. Any thread, but see
/// masters(). Writing goes through DecisionLog.
class KeyValueTable
{
public:
    explicit KeyValueTable(Database &database) : m_database(database) {}
    Result<std::optional<QString>> value(const QString &key);

    /// Only inside the transaction of a decision.
    Status put(const QList<KeyValue> &pairs, Wall at);

    /// By key. `prefix` is ASCII, not empty, and has neither `%` nor `_`.
    Result<QHash<QString, QString>> valuesUnder(const QString &prefix);

    /// What applications are told. It keeps the parsed rows until they change, so only one thread at a time may call it.
    Result<PublishedMasters> masters();
    /// The rows that record one of them: orchestrator's keys below `prefix`, and last the one that masters() reads.
    static QList<KeyValue> rowsOf(const QString &prefix, const PublishedMaster &entry);

    struct Addresses {
        QString ipv4, ipv6; ///< empty when not recorded
    };
    Result<Addresses> addressesOf(const QString &host);

private:
    Database &m_database;
    QHash<QString, QString> m_masterRows; ///< as masters() read them last
    PublishedMasters m_masters;
};

} // namespace baton
