// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/watch.h"
#include "server/recovery/recoverer.h"
#include "server/store/recoveries/blockedtable.h"
#include "server/store/tables/nodetable.h"
#include "tests/support/eventlog.h"
#include "tests/support/testmain.h"
#include "tests/unit/decisions/planscenario.h"
#include "tests/unit/plans/stagehand.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

const PlanOwner kNode{u"node1"_s, u"token1"_s};
const PlanOwner kFormer{u"node1"_s, u"token0"_s};

/// The same cluster at addresses that refuse connections.
Cluster unreachable(const FleetBuilder &fleet)
{
    QHash<QString, int> ports;
    const auto moved = [&ports](const InstanceKey &key) {
        if (!ports.contains(key.host))
            ports.insert(key.host, int(ports.size()) + 1);
        return InstanceKey{u"127.0.0.1"_s, ports.value(key.host)};
    };
    Cluster cluster = fleet.cluster();
    for (ServerPtr &server : cluster.servers) {
        Server copy = *server;
        copy.instance.key = moved(copy.instance.key);
        if (copy.instance.replication.master.isValid())
            copy.instance.replication.master = moved(copy.instance.replication.master);
        server = std::make_shared<const Server>(std::move(copy));
    }
    std::sort(cluster.servers.begin(), cluster.servers.end(),
              [](const ServerPtr &one, const ServerPtr &other) { return one->key() < other->key(); });
    return cluster;
}

/// A node that leads, with a backend of its own, and a watch without servers.
struct Leading {
    SystemClock clock;
    TempStore store;
    HostnameResolver names{clock, {}};
    Metrics metrics;
    Watch watch{clock, shown(), names, metrics};
    WorkerPool pool{4};
    HookRunner hooks{hookSettings()};
    PlanTable plans{store.db(), kNode};
    PlanClaims claims;
    RecoveryTable recoveries{store.db()};
    AuditTable audit{store.db()};
    StoreDecisionLog decisions{store.db()};
    EventLog events;
    Recoverer recoverer{{clock, watch, pool, nobody(), Policy(), hooks, plans, claims, recoveries, audit, decisions,
                         events, kNode.host, kNode.token}};

    Leading()
    {
        watch.start({});
        if (!NodeTable(store.db()).attemptElection(kNode.host, kNode.token, clock.wall()).valueOr(false))
            throw std::runtime_error("node1 does not lead");
    }
    ~Leading()
    {
        watch.stop();
        pool.stop();
    }
    static WatchOptions shown()
    {
        WatchOptions options;
        options.asks = false;
        options.mostWorkers = 1;
        return options;
    }
    HookSettings hookSettings() const
    {
        HookSettings settings;
        settings.lists[u"PostFailoverProcesses"_s] = {u"echo {isSuccessful} {successorPort} >> "_s + out()};
        return settings;
    }
    QString out() const { return store.folder.filePath(u"out"_s); }
    QString told() const
    {
        QFile file(out());
        return file.open(QIODevice::ReadOnly) ? QString::fromUtf8(file.readAll()).simplified() : QString();
    }
    /// The plan of another process that promotes 127.0.0.1:2, or, with `copies`, copies a server; `died`: that process has ended.
    UnfinishedPlan leave(bool died, bool copies = false)
    {
        UnfinishedPlan left;
        left.recovery = recovery("1:a", {u"127.0.0.1"_s, 1}, "127.0.0.1:1", clock.wall());
        left.uid = left.recovery.uid;
        Step promote = hooksStep(1, "PreFailoverProcesses");
        left.plan = planOf({stage({promote}, true), stage({hooksStep(2, "PostFailoverProcesses")})});
        if (copies)
            left.plan.kind = kChangeKind.toString();
        left.plan.successor = copies ? InstanceKey() : InstanceKey{u"127.0.0.1"_s, 2};
        PlanTable theirs(store.db(), kFormer);
        StepRecord begun;
        begun.recoveryUid = left.uid;
        begun.step = promote;
        begun.state = StepState::Started;
        begun.started = clock.wall();
        if (!recoveries.registerRecovery(left.recovery, {}).ok()
            || !theirs.savePlan(left.uid, left.plan, clock.wall()).ok() || !theirs.beginStep(begun).ok()
            || (died && !store.db().write(u"update baton_plan_owner set heartbeat = 0"_s).ok()))
            throw std::runtime_error("cannot record the plan");
        return left;
    }
    Recovery newest() { return recoveries.list({}).valueOr({}).value(0); }
    QString planState() { return store.value(u"select state from baton_plan order by created_at desc"_s); }
    QString held()
    {
        return store.value(u"select count(*) from database_instance_maintenance where maintenance_active = 1"_s);
    }
};

} // namespace

/// Recoveries through the door by which they are asked for, on a real backend.
class TstRecoverer : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void onlyTheLeaderRunsDetectionHooks()
    {
        for (const bool leads : {true, false}) {
            Leading node;
            HookSettings settings;
            settings.lists[u"OnFailureDetectionProcesses"_s] = {u"echo detected >> "_s + node.out()};
            node.hooks.reconfigure(settings);
            if (!leads)
                VERIFY_OK(node.store.db().write(u"update active_node set token = 'another'"_s));
            FindingView view;
            view.finding.code = AnalysisCode::DeadMaster;
            view.finding.facts.key = {u"127.0.0.1"_s, 1};
            QCOMPARE(node.recoverer.registerDetection(view, {}).ok(), leads);
            QCOMPARE(node.told(), leads ? u"detected"_s : QString());
        }
    }

    /// With the default settings earlier failovers can block the next one of their cluster; undone ones do not count.
    void whatWasTakenBackBlocksNothing()
    {
        Leading node;
        FleetBuilder fleet;
        scenario::build(fleet);
        const auto cluster = std::make_shared<const Cluster>(unreachable(fleet));
        FindingView view;
        view.finding.code = AnalysisCode::DeadMaster;
        for (const ServerPtr &server : cluster->servers) {
            if (!server->instance.isReplica())
                view.finding.facts.key = server->key();
        }
        view.finding.facts.clusterName = cluster->name;
        for (int attempt = 1; attempt <= 2; ++attempt) {
            const RecoveryEnd end = node.recoverer.recover(view, cluster, node.clock.now(), [](const auto &, bool) {});
            QVERIFY2(end.begun && !end.successful, qPrintable(end.verdict.why));
            QCOMPARE(node.planState(), u"undone"_s);
            QVERIFY(node.newest().acknowledged);
            QCOMPARE(node.held(), u"0"_s);
            QVERIFY(node.recoverer.blocked(view.finding).open());
        }
    }

    /// Monitoring asks for the list, from which entries go that are not renewed.
    void whatIsHeldUpStaysListed()
    {
        Leading node;
        const InstanceKey failed{u"127.0.0.1"_s, 1};
        const Wall now = node.clock.wall();
        const RegistrationRules rules{Policy().recoveryBlock};
        for (int number = 0; number <= rules.block.failovers; ++number) {
            Recovery one = recovery("", failed, "127.0.0.1:1", now - 30s + std::chrono::seconds(number));
            one.uid = QString::number(number);
            const auto registration = node.recoveries.registerRecovery(one, rules);
            QVERIFY(registration.ok() && registration->registered == (number < rules.block.failovers));
            one.successful = true;
            one.end = one.start;
            QVERIFY(!registration->registered || node.recoveries.resolve(one).ok());
        }
        Finding finding;
        finding.code = AnalysisCode::DeadMaster;
        finding.facts.key = failed;
        finding.facts.clusterName = u"127.0.0.1:1"_s;
        QVERIFY(node.recoverer.blocked(finding).gate == Gate::AntiFlapping);
        const auto listed = BlockedTable(node.store.db()).list({});
        QVERIFY(listed.ok() && listed->size() == 1);
        QVERIFY(listed->first().lastBlocked >= now - 1s);
    }

    void whatADeadProcessBeganIsFinished()
    {
        Leading node;
        node.recoverer.resume(node.leave(true));
        QCOMPARE(node.planState(), u"done"_s);
        QVERIFY(node.newest().successful);
        QCOMPARE(node.newest().successor, (InstanceKey{u"127.0.0.1"_s, 2}));
        QCOMPARE(node.told(), u"true 2"_s);
        QCOMPARE(node.held(), u"0"_s);
    }

    /// The copy may go on without Baton; if it were begun again, the server would lose its data twice.
    void aCopyThatADeadProcessBeganIsLeftToPeople()
    {
        Leading node;
        node.recoverer.resume(node.leave(true, true));
        QCOMPARE(node.planState(), u"failed"_s);
        QCOMPARE(node.told(), QString());
        QCOMPARE(node.held(), u"0"_s);
    }

    /// A successor that was demoted earlier keeps that mark until its own recovery ends.
    void whoIsBeingPromotedIsNoDemotedMaster()
    {
        Leading node;
        const InstanceKey promoted{u"127.0.0.1"_s, 2};
        QVERIFY(!node.recoverer.wasPromotedLast(promoted));
        const UnfinishedPlan left = node.leave(true);
        QVERIFY(node.recoverer.wasPromotedLast(promoted));
        QVERIFY(!node.recoverer.wasPromotedLast(left.recovery.oldMaster));
    }

    void whatALivingProcessRunsIsLeftToIt()
    {
        Leading node;
        node.recoverer.resume(node.leave(false));
        QCOMPARE(node.planState(), u"open"_s);
        QCOMPARE(node.told(), QString());
    }
};

BATON_TEST(TstRecoverer)

#include "tst_recoverer.moc"
