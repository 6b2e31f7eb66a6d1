// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/publishedmaster.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/sql/database.h"
#include "server/store/tables/recordkinds.h"

#include <QStringList>

namespace baton {

/// `kv_store`, the internal key-value store, and `hostname_ips`, which its values come from. Any thread, but see
/// masters(). Records of a replicated kind (recordkinds.h) are written only inside the transaction of a decision.
class KeyValueTable
{
public:
    explicit KeyValueTable(Database &database) : m_database(database) {}
    Result<std::optional<QString>> value(const QString &key);

    Status put(const QList<KeyValue> &pairs, Wall at);
    /// put() for one record; an empty value deletes it.
    Status set(const QString &key, const QString &value, Wall at);
    /// Deletes each record if it still has that value; returns how many were deleted.
    Result<int> remove(const QList<KeyValue> &pairs);

    struct Record {
        QString key;
        QString value;
        Wall written;
    };
    /// `prefix` is ASCII, not empty, and has neither `%` nor `_`.
    Result<QList<Record>> recordsUnder(const QString &prefix);
    /// The same by key.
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
