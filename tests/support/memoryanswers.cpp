// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryanswers.h"

#include "server/mysql/servererror.h"

#include <QHash>
#include <QRegularExpression>
#include <algorithm>
#include <mutex>
#include <unordered_map>

namespace baton::test {

using namespace Qt::StringLiterals;

namespace {

using Thread = MemoryServer::Thread;

constexpr int kSyntaxError = 1064;
constexpr int kNotOwner = 1095;
constexpr int kNoTable = 1146;
constexpr int kUnknownVariable = 1193;
constexpr int kNoSource = 1200;
constexpr int kDamagedRelayLog = 1201;
constexpr int kLockWaitTimeout = 1205;
const QString kCoordinator = u"6"_s; ///< the session of a parallel applier
constexpr int kNoEvent = 1539;
constexpr int kHasLogged = 1956;
constexpr int kTransactionSize = 100;

QRegularExpressionMatch matched(const QString &pattern, const QString &text)
{
    static std::mutex mutex;
    static QHash<QString, QRegularExpression> compiled; // compiling costs more than all the rest
    const std::lock_guard lock(mutex);
    const auto known = compiled.constFind(pattern);
    if (known != compiled.cend())
        return known->match(text);
    return compiled
        .insert(pattern,
                QRegularExpression(pattern,
                                   QRegularExpression::CaseInsensitiveOption
                                       | QRegularExpression::DotMatchesEverythingOption))
        ->match(text);
}

QString wordOf(Thread thread)
{
    return thread == Thread::Running ? u"Yes"_s : thread == Thread::Stopped ? u"No"_s : u"Connecting"_s;
}

/// The end of its binary log after so many transactions.
QString placeAfter(qsizetype transactions)
{
    return QString::number(4 + kTransactionSize * transactions);
}

qsizetype transactionsBefore(const QString &place)
{
    return (place.toLongLong() - 4) / kTransactionSize;
}

Answer done(const ResultSet &set = {})
{
    return {{set}, {}};
}

Answer refused(int number, const QString &text)
{
    return {{}, errorOf(number, text)};
}

/// One row.
ResultSet row(const Cells &cells)
{
    QStringList columns;
    ResultSet::Row values;
    for (const auto &[column, value] : cells) {
        columns << column;
        values << value;
    }
    return ResultSet(columns, {values});
}

/// The cells with what the server says in place of the model.
Cells saidBy(const MemoryServer &server, Cells cells)
{
    for (auto &[column, value] : cells) {
        if (const auto said = server.says.find(column); said != server.says.end())
            value = said->second;
    }
    return cells;
}

/// The names and values of variables.
ResultSet table(const Cells &values)
{
    QList<ResultSet::Row> rows;
    for (const auto &[name, value] : values)
        rows << ResultSet::Row{name, value};
    return ResultSet({u"Variable_name"_s, u"Value"_s}, rows);
}

/// The answer about a table whose rows the model does not have: its columns.
ResultSet nothingOf(const QString &items)
{
    QStringList columns;
    for (const QString &item : splitSql(items, u','))
        columns << matched(u"(\\w+)$"_s, item).captured(1);
    return ResultSet(columns, {});
}

/// A text in MySQL's newer words, in those of the server.
QString inWordsOf(const MemoryServer &server, QString text)
{
    return server.isMariaDb() ? text.replace(u"Source"_s, u"Master"_s)
                                    .replace(u"Replica"_s, u"Slave"_s)
                                    .replace(u"source"_s, u"master"_s)
                                    .replace(u"replica"_s, u"slave"_s)
                              : text;
}

Cells linkStatus(const MemoryServer &server, const MemoryServer *source)
{
    const MemoryServer::Link &link = server.link;
    const auto placeOf = [&](const GtidSet &has, bool isInNext) {
        return placeAfter((source != nullptr ? passedIn(*source, has, server) : 0) + int(isInNext));
    };
    const bool lacksRelayLogInfo = link.isDamaged && server.isMariaDb() && !link.hasPositions;
    const QString file = link.hasPositions ? (source != nullptr ? *source : server).logName() : u""_s;
    const GtidSet received = server.executed.united(link.retrieved);
    const bool isApplied = link.relayLog.isEmpty();
    const bool applies = link.applier != Thread::Stopped;
    const QString sqlError = link.applierError.isEmpty() || isApplied ? u"0"_s : u"1062"_s;
    const bool isPreparing = server.isMariaDb() && link.receiver == Thread::Connecting && link.isInHandshake;
    // MySQL's coordinator has read all when one of its workers has the last transaction in hand.
    const bool isRead = isApplied || (!server.isMariaDb() && link.relayLog.size() == 1 && link.delay == 0);
    const QString ioError = link.receiverError == 0 ? QString()
        : link.receiverError == memoryWords(server).purged
        ? u"Got fatal error 1236 from source when reading data from binary log: it has purged what is needed"_s
        : link.receiverError == kLacksKey
        ? u"Error connecting to source: Authentication plugin 'caching_sha2_password' reported error: Authentication requires secure connection."_s
        : u"Error connecting to source"_s;
    Cells cells{{u"Source_Host"_s, link.source.host},
                {u"Source_Port"_s, QString::number(link.source.port)},
                {u"Source_User"_s, u"repl"_s},
                {u"Connect_Retry"_s, QString::number(std::max<qint64>(1, server.connectRetry / 1s))},
                {u"Source_Log_File"_s, file},
                {u"Read_Source_Log_Pos"_s, link.hasPositions ? placeOf(received, link.lacksRest) : u"4"_s},
                {u"Relay_Source_Log_File"_s, file},
                {u"Exec_Source_Log_Pos"_s, link.hasPositions ? placeOf(server.executed, false) : u"0"_s},
                {u"Relay_Log_File"_s, lacksRelayLogInfo ? u""_s : u"relay.00000%1"_s.arg(link.isRelayLogNew ? 1 : 2)},
                {u"Relay_Log_Pos"_s,
                 lacksRelayLogInfo ? u"0"_s : placeAfter(link.retrieved.intersected(server.executed).count())},
                {u"Replica_IO_Running"_s, isPreparing ? u"Preparing"_s : wordOf(link.receiver)},
                {u"Replica_SQL_Running"_s, wordOf(link.applier)},
                {u"Last_IO_Errno"_s, QString::number(link.receiverError)},
                {u"Last_IO_Error"_s, inWordsOf(server, ioError)},
                {u"Last_SQL_Errno"_s, link.isDamaged && link.showsDamage ? u"13124"_s : sqlError},
                {u"Last_SQL_Error"_s, isApplied ? QString() : link.applierError},
                {u"SQL_Delay"_s, QString::number(link.delay)},
                {u"Until_Condition"_s, link.until < 0 ? u"None"_s : u"Source"_s},
                {u"Replica_SQL_Running_State"_s,
                 !applies     ? QString()
                     : isRead ? u"Replica has read all relay log; waiting for more updates"_s
                              : u"Waiting for a lock"_s}};
    for (auto &cell : cells)
        cell.first = inWordsOf(server, cell.first);
    cells.append({u"Replicate_Ignore_Table"_s, link.ignoredTable});
    return saidBy(server, cells + memoryWords(server).link(server));
}

ResultSet replicaStatus(const MemoryServer &server, const MemoryServer *source)
{
    if (!server.link.exists())
        return {};
    const Cells own = linkStatus(server, source);
    QStringList columns;
    for (const auto &cell : own)
        columns << cell.first;
    const auto valuesOf = [](const Cells &cells) {
        ResultSet::Row values;
        for (const auto &cell : cells)
            values << cell.second;
        return values;
    };
    QList<ResultSet::Row> rows{valuesOf(own)};
    for (const auto &[channel, link] : server.otherLinks) {
        MemoryServer seen = server;
        seen.link = link;
        seen.link.channel = channel;
        rows << valuesOf(linkStatus(seen, nullptr));
    }
    return ResultSet(columns, rows);
}

/// Facts that both families tell.
Cells factsOf(const MemoryServer &server)
{
    return {{u"hostname"_s, server.key.host},
            {u"report_host"_s, server.key.host},
            {u"report_port"_s, QString::number(server.key.port)},
            {u"listen_port"_s, QString::number(server.key.port)},
            {u"data_directory"_s, u"/data/"_s + server.key.host},
            {u"log_bin"_s, u"1"_s},
            {u"log_replica_updates"_s, u"1"_s},
            {u"account"_s, u"baton@%"_s},
            {u"server_id"_s, QString::number(server.serverId)},
            {u"binlog_format"_s, u"ROW"_s},
            {u"binlog_row_image"_s, u"FULL"_s},
            {u"local_now"_s, u"260301 12:00:00"_s},
            {u"user"_s, u"baton"_s}};
}

/// NULL while no applier runs, -1 where it has not come so far in time.
std::optional<QString> waited(const MemoryServer &server, const Neighbours &others, const QString &position)
{
    if (server.link.applier == Thread::Stopped || !others.source)
        return std::nullopt;
    const qint64 reached = placeAfter(passedIn(*others.source, server.executed, server)).toLongLong();
    return reached >= position.toLongLong() ? u"0"_s : u"-1"_s;
}

/// The last transaction before that place in its binary log.
QString positionAt(const MemoryServer &server, qint64 place)
{
    const qsizetype count = std::min<qsizetype>((place - 4) / kTransactionSize, server.log.size());
    return toMariaDb(server.log.value(count - 1));
}

/// The items of a SELECT and their names. Baton asks the same again and again.
const QList<std::pair<QString, QString>> &itemsOf(const QString &text)
{
    static std::mutex mutex;
    static std::unordered_map<QString, QList<std::pair<QString, QString>>> known;
    const std::lock_guard lock(mutex);
    const auto [found, isNew] = known.try_emplace(text);
    for (const QString &item : isNew ? splitSql(text, u',') : QStringList())
        found->second << std::pair(item, matched(u" AS (\\w+)$"_s, item).captured(1));
    return found->second;
}

/// As SELECT tells it, unlike SHOW.
QString valueOf(const QString &variable)
{
    return variable == u"ON" ? u"1"_s : variable == u"OFF" ? u"0"_s : variable;
}

Answer select(const MemoryServer &server, const Neighbours &others, const QString &items)
{
    const Cells facts = memoryWords(server).facts(server) + factsOf(server);
    const QString wait = u"^%1\\('[^']*', (\\d+)"_s.arg(QLatin1StringView(memoryWords(server).positionWait));
    Cells cells;
    for (const auto &asked : itemsOf(items)) {
        const QString &item = asked.first;
        const QString &name = asked.second;
        const auto fact =
            std::find_if(facts.cbegin(), facts.cend(), [&name](const auto &one) { return one.first == name; });
        if (item.startsWith(u'\''))
            cells << std::pair(name, unquoted(item.section(u" AS "_s, 0, 0)));
        else if (name == u"unix_now")
            cells << std::pair(name, QString::number(unixTimeAt(others.now)));
        else if (item == u"1")
            cells << std::pair(item, item);
        else if (const auto m = matched(wait, item); m.hasMatch())
            cells << std::pair(name, waited(server, others, m.captured(1)));
        else if (const auto place = matched(u"^BINLOG_GTID_POS\\('[^']*', (\\d+)\\)"_s, item);
                 place.hasMatch() && server.isMariaDb())
            cells << std::pair(name, positionAt(server, place.captured(1).toLongLong()));
        else if (item.startsWith(u"@@GLOBAL.gtid_slave_pos ") && server.isMariaDb())
            cells << std::pair(name, toMariaDb(server.applied));
        else if (item.startsWith(u"@@GLOBAL.server_id "))
            cells << std::pair(name, QString::number(server.serverId));
        else if (fact != facts.cend())
            cells << *fact;
        else if (server.variables.contains(name))
            cells << std::pair(name, valueOf(server.variables.at(name)));
        else
            return refused(kUnknownVariable, u"Unknown system variable '%1'"_s.arg(item));
    }
    return done(row(saidBy(server, cells)));
}

Answer alterEvent(MemoryServer &server, const QRegularExpressionMatch &asked)
{
    const auto event = server.events.find(asked.captured(1) + u'.' + asked.captured(2));
    if (event == server.events.end())
        return refused(kNoEvent, u"Unknown event '%1'"_s.arg(asked.captured(2)));
    event->second.status = asked.captured(3) == u"ENABLE" ? u"ENABLED"_s : u"SLAVESIDE_DISABLED"_s;
    event->second.isOwn = true;
    if (asked.hasCaptured(4))
        event->second.comment = asked.captured(4);
    return done();
}

/// Kept among the variables, because a restart ends it.
const QString kReadOnlyWasSet = u"read_only was set"_s;

Answer selectFrom(const MemoryServer &server, const QString &items, const QString &from)
{
    if (from == u"mysql.user" && items == u"User AS account")
        return done(row({{u"account"_s, u"repl"_s}}));
    if (from == u"information_schema.EVENTS")
        return done(eventsOf(server));
    if (from == u"information_schema.USER_PRIVILEGES")
        return done(ResultSet({u"account"_s, u"ignores"_s}, {{u"'admin'@'%'"_s, u"1"_s}, {u"'app'@'%'"_s, u"0"_s}}));
    if (from.startsWith(u"performance_schema.replication_") && server.link.lacksRest)
        return done(row({{u"channel_name"_s, QString()}, {u"lacks_rest"_s, u"1"_s}, {u"coordinator"_s, kCoordinator}}));
    if (items == u"1 AS made_writable" && server.variables.contains(kReadOnlyWasSet) && !server.isOn(u"read_only"_s))
        return done(row({{u"made_writable"_s, u"1"_s}}));
    const bool isReplica = server.link.exists();
    if (from == u"mysql.slave_master_info") {
        if (server.isMariaDb())
            return refused(kNoTable, u"Table '%1' doesn't exist"_s.arg(from));
        if (items.startsWith(u"COUNT"))
            return done(row({{u"credentials"_s, isReplica ? u"1"_s : u"0"_s}}));
        if (isReplica)
            return done(row({{u"User_name"_s, u"repl"_s}, {u"User_password"_s, u"secret"_s}}));
    }
    if (items == u"HEARTBEAT_INTERVAL AS Value" && isReplica)
        return done(row({{u"Value"_s, server.link.heartbeat}}));
    return done(nothingOf(items));
}

Answer setGlobal(MemoryServer &server, const QString &name, const QString &value)
{
    if (server.isMariaDb() && name == u"gtid_slave_pos") {
        if (!server.stands())
            return refused(memoryWords(server).mustStand,
                           u"This operation cannot be performed as you have a running slave"_s);
        server.applied = value == u"@@gtid_current_pos" ? server.position() : fromMariaDb(value);
        server.link.applierError.clear();
        return done();
    }
    if (!server.isMariaDb() && name == u"gtid_purged") {
        server.purged = server.purged.united(GtidSet::parse(value).valueOr({}));
        server.executed = server.executed.united(server.purged);
        return done();
    }
    if (server.isMariaDb() && name == u"gtid_binlog_state")
        return server.executed.isEmpty() ? done() : refused(kHasLogged, u"A GTID has been logged"_s);
    const auto variable = server.variables.find(name);
    if (variable == server.variables.end())
        return refused(kUnknownVariable, u"Unknown system variable '%1'"_s.arg(name));
    const auto condition = matched(u"^IF\\(@@GLOBAL.server_(?:id|uuid) = '?([-\\w]+)'?, 'ON'"_s, value);
    if (const QString id = condition.captured(1); !id.isEmpty() && id != server.uuid && id.toUInt() != server.serverId)
        return done();
    const QString set = condition.hasMatch() ? u"ON"_s : value;
    const bool closes = name.endsWith(u"read_only"_s) && (set == u"ON" || set == u"1");
    if (server.locksTables && closes)
        return refused(kLockWaitTimeout, u"Lock wait timeout exceeded; try restarting transaction"_s);
    if (closes && (server.diskIsFull || (!server.waiting.isEmpty() && !server.isOn(name))))
        return waitsFor(kWaitsForCommits.toString());
    variable->second = set;
    if (name == u"read_only")
        server.variables[kReadOnlyWasSet] = u"ON"_s;
    if (name == u"super_read_only" && server.isOn(name))
        server.variables[u"read_only"_s] = u"ON"_s;
    if (name == u"read_only" && !server.isOn(name) && !server.isMariaDb())
        server.variables[u"super_read_only"_s] = u"OFF"_s;
    return done();
}

Answer changeLink(MemoryServer &server, const QString &options, Mono now)
{
    MemoryServer::Link &link = server.link;
    const QString side = QString::fromLatin1(memoryWords(server).side);
    QMap<QString, QString> values;
    for (const QString &option : splitSql(options, u','))
        values.insert(option.section(u'=', 0, 0).trimmed().toUpper(), unquoted(option.section(u'=', 1).trimmed()));
    if (const int number = memoryWords(server).refusesChange(link, values.keys()); number != 0)
        return refused(number, u"This operation cannot be performed with a running replica thread"_s);
    if (link.isDamaged && server.isMariaDb())
        return refused(kDamagedRelayLog, u"Could not initialize master info structure"_s);
    if (std::exchange(server.linkChangedAt, server.isOn(u"sync_master_info"_s) ? kNever : now) + kUnsyncedFor <= now)
        server.syncedLink = link;
    const bool dropsRelayLog = link.stands() && !values.contains(u"RELAY_LOG_FILE"_s);
    if (dropsRelayLog && values.contains(side + u"_HOST"_s))
        link.hasPositions = values.contains(side + u"_LOG_FILE"_s);
    if (dropsRelayLog)
        server.dropRelayLog();
    const InstanceKey before = link.source;
    link.source.host = values.value(side + u"_HOST"_s, before.host);
    link.source.port = values.value(side + u"_PORT"_s, QString::number(before.port)).toInt();
    if (link.source != before)
        link.sourceUuid.clear();
    link.delay = values.value(side + u"_DELAY"_s, QString::number(link.delay)).toLongLong();
    link.heartbeat = values.value(side + u"_HEARTBEAT_PERIOD"_s, MemoryServer::Link().heartbeat);
    if (const QString gtid = values.value(server.isMariaDb() ? u"MASTER_USE_GTID"_s : u"SOURCE_AUTO_POSITION"_s);
        !gtid.isEmpty())
        link.usesGtid = gtid != u"0" && gtid != u"no";
    link.fetchesKey = values.value(u"GET_%1_PUBLIC_KEY"_s.arg(side), u"%1"_s.arg(int(link.fetchesKey))) == u"1";
    link.receiverError = 0;
    if (server.isMariaDb())
        link.until = -1;
    return done();
}

Answer startOrStop(MemoryServer &server, const Neighbours &others, bool starts, const QString &thread)
{
    if (starts && !server.link.exists())
        return refused(kNoSource, inWordsOf(server, u"The server is not configured as replica"_s));
    server.link.showsDamage = server.link.isDamaged && !server.isMariaDb() && (starts || server.link.showsDamage);
    if (starts && server.link.isDamaged)
        return refused(kDamagedRelayLog, u"Could not initialize master info structure"_s);
    const bool receiver = thread.toUpper() != u"SQL_THREAD";
    const bool applier = thread.toUpper() != u"IO_THREAD";
    if (starts) {
        server.startReplication(receiver, applier);
        return done();
    }
    // The applier stops when its transaction is done; until then the statement waits.
    const bool commits = server.awaitedReplicas() > others.acknowledging && server.log.endsWith(server.link.next());
    const bool waits = applier && server.link.applier == Thread::Running
        && (commits || server.waitsForLock() || server.holdsBeginning() || server.isInLongStatement);
    server.link.applierStops = waits;
    server.link.receiverStops = receiver && waits && !server.isMariaDb();
    server.stopReplication(receiver && !server.link.receiverStops, applier && !waits);
    return done();
}

ResultSet globalStatus(const MemoryServer &server, const Neighbours &others)
{
    const QString side = server.isMariaDb() ? u"master"_s : u"source"_s;
    Cells values{{u"Uptime"_s, QString::number((others.now - server.started) / 1s)},
                 {u"Threads_connected"_s, QString::number(sessionCountOf(server, others))}};
    if (server.variables.contains(u"rpl_semi_sync_%1_enabled"_s.arg(side)))
        values << Cells{
            {u"Rpl_semi_sync_%1_status"_s.arg(side), server.awaitedReplicas() > 0 ? u"ON"_s : u"OFF"_s},
            {u"Rpl_semi_sync_%1_clients"_s.arg(side), QString::number(others.acknowledging + others.unheard)},
            {u"Rpl_semi_sync_%1_wait_sessions"_s.arg(side), QString::number(server.waiting.size())},
            {u"Rpl_semi_sync_%1_yes_tx"_s.arg(side), QString::number(server.acknowledgedCommits)},
            {u"Rpl_semi_sync_%1_no_tx"_s.arg(side), QString::number(server.unacknowledgedCommits)},
            {inWordsOf(server, u"Rpl_semi_sync_replica_status"_s), server.link.acknowledges ? u"ON"_s : u"OFF"_s}};
    if (server.isMariaDb())
        values << Cells{{u"Binlog_snapshot_file"_s, server.logName()},
                        {u"Binlog_snapshot_position"_s, placeAfter(server.log.size() - server.waiting.size())}};
    if (server.isGaleraNode)
        values << Cells{{u"wsrep_cluster_state_uuid"_s, server.uuid},
                        {u"wsrep_cluster_status"_s, u"Primary"_s},
                        {u"wsrep_local_state"_s, u"4"_s}};
    return table(values);
}

/// Of each transaction that is not applied yet the event that names it.
ResultSet relayLogEvents(const MemoryServer &server)
{
    if (server.link.isDamaged)
        return ResultSet({u"Info"_s}, {});
    QList<ResultSet::Row> rows{{u"Binlog ver: 4"_s}};
    for (const QString &gtid : server.link.relayLog)
        rows << ResultSet::Row{server.isMariaDb() ? u"BEGIN GTID "_s + toMariaDb(gtid)
                                                  : u"SET @@SESSION.GTID_NEXT= '%1'"_s.arg(gtid)};
    return ResultSet({u"Info"_s}, rows);
}

Answer show(const MemoryServer &server, const Neighbours &others, const QString &statement)
{
    if (statement.startsWith(u"SHOW RELAYLOG EVENTS "))
        return done(relayLogEvents(server));
    const MemoryWords &words = memoryWords(server);
    if (statement == QLatin1StringView(words.replicaStatus))
        return done(replicaStatus(server, others.source));
    if (statement == QLatin1StringView(words.logStatus))
        return done(row({{u"File"_s, server.logName()}, {u"Position"_s, placeAfter(server.log.size())}}));
    if (statement == QLatin1StringView(words.replicaHosts)) {
        QList<ResultSet::Row> rows;
        for (const MemoryServer *replica : others.replicas)
            rows << ResultSet::Row{QString::number(replica->serverId), replica->key.host,
                                   QString::number(replica->key.port)};
        return done(ResultSet({u"Server_id"_s, u"Host"_s, u"Port"_s}, rows));
    }
    if (statement == u"SHOW GRANTS")
        return done(row({{u"Grants for baton@%"_s, u"GRANT ALL PRIVILEGES ON *.* TO `baton`@`%`"_s}}));
    if (statement == u"SHOW BINARY LOGS")
        return done(row({{u"Log_name"_s, u"binlog.000001"_s}}));
    if (statement.startsWith(u"SHOW GLOBAL STATUS"))
        return done(globalStatus(server, others));
    if (statement == u"SHOW STATUS LIKE 'Slave_heartbeat_period'" && server.isMariaDb())
        return done(table({{u"Slave_heartbeat_period"_s, server.link.exists() ? server.link.heartbeat : u"0.000"_s}}));
    if (statement.startsWith(u"SHOW GLOBAL VARIABLES")) {
        Cells values;
        for (const auto &[name, value] : server.variables) {
            if (name.startsWith(u"rpl_semi_sync_") || name == u"offline_mode" || name == u"max_connections")
                values << std::pair(name, value);
        }
        return done(table(values));
    }
    return refused(kSyntaxError, u"The fleet in memory does not know: "_s + statement);
}

} // namespace

qint64 unixTimeAt(Mono now)
{
    constexpr qint64 kEpoch = 1'800'000'000;
    return kEpoch + (now == kNever ? 0 : now.time_since_epoch() / 1s);
}

Answer waitsFor(const QString &state)
{
    return {{}, errorOf(kWaits, state)};
}

Error errorOf(int number, const QString &text)
{
    return {errorCodeOf(number), text, number};
}

Answer answerTo(MemoryServer &server, const Neighbours &others, const QString &statement)
{
    const MemoryWords &words = memoryWords(server);
    const auto with = [](const char *pattern, const char *word) {
        return QString::fromLatin1(pattern).arg(QLatin1StringView(word));
    };
    if (const auto m = matched(u"^SELECT (.*?) FROM (\\S+)"_s, statement); m.hasMatch())
        return selectFrom(server, m.captured(1), m.captured(2));
    if (const auto m = matched(u"^SELECT (.*)$"_s, statement); m.hasMatch())
        return select(server, others, m.captured(1));
    if (statement.startsWith(u"SHOW "))
        return show(server, others, statement);
    if (const auto m = matched(u"^SET GLOBAL (\\w+) *= *(.*)$"_s, statement); m.hasMatch())
        return setGlobal(server, m.captured(1).toLower(), unquoted(m.captured(2)));
    if (const auto m = matched(with("^(START|STOP) %1 ?(\\w*)$", words.replica), statement); m.hasMatch())
        return startOrStop(server, others, m.captured(1) == u"START", m.captured(2));
    if (const auto m = matched(with("^START %1 UNTIL .*_LOG_POS=(\\d+)$", words.replica), statement); m.hasMatch()) {
        server.startReplication(true, true, transactionsBefore(m.captured(1)));
        return done();
    }
    if (const auto m = matched(with("^%1 (.*)$", words.change), statement); m.hasMatch())
        return changeLink(server, m.captured(1), others.now);
    if (statement.startsWith(with("RESET %1", words.replica))) {
        if (!server.link.stands())
            return refused(words.mustStand, u"This operation cannot be performed with running replication threads"_s);
        const InstanceKey source = std::exchange(server.link, {}).source;
        server.link.source = statement.endsWith(u" ALL") ? InstanceKey() : source;
        return done();
    }
    if (const auto m = matched(
            u"^ALTER DEFINER=\\S+ EVENT `(\\w+)`.`(\\w+)` (ENABLE|DISABLE ON SLAVE)(?: COMMENT '(.*)')?$"_s, statement);
        m.hasMatch())
        return alterEvent(server, m);
    if (const auto m = matched(u"^SET GTID_NEXT = '(.*)'$"_s, statement); m.hasMatch() && !server.isMariaDb()) {
        if (m.captured(1) != u"AUTOMATIC") // an empty transaction follows
            server.commitReplicated(m.captured(1));
        return done();
    }
    if (statement == u"RESET BINARY LOGS AND GTIDS" && !server.isMariaDb()) {
        server.log.clear();
        server.executed = server.purged = {};
        return done();
    }
    if (statement.startsWith(u"drop view if exists ")) { // a Pseudo-GTID entry
        server.commit();
        return done();
    }
    // A compound statement is as good as the one for whose sake it is sent.
    if (const auto m = matched(u"^BEGIN NOT ATOMIC .*\\b(START|STOP) SLAVE( IO_THREAD)?;"_s, statement);
        m.hasMatch() && server.isMariaDb())
        return startOrStop(server, others, m.captured(1) == u"START", m.captured(2).trimmed());
    if (const auto m = matched(u"^KILL (\\d+)$"_s, statement); m.hasMatch()) {
        const qint64 id = m.captured(1).toLongLong();
        if (server.privileged.contains(id))
            return refused(kNotOwner, u"You are not owner of thread %1"_s.arg(id));
        server.clients.erase(id);
        if (m.captured(1) == kCoordinator && std::exchange(server.link.lacksRest, false))
            server.stopReplication(server.link.receiverStops, true);
        return done();
    }
    if (matched(u"^(KILL|FLUSH) |^(BEGIN|COMMIT)$"_s, statement).hasMatch()
        || (server.isMariaDb() && matched(u"^(BACKUP STAGE|UNLOCK TABLES)"_s, statement).hasMatch()))
        return done();
    return refused(kSyntaxError, u"The fleet in memory does not know: "_s + statement);
}

} // namespace baton::test
