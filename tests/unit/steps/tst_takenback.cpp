// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/clock.h"
#include "server/steps/serversteps.h"
#include "tests/support/bothflavors.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Steps that were interrupted, taken back by what was recorded when they began. `b` and `c` replicate from `a`.
class TstTakenBack : public QObject
{
    Q_OBJECT

    struct Interrupted {
        SystemClock clock;
        MemoryFleet fleet{flavorOfRun(), &clock};
        WorkerPool pool{4};
        ServerJobs jobs{
            clock, pool, {}, [this](const InstanceKey &key, const LinkOptions &) { return fleet.connect(key); }};

        Interrupted()
        {
            fleet.add(u"a"_s);
            fleet.add(u"b"_s, u"a"_s);
            fleet.add(u"c"_s, u"a"_s);
        }
        /// Carries out the step, lets `meanwhile` happen, and takes the step back.
        StepOutcome undoAfter(
            StepKind kind, const QString &target, const std::function<void()> &meanwhile = [] {},
            const QString &text = {})
        {
            Step step;
            step.kind = kind;
            step.target = {target, 3306};
            step.text = text;
            step.budget = 20s;
            QJsonObject prior;
            const StepOutcome done = runStep(jobs, step, {Policy(), [&prior](const QJsonObject &found) -> Status {
                                                              prior = found;
                                                              return Done{};
                                                          }});
            if (!done.status.ok())
                return done;
            meanwhile();
            return undoStep(jobs, step, prior);
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void aDelayedReplicaIsDelayedAgain()
    {
        Interrupted one;
        one.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.awaitReplicas();
            b.link.delay = 600;
        });
        const StepOutcome undone = one.undoAfter(StepKind::Drain, u"b"_s, [&one] {
            one.fleet.with(u"b"_s, [](MemoryServer &b) {
                const QString side = b.isMariaDb() ? u"master"_s : u"source"_s;
                b.variables[u"rpl_semi_sync_%1_enabled"_s.arg(side)] = u"OFF"_s;
                b.link.delay = 0;
            });
        });
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        const MemoryServer b = one.fleet.state(u"b"_s);
        QVERIFY(b.awaitsReplicas());
        QCOMPARE(b.link.delay, 600);
    }

    /// A change of the delay would delete what it has yet to apply.
    void aReplicaThatStillAppliesKeepsItsRelayLog()
    {
        Interrupted one;
        one.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.delay = 600; });
        const StepOutcome undone = one.undoAfter(StepKind::Drain, u"b"_s, [&one] {
            one.fleet.with(u"b"_s, [](MemoryServer &b) {
                b.stopReplication(false, true);
                b.link.delay = 0;
            });
            one.fleet.write(u"a"_s, 2);
        });
        QVERIFY2(undone.text.contains(u"without its delay of 600 s"), qPrintable(undone.text));
        QCOMPARE(one.fleet.state(u"b"_s).link.relayLog.size(), 2);
    }

    void aSkippedTransactionLeavesReplicationRunning()
    {
        Interrupted one;
        one.fleet.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        one.fleet.write(u"a"_s, 2);
        QCOMPARE(one.fleet.picture(), u"a* (b<a) c<a"_s);
        const StepOutcome undone = one.undoAfter(StepKind::SkipTransaction, u"b"_s, [&one] {
            one.fleet.with(u"b"_s, [](MemoryServer &b) {
                b.link.applierError.clear();
                b.stopReplication(true, true);
            });
        });
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        QCOMPARE(one.fleet.picture(), u"a* b<a c<a"_s);
    }

    void aMasterHostIsUsableAgainOrDetachedAgain()
    {
        Interrupted one;
        QVERIFY(one.undoAfter(StepKind::DetachMasterHost, u"b"_s).status.ok());
        QCOMPARE(one.fleet.picture(), u"a* b<a c<a"_s);
        QVERIFY(one.undoAfter(StepKind::ReattachMasterHost, u"c"_s).text.contains(u"detached"));
        one.fleet.write(u"a"_s, 2);
        QCOMPARE(one.fleet.state(u"b"_s).executed.count(), 2);
    }

    /// Its logs are gone, and it must not take for new what it has.
    void aServerThatForgotItsTransactionsIsToldThem()
    {
        BATON_ONLY_IF(flavorOfRun() != Flavor::MariaDB, "MariaDB cannot erase errant transactions");
        Interrupted one;
        one.fleet.write(u"a"_s, 2);
        QString errant;
        one.fleet.with(u"b"_s, [&errant](MemoryServer &b) {
            b.commit();
            errant = b.log.last();
            b.stopReplication(true, true);
        });
        const StepOutcome undone = one.undoAfter(
            StepKind::EraseErrant, u"b"_s,
            [&one] { one.fleet.with(u"b"_s, [](MemoryServer &b) { b.executed = b.purged = {}; }); }, errant);
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        QCOMPARE(one.fleet.state(u"b"_s).executed, one.fleet.state(u"a"_s).executed);
    }

    void aDelayIsAsBefore()
    {
        Interrupted one;
        one.fleet.with(u"b"_s, [](MemoryServer &b) {
            b.link.delay = 60;
            b.stopReplication(true, true);
        });
        const StepOutcome undone = one.undoAfter(
            StepKind::SetDelay, u"b"_s, [] {}, u"600"_s);
        QVERIFY2(undone.status.ok(), qPrintable(undone.text));
        QCOMPARE(one.fleet.state(u"b"_s).link.delay, 60);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstTakenBack)
#include "tst_takenback.moc"
