// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/core/mailbox.h"
#include "server/discovery/names/hostnameresolver.h"
#include "server/discovery/watch.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/clusternametable.h"
#include "server/store/tables/coordinatestable.h"
#include "server/store/tables/instancetable.h"
#include "server/store/tables/topologyhistory.h"
#include "server/store/writebehind.h"

namespace baton {

/// The settings that maintenance jobs follow.
struct MaintenanceRules {
    Duration poll = 5s;                                  ///< InstancePollSeconds
    Duration nameExpiry = std::chrono::minutes(60);      ///< ExpiryHostnameResolvesMinutes
    Duration candidateExpiry = std::chrono::minutes(60); ///< CandidateInstanceExpireMinutes
    Duration keepUnseen = std::chrono::hours(240);       ///< UnseenInstanceForgetHours
    Duration snapshotEvery = Duration::zero();           ///< SnapshotTopologiesIntervalHours; zero: never
    bool noop = false;                                   ///< shadow mode: nothing is decided
};

struct MaintenanceParts {
    const Clock &clock;
    Database &database;
    DecisionLog &decisions;
    WriteBehind &store;
    Watch &watch;
    HostnameResolver &names;
    QString originator; ///< this node
};

/// Jobs that keep up to date what the service knows: names, aliases, domains, promotion
/// rules, histories, and servers that have not been seen for long.
class MaintenanceJobs final : public FleetListener
{
public:
    MaintenanceJobs(MaintenanceParts parts, const MaintenanceRules &rules);

    /// Loads the host names that were resolved earlier. To be called before the watch starts.
    Status begin();
    /// Once a second. `leads`: this node decides. A job that fails is
    /// logged and tried again; it never prevents a recovery.
    void tick(bool leads);
    /// From the next tick on. Any thread.
    void reconfigure(const MaintenanceRules &rules);

    void fleetChanged(const FleetPtr &, const QSet<QString> &, const QSet<QString> &, Mono, Mono) override {}
    void tick(const FleetPtr &, Mono, Mono) override {}
    /// Deletes the row under the old name, and gives the marks that people have set on the server to the new name. On the watch's thread.
    void renamed(const InstanceKey &was, const InstanceKey &now) override;

private:
    using Chore = Status (MaintenanceJobs::*)();
    Status run(bool leads);
    Status keepNames();
    Status repeatRenames(bool leads);
    Status keepStuckMasters();
    Status moveOverrides();
    Status keepAliases();
    Status keepDomains();
    Status keepPromotionRules();
    Status untagVerifiedServers();
    Status recordCoordinates();
    Status expireNames();
    Status forgetUnseen();
    Status forgetDifferentlyResolved();
    Status snapshotTopologies();
    Status submit(const Decision &decision);
    std::shared_ptr<const MaintenanceRules> rules() const { return m_rules.get(); }

    const MaintenanceParts m_parts;
    Published<MaintenanceRules> m_rules;
    // Used by tick() alone, as is the rest but m_newRenames.
    QString m_trouble; ///< of the last tick
    qsizetype m_clusters = 0;
    Mono m_hurriesUntil = kNever;
    Mono m_nextPoll = kNever;
    Mono m_nextMinute = kNever;
    QList<CoordinatesTable::Stuck> m_stuck;
    bool m_stuckKnown = false;
    struct Registered {
        QString rule;
        Mono at = kNever;
    };
    QHash<InstanceKey, Registered> m_registered;
    struct Rename {
        InstanceKey was, now;
        bool wasTwo = false;
        Mono until = kNever;
    };
    Mailbox<Rename> m_newRenames;
    QList<Rename> m_renames;              ///< with raft: the recent ones
    QHash<QString, QString> m_superseded; ///< clusters that were part of another one at the last poll
};

} // namespace baton
