// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/servicefixture.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstJobRoutes : public QObject
{
    Q_OBJECT

    /// The cluster `main` has the master `m` and these replicas.
    static void putCluster(ServiceFixture &fixture, const QStringList &replicas)
    {
        const QString gtids = ServerBuilder::uuid(1) + u":1-100"_s;
        FleetBuilder servers;
        servers.master(u"m"_s).gtids(gtids);
        for (const QString &name : replicas)
            servers.replica(name).gtids(gtids, gtids);
        fixture.fleet.snapshot = std::make_shared<FleetSnapshot>(snapshotOf(servers.cluster()));
    }
    static QString said(ServiceFixture &fixture, const QByteArray &path)
    {
        return fixture.json("/api/" + path)[u"Message"].toString();
    }

private Q_SLOTS:
    void aRepeatedRequestMakesOneJobAndASecondJobIsRefused()
    {
        ServiceFixture fixture;
        putCluster(fixture, {u"a"_s, u"b"_s});
        QCOMPARE(said(fixture, "rolling-restart/main?plan=1"), u"Plan for a rolling restart of main"_s);
        QCOMPARE(fixture.get("/api/v2/jobs").body, QByteArray("[]"));
        for (int repetition = 0; repetition < 2; ++repetition)
            QCOMPARE(said(fixture, "rolling-restart/main?id=x"),
                     u"Job 1, rolling-restart of main: running at 1/4, restart a:3306 (checking)"_s);
        QVERIFY(said(fixture, "rolling-restart/main").startsWith(u"job 1 is active"));
        QVERIFY(said(fixture, "pause-job/1").endsWith(u"will pause after this task"));
        QVERIFY(said(fixture, "pause-job/2").startsWith(u"there is no job 2"));
    }

    void anIdIsRefusedForAnotherRequest()
    {
        ServiceFixture fixture;
        putCluster(fixture, {u"a"_s, u"b"_s});
        for (int repetition = 0; repetition < 2; ++repetition, fixture.clock.pass(1s))
            QVERIFY(said(fixture, "schedule-switchover/main?at=+1h&id=7").startsWith(u"Job 1"));
        for (const char *path : {"rolling-restart/main?id=7", "schedule-switchover/main?at=+2h&id=7"})
            QVERIFY2(said(fixture, path).startsWith(u"the id \"7\" was given to job 1 already"), path);
    }

    void onlyUsersWhoMayWriteSeeTheOutputOfAHook()
    {
        for (const bool isReadOnly : {false, true}) {
            ServiceFixture fixture([isReadOnly](HttpOptions &options) { options.readOnly = isReadOnly; });
            putCluster(fixture, {u"a"_s, u"b"_s});
            QVERIFY(fixture.jobs.submit({JobKind::RollingRestart, u"main"_s}, {}).ok());
            const auto withOutput = [](Job job) {
                job.hookOutput = u"a secret"_s;
                return job;
            };
            QVERIFY(fixture.jobs.update(1, withOutput).ok());
            for (const char *path : {"/api/v2/jobs", "/api/v2/job/1"}) {
                const QByteArray body = fixture.get(path).body;
                QVERIFY(body.contains("Job 1"));
                QCOMPARE(body.contains("a secret"), !isReadOnly);
            }
        }
    }

    void aPlanWithoutACandidateMustBeConfirmed()
    {
        ServiceFixture fixture;
        putCluster(fixture, {u"a"_s});
        QVERIFY(said(fixture, "rolling-restart/main").contains(u"no replica could take over"));
        QVERIFY(said(fixture, "rolling-restart/main?confirm=abc").contains(u"no longer the confirmed one"));
        const QString hash = fixture.json("/api/rolling-restart/main?plan=1")[u"Details"][u"hash"].toString();
        QVERIFY(said(fixture, "rolling-restart/main?confirm=" + hash.toLatin1()).startsWith(u"Job 1"));
    }

    void aTimeThatIsMissingOrMisplacedStartsNothing()
    {
        ServiceFixture fixture;
        putCluster(fixture, {u"a"_s, u"b"_s});
        for (const char *path :
             {"rolling-restart/main?at=", "rolling-restart/main?window=1h", "schedule-switchover/main"})
            QVERIFY2(said(fixture, path).contains(u"is not a time"), path);
        QVERIFY(said(fixture, "graceful-master-takeover-auto/main?plan=1&at=%2B1h").contains(u"acts at once"));
        QCOMPARE(fixture.get("/api/v2/jobs").body, QByteArray("[]"));
    }

    void onlyJobsThatHaveEndedMakeRoomAndOtherNodesOnlyRead()
    {
        ServiceFixture fixture;
        putCluster(fixture, {u"a"_s, u"b"_s});
        const QByteArray schedule = "schedule-switchover/main?at=+1h";
        for (qsizetype count = 0; count < JobBook::kMostJobs; ++count)
            QVERIFY(said(fixture, schedule).contains(u"scheduled for"));
        QVERIFY(said(fixture, schedule).contains(u"which is the limit"));
        QVERIFY(said(fixture, "abort-job/7").contains(u"aborted"));
        QVERIFY(said(fixture, schedule).startsWith(u"Job 201"));
        fixture.leads = false;
        QVERIFY(said(fixture, "abort-job/8").startsWith(u"only the leader"));
        QCOMPARE(fixture.json("/api/v2/jobs/main").toArray().size(), JobBook::kMostJobs);
        QCOMPARE(fixture.json("/api/v2/job/8")[u"state"].toString(), u"scheduled"_s);
        QVERIFY(said(fixture, "v2/job/7").startsWith(u"there is no job 7"));
    }
};

BATON_TEST(TstJobRoutes)
#include "tst_jobroutes.moc"
