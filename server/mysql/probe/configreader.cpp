// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/configreader.h"

#include "server/mysql/dialect.h"
#include "server/mysql/remedies.h"
#include "server/mysql/servererror.h"

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// The variables that rules read, in both spellings, as a list for IN.
QString checkedVariables()
{
    const QString older =
        u"sync_binlog innodb_flush_log_at_trx_commit relay_log_recovery master_info_repository read_only super_read_only rpl_semi_sync_master_enabled "
        "rpl_semi_sync_slave_enabled rpl_semi_sync_master_timeout rpl_semi_sync_master_wait_point rpl_semi_sync_master_wait_no_slave "
        "slave_net_timeout slave_parallel_workers slave_parallel_type slave_preserve_commit_order binlog_expire_logs_seconds "
        "binlog_expire_logs_auto_purge expire_logs_days sql_mode time_zone system_time_zone character_set_server collation_server "
        "max_connections max_allowed_packet innodb_buffer_pool_size persisted_globals_load event_scheduler relay_log_info_repository "
        "enforce_gtid_consistency gtid_mode skip_slave_start thread_handling thread_pool_stall_limit"_s;
    const QString newer = QString(older).replace(u"master"_s, u"source"_s).replace(u"slave"_s, u"replica"_s);
    QStringList names = older.split(u' ') + newer.split(u' ');
    names.removeDuplicates();
    return u"('%1')"_s.arg(names.join(u"', '"));
}

QString olderSpelling(const QString &name)
{
    return name.toLower().replace(u"source"_s, u"master"_s).replace(u"replica"_s, u"slave"_s);
}

ServerConfig::Statements remedyStatements(const Instance &replica)
{
    const ReplicationWords words(replica);
    const ChangeWords &change = dialectFor(replica.version).change;
    const LinkName channel = words.name();
    // From MySQL 5.7 on the SQL thread may keep running, which preserves the relay log.
    const bool isOnline = replica.version.isMySqlFamily() && replica.version.isAtLeast(5, 7);
    const QString head =
        u"; %1%2 %3_"_s.arg(channel.before, QLatin1StringView(change.statement), QLatin1StringView(change.side));
    return {words.stopReceiver() + u"; "_s + words.startReceiver(),
            words.stopApplier(),
            words.startApplier(),
            words.stopReplication(),
            words.startReplication(),
            (isOnline ? words.stopReceiver() : words.stopReplication()) + head,
            channel.after + u"; "_s + (isOnline ? words.startReceiver() : words.startReplication()),
            words.stopReplication() + head,
            channel.after + u"; "_s + words.startReplication()};
}

class ConfigReader
{
public:
    ConfigReader(Session &session, const Instance &instance) : m_session(session), m_instance(instance) {}

    ServerConfig read(const ConfigRequest &request)
    {
        m_config.binlogFilters = request.binlogFilters;
        readVariables();
        if (m_config.variables.isEmpty())
            return m_config;
        readStartup();
        readAccounts();
        readZoneAndRole();
        if (!request.credentialsQuery.isEmpty())
            readQueryUser(request.credentialsQuery);
        if (request.isThorough) {
            readRestartHazards();
            readCloneState();
        }
        if (m_instance.isReplica()) {
            m_config.statements = remedyStatements(m_instance);
            const ResultSet period = query(ConfigPart::Heartbeat, ReplicationWords(m_instance).askHeartbeat(),
                                           u"SELECT ON performance_schema.*"_s);
            if (!period.isEmpty())
                m_config.heartbeatSeconds = period.text(u"Value").toDouble();
        }
        if (m_instance.logBin && !request.binlogFilters)
            readBinlogFilters();
        return m_config;
    }

private:
    /// Each query here has at least one row. Without one, the failure is recorded. A lost connection is not opened again.
    ResultSet query(ConfigPart part, const QString &sql, const QString &privilege = {})
    {
        const Answer answer = m_lost ? Answer{{}, m_lost} : m_session.ask(sql);
        if (!answer.error && !answer.sets.isEmpty() && !answer.sets.last().isEmpty()) {
            m_config.failures.remove(part);
            return answer.sets.last();
        }
        ServerConfig::Failure failure{answer.error ? answer.error->message
                                                   : Phrase(u"no rows from "_s + sql.section(u" WHERE"_s, 0, 0))};
        if (answer.error && isConnectionError(answer.error->native))
            m_lost = answer.error;
        if (answer.error && isMissingPrivilege(answer.error->native) && !privilege.isEmpty()) {
            const Answer account = m_session.ask(u"SELECT CURRENT_USER() AS account"_s);
            failure.grant = grantStatement(privilege, account.sets.value(0).text(u"account"));
        }
        m_config.failures.insert(part, failure);
        return {};
    }

    void readVariables()
    {
        const ResultSet rows =
            query(ConfigPart::Variables, u"SHOW GLOBAL VARIABLES WHERE Variable_name IN "_s + checkedVariables());
        for (qsizetype row = 0; row < rows.size(); ++row) {
            const QString name = rows.text(u"Variable_name", row);
            const QString key = olderSpelling(name);
            QString value = rows.text(u"Value", row);
            if (key == u"read_only" && isOn(value.toUtf8())) // MariaDB 12 has stricter levels
                value = u"ON"_s;
            if (name != key || !m_config.variables.contains(key)) // where both exist, the older one is deprecated
                m_config.variables.insert(key, {name, value});
        }
    }

    /// MySQL before 8.0 and MariaDB before 10.1 do not tell where a value comes from.
    void readStartup()
    {
        const ServerVersion &version = m_instance.version;
        if (version.isMariaDb() ? !version.isAtLeast(10, 1) : !version.isAtLeast(8))
            return;
        const QString from = version.isMariaDb()
            ? u"GLOBAL_VALUE_ORIGIN AS origin FROM information_schema.SYSTEM_VARIABLES"_s
            : u"VARIABLE_SOURCE AS origin, VARIABLE_VALUE AS persisted FROM performance_schema.variables_info "
              "LEFT JOIN performance_schema.persisted_variables USING (VARIABLE_NAME)"_s;
        const ResultSet rows =
            query(ConfigPart::Startup,
                  u"SELECT VARIABLE_NAME AS name, %1 WHERE VARIABLE_NAME IN %2"_s.arg(from, checkedVariables()),
                  u"SELECT ON performance_schema.*"_s);
        for (qsizetype row = 0; row < rows.size(); ++row) {
            const auto variable = m_config.variables.find(olderSpelling(rows.text(u"name", row)));
            if (variable == m_config.variables.end())
                continue;
            const QString origin = rows.text(u"origin", row);
            // super_read_only switches read_only on without changing its origin.
            const bool isImplied = variable.key() == u"read_only" && origin == u"COMPILED" && variable->value == u"ON";
            const bool isFlag = variable->value == u"ON" || variable->value == u"OFF";
            if (const auto persisted = rows.cell(row, u"persisted"); persisted && !m_config.ignoresPersisted()) {
                const QString flag = isOn(persisted->toUpper().toUtf8()) ? u"ON"_s : u"OFF"_s;
                variable->isPersisted = true;
                variable->atStart = isFlag ? flag : persisted->toUpper();
            } else if (origin == u"SQL" || origin == u"DYNAMIC" || isImplied) {
                variable->isSetAtRunTime = true;
            } else {
                variable->atStart = variable->value;
            }
        }
    }

    void readAccounts()
    {
        ResultSet rows = query(ConfigPart::Accounts, u"SELECT User, Host FROM mysql.user"_s);
        if (rows.isEmpty())
            rows =
                query(ConfigPart::Accounts, u"SELECT User FROM mysql.user"_s, u"SELECT (User, Host) ON mysql.user"_s);
        for (qsizetype row = 0; row < rows.size(); ++row) {
            const QString user = rows.text(u"User", row);
            const QString host = rows.text(u"Host", row);
            // Installers create these, differently on each server.
            if (user.isEmpty() || user.startsWith(u"mysql.") || user == u"mariadb.sys" || user == u"debian-sys-maint")
                continue;
            m_config.users << user;
            const bool isOwnRoot = user == u"root" && host.compare(m_instance.reportedHost, Qt::CaseInsensitive) == 0;
            if (rows.has(u"Host"))
                m_config.accounts << user + u'@' + (isOwnRoot ? u"localhost"_s : host);
        }
        for (QStringList *names : {&m_config.users, &m_config.accounts}) {
            names->removeDuplicates();
            names->sort();
        }
    }

    /// For what a server need not have or tell: an error gives no values.
    QStringList valuesOf(const QString &sql, qsizetype column = 0)
    {
        const ResultSet rows = m_lost ? ResultSet() : m_session.ask(sql).sets.value(0);
        QStringList values;
        for (qsizetype row = 0; row < rows.size(); ++row)
            values << rows.at(row, column).value_or(QString());
        return values;
    }

    void readZoneAndRole()
    {
        const QString noon = u"CONVERT_TZ(CONCAT(YEAR(NOW()), '-%1-15 12:00'), @@global.time_zone, '+00:00')"_s;
        m_config.utcOffsets = valuesOf(u"SELECT CONCAT(%1, %2)"_s.arg(noon.arg(u"01"), noon.arg(u"07"))).value(0);
        if (!m_instance.version.isMariaDb())
            return;
        if (const QString role = valuesOf(u"SHOW GLOBAL STATUS LIKE 'Rpl_status'"_s, 1).value(0); !role.isEmpty())
            m_config.startsAsReplica = role != u"AUTH_MASTER";
    }

    /// The query may hold the password, and a server's error may quote it.
    void readQueryUser(const QString &sql)
    {
        const Answer answer = m_lost ? Answer{{}, m_lost} : m_session.ask(sql);
        const ResultSet rows = answer.sets.value(0);
        m_config.queryUser = rows.isEmpty() ? QString() : rows.at(0, 0).value_or(QString());
        if (answer.error && isConnectionError(answer.error->native))
            m_config.failures.insert(ConfigPart::CredentialsQuery, {answer.error->message});
    }

    void readRestartHazards()
    {
        m_config.memoryTables = valuesOf(
            u"SELECT CONCAT(TABLE_SCHEMA, '.', TABLE_NAME) FROM information_schema.TABLES WHERE ENGINE = 'MEMORY' AND "
            "TABLE_SCHEMA NOT IN ('information_schema', 'performance_schema') ORDER BY 1 LIMIT 100"_s);
        if (m_instance.version.isMySqlFamily() && m_instance.version.majorText() == u"8.0")
            m_config.nativePasswordAccounts = valuesOf(
                u"SELECT DISTINCT User FROM mysql.user WHERE plugin = 'mysql_native_password' AND User NOT LIKE 'mysql.%' ORDER BY 1"_s);
    }

    /// The tables exist only with the clone plugin.
    void readCloneState()
    {
        if (!m_instance.version.isMySqlFamily() || !m_instance.version.isAtLeast(8, 0, 17))
            return;
        const QStringList state = valuesOf(
            u"SELECT STATE FROM performance_schema.clone_status WHERE DESTINATION = 'LOCAL INSTANCE' AND (STATE = "
            "'In Progress' OR ID IN (SELECT ID FROM performance_schema.clone_progress WHERE STAGE = 'DROP DATA' AND "
            "STATE <> 'Not Started'))"_s);
        m_config.isBeingCloned = state.contains(u"In Progress");
        m_config.hasFailedClone = state.contains(u"Failed");
    }

    /// Then commits can hold the binlog's lock: on MariaDB always, on MySQL during a rotation. The last probe may be too old to show it.
    bool lacksSemiSyncReplicas()
    {
        SemiSync now = m_instance.semiSync;
        if (now.masterEnabled && !m_lost) {
            const ResultSet status =
                m_session.ask(u"SHOW GLOBAL STATUS LIKE 'Rpl_semi_sync_%_clients'"_s).sets.value(0);
            const auto clients = status.named("Rpl_semi_sync_master_clients");
            now.clients =
                (clients ? clients : status.named("Rpl_semi_sync_source_clients")).value_or(QByteArrayView()).toInt();
        }
        return now.lacksReplicas();
    }

    void readBinlogFilters()
    {
        const QString own = QString::fromLatin1(dialectFor(m_instance.version).binlogStatus);
        if (lacksSemiSyncReplicas()) {
            m_config.failures.insert(ConfigPart::BinlogFilters,
                                     {u"commits wait for semi-sync, which blocks SHOW MASTER STATUS"_s});
            return;
        }
        const ResultSet status = query(ConfigPart::BinlogFilters, own.isEmpty() ? u"SHOW MASTER STATUS"_s : own,
                                       u"REPLICATION CLIENT ON *.*"_s);
        QStringList filters;
        for (const QString &column : {u"binlog_do_db"_s, u"binlog_ignore_db"_s}) {
            if (const QString names = status.text(column); !names.isEmpty())
                filters << column + u'=' + names;
        }
        if (!status.isEmpty())
            m_config.binlogFilters = filters.join(u"; ");
    }

    Session &m_session;
    const Instance &m_instance;
    ServerConfig m_config;
    std::optional<Error> m_lost;
};

} // namespace

ServerConfig readServerConfig(Session &session, const Instance &instance, const ConfigRequest &request)
{
    return ConfigReader(session, instance).read(request);
}

} // namespace baton
