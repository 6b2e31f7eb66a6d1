// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/clock.h"
#include "server/discovery/fleetstate.h"
#include "server/discovery/probes/pace.h"
#include "server/mysql/connection/addressbook.h"

#include <functional>

namespace baton {

/// The newest that is known of all servers, and how urgent each one is. Logs what is new about their troubles, and tells when the next
/// snapshot is to be published. One thread only.
class KnownServers
{
public:
    /// `becameMaster` is called during record(), when a server gets its first replica. `addresses` follows every record().
    KnownServers(const Clock &clock, std::function<void(const InstanceKey &)> becameMaster,
                 std::shared_ptr<AddressBook> addresses = std::make_shared<AddressBook>());

    const std::shared_ptr<AddressBook> &addressBook() const { return m_addresses; }

    /// Null when unknown.
    ServerPtr find(const InstanceKey &key) const { return m_state.find(key); }
    bool contains(const InstanceKey &key) const { return m_state.contains(key); }
    /// Never null: of an unknown server it has the key.
    ServerPtr findOrStub(const InstanceKey &key) const;
    const FleetState &state() const { return m_state; }

    /// Adds or replaces a server. `urgent` may be false and the change urgent all the same: if the analysis waits for it (isUrgentNews()),
    /// and while a master fails.
    void record(Server server, bool urgent = true);
    void remove(const InstanceKey &key);
    const FleetMarks &marks() const { return m_marks; }
    void setMarks(FleetMarks marks);

    QSet<InstanceKey> replicasOf(const InstanceKey &master) const { return m_replicasOf.value(master); }
    /// The replicas of a server, all others of its cluster, and its former masters: some may have been moved below it since they were
    /// last asked. Empty for a server without replicas.
    QSet<InstanceKey> concernedBy(const InstanceKey &master) const;
    bool hasReplicaWithFilters(const InstanceKey &master) const { return replicasOf(master).intersects(m_filtering); }
    Urgency urgencyOf(const InstanceKey &key) const;
    /// Renews Urgency::crowd, which is too costly to be counted for each server.
    void countCrowd();

    /// The snapshot that commit() made last.
    const FleetPtr &published() const { return m_published; }
    bool isChanged() const { return m_state.dirty(); }
    /// Whether what has changed is to be published now.
    bool isPublicationDue(Mono now);
    /// When that is; nothing while nothing has changed.
    std::optional<Mono> nextPublication() const { return m_publishing.next(); }
    /// `addresses`: see FleetState::setAddresses().
    FleetState::Commit commit(QHash<InstanceKey, InstanceKey> addresses);
    /// Publishing took from `began` to `ended`: the next one waits accordingly.
    void notePublication(Mono began, Mono ended) { m_publishing.published(began, ended); }

private:
    void place(const InstanceKey &key, const InstanceKey &formerMaster, const InstanceKey &master);
    void detach(const InstanceKey &key, const InstanceKey &master);

    const Clock &m_clock;
    const std::function<void(const InstanceKey &)> m_becameMaster;
    const std::shared_ptr<AddressBook> m_addresses;
    FleetState m_state;
    FleetMarks m_marks;
    FleetPtr m_published;
    PublishingPace m_publishing;
    QHash<InstanceKey, QSet<InstanceKey>> m_replicasOf; ///< no set is empty
    QSet<InstanceKey> m_failing;                        ///< servers that do not answer
    QSet<InstanceKey> m_filtering;                      ///< servers with replication filters
    qsizetype m_crowd = 0;
};

} // namespace baton
