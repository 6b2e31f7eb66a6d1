// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "model/publishing/readers.h"
#include "server/core/events.h"
#include "server/ha/leadership.h"
#include "server/publishing/destinationsync.h"
#include "server/publishing/hostlookups.h"
#include "server/publishing/servernameindex.h"
#include "server/publishing/trafficcontrol.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/nametable.h"
#include "server/usecases/ports.h"

namespace baton {

/// Decides which master each cluster's name leads to, records that in the backend, and lets stores and proxies follow. A promotion counts
/// at once; every other change is found in the fleet by the leader.
class MasterPublisher final : public EventSink, public PublishingView, public TrafficControl
{
public:
    /// Callable from any thread, without waiting.
    struct Parts {
        const Clock &clock;
        Database &database;
        DecisionLog &decisions;
        QString nodeHost;
        std::function<FleetPtr()> fleet;
        std::function<bool()> leads;
        std::function<void(const QList<InstanceKey> &)> probeSoon;
        std::function<void()> tickSoon;
        HostLookups::Resolve resolve{}; ///< may block; empty: the system's resolver
        std::function<LeaderState()> leadership = [] { return LeaderState(); }; ///< for its raft terms
    };
    struct Options {
        QList<DestinationSpec> destinations; ///< they stay when it is reconfigured
        QString prefix;                      ///< KVClusterMasterPrefix
    };
    MasterPublisher(Parts parts, const Options &options);

    void publish(Event event) override;
    /// Once a second.
    void tick(bool leads);
    /// Any thread, as are all that follow.
    void reconfigure(const Options &options);
    /// Waits a moment for the proxies to take a master out of service whose failover has begun.
    void awaitWithdrawal(const InstanceKey &master) const;
    /// Gives the destinations what they lack, as far as they answer, and nothing afterwards.
    void stop();

    /// They are delivered with the master of the same name.
    void setReaders(const Readers &readers);

    QList<HoldingProxy> proxiesOf(const InstanceKey &master) const override;
    void setHeld(const InstanceKey &master, bool isHeld) override;
    QMap<QString, QString> awaitProxies(const InstanceKey &master) const override;

    PublishingState publishing() const override;
    /// The proxies and stores that may not lead to the cluster's master, with the reasons. Only the leader knows them.
    QList<ProxyFacts> wrongRoutes(const Cluster &cluster) const;
    /// For HAProxy's agent check: whether the name leads to that server. Nothing for a name without an entry, and while this node may have
    /// missed a change or cannot tell yet which server is meant.
    std::optional<bool> isMaster(const QString &name, const InstanceKey &server);
    /// Nothing for a name without readers, and while this node cannot tell yet which server is meant.
    std::optional<bool> isReader(const QString &name, const InstanceKey &server);
    /// Whether the server is no reader of that master's cluster, and every store and proxy has accepted that.
    bool isDrained(const InstanceKey &master, const InstanceKey &server) const;
    /// Why a proxy or store may not lead to the cluster's present master yet, or still leads to a server that is being drained; empty if
    /// none does.
    QString pendingRoute(const Cluster &cluster) const;
    /// Why a proxy would send no reads to that undrained server; empty if all would.
    QString obstacleToReads(const Cluster &cluster, const InstanceKey &server) const;
    /// The proxies on these hosts may be switched off, so their state is neither reported nor waited for. They still get every change.
    void setDrainedHosts(const QStringList &hosts);

private:
    bool isOnDrainedHost(const DestinationSync &destination) const;

    struct Entry {
        PublishedMaster value;
        Mono since = kNever;      ///< when this node learnt of it
        bool isConfirmed = false; ///< its master was promoted here, or seen to take writes: only then is it delivered
        bool isRecorded = false;  ///< the backend has it, as far as this node has to see to that
        /// Set while its master is being replaced: proxies get it back when it is seen to take writes after this time.
        std::optional<Mono> withdrawnUntil{};
        bool isRestored =
            false; ///< a failover was rolled back: proxies get the master back, even if it is not confirmed
        InstanceKey predecessor{}; ///< the master before, which proxies may still have
        bool isHeld = false;
        InstanceKey failed{};    ///< the predecessor in a failover, until the fleet shows what has become of it
        bool isOutdated = false; ///< see WriterClaims::isOutdated(). It changes no route, but may be withdrawn
    };
    struct ProxiedEntry {
        std::shared_ptr<DestinationSync> destination;
        PublishedMaster entry;
    };
    /// A running failover or switchover.
    struct Replacement {
        InstanceKey oldMaster;
        ClusterPtr cluster;        ///< as it was before
        bool isToWithdraw = false; ///< once the hooks have accepted it
        QStringList withdrawn{};   ///< the entries that were in service until then
    };
    /// A writer whose cluster has no entry yet.
    struct Newcomer {
        InstanceKey writer;
        Mono since = kNever;
    };
    /// Of one look at the fleet.
    struct Findings {
        QMap<QString, QString> doubts;
        QHash<QString, Newcomer> newcomers;
    };
    bool mayDeliver() const;
    QList<ProxiedEntry> holdableEntries(const InstanceKey &master) const;
    void followPromotion(const event::RecoveryStep &step);
    void begin(const QString &uid, const Plan &plan);
    void withdraw(const QString &uid);
    void end(const QString &uid, const InstanceKey &master, bool isRolledBack);
    QString nameToAdd(const event::RecoveryStep &step) const;
    bool isPublished(const InstanceKey &master) const;
    PublishedMaster withReaders(const Entry &entry) const;
    std::optional<bool> isAmong(const QString &name, const InstanceKey &server, const QList<InstanceKey> &wanted);
    PublishedMaster forProxies(const Entry &entry, const FleetSnapshot &fleet) const;
    std::optional<InstanceKey> serverNamed(const InstanceKey &name);
    void warnOfAgentCheck(const QString &text);
    void change(const QString &name, const InstanceKey &master, Wall decided);
    void adopt(const PublishedMasters &recorded, bool leads);
    void followFleet(const FleetSnapshot &fleet, Wall decided);
    void followName(const WriterClaims &claims, const Cluster &cluster, const QString &name, Wall decided,
                    Findings &found);
    void followAddresses(Wall decided);
    void noteDoubts(const QMap<QString, QString> &doubts);
    void deliver();
    void readAddresses();
    void record(bool leads);

    const Parts m_parts;
    KeyValueTable m_table{m_parts.database}; ///< used by tick() alone, as are the next two
    Mono m_addressesDue = kNever;
    QString m_recordTrouble;
    std::atomic<Wall> m_promoted{}; ///< when the step of the newest promotion by this process began
    mutable std::mutex m_mutex;     ///< guards what follows; never held while the backend is asked
    QString m_prefix;
    QMap<QString, Entry> m_entries;
    Readers m_readers;
    QHash<QString, Newcomer> m_newcomers;
    QHash<QString, HostAddresses> m_addresses;
    QHash<QString, Replacement> m_replacements; ///< by uid
    ServerNameIndex m_names;
    HostLookups m_lookups{m_parts.resolve};
    QSet<QString> m_agentWarnings;
    QMap<QString, QString> m_doubts;
    QStringList m_drainedHosts;
    Mono m_read = kNever;                        ///< when the backend's entries were last asked for with success
    WantedMasters m_wanted, m_wantedWithdrawing; ///< the latter for proxies that withdraw or hold
    std::vector<std::shared_ptr<DestinationSync>> m_destinations;
};

} // namespace baton
