// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assess.h"
#include "server/background/publishing/notifier.h"
#include "server/store/recoveries/recoverytable.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/loglines.h"
#include "tests/support/memorywebhook.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstNotifier : public QObject
{
    Q_OBJECT

    /// What outlives a node. Its decisions can be stored with their answer lost.
    struct Site final : DecisionLog {
        HandClock clock;
        TempStore backend;
        MemoryWebhook webhook;
        FleetBuilder servers;
        ServerBuilder &master = servers.master(u"m"_s);
        bool losesAnswers = false;
        QList<ClusterProblem> failures; ///< beside the problems that the servers have
        QString alias = u"shop"_s;
        bool isPager = false;
        bool isLedByOther = false;

        Notifier::Options options()
        {
            WebhookSpec spec = webhook.spec();
            spec.isPager = spec.needsReminders = isPager;
            return {{spec}, 10, isPager};
        }
        FleetPtr fleet() { return std::make_shared<const FleetSnapshot>(snapshotOf(servers.cluster())); }
        QList<Assessment> assessments()
        {
            const Policy policy;
            QList<Assessment> all =
                assessAll(explainFleet(fleetFactsOf(fleet(), policy, clock.now())), QList<OpenItems>());
            all.first().problems = failures + all.first().problems;
            all.first().alias = alias;
            return all;
        }
        void find(AnalysisCode code)
        {
            const QList<InstanceKey> server{keyOf(u"m"_s)};
            failures = {
                {ClusterState::Failed, {u"analysis", {u"m:3306"_s, u"It has failed."_s, toString(code)}}, server},
                {ClusterState::Failed,
                 {u"recovery-blocked", {u"automatic failover is off"_s, u"filtered-out"_s}},
                 server,
                 {},
                 {{u"failover"_s, {}, u"shop"_s}}}};
        }
        Outcome submit(const Decision &decision) override
        {
            const Outcome outcome = StoreDecisionLog(backend.db()).submit(decision);
            return losesAnswers ? Outcome{Outcome::State::Unknown, u"no response"_s, {}} : outcome;
        }
        Recovery begin(const QString &host)
        {
            Recovery recovery;
            recovery.uid = recovery.clusterName = host;
            recovery.code = AnalysisCode::DeadMaster;
            recovery.oldMaster = keyOf(host);
            recovery.start = clock.wall();
            Detection detection;
            detection.key = recovery.oldMaster;
            detection.code = recovery.code;
            detection.at = recovery.start;
            detection.actionable = true;
            RecoveryTable table(backend.db());
            (void)table.registerDetection(detection, 1h);
            return table.registerRecovery(recovery, {}).valueOr({}).recovery;
        }
    };

    struct Node {
        Site &site;
        Notifier notifier{{site.clock, site.backend.db(), site, u"node"_s, [this] { return site.fleet(); },
                           [] { return true; }, [this] { return site.assessments(); }},
                          site.options(),
                          1ms};

        void tick(int seconds = 1, const QString &noQuorum = {})
        {
            for (int second = 0; second < seconds; ++second) {
                site.clock.pass(1s);
                notifier.tickFromMemory({{}, noQuorum});
                notifier.tick(noQuorum.isEmpty() && !site.isLedByOther);
            }
        }
        void tickWithoutBackend(int seconds)
        {
            for (int second = 0; second < seconds; ++second) {
                site.clock.pass(1s);
                notifier.tickFromMemory({u"connection refused"_s, {}, site.isLedByOther});
            }
        }
        /// All that the webhook has got, once nothing waits.
        QStringList told() const
        {
            return test::waitUntil([this] { return notifier.pending().first() == 0; }) ? site.webhook.lines()
                                                                                       : QStringList{u"late"_s};
        }
        /// `STATUS TITLE` of each alert that the webhook has got.
        QStringList alerts() const
        {
            QStringList all = told().filter(u"late"_s);
            for (const QJsonObject &event : site.webhook.events()) {
                if (event[u"type"].toString().startsWith(u"alert."))
                    all << event[u"data"][u"status"].toString() + u' ' + event[u"data"][u"title"].toString();
            }
            return all;
        }
    };

private Q_SLOTS:
    void anAlertThatWasResolvedFromMemoryIsRecordedAfterTheLeaseHasLapsed()
    {
        const QString key = u"alert.problem/b:3306"_s;
        UnrecordedAlerts alerts;
        alerts.noteRecorded({{key, alertData({}, true, u"DeadMaster on b:3306"_s, {}, {})}}, {});
        const auto update = [&alerts](const UnrecordedAlerts::NodeState &node, Duration time) {
            (void)alerts.update(node, [](const Alerts &) { return WantedAlerts(); }, at(time), {});
        };
        update({.noBackend = u"it hangs"_s}, 0s);
        update({.noBackend = u"it hangs"_s}, 10s);
        alerts.noteFollowing();
        update({}, 20s);
        QCOMPARE(alerts.unrecorded(), (Alerts{{key, {}}}));
        update({.isLedByOther = true}, 21s);
        QCOMPARE(alerts.unrecorded(), Alerts());
    }

    void aRecoveryIsToldInOrderAndThePastIsNot()
    {
        Site site;
        site.begin(u"earlier"_s);
        Node node{site};
        node.tick();
        Recovery recovery = site.begin(u"m"_s);
        node.tick(100);
        recovery.successor = keyOf(u"r"_s);
        recovery.successful = true;
        recovery.end = site.clock.wall();
        QVERIFY(RecoveryTable(site.backend.db()).resolve(recovery).ok());
        node.tick(100);
        QCOMPARE(node.told(),
                 (QStringList{u"1 failure.detected"_s, u"2 recovery.begun"_s, u"3 recovery.ended"_s,
                              u"4 alert.recovery"_s}));
        QCOMPARE(site.webhook.events().at(2).value(u"data")[u"successor"].toString(), u"r:3306"_s);
        AckScope scope;
        scope.uid = recovery.uid;
        QVERIFY(RecoveryTable(site.backend.db()).acknowledge(scope, u"ops"_s, u"seen"_s, site.clock.wall()).ok());
        node.tick();
        QCOMPARE(node.alerts().mid(1), QStringList{u"resolved unhandled recovery of m:3306"_s});
    }

    void aRecoveryThatHasLostTransactionsIsCritical()
    {
        const auto severityWith = [](int lost) {
            Notice ended;
            ended.type = u"recovery.ended"_s;
            ended.data = {{u"server"_s, u"m:3306"_s},
                          {u"successor"_s, u"r:3306"_s},
                          {u"successful"_s, true},
                          {u"lostTransactions"_s, lost}};
            return recoveryAlerts({ended}, {}).first().value(u"severity").toString();
        };
        QCOMPARE(severityWith(0), u"warning"_s);
        QCOMPARE(severityWith(1), u"critical"_s);
    }

    void onlyAProblemThatLastsIsAnAlert()
    {
        Site site;
        Node node{site};
        site.find(AnalysisCode::UnreachableMaster);
        node.tick(9);
        site.failures.clear();
        node.tick(20);
        site.find(AnalysisCode::DeadMaster);
        site.failures.first().isTolerated = true;
        node.tick(20);
        QCOMPARE(node.alerts(), QStringList());
        for (int second = 0; second < 11; ++second) { // although its code changes all the time
            site.find(second % 2 == 0 ? AnalysisCode::DeadMaster : AnalysisCode::UnreachableMaster);
            node.tick();
        }
        QCOMPARE(node.alerts(), QStringList{u"firing DeadMaster on m:3306"_s});
        QVERIFY(site.webhook.events().last().value(u"data")[u"summary"].toString().endsWith(
            u"It has failed. Baton does not act: automatic failover is off. Run: baton failover shop"));
        QCOMPARE(site.webhook.events().last().value(u"data")[u"reason"].toString(), u"filtered-out"_s);
    }

    void theNextProcessResolvesAnAlertOnceItHasProbedTheServer()
    {
        Site site;
        site.find(AnalysisCode::DeadMaster);
        {
            Node first{site};
            first.tick(11);
            QCOMPARE(first.alerts().size(), 1);
            first.tick();
        }
        site.failures.clear();
        site.master.with([](Server &server) { server.observation.contact = Contact::Never; });
        Node next{site};
        next.tick(30);
        QCOMPARE(next.alerts().size(), 1);
        site.master.with([](Server &server) { server.observation.contact = Contact::Answered; });
        next.tick(11);
        QCOMPARE(next.alerts().mid(1), QStringList{u"resolved DeadMaster on m:3306"_s});
    }

    void anAlertKeepsItsLabelsUntilItIsResolved()
    {
        Site site;
        Node node{site};
        site.find(AnalysisCode::UnreachableMaster);
        node.tick(11);
        site.find(AnalysisCode::DeadMaster);
        site.alias = u"renamed"_s;
        node.tick(11);
        site.find(AnalysisCode::MasterWithTooManySemiSyncReplicas);
        node.tick(11);
        QCOMPARE(
            node.alerts(),
            (QStringList{u"firing UnreachableMaster on m:3306"_s, u"firing DeadMaster on m:3306"_s,
                         u"resolved DeadMaster on m:3306"_s, u"firing MasterWithTooManySemiSyncReplicas on m:3306"_s}));
        QCOMPARE(site.webhook.events().at(2).value(u"data")[u"cluster"].toString(), u"shop"_s);
    }

    void aLostReplicaIsAnAlertOutsideADowntime()
    {
        Site site;
        ServerBuilder &replica = site.servers.replica(u"r"_s).fails().downtimed();
        Node node{site};
        node.tick(10);
        QCOMPARE(node.alerts(), QStringList());
        replica.with([](Server &server) { server.marks = {}; });
        node.tick(6);
        replica.with([](Server &server) { server.observation = ServerBuilder(u"r"_s, 2).server().observation; });
        node.tick(10);
        QCOMPARE(node.alerts(), QStringList{u"firing r:3306 is not a healthy replica"_s});
        node.tick(10);
        QCOMPARE(node.alerts().mid(1), QStringList{u"resolved r:3306 is not a healthy replica"_s});
    }

    void aChangedReasonIsSentAgain()
    {
        Site site;
        ServerBuilder &replica = site.servers.replica(u"r"_s).fails();
        Node node{site};
        node.tick(20);
        replica.with([](Server &server) { server.observation = ServerBuilder(u"r"_s, 2).server().observation; });
        replica.threads(ThreadState::Running, ThreadState::Stopped);
        node.tick(20);
        QCOMPARE(node.alerts(), QStringList(2, u"firing r:3306 is not a healthy replica"_s));
        QCOMPARE(site.webhook.events().last().value(u"data")[u"reason"].toString(), u"not-replicating"_s);
    }

    void aDeadMasterDoesNotResolveABrokenReplica()
    {
        Site site;
        site.servers.replica(u"r"_s).threads(ThreadState::Stopped, ThreadState::Running);
        Node node{site};
        node.tick(20);
        site.servers.find(u"m"_s).fails();
        node.tick(40);
        QCOMPARE(node.alerts().filter(u"r:3306"_s), QStringList{u"firing r:3306 is not a healthy replica"_s});
    }

    void aPagerIsRemindedAndLosesAnEarlierQuorumAlert()
    {
        Site site;
        site.isPager = true;
        site.find(AnalysisCode::DeadMasterWithoutReplicas);
        Node node{site};
        node.tick(30);
        QCOMPARE(node.alerts(),
                 (QStringList{u"resolved no raft quorum"_s, u"resolved backend unavailable"_s,
                              u"firing DeadMasterWithoutReplicas on m:3306"_s}));
        node.tick(60);
        QCOMPARE(node.told().mid(3), QStringList{u"0 alert.problem"_s});
    }

    void moreRecordsThanAPageAreAllTold()
    {
        Site site;
        Node node{site};
        node.tick();
        for (int number = 0; number < 45; ++number)
            site.begin(u"db%1"_s.arg(number));
        node.tick(2);
        QCOMPARE(node.told().filter(u"recovery.begun"_s).size(), 45);
    }

    void theNextProcessSendsWhatWaitedAndWhatItMissed()
    {
        const LogLines log;
        Site site;
        site.webhook.isAway = true;
        site.master.downtimed();
        Node{site}.tick();
        site.webhook.isAway = false;
        site.begin(u"other"_s);
        const QStringList all{u"1 downtime.begun"_s, u"2 failure.detected"_s, u"3 recovery.begun"_s};
        for (int start = 0; start < 2; ++start) {
            Node next{site};
            next.tick();
            QCOMPARE(next.told(), all);
            next.tick();
        }
    }

    void aLostAnswerOfTheBackendDoublesNothing()
    {
        const LogLines log;
        Site site;
        Node node{site};
        node.tick();
        site.master.downtimed();
        site.losesAnswers = true;
        node.tick();
        site.losesAnswers = false;
        node.tick(3);
        QCOMPARE(node.told(), QStringList{u"1 downtime.begun"_s});
    }

    void aMasterThatDiesWithoutABackendIsReportedOnce()
    {
        Site site;
        {
            Node node{site};
            node.tick();
            site.find(AnalysisCode::DeadMaster);
            node.tickWithoutBackend(12);
            QCOMPARE(node.alerts(), (QStringList{u"firing backend unavailable"_s, u"firing DeadMaster on m:3306"_s}));
            node.tick(30);
            QCOMPARE(node.alerts().mid(2), QStringList{u"resolved backend unavailable"_s});
        }
        site.failures.clear();
        Node next{site}; // the record has taken the alert over
        next.tick(12);
        QCOMPARE(next.alerts().mid(3), QStringList{u"resolved DeadMaster on m:3306"_s});
    }

    void openAlertsAreRepeatedAndResolvedWithoutABackend()
    {
        Site site;
        site.isPager = true;
        site.find(AnalysisCode::DeadMaster);
        Node node{site};
        node.tick(12);
        const qsizetype before = node.alerts().size();
        node.tickWithoutBackend(10);
        QCOMPARE(node.alerts().mid(before), QStringList{u"firing backend unavailable"_s});
        node.tickWithoutBackend(50);
        QCOMPARE(node.alerts().mid(before + 1),
                 (QStringList{u"firing backend unavailable"_s, u"firing DeadMaster on m:3306"_s}));
        site.failures.clear();
        node.tickWithoutBackend(12);
        QCOMPARE(node.alerts().last(), u"resolved DeadMaster on m:3306"_s);
        site.find(AnalysisCode::DeadMaster); // the record still has it as open
        node.tick(12);
        QCOMPARE(node.alerts().last(), u"firing DeadMaster on m:3306"_s);
    }

    void aNodeThatNoLongerLeadsResolvesWhatItHasSentFromMemory()
    {
        Site site;
        Node node{site};
        node.tick();
        site.find(AnalysisCode::DeadMaster);
        node.tickWithoutBackend(12);
        site.isLedByOther = true;
        node.tick(20);
        QCOMPARE(node.alerts().last(), u"resolved backend unavailable"_s);
        site.failures.clear();
        node.tick(12);
        QCOMPARE(node.alerts().last(), u"resolved DeadMaster on m:3306"_s);
    }

    void withoutABackendOnlyTheLastLeaderReportsServers()
    {
        for (const bool hasLed : {true, false}) {
            Site site;
            site.isLedByOther = !hasLed;
            Node node{site};
            node.tick();
            site.isLedByOther = hasLed;
            site.find(AnalysisCode::DeadMaster);
            node.tickWithoutBackend(30);
            QCOMPARE(node.alerts(), QStringList{u"firing backend unavailable"_s});
        }
    }

    void anElectionIsNoLossOfTheQuorum()
    {
        Site site;
        Node node{site};
        node.tick(3, u"an election"_s);
        node.tick(10);
        node.tick(20, u"1 of 3 answer"_s);
        node.tick(20);
        QCOMPARE(node.told(),
                 (QStringList{u"0 quorum.lost"_s, u"0 alert.quorum"_s, u"0 quorum.regained"_s, u"0 alert.quorum"_s}));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstNotifier)
#include "tst_notifier.moc"
