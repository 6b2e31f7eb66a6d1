// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/doctor/doctor.h"
#include "server/background/checks/failovertrials.h"
#include "server/usecases/explain/storedassessment.h"

namespace baton {

/// The doctor within the service. Reads the servers' settings on threads and connections of its own, so that neither probes nor
/// failovers wait for it. tick() and of() belong to one background task.
class Checkups
{
public:
    Checkups(Database &database, const Clock &clock, FailoverTrials::Connect connect, const Policy &policy,
             const QStringList &silenced);

    /// After a reload, all servers are read again. Any thread.
    void reconfigure(const QStringList &silenced);
    void reconfigure(const Policy &policy) { m_policy.set(std::make_shared<const Policy>(policy)); }
    /// Every second. `probes`: this node queries the servers; otherwise it shows the results that the leader has stored.
    void tick(const FleetSnapshot &fleet, bool probes);
    /// The results by the settings read so far. Starts the reads that are due.
    QList<Check> of(const Cluster &cluster, const QList<ServerProblem> &problems = {},
                    const QList<ProxyFacts> &proxies = {});
    /// The latest results of each cluster.
    const QHash<QString, QList<Check>> &results() const { return m_results; }
    /// Waits for reads in progress; those that have not begun are left out.
    void stop();

private:
    struct Reading {
        ServerConfig config;
        Mono serverStart = kNever;
        InstanceKey source;
    };
    void readIfDue(const ServerPtr &server);
    void forgetWhatIsGone(const FleetSnapshot &fleet);

    Database &m_database;
    const Clock &m_clock;
    const FailoverTrials::Connect m_connect;
    Published<Policy> m_policy;
    Policy m_policyWithPrograms; ///< of this tick: searching the PATH takes longer than checking a cluster
    Published<QStringList> m_silenced;
    bool m_probes = false;
    Duration m_interval = Duration::zero(); ///< between two reads of one server
    Mono m_nextSync = kNever;
    FleetSize m_fleetSize;
    QHash<QString, QList<Check>> m_results; ///< its own, or those that the leader has stored
    std::mutex m_mutex;
    QHash<InstanceKey, Reading> m_readings; ///< guarded by m_mutex
    std::atomic<bool> m_stopping{false};
    Attempts m_attempts; ///< last: its jobs use everything above
};

} // namespace baton
