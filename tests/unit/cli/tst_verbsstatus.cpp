// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/drains/drainreport.h"
#include "model/jobs/job.h"
#include "model/json/clusterjson.h"
#include "server/usecases/json/recordjson.h"
#include "tests/support/timejumps.h"
#include "tests/unit/cli/verbsharness.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// `baton status`.
class TstVerbsStatus : public QObject
{
    Q_OBJECT

    /// A service with protected clusters, whose state a test changes before serve().
    struct Clusters : VerbSite {
        struct One {
            Readiness readiness;
            Assessment assessment;
            FleetBuilder servers;
        };
        std::map<QString, One> byAlias;
        QJsonArray jobs, drains;
        bool hasAssessments = true; ///< version 0.10.0 has none

        /// Its master is ALIAS2, and its replica ALIAS1.
        One &add(const QString &alias)
        {
            One &one = byAlias[alias];
            one.servers.master(alias + u'2').server().instance.semiSync.masterStatus = true;
            Instance &replica = one.servers.replica(alias + u'1').server().instance;
            replica.semiSync.replicaStatus = true;
            replica.lagSeconds = 0;
            one.readiness.master = keyOf(alias + u'2');
            one.readiness.successor = replica.key;
            one.readiness.clusterName = one.assessment.cluster = one.readiness.master.toString();
            one.readiness.protection = {DurabilityPolicy::Lossless, DurabilityPolicy::Lossless,
                                        ProtectionState::Protected};
            one.assessment.alias = alias;
            return one;
        }
        void addJob(const QString &alias, JobState state)
        {
            Job job;
            job.id = jobs.size() + 1;
            job.order.cluster = alias;
            job.state = state;
            jobs << publicJson(job);
        }
        void addDrain(const QString &alias, const QString &host, Wall undrained = {}, Wall ended = {})
        {
            DrainStatus status{{1, {DrainSelection::Kind::Host, host}, u"bob"_s, u"disk"_s}, DrainState::Done};
            status.drain.undrained = undrained;
            status.drain.ended = ended;
            status.clusters = {{{}, alias, {keyOf(host)}}};
            drains << toJson(status, {});
        }
        void serve()
        {
            QJsonArray readiness, infos, assessments;
            for (const auto &[alias, one] : byAlias) {
                JsonWriter out;
                writeReadiness(out, one.readiness, true);
                readiness << parsed(out.take());
                assessments << toJson(one.assessment);
                infos << serveCluster(one);
            }
            service.others["v2/readiness"] = bytes(readiness);
            service.others["clusters-info"] = bytes(infos);
            service.others["v2/assessments"] = hasAssessments ? bytes(assessments) : QByteArray();
            service.others["v2/masters"] = R"({"masters": []})";
            service.others["v2/jobs"] = bytes(jobs);
            service.others["v2/drains"] = bytes(drains);
        }
        /// Returns its ClusterInfo.
        QJsonValue serveCluster(const One &one)
        {
            QJsonArray instances;
            for (const ServerPtr &server : one.servers.cluster().servers)
                instances << instance(*server);
            const Assessment &assessment = one.assessment;
            QJsonValue info = parsed(toJson(ClusterInfo{assessment.cluster, assessment.alias, {}, instances.size()}));
            QJsonObject explanation{{u"cluster"_s, info}, {u"nextSteps"_s, nextStepsJson(assessment)}};
            if (hasAssessments)
                explanation[u"assessment"] = toJson(assessment);
            service.others["v2/explain/" + assessment.alias.toUtf8()] = bytes(explanation);
            service.others["cluster/" + assessment.alias.toUtf8()] = bytes(instances);
            return info;
        }
    };

    static ClusterProblem problem(ClusterState severity, QStringView code, const QStringList &args)
    {
        return {severity, {code, args}};
    }
    /// One cluster in each state.
    static void addTroubled(Clusters &site)
    {
        site.add(u"blog"_s);
        site.add(u"crm"_s).assessment.problems = {problem(ClusterState::Warning, u"lag", {u"crm1"_s, u"90"_s})};
        Clusters::One &mail = site.add(u"mail"_s), &shop = site.add(u"shop"_s);
        mail.readiness.blockers = {GateVerdict()};
        mail.assessment.problems = {problem(ClusterState::NotReady, u"failover-unproven", {})};
        shop.readiness.nobodyWrites = true;
        shop.assessment.problems = {problem(ClusterState::Failed, u"master-read-only", {u"shop2"_s})};
    }

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }

    void theExitCodeIsZeroOnlyIfAllIsWell()
    {
        Clusters site;
        site.serve();
        const VerbResult empty = site.run(u"status"_s);
        QCOMPARE(empty.out, u"Baton knows no cluster yet. Add one with baton init.\n");
        QCOMPARE(empty.exit, 1);
        site.add(u"db"_s);
        site.serve();
        site.on("v2/jobs", VerbSite::refusal("The backend is down."));
        site.on("v2/drains", VerbSite::refusal("The backend is down."));
        QCOMPARE(site.run(u"status"_s).exit, 0);
        const VerbResult well = site.run(u"status db"_s);
        QCOMPARE(well.out,
                 u"OK  db\n"
                 "SERVER    ROLE     LAG  SEMI-SYNC     VERSION  DC  READER\n"
                 "db2:3306  master   -    on            8.4.3    -   -\n"
                 "db1:3306  replica  0 s  acknowledges  8.4.3    -   -\n"
                 "The cluster is protected (lossless).\n"
                 "If db2:3306 fails, db1:3306 takes over, and no acknowledged write is lost.\n");
        QCOMPARE(well.exit, 0);
        addTroubled(site);
        site.serve();
        QCOMPARE(site.run(u"status"_s).exit, 1);
        QCOMPARE(site.run(u"status crm"_s).exit, 1);
    }

    void anIntendedDelayStandsBesideTheLag()
    {
        Clusters site;
        Instance &delayed = site.add(u"db"_s).servers.find(u"db1"_s).server().instance;
        delayed.replication.sqlDelay = 3600;
        delayed.lagSeconds = 3601;
        site.serve();
        QVERIFY(site.run(u"status db"_s).out.contains(u" 3601 s (delay 3600 s) "));
    }

    void theWorstClusterComesFirst_data()
    {
        QTest::addColumn<bool>("hasAssessments");
        QTest::newRow("this version") << true;
        QTest::newRow("a leader of version 0.10.0") << false;
    }
    void theWorstClusterComesFirst()
    {
        Clusters site;
        QFETCH(bool, hasAssessments);
        site.hasAssessments = hasAssessments;
        addTroubled(site);
        site.addJob(u"blog"_s, JobState::Done);
        site.addJob(u"blog"_s, JobState::Running);
        if (!hasAssessments)
            site.add(u"old"_s);
        site.on("v2/old-masters", R"([{"key": {"host": "old2", "port": 3306}}])");
        site.serve();
        QCOMPARE(site.run(u"status"_s).out,
                 uR"(STATE      CLUSTER  MASTER      SERVERS  FAILOVER                                           NOTE
FAILED     shop     shop2:3306  2        Protected (lossless). shop1:3306 would take over.  shop2 is read-only.
NOT-READY  mail     mail2:3306  2        Protected (lossless). No automatic failover.       )"
                 R"(Baton would not fail over, because it could not prove that nothing is ...
WARNING    crm      crm2:3306   2        Protected (lossless). crm1:3306 would take over.   crm1 lags by 90 s.
OK         blog     blog2:3306  2        Protected (lossless). blog1:3306 would take over.  )"
                 "Job 2, rolling-restart of blog: running\n");
    }

    void aNarrowTerminalGetsColoursAndWholeNotes()
    {
        Clusters site;
        addTroubled(site);
        site.serve();
        site.columns = 52;
        const QString coloured = u"STATE      CLUSTER  MASTER      SERVERS\n"
                                 "\033[1;31mFAILED\033[0m     shop     shop2:3306  2\n"
                                 "  Protected (lossless). shop1:3306 would take over.\n"
                                 "  shop2 is read-only.\n"
                                 "\033[31mNOT-READY\033[0m  mail     mail2:3306  2\n"
                                 "  Protected (lossless). No automatic failover.\n"
                                 "  Baton would not fail over, because it could not\n"
                                 "  prove that nothing is lost.\n"
                                 "\033[33mWARNING\033[0m    crm      crm2:3306   2\n"
                                 "  Protected (lossless). crm1:3306 would take over.\n"
                                 "  crm1 lags by 90 s.\n"
                                 "\033[32mOK\033[0m         blog     blog2:3306  2\n"
                                 "  Protected (lossless). blog1:3306 would take over.\n"_s;
        QCOMPARE(site.run(u"status"_s).out, coloured);
        site.set("NO_COLOR", u"1"_s);
        QCOMPARE(site.run(u"status"_s).out, QString(coloured).remove(QRegularExpression(u"\033.*?m"_s)));
    }

    void aServerThatReceivesNothingHasNoLagOfZero()
    {
        Clusters site;
        Clusters::One &db = site.add(u"db"_s);
        db.servers.replica(u"db3"_s).threads(ThreadState::Stopped, ThreadState::Running).server().instance.lagSeconds =
            0;
        db.servers.replica(u"db4"_s).threads(ThreadState::Stopped, ThreadState::Running).server().instance.lagSeconds =
            7;
        site.serve();
        const QStringList lines = site.run(u"status db"_s).out.split(u'\n');
        QVERIFY(lines.filter(u"db1:3306  ").value(0).contains(u" 0 s "));
        QVERIFY(lines.filter(u"db3:3306  ").value(0).simplified().contains(u"NOT REPLICATING - "));
        QVERIFY(lines.filter(u"db4:3306  ").value(0).contains(u" 7 s "));
    }

    void aMasterWithAFullDiskIsNotCalledDown()
    {
        Clusters site;
        Clusters::One &db = site.add(u"db"_s);
        db.servers.find(u"db2"_s).fails();
        db.assessment.problems = {{ClusterState::Failed,
                                   {u"analysis", {u"db2:3306"_s, u"Its disk is full."_s, u"UnwritableMaster"_s}},
                                   {keyOf(u"db2"_s)}}};
        site.serve();
        QVERIFY(site.run(u"status db"_s).out.contains(u"master, CANNOT WRITE"));
    }

    void onlyItsOwnProblemSaysThatAServerStillRuns()
    {
        Clusters site;
        Clusters::One &db = site.add(u"db"_s);
        db.servers.find(u"db1"_s).fails();
        db.servers.find(u"db2"_s).fails();
        db.assessment.problems = {{ClusterState::Failed,
                                   {u"analysis", {u"db2:3306"_s, u"It is dead."_s, u"DeadMaster"_s}},
                                   {keyOf(u"db2"_s)}},
                                  {ClusterState::Warning, {u"cannot-probe", {u"db1:3306"_s}}, {keyOf(u"db1"_s)}}};
        site.serve();
        const QString out = site.run(u"status db"_s).out;
        QVERIFY2(out.contains(u"master, DOWN") && out.contains(u"replica, CANNOT BE PROBED"), qPrintable(out));
    }

    void notesOnTheProtectionAreShownWhileTheMasterIsUp()
    {
        Clusters site;
        Clusters::One &db = site.add(u"db"_s);
        db.readiness.protection.notes = {u"Only db1 acknowledges."_s};
        site.serve();
        QVERIFY(site.run(u"status db"_s).out.contains(u"\nOnly db1 acknowledges.\n"));
        db.servers.find(u"db2"_s).fails();
        site.serve();
        QVERIFY(!site.run(u"status db"_s).out.contains(u"Only db1 acknowledges."));
    }

    void eachServerShowsWhatIsUnusualAboutIt()
    {
        Clusters site;
        Clusters::One &db = site.add(u"db"_s);
        db.servers.find(u"db2"_s).server().instance.readOnly = true;
        db.servers.replica(u"db3"_s).threads(ThreadState::Stopped, ThreadState::Stopped).fails().downtimed();
        db.servers.replica(u"db4"_s, u"db1"_s).threads(ThreadState::Running, ThreadState::Stopped);
        db.servers.replica(u"db5"_s).server().instance.replication.hasFilters = true;
        db.assessment.detached = {
            {keyOf(u"db0"_s), u"old-master"}, {keyOf(u"db2"_s), u"lost-replica"}, {keyOf(u"gone"_s), u"lost-replica"}};
        for (const QString &host : {u"db0"_s, u"db2"_s})
            site.service.on(u"/api/instance/%1/3306"_s.arg(host),
                            VerbSite::bytes(VerbSite::instance(ServerBuilder(host, 1).server())));
        site.addDrain(u"db"_s, u"db5"_s);
        site.addDrain(u"db"_s, u"db4"_s, Wall(1s));
        site.addDrain(u"db"_s, u"db3"_s, Wall(1s), Wall(2s));
        site.serve();
        site.on("v2/masters", R"({"masters": [{"name": "db", "readers": [{"host": "db1", "port": 3306}]}]})");
        QCOMPARE(site.run(u"status db"_s).out.section(u'\n', 1),
                 uR"(SERVER    ROLE                                  LAG  SEMI-SYNC     VERSION  DC  READER
db2:3306  master, READ-ONLY                     -    on            8.4.3    -   -
db1:3306  replica                               0 s  acknowledges  8.4.3    -   yes
db3:3306  replica, DOWN, downtime               -    -             8.4.3    -   -
db4:3306  replica of db1:3306, NOT REPLICATING  -    off           8.4.3    -   -
db5:3306  replica, filtered, drained            -    off           8.4.3    -   -
db0:3306  old master, WRITABLE                  -    off           8.4.3    -   -
The cluster is protected (lossless).
If db2:3306 fails, db1:3306 takes over, and no acknowledged write is lost.
Drain of host db5 by bob (disk): safe to switch off.
Drain of host db4 by bob (disk): returning.
)");
    }

    void routesJobsAndProblemsAreShownOnce()
    {
        Clusters site;
        Clusters::One &db = site.add(u"db"_s);
        db.readiness.protection = {.why = u"semi-sync is off"_s};
        db.readiness.blockers = {{.why = u"failover is paused"_s, .remedy = {}}};
        db.assessment.problems = {problem(ClusterState::NotReady, u"failover-blocked", {u"failover is paused."_s}),
                                  problem(ClusterState::Warning, u"not-protected", {u"alone"_s, u"semi-sync is off"_s}),
                                  problem(ClusterState::Warning, u"job-paused", {u"Job 1 is paused."_s})};
        site.addJob(u"db"_s, JobState::Paused);
        site.serve();
        site.on("v2/masters", R"x({"masters": [{"name": "db", "master": {"host": "db2", "port": 3306},
            "routes": {"Consul": "no response", "HAProxy": "", "HAProxy (readers)": ""}}]})x");
        QCOMPARE(site.run(u"status db"_s).out.section(u'\n', 4),
                 u"The cluster is not protected: semi-sync is off.\n"
                 "If db2:3306 fails, Baton does not replace it.\n"
                 "HAProxy leads to db2:3306.\n"
                 "HAProxy (readers) leads to the readers.\n"
                 "Job 1, rolling-restart of db: paused\n"
                 "Problem: Baton would not fail over: failover is paused.\n");
        db.servers.find(u"db2"_s).fails();
        site.serve();
        QVERIFY(site.run(u"status db"_s).out.contains(u"HAProxy is set to db2:3306.\n"));
        const VerbResult result = site.run(u"status db --json"_s);
        QCOMPARE(result.json()[u"assessment"], toJson(db.assessment));
        QCOMPARE(result.json()[u"exitCode"].toInt(), 1);
        QCOMPARE(result.err, u"");
    }

    void aWatchPrintsEachChangeAndOutlastsErrors_data()
    {
        QTest::addColumn<QString>("flags");
        QTest::addColumn<QString>("out");
        const QString since = u"\033[H\033[2JSince 2026-03-01 12:00:00 UTC:\n"_s;
        const QString none = since + u"Baton knows no cluster yet. Add one with baton init.\n"_s;
        const QString empty = uR"({"clusters":[],"state":"WARNING"})"_s + u'\n';
        QTest::newRow("text") << "" << u"%1%2No leader.\n%1"_s.arg(none, since);
        QTest::newRow("JSON") << "--json" << u"%1{\"error\":\"No leader.\"}\n%1"_s.arg(empty);
    }
    void aWatchPrintsEachChangeAndOutlastsErrors()
    {
        QFETCH(QString, flags);
        Clusters site;
        site.columns = 80;
        site.serve();
        for (const QByteArray &response : {"[]"_ba, "[]"_ba, VerbSite::refusal("No leader."), "[]"_ba})
            site.on("clusters-info", response);
        site.onRequest = [&site, reads = 0](const QString &path) mutable {
            if (path.endsWith(u"clusters-info") && ++reads == 5)
                site.closeOutput();
        };
        const VerbResult result = site.run(u"status --watch "_s + flags);
        QTEST(result.out, "out");
        QCOMPARE(result.err, u"");
        QCOMPARE(result.seconds, 4); // it asks once a second
    }
};

BATON_TEST(TstVerbsStatus)
#include "tst_verbsstatus.moc"
