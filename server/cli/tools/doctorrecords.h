// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/doctor.h"
#include "model/publishing/publishedmaster.h"
#include "server/cli/commands/storedfleet.h"

namespace baton {

struct Settings;

/// What the backend adds to the doctor's own look at the servers. The doctor needs no backend: without one, this knows only the settings.
class DoctorRecords
{
public:
    /// Only reads; blocks.
    DoctorRecords(const Settings &settings, Wall now);

    /// The servers in the backend, except those that a recovery has lost; none without a backend. It may be orchestrator's.
    static QStringList storedServers(const Settings &settings);

    /// The servers that the backend shows as writable beside the masters of the seeds' clusters.
    QList<InstanceKey> writersBeside(const QList<InstanceKey> &seeds) const;
    /// The trees with what only the backend knows: where an unreachable server belongs and whether it may be down, and which trees are
    /// parts of one cluster.
    QList<ClusterPtr> asRecorded(const QList<ClusterPtr> &surveyed) const;
    /// The cluster with the environments and data centres that the service has stored, or else the data centres of DataCenterPattern.
    ClusterPtr withPlaces(Cluster cluster) const;
    /// The record of its master; null if the backend has none.
    const DurabilityRecord *durabilityOf(const Cluster &cluster) const;
    /// Nothing unless the backend shows a policy in effect.
    std::optional<Protection> protectionOf(const Cluster &cluster) const;
    /// What proxies and stores should say of a cluster that has a master, by the names that the service uses.
    PublishedMaster entryOf(const ClusterPtr &cluster) const;
    const FleetSnapshot &fleet() const { return *m_fleet; }
    BatonSites batonSites(const Cluster &cluster) const;

private:
    Status load(Wall now);
    ServerPtr storedAs(const Server &server) const;
    Cluster withMarksOfUnreachable(Cluster tree) const;
    QString familyIn(const Server &server) const;
    QString dataCenterByName(const QString &host) const;

    const Settings &m_settings;
    FleetPtr m_fleet = std::make_shared<const FleetSnapshot>();
    QHash<QString, Protection> m_protection; ///< by the cluster's name in the backend
};

} // namespace baton
