// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxytraffic.h"

#include <QRegularExpression>

namespace baton {

using namespace Qt::StringLiterals;

// The column `type`.
constexpr QStringView kFrontendRow = u"0", kServerRow = u"2", kListenerRow = u"3";

HaProxyStats haProxyStatsIn(const QString &csv)
{
    static const QRegularExpression quoted(uR"("[^"\n]*")"_s); // a check's output may have commas
    QStringList lines = QString(csv).remove(quoted).split(u'\n', Qt::SkipEmptyParts);
    const QStringList columns = lines.isEmpty() ? QStringList() : lines.takeFirst().mid(2).split(u',');
    HaProxyStats rows;
    for (const QString &line : std::as_const(lines)) {
        const QStringList cells = line.split(u',');
        QHash<QString, QString> &row = rows.emplaceBack();
        for (const QString &column :
             {u"pxname"_s, u"svname"_s, u"type"_s, u"status"_s, u"weight"_s, u"bck"_s, u"addr"_s, u"econ"_s, u"bout"_s})
            row.insert(column, cells.value(columns.indexOf(column)));
    }
    return rows;
}

QList<HaProxyListener> haProxyListenersIn(const HaProxyStats &stats, const QString &descriptors)
{
    static const QRegularExpression listening(uR"( l\.st=\w+ fe=(\S+)[^\n]* lport=(\d+))"_s);
    QList<HaProxyListener> listeners;
    QSet<QString> withAddresses;
    for (const auto &row : stats) {
        const QString host = row[u"addr"_s].section(u':', 0, -2);
        const int port = row[u"addr"_s].section(u':', -1).toInt();
        if (row[u"type"_s] != kListenerRow || port == 0)
            continue;
        listeners << HaProxyListener{row[u"pxname"_s], port, host == u"0.0.0.0" || host == u"[::]" ? QString() : host};
        withAddresses << row[u"pxname"_s];
    }
    for (const QRegularExpressionMatch &match : listening.globalMatch(descriptors)) {
        if (!withAddresses.contains(match.captured(1)))
            listeners << HaProxyListener{match.captured(1), match.captured(2).toInt()};
    }
    return listeners;
}

Result<QList<HaProxyListener>> readListeners(const HaProxySocket &socket, const QString &worker)
{
    BATON_TRY(stats, socket.ask(worker + u"show stat -1 -1 -1"_s));
    BATON_TRY(descriptors, socket.ask(worker + u"show fd"_s));
    return haProxyListenersIn(haProxyStatsIn(stats), descriptors);
}

Status checkHasOwnPorts(const QList<HaProxyListener> &listeners, const QString &section)
{
    for (const HaProxyListener &own : listeners) {
        if (own.section != section)
            continue;
        for (const HaProxyListener &other : listeners) {
            if (other.section != section && other.port == own.port
                && (own.host.isEmpty() || other.host.isEmpty() || own.host == other.host))
                return Error{
                    ErrorCode::Conflict,
                    u"the sections %1 and %2 both listen on port %3, so connections can go to either; give each "
                    "its own port, or add \"option socket-stats\" if their IP addresses differ"_s.arg(
                        section, other.section, QString::number(own.port))};
        }
    }
    return Done{};
}

static bool getsConnections(const QHash<QString, QString> &row)
{
    return (row[u"status"_s].startsWith(u"UP") || row[u"status"_s] == u"no check") && row[u"weight"_s] != u"0";
}

Status checkLeadsToNone(const HaProxyStats &stats, const QSet<InstanceKey> &addresses)
{
    for (const auto &row : stats) {
        const InstanceKey address = InstanceKey::parse(row[u"addr"_s]).valueOr({});
        if (row[u"type"_s] == kServerRow && getsConnections(row) && addresses.contains(address))
            return Error{ErrorCode::Conflict,
                         u"backend %1 still sends connections to %2; run \"set server %1/%3 state drain\" there"_s.arg(
                             row[u"pxname"_s], address.toString(), row[u"svname"_s])};
    }
    return Done{};
}

Status checkIsOnlyServer(const HaProxyStats &ofBackend, const QString &server)
{
    const QString backend = server.section(u'/', 0, 0), own = server.section(u'/', 1);
    const bool isBackup = std::ranges::any_of(
        ofBackend, [&own](const auto &row) { return row[u"svname"_s] == own && row[u"bck"_s] == u"1"; });
    for (const auto &row : ofBackend) {
        if (row[u"type"_s] != kServerRow)
            continue;
        const QString status = row[u"status"_s], name = row[u"svname"_s];
        const bool isUsable = getsConnections(row);
        if (name == own && !isUsable)
            return Error{
                ErrorCode::Conflict,
                u"%1 gets no connections (status %2, weight %3); look at its health check and its weight"_s.arg(
                    server, status, row[u"weight"_s])};
        if (name != own && isUsable && (isBackup || row[u"bck"_s] != u"1"))
            return Error{
                ErrorCode::Conflict,
                u"backend %1 also sends connections to the server %2; remove that line, and reload HAProxy"_s.arg(
                    backend, name)};
    }
    return Done{};
}

Status HaProxyTraffic::followReloads(const QString &worker)
{
    if (!m_nextLook.hasExpired())
        return Done{};
    BATON_TRY(info, m_socket.ask(worker + u"show info"_s));
    const auto number = [&info](const QString &label) {
        return info.section(label, 1).section(u'\n', 0, 0).toLongLong();
    };
    const qint64 pid = number(u"\nPid: "_s), uptime = number(u"\nUptime_sec: "_s);
    if (pid != m_pid || uptime <= m_uptime) { // in a container, a new process may have the same pid
        m_nextLook = QDeadlineTimer(1min);    // after a timeout, since a failover would wait behind each attempt
        BATON_TRY(listeners, readListeners(m_socket, worker));
        m_listeners = listeners;
    }
    m_pid = pid;
    m_uptime = uptime;
    m_nextLook = QDeadlineTimer(2s);
    return Done{};
}

Result<HaProxyStats> HaProxyTraffic::checkSection(const QString &worker, const QString &section)
{
    BATON_CHECK(followReloads(worker));
    BATON_CHECK(checkHasOwnPorts(m_listeners, section));
    BATON_TRY(csv, m_socket.ask(u"%1show stat %2 -1 -1"_s.arg(worker, section)));
    const HaProxyStats rows = haProxyStatsIn(csv);
    for (const auto &row : rows) {
        if (row[u"type"_s] == kFrontendRow && row[u"status"_s] != u"OPEN")
            return Error{ErrorCode::Conflict,
                         u"frontend %1 accepts no connections (status %2); enable it, or raise its maxconn"_s.arg(
                             section, row[u"status"_s])};
    }
    return rows;
}

Status HaProxyTraffic::checkWriter(const QString &worker, const QString &server, const PublishedMaster &entry)
{
    BATON_TRY(rows, checkSection(worker, server.section(u'/', 0, 0)));
    BATON_CHECK(checkIsOnlyServer(rows, server));
    for (const auto &row : std::as_const(rows)) {
        if (row[u"type"_s] == kServerRow && row[u"svname"_s] == server.section(u'/', 1))
            return m_errors.check(entry, row[u"econ"_s].toLongLong(), row[u"bout"_s].toLongLong());
    }
    return Done{};
}

} // namespace baton
