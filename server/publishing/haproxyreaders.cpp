// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxyreaders.h"

#include "server/publishing/haproxytraffic.h"

#include <QDeadlineTimer>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

class HaProxyReaders final : public Destination
{
public:
    HaProxyReaders(const HaProxyAddress &socket, QMap<QString, QString> backends, Duration drainTime,
                   HostLookups::Resolve resolve)
        : m_socket(socket)
        , m_backends(std::move(backends))
        , m_drainTime(drainTime)
        , m_lookups(std::move(resolve))
    {
    }

    void permitBy(const ChangePermit &permit) override { m_socket.permitBy(permit); }

    Status deliver(const QString & /*prefix*/, const PublishedMaster &entry) override
    {
        const QString backend = m_backends.value(entry.name);
        if (backend.isEmpty() || (entry.readers.isEmpty() && entry.replacedNames.isEmpty()) || entry.onlyRestores)
            return Done{};
        BATON_TRY(addresses, addressesOf(entry.readers));
        BATON_TRY(workers, m_socket.workers());
        BATON_TRY(enabled, enabledServers(workers.current, backend));
        const bool hasReader =
            std::ranges::any_of(enabled, [&](const auto &one) { return addresses.contains(one.address); });
        QSet<InstanceKey> replaced;
        for (const InstanceKey &name : entry.replacedNames)
            replaced += addressesOf({name}).valueOr({}) - entry.masterNames - entry.replicaNames;
        if (!hasReader)
            addresses = remainingReaders(enabled, replaced, entry.master);
        if (!hasUsable(enabled, addresses) && !entry.isMasterUnavailable && !entry.isWithdrawn)
            addresses += addressesOf({entry.master}).valueOr({});
        // Readers first, so that the backend is never empty.
        for (const bool drains : {false, true}) {
            for (const HaProxyServer &server : std::as_const(enabled)) {
                if (addresses.contains(server.address) != drains)
                    BATON_CHECK(setDrained(workers.current, backend, server, drains));
            }
        }
        const Result<bool> saved = m_socket.save(workers.current, backend);
        for (const HaProxyServer &server : std::as_const(enabled)) {
            const bool isHealthy =
                entry.masterNames.contains(server.address) || entry.replicaNames.contains(server.address);
            const Duration grace = replaced.contains(server.address) ? 0s : sessionGrace(isHealthy, m_drainTime);
            if (!addresses.contains(server.address))
                BATON_CHECK(endSessionsWhenDue(workers, backend + u'/' + server.name, grace));
        }
        if (!saved)
            return saved.error();
        if (hasReader || entry.readers.isEmpty())
            return Done{};
        return Error{ErrorCode::NotFound,
                     u"backend %1 has none of the readers (%2); list all servers there, and enable them"_s.arg(
                         backend, readersText(entry.readers))};
    }

    Status checkRoute(const QString & /*prefix*/, const PublishedMaster &entry) override
    {
        const QString backend = m_backends.value(entry.name);
        const Result<HaProxySocket::Workers> workers = m_socket.workers();
        if (!workers) // the writer's destination reports that
            return Done{};
        BATON_TRY(enabled, enabledServers(workers->current, backend));
        return checkGetsReads(enabled, backend);
    }

    Status checkTraffic(const PublishedMaster &entry) override
    {
        const QString backend = m_backends.value(entry.name);
        if (backend.isEmpty())
            return Done{};
        const Result<HaProxySocket::Workers> workers = m_socket.workers();
        if (!workers) // the writer's destination reports that
            return Done{};
        BATON_CHECK(m_traffic.checkSection(workers->current, backend));
        BATON_TRY(listed, m_socket.servers(workers->current, backend));
        for (const InstanceKey &reader : entry.readers) {
            BATON_TRY(addresses, addressesOf({reader}));
            if (std::ranges::none_of(listed, [&](const HaProxyServer &one) { return addresses.contains(one.address); }))
                return Error{ErrorCode::NotFound,
                             u"backend %1 lacks the reader %2; add it there, and reload HAProxy"_s.arg(
                                 backend, reader.toString())};
        }
        return entry.readers.isEmpty() || entry.isMasterUnavailable ? Done{} : checkGetsReads(listed, backend);
    }

    Status checkMayRead(const PublishedMaster &entry, const InstanceKey &server) override
    {
        const QString backend = m_backends.value(entry.name);
        const Result<HaProxySocket::Workers> workers = backend.isEmpty() ? Error{} : m_socket.workers();
        if (!workers) // the writer's destination reports that
            return Done{};
        const QSet<InstanceKey> addresses = addressesOf({server}).valueOr({});
        for (const HaProxyServer &one : m_socket.servers(workers->current, backend).valueOr({})) {
            if (addresses.contains(one.address) && one.isInMaintenance())
                return Error{ErrorCode::Conflict,
                             u"backend %1 has %2 in maintenance; run \"set server %1/%3 state ready\" there"_s.arg(
                                 backend, server.toString(), one.name)};
            if (addresses.contains(one.address) && !one.isUsable)
                return Error{
                    ErrorCode::Conflict,
                    u"backend %1 sends no reads to %2; look at its state and weight"_s.arg(backend, server.toString())};
        }
        return Done{};
    }

private:
    static bool hasUsable(const QList<HaProxyServer> &servers, const QSet<InstanceKey> &addresses)
    {
        return std::ranges::any_of(
            servers, [&](const HaProxyServer &one) { return one.isUsable && addresses.contains(one.address); });
    }

    static Status checkGetsReads(const QList<HaProxyServer> &servers, const QString &backend)
    {
        const auto getsReads = [](const HaProxyServer &one) {
            return one.isUsable && !one.isDrained() && !one.isInMaintenance();
        };
        if (std::ranges::any_of(servers, getsReads))
            return Done{};
        return Error{ErrorCode::NotFound,
                     u"no server of backend %1 gets reads; look at their states and weights"_s.arg(backend)};
    }

    /// Those in maintenance are the operator's.
    Result<QList<HaProxyServer>> enabledServers(const QString &worker, const QString &backend) const
    {
        const Result<QList<HaProxyServer>> listed = m_socket.servers(worker, backend);
        if (!listed.ok())
            return listed.error().within(u"backend %1 (HAProxyReaderBackends)"_s.arg(backend));
        QList<HaProxyServer> servers = *listed;
        servers.removeIf([](const HaProxyServer &server) { return server.isInMaintenance(); });
        return servers;
    }

    /// Without a known reader, those that get reads keep them, except a replaced master. The last resort is the master.
    QSet<InstanceKey> remainingReaders(const QList<HaProxyServer> &servers, const QSet<InstanceKey> &replaced,
                                       const InstanceKey &master)
    {
        QSet<InstanceKey> left;
        for (const HaProxyServer &server : servers) {
            if (!server.isDrained() && !replaced.contains(server.address))
                left << server.address;
        }
        return left.isEmpty() ? addressesOf({master}).valueOr({}) : left;
    }

    Result<QSet<InstanceKey>> addressesOf(const QList<InstanceKey> &servers)
    {
        QSet<InstanceKey> found;
        for (const InstanceKey &server : servers) {
            const std::optional<QStringList> addresses = m_lookups.addressesOf(server.host, 1s);
            if (!addresses)
                return Error{ErrorCode::NotFound, u"no address of %1 is known here"_s.arg(server.host)};
            for (const QString &address : *addresses)
                found.insert({address, server.port});
        }
        return found;
    }

    Status setDrained(const QString &worker, const QString &backend, const HaProxyServer &server, bool drained)
    {
        const QString name = backend + u'/' + server.name;
        if (server.isDrained() != drained) {
            m_drained.remove(name);
            return run(u"%1set server %2 state %3"_s.arg(worker, name, drained ? u"drain"_s : u"ready"_s));
        }
        return Done{};
    }

    /// Otherwise a connection pool would go on reading there, also through a process from before a reload.
    Status endSessionsWhenDue(const HaProxySocket::Workers &workers, const QString &name, Duration grace)
    {
        if (!m_drained.contains(name))
            m_drained.insert(name, Steady::now());
        if (!m_drained[name] || Steady::now() - *m_drained[name] < grace)
            return Done{};
        BATON_CHECK(run(u"%1shutdown sessions server %2"_s.arg(workers.current, name)));
        // The writer's destination reports an old process that hangs.
        if (std::ranges::count_if(workers.old,
                                  [&](const QString &worker) { return !m_socket.endSessions(worker, name); })
            == 0)
            m_drained[name].reset();
        return Done{};
    }

    Status run(const QString &command) const
    {
        BATON_TRY(said, m_socket.change(command));
        if (said.contains(u"Permission denied"))
            return Error{ErrorCode::Refused, u"the socket needs \"level admin\""_s};
        return Done{};
    }

    HaProxySocket m_socket;
    HaProxyTraffic m_traffic{m_socket};
    const QMap<QString, QString> m_backends;
    const Duration m_drainTime;
    HostLookups m_lookups;
    using Steady = std::chrono::steady_clock;
    QHash<QString, std::optional<Steady::time_point>>
        m_drained; ///< by `backend/server`: since when; nothing once its sessions are ended
};

} // namespace

DestinationSpec haProxyReadersDestination(const HaProxyAddress &socket, const QMap<QString, QString> &backends,
                                          Duration drainTime, const HostLookups::Resolve &resolve)
{
    DestinationSpec spec{u"HAProxy (readers) at "_s + socket.toString(), 1s,
                         [=] { return std::make_unique<HaProxyReaders>(socket, backends, drainTime, resolve); }};
    spec.usesNames = true;
    spec.host = socket.node;
    spec.readerNames = backends.keys();
    spec.serves = [backends](const QString &name) { return backends.contains(name); };
    return spec;
}

} // namespace baton
