// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/proxysql.h"

#include "server/core/log.h"
#include "server/core/serverconnection.h"

#include <QDeadlineTimer>
#include <mutex>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

Status logInToAdmin(ServerConnection &connection, const ProxySqlOptions &options)
{
    constexpr int kAccessDenied = 1045, kTlsError = 2026;
    ServerLogin login;
    login.host = options.admin.host;
    login.port = options.admin.port;
    login.user = options.user;
    login.password = options.password;
    login.tls = options.tls ? &*options.tls : nullptr;
    login.connectTimeoutSeconds = login.timeoutSeconds = int(kDestinationTimeout.count());
    auto fault = connection.open(login);
    if (!fault)
        return Done{};
    if (fault->number == kAccessDenied)
        fault->said += u"; check ProxySQLAdminUser and its password"_s;
    if (fault->number == kTlsError)
        fault->said += u"; check ProxySQLAdminUseTLS, ProxySQLAdminSSLCAFile and ProxySQLAdminSSLSkipVerify"_s;
    return Error{ErrorCode::Unreachable, fault->said};
}

Result<proxysql::Table> askAdmin(ServerConnection &connection, const ProxySqlOptions &options, const QString &statement)
{
    constexpr int kFirstClientError = 2000, kLastClientError = 2999;
    if (!connection.isOpen())
        BATON_CHECK(logInToAdmin(connection, options));
    proxysql::Table table;
    const auto fault = connection.ask(statement, [&table](ServerRows &rows) {
        while (rows.next()) {
            proxysql::Row &row = table.emplaceBack();
            for (int column = 0; column < rows.width(); ++column)
                row.insert(QString::fromUtf8(rows.name(column)), QString::fromUtf8(rows.cell(column)));
        }
    });
    if (!fault)
        return table;
    connection.close();
    const bool isLost = fault->number >= kFirstClientError && fault->number <= kLastClientError;
    return Error{isLost ? ErrorCode::Unreachable : ErrorCode::Refused, u"%1: %2"_s.arg(statement, fault->said)};
}

class ProxySql final : public Destination
{
public:
    ProxySql(ProxySqlOptions options, ProxySqlAdmin admin, HostLookups::Resolve resolve)
        : m_options(std::move(options))
        , m_ask(std::move(admin))
        , m_lookups(std::move(resolve))
    {
    }

    Status deliver(const QString &, const PublishedMaster &entry) override
    {
        if (m_options.writerHostgroup == 0 && !m_options.writerHostgroups.contains(entry.name))
            return Done{};
        BATON_CHECK(finishMemory());
        const bool isRecheck = std::exchange(m_entries[entry.name], entry) == entry;
        // Reading the runtime table locks it, so one reading serves the rechecks of all clusters.
        if (!isRecheck || m_readingHolds.hasExpired() || !isUpToDate(entry))
            BATON_CHECK(read());
        const bool isServed = serves(entry);
        if (m_options.noteServed)
            m_options.noteServed(entry.name, isServed);
        if (!isServed)
            return explainNotServed(entry, isRecheck);
        m_isOwnerSettled = true;
        m_ending = pinnedReaders(entry);
        if (!isUpToDate(entry)) {
            BATON_CHECK(write(entry));
            BATON_CHECK(read());
        }
        return verify(entry);
    }

    Result<QList<ProxySession>> sessions(const PublishedMaster &entry, bool withDetails) override
    {
        const int hostgroup = hostgroupOf(entry);
        BATON_TRY(pool,
                  m_ask(u"SELECT SUM(ConnUsed) AS used FROM stats_mysql_connection_pool WHERE hostgroup = %1"_s.arg(
                      hostgroup)));
        QList<ProxySession> open = withDetails ? listedSessions(hostgroup) : QList<ProxySession>();
        open.resize(std::max(0, pool.value(0).value(u"used"_s).toInt()));
        return open;
    }

    Result<std::optional<ProxyFacts>> settings(const PublishedMaster &entry) override
    {
        if (m_options.writerHostgroup == 0 && !m_options.writerHostgroups.contains(entry.name))
            return std::optional<ProxyFacts>();
        BATON_CHECK(read());
        if (!serves(entry))
            return std::optional<ProxyFacts>();
        BATON_TRY(variables,
                  m_ask(u"SELECT variable_name, variable_value FROM runtime_global_variables WHERE variable_name IN "
                        "('mysql-auto_increment_delay_multiplex', 'mysql-multiplexing')"_s));
        ProxyFacts facts;
        facts.followsReadOnly = monitoredReaders(entry).has_value();
        for (const proxysql::Row &row : std::as_const(variables)) {
            const bool isOff = row[u"variable_value"_s] == u"0" || row[u"variable_value"_s] == u"false";
            if (row[u"variable_name"_s] == u"mysql-multiplexing")
                facts.neverMultiplexes = isOff;
            else
                facts.keepsAfterInsert = !isOff;
        }
        return std::optional(facts);
    }

private:
    using Table = proxysql::Table;
    using Steady = std::chrono::steady_clock;

    /// The reader hostgroup that mysql_replication_hostgroups pairs with the entry's writers.
    std::optional<int> monitoredReaders(const PublishedMaster &entry) const
    {
        for (const proxysql::Row &row : m_monitored) {
            if (row[u"writer_hostgroup"_s].toInt() == hostgroupOf(entry))
                return row[u"reader_hostgroup"_s].toInt();
        }
        return std::nullopt;
    }

    /// The rows of former readers that still have sessions after their grace: ProxySQL moves no pinned session.
    Table pinnedReaders(const PublishedMaster &entry)
    {
        Table pinned;
        const int hostgroup = m_options.readerHostgroups.value(entry.name, -1);
        auto &since = m_drained[entry.name];
        const auto before = std::exchange(since, {});
        for (const proxysql::Row &row : entry.readers.isEmpty() ? Table() : m_loaded) {
            const InstanceKey server = proxysql::serverOf(row);
            if (proxysql::hostgroupOf(row) != hostgroup || row[u"status"_s] != u"OFFLINE_SOFT")
                continue;
            since.insert(server, before.value(server, Steady::now()));
            const bool isHealthy = isAmong(server, entry.masterNames) || isAmong(server, entry.replicaNames);
            if (Steady::now() - since.value(server) < sessionGrace(isHealthy, m_options.drainTime))
                continue;
            const QString used =
                u"SELECT srv_host, srv_port FROM stats_mysql_connection_pool WHERE ConnUsed > 0 AND hostgroup = %1"_s;
            for (const proxysql::Row &pool : m_ask(used.arg(hostgroup)).valueOr({})) {
                if (InstanceKey{pool[u"srv_host"_s], pool[u"srv_port"_s].toInt()} == server)
                    pinned << row;
            }
        }
        return pinned;
    }

    /// Those that have a connection, oldest first. Reading this table slows ProxySQL down.
    QList<ProxySession> listedSessions(int hostgroup) const
    {
        constexpr int kLongLivedMs = 1000;
        const Table rows =
            m_ask(u"SELECT user, cli_host, cli_port, l_srv_host, l_srv_port, time_ms FROM stats_mysql_processlist "
                  "WHERE hostgroup = %1 AND srv_host <> '' ORDER BY time_ms DESC"_s.arg(hostgroup))
                .valueOr({});
        QList<ProxySession> listed;
        for (const proxysql::Row &row : rows)
            listed << ProxySession{u"%1@%2:%3"_s.arg(row[u"user"_s], row[u"cli_host"_s], row[u"cli_port"_s]),
                                   {row[u"l_srv_host"_s], row[u"l_srv_port"_s].toInt()},
                                   row[u"time_ms"_s].toLongLong() > kLongLivedMs};
        return listed;
    }

    bool holds(const PublishedMaster &entry) const { return entry.isHeld && m_options.holdsTraffic; }

    int hostgroupOf(const PublishedMaster &entry) const
    {
        return m_options.writerHostgroups.value(entry.name, m_options.writerHostgroup);
    }

    Status read()
    {
        BATON_TRY(runtime, m_ask(u"SELECT * FROM runtime_mysql_servers"_s));
        BATON_TRY(memory, m_ask(u"SELECT * FROM mysql_servers"_s));
        BATON_TRY(monitored,
                  m_ask(u"SELECT writer_hostgroup, reader_hostgroup FROM mysql_replication_hostgroups UNION "
                        "SELECT writer_hostgroup, reader_hostgroup FROM runtime_mysql_replication_hostgroups"_s));
        m_loaded = proxysql::asLoaded(runtime, memory);
        m_memory = memory;
        m_monitored = monitored;
        m_readingHolds = QDeadlineTimer(500ms);
        for (const proxysql::Row &row : m_loaded + m_memory) // so that a failover finds them resolved
            m_lookups.addressesOf(proxysql::serverOf(row).host);
        return Done{};
    }

    bool isAmong(const InstanceKey &server, const QSet<InstanceKey> &names)
    {
        if (names.contains({server.host.toLower(), server.port}))
            return true;
        // By family, because only one of the two may be known. A name with several servers behind it means none of them.
        QSet<InstanceKey> ipv4, ipv6;
        for (const QString &address : m_lookups.addressesOf(server.host, 1s).value_or(QStringList()))
            (address.contains(u':') ? ipv6 : ipv4).insert({address, server.port});
        return (!ipv4.isEmpty() && names.contains(ipv4)) || (!ipv6.isEmpty() && names.contains(ipv6));
    }

    /// For each server in ProxySQLWriterHostgroup, whether it belongs to the entry's cluster.
    QSet<bool> membership(const PublishedMaster &entry)
    {
        QSet<bool> found;
        for (const proxysql::Row &row : proxysql::activeRows(m_loaded, m_options.writerHostgroup))
            found << isAmong(proxysql::serverOf(row), entry.memberNames);
        return found;
    }

    bool serves(const PublishedMaster &entry)
    {
        return m_options.writerHostgroup == 0 || membership(entry) == QSet{true};
    }

    Status explainNotServed(const PublishedMaster &entry, bool isRecheck)
    {
        const QString group = u"hostgroup %1 (ProxySQLWriterHostgroup)"_s.arg(m_options.writerHostgroup);
        if (membership(entry).contains(true))
            return Error{ErrorCode::Conflict,
                         group
                             + u" also has servers that are not in this cluster, and is left as it is; remove them"_s};
        if (isRecheck && !std::exchange(m_isOwnerSettled, true))
            logWarning(
                u"ProxySQL at %1 is not updated until %2 has a server of a published cluster; add the master there."_s
                    .arg(m_options.admin.toString(), group));
        return Done{};
    }

    Table changed(const Table &table, const PublishedMaster &entry)
    {
        if (entry.readers.isEmpty() || entry.onlyRestores || !m_options.readerHostgroups.contains(entry.name))
            return withWriter(table, entry);
        QList<proxysql::Reader> readers;
        for (const InstanceKey &key : entry.readers) {
            const auto isReader = [this, key, names = entry.readerNames.value(key)](const InstanceKey &server) {
                return server == key || isAmong(server, names);
            };
            readers << proxysql::Reader{key, isReader};
        }
        Table result =
            proxysql::withOnlyReaders(withWriter(table, entry), m_options.readerHostgroups.value(entry.name), readers);
        for (const proxysql::Row &row : std::as_const(m_ending))
            result = proxysql::withoutSessions(result, row);
        return result;
    }

    Table withWriter(Table table, const PublishedMaster &entry)
    {
        QSet<InstanceKey> names = entry.masterNames;
        const Duration patience = entry.ipv4.isEmpty() && entry.ipv6.isEmpty() ? 1s : 0s;
        for (const QString &address : m_lookups.addressesOf(entry.master.host, patience).value_or(QStringList()))
            names.insert({address, entry.master.port});
        const auto isMaster = [&](const InstanceKey &server) {
            return server == entry.master || isAmong(server, names);
        };
        const std::optional<int> monitored = monitoredReaders(entry);
        // The monitor decides whether the master is a reader too.
        const proxysql::Writer writer{entry.master, isMaster, hostgroupOf(entry),
                                      monitored ? 0 : m_options.readerHostgroup};
        // During a hold, another server in the writer hostgroup may be the new master, which the monitor has found first.
        if (monitored && !holds(entry))
            table =
                proxysql::besideMonitor(table, writer, *monitored, entry.isWithdrawn,
                                        [&](const InstanceKey &server) { return isAmong(server, entry.replicaNames); });
        if (entry.isWithdrawn)
            return proxysql::withdrawn(table, writer, m_options.withdrawal);
        if (holds(entry))
            return proxysql::withdrawn(table, writer, u"offline_soft"_s);
        return entry.onlyRestores ? proxysql::restored(table, writer)
                                  : proxysql::withOnlyWriter(table, writer, m_loaded + m_memory);
    }

    /// Memory counts too: an old master that stayed there would come back with anybody's next load.
    bool isUpToDate(const PublishedMaster &entry)
    {
        return !serves(entry) || (!m_unsaved && isLoaded(entry) && changed(m_memory, entry) == m_memory);
    }

    /// The monitor takes a read-only master out of the writer hostgroup, and puts it back when it is writable.
    bool isLoaded(const PublishedMaster &entry)
    {
        const bool isLeftToMonitor =
            entry.isMasterReadOnly && !entry.isHeld && !entry.isWithdrawn && monitoredReaders(entry);
        return isLeftToMonitor || changed(m_loaded, entry) == m_loaded;
    }

    /// ProxySQL loads only whole tables. So memory is made equal to runtime but for this change, and gets the edits that others have not
    /// loaded back afterwards.
    Status write(const PublishedMaster &entry)
    {
        const Table runtime = changed(m_loaded, entry);
        QStringList statements = proxysql::statementsBetween(m_memory, runtime);
        if (runtime != m_loaded)
            statements << u"LOAD MYSQL SERVERS TO RUNTIME"_s;
        // The promotion waits for a withdrawal or a hold, and follows at once.
        m_unsaved = m_unsaved || (!entry.isWithdrawn && !holds(entry));
        if (m_unsaved)
            statements << u"SAVE MYSQL SERVERS TO DISK"_s;
        m_readingHolds = {};
        m_memoryEdits = proxysql::statementsBetween(runtime, changed(m_memory, entry));
        for (const QString &statement : std::as_const(statements)) {
            if (const auto done = m_ask(statement); !done.ok()) {
                (void)finishMemory(); // or else at the next delivery
                return done.error();
            }
        }
        m_unsaved = false;
        return finishMemory();
    }

    /// A statement that is refused is reported and not repeated, or it would block every later failover.
    Status finishMemory()
    {
        while (!m_memoryEdits.isEmpty()) {
            const auto done = m_ask(m_memoryEdits.first());
            if (done.ok() || !isAway(done.error()))
                m_memoryEdits.removeFirst();
            BATON_CHECK(done);
        }
        return Done{};
    }

    Status verify(const PublishedMaster &entry)
    {
        const QString group = QString::number(hostgroupOf(entry));
        if (isLoaded(entry))
            return Done{};
        return Error{ErrorCode::Conflict,
                     u"hostgroup %1 does not keep the change for %2; find the other program that writes it"_s.arg(
                         group, entry.master.toString())};
    }

    const ProxySqlOptions m_options;
    const ProxySqlAdmin m_ask;
    HostLookups m_lookups;
    PublishedMasters m_entries; ///< as last delivered
    Table m_loaded, m_memory, m_monitored;
    Table m_ending; ///< see pinnedReaders()
    QHash<QString, QHash<InstanceKey, Steady::time_point>>
        m_drained; ///< by entry: since when its former readers are offline
    QDeadlineTimer m_readingHolds;
    QStringList m_memoryEdits;     ///< statements that are due after a load
    bool m_unsaved = false;        ///< after its restart it might run with the old master again
    bool m_isOwnerSettled = false; ///< the cluster of ProxySQLWriterHostgroup was found, or reported as missing
};

} // namespace

std::unique_ptr<Destination> openProxySql(const ProxySqlOptions &options, ProxySqlAdmin admin,
                                          HostLookups::Resolve resolve)
{
    return std::make_unique<ProxySql>(options, std::move(admin), std::move(resolve));
}

DestinationSpec proxySqlDestination(ProxySqlOptions options)
{
    // With ProxySQLWriterHostgroup, only ProxySQL's tables tell which cluster it serves.
    struct Served {
        std::mutex mutex;
        QHash<QString, bool> byName;
    };
    const auto served = std::make_shared<Served>();
    options.noteServed = [served](const QString &name, bool isServed) {
        const std::lock_guard lock(served->mutex);
        served->byName.insert(name, isServed);
    };
    const auto open = [options] {
        return openProxySql(options,
                            [options, connection = std::make_shared<ServerConnection>()](const QString &statement) {
                                return askAdmin(*connection, options, statement);
                            });
    };
    DestinationSpec spec{u"ProxySQL at "_s + options.admin.toString(), 4s, open, true};
    spec.readerNames = options.readerHostgroups.keys();
    if (options.holdsTraffic)
        spec.holds = [served, hostgroups = options.writerHostgroups](const QString &name) {
            const std::lock_guard lock(served->mutex);
            return hostgroups.contains(name) || served->byName.value(name);
        };
    return spec;
}

} // namespace baton
