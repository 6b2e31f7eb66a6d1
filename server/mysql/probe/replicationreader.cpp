// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/probe/replicationreader.h"

#include <algorithm>

namespace baton {

namespace {

ThreadState threadState(const QString &text)
{
    if (text == u"Yes")
        return ThreadState::Running;
    return text == u"No" ? ThreadState::Stopped : ThreadState::Other;
}

Stall waitOf(const QString &ioState)
{
    if (ioState.contains(u"for disk space"))
        return Stall::DiskFull;
    return ioState.contains(u"relay log space") ? Stall::RelayLogLimit : Stall::None;
}

/// The name that a server uses for a column, of the two there are.
ColumnName either(const ResultSet &set, const ColumnName &newer, const ColumnName &older)
{
    return set.has(newer) ? newer : older;
}

bool isYes(const QString &text)
{
    return text.compare(u"Yes", Qt::CaseInsensitive) == 0;
}

/// Age of `Last_IO_Error_Timestamp` by the server's own clock, both `yymmdd hh:mm:ss` in its system time zone.
std::optional<qint64> errorAge(const QString &stamp, const QString &localNow)
{
    if (stamp.isEmpty())
        return std::nullopt;
    // Before 10 o'clock servers pad the hour with a blank.
    const auto parse = [](QString text) {
        if (text.size() > 7 && text.at(7) == u' ')
            text[7] = u'0';
        return fromSqlText(QStringLiteral("20%1-%2-%3").arg(text.left(2), text.mid(2, 2), text.mid(4)));
    };
    const Wall at = parse(stamp);
    const Wall now = parse(localNow);
    if (at == Wall{} || now == Wall{})
        return std::nullopt;
    return std::chrono::duration_cast<std::chrono::seconds>(now - at).count();
}

GtidUse gtidUse(const ResultSet &set, qsizetype row)
{
    if (set.flag(u"Auto_Position", row))
        return GtidUse::MySql;
    const QString use = set.text(u"Using_Gtid", row);
    return use.isEmpty() || use == u"No" ? GtidUse::None : GtidUse::MariaDb;
}

/// A member of a group has channels that the group itself runs; they lead to no master.
bool isGroupsOwn(const QString &channel)
{
    return channel.startsWith(u"group_replication_", Qt::CaseInsensitive);
}

QString channelName(const ResultSet &set, qsizetype row)
{
    return set.text(either(set, u"Channel_Name", u"Connection_name"), row);
}

/// All filters that leave out a part of the master's data, or put it under another name.
QString filtersOf(const ResultSet &set, qsizetype row)
{
    struct Filter {
        ColumnName column;
        QStringView name;
    };
    const std::initializer_list<Filter> kFilters{{u"Replicate_Do_DB", u"Replicate_Do_DB"},
                                                 {u"Replicate_Ignore_DB", u"Replicate_Ignore_DB"},
                                                 {u"Replicate_Do_Table", u"Replicate_Do_Table"},
                                                 {u"Replicate_Ignore_Table", u"Replicate_Ignore_Table"},
                                                 {u"Replicate_Wild_Do_Table", u"Replicate_Wild_Do_Table"},
                                                 {u"Replicate_Wild_Ignore_Table", u"Replicate_Wild_Ignore_Table"},
                                                 {u"Replicate_Rewrite_DB", u"Replicate_Rewrite_DB"},
                                                 {u"Replicate_Do_Domain_Ids", u"Replicate_Do_Domain_Ids"},
                                                 {u"Replicate_Ignore_Domain_Ids", u"Replicate_Ignore_Domain_Ids"}};
    QStringList filters;
    for (const auto &[column, name] : kFilters) {
        if (const QString value = set.text(column, row); !value.isEmpty())
            filters << QStringLiteral("%1=%2").arg(name, value);
    }
    // The ids of retired servers are often ignored, which leaves nothing out.
    const QString sourceId = set.text(either(set, u"Source_Server_Id", u"Master_Server_Id"), row);
    if (const QString ids = set.text(u"Replicate_Ignore_Server_Ids", row);
        !ids.isEmpty() && ids.split(QStringLiteral(", ")).contains(sourceId))
        filters << QStringLiteral("Replicate_Ignore_Server_Ids=") + sourceId;
    return filters.join(QStringLiteral("; "));
}

/// Updates `link`, which has what was known of it before: all fields but the channel and `master`, see nameOf().
void readLink(const ResultSet &set, qsizetype row, const QString &localNow, Replication &link)
{
    const auto update = [&](QString &text, const ColumnName &newer, const ColumnName &older) {
        set.update(text, either(set, newer, older), row);
    };
    const auto number = [&](const ColumnName &newer, const ColumnName &older) {
        return set.number(either(set, newer, older), row);
    };
    const auto state = [&](const ColumnName &newer, const ColumnName &older) {
        return threadState(set.text(either(set, newer, older), row));
    };
    update(link.masterGiven.host, u"Source_Host", u"Master_Host");
    link.masterGiven.port = int(number(u"Source_Port", u"Master_Port"));
    update(link.masterUuid, u"Source_UUID", u"Master_UUID");
    link.ioThread = state(u"Replica_IO_Running", u"Slave_IO_Running");
    link.isPreparing = link.ioThread == ThreadState::Other && set.text(u"Slave_IO_Running", row) == u"Preparing";
    link.sqlThread = state(u"Replica_SQL_Running", u"Slave_SQL_Running");
    link.ioThreadWaits = waitOf(set.text(either(set, u"Replica_IO_State", u"Slave_IO_State"), row));
    update(link.read.file, u"Source_Log_File", u"Master_Log_File");
    link.read.position = number(u"Read_Source_Log_Pos", u"Read_Master_Log_Pos");
    update(link.executed.file, u"Relay_Source_Log_File", u"Relay_Master_Log_File");
    link.executed.position = number(u"Exec_Source_Log_Pos", u"Exec_Master_Log_Pos");
    set.update(link.relayLog.file, u"Relay_Log_File", row);
    link.relayLog.position = set.number(u"Relay_Log_Pos", row);
    link.lastIoErrno = int(set.number(u"Last_IO_Errno", row));
    set.update(link.lastIoError, u"Last_IO_Error", row);
    link.lastSqlErrno = int(set.number(u"Last_SQL_Errno", row));
    set.update(link.lastSqlError, u"Last_SQL_Error", row);
    link.lastIoErrorAgeSeconds = errorAge(set.text(u"Last_IO_Error_Timestamp", row), localNow);
    const auto behind = set.cell(row, either(set, u"Seconds_Behind_Source", u"Seconds_Behind_Master"));
    link.secondsBehindMaster =
        behind && !behind->isEmpty() ? std::optional(std::max<qint64>(0, behind->toLongLong())) : std::nullopt;
    link.sqlDelay = set.number(u"SQL_Delay", row);
    const QString until = set.text(u"Until_Condition", row);
    link.stopsAtPlace = !until.isEmpty() && until != u"None";
    link.gtidUse = gtidUse(set, row);
    set.update(link.usingGtid, u"Using_Gtid", row);
    set.update(link.retrievedGtid, either(set, u"Gtid_IO_Pos", u"Retrieved_Gtid_Set"), row);
    link.retrievedGtid.remove(u'\n');
    link.receivedHeartbeats = set.number(u"Slave_received_heartbeats", row);
    link.connectRetrySeconds = set.number(u"Connect_Retry", row);
    link.retryCount = set.number(either(set, u"Source_Retry_Count", u"Master_Retry_Count"), row);
    link.applierHasReadAll = set.text(either(set, u"Replica_SQL_Running_State", u"Slave_SQL_Running_State"), row)
                                 .contains(u"has read all relay log");
    update(link.user, u"Source_User", u"Master_User");
    link.hasCredentials = !link.user.isEmpty();
    link.usesTls = isYes(set.text(either(set, u"Source_SSL_Allowed", u"Master_SSL_Allowed"), row));
    link.filters = filtersOf(set, row);
    link.hasFilters = !link.filters.isEmpty();
}

/// Whether `a` comes before `b`: the default channel (it has no name) before all others, these by name as servers compare them. So the tree
/// does not depend on the order in which a server lists them.
bool isBefore(const Replication &a, const Replication &b)
{
    const int order = a.channel.compare(b.channel, Qt::CaseInsensitive);
    return order != 0 ? order < 0 : a.channel < b.channel;
}

Replication knownLink(const QString &channel, const Instance &before)
{
    for (const Replication &known : before.otherChannels) {
        if (known.channel == channel)
            return known;
    }
    return before.replication.channel == channel ? before.replication : Replication{};
}

/// The name by which this master is known, found after an earlier answer. A newly configured master keeps the given one until its name is
/// looked up.
InstanceKey nameOf(const InstanceKey &masterGiven, const Instance &before)
{
    if (before.replication.masterGiven == masterGiven)
        return before.replication.master;
    for (const Replication &known : before.otherChannels) {
        if (known.masterGiven == masterGiven)
            return known.master;
    }
    return masterGiven;
}

} // namespace

void readReplication(const ResultSet &set, const QString &localNow, Instance &to)
{
    QList<Replication> links;
    for (qsizetype row = 0; row < set.size(); ++row) {
        const QString channel = channelName(set, row);
        if (isGroupsOwn(channel))
            continue;
        Replication link = knownLink(channel, to);
        link.channel = channel;
        readLink(set, row, localNow, link);
        link.master = nameOf(link.masterGiven, to);
        links.append(std::move(link));
    }
    std::sort(links.begin(), links.end(), isBefore);
    to.replication = links.isEmpty() ? Replication{} : links.takeFirst();
    to.otherChannels = links;
    to.lagSeconds = to.replication.secondsBehindMaster;
}

void readHeartbeats(const ResultSet &set, Instance &to)
{
    const auto readOne = [&set](Replication &link) {
        link.receivedHeartbeats = 0;
        link.lacksRest = false;
        for (qsizetype row = 0; row < set.size(); ++row) {
            if (set.text(u"channel_name", row) != link.channel)
                continue;
            link.receivedHeartbeats = set.number(u"count_received_heartbeats", row);
            link.lacksRest = set.flag(u"lacks_rest", row);
        }
    };
    readOne(to.replication);
    for (Replication &link : to.otherChannels)
        readOne(link);
}

QList<InstanceKey> readReplicaHosts(const ResultSet &set)
{
    QList<InstanceKey> keys;
    for (qsizetype row = 0; row < set.size(); ++row) {
        const InstanceKey key{set.text(u"Host", row), int(set.number(u"Port", row))};
        if (key.isValid() && !keys.contains(key))
            keys.append(key);
    }
    std::sort(keys.begin(), keys.end());
    return keys;
}

QList<int> portsWithoutHost(const ResultSet &set)
{
    QList<int> ports;
    for (qsizetype row = 0; row < set.size(); ++row) {
        const int port = int(set.number(u"Port", row));
        if (port > 0 && set.text(u"Host", row).isEmpty() && !ports.contains(port))
            ports.append(port);
    }
    return ports;
}

} // namespace baton
