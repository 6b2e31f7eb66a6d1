// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "tests/unit/decisions/planscenario.h"

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;
using namespace Qt::StringLiterals;

/// `m` lives, over `a` and `b`; `a` takes writes as well.
class TstClusterFence : public QObject
{
    Q_OBJECT

    static void build(FleetBuilder &fleet)
    {
        fleet.master(m).gtids(upTo(100));
        for (const QString &name : {a, b})
            fleet.replica(name).gtids(upTo(100), upTo(100));
        fleet.find(a).with([](Server &s) { s.instance.readOnly = false; });
    }
    static void close(Server &server)
    {
        server.marks.tags.insert(kFenceTag.toString(), u"jane"_s);
        server.instance.readOnly = true;
    }
    static Result<Plan> planned(const FleetBuilder &fleet, const QString &command, const QString &of)
    {
        return planChange(snapshotOf(fleet), {command, keyOf(of)}, Policy());
    }

private Q_SLOTS:
    void replicasThatTakeWritesAreClosedToo()
    {
        FleetBuilder fleet;
        build(fleet);
        const Result<Plan> plan = planned(fleet, u"fence"_s, b);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(
            stagesOf(*plan),
            (QStringList{u"Remember it!: put-tag a, put-tag m"_s, u"Stop writes!: end-writing a, end-writing m"_s}));
        QCOMPARE(plan->outage, kUntilEnded);
    }

    void whoWasReplacedMeanwhileStaysReadOnly()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).with(close);
        fleet.find(a).with(close).with([](Server &s) {
            s.marks.downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        });
        const Result<Plan> plan = planned(fleet, u"unfence"_s, m);
        QVERIFY2(plan.ok(), qPrintable(plan.ok() ? QString() : QString(plan.error().message)));
        QCOMPARE(stagesOf(*plan),
                 (QStringList{u"Forget it!: delete-tag a, delete-tag m"_s, u"Allow writes!: set-writeable m"_s}));
        QCOMPARE(plan->warnings, QStringList{u"a:3306 stays as it is"_s});
    }

    void nobodyIsOpenedWhileItStands()
    {
        FleetBuilder fleet;
        build(fleet);
        fleet.find(m).with(close);
        for (const QString &command : {u"set-writeable"_s, u"graceful-master-takeover-auto"_s})
            refuses(planned(fleet, command, m), u"the cluster is fenced, so no server may accept writes there"_s);
    }
};

BATON_TEST(TstClusterFence)
#include "tst_clusterfence.moc"
