// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/lossestimate.h"

#include "model/planning/changes/changetext.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// Compares the transactions of a dead master with those of its best replica.
class TstLossEstimate : public QObject
{
    Q_OBJECT

    /// The master had `before` seven seconds before its last answer, and `last` in that answer.
    static void build(FleetBuilder &fleet, const QString &before, const QString &last, const QString &received)
    {
        fleet.master(m).fails().gtids(last).with([&](Server &s) {
            s.observation.lastComplete = at(20s);
            s.observation.writtenBefore = {at(13s), before, {}};
        });
        fleet.replica(a).gtids(received, received);
    }

private Q_SLOTS:
    void noLossIsStatedOnlyWhereItIsProven_data()
    {
        QTest::addColumn<Untidy>("change");
        QTest::addColumn<QString>("stated");
        const auto master = [](void (*change)(SemiSync &)) {
            return Untidy([change](FleetBuilder &fleet) {
                fleet.find(m).with([change](Server &s) { change(s.instance.semiSync); });
            });
        };
        QTest::newRow("lossless") << master([](SemiSync &) {}) << "none";
        QTest::newRow("asynchronous") << master([](SemiSync &s) { s = {}; }) << "unknown (semi-sync was not active";
        QTest::newRow("fallen back") << master([](SemiSync &s) { s.masterStatus = false; })
                                     << "unknown (semi-sync was not active";
        QTest::newRow("short timeout") << master([](SemiSync &s) { --s.masterTimeoutMs; })
                                       << "unknown (m:3306 may have fallen back";
        QTest::newRow("unknown client") << master([](SemiSync &s) { ++s.clients; })
                                        << "unknown (a semi-sync replica of";
        QTest::newRow("stopped") << Untidy([](FleetBuilder &fleet) {
            fleet.find(b).with([](Server &s) { s.instance.replication.ioThread = ThreadState::Stopped; });
        }) << "unknown (a semi-sync replica of";
        QTest::newRow("unreachable") << Untidy([](FleetBuilder &fleet) { fleet.find(b).fails(); })
                                     << "unknown (the last transactions may be only on b:3306";
    }

    void noLossIsStatedOnlyWhereItIsProven()
    {
        QFETCH(Untidy, change);
        QFETCH(QString, stated);
        FleetBuilder fleet;
        scenario::build(fleet);
        fleet.find(m).with([](Server &s) {
            SemiSync &semiSync = s.instance.semiSync;
            semiSync.masterEnabled = semiSync.masterStatus = true;
            semiSync.masterTimeoutMs = 3'600'000;
            semiSync.waitsAfterSync = true;
            semiSync.clients = 2;
        });
        for (const QString &name : {a, b})
            fleet.find(name).with([](Server &s) { s.instance.semiSync.replicaEnabled = true; });
        change(fleet);
        const Result<Plan> plan = planned(fleet, {}, PlanPhase::Whole);
        QVERIFY(plan.ok());
        const QString text = describePlan(planFromJson(toJson(*plan)).value(), {});
        QVERIFY2(text.contains(u"Transactions lost: "_s + stated), qPrintable(text));
    }

    void fencingIsShortOnlyIfTheHungMasterCannotAcknowledgeWrites()
    {
        const auto budget = [](bool isHung, bool waitsAfterSync) {
            FleetBuilder fleet;
            scenario::build(fleet);
            fleet.find(m).with([&](Server &s) {
                SemiSync &semiSync = s.instance.semiSync;
                semiSync.masterEnabled = semiSync.masterStatus = true;
                semiSync.masterTimeoutMs = 3'600'000;
                semiSync.waitsAfterSync = waitsAfterSync;
                s.observation.timedOut = isHung;
            });
            fleet.find(a).with([](Server &s) { s.instance.semiSync.replicaEnabled = true; });
            const Plan plan = planned(fleet, {}, PlanPhase::Whole).value();
            for (const Stage &stage : plan.stages) {
                for (const Step &step : stage.steps) {
                    if (step.kind == StepKind::MakeReadOnly && step.target == plan.oldMaster)
                        return step.budget;
                }
            }
            return Duration::zero();
        };
        QVERIFY(budget(true, true) == 50ms);
        QVERIFY(budget(true, false) == 300ms);
        QVERIFY(budget(false, true) == 300ms);
    }

    void theLastMomentsAreCounted()
    {
        FleetBuilder fleet;
        build(fleet, upTo(90), upTo(100), upTo(97));
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QCOMPARE(plan->knownLoss, 3);
        QVERIFY(describePlan(*plan, {}).contains(u"Transactions lost: at least 3 ("));
        QCOMPARE(plan->warnings,
                 QStringList{QStringLiteral("m:3306 had written at least 3 transactions that a:3306 has "
                                            "not received")});
    }

    /// Baton has started since, and knows the master only from the backend.
    void aRefusalGivesNoAgeThatIsNotKnown()
    {
        FleetBuilder fleet;
        build(fleet, upTo(8), upTo(8), upTo(5));
        fleet.find(m).with([](Server &s) { s.observation.lastComplete = kNever; });
        refuses(planned(fleet), u"lacks 3 transactions that m:3306 had written when it last responded ("_s);
    }

    /// Its receiver has been refused for a long time without being noticed.
    void whatWasMissingBeforeIsAPersonsDecision()
    {
        FleetBuilder fleet;
        build(fleet, upTo(1000), upTo(1008), upTo(5));
        fleet.find(a).ioError(1045, QStringLiteral("Access denied for user 'repl'"));
        for (const PlanPhase phase : {PlanPhase::Whole, PlanPhase::AfterCheckpoint}) {
            const Result<Plan> plan = planned(fleet, {}, phase);
            refuses(
                plan,
                QStringLiteral("a:3306 is the best replica and lacks 995 transactions that m:3306 had written 7 s"));
            refuses(plan, ServerBuilder::uuid(1) + QStringLiteral(":6-1000"));
            refuses(plan, QStringLiteral("error 1045: Access denied for user 'repl'"));
            refuses(plan, QStringLiteral("`baton recover m:3306`"));
        }
        FailoverTerms terms;
        terms.acceptsLoss = true;
        const Result<Plan> accepted = planDeadMaster(fleet.cluster(), keyOf(m), {}, PlanPhase::Whole, terms);
        QVERIFY(accepted.ok());
        QCOMPARE(accepted->knownLoss, 1003);
    }

    /// Where hooks can read the dead master's logs, the loss is judged only after they have tried.
    void itsLogsAreReadFirst()
    {
        FleetBuilder fleet;
        build(fleet, upTo(1000), upTo(1008), upTo(5));
        Policy policy;
        policy.hasHooksToFetch = true;
        policy.mostLostTransactions = 0;
        const Result<Plan> first = planned(fleet, policy);
        QVERIFY2(first.ok(), qPrintable(first.ok() ? QString() : QString(first.error().message)));
        QCOMPARE(stagesOf(*first).mid(2, 3),
                 (QStringList{u"Read the dead master's logs: fetch-from-logs a -> m"_s, u"Check again: checkpoint"_s,
                              u"Promote!?: set-writeable a"_s}));
        const auto afterwards = [&](bool done) {
            FailoverTerms terms;
            terms.lessons.askedForLogs.insert(keyOf(a), done);
            return planDeadMaster(fleet.cluster(), keyOf(m), policy, PlanPhase::AfterCheckpoint, terms);
        };
        refuses(afterwards(false), u"lacks 995 transactions"_s);
        refuses(afterwards(true), u"lacks 995 transactions"_s);
        fleet.find(a).gtids(upTo(1003), upTo(5)); // it has applied more than it received
        refuses(afterwards(true), u"would lose at least 5 transactions, more than MaxLostTransactions allows (0)"_s);
        fleet.find(a).gtids(upTo(1008), upTo(5));
        const Result<Plan> last = afterwards(true);
        QVERIFY2(last.ok(), qPrintable(last.ok() ? QString() : QString(last.error().message)));
        QCOMPARE(last->knownLoss, 0);
        QVERIFY(!stagesOf(*last).join(u' ').contains(u"fetch-from-logs"));
    }

    /// Not without GTIDs, which show the result, nor on a master that still answers, nor where Baton does not promote.
    void itsLogsAreNotReadEverywhere()
    {
        Policy policy;
        policy.hasHooksToFetch = true;
        const auto reads = [&policy](const Untidy &change) {
            FleetBuilder fleet;
            fleet.master(m).gtids(upTo(100));
            fleet.replica(a).gtids(upTo(100), upTo(100));
            change(fleet);
            const Result<Plan> plan = planned(fleet, policy);
            return plan.ok() && stagesOf(*plan).join(u' ').contains(u"fetch-from-logs");
        };
        const auto dead = [](FleetBuilder &fleet) { fleet.find(m).fails(); };
        QVERIFY(reads(dead));
        QVERIFY(!reads([](FleetBuilder &fleet) { fleet.find(m).fails(), fleet.find(a).noGtid(1000, 1000); }));
        QVERIFY(!reads([](FleetBuilder &fleet) {
            fleet.find(m).with([](Server &s) {
                s.observation.writeTrouble = {WriteHindrance::Storage, kNever, u"its disk is full"_s};
            });
        }));
        policy.applyPromotion = false;
        QVERIFY(!reads(dead));
    }

    void whatAnotherReplicaHasIsFetched()
    {
        FleetBuilder fleet;
        build(fleet, upTo(1000), upTo(1008), upTo(5));
        fleet.replica(b).gtids(upTo(1008), upTo(1008)).rule(PromotionRule::MustNot);
        const Result<Plan> plan = planned(fleet);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(plan->knownLoss, 0);
    }

    /// A master that has never answered this process is known only from the store.
    void whatIsStoredOfItIsOld()
    {
        FleetBuilder fleet;
        build(fleet, {}, upTo(1000), upTo(5));
        fleet.find(m).with([](Server &s) { s.observation.lastComplete = kNever; });
        refuses(planned(fleet), QStringLiteral("lacks 995 transactions"));
    }

    void coordinatesTellThatSomeAreMissing()
    {
        FleetBuilder fleet;
        fleet.master(m).fails().with([](Server &s) {
            s.observation.lastComplete = at(20s);
            s.instance.binlog = {QStringLiteral("bin.000001"), 9000};
            s.observation.writtenBefore = {at(13s), {}, {QStringLiteral("bin.000001"), 8000}};
        });
        fleet.replica(a).noGtid(8500, 8500);
        QVERIFY(planned(fleet).ok());
        fleet.find(a).noGtid(1000, 1000);
        refuses(planned(fleet), QStringLiteral("lacks a part of the binary log"));
    }

    /// Transactions that the master had purged are no loss: its replicas work without them.
    void whatIsPurgedThereIsMissedByNobody()
    {
        FleetBuilder fleet;
        build(fleet, upTo(100) + u',' + upTo(7, ServerBuilder::uuid(9)),
              upTo(100) + u',' + upTo(7, ServerBuilder::uuid(9)), upTo(100));
        fleet.find(m).with([](Server &s) { s.instance.gtidPurged = upTo(7, ServerBuilder::uuid(9)); });
        QCOMPARE(planned(fleet)->knownLoss, 0);
    }
};

BATON_TEST(TstLossEstimate)
#include "tst_lossestimate.moc"
