// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/base/time.h"
#include "model/topology/identity.h"

#include <QDeadlineTimer>
#include <QHash>
#include <mutex>

namespace baton {

/// Where each known server last responded to a probe, and what it said of itself. Links use it when a name no longer leads to its server.
/// Any thread.
class AddressBook
{
public:
    static constexpr Duration kRoundTripUnit = 10ms;

    struct Entry {
        QString address; ///< empty for a server that is known by an IP address
        ServerIdentity identity;
        QDeadlineTimer nameIsStale{}; ///< until it expires, the address is tried before the name
        Duration roundTrip{};         ///< rounded down to kRoundTripUnit
    };

    Entry find(const InstanceKey &key) const;
    /// Whether a server with that identity is known under a key other than `key`.
    bool isKnownElsewhere(const InstanceKey &key, const ServerIdentity &identity) const;

    void note(const InstanceKey &key, const QString &address, const ServerIdentity &identity);
    /// The server was found at its noted address, while its name still leads to an older one.
    void noteStaleName(const InstanceKey &key);
    void noteRoundTrip(const InstanceKey &key, Duration roundTrip);
    void remove(const InstanceKey &key);

private:
    mutable std::mutex m_mutex;
    QHash<InstanceKey, Entry> m_entries;
};

} // namespace baton
