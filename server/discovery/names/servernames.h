// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/discovery/knownservers.h"
#include "server/discovery/names/hostnameresolver.h"

namespace baton {

/// Makes each server known by one key, whatever addresses it is met by. Where an address leads is the resolver's knowledge; this class
/// decides which of a server's addresses is its key, and makes the other servers refer to that. Never waits. The thread of `servers` only.
class ServerNames
{
public:
    /// `askAgain` is called on another thread when a lookup has ended that the answer of this server needs.
    using AskAgain = std::function<void(const InstanceKey &)>;
    ServerNames(HostnameResolver &resolver, KnownServers &servers, AskAgain askAgain, bool everyAddressIsAServer);

    /// EveryAddressIsAServer: a server with several addresses counts as several.
    void setEveryAddressIsAServer(bool isSo) { m_everyAddressIsAServer = isSo; }

    /// See HostnameResolver::resolve().
    HostnameResolver::Found resolve(const InstanceKey &address, const std::function<void()> &later);
    /// Every address that leads to a server with another key.
    QHash<InstanceKey, InstanceKey> addresses() const { return m_resolver.led(); }

    struct Renaming {
        InstanceKey address;
        InstanceKey key; ///< what the address leads to
    };
    struct Neighbours {
        QSet<InstanceKey> unsettled; ///< keys that may change, since a lookup runs
        QList<Renaming> due;         ///< addresses to be asked themselves, since another server may have got them
    };
    /// Replaces the addresses of master, replicas and group members in an answer by keys. `before` is the server as it was.
    Neighbours nameNeighbours(const Server &before, Server &after);

    struct Identity {
        InstanceKey key;         ///< what the server is known by from now on
        bool isOpen = false;     ///< a lookup runs that may change the key; `askAgain` follows
        QString trouble;         ///< why it is not known by the name it calls itself; mostly empty
        QList<Renaming> renamed; ///< known servers that are known by another key now, in this order
    };
    /// Decides which key a server has that has just answered by the one in `answer`. What refers to a renamed server is recorded anew.
    Identity identify(const Server &answer);

private:
    void joinTwin(const Server &answer, Identity &identity);
    void joinKnown(const Server &answer, Identity &identity);
    void joinMoved(const Server &answer, Identity &identity);
    void takeOwnName(const Server &answer, Identity &identity);
    bool isBetter(const InstanceKey &key, const InstanceKey &than, const Instance &answer) const;
    void unite(const InstanceKey &address, const InstanceKey &key, Identity &identity);
    void carryMarks(const InstanceKey &address, const InstanceKey &key);
    std::function<void()> askingAgain(const InstanceKey &key) const;

    HostnameResolver &m_resolver;
    KnownServers &m_servers;
    const AskAgain m_askAgain;
    bool m_everyAddressIsAServer;
};

} // namespace baton
