// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/proxysql.h"

#include "server/core/log.h"
#include "server/publishing/connectionerrors.h"
#include "server/publishing/proxysqltraffic.h"

#include <QDeadlineTimer>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

class ProxySql final : public Destination
{
public:
    ProxySql(ProxySqlOptions options, ProxySqlAdmin admin, HostLookups::Resolve resolve)
        : m_options(std::move(options))
        , m_ask(std::move(admin))
        , m_lookups(std::move(resolve))
    {
    }

    void permitBy(const ChangePermit &permit) override { m_permit = permit; }

    Status deliver(const QString &, const PublishedMaster &entry) override
    {
        if (!mayServe(entry))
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
        BATON_CHECK(checkHostgroups(entry));
        if (monitoredReaders(entry) && (m_variables.isEmpty() || (isRecheck && m_variablesHold.hasExpired())))
            BATON_CHECK(readVariables());
        BATON_CHECK(update(entry));
        if (!entry.isWithdrawn && !entry.isHeld && !entry.onlyRestores) {
            BATON_CHECK(checkDisk(entry));
            BATON_CHECK(update(entry)); // a reader that the first update has drained may have no sessions
        }
        return verify(entry);
    }

    Status checkRoute(const QString & /*prefix*/, const PublishedMaster &entry) override
    {
        if (!mayServe(entry))
            return Done{};
        BATON_CHECK(read());
        if (!serves(entry))
            return explainNotServed(entry, false);
        BATON_CHECK(checkHostgroups(entry));
        const IsServer isMaster = masterOf(entry);
        const QList<InstanceKey> writers = proxysql::onlineIn(m_loaded, hostgroupOf(entry));
        if (!writers.isEmpty() && std::ranges::all_of(writers, isMaster))
            return Done{};
        return leadsElsewhere(readersText(writers), entry);
    }

    Status checkTraffic(const PublishedMaster &entry) override
    {
        if (!mayServe(entry) || !serves(entry))
            return Done{};
        const IsServer isMaster = masterOf(entry);
        BATON_CHECK(proxysql::checkHasNoForeignServer(m_runtime, hostgroupOf(entry), ownRowsOf(entry)));
        if (!entry.isMasterUnavailable)
            BATON_CHECK(proxysql::checkWriterIsOnline(m_runtime, hostgroupOf(entry), [&](const proxysql::Row &row) {
                return isMaster(proxysql::serverOf(row));
            }));
        if (!m_pools)
            m_pools = m_ask(u"SELECT * FROM stats_mysql_connection_pool"_s).valueOr({});
        for (const proxysql::Row &pool : std::as_const(*m_pools)) {
            if (pool[u"hostgroup"_s].toInt() == hostgroupOf(entry)
                && isMaster({pool[u"srv_host"_s], pool[u"srv_port"_s].toInt()}))
                BATON_CHECK(m_errors.check(entry, pool[u"ConnERR"_s].toLongLong(),
                                           pool[u"ConnOK"_s].toLongLong() + pool[u"Bytes_data_recv"_s].toLongLong()));
        }
        BATON_CHECK(checkReadersAreNotForeign(entry));
        if (publishesReaders(entry) && !entry.isMasterUnavailable)
            BATON_CHECK(proxysql::checkGetsReads(m_runtime, readersOf(entry)));
        return proxysql::checkHasNoForeignServer(m_runtime, readersOf(entry), ownRowsOf(entry));
    }

    Status checkDrained(const PublishedMaster &entry, const InstanceKey &server) override
    {
        if (!mayServe(entry))
            return Done{};
        return proxysql::checkLeadsToNone(m_runtime, [&](const proxysql::Row &row) {
            return isAmong(proxysql::serverOf(row), entry.drainedNames.value(server));
        });
    }

    Result<QList<ProxySession>> sessions(const PublishedMaster &entry, bool withDetails) override
    {
        return proxysql::sessionsIn(m_ask, hostgroupOf(entry), withDetails);
    }

    Result<std::optional<ProxyFacts>> settings(const PublishedMaster &entry) override
    {
        if (!mayServe(entry))
            return std::optional<ProxyFacts>();
        BATON_CHECK(read());
        if (!serves(entry))
            return std::optional<ProxyFacts>();
        BATON_CHECK(readVariables());
        ProxyFacts facts;
        facts.followsReadOnly = monitoredReaders(entry).has_value();
        facts.neverMultiplexes = !m_variables.value(u"mysql-multiplexing"_s, true);
        facts.keepsAfterInsert = m_variables.value(u"mysql-auto_increment_delay_multiplex"_s);
        facts.repeatsStatements = m_variables.value(u"mysql-query_retries_on_failure"_s);
        facts.killsSessions = m_variables.value(u"mysql-kill_backend_connection_when_disconnect"_s);
        facts.copiesServers = m_variables.value(u"admin-cluster_mysql_servers_diffs_before_sync"_s)
            && !m_ask(u"SELECT hostname FROM runtime_proxysql_servers"_s).valueOr({}).isEmpty();
        return std::optional(facts);
    }

private:
    using Table = proxysql::Table;
    using Steady = std::chrono::steady_clock;
    using IsServer = std::function<bool(const InstanceKey &)>;

    bool mayServe(const PublishedMaster &entry) const
    {
        return m_options.writerHostgroup != 0 || m_options.writerHostgroups.contains(entry.name);
    }

    Status readVariables()
    {
        BATON_TRY(
            rows,
            m_ask(
                u"SELECT variable_name, variable_value FROM runtime_global_variables WHERE variable_name IN "
                "('mysql-auto_increment_delay_multiplex', 'mysql-multiplexing', "
                "'mysql-query_retries_on_failure', 'mysql-monitor_writer_is_also_reader', "
                "'mysql-kill_backend_connection_when_disconnect', 'admin-cluster_mysql_servers_diffs_before_sync')"_s));
        for (const proxysql::Row &row : std::as_const(rows))
            m_variables.insert(row[u"variable_name"_s],
                               row[u"variable_value"_s] != u"0" && row[u"variable_value"_s] != u"false");
        m_variablesHold = QDeadlineTimer(3s);
        return Done{};
    }

    bool looksLikeReaders(const PublishedMaster &entry)
    {
        if (proxysql::rowsIn(m_loaded, hostgroupOf(entry)).size() < 2) // spares the lookups for all rows
            return false;
        Table own = m_loaded;
        own.removeIf(std::not_fn(ownRowsOf(entry)));
        return proxysql::looksLikeReaders(own, hostgroupOf(entry), readersOf(entry), [&](const proxysql::Row &row) {
            return isAmong(proxysql::serverOf(row), entry.replicaNames);
        });
    }

    /// Whether the server is in the entry's cluster, or is known to have been.
    bool isOwn(const InstanceKey &server, const PublishedMaster &entry)
    {
        QSet<InstanceKey> &known = m_members[entry.name];
        if (known.contains(server))
            return true;
        const QSet<InstanceKey> names = entry.memberNames + entry.replacedNames;
        bool isMember = isAmong(server, names) || entry.readers.contains(server) || masterOf(entry)(server);
        QSet<InstanceKey> addresses;               // an entry lacks those that the backend has not stored yet
        for (const Duration patience : {0s, 1s}) { // all lookups start before one is waited for
            for (const InstanceKey &name : isMember ? QSet<InstanceKey>() : names) {
                for (const QString &address : m_lookups.addressesOf(name.host, patience).value_or(QStringList()))
                    addresses.insert({address, name.port});
            }
            isMember = isMember || isAmong(server, addresses);
        }
        if (isMember)
            known << server;
        return isMember;
    }

    /// `entry` outlives the function.
    proxysql::IsRow ownRowsOf(const PublishedMaster &entry)
    {
        return [this, &entry](const proxysql::Row &row) {
            return isOwn(proxysql::serverOf(row), entry)
                || (proxysql::hostgroupOf(row) == hostgroupOf(entry) && proxysql::hasWithdrawalNote(row));
        };
    }

    /// The rows that changes may touch, and the foreign rows in the entry's hostgroups.
    std::pair<Table, Table> splitForeign(const Table &table, const PublishedMaster &entry)
    {
        const proxysql::IsRow isOwnRow = ownRowsOf(entry);
        const QList<int> hostgroups{hostgroupOf(entry), readersOf(entry)};
        std::pair<Table, Table> parts;
        for (const proxysql::Row &row : table)
            (hostgroups.contains(proxysql::hostgroupOf(row)) && !isOwnRow(row) ? parts.second : parts.first) << row;
        return parts;
    }

    int readersOf(const PublishedMaster &entry) const { return m_options.readerHostgroups.value(entry.name, -1); }

    Status checkReadersAreNotForeign(const PublishedMaster &entry)
    {
        return proxysql::checkIsNotForeign(m_loaded + m_memory, readersOf(entry), ownRowsOf(entry),
                                           u"ProxySQLReaderHostgroups"_s);
    }

    /// Baton deletes the cluster's other rows in a writer hostgroup, so it must not take a reader hostgroup for one.
    Status checkHostgroups(const PublishedMaster &entry)
    {
        const int writers = hostgroupOf(entry), readers = readersOf(entry);
        const QString key =
            m_options.writerHostgroup == 0 ? u"ProxySQLWriterHostgroups"_s : u"ProxySQLWriterHostgroup"_s;
        const QString mistaken =
            u"hostgroup %1 is for %2 in mysql_replication_hostgroups, so nothing is changed; correct %3"_s;
        for (const proxysql::Row &row : std::as_const(m_monitored)) {
            if (row[u"reader_hostgroup"_s].toInt() == writers)
                return Error{ErrorCode::Conflict, mistaken.arg(writers).arg(u"readers"_s, key)};
            if (row[u"writer_hostgroup"_s].toInt() == readers)
                return Error{ErrorCode::Conflict,
                             mistaken.arg(readers).arg(u"writers"_s, u"ProxySQLReaderHostgroups"_s)};
        }
        BATON_CHECK(proxysql::checkIsNotForeign(m_loaded + m_memory, writers, ownRowsOf(entry), key));
        if (monitoredReaders(entry) || m_savedGenerations.contains(entry.name) || !looksLikeReaders(entry))
            return Done{};
        return Error{
            ErrorCode::Conflict,
            u"hostgroup %1 has several servers, as one for readers does, so nothing is changed; correct %2, or leave only the master there"_s
                .arg(writers)
                .arg(key)};
    }

    /// Another leader may have died between loading and saving, and a restart would then bring the old master back.
    Status checkDisk(const PublishedMaster &entry)
    {
        if (entry.isMasterUnavailable || m_savedGenerations.value(entry.name, -1) == entry.generation)
            return Done{};
        BATON_TRY(saved, m_ask(u"SELECT * FROM disk.mysql_servers"_s));
        m_unsaved = m_unsaved || changed(saved, entry) != saved;
        m_savedGenerations.insert(entry.name, entry.generation);
        return Done{};
    }

    Status update(const PublishedMaster &entry)
    {
        m_ending = readersToEnd(entry);
        // For a while, because a load can lift the shunning of a reader that still fails.
        if (publishesReaders(entry) && !entry.isMasterUnavailable
            && !proxysql::hasServerWithTraffic(withPublishedReaders(m_loaded, entry, false), readersOf(entry),
                                               m_runtime))
            m_masterReads.insert(entry.name, QDeadlineTimer(15s));
        if (isUpToDate(entry))
            return Done{};
        BATON_CHECK(write(entry));
        return read();
    }

    /// The reader hostgroup that mysql_replication_hostgroups pairs with the entry's writers.
    std::optional<int> monitoredReaders(const PublishedMaster &entry) const
    {
        for (const proxysql::Row &row : m_monitored) {
            if (row[u"writer_hostgroup"_s].toInt() == hostgroupOf(entry))
                return row[u"reader_hostgroup"_s].toInt();
        }
        return std::nullopt;
    }

    /// The rows of former readers that still have sessions after their grace: ProxySQL moves no pinned session. Also the master's
    /// row once it has drained: the monitor takes the writer row of a master that stalls, and would never ask an OFFLINE_SOFT one again.
    Table readersToEnd(const PublishedMaster &entry)
    {
        Table ending;
        const int hostgroup = readersOf(entry);
        auto &since = m_drained[entry.name];
        const auto before = std::exchange(since, {});
        for (const proxysql::Row &row : entry.readers.isEmpty() ? Table() : m_loaded) {
            const InstanceKey server = proxysql::serverOf(row);
            if (proxysql::hostgroupOf(row) != hostgroup || row[u"status"_s] != u"OFFLINE_SOFT")
                continue;
            since.insert(server, before.value(server, Steady::now()));
            const bool isHealthy = isAmong(server, entry.masterNames) || isAmong(server, entry.replicaNames);
            const bool isDue = Steady::now() - since.value(server) >= sessionGrace(isHealthy, m_options.drainTime);
            const bool isMaster = monitoredReaders(entry) == hostgroup && !entry.isWithdrawn && masterOf(entry)(server);
            const auto isUsed = [&] { return proxysql::hasSessions(m_ask, hostgroup, server); };
            if (isMaster ? isDue || !isUsed() : isDue && isUsed())
                ending << row;
        }
        return ending;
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
        m_runtime = runtime;
        m_memory = memory;
        m_pools.reset();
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
        if (names.isEmpty())
            return false;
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
        const Table loaded = proxysql::activeRows(m_loaded, m_options.writerHostgroup);
        // The monitor deletes the row of a hung master at runtime.
        const bool isDeleted = loaded.isEmpty() && monitoredReaders(entry);
        for (const proxysql::Row &row : isDeleted ? proxysql::activeRows(m_memory, m_options.writerHostgroup) : loaded)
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
        const auto [own, foreign] = splitForeign(table, entry);
        const Table wanted = withEntry(own, entry);
        return wanted == own ? table : wanted + foreign;
    }

    Table withEntry(Table table, const PublishedMaster &entry)
    {
        const IsServer isMaster = masterOf(entry);
        table = proxysql::withRejoined(table, hostgroupOf(entry), [&](const InstanceKey &server) {
            return isMaster(server) ? !entry.isWithdrawn && !entry.onlyRestores : isAmong(server, entry.replicaNames);
        });
        table = withWriter(table, entry);
        if (!entry.onlyRestores && !entry.isWithdrawn)
            table = withoutDrained(withReaders(table, entry), entry);
        return proxysql::withoutReplaced(table, hostgroupOf(entry), [&](const proxysql::Row &row) {
            const InstanceKey server = proxysql::serverOf(row);
            if (!isAmong(server, entry.replacedNames) || isMaster(server) || isAmong(server, entry.replicaNames))
                return false;
            // A former master that is no member any more may serve another cluster, in hostgroups of its own.
            return std::ranges::any_of(table, [&](const proxysql::Row &other) {
                return proxysql::hostgroupOf(other) == proxysql::hostgroupOf(row)
                    && isAmong(proxysql::serverOf(other), entry.memberNames);
            });
        });
    }

    /// For the hostgroups whose servers Baton does not choose.
    Table withoutDrained(const Table &table, const PublishedMaster &entry)
    {
        QSet<InstanceKey> drained;
        for (const QSet<InstanceKey> &names : entry.drainedNames)
            drained += names;
        const auto rowsOf = [&](const QSet<InstanceKey> &names) {
            return [&, names](const proxysql::Row &row) {
                return !(publishesReaders(entry) && proxysql::hostgroupOf(row) == readersOf(entry))
                    && isAmong(proxysql::serverOf(row), names);
            };
        };
        return proxysql::withoutDrained(table, m_runtime, rowsOf(drained),
                                        rowsOf(entry.replicaNames + entry.masterNames));
    }

    bool publishesReaders(const PublishedMaster &entry) const
    {
        return !entry.readers.isEmpty() && m_options.readerHostgroups.contains(entry.name);
    }

    Table withReaders(Table table, const PublishedMaster &entry)
    {
        if (!publishesReaders(entry)) {
            // The monitor applies this variable only to a writer that it has added itself.
            const std::optional<int> monitored = monitoredReaders(entry);
            if (monitored && !entry.isHeld && !m_variables.value(u"mysql-monitor_writer_is_also_reader"_s, true))
                proxysql::leaveReaders(table, {entry.master, masterOf(entry), hostgroupOf(entry), *monitored});
            return table;
        }
        if (!checkReadersAreNotForeign(entry))
            return table;
        table = withPublishedReaders(table, entry, !m_masterReads.value(entry.name).hasExpired());
        for (const proxysql::Row &row : std::as_const(m_ending))
            table = proxysql::withoutSessions(table, row);
        return table;
    }

    Table withPublishedReaders(const Table &table, const PublishedMaster &entry, bool needsMaster)
    {
        QList<proxysql::Reader> readers;
        for (const InstanceKey &key : entry.readers) {
            if (monitoredReaders(entry) == readersOf(entry)
                && entry.writableNames.contains({key.host.toLower(), key.port}))
                continue; // the monitor would make a writer of it
            const auto isReader = [this, key, names = entry.readerNames.value(key)](const InstanceKey &server) {
                return server == key || isAmong(server, names);
            };
            readers << proxysql::Reader{key, isReader};
        }
        const IsServer isMaster = masterOf(entry);
        if (readers.isEmpty() || needsMaster)
            readers << proxysql::Reader{entry.master, isMaster};
        return proxysql::withLentWeights(
            proxysql::withOnlyReaders(table, readersOf(entry), readers), readersOf(entry),
            [&](const proxysql::Row &row) { return needsMaster && isMaster(proxysql::serverOf(row)); });
    }

    IsServer masterOf(const PublishedMaster &entry)
    {
        QSet<InstanceKey> names = entry.masterNames;
        const Duration patience = entry.ipv4.isEmpty() && entry.ipv6.isEmpty() ? 1s : 0s;
        for (const QString &address : m_lookups.addressesOf(entry.master.host, patience).value_or(QStringList()))
            names.insert({address, entry.master.port});
        return [this, master = entry.master, names](const InstanceKey &server) {
            return server == master || isAmong(server, names);
        };
    }

    Table withWriter(Table table, const PublishedMaster &entry)
    {
        const std::optional<int> monitored = monitoredReaders(entry);
        // The monitor decides whether the master is a reader too.
        const proxysql::Writer writer{entry.master, masterOf(entry), hostgroupOf(entry),
                                      monitored ? 0 : m_options.readerHostgroup};
        // During a hold, another server in the writer hostgroup may be the new master, which the monitor has found first.
        if (monitored && !holds(entry))
            table = proxysql::besideMonitor(
                table, writer, *monitored, entry.isWithdrawn,
                [&](const InstanceKey &server) { return isAmong(server, entry.replicaNames); },
                splitForeign(m_memory, entry).first);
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

    /// The monitor moves a read-only or silent master to the readers, and back when it is writable. Only the rows of other servers count then.
    bool isLoaded(const PublishedMaster &entry)
    {
        Table wanted = changed(m_loaded, entry), loaded = m_loaded;
        const std::optional<int> monitored = monitoredReaders(entry);
        const IsServer isMaster = masterOf(entry);
        if (entry.isMasterUnavailable && !entry.isHeld && !entry.isWithdrawn && monitored
            && std::ranges::any_of(proxysql::onlineIn(m_loaded, *monitored), isMaster)) {
            for (Table *table : {&wanted, &loaded})
                table->removeIf([&isMaster](const proxysql::Row &row) { return isMaster(proxysql::serverOf(row)); });
        }
        return wanted == loaded;
    }

    Status execute(const QString &statement) const
    {
        if (m_permit)
            BATON_CHECK(m_permit());
        BATON_CHECK(m_ask(statement));
        return Done{};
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
            if (const auto done = execute(statement); !done.ok()) {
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
            const auto done = execute(m_memoryEdits.first());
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
        if (monitoredReaders(entry))
            return Error{
                ErrorCode::Conflict,
                u"its monitor does not keep %2 as the only writer of hostgroup %1; see monitor.mysql_server_read_only_log there"_s
                    .arg(group, entry.master.toString())};
        return Error{ErrorCode::Conflict,
                     u"hostgroup %1 does not keep the change for %2; find the other program that writes it"_s.arg(
                         group, entry.master.toString())};
    }

    const ProxySqlOptions m_options;
    const ProxySqlAdmin m_ask;
    ChangePermit m_permit;
    HostLookups m_lookups;
    PublishedMasters m_entries; ///< as last delivered
    Table m_runtime, m_loaded, m_memory, m_monitored;
    std::optional<Table> m_pools; ///< stats_mysql_connection_pool, once for each reading
    ConnectionErrors m_errors;
    QHash<QString, QSet<InstanceKey>> m_members; ///< by entry: see isOwn()
    Table m_ending;                              ///< see readersToEnd()
    QHash<QString, QHash<InstanceKey, Steady::time_point>>
        m_drained; ///< by entry: since when its former readers are offline
    QHash<QString, QDeadlineTimer>
        m_masterReads; ///< by entry: while its master stands in for readers that get no traffic
    QDeadlineTimer m_readingHolds;
    QHash<QString, bool> m_variables; ///< whether each is on
    QDeadlineTimer m_variablesHold;
    QHash<QString, qint64> m_savedGenerations; ///< by entry: see checkDisk()
    QStringList m_memoryEdits;                 ///< statements that are due after a load
    bool m_unsaved = false;                    ///< after its restart it might run with the old master again
    bool m_isOwnerSettled = false; ///< the cluster of ProxySQLWriterHostgroup was found, or reported as missing
};

} // namespace

std::unique_ptr<Destination> openProxySql(const ProxySqlOptions &options, ProxySqlAdmin admin,
                                          HostLookups::Resolve resolve)
{
    return std::make_unique<ProxySql>(options, std::move(admin), std::move(resolve));
}

} // namespace baton
