// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/proxysqlservers.h"

#include <QRegularExpression>

namespace baton::proxysql {

using namespace Qt::StringLiterals;

namespace {

const QString kHostgroup = u"hostgroup_id"_s, kHostname = u"hostname"_s, kPort = u"port"_s;
const QString kStatus = u"status"_s, kWeight = u"weight"_s, kComment = u"comment"_s;
const QString kOnline = u"ONLINE"_s, kOfflineHard = u"OFFLINE_HARD"_s;

bool isRemoved(const Row &row)
{
    return row.value(kStatus).toUpper() == kOfflineHard;
}

/// For SQLite, where a backslash is an ordinary character.
QString literal(const Row &row, const QString &column)
{
    QString text = row.value(column);
    const bool isNumber = text == QString::number(text.toLongLong()) && column != kHostname && column != kComment;
    return isNumber ? text : u"'%1'"_s.arg(text.replace(u'\'', u"''"_s));
}

/// By the condition that selects each row.
QMap<QString, Row> byPrimaryKey(const Table &table)
{
    QMap<QString, Row> rows;
    for (const Row &row : table)
        rows.insert(u"hostgroup_id = %1 AND hostname = %2 AND port = %3"_s.arg(
                        literal(row, kHostgroup), literal(row, kHostname), literal(row, kPort)),
                    row);
    return rows;
}

QRegularExpressionMatch withdrawalNote(const Row &row)
{
    static const QRegularExpression note(uR"(\[Baton failover: was (\w+), weight (\d+)(?:, writers (\d+))?\]$)"_s);
    return note.match(row.value(kComment));
}

void restore(Row &row)
{
    const QRegularExpressionMatch note = withdrawalNote(row);
    if (!note.hasMatch())
        return;
    if (!getsTraffic(row)) { // otherwise an operator has put it back
        row[kStatus] = note.captured(1);
        row[kWeight] = note.captured(2);
    }
    row[kComment].truncate(note.capturedStart());
}

bool isWriterRow(const Row &row, const Writer &writer)
{
    return hostgroupOf(row) == writer.hostgroup && writer.isMaster(serverOf(row));
}

/// The first row that matches; empty if none does.
Row firstRow(const Table &table, const std::function<bool(const Row &)> &matches)
{
    const auto found = std::find_if(table.cbegin(), table.cend(), matches);
    return found == table.cend() ? Row() : *found;
}

/// With the settings of the previous writer, or else of the master's row in another hostgroup, and by the name that it has there.
Row newWriterRow(const Table &table, const Writer &writer, const Table &fallback)
{
    const Row own = firstRow(table + fallback, [&](const Row &one) { return writer.isMaster(serverOf(one)); });
    Row row = (activeRows(table, writer.hostgroup) + activeRows(fallback, writer.hostgroup)).value(0, own);
    row[kHostgroup] = QString::number(writer.hostgroup);
    row[kHostname] = own.value(kHostname, writer.master.host);
    row[kPort] = own.value(kPort, QString::number(writer.master.port));
    return row;
}

/// `more` is the last part of the note.
void noteStatus(Row &row, const QString &more = {})
{
    row[kComment] += u"[Baton failover: was %1, weight %2%3]"_s.arg(row.value(kStatus), row.value(kWeight), more);
}

} // namespace

int hostgroupOf(const Row &row)
{
    return row.value(kHostgroup).toInt();
}

InstanceKey serverOf(const Row &row)
{
    return {row.value(kHostname), row.value(kPort).toInt()};
}

bool getsTraffic(const Row &row)
{
    return !row.value(kStatus).startsWith(u"OFFLINE", Qt::CaseInsensitive) && row.value(kWeight) != u"0";
}

bool hasWithdrawalNote(const Row &row)
{
    return withdrawalNote(row).hasMatch();
}

void leaveReaders(Table &table, const Writer &writer)
{
    Table rest = table;
    rest.removeIf(
        [&](const Row &row) { return hostgroupOf(row) == writer.readerHostgroup && writer.isMaster(serverOf(row)); });
    if (!firstRow(activeRows(rest, writer.readerHostgroup), getsTraffic).isEmpty()) // the last reader stays
        table = rest;
}

Table activeRows(const Table &table, int hostgroup)
{
    Table active, others;
    for (const Row &row : table) {
        if (hostgroupOf(row) == hostgroup)
            (getsTraffic(row) || withdrawalNote(row).hasMatch() ? active : others) << row;
    }
    return active.isEmpty() ? others : active;
}

Table asLoaded(const Table &runtime, const Table &memory)
{
    QMap<QString, Row> rows = byPrimaryKey(runtime);
    // ProxySQL shows a deleted server as OFFLINE_HARD for a while, and drops one that is configured so.
    rows.removeIf([](const auto &one) { return isRemoved(one.value()); });
    const QMap<QString, Row> configured = byPrimaryKey(memory);
    for (auto [key, row] : rows.asKeyValueRange()) {
        // A passing state, unless an operator has configured it.
        if (row.value(kStatus).startsWith(u"SHUNNED") && configured.value(key).value(kStatus) != row.value(kStatus))
            row[kStatus] = kOnline;
    }
    for (auto row = configured.cbegin(); row != configured.cend(); ++row) {
        if (isRemoved(*row) && !rows.contains(row.key()))
            rows.insert(row.key(), *row);
    }
    return rows.values();
}

QStringList statementsBetween(const Table &from, const Table &to)
{
    if (from == to)
        return {};
    QMap<QString, Row> before = byPrimaryKey(from);
    const QMap<QString, Row> after = byPrimaryKey(to);
    QStringList statements;
    for (auto row = after.cbegin(); row != after.cend(); ++row) {
        if (before.take(row.key()) == *row)
            continue;
        QStringList values;
        for (const QString &column : row->keys())
            values << literal(*row, column);
        statements << u"REPLACE INTO mysql_servers (%1) VALUES (%2)"_s.arg(row->keys().join(u", "), values.join(u", "));
    }
    // Last, so that an interruption does not lose the settings of the old writer's row.
    for (const QString &condition : before.keys())
        statements << u"DELETE FROM mysql_servers WHERE "_s + condition;
    return statements;
}

Table withdrawn(Table table, const Writer &writer, const QString &action)
{
    for (Row &row : table) {
        if (action == u"none" || !isWriterRow(row, writer) || isRemoved(row) || withdrawalNote(row).hasMatch())
            continue;
        noteStatus(row);
        if (action == u"weight_zero")
            row[kWeight] = u"0"_s;
        else
            row[kStatus] = action.toUpper();
    }
    return table;
}

Table restored(Table table, const Writer &writer)
{
    for (Row &row : table) {
        if (isWriterRow(row, writer))
            restore(row);
    }
    return table;
}

Table withOnlyWriter(const Table &table, const Writer &writer, const Table &fallback)
{
    const auto isOwn = [&writer](const Row &one) { return isWriterRow(one, writer); };
    const Table active = activeRows(table, writer.hostgroup);
    const bool isNew = active.isEmpty() || !std::all_of(active.cbegin(), active.cend(), isOwn);
    const Row own = firstRow(active + table, isOwn);
    Row row = own.isEmpty() ? newWriterRow(table, writer, fallback) : own;
    restore(row);
    if (isNew || isRemoved(row)) // OFFLINE_SOFT on the present master is an operator's way to hold traffic
        row[kStatus] = kOnline;
    if (isNew && row.value(kWeight) == u"0")
        row[kWeight] = u"1"_s;
    const auto isRival = [&](const Row &one) {
        return hostgroupOf(one) == writer.hostgroup && one != own && !isRemoved(one);
    };
    if (!isNew && row == own && firstRow(table, isRival).isEmpty())
        return table;
    Table result = table;
    result.removeIf([&writer](const Row &one) { return hostgroupOf(one) == writer.hostgroup; });
    if (isNew && writer.readerHostgroup != 0)
        leaveReaders(result, writer);
    return result << row;
}

Table besideMonitor(Table table, const Writer &writer, int readerHostgroup, bool isWithdrawn,
                    const std::function<bool(const InstanceKey &)> &isReplica, const Table &memory)
{
    for (Row &row : table) {
        const InstanceKey server = serverOf(row);
        if (hostgroupOf(row) == readerHostgroup && (writer.isMaster(server) ? !isWithdrawn : isReplica(server)))
            restore(row);
    }
    const Table own = table;
    for (Row row : own + memory) {
        const InstanceKey server = serverOf(row);
        if (hostgroupOf(row) != writer.hostgroup || isRemoved(row) || writer.isMaster(server) != isWithdrawn)
            continue;
        const Writer asReader{server, [server](const InstanceKey &one) { return one == server; }, readerHostgroup};
        // After a hold, the old master is read-only. After a withdrawal, its reader row is offline already.
        const bool mayBeWritable = !withdrawalNote(row).hasMatch() && !isReplica(server);
        if (own.contains(row)
            && firstRow(table, [&](const Row &one) { return isWriterRow(one, asReader); }).isEmpty()) {
            restore(row);
            row[kHostgroup] = QString::number(readerHostgroup);
            table << row;
        }
        if (mayBeWritable)
            table = withdrawn(table, asReader, u"offline_soft"_s);
    }
    return isWithdrawn ? withdrawn(table, {writer.master, writer.isMaster, readerHostgroup}, u"offline_soft"_s) : table;
}

Table withoutReplaced(Table table, int writerHostgroup, const std::function<bool(const Row &)> &isReplaced)
{
    for (Row &row : table) {
        if (isRemoved(row) || !isReplaced(row))
            continue;
        restore(row);
        noteStatus(row, u", writers %1"_s.arg(writerHostgroup));
        row[kStatus] = kOfflineHard;
    }
    return table;
}

Table withRejoined(Table table, int writerHostgroup, const std::function<bool(const InstanceKey &)> &isBack)
{
    for (Row &row : table) {
        if (withdrawalNote(row).captured(3) == QString::number(writerHostgroup) && isBack(serverOf(row)))
            restore(row);
    }
    return table;
}

Table withoutSessions(Table table, const Row &row)
{
    for (Row &one : table) {
        if (hostgroupOf(one) == hostgroupOf(row) && serverOf(one) == serverOf(row) && !getsTraffic(one))
            one[kStatus] = kOfflineHard;
    }
    return table;
}

Table withOnlyReaders(Table table, int hostgroup, const QList<Reader> &readers)
{
    const auto isInGroup = [hostgroup](const Row &row) { return hostgroupOf(row) == hostgroup; };
    for (const Reader &reader : readers) {
        const auto isOwn = [&reader](const Row &row) { return reader.isReader(serverOf(row)); };
        if (!firstRow(table, [&](const Row &row) { return isInGroup(row) && isOwn(row); }).isEmpty())
            continue;
        const Row own = firstRow(table, isOwn);
        Row row = activeRows(table, hostgroup).value(0, own.isEmpty() ? table.value(0) : own);
        row[kHostgroup] = QString::number(hostgroup);
        row[kHostname] = own.value(kHostname, reader.key.host);
        row[kPort] = own.value(kPort, QString::number(reader.key.port));
        row[kComment].clear();
        if (row.value(kWeight) == u"0")
            row[kWeight] = u"1"_s;
        table << row;
    }
    for (Row &row : table) {
        if (!isInGroup(row))
            continue;
        if (std::any_of(readers.cbegin(), readers.cend(),
                        [&](const Reader &one) { return one.isReader(serverOf(row)); }))
            row[kStatus] = kOnline;
        else if (!isRemoved(row))
            row[kStatus] = u"OFFLINE_SOFT"_s;
    }
    return table;
}

} // namespace baton::proxysql
