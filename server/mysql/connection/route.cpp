// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/mysql/connection/route.h"

#include "model/base/clienttrouble.h"
#include "server/mysql/connection/link.h"
#include "server/mysql/servererror.h"

#include <errmsg.h>

namespace baton {

namespace {

class Route
{
public:
    Route(Dialer &dialer, const InstanceKey &key, const AddressBook::Entry &known, const LinkOptions &options)
        : m_dialer(dialer)
        , m_key(key)
        , m_known(known)
        , m_options(options)
    {
    }

    Status open()
    {
        if (mayUseAddress() && (m_options.prefersLastAddress || !m_known.nameIsStale.hasExpired())) {
            const QDeadlineTimer atOnce(1s);
            Status there = openAt(m_known.address);
            // The name would only double the wait for a host that is down, and the failed logins of an account that is denied.
            if (there.ok() || atOnce.hasExpired() || isProofOfLife(there.error().native))
                return there;
        }
        Status byName = openAt(m_key.host);
        if (byName.ok() || (byName.error().native != CR_UNKNOWN_HOST && byName.error().native != kHostGone))
            return byName;
        return openAtLastAddress(byName.error());
    }

private:
    bool mayUseAddress() const
    {
        return !m_known.address.isEmpty() && m_known.identity.isKnown() && m_dialer.mayDialAddress();
    }

    /// After `byName` has shown that the name no longer leads to the server.
    Status openAtLastAddress(const Error &byName)
    {
        const QString name = byName.native == kHostGone
            ? QString(byName.message)
            : QStringLiteral("%1: its name no longer resolves").arg(m_key.toString());
        const QString last = QStringLiteral("%1, and its last IP address, %2,").arg(name, m_dialer.lastAddress());
        switch (m_dialer.tryLastAddress()) {
        case LastAddress::Reply::Unknown: return byName;
        case LastAddress::Reply::Refuses:
            return Error{ErrorCode::Unreachable, last + QStringLiteral(" accepts no connection"), kHostGone};
        case LastAddress::Reply::Silent:
            return Error{ErrorCode::Unreachable, last + QStringLiteral(" does not respond"), kHostSilent};
        case LastAddress::Reply::Accepts: break;
        }
        if (!mayUseAddress())
            return byName;
        Status there = openAt(m_known.address);
        // A refusal there may come from any server, and so proves nothing.
        return there.ok() || there.error().native == kHostGone ? there : Status(byName);
    }

    bool isAnotherServer(const QString &host, const ServerIdentity &found) const
    {
        const auto isKnownElsewhere = [&] { return m_options.addressBook->isKnownElsewhere(m_key, found); };
        if (m_options.fenced.isKnown() && !m_options.fenced.isSameAs(found) && isKnownElsewhere())
            return true;
        return !m_known.identity.isSameAs(found)
            && (host != m_key.host || leadsToAnotherServer(host, m_known.identity, found, isKnownElsewhere()));
    }

    Status openAt(const QString &host)
    {
        const bool checks = m_known.identity.isKnown() && (!isIpAddress(m_key.host) || m_options.fenced.isKnown());
        BATON_TRY(found, m_dialer.dial(host, checks));
        if (!checks || !isAnotherServer(host, found))
            return Done{};
        m_dialer.hangUp();
        const QString where =
            host == m_key.host ? QStringLiteral("that name") : QStringLiteral("its last IP address, ") + host;
        return Error{ErrorCode::Unreachable,
                     QStringLiteral("%1: another server responds at %2 (host name %3, server_id %4)")
                         .arg(m_key.toString(), where, found.hostname, QString::number(found.serverId)),
                     kHostGone};
    }

    Dialer &m_dialer;
    const InstanceKey &m_key;
    const AddressBook::Entry &m_known;
    const LinkOptions &m_options;
};

} // namespace

Status openRoute(Dialer &dialer, const InstanceKey &key, const AddressBook::Entry &known, const LinkOptions &options)
{
    return Route(dialer, key, known, options).open();
}

} // namespace baton
