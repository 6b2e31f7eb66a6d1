// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "server/agents/agentservice.h"
#include "server/background/checks/assessmentrecorder.h"
#include "server/background/checks/checkups.h"
#include "server/background/checks/reasonkeeper.h"
#include "server/background/checks/silentreplicalog.h"
#include "server/background/checks/stepprobes.h"
#include "server/background/checks/writewatch.h"
#include "server/background/housekeeping/analysislog.h"
#include "server/background/housekeeping/backendsync.h"
#include "server/background/housekeeping/clusterkeeper.h"
#include "server/background/housekeeping/identitysync.h"
#include "server/background/housekeeping/maintenancejobs.h"
#include "server/background/housekeeping/markfollower.h"
#include "server/background/housekeeping/pseudogtidwriter.h"
#include "server/background/housekeeping/tlsmemory.h"
#include "server/background/housekeeping/topologyrecorder.h"
#include "server/background/jobs/drainrunner.h"
#include "server/background/jobs/jobrunner.h"
#include "server/background/publishing/fleetchangepublisher.h"
#include "server/background/publishing/masterpublisher.h"
#include "server/background/publishing/notifier.h"
#include "server/background/publishing/readerkeeper.h"
#include "server/background/publishing/recoverycount.h"
#include "server/background/repair/brakekeeper.h"
#include "server/background/repair/durabilitykeeper.h"
#include "server/background/repair/eventmover.h"
#include "server/background/repair/isolationfence.h"
#include "server/background/repair/recoverydispatcher.h"
#include "server/background/repair/repairer.h"
#include "server/background/repair/sourcelistrepair.h"
#include "server/background/taskscheduler.h"
#include "server/background/watchedfleet.h"
#include "server/core/eventbus.h"
#include "server/core/metrics.h"
#include "server/core/sharedclock.h"
#include "server/discovery/discoveryhints.h"
#include "server/discovery/names/oneserver.h"
#include "server/ha/backendlease.h"
#include "server/ha/raftleadership.h"
#include "server/publishing/haproxyagent.h"
#include "server/service.h"
#include "server/store/retention.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/tlstable.h"
#include "server/store/tables/topologyhistory.h"
#include "server/usecases/changing.h"
#include "server/usecases/history/storehistory.h"
#include "server/usecases/marking.h"
#include "server/wiring/configurationreader.h"
#include "server/wiring/environment.h"
#include "server/wiring/livesettings.h"
#include "server/wiring/options.h"

namespace baton {

/// How single questions to servers are asked, apart from the probes. Any thread.
struct QuestionLink : Published<LinkOptions> {
    explicit QuestionLink(LinkOptions options) : Published(std::make_shared<const LinkOptions>(std::move(options))) {}
    void reconfigure(LinkOptions options) { set(std::make_shared<const LinkOptions>(std::move(options))); }
};

/// The settings by which a drain tells where Baton itself runs. Any thread.
struct DrainPlaces {
    QRegularExpression dataCenterPattern;
    QString sharedBackend; ///< its host; empty with SQLite or raft
};
DrainPlaces drainPlacesOf(const Settings &settings);
struct LiveDrainPlaces : Published<DrainPlaces> {
    explicit LiveDrainPlaces(DrainPlaces places) : Published(std::make_shared<const DrainPlaces>(std::move(places))) {}
    void reconfigure(DrainPlaces places) { set(std::make_shared<const DrainPlaces>(std::move(places))); }
};

/// The whole service. Members are built in this order, so that each can use those above it.
struct Services final : public ConfigurationReload {
    /// `backend` is open and migrated, and outlives it. `group`: the node is a member of a raft group.
    Services(const Settings &configured, Database &backend, Environment outside, Node self, Claims claims,
             std::optional<RaftOptions> group);
    ~Services() override;
    /// Begins to watch and to serve.
    Status start();
    /// Accepts nothing new, lets what runs end in order, writes what is pending.
    void stop();
    /// SIGHUP, and the route: see ConfigurationReload.
    void reload(const QString &extraFile, std::function<void(const Result<QStringList> &)> done) override;

    const bool discovers;
    const bool ownsBackend;
    const bool isShadow;
    const Admit admit = [this](AutoAction action, const InstanceKey &key) { return admits(action, key); };
    LiveSettings settings;
    const std::shared_ptr<AddressBook> addressBook = std::make_shared<AddressBook>();
    const Environment environment;
    SharedClock clock{environment.clock};
    Database &database;
    InstanceTable instances{database};
    DecisionTable decisions{database};
    RecoveryTable recoveries{database};
    PlanTable plans;
    RequestTable requests{database};
    PlanClaims planClaims;
    const std::unique_ptr<RaftLeadership> raft; ///< null without raft
    BackendLease lease;
    Leadership &leadership;
    AuditTable audit{database};
    NameTable names{database};
    TlsTable tlsTable{database};
    TopologyHistory topologyHistory{database};
    StoreDecisionLog decisionLog{database};
    EventBus events;
    Metrics metrics;
    RecoveryCount recoveryCount{metrics.counters};
    const TlsRequirementsPtr tlsRequirements = std::make_shared<TlsRequirements>(metrics.counters);
    QuestionLink questionLink;
    HostnameResolver hostnameResolver;
    WriteBehind store;
    HookRunner hooks;
    WorkerPool serverWork{128};
    Watch watch;
    StepProbes stepProbes{watch};
    Recoverer recoverer;
    DemotedMasters demotedMasters;
    BrakeKeeper brake;
    RecoveryDispatcher dispatcher;
    FailureMonitor monitor;
    FleetChangePublisher changePublisher;
    AnalysisLog analyses;
    Retention retention;
    ReasonKeeper reasons;
    FailoverTrials failoverTrials;
    Checkups checkups;
    ReadinessKeeper readiness;
    AssessmentKeeper assessments;
    AssessmentRecorder assessmentRecorder;
    CustomQueryRunner customQueries;
    MaintenanceJobs maintenanceJobs;
    PseudoGtidWriter pseudoGtids;
    SourceListRepair sourceLists;
    EventMover eventMover;
    WriteWatch writeWatch;
    BackendSync backendSync;
    MarkFollower follower;
    Marking marking;
    TopologyChanges changes;
    Repairer repairer;
    DurabilityKeeper durability;
    ClusterKeeper clusterKeeper;
    IsolationFence isolationFence;
    SilentReplicaLog silentReplicas;
    MissingReplicaLog missingReplicas;
    Curves curves;
    TopologyRecorder topologyRecorder;
    IdentitySync identities;
    MasterPublisher publisher;
    ReaderKeeper readerKeeper;
    HaProxyAgent haProxyAgent;
    JobBook jobBook;
    JobRunner jobRunner;
    LiveDrainPlaces drainPlaces;
    DrainBook drainBook;
    DrainRunner drainRunner;
    Notifier notifier;
    WatchedFleet watched;
    StoreRecoveryHistory history;
    Records records{database, clock};
    ServerQuestions servers;
    HttpService http;
    AgentService agents;
    Graphite graphite;
    TaskScheduler tasks;
    bool listens = true; ///< false: no HTTP API. Set before start().
    bool running = false;
    /// See BackendSyncParts.
    bool storesClusters() const { return !isShadow && leadership.state().allKnowRepairs; }

private:
    Result<QStringList> applyReading(const ConfigurationReading &reading);
    /// For single queries. With a timeout of zero, as long as an operation may take.
    std::unique_ptr<Session> connect(const InstanceKey &key, int readTimeoutSeconds = 0) const;
    /// For queries that a healthy server responds to at once.
    std::unique_ptr<Session> quickLink(const InstanceKey &key) const;
    /// The same for checks that can wait for a failover.
    std::unique_ptr<Session> routineLink(const InstanceKey &key) const;
    bool admits(AutoAction action, const InstanceKey &key) const;
    IsolationFence::Parts isolationParts();
    ClusterKeeper::Parts clusterParts(const QString &nodeHost);
    void keepClusters();
    Result<bool> importHistory(const QString &nodeHost);
    Repairer::Parts repairParts(const QString &nodeHost);
    MasterPublisher::Parts publisherParts(const QString &nodeHost);
    JobRunner::Parts jobParts(const QString &nodeHost);
    DrainBook::Parts drainBookParts(const QString &nodeHost);
    DrainRunner::Parts drainRunnerParts(const QString &nodeHost);
    /// The problems of Baton's own hosts, which belong to no cluster.
    QList<ClusterProblem> ownProblems(const QString &nodeHost);
    QList<BackgroundTask> backgroundTasks();
    UnrecordedAlerts::NodeState nodeState() const;
    Duration followBackend(Wall theirs, Wall asked);

    ConfigurationReader configurationReader;
};

} // namespace baton
