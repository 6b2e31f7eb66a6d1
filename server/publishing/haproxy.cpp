// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxy.h"

#include <QDeadlineTimer>
#include <QHostInfo>
#include <QLocalSocket>
#include <QNetworkProxy>
#include <QTcpSocket>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// HAProxy answers one line, and closes the connection.
template<typename Socket>
Result<QString> exchangeLine(Socket &socket, const QString &line)
{
    const QDeadlineTimer limit(kDestinationTimeout);
    if (!socket.waitForConnected(int(limit.remainingTime())))
        return Error{ErrorCode::Unreachable, socket.errorString()};
    socket.write(line.toUtf8() + '\n');
    QByteArray answer;
    while (!limit.hasExpired() && socket.waitForReadyRead(int(limit.remainingTime())))
        answer += socket.readAll();
    if (socket.state() == Socket::ConnectedState)
        return Error{ErrorCode::Timeout, u"no answer within "_s + toHumanText(kDestinationTimeout)};
    return QString::fromUtf8(answer).trimmed();
}

class HaProxy final : public Destination
{
public:
    explicit HaProxy(HaProxyOptions options) : m_options(std::move(options)) {}

    Status deliver(const QString &, const PublishedMaster &entry) override
    {
        const QString server = m_options.writerServers.value(entry.name);
        if (server.isEmpty())
            return Done{};
        BATON_TRY(addresses, addressesOf(entry));
        BATON_TRY(before, addressIn(server));
        if (before.port == entry.master.port && addresses.contains(QHostAddress(before.host)))
            return Done{};
        const InstanceKey wanted{addresses.first().toString(), entry.master.port};
        // In one line, so that the sessions with the old master end even if this process does.
        BATON_TRY(said,
                  ask(u"set server %1 addr %2 port %3; shutdown sessions server %1"_s.arg(
                      server, wanted.host, QString::number(wanted.port))));
        BATON_TRY(after, addressIn(server));
        if (after == wanted)
            return Done{};
        return Error{
            ErrorCode::Refused,
            u"%1 keeps %2: %3; the socket needs \"level admin\""_s.arg(server, before.toString(), said.simplified())};
    }

private:
    struct Lookup {
        QList<QHostAddress> addresses;
        QDeadlineTimer holds{};
    };

    /// HAProxy takes no names here. IPv4 comes first; the entry's own addresses may be minutes old, and only stand in for a name server.
    Result<QList<QHostAddress>> addressesOf(const PublishedMaster &entry)
    {
        const QString &host = entry.master.host;
        if (isIpAddress(host))
            return QList{QHostAddress(host)};
        Lookup &last = m_lookups[host];
        if (last.holds.hasExpired()) {
            if (const QList<QHostAddress> found = QHostInfo::fromName(host).addresses(); !found.isEmpty())
                last.addresses = found;
            last.holds = QDeadlineTimer(10s);
        }
        QList<QHostAddress> all =
            last.addresses.isEmpty() ? QList{QHostAddress(entry.ipv4), QHostAddress(entry.ipv6)} : last.addresses;
        all.removeAll(QHostAddress());
        if (all.isEmpty())
            return Error{ErrorCode::NotFound, u"no address of %1 is known here"_s.arg(host)};
        std::stable_partition(all.begin(), all.end(),
                              [](const QHostAddress &one) { return one.protocol() == QAbstractSocket::IPv4Protocol; });
        return all;
    }

    Result<QString> ask(const QString &line) const
    {
        if (m_options.socket.startsWith(u'/')) {
            QLocalSocket socket;
            socket.connectToServer(m_options.socket);
            return exchangeLine(socket, line);
        }
        BATON_TRY(place, InstanceKey::parse(m_options.socket));
        QTcpSocket socket;
        socket.setProxy(QNetworkProxy::NoProxy);
        socket.connectToHost(place.host, quint16(place.port));
        return exchangeLine(socket, line);
    }

    Result<InstanceKey> addressIn(const QString &server) const
    {
        BATON_TRY(table, ask(u"show servers state "_s + server.section(u'/', 0, 0)));
        QStringList columns;
        for (const QString &line : table.split(u'\n')) {
            const QStringList cells = line.split(u' ');
            const auto cell = [&](QStringView column) { return cells.value(columns.indexOf(column)); };
            if (line.startsWith(u'#'))
                columns = cells.mid(1);
            else if (cell(u"srv_name") == server.section(u'/', 1))
                return InstanceKey{QHostAddress(cell(u"srv_addr")).toString(), cell(u"srv_port").toInt()};
        }
        return Error{ErrorCode::NotFound,
                     u"it shows no server %1 (HAProxyWriterServers)%2"_s.arg(
                         server, columns.isEmpty() ? u": "_s + table.simplified().left(200) : QString())};
    }

    const HaProxyOptions m_options;
    QHash<QString, Lookup> m_lookups; ///< by host
};

} // namespace

DestinationSpec haProxyDestination(const HaProxyOptions &options)
{
    return {u"HAProxy at "_s + options.socket, 1s, [options] { return std::make_unique<HaProxy>(options); }};
}

} // namespace baton
