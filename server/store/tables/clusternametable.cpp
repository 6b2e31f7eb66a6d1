// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/clusternametable.h"

#include "server/store/raft/storecommands.h"

namespace baton {

Result<QHash<QString, ClusterNameTable::Name>> ClusterNameTable::read(const QString &sql)
{
    QHash<QString, Name> names;
    BATON_CHECK(m_database.read(sql, {}, [&](const Row &row) {
        names.insert(row.text(0), {row.text(1), row.time(2)});
    }));
    return names;
}

Result<QHash<QString, ClusterNameTable::Name>> ClusterNameTable::aliases()
{
    return read(QStringLiteral("select cluster_name, alias, last_registered from cluster_alias"));
}

Result<QHash<QString, ClusterNameTable::Name>> ClusterNameTable::domains()
{
    return read(QStringLiteral("select cluster_name, domain_name, last_registered from cluster_domain_name"));
}

Result<QHash<QString, QString>> ClusterNameTable::overrides()
{
    QHash<QString, QString> aliases;
    BATON_CHECK(m_database.read(QStringLiteral("select cluster_name, alias from cluster_alias_override"), {},
                                [&](const Row &row) { aliases.insert(row.text(0), row.text(1)); }));
    return aliases;
}

Status ClusterNameTable::expireAliases(Wall before)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::ExpireAliases, before));
    BATON_CHECK(m_database.write(QStringLiteral("delete from cluster_alias where last_registered < ?"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

Status ClusterNameTable::expireDomains(Wall before)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::ExpireDomains, before));
    BATON_CHECK(m_database.write(QStringLiteral("delete from cluster_domain_name where last_registered < ?"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

} // namespace baton
