// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/instancetable.h"

#include "server/store/tables/coordinatestable.h"
#include "server/store/tables/instancecolumns.h"
#include "server/store/tables/instanceextras.h"

namespace baton {
namespace {

/// Rows per statement on MySQL: one round trip for a small fleet, and far from max_allowed_packet.
constexpr int kRowsPerStatement = 100;

QStringList columnNames()
{
    QStringList names;
    for (const InstanceColumn &column : instanceColumns())
        names.append(QString::fromLatin1(column.name));
    return names;
}

/// The assignments for a row that exists. A server that never answered changes only its check times; last_seen changes only by an
/// answer.
QString updates(Engine engine, bool answered)
{
    const bool sqlite = engine == Engine::Sqlite;
    const QString fresh = sqlite ? QStringLiteral("excluded.%1") : QStringLiteral("values(%1)");
    const QString later = QStringLiteral("%1 = %2(%1, %3)");
    QStringList list;
    for (const QString &name : columnNames()) {
        const QString value = fresh.arg(name);
        if (name == u"hostname" || name == u"port")
            continue;
        if (answered)
            list.append(name == u"last_seen" ? QStringLiteral("last_seen = coalesce(%1, last_seen)").arg(value)
                                             : QStringLiteral("%1 = %2").arg(name, value));
        else if (name == u"last_checked" || name == u"last_attempted_check")
            list.append(later.arg(name, sqlite ? QStringLiteral("max") : QStringLiteral("greatest"), value));
    }
    return list.join(u',');
}

/// Upserts `rows` rows. MySQL's IGNORE does not ignore anything here: it makes a value that its column cannot hold the
/// nearest one that it can, so that one odd server does not keep the others' rows from being written.
QString saveSql(Engine engine, bool answered, int rows)
{
    const QString marks = u'(' + QStringList(columnNames().size(), QStringLiteral("?")).join(u',') + u')';
    const bool sqlite = engine == Engine::Sqlite;
    return QStringLiteral("insert %1into database_instance (%2) values %3 %4 %5")
        .arg(sqlite ? QString() : QStringLiteral("ignore "), columnNames().join(u','),
             QStringList(rows, marks).join(u','),
             sqlite ? QStringLiteral("on conflict (hostname, port) do update set")
                    : QStringLiteral("on duplicate key update"),
             updates(engine, answered));
}

void addBinds(Binds &binds, const Server &server)
{
    for (const InstanceColumn &column : instanceColumns())
        binds.append(column.get(server));
}

bool everAnswered(const Server &server)
{
    return server.everSeen || server.observation.lastSeenWall != Wall{};
}

Server serverFrom(const Row &row)
{
    Server server;
    const auto &columns = instanceColumns();
    for (int c = 0; c < columns.size(); ++c)
        columns.at(c).set(server, row, c);
    Observation &o = server.observation;
    server.everSeen = o.lastSeenWall != Wall{};
    // The column is 1 also after complete answers; here `partial` means that the newest answer broke off.
    o.partial = o.partial && o.lastCheckedWall > o.lastSeenWall;
    return server;
}

Status save(Database &database, const QList<ServerPtr> &servers, bool answered)
{
    const int most = database.engine() == Engine::Sqlite ? 1 : kRowsPerStatement;
    QString sql;
    qsizetype rows = 0; // of `sql`
    for (qsizetype from = 0; from < servers.size(); from += most) {
        const QList<ServerPtr> some = servers.mid(from, most);
        if (std::exchange(rows, some.size()) != some.size())
            sql = saveSql(database.engine(), answered, int(some.size()));
        Binds binds;
        for (const ServerPtr &server : some)
            addBinds(binds, *server);
        BATON_CHECK(database.write(sql, binds));
    }
    return Done{};
}

/// SQLite only: on a server each row would cost a round trip, where saveSql() takes a hundred.
Status saveMoved(Database &database, const QList<ServerPtr> &servers)
{
    static const QList<InstanceColumn> moving = [] {
        QList<InstanceColumn> list = instanceColumns();
        list.removeIf([](const InstanceColumn &column) { return !column.moves; });
        return list;
    }();
    static const QString sql = [] {
        QStringList list;
        for (const InstanceColumn &column : moving)
            list.append(QStringLiteral("%1 = ?").arg(QLatin1String(column.name)));
        return QStringLiteral("update database_instance set %1 where hostname = ? and port = ?").arg(list.join(u','));
    }();
    for (const ServerPtr &server : servers) {
        Binds binds;
        binds.reserve(moving.size() + 2);
        for (const InstanceColumn &column : moving)
            binds.append(column.get(*server));
        binds << server->key().host << server->key().port;
        BATON_CHECK(database.write(sql, binds)); // a server without a row was forgotten
    }
    return Done{};
}

/// The servers that have a row. It stays until the transaction ends, as no other one can delete it in between. Only these servers
/// are looked up, because a batch is a small part of a large fleet.
Result<QSet<InstanceKey>> lockedKeys(Database &database, const QList<ServerPtr> &servers)
{
    QSet<InstanceKey> keys;
    const QString lock = database.engine() == Engine::Sqlite ? QString() : QStringLiteral(" lock in share mode");
    const int most = database.engine() == Engine::Sqlite ? 1 : kRowsPerStatement;
    for (qsizetype from = 0; from < servers.size(); from += most) {
        const QList<ServerPtr> some = servers.mid(from, most);
        Binds binds;
        for (const ServerPtr &server : some)
            binds << server->key().host << server->key().port;
        const QStringList each(some.size(), QStringLiteral("(hostname = ? and port = ?)"));
        BATON_CHECK(database.read(
            QStringLiteral("select hostname, port from database_instance where %1 order by hostname, port%2")
                .arg(each.join(u" or "), lock),
            binds, [&](const Row &row) {
                keys.insert({row.text(0), int(row.number(1))});
            }));
    }
    return keys;
}

} // namespace

Status InstanceTable::saveAll(const QList<ServerPtr> &servers, const QHash<InstanceKey, ServerPtr> &known)
{
    if (servers.isEmpty())
        return Done{};
    QList<ServerPtr> moved;
    QList<ServerPtr> changed;
    for (const ServerPtr &server : servers) {
        const ServerPtr stored = known.value(server->key());
        const bool little = stored && m_database.engine() == Engine::Sqlite && everAnswered(*stored)
            && server->observation.lastSeenWall != Wall{} && hasOnlyMoved(*stored, *server);
        (little ? moved : changed).append(server);
    }
    return m_database.batch([&]() -> Status {
        BATON_CHECK(saveMoved(m_database, moved));
        QList<ServerPtr> old = changed;
        old.removeIf([&](const ServerPtr &server) { return !known.contains(server->key()); });
        BATON_TRY(there, lockedKeys(m_database, old));
        QList<ServerPtr> answered;
        QList<ServerPtr> stubs;
        for (const ServerPtr &server : std::as_const(changed)) {
            if (!known.contains(server->key()) || there.contains(server->key()))
                (everAnswered(*server) ? answered : stubs).append(server);
        }
        BATON_CHECK(save(m_database, answered, true));
        BATON_CHECK(saveInstanceExtras(m_database, moved + answered, known));
        return save(m_database, stubs, false);
    });
}

Status InstanceTable::addStubs(const QList<InstanceKey> &keys)
{
    QList<ServerPtr> stubs;
    for (const InstanceKey &key : keys) {
        auto stub = std::make_shared<Server>();
        stub->instance.key = key;
        stubs << stub;
    }
    return saveAll(stubs);
}

Result<QList<Server>> InstanceTable::loadAll()
{
    QList<Server> servers;
    const QString sql = QStringLiteral("select %1 from database_instance").arg(columnNames().join(u','));
    BATON_CHECK(m_database.read(sql, {}, [&](const Row &row) { servers.append(serverFrom(row)); }));
    BATON_CHECK(noteLocks(servers));
    BATON_CHECK(loadInstanceExtras(m_database, servers));
    m_database.count(Counter::InstanceRead, servers.size());
    return servers;
}

/// Sets since when the commits of semi-sync masters wait, where their binary logs have not moved on since that was noted.
Status InstanceTable::noteLocks(QList<Server> &servers)
{
    BATON_TRY(stuck, CoordinatesTable(m_database).stuck());
    QHash<InstanceKey, CoordinatesTable::Stuck> byKey;
    for (const CoordinatesTable::Stuck &one : std::as_const(stuck))
        byKey.insert(one.key, one);
    for (Server &server : servers) {
        const auto one = byKey.constFind(server.key());
        if (one != byKey.cend() && one->binlog == server.instance.binlog)
            server.observation.semiSyncStuckWall = one->firstSeen;
    }
    return Done{};
}

Result<Instance> InstanceTable::withThreadStates(const Instance &instance)
{
    Instance told = instance;
    BATON_CHECK(m_database.read(
        QStringLiteral("select replication_io_thread_state, replication_sql_thread_state from database_instance where "
                       "hostname = ? and port = ?"),
        {instance.key.host, instance.key.port}, [&told](const Row &row) {
            told.replication.ioThread = threadState(row.number(0));
            told.replication.sqlThread = threadState(row.number(1));
        }));
    return told;
}

Result<QList<InstanceKey>> InstanceTable::keys()
{
    QList<InstanceKey> keys;
    BATON_CHECK(m_database.read(QStringLiteral("select hostname, port from database_instance order by hostname, port"),
                                {}, [&](const Row &row) {
                                    keys.append({row.text(0), int(row.number(1))});
                                }));
    return keys;
}

Result<qint64> InstanceTable::count()
{
    qint64 rows = 0;
    BATON_CHECK(m_database.read(QStringLiteral("select count(*) from database_instance"), {},
                                [&rows](const Row &row) { rows = row.number(0); }));
    return rows;
}

Status InstanceTable::forget(const InstanceKey &key)
{
    BATON_TRY(written,
              m_database.write(QStringLiteral("delete from database_instance where hostname = ? and port = ?"),
                               {key.host, key.port}));
    if (written.rows == 0)
        return Error{ErrorCode::NotFound, QStringLiteral("%1 is not a known server").arg(key.toString())};
    return Done{};
}

Status InstanceTable::forgetAll(const QList<InstanceKey> &keys)
{
    for (const InstanceKey &key : keys) {
        if (const Status gone = forget(key); !gone.ok() && gone.error().code != ErrorCode::NotFound)
            return gone;
    }
    return Done{};
}

Result<int> InstanceTable::forgetCluster(const QString &clusterName)
{
    BATON_TRY(written,
              m_database.write(QStringLiteral("delete from database_instance where cluster_name = ?"), {clusterName}));
    return written.rows;
}

Result<int> InstanceTable::forgetUnseen(Wall before, const QSet<InstanceKey> &spared)
{
    QList<InstanceKey> unseen;
    BATON_CHECK(m_database.read(QStringLiteral("select hostname, port from database_instance where last_seen < ?"),
                                {sqlTimeNotNull(before)}, [&unseen](const Row &row) {
                                    unseen.append({row.text(0), int(row.number(1))});
                                }));
    int forgotten = 0;
    for (const InstanceKey &key : std::as_const(unseen)) {
        if (spared.contains(key))
            continue;
        BATON_TRY(written,
                  m_database.write(
                      QStringLiteral("delete from database_instance where hostname = ? and port = ? and last_seen < ?"),
                      {key.host, key.port, sqlTimeNotNull(before)}));
        forgotten += int(written.rows);
    }
    return forgotten;
}

} // namespace baton
