// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/nametable.h"

#include "server/store/raft/storecommands.h"
#include "server/store/tables/instancecolumns.h"

#include <QHash>

namespace baton {

namespace {

const QString kResolve = QStringLiteral("hostname_resolve");
const QString kResolveHistory = QStringLiteral("hostname_resolve_history");
const QString kAddresses = QStringLiteral("hostname_ips");

} // namespace

ResolvedName ledName(const InstanceKey &address, const InstanceKey &key, Wall at)
{
    return {keyToText(address), keyToText(key), at};
}

std::optional<std::pair<InstanceKey, InstanceKey>> ledBy(const ResolvedName &name)
{
    // A host may be an IPv6 address: with a port it stands in brackets.
    const bool hasPort = name.host.startsWith(u'[') || name.host.count(u':') == 1;
    const std::pair led{keyFromText(name.host), keyFromText(name.resolved)};
    return hasPort && led.first.isValid() && led.second.isValid() ? std::optional(led) : std::nullopt;
}

Result<QList<ResolvedName>> NameTable::resolves()
{
    m_database.count(Counter::ReadResolvedAll);
    QList<ResolvedName> names;
    BATON_CHECK(m_database.read(
        QStringLiteral(
            "select hostname, resolved_hostname, resolved_timestamp from hostname_resolve order by hostname"),
        {}, [&](const Row &row) {
            names.append({row.text(0), row.text(1), row.time(2)});
        }));
    return names;
}

Status NameTable::saveResolves(const QList<ResolvedName> &names)
{
    if (names.isEmpty())
        return Done{};
    m_database.count(Counter::WriteResolved, names.size());
    QList<Binds> rows, changed;
    for (const ResolvedName &name : names) {
        rows.append({name.host, name.resolved, sqlTimeNotNull(name.at)});
        if (name.host != name.resolved)
            changed.append({name.resolved, name.host, sqlTimeNotNull(name.at)});
    }
    const QString resolve = m_database.upsertSql(
        kResolve, {QStringLiteral("hostname")},
        {QStringLiteral("hostname"), QStringLiteral("resolved_hostname"), QStringLiteral("resolved_timestamp")});
    const QString history = m_database.upsertSql(
        kResolveHistory, {QStringLiteral("resolved_hostname")},
        {QStringLiteral("resolved_hostname"), QStringLiteral("hostname"), QStringLiteral("resolved_timestamp")});
    const auto store = [&]() -> Status {
        BATON_CHECK(m_database.writeEach(resolve, rows));
        return m_database.writeEach(history, changed);
    };
    return m_database.transaction(store, Sync::Later);
}

Status NameTable::clearResolves()
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from hostname_resolve")));
    return Done{};
}

Status NameTable::expireResolves(Wall before)
{
    const auto store = [&]() -> Status {
        BATON_CHECK(m_database.write(QStringLiteral("delete from hostname_resolve where resolved_timestamp < ?"),
                                     {sqlTimeNotNull(before)}));
        BATON_TRY(names, resolves());
        QHash<QString, ResolvedName> byHost;
        for (const ResolvedName &name : names)
            byHost.insert(name.host, name);
        QList<Binds> recursive;
        for (const ResolvedName &name : names) {
            const ResolvedName back = byHost.value(name.resolved);
            const bool mutual = name.host != name.resolved && back.resolved == name.host;
            if (mutual && (name.at < back.at || (name.at == back.at && name.host < back.host)))
                recursive.append({name.host});
        }
        return m_database.writeEach(QStringLiteral("delete from hostname_resolve where hostname = ?"), recursive);
    };
    return m_database.transaction(store, Sync::Later);
}

Result<QList<VirtualName>> NameTable::virtualNames()
{
    m_database.count(Counter::ReadUnresolved);
    QList<VirtualName> names;
    BATON_CHECK(m_database.read(QStringLiteral("select hostname, unresolved_hostname, last_registered from "
                                               "hostname_unresolve order by hostname"),
                                {}, [&](const Row &row) {
                                    names.append({row.text(0), row.text(1), row.time(2)});
                                }));
    return names;
}

Result<std::optional<QString>> NameTable::virtualName(const QString &host)
{
    m_database.count(Counter::ReadUnresolved);
    std::optional<QString> found;
    BATON_CHECK(m_database.read(QStringLiteral("select unresolved_hostname from hostname_unresolve where hostname = ?"),
                                {host}, [&](const Row &row) { found = row.text(0); }));
    return found;
}

Status NameTable::expireVirtualNames(Wall before)
{
    if (m_database.log())
        return commitChore(m_database, storeCommand(StoreOperation::ExpireVirtualNames, before));
    BATON_CHECK(m_database.write(QStringLiteral("delete from hostname_unresolve where last_registered < ?"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

Status NameTable::saveAddresses(const QList<HostAddresses> &hosts, Wall now)
{
    if (hosts.isEmpty())
        return Done{};
    QList<Binds> rows;
    for (const HostAddresses &one : hosts)
        rows.append({one.host, sqlText(one.ipv4), sqlText(one.ipv6), sqlTimeNotNull(now)});
    const QString save = m_database.upsertSql(
        kAddresses, {QStringLiteral("hostname")},
        {QStringLiteral("hostname"), QStringLiteral("ipv4"), QStringLiteral("ipv6"), QStringLiteral("last_updated")});
    return m_database.transaction([&] { return m_database.writeEach(save, rows); });
}

Result<QList<HostAddresses>> NameTable::addresses()
{
    QList<HostAddresses> hosts;
    BATON_CHECK(m_database.read(QStringLiteral("select hostname, ipv4, ipv6 from hostname_ips order by hostname"), {},
                                [&](const Row &row) {
                                    hosts.append({row.text(0), row.text(1), row.text(2)});
                                }));
    return hosts;
}

} // namespace baton
