// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxysocket.h"

#include "server/core/socketreset.h"
#include "server/publishing/socketexchange.h"

#include <QLocalSocket>
#include <QNetworkProxy>
#include <QTcpSocket>
#include <mutex>

namespace baton {

using namespace Qt::StringLiterals;

/// A stats socket closes the connection after one line, the master socket only on `quit`.
template<typename Socket>
static Result<QString> exchangeLine(Socket &socket, const QString &line)
{
    BATON_TRY(answer, exchangeOnce(socket, line.toUtf8() + "; quit\n", kDestinationTimeout));
    return QString::fromUtf8(answer).trimmed();
}

static Result<QString> askAt(const QString &address, const QString &line)
{
    if (address.startsWith(u'/')) {
        QLocalSocket socket;
        socket.connectToServer(address);
        if (socket.state() == QLocalSocket::UnconnectedState)
            return Error{ErrorCode::Unreachable,
                         socket.error() == QLocalSocket::SocketAccessError ? u"this user may not open the socket"_s
                                                                           : u"nothing listens at the socket"_s};
        if (socket.state() == QLocalSocket::ConnectingState && !socket.waitForConnected(int(kDestinationTimeout / 1ms)))
            return Error{ErrorCode::Unreachable,
                         u"the socket accepts no more connections; a process of HAProxy may hang"_s};
        return exchangeLine(socket, line);
    }
    BATON_TRY(place, InstanceKey::parse(address));
    QTcpSocket socket;
    socket.setProxy(QNetworkProxy::NoProxy);
    socket.connectToHost(place.host, quint16(place.port));
    if (!socket.waitForConnected(int(kDestinationTimeout / 1ms)))
        return Error{ErrorCode::Unreachable, socket.errorString()};
    resetAtClose(int(socket.socketDescriptor()));
    return exchangeLine(socket, line);
}

Result<QString> HaProxySocket::change(const QString &line) const
{
    BATON_TRY(term, m_permit ? m_permit() : Result<quint64>(0));
    return send(line, term);
}

/// The master socket has ten connections, and a request to an old process that hangs keeps one for good. So such a process is asked
/// again only after ever longer pauses.
Result<QString> HaProxySocket::send(const QString &line, quint64 term) const
{
    struct Hanging {
        QDeadlineTimer until;
        Duration pause = 1s;
    };
    static std::mutex mutex;
    static QHash<QString, Hanging> hanging;
    if (m_relay)
        return m_relay(line, term);
    if (!line.startsWith(u"@!"))
        return askAt(m_address, line);
    const QString pid = line.section(u' ', 0, 0).mid(2), key = m_address + u' ' + pid;
    const Error error{ErrorCode::Timeout, u"its old process %1 does not respond; kill it"_s.arg(pid)};
    std::unique_lock lock(mutex);
    if (!hanging.value(key).until.hasExpired())
        return error;
    lock.unlock();
    Result<QString> response = askAt(m_address, line);
    lock.lock();
    if (response.ok() || response.error().code != ErrorCode::Timeout) {
        hanging.remove(key);
        return response;
    }
    constexpr int kGrowth = 15;
    hanging[key].until = QDeadlineTimer(hanging[key].pause *= kGrowth);
    return error;
}

Result<HaProxySocket::Workers> HaProxySocket::workers() const
{
    BATON_TRY(table, ask(u"show proc"_s));
    Workers workers;
    if (table.startsWith(u"#<PID>"))
        workers.current = u"@1 "_s;
    const QString old = table.section(u"# old workers"_s, 1).section(u'#', 0, 0);
    for (const QString &line : old.split(u'\n', Qt::SkipEmptyParts))
        workers.old << u"@!%1 "_s.arg(line.section(u' ', 0, 0).toLongLong());
    return workers;
}

Result<QList<HaProxyServer>> HaProxySocket::servers(const QString &worker, const QString &backend) const
{
    BATON_TRY(table, ask(worker + u"show servers state "_s + backend));
    QStringList columns;
    QList<HaProxyServer> servers;
    for (const QString &line : table.split(u'\n')) {
        const QStringList cells = line.split(u' ');
        const auto cell = [&](QStringView column) { return cells.value(columns.indexOf(column)); };
        if (line.startsWith(u'#'))
            columns = cells.mid(1);
        else if (!cell(u"srv_name").isEmpty())
            servers << HaProxyServer{cell(u"srv_name"),
                                     {QHostAddress(cell(u"srv_addr")).toString(), cell(u"srv_port").toInt()},
                                     cell(u"srv_admin_state").toInt(),
                                     cell(u"srv_op_state") != u"0" && cell(u"srv_uweight") != u"0"};
    }
    constexpr qsizetype kLongestQuote = 200;
    if (columns.isEmpty())
        return Error{ErrorCode::NotFound, table.simplified().left(kLongestQuote)};
    return servers;
}

Status HaProxySocket::endSessions(const QString &worker, const QString &server) const
{
    BATON_TRY(listed, ask(worker + u"show sess"_s));
    const QString route = u" be=%1 srv=%2 "_s.arg(server.section(u'/', 0, 0), server.section(u'/', 1));
    QStringList ids;
    for (const QString &line : listed.split(u'\n').filter(route))
        ids << line.section(u':', 0, 0);
    return shutDown(worker, ids);
}

Status HaProxySocket::shutDown(const QString &worker, const QStringList &sessionIds) const
{
    constexpr qsizetype kCommandsPerLine = 50;
    QStringList commands;
    for (const QString &id : sessionIds)
        commands << worker + u"shutdown session "_s + id;
    for (qsizetype first = 0; first < commands.size(); first += kCommandsPerLine) {
        BATON_TRY(said, change(commands.mid(first, kCommandsPerLine).join(u"; ")));
        if (said.contains(u"Permission denied"))
            return Error{ErrorCode::Refused, u"the socket needs \"level admin\""_s};
    }
    return Done{};
}

Result<bool> HaProxySocket::save(const QString &worker, const QString &name) const
{
    BATON_TRY(said, ask(worker + u"baton-save "_s + name));
    if (said.startsWith(u"not saved"))
        return Error{ErrorCode::Refused,
                     u"its state is %1; create that directory for HAProxy's user"_s.arg(said.section(u'\n', 0, 0))};
    return said.startsWith(u"saved");
}

} // namespace baton
