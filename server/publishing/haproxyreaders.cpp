// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/publishing/haproxyreaders.h"

#include "server/publishing/haproxysocket.h"
#include "server/publishing/hostlookups.h"

#include <QDeadlineTimer>

namespace baton {

using namespace Qt::StringLiterals;

namespace {

/// SRV_ADMF_FDRAIN, and the bits of the kinds of maintenance.
constexpr int kDrainBit = 0x08, kMaintenanceBits = 0x63;
/// After this time, sessions with a drained server are ended, or a connection pool would go on reading stale data.
constexpr auto kSessionGrace = 5s;

class HaProxyReaders final : public Destination
{
public:
    HaProxyReaders(const QString &socket, QMap<QString, QString> backends)
        : m_socket(socket)
        , m_backends(std::move(backends))
    {
    }

    Status deliver(const QString & /*prefix*/, const PublishedMaster &entry) override
    {
        const QString backend = m_backends.value(entry.name);
        if (backend.isEmpty() || entry.readers.isEmpty())
            return Done{};
        BATON_TRY(addresses, addressesOf(entry.readers));
        BATON_TRY(workers, m_socket.workers());
        const Result<QList<HaProxyServer>> listed = m_socket.servers(workers.current, backend);
        if (!listed.ok())
            return listed.error().within(u"backend %1 (HAProxyReaderBackends)"_s.arg(backend));
        QList<HaProxyServer> readers, others;
        for (const HaProxyServer &server : *listed) {
            if ((server.adminState & kMaintenanceBits) == 0) // otherwise it is the operator's
                (addresses.contains(server.address) ? readers : others) << server;
        }
        if (readers.isEmpty())
            return Error{ErrorCode::NotFound,
                         u"backend %1 has none of the readers (%2), and is left as it is; list all servers there"_s.arg(
                             backend, readersText(entry.readers))};
        // Readers first, so that the backend is never empty.
        for (const HaProxyServer &server : std::as_const(readers))
            BATON_CHECK(setDrained(workers.current, backend, server, false));
        for (const HaProxyServer &server : std::as_const(others))
            BATON_CHECK(setDrained(workers.current, backend, server, true));
        return Done{};
    }

private:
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
        if (((server.adminState & kDrainBit) != 0) != drained) {
            m_graces.remove(name);
            return run(u"%1set server %2 state %3"_s.arg(worker, name, drained ? u"drain"_s : u"ready"_s));
        }
        if (!drained)
            return Done{};
        if (!m_graces.contains(name))
            m_graces.insert(name, QDeadlineTimer(kSessionGrace));
        if (!m_graces[name].hasExpired())
            return Done{};
        BATON_CHECK(run(u"%1shutdown sessions server %2"_s.arg(worker, name)));
        m_graces[name] = QDeadlineTimer(QDeadlineTimer::Forever);
        return Done{};
    }

    Status run(const QString &command) const
    {
        BATON_TRY(said, m_socket.ask(command));
        if (said.contains(u"Permission denied"))
            return Error{ErrorCode::Refused, u"the socket needs \"level admin\""_s};
        return Done{};
    }

    const HaProxySocket m_socket;
    const QMap<QString, QString> m_backends;
    HostLookups m_lookups;
    QHash<QString, QDeadlineTimer> m_graces; ///< of drained servers, by `backend/server`
};

} // namespace

DestinationSpec haProxyReadersDestination(const QString &socket, const QMap<QString, QString> &backends)
{
    DestinationSpec spec{u"HAProxy (readers) at "_s + socket, 1s,
                         [socket, backends] { return std::make_unique<HaProxyReaders>(socket, backends); }};
    spec.readerNames = backends.keys();
    return spec;
}

} // namespace baton
