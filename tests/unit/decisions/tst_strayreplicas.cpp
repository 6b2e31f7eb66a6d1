// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstStrayReplicas : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aReplicaThatMovedToASiblingMeanwhileStaysInThePlan()
    {
        using namespace scenario;
        FleetBuilder fleet;
        build(fleet);
        const Cluster before = fleet.cluster();
        fleet.find(b).with([](Server &one) {
            one.instance.replication.master = keyOf(a);
            one.instance.replication.ioThread = ThreadState::Stopped;
        });
        FailoverTerms terms;
        terms.before = &before;
        const Result<Plan> again = planDeadMaster(fleet.cluster(), keyOf(m), {}, PlanPhase::AfterCheckpoint, terms);
        QVERIFY(again.ok());
        QCOMPARE(again->replicas.size(), before.replicasOf(keyOf(m)).size());
    }
};

BATON_TEST(TstStrayReplicas)
#include "tst_strayreplicas.moc"
