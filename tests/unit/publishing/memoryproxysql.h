// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/owndatabase.h"
#include "server/publishing/proxysql.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>

namespace baton::test {

using namespace Qt::StringLiterals;

/// On SQLite, as ProxySQL's admin port is. The cluster `shop` has the writer hostgroup 10.
struct MemoryProxySql {
    OwnDatabase database{u"QSQLITE"_s};
    ProxySqlOptions options{{}, {}, {}, {{u"shop"_s, 10}}};
    int loads = 0;
    int statementsLeft = -1; ///< until the connection breaks
    QStringList statements;
    QString refused; ///< statements that begin so
    std::function<void()> afterLoad = [] {};
    HostLookups::Resolve resolve = [](const QString &host) {
        return QHash<QString, QStringList>{
            {u"a"_s, {u"10.0.0.1"_s}}, {u"a.dns"_s, {u"10.0.0.1"_s}}, {u"pool"_s, {u"10.0.0.1"_s, u"10.0.0.2"_s}}}
            .value(host);
    };

    /// `rows`: (hostgroup, host), loaded to runtime after `setup`.
    explicit MemoryProxySql(const QString &rows, const QString &setup = u"port = port"_s)
    {
        database->setDatabaseName(u":memory:"_s);
        database->open();
        for (const QString &layer : {QString(), u"runtime_"_s, u"disk_"_s}) {
            run(u"CREATE TABLE %1mysql_servers (hostgroup_id INT, hostname, port INT DEFAULT 3306, status DEFAULT 'ONLINE', "
                "weight INT DEFAULT 1, use_ssl INT DEFAULT 0, comment DEFAULT '', PRIMARY KEY (hostgroup_id, hostname, port))"_s
                    .arg(layer));
            run(u"CREATE TABLE %1mysql_replication_hostgroups (writer_hostgroup INT, reader_hostgroup INT)"_s.arg(
                layer));
        }
        run(u"CREATE TABLE runtime_global_variables (variable_name, variable_value)"_s);
        run(u"CREATE TABLE stats_mysql_connection_pool (hostgroup INT, srv_host, srv_port INT, ConnUsed INT, "
            "ConnOK INT, ConnERR INT, Bytes_data_recv INT)"_s);
        run(u"INSERT INTO mysql_servers (hostgroup_id, hostname) VALUES "_s + rows);
        run(u"UPDATE mysql_servers SET "_s + setup);
        copyTo(u"runtime_"_s);
    }
    proxysql::Table run(const QString &statement)
    {
        QSqlQuery query(*database);
        if (!query.exec(statement))
            qFatal("%s: %s", qPrintable(statement), qPrintable(query.lastError().text()));
        proxysql::Table table;
        while (query.next()) {
            proxysql::Row &row = table.emplaceBack();
            for (int column = 0; column < query.record().count(); ++column)
                row.insert(query.record().fieldName(column), query.value(column).toString());
        }
        return table;
    }
    void startMonitor() { run(u"INSERT INTO runtime_mysql_replication_hostgroups VALUES (10, 20)"_s); }
    /// What the monitor does to a writer that does not respond.
    void demoteWriter()
    {
        run(u"UPDATE OR IGNORE runtime_mysql_servers SET hostgroup_id = 20 WHERE hostgroup_id = 10"_s);
        run(u"DELETE FROM runtime_mysql_servers WHERE hostgroup_id = 10"_s);
    }
    proxysql::Table copyTo(const QString &layer)
    {
        run(u"DELETE FROM %1mysql_servers"_s.arg(layer));
        run(u"INSERT INTO %1mysql_servers SELECT * FROM mysql_servers"_s.arg(layer));
        return run(u"DELETE FROM runtime_mysql_servers WHERE status = 'OFFLINE_HARD'"_s);
    }
    std::unique_ptr<Destination> open()
    {
        const auto admin = [this](const QString &statement) -> Result<proxysql::Table> {
            if (statementsLeft == 0)
                return Error{ErrorCode::Unreachable, u"lost"_s};
            --statementsLeft;
            statements << statement;
            if (!refused.isEmpty() && statement.startsWith(refused))
                return Error{ErrorCode::Refused, u"refused"_s};
            if (statement == u"SAVE MYSQL SERVERS TO DISK")
                return copyTo(u"disk_"_s);
            if (statement != u"LOAD MYSQL SERVERS TO RUNTIME")
                return run(QString(statement).replace(u"disk."_s, u"disk_"_s));
            ++loads;
            copyTo(u"runtime_"_s);
            afterLoad();
            return proxysql::Table();
        };
        return openProxySql(options, admin, resolve);
    }
    /// Each time as another node would. Returns what runs afterwards, or the error.
    QString deliver(const PublishedMaster &entry, const QString &columns = u"hostgroup_id || hostname"_s)
    {
        const Status done = open()->deliver({}, entry);
        return done.ok() ? rows(u"runtime_"_s, columns) : done.error().message;
    }
    /// What a node reports after its delivery.
    QString trouble(const PublishedMaster &entry)
    {
        const auto destination = open();
        const Status done = destination->deliver({}, entry);
        const Status checked = done.ok() ? destination->checkTraffic(entry) : done;
        return checked.ok() ? QString() : checked.error().message;
    }
    QString rows(const QString &layer, const QString &columns = u"hostgroup_id || hostname"_s)
    {
        QStringList all;
        for (const proxysql::Row &row : run(u"SELECT %1 FROM %2mysql_servers ORDER BY 1"_s.arg(columns, layer)))
            all << row.first();
        return all.join(u' ');
    }
};

} // namespace baton::test
