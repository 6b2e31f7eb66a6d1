// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"

#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

/// A master that answers and cannot write: found, and replaced like a dead one.
class TstUnwritableMaster : public QObject
{
    Q_OBJECT

    static void build(FleetBuilder &fleet)
    {
        scenario::build(fleet);
        fleet.find(m).with([](Server &master) {
            master.observation.contact = Contact::Alive; // MySQL keeps the question for its binary log waiting
            master.observation.failingSince = kNever;
            master.observation.writeTrouble = {WriteHindrance::Storage, at(0s), QStringLiteral("its disk is full")};
        });
    }

    static QString found(const FleetBuilder &fleet)
    {
        const QList<Finding> findings = analyze(fleet.cluster(), {}, at(10s));
        return findings.isEmpty()
            ? QString()
            : toString(findings.first().code) + QStringLiteral(": ") + findings.first().description;
    }

private Q_SLOTS:
    void itIsFound()
    {
        FleetBuilder fleet;
        build(fleet);
        QCOMPARE(found(fleet),
                 QStringLiteral("UnwritableMaster: The master responds and cannot write: its disk is full."));
        fleet.find(m).with([](Server &master) { master.observation.contact = Contact::Answered; });
        QVERIFY(found(fleet).startsWith(u"UnwritableMaster"));
        fleet.find(m).with([](Server &master) { master.instance.readOnly = true; });
        QVERIFY(!found(fleet).startsWith(u"UnwritableMaster"));
    }

    /// The write trouble found before its death says nothing about a dead master.
    void aDeadOneIsDead()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).fails();
        QVERIFY(!found(fleet).startsWith(u"UnwritableMaster"));
    }

    /// SET GLOBAL read_only may wait for the full disk, so the master is cut off just before the promotion, not by a
    /// step of the plan.
    void itIsNotFencedByAStep()
    {
        FleetBuilder fleet;
        build(fleet);
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QVERIFY(!stagesOf(*plan).join(u'\n').contains(u"fence"));
        QCOMPARE(fatesOf(*plan), QStringLiteral("a promoted, b reattached, c reattached"));
    }

    /// MariaDB counts a transaction before it is written to the binary log.
    void whatNobodyWasToldOfIsNotLost()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).gtids(upTo(101)).with([](Server &master) {
            master.observation.lastComplete = at(20s);
            master.observation.writtenBefore = {at(10s), upTo(101), {}};
        });
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QCOMPARE(plan->knownLoss, 0);
        fleet.find(a).threads(ThreadState::Stopped, ThreadState::Running);
        fleet.find(b).threads(ThreadState::Stopped, ThreadState::Running);
        fleet.find(c).threads(ThreadState::Stopped, ThreadState::Running);
        refuses(planned(fleet), QStringLiteral("lacks 1 transaction that m:3306 had written"));
    }

    void nobodyInTheSameStateTakesOver()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(a).with([](Server &replica) {
            replica.observation.writeTrouble = {WriteHindrance::Storage, at(0s), QStringLiteral("its disk is full")};
        });
        const Result<Plan> plan = planned(fleet);
        QVERIFY(plan.ok());
        QCOMPARE(plan->successor, keyOf(b));
    }
};

BATON_TEST(TstUnwritableMaster)
#include "tst_unwritablemaster.moc"
