// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/jobs/jobsteps.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstJobs : public QObject
{
    Q_OBJECT

    /// A job on `m` with the replicas `a` and `b`, and `c` below `b`. It carries out the effects as servers would, and the job goes
    /// through its stored form at every step, as if each had another leader.
    struct Simulation {
        FleetBuilder servers;
        JobRules rules{Policy(), true, true};
        Job job;
        Wall now{1800000000s};
        QStringList effects;
        QString restartsAs; ///< the version after a restart; empty: unchanged
        bool hookWorks = true, isDrained = true;
        ErrorCode failure = ErrorCode::Refused;

        Simulation()
        {
            const QString gtids = ServerBuilder::uuid(1) + u":1-100"_s;
            servers.master(u"m"_s).gtids(gtids);
            servers.replica(u"a"_s).gtids(gtids, gtids);
            servers.replica(u"b"_s).gtids(gtids, gtids);
            servers.replica(u"c"_s, u"b"_s).gtids(gtids, gtids);
            for (const char *name : {"m", "a", "b", "c"})
                server(QString::fromLatin1(name)).instance.uptimeSeconds = 1000;
            job.id = 1;
            job.order = {JobKind::RollingRestart, u"main"_s, keyOf(u"a"_s)};
        }
        Server &server(const QString &name) { return servers.find(name).server(); }
        QString start()
        {
            const Result<JobPlan> plan = planJob(snapshotOf(servers.cluster()), job.order, rules);
            job.plan = plan.valueOr({});
            job.state = job.order.at == Wall{} ? JobState::Running : JobState::Scheduled;
            job.progress.since = now;
            return plan.ok() ? QString() : QString(plan.error().message);
        }
        void run(int seconds, const QString &until = {})
        {
            for (int second = 0; second < seconds && (until.isEmpty() || !effects.contains(until)); ++second) {
                now += 1s;
                const JobStep step =
                    nextStep(jobFrom(toJson(job)), {snapshotOf(servers.cluster()), rules, now, isDrained});
                job = step.effect == JobEffect::None ? step.job
                                                     : afterEffect(step.job, step.effect, carryOut(step), true, now);
            }
        }
        void control(JobControl control) { job = afterControl(job, control, u"ann"_s, now).value(); }
        void switchOver(const QString &from, const QString &to)
        {
            for (const ServerPtr &replica : servers.cluster().replicasOf(keyOf(from)))
                servers.find(replica->key().host).below(to);
            server(to).instance.replication = {};
            server(to).instance.readOnly = false;
            server(from).instance.readOnly = true;
            if (server(from).instance.version == server(to).instance.version)
                servers.find(from).below(to);
        }
        Status carryOut(const JobStep &step)
        {
            const QString host = step.order.server.host;
            Server &target = server(host);
            if (step.effect == JobEffect::BeginDowntime || step.effect == JobEffect::EndDowntime) {
                target.marks.downtime =
                    step.effect == JobEffect::BeginDowntime ? std::optional(Downtime()) : std::nullopt;
                return Done{};
            }
            effects << (step.effect == JobEffect::Restart ? u"restart"_s : step.order.command) + u' ' + host;
            if (step.effect == JobEffect::Switchover)
                switchOver(host, step.order.destination.host);
            else if (step.order.command == u"rejoin")
                servers.find(host).below(step.order.destination.host);
            else if (step.order.command == u"set-read-only")
                target.instance.readOnly = true;
            else if (step.effect == JobEffect::Restart)
                return restart(target);
            return Done{};
        }
        Status restart(Server &target) const
        {
            if (!hookWorks)
                return Error{failure, u"exit code 1"_s};
            target.observation.lastSeenWall = now;
            target.instance.uptimeSeconds = 0;
            target.instance.readOnly = target.key().host != u"m";
            if (!restartsAs.isEmpty())
                target.instance.version = ServerVersion::parse(restartsAs, u"MySQL Community Server"_s);
            return Done{};
        }
    };

private Q_SLOTS:
    void leavesComeFirstAndTheMasterLast()
    {
        Simulation shop;
        shop.job.order.switchesBack = true;
        QCOMPARE(shop.start(), QString());
        shop.run(200);
        QCOMPARE(shop.effects.join(u", "),
                 u"restart c, restart a, restart b, graceful-master-takeover-auto m, restart m, set-read-only m, "
                 "graceful-master-takeover-auto a"_s);
        QCOMPARE(toString(shop.job.state), toString(JobState::Done));
        QVERIFY(!shop.job.isActive());
        QCOMPARE(jobFrom(toJson(shop.job)), shop.job);
    }

    void serversCanBeLeftOut()
    {
        Simulation shop;
        shop.job.order.destination = {};
        shop.job.order.exceptsMaster = true;
        shop.job.order.except = {keyOf(u"a"_s)};
        shop.servers.find(u"a"_s).fails();
        QCOMPARE(shop.start(), QString());
        shop.run(200);
        QCOMPARE(shop.effects.join(u", "), u"restart c, restart b"_s);
        QCOMPARE(toString(shop.job.state), toString(JobState::Done));
        QCOMPARE(jobFrom(toJson(shop.job)), shop.job);
    }

    void anotherVersionThanTheExpectedOnePausesIt()
    {
        Simulation shop;
        shop.job.order.expectedVersion = u"9.7"_s;
        shop.restartsAs = u"9.70.0"_s;
        shop.start();
        shop.run(200);
        QCOMPARE(shop.job.status, u"c:3306 runs 9.70.0, and not 9.7"_s);
        QCOMPARE(shop.effects, QStringList{u"restart c"_s});
        shop.restartsAs = u"9.7.1"_s;
        shop.control(JobControl::Resume);
        shop.run(300);
        QCOMPARE(toString(shop.job.state), toString(JobState::Done));
        QCOMPARE(shop.job.plan.tasks.first().versionAfter, u"9.7.1"_s);
        QVERIFY(shop.job.plan.tasks.first().versionBefore.startsWith(u"8.4"));
    }

    void inAnUpgradeTheOldMasterRestartsDetached()
    {
        Simulation shop;
        shop.restartsAs = u"9.7.0"_s;
        shop.start();
        shop.run(200);
        QCOMPARE(shop.effects.mid(4).join(u", "), u"restart m, set-read-only m, rejoin m"_s);
        QCOMPARE(toString(shop.job.state), toString(JobState::Done));
    }

    void aSourceIsNotUpgradedAboveItsReplica()
    {
        Simulation shop;
        shop.start();
        shop.run(200, u"restart c"_s);
        shop.restartsAs = u"9.7.0"_s;
        shop.run(200);
        QCOMPARE(shop.effects.last(), u"restart a"_s);
        QCOMPARE(shop.job.status, u"c:3306 would be older than its source b:3306; upgrade it to 9.7.0 first"_s);
    }

    void whatCannotBeKeptIsSaidBeforehand()
    {
        Simulation shop;
        shop.server(u"b"_s).marks.promotionRule = PromotionRule::MustNot;
        QCOMPARE(shop.start(), QString());
        QVERIFY(shop.job.plan.lacksCandidate);
        shop.server(u"m"_s).instance.semiSync.masterEnabled = true;
        shop.server(u"a"_s).instance.semiSync.replicaEnabled = shop.server(u"a"_s).instance.semiSync.replicaStatus =
            true;
        QVERIFY(shop.start().startsWith(u"while a:3306 restarts, the master has 0 semi-sync replicas and needs 1"));
        shop.servers.find(u"c"_s).threads(ThreadState::Stopped, ThreadState::Stopped);
        QCOMPARE(shop.start(), u"replication does not run on c:3306"_s);
    }

    void inDoubtItPausesAndOnlyAnOperatorRepeatsARestart()
    {
        Simulation shop;
        shop.start();
        shop.isDrained = false;
        shop.run(60);
        QVERIFY(shop.job.state == JobState::Paused && shop.effects.isEmpty() && !shop.server(u"c"_s).marks.downtime);
        shop.isDrained = true;
        shop.hookWorks = false;
        shop.control(JobControl::Resume);
        shop.run(2000);
        QCOMPARE(shop.effects, QStringList{u"restart c"_s});
        QCOMPARE(shop.job.status, u"exit code 1"_s);
        shop.job.state = JobState::Running; // as if the leader had died before the hook's end
        shop.run(2000);
        QCOMPARE(shop.effects.size(), 1);
        QCOMPARE(shop.job.status, u"it has not been restarted"_s);
        shop.hookWorks = true;
        shop.control(JobControl::Resume);
        shop.run(200);
        QCOMPARE(toString(shop.job.state), toString(JobState::Done));
    }

    void errantTransactionsAfterARestartPauseIt()
    {
        for (const QString &restarted : {u"c"_s, u"b"_s}) {
            Simulation shop;
            shop.start();
            shop.run(200, u"restart "_s + restarted);
            shop.server(u"c"_s).instance.gtidErrant = ServerBuilder::uuid(4) + u":1"_s;
            shop.run(40);
            QCOMPARE(toString(shop.job.state), toString(JobState::Paused));
            QCOMPARE(shop.job.status, u"c:3306 has errant transactions"_s);
        }
    }

    void aServerThatRefusesToRestartGoesBackIntoService()
    {
        Simulation shop;
        shop.start();
        shop.hookWorks = false;
        shop.failure = ErrorCode::Forbidden;
        shop.run(60);
        QVERIFY(shop.job.state == JobState::Paused && !shop.server(u"c"_s).marks.downtime);
        shop.hookWorks = true;
        shop.control(JobControl::Resume);
        shop.run(200);
        QCOMPARE(toString(shop.job.state), toString(JobState::Done));
    }

    void pauseAndAbortWaitUntilTheServerIsBack()
    {
        for (const JobControl control : {JobControl::Pause, JobControl::Abort}) {
            Simulation shop;
            shop.start();
            shop.run(200, u"restart m"_s);
            shop.job.plan.tasks << JobTask{keyOf(u"a"_s), keyOf(u"m"_s)};
            shop.control(control);
            shop.run(200);
            QCOMPARE(shop.effects.last(), u"set-read-only m"_s);
            QCOMPARE(toString(shop.job.state),
                     toString(control == JobControl::Pause ? JobState::Paused : JobState::Aborted));
            QVERIFY(!shop.server(u"m"_s).marks.downtime);
        }
    }

    void itYieldsToAFailover()
    {
        Simulation shop;
        shop.start();
        shop.run(3);
        shop.servers.find(u"m"_s).fails();
        shop.run(20);
        shop.switchOver(u"m"_s, u"b"_s);
        shop.run(2);
        QCOMPARE(shop.effects, QStringList());
        QCOMPARE(shop.job.status, u"m:3306 is no longer the master"_s);
        QVERIFY(shop.job.state == JobState::Aborted && !shop.server(u"c"_s).marks.downtime);
    }

    void aRestartedServerThatIsPromotedIsLeftAlone()
    {
        for (const JobState state : {JobState::Running, JobState::Paused}) {
            Simulation shop;
            shop.start();
            shop.run(200, u"restart a"_s);
            shop.job.state = state;
            shop.servers.find(u"m"_s).fails();
            shop.server(u"a"_s).instance.readOnly = false;
            shop.run(5);
            shop.switchOver(u"m"_s, u"a"_s);
            shop.run(5);
            QCOMPARE(shop.effects.last(), u"restart a"_s);
            QVERIFY(shop.job.state == JobState::Aborted && !shop.server(u"a"_s).marks.downtime);
        }
    }

    void anOldMasterThatStartsWritableIsMadeReadOnlyWhilePaused()
    {
        Simulation shop;
        shop.restartsAs = u"9.7.0"_s;
        shop.start();
        shop.run(200, u"restart m"_s);
        shop.job.state = JobState::Paused;
        shop.run(5);
        QCOMPARE(shop.effects.last(), u"set-read-only m"_s);
        QCOMPARE(toString(shop.job.state), toString(JobState::Paused));
    }

    void anInterruptedSwitchoverIsNotRunAfterItsWindow()
    {
        Simulation shop;
        shop.job.order = {JobKind::Switchover, u"main"_s, keyOf(u"a"_s), false, shop.now, 1min};
        shop.start();
        shop.run(1);
        const FleetSnapshot fleet = snapshotOf(shop.servers.cluster());
        const JobStep ordered = nextStep(shop.job, {fleet, shop.rules, shop.now});
        QCOMPARE(ordered.effect, JobEffect::Switchover);
        shop.now += 8h;
        QCOMPARE(nextStep(ordered.job, {fleet, shop.rules, shop.now}).effect, JobEffect::FindSwitchover);
        shop.job =
            afterEffect(ordered.job, JobEffect::FindSwitchover, Error{ErrorCode::NotFound, u"none"_s}, false, shop.now);
        shop.run(5);
        QVERIFY(shop.effects.isEmpty() && shop.job.state == JobState::Dropped);
    }

    void aScheduledJobIsCheckedAgainWithinItsWindow()
    {
        for (const int blockedSeconds : {650, 700}) {
            Simulation shop;
            shop.job.order = {JobKind::Switchover, u"main"_s, keyOf(u"a"_s), false, shop.now + 10min, 1min};
            QCOMPARE(shop.start(), QString());
            shop.run(599);
            shop.server(u"a"_s).marks.inMaintenance = true;
            shop.run(blockedSeconds - 599);
            QVERIFY(shop.effects.isEmpty() && shop.job.status.endsWith(u"it is in maintenance"));
            shop.server(u"a"_s).marks.inMaintenance = false;
            shop.run(10);
            QCOMPARE(toString(shop.job.state), toString(blockedSeconds == 650 ? JobState::Done : JobState::Dropped));
        }
    }

    void aScheduledSwitchoverIsDroppedIfTheMasterWasReplaced()
    {
        for (const InstanceKey &destination : {InstanceKey(), keyOf(u"b"_s)}) {
            Simulation shop;
            shop.job.order = {JobKind::Switchover, u"main"_s, destination, false, shop.now + 10min};
            QCOMPARE(shop.start(), QString());
            shop.switchOver(u"m"_s, u"a"_s);
            shop.run(610);
            QCOMPARE(shop.effects, QStringList());
            QCOMPARE(toString(shop.job.state), toString(JobState::Dropped));
            QCOMPARE(shop.job.status, u"a:3306 has replaced m:3306 as the master since it was scheduled"_s);
        }
    }

    void aSecondAbortEndsTheWaitForAServerButNotForASwitchover()
    {
        Simulation shop;
        shop.start();
        shop.run(200, u"restart c"_s);
        shop.server(u"c"_s).instance.uptimeSeconds = 1000;
        shop.control(JobControl::Abort);
        shop.run(60);
        QCOMPARE(shop.job.status, u"it has not been restarted"_s);
        Job switching = shop.job;
        shop.control(JobControl::Abort);
        shop.run(1);
        QVERIFY(shop.job.state == JobState::Aborted && !shop.job.isActive());
        switching.drained = {};
        switching.progress.phase = TaskPhase::Switching;
        QCOMPARE(toString(afterControl(switching, JobControl::Abort, {}, shop.now)->state),
                 toString(JobState::Running));
    }

    void aTimeNeedsItsZone()
    {
        const Wall now{1800000000s};
        QCOMPARE(parseJobTime(u"+2h"_s, now).value(), now + 2h);
        QCOMPARE(toIsoText(parseJobTime(u"2027-01-31T03:00+01:00"_s, now).value()), u"2027-01-31T02:00:00.000Z"_s);
        for (const char *text : {"", "+", "2h", "2027-01-31T03:00", "2027-01-31", "2027-02-30T03:00Z", "tonight"})
            QVERIFY2(!parseJobTime(QString::fromLatin1(text), now).ok(), text);
    }
};

BATON_TEST(TstJobs)
#include "tst_jobs.moc"
