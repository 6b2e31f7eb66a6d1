// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/usecases/assessment/assess.h"
#include "server/usecases/explain/analysing.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The verdict of a whole service on servers in memory.
class TstAssessments : public QObject
{
    Q_OBJECT

    struct Site : PolicySite {
        using PolicySite::PolicySite;

        /// After some probes: the state of each cluster that is listed, and the code and the server of each problem.
        QString verdict()
        {
            VirtualTime::pass(20s);
            const Services &real = service->real;
            const Clusters clusters(real.watched, policy);
            const Analysing analysing(real.watched, clusters);
            const NodeFacts node = real.backendSync.node();
            const QList<Explanation> all = analysing.explainAll(node, policy);
            const QList<StandingHistory> histories = *real.records.openItemsOf(all, policy.recoveryBlock);
            QStringList words;
            for (qsizetype i = 0; i < all.size(); ++i) {
                const Explanation one = *analysing.explain(all.at(i).cluster->name, node, policy);
                last = assess(all.at(i), histories.at(i));
                if (toJson(last) != toJson(assess(one, real.records.historyOf(one, policy.recoveryBlock))))
                    words << u"the list and the cluster differ"_s;
                words << toString(last.state());
                for (const ClusterProblem &problem : std::as_const(last.problems))
                    words << u"%1 %2"_s.arg(problem.what.code, problem.servers.value(0).host);
            }
            return words.join(u", ");
        }

        /// Runs the command of the most urgent problem, and returns its error.
        QString followAdvice() const
        {
            const AdvisedCommand command = last.problems.first().commands.value(0);
            return service->make(command.name, command.server.host, command.options.value(u"to"_s).section(u':', 0, 0));
        }

        void stop(const QString &host)
        {
            servers.with(host, [](MemoryServer &server) { server.stopReplication(true, true); });
        }

        Assessment last;
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void theCauseComesWithItsConsequences()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        site.stop(u"b"_s);
        QCOMPARE(site.verdict(), u"warning, not-replicating b");
        QVERIFY(site.last.problems.first().consequences.isEmpty());
        site.servers.kill(u"c"_s);
        QCOMPARE(site.verdict(), u"not-ready, not-replicating b, replica-down c");
        QCOMPARE(site.last.problems.first().consequences.last().code, u"failover-unproven");
        QCOMPARE(site.followAdvice(), u"");
        QCOMPARE(site.verdict(), u"warning, replica-down c");
        site.servers.start(u"c"_s);
        QCOMPARE(site.verdict(), u"ok");
    }

    void withoutAPolicyDeadReplicasAreTheOnlyProblemsToo()
    {
        Site site(DurabilityPolicy::Unmanaged);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"b"_s);
        site.servers.kill(u"c"_s);
        QCOMPARE(site.verdict(), u"not-ready, replica-down b, replica-down c");
    }

    void waitingCommitsComeFirst()
    {
        Site site(DurabilityPolicy::Strict, u"a b"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"b"_s);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        QCOMPARE(site.verdict(), u"failed, analysis a, replica-down b");
    }

    void aRefusedFailoverHasItsRiskyCommandApart()
    {
        Site site;
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"c"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"failed, analysis a, recovery-blocked a, replica-down c");
        const ClusterProblem refusal = site.last.problems.at(1);
        QVERIFY(refusal.commands.isEmpty());
        QVERIFY(refusal.riskyCommand.value().options.contains(u"accept-loss"_s));
        QCOMPARE(refusal.price.code, u"may-lose-rows");
    }

    void anOldMasterAndALostReplicaStayInTheirCluster()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a b c d"_s);
        site.policy.rejoinOldMaster = false;
        site.start(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        site.servers.kill(u"d"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.verdict(), u"warning, old-master-down a, lost-replica-down d");
        site.servers.start(u"a"_s);
        QCOMPARE(site.verdict(), u"warning, old-master-detached a, lost-replica-down d");
        QCOMPARE(site.followAdvice(), u"");
        site.servers.start(u"d"_s);
        QCOMPARE(site.verdict(), u"ok");
    }

    void aLossStaysUntilItIsAcknowledged()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.servers.write(u"a"_s);
        QCOMPARE(site.verdict(), u"ok");
        const auto cutOff = [&site](bool is) {
            site.set(u"b"_s, &MemoryServer::isCutOff, is);
            site.set(u"c"_s, &MemoryServer::isCutOff, is);
        };
        cutOff(true);
        site.servers.write(u"a"_s, 32);
        VirtualTime::pass(10s);
        site.servers.kill(u"a"_s);
        cutOff(false);
        VirtualTime::pass(10s);
        QCOMPARE(site.service->recover(u"a"_s), u"");
        QCOMPARE(site.verdict(), u"warning, lost-transactions a, old-master-down a");
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"b"_s, u"c"_s), u"");
        site.world.clock.pass(2h);
        QCOMPARE(site.verdict(), u"warning, lost-transactions a, old-master-down a");
        QCOMPARE(site.last.problems.first().what.args.last(), u"32 transactions");
        AckScope scope;
        scope.key = {u"a"_s, 3306};
        QVERIFY(site.service->real.marking.acknowledge(u"dba"_s, scope, u"checked"_s).ok());
        QCOMPARE(site.verdict(), u"warning, old-master-down a");
    }

    void argumentsStayText()
    {
        QCOMPARE(toText(Wording{u"errant", {u"%2"_s, u"100%"_s}}), u"%2 has transactions that its source lacks: 100%.");
        QCOMPARE(shellLine({u"resume"_s, {}, u"a b;c"_s}), u"baton resume 'a b;c'");
    }
};

BATON_TEST(TstAssessments)
#include "tst_assessments.moc"
