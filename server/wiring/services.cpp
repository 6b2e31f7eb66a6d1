// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/wiring/services.h"

#include "server/config/accountresolver.h"
#include "server/core/log.h"
#include "server/core/randomtoken.h"
#include "server/publishing/destinations.h"
#include "server/publishing/haproxyrelay.h"
#include "server/usecases/marking.h"

namespace baton {

namespace {

Duration milliseconds(qint64 count)
{
    return std::chrono::milliseconds(std::max<qint64>(1, count));
}

Duration analysesKept(const Settings &settings)
{
    return std::chrono::hours(settings.unseenInstanceForgetHours);
}

Duration recordsKept(const Settings &settings)
{
    return std::chrono::days(settings.auditPurgeDays);
}

MasterPublisher::Options publisherOptions(const Settings &settings, const Environment *environment)
{
    return {environment->destinations(settings), settings.kvClusterMasterPrefix};
}

ReaderRules readerRules(const Settings &settings)
{
    return {settings.readerMaxLagSeconds > 0 ? settings.readerMaxLagSeconds : settings.policy.reasonableLagSeconds,
            settings.readerFallback.trimmed().compare(u"best", Qt::CaseInsensitive) != 0};
}

JobRules jobRules(const Settings &settings)
{
    return {settings.policy, !settings.restartServerProcesses.isEmpty(), settings.publishReaders,
            std::chrono::seconds(settings.rollingRestartDrainSeconds),
            std::chrono::seconds(settings.rollingRestartTimeoutSeconds)};
}

Notifier::Options notifierOptions(const Settings &settings, const Environment *environment, const Clock *clock)
{
    return {environment->webhooks(settings, *clock), settings.policy.reasonableLagSeconds, settings.raftEnabled};
}

void configureMetrics(const Settings &settings, Metrics &metrics)
{
    metrics.discoveries.configure(std::chrono::seconds(settings.discoveryCollectionRetentionSeconds), 200'000);
    metrics.queue.configure(std::chrono::seconds(settings.discoveryQueueMaxStatisticsSize),
                            size_t(std::max<qint64>(1, settings.discoveryQueueMaxStatisticsSize)));
}

/// Lets every connection but the probes' go to the address at which the probes have last reached its server.
Environment withAddressBook(Environment environment, const std::shared_ptr<AddressBook> &book)
{
    environment.connect = [connect = environment.connect, book](const InstanceKey &key, LinkOptions options) {
        options.addressBook = book;
        options.prefersLastAddress = true;
        return connect(key, options);
    };
    return environment;
}

QStringList raftNodesIfAllRespond(const LeaderState &state, Mono now)
{
    QStringList hosts;
    for (const Node &node : state.isRaft &&state.nodesHeard > now - 2s ? state.available : QList<Node>())
        hosts << node.host;
    return hosts;
}

/// Adds what only a running service can look up.
HttpOptions serviceOptions(HttpOptions options, const Database &database, Marking &marking)
{
    options.access.tokenIsValid = [&marking](const QString &publicToken, const QString &secretToken) {
        return marking.book().accessTokenIsValid(publicToken, secretToken);
    };
    options.access.acquireToken = [&marking](const QString &publicToken) {
        return marking.acquireAccessToken({}, publicToken, randomToken);
    };
    options.access.tokenLifetime = [&marking] { return marking.book().policy().tokenExpiry; };
    options.timeForm = database.engine() == Engine::Sqlite ? TimeForm::Sqlite : TimeForm::MySql;
    return options;
}

} // namespace

Services::Services(const Settings &configured, Database &backend, Environment outside, Node self, Claims claims,
                   std::optional<RaftOptions> group)
    : discovers(claims.discovers)
    , ownsBackend(claims.ownsBackend && !group)
    , isShadow(configured.policy.noop)
    , settings(configured)
    , environment(withAddressBook(std::move(outside), addressBook))
    , database(backend)
    , plans(database, PlanOwner{self.host, self.token})
    , raft(group ? std::make_unique<RaftLeadership>(std::move(*group), database, clock, environment.clock, self,
                                                    [this] { backendSync.tickNow(); })
                 : nullptr)
    , lease(database, clock, self, claims, [this](Wall theirs, Wall asked) { return followBackend(theirs, asked); })
    , leadership(raft                       ? static_cast<Leadership &>(*raft)
                     : environment.election ? *environment.election
                                            : lease)
    , questionLink(settings.of(questionLink, operationLink, tlsRequirements))
    , hostnameResolver(
          clock, settings.of(hostnameResolver, nameOptions),
          [this](const InstanceKey &one, const InstanceKey &other) {
              if (const auto accounts = questionLink.get()->accountResolver)
                  accounts->tryAccountOf(one, other);
              return isOneServer(one, other, [this](const InstanceKey &key) { return connect(key); });
          },
          environment.lookUpName, environment.lookUpAddresses)
    , store(database, milliseconds(settings.now().instanceFlushIntervalMilliseconds))
    , hooks(settings.of(hooks, hookSettings), environment.runHook)
    , watch(clock, settings.of(watch, watchOptions, tlsRequirements, discovers), hostnameResolver, metrics,
            environment.probeNetwork, addressBook)
    , recoverer({clock, watch, serverWork, settings.of(recoverer, operationLink, tlsRequirements),
                 settings.of(recoverer, &Settings::policy), hooks, plans, planClaims, recoveries, audit, decisionLog,
                 events, self.host, self.token, environment.connect,
                 [this](const InstanceKey &master) { publisher.awaitWithdrawal(master); },
                 [this] {
                     (void)backendSync.catchUp({});
                     keepClusters();
                 }})
    , demotedMasters(clock, recoverer)
    , brake({clock, database, decisionLog, events, self.host, [this] { return watch.fleet(); }},
            settings.of(brake, &Settings::policy))
    , dispatcher(clock, recoverer, demotedMasters)
    , monitor(settings.of(monitor, &Settings::policy), {}, dispatcher, demotedMasters, events)
    , changePublisher(store, events, discovers)
    , analyses(database, store, clock, settings.of(analyses, analysesKept))
    , retention(database, clock, settings.of(retention, retentionRules))
    , reasons([this] { return monitor.findings({}); },
              [this](const FindingView &view) { return monitor.isCausedByPlan(view, clock.now()); })
    , failoverTrials(
          clock, [this](const InstanceKey &key) { return routineLink(key); }, settings.of(failoverTrials, hookSettings),
          [this](const InstanceKey &key, bool ServerPast::*fact, bool value) { watch.noteStart(key, fact, value); })
    , checkups(
          database, clock, [this](const InstanceKey &key) { return routineLink(key); },
          settings.of(checkups, &Settings::policy), settings.of(checkups, &Settings::doctorSilencedRules))
    , readiness(database, clock,
                {[this] { return watch.fleet(); }, [this] { return backendSync.node(); },
                 [this, atStart = settings.now()](const Cluster &cluster, const auto &problems) {
                     return checkups.of(
                         cluster, problems,
                         publisher.wrongRoutes(cluster) + mistypedProxies(cluster.alias, atStart, *watch.fleet())
                             + unlistedProxies(cluster.alias, atStart, raft ? raft->status()->members : QStringList()));
                 }},
                failoverTrials, settings.of(readiness, &Settings::policy), events, metrics)
    , assessments(database, clock, settings.of(assessments, &Settings::policy), events)
    , assessmentRecorder(database, clock)
    , customQueries(
          clock, settings.of(customQueries, customQueryOptions, tlsRequirements),
          [this](const InstanceKey &key, const CustomQueryResults &results) { watch.noteQueryResults(key, results); })
    , maintenanceJobs({clock, database, decisionLog, store, watch, hostnameResolver, self.host},
                      settings.of(maintenanceJobs, maintenanceRules))
    , pseudoGtids(
          clock, serverWork, [this] { return watch.fleet(); },
          settings.of(pseudoGtids, pseudoGtidWriting, tlsRequirements, environment.connect))
    , sourceLists(clock, serverWork, {database, clock},
                  {[this] { return watch.fleet(); },
                   [this](const QList<InstanceKey> &keys) { watch.awaitSeen(keys, clock.now()); }},
                  settings.of(sourceLists, repairing, tlsRequirements, environment.connect),
                  settings.of(sourceLists, &Settings::policy))
    , eventMover(
          clock, serverWork, [this] { return watch.fleet(); }, database, decisionLog, self.host,
          settings.of(eventMover, eventMoving, tlsRequirements, environment.connect))
    , writeWatch(
          clock, serverWork, [this] { return watch.fleet(); },
          [this](const InstanceKey &key, const WriteTrouble &trouble) { watch.noteWriting(key, trouble); },
          settings.of(writeWatch, writeWatching, tlsRequirements, environment.connect))
    , backendSync({clock,
                   leadership,
                   instances,
                   decisions,
                   recoveries,
                   plans,
                   audit,
                   decisionLog,
                   store,
                   watch,
                   monitor,
                   events,
                   settings.of(backendSync, backendSyncRules),
                   self,
                   discovers,
                   [this](const QList<UnfinishedPlan> &left) { dispatcher.resume(left); },
                   [this](bool hasBackend, bool leads) { tasks.tick(hasBackend, leads); },
                   [this] { return failoverTrials.refusing(); },
                   [this, host = self.host] { return importHistory(host); },
                   [this] { return storesClusters(); },
                   [this] { return planClaims.rebuildHooks(); }})
    , follower(backendSync, watch, events)
    , marking(database, decisionLog, clock, settings.of(marking, markingPolicy),
              [this](const Decision &decision, const AuditEntry &entry) { follower.decided(decision, entry); })
    , changes({clock,
               serverWork,
               plans,
               requests,
               planClaims,
               {database, clock},
               audit,
               decisionLog,
               events,
               hooks,
               self.host,
               self.token,
               [this] { return watch.fleet(); },
               [this](const QList<InstanceKey> &keys) {
                   watch.awaitSeen(keys, clock.now());
                   // Cluster names go with the master: the next request must find the cluster by them.
                   (void)backendSync.catchUp({});
                   // The next command may read the backend, as does the next process if this one is killed.
                   (void)store.awaitWritten(1s);
               },
               [this](const InstanceKey &key, bool is) { dispatcher.replaced(key, is); },
               [this](const InstanceKey &key) { recoverer.noteAsMaster(key); },
               environment.connect,
               [this](const InstanceKey &master) { publisher.awaitWithdrawal(master); },
               &publisher,
               [this](const Notice &notice) { notifier.tell(notice); }},
              settings.of(changes, operationLink, tlsRequirements), settings.of(changes, &Settings::policy))
    , repairer(repairParts(self.host), settings.of(repairer, &Settings::policy))
    , durability({clock, serverWork, watch, plans, decisionLog, self.host,
                  [this] { return leadership.state().nodesWithoutRecords.isEmpty(); },
                  [this] { return leadership.state().agreeOnDurability; }, [this] { (void)backendSync.catchUp({}); }},
                 settings.of(durability, repairing, tlsRequirements, environment.connect),
                 settings.of(durability, &Settings::policy))
    , clusterKeeper(clusterParts(self.host), settings.of(clusterKeeper, &Settings::policy))
    , isolationFence(isolationParts(), settings.of(isolationFence, &Settings::policy))
    , missingReplicas(settings.of(missingReplicas, &Settings::discoverByShowSlaveHosts))
    , topologyRecorder(database, clock, settings.of(topologyRecorder, recordsKept))
    , identities(clock, watch, database, decisionLog, self.host)
    , publisher(publisherParts(self.host), settings.of(publisher, publisherOptions, &environment))
    , readerKeeper(clock, database, decisionLog, self.host, settings.of(readerKeeper, readerRules))
    , haProxyAgent(
          int(settings.now().defaultInstancePort),
          [this](const QString &cluster, const InstanceKey &server) {
              // Without a quorum this node's backend misses what the others decide.
              return leadership.state().noQuorum.isEmpty() ? publisher.isMaster(cluster, server) : std::nullopt;
          },
          [this](const QString &cluster, const InstanceKey &server) {
              return leadership.state().noQuorum.isEmpty() ? publisher.isReader(cluster, server) : std::nullopt;
          })
    , jobBook({clock, database, decisionLog, audit, self.host, [this] { return watch.fleet(); },
               [this] { return leadership.state().leads(clock.now()); },
               [this](const ChangeOrder &order) { return changes.preview(order); },
               [this](const InstanceKey &key) { return quickLink(key); }},
              settings.of(jobBook, jobRules))
    , jobRunner(jobParts(self.host))
    , drainPlaces(settings.of(drainPlaces, drainPlacesOf))
    , drainBook(drainBookParts(self.host))
    , drainRunner(drainRunnerParts(self.host))
    , notifier({clock, database, decisionLog, self.host, [this] { return watch.fleet(); },
                [this] { return leadership.state().leads(clock.now()); }, [this] { return assessments.all(); },
                [this] {
                    jobBook.follow(leadership.state().leads(clock.now())); // the task for the jobs may not have run yet
                    return jobBook.held();
                },
                [this] { return raftNodesIfAllRespond(leadership.state(), clock.now()); },
                [this, host = self.host] { return ownProblems(host); }},
               settings.of(notifier, notifierOptions, &environment, &clock))
    , watched(
          watch, monitor, readiness, assessments, publisher,
          [this] { return drainProblems(drainBook.held(), clock.wall()); }, [this] { return repairer.failing(); },
          store, instances, [this](const InstanceKey &key) { return raft ? raft->listServer(key) : Done{}; })
    , history(recoveries, plans)
    , servers(
          hostnameResolver, [this](const InstanceKey &key) { return connect(key); },
          settings.of(servers, questionRules))
    , http({watched,
            watched,
            history,
            backendSync,
            clock,
            settings.now().policy,
            marking,
            &leadership,
            &records,
            &servers,
            &hostnameResolver,
            &metrics,
            this,
            &dispatcher,
            &changes,
            raft.get(),
            &publisher,
            [this] { return notifier.pending(); },
            &curves,
            &settings.now(),
            [this](const QString &cluster, const InstanceKey &server) { return publisher.isReader(cluster, server); },
            &jobBook,
            [this](const InstanceKey &master) { return !isShadow && durability.endPolicy(master); },
            &drainBook},
           serviceOptions(settings.of(http, httpOptions), database, marking))
    , agents({database, clock, marking, watched, watched, [this] { return raft && !raft->leads(); }},
             settings.of(agents, agentOptions))
    , graphite(settings.of(graphite, graphiteOptions, self.host), clock,
               [this] { return measuresOf(metrics, backendSync.node(), clock.wall()); })
    , tasks(clock, backgroundTasks(), metrics.rounds.jobs)
{
    database.countInto(metrics.counters);
    plans.storeRepairsIf([this] { return leadership.state().allKnowRepairs; });
    settings.follow([this](const Settings &now) {
        database.setAuditOutputs(auditOutputs(now));
        configureMetrics(now, metrics);
        if (now.accountResolver) {
            now.accountResolver->useFleet([this] { return watch.fleet(); });
            now.accountResolver->check(now.serverAccounts);
        }
    });
    leadership.onChange([this](bool) {
        jobRunner.noteLeaderChange();
        drainRunner.noteLeaderChange();
        readerKeeper.noteLeaderChange();
    });
    store.yieldBy([this] { watch.routinePause().wait(); });
    writeWatch.yieldBy([this] { watch.routinePause().wait(); });
    dispatcher.report(monitor);
    dispatcher.checkWith([this](const Finding &finding) { return brake.admit(finding); });
    // The failure monitor comes first, so that a recovery does not wait until changes are written.
    watch.addListener(monitor);
    if (raft) {
        monitor.askNodesBy([this](Mono wanted) { return raft->allHeard(wanted, [this] { watch.tickNow(); }); });
        watch.addListener(isolationFence);
    }
    watch.addListener(changePublisher);
    if (discovers)
        watch.addListener(customQueries);
    watch.addListener(maintenanceJobs);
    events.subscribe(http.events());
    if (discovers)
        events.subscribe(analyses);
    events.subscribe(recoveryCount);
    events.subscribe(publisher);
    events.subscribe(stepProbes);
}

Services::~Services()
{
    stop();
}

std::unique_ptr<Session> Services::connect(const InstanceKey &key, int readTimeoutSeconds) const
{
    LinkOptions options = *questionLink.get();
    if (readTimeoutSeconds > 0)
        options.readTimeoutSeconds = readTimeoutSeconds;
    return environment.connect(key, options);
}

std::unique_ptr<Session> Services::quickLink(const InstanceKey &key) const
{
    return connect(key, questionLink.get()->connectTimeoutSeconds);
}

std::unique_ptr<Session> Services::routineLink(const InstanceKey &key) const
{
    watch.routinePause().wait();
    return quickLink(key);
}

bool Services::admits(AutoAction action, const InstanceKey &key) const
{
    return !blockersOf(action, blockersAt(conditionOf(backendSync.node(), isShadow), *watch.fleet(), key));
}

IsolationFence::Parts Services::isolationParts()
{
    return {clock,
            raft ? raft->options().dataDir + QStringLiteral("/baton-closed-masters.json") : QString(),
            [this] { return raft->status(); },
            [this](const QList<ClosedMaster> &masters) { raft->announce(masters); },
            [this](const QList<InstanceKey> &keys) { watch.probeSoon(keys); },
            [this] { return backendSync.node(); },
            [this](const InstanceKey &key, int readTimeoutSeconds) { return connect(key, readTimeoutSeconds); },
            [this](const InstanceKey &master) { return recoverer.standsReplaced(master); },
            [this](const InstanceKey &master) { return plans.closedByHand(master); },
            [this](const InstanceKey &master) {
                return changes.carryOut(automaticOrder(Orderer::Baton, QStringLiteral("set-writeable"), master)).status;
            }};
}

MasterPublisher::Parts Services::publisherParts(const QString &nodeHost)
{
    return {clock,
            database,
            decisionLog,
            nodeHost,
            [this] { return watch.fleet(); },
            [this] { return leadership.state().leads(clock.now()); },
            [this](const QList<InstanceKey> &keys) { watch.probeSoon(keys); },
            [this] { backendSync.tickNow(); },
            {},
            [this] { return leadership.state(); }};
}

JobRunner::Parts Services::jobParts(const QString &nodeHost)
{
    return {
        clock,
        jobBook,
        changes,
        marking,
        hooks,
        {database, clock},
        nodeHost,
        [this] { return watch.fleet(); },
        [this](const QList<InstanceKey> &keys) { watch.awaitSeen(keys, clock.now()); },
        [this](const InstanceKey &master, const InstanceKey &server) { return publisher.isDrained(master, server); },
        [this](const InstanceKey &key) { return quickLink(key); }};
}

Duration Services::followBackend(Wall theirs, Wall asked)
{
    const Duration jump = clock.follow(theirs, asked);
    if (jump != Duration::zero() && std::chrono::abs(clock.ahead()) > 2s) // else it has just been set right
        logWarning(QStringLiteral(
                       "This machine's clock is %1 %2 the backend's. Durations are counted by the backend's; correct "
                       "this one (timedatectl), because logs and certificates go by it.")
                       .arg(toHumanText(std::chrono::abs(clock.ahead())),
                            clock.ahead() > Duration::zero() ? QStringLiteral("behind") : QStringLiteral("ahead of")));
    return jump;
}

Status Services::start()
{
    BATON_TRY(known, instances.loadAll());
    BATON_CHECK(maintenanceJobs.begin());
    if (ownsBackend)
        BATON_CHECK(plans.freeServicesPlans());
    BATON_CHECK(rememberTls(*tlsRequirements, tlsTable, store));
    store.measure(metrics);
    running = true;
    if (listens)
        BATON_CHECK(http.listen());
    if (const QString address = settings.now().haProxyAgentAddress; !address.isEmpty()) {
        if (const Status bound = haProxyAgent.listen(address); !bound.ok())
            return bound.error().within(QStringLiteral("HAProxyAgentAddress"));
    }
    if (!discovers) {
        for (Server &server : known)
            server.observation = observationFromRecord(server.observation, clock.now(), clock.wall());
    }
    // The first logins need the aliases, to find each cluster's account. A failure is logged below.
    (void)backendSync.readDecisions();
    watch.start(known);
    if (raft)
        BATON_CHECK(raft->start());
    // Read now, so that the first API answer already shows the decisions; if the backend is slow, the next tick reads them.
    if (const Status followed = backendSync.catchUp({}); !followed.ok())
        logWarning(QStringLiteral("What was decided is not read yet: %1").arg(followed.error().message));
    backendSync.tick();
    if (listens)
        BATON_CHECK(agents.start(http));
    if (!discovers)
        return Done{};
    QList<InstanceKey> seeds;
    for (const QString &seed : settings.now().discoverySeeds) {
        if (const auto key = InstanceKey::parse(seed, int(settings.now().defaultInstancePort)); key.ok())
            seeds.append(*key);
    }
    watch.seed(seeds);
    graphite.begin();
    return Done{};
}

void Services::stop()
{
    if (!std::exchange(running, false))
        return;
    http.stop();
    jobRunner.beginStopping();
    drainRunner.beginStopping();
    changes.stop();
    jobRunner.stop();
    drainRunner.stop();
    repairer.stop();
    sourceLists.stop();
    durability.stop();
    isolationFence.stop();
    graphite.stop();
    monitor.stop();
    dispatcher.stop();
    publisher.stop();
    agents.stop();
    if (raft)
        raft->stop();
    if (listens)
        http.awaitAnswers(2s); // those of changes that have just ended
    watch.stop();
    customQueries.stop();
    pseudoGtids.stop();
    eventMover.stop();
    writeWatch.stop();
    failoverTrials.stop();
    checkups.stop();
    hostnameResolver.stop();
    serverWork.stop();
    tlsRequirements->setListener({});
    store.stop();
    tasks.stop();
    events.unsubscribe(http.events());
    events.unsubscribe(analyses);
    events.unsubscribe(publisher);
    events.unsubscribe(stepProbes);
}

} // namespace baton
