// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/admission.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/recordedsnapshot.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstAdmission : public QObject
{
    Q_OBJECT

    static Blockers presentAt(FleetBuilder &fleet, const QString &host, const NodeCondition &node = {})
    {
        return blockersAt(node, snapshotOf(fleet.cluster()), keyOf(host));
    }

    /// `old` has been replaced by `new`, whose cluster is paused. With `hasReplica`, `late` still replicates from `old`.
    static FleetSnapshot afterFailover(bool hasReplica)
    {
        FleetBuilder left;
        left.master(u"old"_s).server().marks.downtime = Downtime{u"baton"_s, kLostInRecovery.toString(), {}, {}};
        if (hasReplica)
            left.replica(u"late"_s, u"old"_s);
        FleetBuilder running;
        running.master(u"new"_s).server().marks.failoverPause = FailoverPause{u"anna"_s, u"move"_s, {}, {}};
        Cluster successor = running.cluster();
        successor.formerNames = {u"old:3306"_s};
        FleetSnapshot fleet = snapshotOf(left.cluster());
        const FleetSnapshot other = snapshotOf(successor);
        fleet.servers.insert(other.servers);
        fleet.clusters.insert(other.clusters);
        return withRecords(fleet);
    }

private Q_SLOTS:
    void theManualHasEveryCell()
    {
        QFile page(QStringLiteral(BATON_DOCS "/reference/automatic-actions.md"));
        QVERIFY(page.open(QIODevice::ReadOnly));
        const QString text = QString::fromUtf8(page.readAll());
        QString table = u"| Action |"_s;
        for (const BlockerRow &column : blockerTable())
            table += u" %1 |"_s.arg(column.name);
        QVERIFY2(text.contains(table), qPrintable(table));
        for (const AdmissionRow &row : admissionTable()) {
            QString line = u"| %1 |"_s.arg(row.name);
            for (const BlockerRow &column : blockerTable())
                line += blockersOf(row.action, column.blocker) ? u" stops |"_s : u" |"_s;
            QVERIFY2(text.contains(line + u'\n'), qPrintable(line));
        }
    }

    void shadowModeStopsEverything()
    {
        for (const AdmissionRow &row : admissionTable())
            QVERIFY2(blockersOf(row.action, Blocker::ShadowMode), qPrintable(row.name.toString()));
    }

    void eachConditionOfTheNodeIsOneBlocker()
    {
        QCOMPARE(blockersAt({}), Blockers());
        QCOMPARE(blockersAt({.isLeader = false}), Blocker::NotLeader);
        QCOMPARE(blockersAt({.isShadow = true}), Blocker::ShadowMode);
        QCOMPARE(blockersAt({.backendAvailable = false}), Blocker::NoBackend);
        QCOMPARE(blockersAt({.globallyDisabled = true}), Blocker::GlobalSwitch);
    }

    void marksCountForTheirServerAndAPauseForItsCluster()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s).downtimed();
        fleet.replica(u"r"_s).server().marks.inMaintenance = true;
        QCOMPARE(presentAt(fleet, u"m"_s), Blocker::Downtime);
        QCOMPARE(presentAt(fleet, u"r"_s), Blocker::Maintenance);
        // A server that was the master of another cluster does not bring that cluster's pause along.
        fleet.find(u"r"_s).server().marks.failoverPause = FailoverPause{u"anna"_s, u"move"_s, {}, {}};
        QCOMPARE(presentAt(fleet, u"m"_s), Blocker::Downtime);
        fleet.find(u"m"_s).server().marks.failoverPause = FailoverPause{u"anna"_s, u"move"_s, {}, {}};
        QCOMPARE(presentAt(fleet, u"r"_s), Blocker::Maintenance | Blocker::Pause);
        QCOMPARE(presentAt(fleet, u"unknown"_s, {.globallyDisabled = true}), Blocker::GlobalSwitch);
    }

    void theBrakeHoldsTheClustersThatAreNotReleased()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        NodeCondition node;
        node.brake.since = Wall(1s);
        QCOMPARE(presentAt(fleet, u"m"_s, node), Blocker::Brake);
        node.brake.releasedClusters = {fleet.cluster().name};
        QCOMPARE(presentAt(fleet, u"m"_s, node), Blockers());
    }

    void aPauseCoversWhatAFailoverHasLeftBehind()
    {
        QCOMPARE(blockersAt({}, afterFailover(false), keyOf(u"old"_s)), Blocker::LostInRecovery | Blocker::Pause);
        QCOMPARE(blockersAt({}, afterFailover(true), keyOf(u"late"_s)), Blocker::Pause);
    }
};

BATON_TEST(TstAdmission)
#include "tst_admission.moc"
