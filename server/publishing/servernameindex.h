// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/publishedmaster.h"

namespace baton {

/// The names by which a proxy may know each server: Baton's own, @@hostname, @@report_host and its IP addresses, each with its port. A name
/// that several servers report means none of them.
class ServerNameIndex
{
public:
    ServerNameIndex() = default;
    /// `addresses`: IP addresses by host.
    ServerNameIndex(const FleetSnapshot &fleet, const QHash<QString, QStringList> &addresses);

    /// Invalid for an unknown name.
    InstanceKey serverOf(const InstanceKey &name) const { return m_servers.value({name.host.toLower(), name.port}); }
    /// In lower case.
    QSet<InstanceKey> namesOf(const InstanceKey &server) const;
    /// Before its first probe, a server may have more names than are known.
    bool wasProbed(const InstanceKey &server) const { return m_probed.contains(serverOf(server)); }
    /// Sets the names of the entry's servers, and `isMasterUnavailable`.
    void addTo(PublishedMaster &entry, const FleetSnapshot &fleet) const;

private:
    QHash<InstanceKey, InstanceKey> m_servers;
    QHash<InstanceKey, QList<InstanceKey>> m_names; ///< a QSet for each server would take 2 KB
    QSet<InstanceKey> m_probed;
};

/// The entry with the names that its cluster alone shows.
PublishedMaster withNames(PublishedMaster entry, const ClusterPtr &cluster);

} // namespace baton
