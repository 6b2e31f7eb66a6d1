// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxy.h"

#include "server/core/log.h"
#include "server/publishing/socketexchange.h"

#include <QHostInfo>
#include <QLocalSocket>
#include <QNetworkProxy>
#include <QTcpSocket>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// A stats socket closes the connection after one line, the master socket only on `quit`.
template<typename Socket>
Result<QString> exchangeLine(Socket &socket, const QString &line)
{
    BATON_TRY(answer, exchangeOnce(socket, line.toUtf8() + "; quit\n", kDestinationTimeout));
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
        const auto isMaster = [&](const InstanceKey &address) {
            return address.port == entry.master.port && addresses.contains(QHostAddress(address.host));
        };
        BATON_TRY(workers, listWorkers());
        BATON_TRY(before, addressIn(workers.current, server));
        if (!isMaster(before)) {
            BATON_CHECK(setAddress(workers.current, server, {addresses.first().toString(), entry.master.port}));
            if (workers.current.isEmpty() && m_delivered.value(entry.name) == entry
                && !std::exchange(m_hasWarned, true))
                logWarning(
                    u"HAProxy at %1 had lost the address of %2. If it was reloaded, a failover cannot end the sessions of its "
                    "old process; give Baton its master socket instead."_s.arg(m_options.socket, server));
        }
        m_delivered.insert(entry.name, entry);
        Status all = Done{};
        for (const QString &worker : std::as_const(workers.old)) {
            const Result<InstanceKey> address = addressIn(worker, server);
            if (address.ok() ? isMaster(*address)
                             : !isAway(address.error())) // it may have ended, or never had this server
                continue;
            // Not Unreachable, which would hold up the other clusters.
            if (const Status ended = address.ok() ? endSessions(worker, server) : address.error(); !ended.ok())
                all = Error{ErrorCode::Conflict,
                            u"an old process may have sessions with an old master: "_s + ended.error().message};
        }
        return all;
    }

private:
    /// The prefixes by which the master socket passes a command on. A stats socket has none.
    struct Workers {
        QString current;
        QStringList old; ///< from before a reload
    };

    Result<Workers> listWorkers() const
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

    Status setAddress(const QString &worker, const QString &server, const InstanceKey &wanted) const
    {
        // In one line, so that the sessions with the old master end even if this process does.
        BATON_TRY(said,
                  ask(u"%1set server %2 addr %3 port %4; %1shutdown sessions server %2"_s.arg(
                      worker, server, wanted.host, QString::number(wanted.port))));
        BATON_TRY(after, addressIn(worker, server));
        if (after == wanted)
            return Done{};
        return Error{
            ErrorCode::Refused,
            u"%1 keeps %2: %3; the socket needs \"level admin\""_s.arg(server, after.toString(), said.simplified())};
    }

    /// One by one, because an old worker refuses every command on a server with "Proxy is disabled".
    Status endSessions(const QString &worker, const QString &server) const
    {
        constexpr qsizetype kCommandsPerLine = 50;
        BATON_TRY(sessions, ask(worker + u"show sess"_s));
        const QString route = u" be=%1 srv=%2 "_s.arg(server.section(u'/', 0, 0), server.section(u'/', 1));
        QStringList commands;
        for (const QString &line : sessions.split(u'\n').filter(route))
            commands << worker + u"shutdown session "_s + line.section(u':', 0, 0);
        for (qsizetype first = 0; first < commands.size(); first += kCommandsPerLine) {
            BATON_TRY(said, ask(commands.mid(first, kCommandsPerLine).join(u"; ")));
            if (said.contains(u"Permission denied"))
                return Error{ErrorCode::Refused, u"the socket needs \"level admin\""_s};
        }
        return Done{};
    }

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

    Result<InstanceKey> addressIn(const QString &worker, const QString &server) const
    {
        BATON_TRY(table, ask(worker + u"show servers state "_s + server.section(u'/', 0, 0)));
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
    PublishedMasters m_delivered;
    bool m_hasWarned = false;
};

} // namespace

DestinationSpec haProxyDestination(const HaProxyOptions &options)
{
    return {u"HAProxy at "_s + options.socket, 1s, [options] { return std::make_unique<HaProxy>(options); }};
}

} // namespace baton
