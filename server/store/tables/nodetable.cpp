// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/nodetable.h"

namespace baton {
namespace {

const QString kTable = QStringLiteral("active_node");
const QString kReportsUnder = QStringLiteral("baton/node/");
const QStringList kColumns = {QStringLiteral("anchor"), QStringLiteral("hostname"), QStringLiteral("token"),
                              QStringLiteral("last_seen_active"), QStringLiteral("first_seen_active")};

/// What upstream writes: the file, or host and port without the database.
QVariant place(const Node &node, Engine engine)
{
    return sqlText(engine == Engine::Sqlite ? node.backend : node.backend.section(u'/', 0, 0));
}

} // namespace

Result<Wall> NodeTable::now(Wall ours)
{
    if (m_database.engine() == Engine::Sqlite)
        return ours;
    Wall theirs;
    BATON_CHECK(
        m_database.read(QStringLiteral("select utc_timestamp()"), {}, [&](const Row &row) { theirs = row.time(0); }));
    return theirs;
}

Status NodeTable::heartbeat(const Node &node, Wall now)
{
    return m_database.batch([&]() -> Status {
        const QVariant at = sqlTimeNotNull(now);
        const QVariant backend = place(node, m_database.engine());
        BATON_TRY(updated,
                  m_database.write(QStringLiteral("update node_health set last_seen_active = ?, extra_info = ?, "
                                                  "command = ?, app_version = ?, db_backend = ?, "
                                                  "incrementing_indicator = incrementing_indicator + 1 where hostname "
                                                  "= ? and token = ?"),
                                   {at, sqlText(node.mode), sqlText(node.command), sqlText(node.version), backend,
                                    node.host, node.token}));
        if (updated.rows > 0)
            return Done{};
        BATON_CHECK(
            m_database.write(QStringLiteral("insert into node_health (hostname, token, last_seen_active, extra_info, "
                                            "command, app_version, first_seen_active, db_backend, "
                                            "incrementing_indicator) values (?, ?, ?, ?, ?, ?, ?, ?, 1)"),
                             {node.host, node.token, at, sqlText(node.mode), sqlText(node.command),
                              sqlText(node.version), at, backend}));
        BATON_CHECK(m_database.write(
            m_database.insertIgnoreSql(QStringLiteral("node_health_history"),
                                       {QStringLiteral("hostname"), QStringLiteral("token"),
                                        QStringLiteral("first_seen_active"), QStringLiteral("extra_info"),
                                        QStringLiteral("command"), QStringLiteral("app_version")}),
            {node.host, node.token, at, sqlText(node.mode), sqlText(node.command), sqlText(node.version)}));
        return Done{};
    });
}

Result<QList<Node>> NodeTable::available(Wall now)
{
    QList<Node> nodes;
    BATON_CHECK(
        m_database.read(QStringLiteral("select hostname, token, extra_info, command, app_version, db_backend, "
                                       "first_seen_active, last_seen_active from node_health where last_seen_active >= "
                                       "? order by hostname, token"),
                        {sqlTimeNotNull(now - kAvailable)}, [&](const Row &row) {
                            nodes.append({row.text(0), row.text(1), row.text(2), row.text(3), row.text(4), row.text(5),
                                          row.time(6), row.time(7)});
                        }));
    return nodes;
}

/// In one writing transaction: when two of Galera's nodes take the lease, they find out at the commit.
Result<bool> NodeTable::attemptElection(const QString &host, const QString &token, Wall now)
{
    bool isElected = false;
    const auto store = [&]() -> Status {
        BATON_TRY(elected, elect(host, token, now));
        isElected = elected;
        return Done{};
    };
    const Status done = m_database.transaction(store, Sync::Later);
    return done.ok() ? Result<bool>(isElected) : done.error();
}

Result<bool> NodeTable::elect(const QString &host, const QString &token, Wall now)
{
    const QVariant at = sqlTimeNotNull(now);
    const QVariant overdue = sqlTimeNotNull(now - kLease);
    // The caller's own lease: renewed, and first_seen_active stays.
    BATON_TRY(
        renewed,
        m_database.write(QStringLiteral("update active_node set last_seen_active = ? where anchor = 1 and hostname "
                                        "= ? and token = ?"),
                         {at, host, token}));
    if (renewed.rows > 0)
        return true;
    BATON_TRY(taken,
              m_database.write(QStringLiteral("update active_node set hostname = ?, token = ?, last_seen_active = ?, "
                                              "first_seen_active = ? where anchor = 1 and last_seen_active < ?"),
                               {host, token, at, at, overdue}));
    if (taken.rows > 0)
        return true;
    // Without a row the lease is free: reelect() deletes the row.
    BATON_TRY(made, m_database.write(m_database.insertIgnoreSql(kTable, kColumns), {1, host, token, at, at}));
    return made.rows > 0;
}

/// An update, not a lock: Galera's other nodes would not see a lock.
Result<bool> NodeTable::renew(const LeaseHolder &holder)
{
    const QString now = m_database.engine() == Engine::Sqlite
        ? QStringLiteral("max(last_seen_active, strftime('%Y-%m-%d %H:%M:%S', 'now'))")
        : QStringLiteral("greatest(last_seen_active, utc_timestamp())");
    BATON_TRY(renewed,
              m_database.write(QStringLiteral("update active_node set last_seen_active = %1 where anchor = 1 and "
                                              "hostname = ? and token = ?")
                                   .arg(now),
                               {holder.host, holder.token}));
    return renewed.rows > 0;
}

Status NodeTable::grabElection(const QString &host, const QString &token, Wall now)
{
    const QVariant at = sqlTimeNotNull(now);
    BATON_CHECK(m_database.write(m_database.upsertSql(kTable, {kColumns.first()}, kColumns), {1, host, token, at, at}));
    return Done{};
}

Status NodeTable::passLease(const LeaseHolder &from, const LeaseHolder &to, Wall now)
{
    return m_database.transaction([&]() -> Status {
        BATON_TRY(isHeld, renew(from));
        return isHeld ? grabElection(to.host, to.token, now) : Done{};
    });
}

Status NodeTable::reelect()
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from active_node where anchor = 1")));
    return Done{};
}

Result<std::optional<Node>> NodeTable::active()
{
    std::optional<Node> node;
    BATON_CHECK(
        m_database.read(QStringLiteral("select hostname, token, first_seen_active, last_seen_active from active_node "
                                       "where anchor = 1 and hostname <> ''"),
                        {}, [&](const Row &row) {
                            node = Node{};
                            node->host = row.text(0);
                            node->token = row.text(1);
                            node->firstSeen = row.time(2);
                            node->lastSeen = row.time(3);
                        }));
    return node;
}

Result<QHash<QString, QString>> NodeTable::reports()
{
    QHash<QString, QString> byToken;
    BATON_CHECK(m_database.read(
        QStringLiteral("select store_key, store_value from raft_store where store_key like ?"), {kReportsUnder + u'%'},
        [&](const Row &row) { byToken.insert(row.text(0).mid(kReportsUnder.size()), row.text(1)); }));
    return byToken;
}

Status NodeTable::storeReport(const QString &token, const QString &report)
{
    return m_database.batch([&]() -> Status {
        BATON_TRY(outdated, reports());
        BATON_CHECK(m_database.read(QStringLiteral("select token from node_health where token <> ?"), {token},
                                    [&](const Row &row) { outdated.remove(row.text(0)); }));
        for (const QString &one : outdated.keys())
            BATON_CHECK(
                m_database.write(QStringLiteral("delete from raft_store where store_key = ?"), {kReportsUnder + one}));
        BATON_CHECK(m_database.write(QStringLiteral("insert into raft_store (store_key, store_value) values (?, ?)"),
                                     {kReportsUnder + token, report}));
        return Done{};
    });
}

Status NodeTable::purge(Wall before)
{
    BATON_CHECK(m_database.write(QStringLiteral("delete from node_health where last_seen_active < ?"),
                                 {sqlTimeNotNull(before)}));
    return Done{};
}

} // namespace baton
