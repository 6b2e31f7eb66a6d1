// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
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
            RecoveryTable table(backend.db());
            (void)table.registerDetection(detection, 1h);
            return table.registerRecovery(recovery, {}).valueOr({}).recovery;
        }
    };

    struct Node {
        Site &site;
        Notifier notifier{{site.clock, site.backend.db(), site, u"node"_s,
                           [this] { return std::make_shared<const FleetSnapshot>(snapshotOf(site.servers.cluster())); },
                           [] { return true; }},
                          {{site.webhook.spec()}, 10},
                          1ms};

        void tick(int seconds = 1, const QString &noQuorum = {})
        {
            for (int second = 0; second < seconds; ++second) {
                site.clock.pass(1s);
                notifier.tick(noQuorum.isEmpty(), noQuorum);
            }
        }
        /// All that the webhook has got, once nothing waits.
        QStringList told() const
        {
            return test::waitUntil([this] { return notifier.pending().first() == 0; }) ? site.webhook.lines()
                                                                                       : QStringList{u"late"_s};
        }
    };

private Q_SLOTS:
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
        QCOMPARE(node.told(), (QStringList{u"1 failure.detected"_s, u"2 recovery.begun"_s, u"3 recovery.ended"_s}));
        QCOMPARE(site.webhook.events().last().value(u"data")[u"successor"].toString(), u"r:3306"_s);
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

    void anElectionIsNoLossOfTheQuorum()
    {
        Site site;
        Node node{site};
        node.tick(3, u"an election"_s);
        node.tick(10);
        node.tick(20, u"1 of 3 answer"_s);
        node.tick(20);
        QCOMPARE(node.told(), (QStringList{u"0 quorum.lost"_s, u"0 quorum.regained"_s}));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstNotifier)
#include "tst_notifier.moc"
