// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assess.h"
#include "server/usecases/explain/analysing.h"
#include "tests/support/testmain.h"
#include "tests/unit/api/twins.h"

using namespace baton;
using namespace baton::test;

Q_DECLARE_METATYPE(baton::ThreadState)

class TstExplaining : public QObject
{
    Q_OBJECT

    HandClock m_clock;
    FleetTwin m_fleet;
    Policy m_policy;
    const Clusters m_clusters{m_fleet, m_policy};
    const Analysing m_analysing{m_fleet, m_clusters};

    static NodeFacts leader()
    {
        NodeFacts node;
        node.healthy = node.isLeader = true;
        return node;
    }
    static QList<ClusterProblem> problemsIn(const Explanation &told)
    {
        return assess(told, StandingHistory()).problems;
    }
    static QString summaryOf(const Explanation &told, const OpenItems &items = {})
    {
        return summaryText(told, assess(told, items));
    }
    static QStringList closedGates(const QList<GateState> &gates)
    {
        QStringList closed;
        for (const GateState &gate : gates) {
            if (!gate.open)
                closed.append(toString(gate.gate));
        }
        return closed;
    }

private Q_SLOTS:
    void init()
    {
        m_policy = {};
        m_policy.recoverMasterFilters = {QStringLiteral("*")};
        m_fleet = FleetTwin();
        m_fleet.put({makeServer(m_clock, 3301), makeServer(m_clock, 3302, 3301)}, QStringLiteral("main"));
    }

    void explainsByWhatMatters()
    {
        m_fleet.views = {findingOf(3302, false, Gate::NotActionable), findingOf(3301, true, Gate::Downtimed)};
        m_fleet.views.last().finding.code = AnalysisCode::DeadMaster;
        const auto explanation = m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy);
        QVERIFY(explanation.ok());
        QVERIFY2(summaryOf(*explanation).startsWith(u"db1:3301: It is ill. Baton does not act: Because."),
                 qPrintable(summaryOf(*explanation)));
        QCOMPARE(explanation->server->key().port, 3301);
        m_fleet.views = {findingOf(3301, true, Gate::Open)};
        m_fleet.views.last().finding.code = AnalysisCode::DeadMaster;
        QCOMPARE(summaryOf(*m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy)),
                 u"db1:3301: It is ill.");
    }

    /// Also without a finding: a server without replicas has none.
    void whoDoesNotAnswerIsNotWell()
    {
        const std::shared_ptr<Server> dead = makeServer(m_clock, 3301);
        dead->observation.contact = Contact::Unreachable;
        m_fleet.put({dead}, QStringLiteral("main"));
        const auto said = [this] {
            return QStringList{
                summaryOf(*m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy)),
                summaryOf(*m_analysing.explain(InstanceKey{QStringLiteral("db1"), 3301}, leader(), m_policy))};
        };
        QCOMPARE(said(), QStringList(2, QStringLiteral("db1:3301 does not respond.")));
        dead->observation.contact = Contact::Alive;
        m_fleet.put({dead}, QStringLiteral("main"));
        QCOMPARE(said(), QStringList(2, QStringLiteral("db1:3301 is running, but Baton cannot read its state.")));
    }

    void nothingIsWrongOnlyIfCommitsFlowAndThePolicyHolds()
    {
        const auto told = [this] { return *m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy); };
        Readiness &readiness = m_fleet.ready.emplaceBack();
        readiness.clusterName = QStringLiteral("db1:3301");
        QVERIFY(summaryOf(told()).startsWith(u"Nothing is wrong"));
        StandingHistory history;
        history.unacknowledged = {{{QStringLiteral("db9"), 3309}, {}, {}, 32}};
        QCOMPARE(summaryOf(told(), history),
                 u"The failover from db9:3309 has lost at least 32 transactions, and nobody has marked it as handled.");
        readiness.protection = {DurabilityPolicy::Lossless, DurabilityPolicy::Lossless, ProtectionState::Alone};
        QVERIFY(summaryOf(told()).startsWith(u"The cluster is not protected: "));
        QVERIFY(explanationText(told(), {}, m_clock.now()).contains(u"\nDurability\n  The cluster is alone"));
        readiness.protection = {.commitsWait = true};
        QVERIFY(summaryOf(told()).startsWith(u"Commits on the master wait"));
    }

    void anOldMasterWithWaitingCommitsIsToBeKilledAsAWhole()
    {
        const std::shared_ptr<Server> old = makeServer(m_clock, 3309);
        Explanation told = *m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy);
        told.oldMasters = {{old}};
        told.wouldAccept = Explanation().wouldAccept; // the planner does not know that server
        QCOMPARE(problemsIn(told).first().commands.value(0).name, u"set-read-only");
        old->instance.commits.waiting = 12;
        const ClusterProblem problem = problemsIn(told).first();
        QVERIFY(toSentence(problem.action).contains(u"kill -9. Do not kill its sessions"));
        QVERIFY(problem.commands.isEmpty());
    }

    void aNodeWithoutAQuorumSaysFirstThatTheOthersMayHavePromoted()
    {
        m_fleet.views = {findingOf(3301, true, Gate::NotActionable)};
        const auto first = [this](const NodeFacts &node) {
            return problemsIn(*m_analysing.explain(QStringLiteral("db1:3301"), node, m_policy)).first();
        };
        NodeFacts node = leader();
        node.isLeader = false;
        QVERIFY(!toSentence(first(node).what).contains(u"promoted"));
        node.noQuorum = QStringLiteral("1 of 3 respond");
        QVERIFY2(toSentence(first(node).what).contains(u"may have promoted another server"),
                 qPrintable(toSentence(first(node).what)));
        QVERIFY(toSentence(first(node).action).startsWith(u"Do not release waiting commits"));
        m_fleet.views = {findingOf(3301, true, Gate::Confirming)};
        for (const ClusterProblem &problem :
             problemsIn(*m_analysing.explain(QStringLiteral("db1:3301"), node, m_policy)))
            QVERIFY2(problem.action.code() != u"wait", qPrintable(toSentence(problem.what)));
    }

    void aReplicaThatMayHaveTheLastCommitsIsNotSimplyToBeStarted()
    {
        const auto advice = [this](Contact ofMaster, bool acknowledges) {
            const std::shared_ptr<Server> master = makeServer(m_clock, 3301), replica = makeServer(m_clock, 3302, 3301);
            master->observation.contact = ofMaster;
            replica->observation.contact = Contact::Unreachable;
            replica->instance.semiSync.replicaEnabled = acknowledges;
            m_fleet.put({master, replica}, QStringLiteral("main"));
            return toSentence(problemsIn(*m_analysing.explain(replica->key(), leader(), m_policy)).last().action);
        };
        QVERIFY(advice(Contact::Unreachable, true)
                    .contains(u"start db1:3301 first, or copy the relay log files of db2:3302"));
        QVERIFY(advice(Contact::Unreachable, false).startsWith(u"Start db2:3302"));
        QVERIFY(advice(Contact::Answered, true).startsWith(u"Start db2:3302"));
    }

    /// There is no finding as long as others replicate.
    void aReplicaThatStoppedIsNotWell_data()
    {
        QTest::addColumn<ThreadState>("receiver");
        QTest::addColumn<ThreadState>("applier");
        QTest::addColumn<QString>("receiverError");
        QTest::addColumn<QString>("applierError");
        QTest::addColumn<QStringList>("says");
        const auto row = [](const char *name, ThreadState receiver, ThreadState applier, const char *receiverError,
                            const char *applierError, const QStringList &says) {
            QTest::newRow(name) << receiver << applier << QString::fromLatin1(receiverError)
                                << QString::fromLatin1(applierError) << says;
        };
        const auto text = [](const char *word) { return QString::fromLatin1(word); };
        using State = ThreadState;
        row("it replicates", State::Running, State::Running, "", "", {text("Nothing is wrong")});
        row("an applier's error", State::Running, State::Stopped, "", "Duplicate entry",
            {text("has stopped applying what db1:3301 writes: Duplicate entry"), text("baton start-replica db2:3302"),
             text("baton rebuild db2:3302")});
        row("stopped by somebody", State::Stopped, State::Stopped, "", "", {text("baton start-replica db2:3302")});
        row("the logs are gone", State::Stopped, State::Running, "Got fatal error 1236 from master", "",
            {text("baton rebuild db2:3302")});
        row("it is kept out", State::Other, State::Running, "Access denied for user 'repl'", "",
            {text("receives nothing from db1:3301: Access denied"), text("tries again")});
    }
    void aReplicaThatStoppedIsNotWell()
    {
        QFETCH(ThreadState, receiver);
        QFETCH(ThreadState, applier);
        QFETCH(QString, receiverError);
        QFETCH(QString, applierError);
        QFETCH(QStringList, says);
        const std::shared_ptr<Server> replica = makeServer(m_clock, 3302, 3301);
        replica->instance.replication.ioThread = receiver;
        replica->instance.replication.sqlThread = applier;
        replica->instance.replication.lastIoError = receiverError;
        replica->instance.replication.lastSqlError = applierError;
        m_fleet.put({makeServer(m_clock, 3301), replica}, QStringLiteral("main"));
        const InstanceKey key{QStringLiteral("db2"), 3302};
        for (const Explanation &told : {*m_analysing.explain(key, leader(), m_policy),
                                        *m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy)}) {
            const QString text = explanationText(told, {}, m_clock.now());
            for (const QString &words : std::as_const(says))
                QVERIFY2(text.contains(words), qPrintable(text));
        }
    }

    /// A cluster has the gates of the server that matters; what only another server's finding closed is not among them.
    void tellsTheGatesOfAServerAndOfACluster()
    {
        m_policy.recoverMasterFilters = {QStringLiteral("*")};
        m_fleet.views = {findingOf(3301, true, Gate::EvidenceLacking), findingOf(3302, false, Gate::NotActionable)};
        const auto cluster = m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy);
        QCOMPARE(closedGates(cluster->gates), QStringList{toString(Gate::EvidenceLacking)});
        QCOMPARE(cluster->findings.size(), 2);
        NodeFacts follower = leader();
        follower.isLeader = false;
        follower.activeHostname.clear();
        follower.globallyDisabled = true;
        const auto server = m_analysing.explain(InstanceKey{QStringLiteral("db2"), 3302}, follower, m_policy);
        QCOMPARE(closedGates(server->gates),
                 (QStringList{toString(Gate::NotLeader), toString(Gate::GloballyDisabled), toString(Gate::FilteredOut),
                              toString(Gate::NotActionable)}));
        QCOMPARE(server->findings.size(), 1);
    }

    /// The cure is to bring the backend back, not to start another node.
    void whileTheBackendIsAwayNobodyKnowsWhoLeads()
    {
        NodeFacts lonely;
        lonely.healthy = false;
        const auto told = m_analysing.explain(QStringLiteral("db1:3301"), lonely, m_policy);
        const auto gate = std::find_if(told->gates.cbegin(), told->gates.cend(),
                                       [](const GateState &each) { return each.gate == Gate::NotLeader; });
        QVERIFY(gate != told->gates.cend() && !gate->open);
        QCOMPARE(gate->remedy, QStringLiteral("restore the backend database"));
    }

    /// A cluster with two writers loses data with every write, whatever else is wrong.
    void twoWritersMatterMost()
    {
        m_fleet.views = {findingOf(3302, true, Gate::Open), findingOf(3301, false, Gate::NotActionable)};
        m_fleet.views[1].finding.code = AnalysisCode::TwoWriteableMasters;
        const auto told = m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy);
        QCOMPARE(told->server->key().port, 3301);
    }

    /// Clusters are named for masters and for servers below them in two settings.
    void eachServerHasTheFilterOfItsPlace()
    {
        const auto put = [this](const std::function<void(Server &)> &change) {
            const std::shared_ptr<Server> middle = makeServer(m_clock, 3302, 3301),
                                          last = makeServer(m_clock, 3303, 3302);
            change(*middle);
            last->clusterName = middle->clusterName;
            last->depth = 2;
            m_fleet.put({makeServer(m_clock, 3301), middle, last}, QStringLiteral("main"));
        };
        const auto isNamed = [this](int port) {
            const auto told =
                m_analysing.explain(InstanceKey{QStringLiteral("db%1").arg(port % 10), port}, leader(), m_policy);
            return !closedGates(told->gates).contains(toString(Gate::FilteredOut));
        };
        put([](Server &) {});
        m_policy.recoverMasterFilters.clear();
        m_policy.recoverIntermediateMasterFilters = {QStringLiteral("*")};
        QVERIFY(!isNamed(3301) && isNamed(3302));
        m_policy.recoverIntermediateMasterFilters.clear();
        m_policy.recoverMasterFilters = {QStringLiteral("*")};
        QVERIFY(isNamed(3301) && !isNamed(3302));
        put([](Server &fed) { // it has writes of its own, and a replica
            fed.instance.readOnly = false;
            fed.instance.gtidErrant = QStringLiteral("0-3302-5");
            fed.observation.wroteOwn = fed.observation.lastComplete;
        });
        QVERIFY(isNamed(3302));
    }

    /// What is found may have no recovery; the gates are about that from the server's death then.
    void theGatesAreAboutARecovery()
    {
        m_fleet.views = {findingOf(3301, false, Gate::NotActionable)};
        m_fleet.views[0].finding.code = AnalysisCode::UnreachableMaster;
        const InstanceKey key{QStringLiteral("db1"), 3301};
        const auto meant = [&] {
            return toString(recoveryMeant(m_analysing.explain(key, leader(), m_policy).value()));
        };
        QCOMPARE(meant(), QStringLiteral("DeadMaster"));
        m_fleet.views[0].finding.code = AnalysisCode::UnwritableMaster;
        m_fleet.views[0].finding.actionable = true;
        QCOMPARE(meant(), QStringLiteral("UnwritableMaster"));
    }

    void addsTheGatesThatTheRecordKnows()
    {
        m_policy.recoverMasterFilters = {QStringLiteral("*")};
        const auto told = m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy);
        QVERIFY(recoveryMeant(told.value()) == AnalysisCode::DeadMaster);
        const auto replica = m_analysing.explain(InstanceKey{QStringLiteral("db2"), 3302}, leader(), m_policy);
        QVERIFY(recoveryMeant(replica.value()) == AnalysisCode::DeadIntermediateMaster);
        StandingHistory history;
        QCOMPARE(closedGates(gatesWithRecord(told.value(), history)), QStringList());
        history.blocking = BlockingRecovery{QStringLiteral("17:a"), 90s, false};
        QCOMPARE(closedGates(gatesWithRecord(told.value(), history)), QStringList{toString(Gate::AntiFlapping)});
        history.blocking->open = true;
        QCOMPARE(closedGates(gatesWithRecord(told.value(), history)), QStringList{toString(Gate::RecoveryInProgress)});
    }

    void explainsWhatNoTreeShows()
    {
        auto replica = std::make_shared<Server>(*makeServer(m_clock, 3302, 3301));
        replica->instance.otherChannels = {Replication{}};
        replica->instance.group.name = QStringLiteral("grp");
        m_fleet.put({makeServer(m_clock, 3301), replica}, QStringLiteral("main"));
        const auto told = m_analysing.explain(InstanceKey{QStringLiteral("db2"), 3302}, leader(), m_policy).value();
        const QString text = explanationText(told, {}, m_clock.now());
        QVERIFY2(text.contains(QStringLiteral("\ndb2:3302 replicates from several masters: ")), qPrintable(text));
        QVERIFY2(text.contains(QStringLiteral("\ndb2:3302 is a member of group grp: ")), qPrintable(text));
    }

    void explainsInWords()
    {
        m_policy.recoverMasterFilters = {QStringLiteral("*")};
        m_fleet.views = {findingOf(3301, true, Gate::Downtimed)};
        Evidence &evidence = m_fleet.views[0].finding.evidence;
        evidence.verdict = EvidenceVerdict::MasterDead;
        evidence.why = QStringLiteral("1 of 1 replicas testifies");
        evidence.witnesses = {
            {{QStringLiteral("db2"), 3302}, Testimony::MasterDead, QStringLiteral("Connecting,\nerror 2003"), 120ms}};
        auto told = m_analysing.explain(QStringLiteral("db1:3301"), leader(), m_policy).value();
        StandingHistory history;
        history.blocking = BlockingRecovery{QStringLiteral("17:a"), 90s, false};
        Recovery recovery;
        recovery.code = AnalysisCode::DeadMaster;
        recovery.oldMaster = {QStringLiteral("db9"), 3309};
        recovery.successor = {QStringLiteral("db1"), 3301};
        recovery.successful = true;
        recovery.start = m_clock.wall();
        history.recoveries = {recovery};
        history.analyses = {{{QStringLiteral("db1"), 3301}, m_clock.wall(), QStringLiteral("DeadMaster")}};
        history.audit = {{7,
                          m_clock.wall(),
                          QStringLiteral("end-downtime"),
                          {QStringLiteral("db2"), 3302},
                          {},
                          QStringLiteral("by: ops")}};
        const QStringList lines = explanationText(told, history, m_clock.now()).split(u'\n');
        QCOMPARE(lines.first(), QStringLiteral("cluster db1:3301 (main), 2 servers"));
        QCOMPARE(lines.at(1), summaryOf(told, history));
        for (
            const char *line :
            {"    evidence from db2:3302: master-dead, 120 ms ago: Connecting, error 2003",
             "    evidence: master-dead, 1 of 1 replicas testifies", "  Leader: ok",
             "  Not in downtime: NO, downtimed: Because.",
             "  No recent recovery: NO, anti-flapping: recovery 17:a blocks another one of cluster db1:3301 for 1 min 30 s (RecoveryPeriodBlockSeconds) "
             "(remedy: mark that recovery as handled, or force this one)",
             "  2026-03-01 12:00:00  db9:3309  DeadMaster, promoted db1:3301",
             "  2026-03-01 12:00:00  db1:3301  DeadMaster", "  2026-03-01 12:00:00  db2:3302  end-downtime: by: ops"})
            QVERIFY2(lines.contains(QString::fromLatin1(line)), qPrintable(lines.join(u'\n')));
    }
};

BATON_TEST(TstExplaining)
#include "tst_explaining.moc"
