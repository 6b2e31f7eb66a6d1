// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxy.h"

#include "server/core/log.h"
#include "server/publishing/haproxysessions.h"
#include "server/publishing/haproxytraffic.h"

#include <QDeadlineTimer>
#include <QHostInfo>
#include <future>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// Nothing listens there, so HAProxy retries new connections until the server has its real port again.
constexpr int kHoldingPort = 1;

class HaProxy final : public Destination
{
public:
    explicit HaProxy(HaProxyOptions options) : m_options(std::move(options)) {}

    void permitBy(const ChangePermit &permit) override { m_socket.permitBy(permit); }

    Status deliver(const QString &, const PublishedMaster &entry) override
    {
        const QString server = m_options.writerServers.value(entry.name);
        if (server.isEmpty())
            return Done{};
        BATON_TRY(addresses, addressesOf(entry));
        const auto isMaster = [&](const InstanceKey &address) {
            return address.port == entry.master.port && addresses.contains(QHostAddress(address.host));
        };
        BATON_TRY(workers, m_socket.workers());
        m_worker = workers.current;
        BATON_TRY(found, serverIn(workers.current, server));
        const InstanceKey &before = found.address;
        const bool isHeld = m_options.holdsTraffic && before.port == kHoldingPort;
        // The master may have been replaced: only a hold on it is ended.
        if ((entry.isWithdrawn || entry.onlyRestores) && !(isHeld && addresses.contains(QHostAddress(before.host))))
            return Done{};
        const InstanceKey master{addresses.first().toString(), entry.master.port};
        if (entry.isHeld) {
            if (!isHeld)
                BATON_CHECK(hold(workers.current, server, before, isMaster(before)));
        } else if (!isMaster(before)) {
            BATON_CHECK(isHeld ? release(workers.current, server, master, isMaster)
                               : setAddress(workers.current, server, master, true));
            if (workers.current.isEmpty() && m_delivered.value(entry.name) == entry
                && !std::exchange(m_hasWarned, true))
                logWarning(
                    u"HAProxy at %1 had lost the address of %2. If it was reloaded, a failover cannot end the sessions of its "
                    "old process; give Baton its master socket instead."_s.arg(m_options.address.toString(), server));
        }
        m_delivered.insert(entry.name, entry);
        BATON_CHECK(endOldSessions(workers.old, server, isMaster));
        if (entry.isHeld || isHeld) // a switchover is waiting
            return Done{};
        BATON_CHECK(m_socket.save(workers.current, server));
        return checkEnabled(found, server);
    }

    Status checkRoute(const QString & /*prefix*/, const PublishedMaster &entry) override
    {
        const QString server = m_options.writerServers.value(entry.name);
        if (server.isEmpty())
            return Done{};
        BATON_TRY(addresses, addressesOf(entry));
        BATON_TRY(workers, m_socket.workers());
        m_worker = workers.current;
        BATON_TRY(found, serverIn(workers.current, server));
        BATON_TRY(level, ask(workers.current + u"show cli level"_s));
        if (level == u"user" || level == u"operator")
            return Error{ErrorCode::Refused, u"the socket needs \"level admin\""_s};
        if (found.address.port == kHoldingPort)
            return Error{ErrorCode::Conflict, u"its traffic is held, or it has not got the master's address yet"_s};
        if (found.address.port != entry.master.port || !addresses.contains(QHostAddress(found.address.host)))
            return leadsElsewhere(found.address.toString(), entry);
        return checkEnabled(found, server);
    }

    Status checkTraffic(const PublishedMaster &entry) override
    {
        const QString server = m_options.writerServers.value(entry.name);
        return server.isEmpty() ? Done{} : m_traffic.checkWriter(m_worker, server, entry);
    }

    Status checkDrained(const PublishedMaster &entry, const InstanceKey &server) override
    {
        if (!m_options.writerServers.contains(entry.name))
            return Done{};
        QSet<InstanceKey> addresses = entry.drainedNames.value(server);
        for (const QHostAddress &address : addressesOf({entry.name, server}).valueOr({}))
            addresses.insert({address.toString(), server.port});
        BATON_TRY(csv, ask(m_worker + u"show stat -1 4 -1"_s));
        return checkLeadsToNone(haProxyStatsIn(csv), addresses);
    }

    Result<QList<ProxySession>> sessions(const PublishedMaster &entry, bool /*withDetails*/) override
    {
        BATON_TRY(workers, m_socket.workers());
        QList<ProxySession> open;
        for (const QString &worker : QStringList{workers.current} + workers.old) {
            BATON_TRY(connected, connectedSessions(worker, m_options.writerServers.value(entry.name)));
            for (const HaProxySession &one : std::as_const(connected))
                open << one.session;
        }
        return open;
    }

    Result<std::optional<ProxyFacts>> settings(const PublishedMaster &entry) override
    {
        if (!m_options.writerServers.contains(entry.name))
            return std::optional<ProxyFacts>();
        BATON_TRY(workers, m_socket.workers());
        BATON_TRY(saves, m_socket.save(workers.current, {}));
        ProxyFacts facts;
        facts.forgetsAddress = !saves;
        facts.hidesOldWorkers = workers.current.isEmpty();
        return std::optional(facts);
    }

private:
    static Status checkEnabled(const HaProxyServer &found, const QString &server)
    {
        if (!found.isDrained() && !found.isInMaintenance())
            return Done{};
        return Error{ErrorCode::Conflict,
                     u"%1 is disabled; enable it in HAProxy with \"set server %1 state ready\""_s.arg(server)};
    }

    /// Those that processes from before a reload have with another server.
    Status endOldSessions(const QStringList &workers, const QString &server,
                          const std::function<bool(const InstanceKey &)> &isMaster) const
    {
        Status all = Done{};
        for (const QString &worker : workers) {
            const Result<InstanceKey> address = addressIn(worker, server);
            if (address.ok() ? isMaster(*address)
                             : !isAway(address.error())) // it may have ended, or never had this server
                continue;
            // Not Unreachable, which would hold up the other clusters.
            if (const Status ended = address.ok() ? m_socket.endSessions(worker, server) : address.error(); !ended.ok())
                all = Error{ErrorCode::Conflict,
                            u"an old process may have sessions with an old master: "_s + ended.error().message};
        }
        return all;
    }

    /// Without those that are held.
    Result<QList<HaProxySession>> connectedSessions(const QString &worker, const QString &server) const
    {
        BATON_TRY(dump, ask(worker + u"show sess all"_s));
        QList<HaProxySession> found = haProxySessionsIn(dump, server);
        found.removeIf([](const HaProxySession &one) { return one.server.port <= kHoldingPort; });
        return found;
    }

    /// Sessions continue if they are with the master.
    Status hold(const QString &worker, const QString &server, const InstanceKey &before, bool isMaster) const
    {
        return setAddress(worker, server, {before.host, kHoldingPort}, !isMaster);
    }

    /// `shutdown sessions server` would end the held sessions too.
    Status release(const QString &worker, const QString &server, const InstanceKey &master,
                   const std::function<bool(const InstanceKey &)> &isMaster) const
    {
        // First, so that an interruption leaves the hold, and this is repeated.
        BATON_TRY(connected, connectedSessions(worker, server));
        QStringList stale;
        for (const HaProxySession &one : std::as_const(connected)) {
            if (!isMaster(one.server))
                stale << one.id;
        }
        BATON_CHECK(m_socket.shutDown(worker, stale));
        return setAddress(worker, server, master, false);
    }

    Status setAddress(const QString &worker, const QString &server, const InstanceKey &wanted, bool endsSessions) const
    {
        QString line =
            u"%1set server %2 addr %3 port %4"_s.arg(worker, server, wanted.host, QString::number(wanted.port));
        // In one line, so that HAProxy does all of it even if this process ends.
        if (endsSessions)
            line += u"; %1shutdown sessions server %2"_s.arg(worker, server);
        BATON_TRY(said, m_socket.change(line + u"; %1baton-save %2"_s.arg(worker, server)));
        BATON_TRY(after, addressIn(worker, server));
        if (after == wanted)
            return Done{};
        return Error{ErrorCode::Refused,
                     u"%1 keeps %2: %3; the socket needs \"level admin\""_s.arg(server, after.toString(),
                                                                                said.section(u'\n', 0, 0))};
    }

    struct Lookup {
        QList<QHostAddress> addresses;
        QDeadlineTimer holds{};
        std::shared_future<QList<QHostAddress>> running{};
    };

    /// HAProxy takes no names here. IPv4 comes first; the entry's own addresses may be minutes old, and only stand in for a name server.
    Result<QList<QHostAddress>> addressesOf(const PublishedMaster &entry)
    {
        const QString &host = entry.master.host;
        if (isIpAddress(host))
            return QList{QHostAddress(host)};
        Lookup &last = m_lookups[host];
        // A name server that hangs must not hold up a failover, so it is waited for only while no address is known.
        const bool isNew = last.holds.hasExpired() && !last.running.valid();
        if (isNew)
            last.running = std::async(std::launch::async, [host, resolve = m_options.resolve] {
                return resolve ? resolve(host) : QHostInfo::fromName(host).addresses();
            });
        const bool hasAddress = !last.addresses.isEmpty() || !entry.ipv4.isEmpty() || !entry.ipv6.isEmpty();
        if (last.running.valid()
            && (!hasAddress || last.running.wait_for(isNew ? 100ms : 0ms) == std::future_status::ready)) {
            if (const QList<QHostAddress> found = std::exchange(last.running, {}).get(); !found.isEmpty())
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

    Result<QString> ask(const QString &line) const { return m_socket.ask(line); }

    Result<InstanceKey> addressIn(const QString &worker, const QString &server) const
    {
        BATON_TRY(found, serverIn(worker, server));
        return found.address;
    }

    Result<HaProxyServer> serverIn(const QString &worker, const QString &server) const
    {
        const Result<QList<HaProxyServer>> servers = m_socket.servers(worker, server.section(u'/', 0, 0));
        if (!servers.ok() && servers.error().code != ErrorCode::NotFound)
            return servers.error();
        for (const HaProxyServer &one : servers.valueOr({})) {
            if (one.name == server.section(u'/', 1))
                return one;
        }
        return Error{ErrorCode::NotFound,
                     u"it shows no server %1 (HAProxyWriterServers)%2"_s.arg(
                         server, servers.ok() ? QString() : u": "_s + servers.error().message)};
    }

    const HaProxyOptions m_options;
    HaProxySocket m_socket{m_options.address};
    HaProxyTraffic m_traffic{m_socket};
    QString m_worker;                 ///< the current one, at the last look
    QHash<QString, Lookup> m_lookups; ///< by host
    PublishedMasters m_delivered;
    bool m_hasWarned = false;
};

} // namespace

DestinationSpec haProxyDestination(const HaProxyOptions &options)
{
    DestinationSpec spec{u"HAProxy at "_s + options.address.toString(), 1s,
                         [options] { return std::make_unique<HaProxy>(options); }};
    spec.readerNames = QStringList();
    spec.host = options.address.node;
    spec.serves = [servers = options.writerServers](const QString &name) { return servers.contains(name); };
    if (options.holdsTraffic)
        spec.holds = spec.serves;
    return spec;
}

} // namespace baton
