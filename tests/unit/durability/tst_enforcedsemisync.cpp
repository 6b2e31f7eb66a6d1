// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/changes/changes.h"
#include "tests/support/testmain.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstEnforcedSemiSync : public QObject
{
    Q_OBJECT

    using C = ProtectedCluster;

    /// The steps that DetectSemiSyncEnforcedQuery adds, where every server has a priority and semi-sync is off.
    static QString added(const QString &command, const char *server, const std::function<void(C &)> &change = {},
                         bool hasPolicy = false)
    {
        C c;
        c.policy.hasSemiSyncPriorities = true;
        for (const char *name : {"m", "a", "b"}) {
            SemiSync &semiSync = c.instance(name).semiSync;
            semiSync.priority = 1;
            semiSync.masterEnabled = semiSync.replicaEnabled = semiSync.replicaStatus = false;
        }
        if (change)
            change(c);
        Cluster cluster = c.cluster();
        for (ServerPtr &one : cluster.servers) {
            Server unmanaged = *one;
            unmanaged.marks.record = {};
            one = hasPolicy ? one : std::make_shared<const Server>(unmanaged);
        }
        const Result<Plan> plan = planChange(snapshotOf(cluster), {command, c.server(server).key()}, c.policy);
        QStringList steps;
        for (const Stage &stage : plan.valueOr({}).stages) {
            for (const Step &step : stage.steps) {
                if (step.why.contains(u"DetectSemiSyncEnforcedQuery"))
                    steps << step.target.host + u' ' + step.text;
            }
        }
        return plan.ok() ? steps.join(u", ") : QString(plan.error().message);
    }

    const QString switchover = u"graceful-master-takeover-auto"_s, restart = u"restart-replica"_s;

private Q_SLOTS:
    void replicasAcknowledgeBeforeTheMasterWaits()
    {
        QCOMPARE(added(switchover, "m"), u"b replica on, m replica on, a if-acknowledged");
        QCOMPARE(added(restart, "b", [](C &c) { c.instance("b").semiSync.masterEnabled = true; }),
                 u"b master off, b replica on");
    }

    void withARepairKeyOnlyAsManyAsNeededAcknowledge()
    {
        const auto exactly = [](C &c) { c.policy.enforceExactSemiSync = true, c.instance("m").semiSync.priority = 2; };
        QCOMPARE(added(switchover, "m", exactly), u"m replica on, a if-acknowledged");
    }

    void aBannedReplicaStopsUnlessCommitsWouldHang()
    {
        const auto ban = [](C &c) {
            c.server("b").marks.promotionRule = PromotionRule::MustNot;
            c.instance("m").semiSync.masterEnabled = c.instance("b").semiSync.replicaEnabled = true;
        };
        QCOMPARE(added(restart, "b", ban), QString());
        QCOMPARE(added(restart, "b", [&](C &c) { ban(c), c.instance("a").semiSync.replicaEnabled = true; }),
                 u"b replica off");
    }

    void nothingIsAddedWithoutAPriorityOrUnderAPolicy()
    {
        QCOMPARE(added(restart, "b", [](C &c) { c.instance("b").semiSync.priority = 0; }), QString());
        QCOMPARE(added(switchover, "m", {}, true), QString());
    }
};

BATON_TEST(TstEnforcedSemiSync)
#include "tst_enforcedsemisync.moc"
