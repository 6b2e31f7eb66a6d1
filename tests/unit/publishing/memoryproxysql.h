// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/owndatabase.h"
#include "server/publishing/proxysql.h"

#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>

namespace baton::test {

/// On SQLite, as ProxySQL's admin port is. The cluster `shop` has the writer hostgroup 10.
struct MemoryProxySql {
    OwnDatabase database{QStringLiteral("QSQLITE")};
    ProxySqlOptions options{{}, {}, {}, {{QStringLiteral("shop"), 10}}};
    int loads = 0;
    int statementsLeft = -1; ///< until the connection breaks
    QStringList statements;
    QString refused; ///< statements that begin so
    std::function<void()> afterLoad = [] {};
    HostLookups::Resolve resolve = [](const QString &host) {
        return QHash<QString, QStringList>{
            {QStringLiteral("a"), {QStringLiteral("10.0.0.1")}},
            {QStringLiteral("a.dns"), {QStringLiteral("10.0.0.1")}},
            {QStringLiteral("pool"), {QStringLiteral("10.0.0.1"), QStringLiteral("10.0.0.2")}}}
            .value(host);
    };

    /// `rows`: (hostgroup, host), loaded to runtime after `setup`.
    explicit MemoryProxySql(const QString &rows, const QString &setup = QStringLiteral("port = port"))
    {
        database->setDatabaseName(QStringLiteral(":memory:"));
        database->open();
        for (const QString &layer : {QString(), QStringLiteral("runtime_"), QStringLiteral("disk_")}) {
            run(QStringLiteral(
                    "CREATE TABLE %1mysql_servers (hostgroup_id INT, hostname, port INT DEFAULT 3306, status DEFAULT 'ONLINE', "
                    "weight INT DEFAULT 1, use_ssl INT DEFAULT 0, comment DEFAULT '', PRIMARY KEY (hostgroup_id, hostname, port))")
                    .arg(layer));
            run(QStringLiteral(
                    "CREATE TABLE %1mysql_replication_hostgroups (writer_hostgroup INT, reader_hostgroup INT)")
                    .arg(layer));
        }
        run(QStringLiteral("CREATE TABLE runtime_global_variables (variable_name, variable_value)"));
        run(QStringLiteral(
            "CREATE TABLE stats_mysql_connection_pool (hostgroup INT, srv_host, srv_port INT, ConnUsed INT, "
            "ConnOK INT, ConnERR INT, Bytes_data_recv INT)"));
        run(QStringLiteral("INSERT INTO mysql_servers (hostgroup_id, hostname) VALUES ") + rows);
        run(QStringLiteral("UPDATE mysql_servers SET ") + setup);
        copyTo(QStringLiteral("runtime_"));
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
    void startMonitor() { run(QStringLiteral("INSERT INTO runtime_mysql_replication_hostgroups VALUES (10, 20)")); }
    /// What the monitor does to a writer that does not respond.
    void demoteWriter()
    {
        run(QStringLiteral("UPDATE OR IGNORE runtime_mysql_servers SET hostgroup_id = 20 WHERE hostgroup_id = 10"));
        run(QStringLiteral("DELETE FROM runtime_mysql_servers WHERE hostgroup_id = 10"));
    }
    proxysql::Table copyTo(const QString &layer)
    {
        run(QStringLiteral("DELETE FROM %1mysql_servers").arg(layer));
        run(QStringLiteral("INSERT INTO %1mysql_servers SELECT * FROM mysql_servers").arg(layer));
        return run(QStringLiteral("DELETE FROM runtime_mysql_servers WHERE status = 'OFFLINE_HARD'"));
    }
    std::unique_ptr<Destination> open()
    {
        const auto admin = [this](const QString &statement) -> Result<proxysql::Table> {
            if (statementsLeft == 0)
                return Error{ErrorCode::Unreachable, QStringLiteral("lost")};
            --statementsLeft;
            statements << statement;
            if (!refused.isEmpty() && statement.startsWith(refused))
                return Error{ErrorCode::Refused, QStringLiteral("refused")};
            if (statement == u"SAVE MYSQL SERVERS TO DISK")
                return copyTo(QStringLiteral("disk_"));
            if (statement != u"LOAD MYSQL SERVERS TO RUNTIME")
                return run(QString(statement).replace(QStringLiteral("disk."), QStringLiteral("disk_")));
            ++loads;
            copyTo(QStringLiteral("runtime_"));
            afterLoad();
            return proxysql::Table();
        };
        return openProxySql(options, admin, resolve);
    }
    /// Each time as another node would. Returns what runs afterwards, or the error.
    QString deliver(const PublishedMaster &entry, const QString &columns = QStringLiteral("hostgroup_id || hostname"))
    {
        const Status done = open()->deliver({}, entry);
        return done.ok() ? rows(QStringLiteral("runtime_"), columns) : QString(done.error().message);
    }
    /// What a node reports after its delivery.
    QString trouble(const PublishedMaster &entry)
    {
        const auto destination = open();
        const Status done = destination->deliver({}, entry);
        const Status checked = done.ok() ? destination->checkTraffic(entry) : done;
        return checked.ok() ? QString() : QString(checked.error().message);
    }
    QString rows(const QString &layer, const QString &columns = QStringLiteral("hostgroup_id || hostname"))
    {
        QStringList all;
        for (const proxysql::Row &row :
             run(QStringLiteral("SELECT %1 FROM %2mysql_servers ORDER BY 1").arg(columns, layer)))
            all << row.first();
        return all.join(u' ');
    }
};

} // namespace baton::test
