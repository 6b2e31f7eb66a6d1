// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/topology/instance.h"

#include <functional>

namespace baton {

/// What a server says of itself. No single part identifies it: copies share server_id and server_uuid, and containers their host name.
struct ServerIdentity {
    QString hostname, reportHost, dataDirectory;
    QString uuid; ///< empty on MariaDB, and where it was not read
    int port = 0;
    quint32 serverId = 0;

    static ServerIdentity of(const Instance &instance);
    bool isKnown() const { return !hostname.isEmpty() && port != 0; }
    bool isSameAs(const ServerIdentity &other) const;
    /// Whether that host is its report_host or its host name, with or without a domain. Never for an IP address.
    bool isCalled(const QString &host) const;
    bool operator==(const ServerIdentity &) const = default;
};

/// Whether `host`, the own name of the server `expected`, now leads to another server: a DNS record may outlive its address. A server that
/// was rebuilt still has the name, and one that was renamed has its ids. `isKnownElsewhere`: `found` is known under another key.
bool leadsToAnotherServer(const QString &host, const ServerIdentity &expected, const ServerIdentity &found,
                          bool isKnownElsewhere);

/// A hash of what a server says about itself, whatever address it was reached by: UUID, host name, port, data directory and server_id.
/// 0 when it does not say enough. Clones may share it; see isSameServer().
size_t identityOf(const Instance &instance);

/// Whether two complete answers, given at these times, came from the same running server: they have the same identity and imply the
/// same start time. False when in doubt.
bool isSameServer(const Instance &one, Mono oneAt, const Instance &other, Mono otherAt);

/// Whether two answers certainly came from different servers.
bool areDifferentServers(const Instance &one, const Instance &other);

/// A source shows the hosts and the ports of replicas without report_host apart, so its list has every combination of them. Returns the
/// list without the combinations at which no server is known, if their host and their port each belong to a known replica.
QList<InstanceKey> withoutWrongGuesses(QList<InstanceKey> replicas,
                                       const std::function<bool(const InstanceKey &)> &isKnown);

/// `localhost`, `::1` and 127.0.0.0/8: names that mean a different machine on every host.
bool isLoopback(const QString &host);

} // namespace baton
