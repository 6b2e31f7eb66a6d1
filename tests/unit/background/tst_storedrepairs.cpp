// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/repairer.h"
#include "tests/support/admitting.h"
#include "tests/support/handclock.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/support/virtualtime.h"
#include "tests/unit/background/repairparts.h"
#include "tests/unit/durability/protectedcluster.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// When the Repairer reviews and carries out the repair that is stored for the replica a.
class TstStoredRepairs : public QObject
{
    Q_OBJECT

    struct Site : ProtectedCluster {
        Site()
        {
            server("a").marks.record = SharedRecord(ServerRecord{.repair = PendingRepair{.master = keyOf(u"m"_s)}});
        }

        /// What so many ticks lead to, a minute apart.
        QString tick(const Admit &admit = admitAll, int times = 1)
        {
            QStringList done;
            FleetSnapshot snapshot = snapshotOf(cluster());
            if (instance("a").replication.master.isDetached()) {
                const auto apart = std::make_shared<Server>(server("a"));
                apart->clusterName = apart->key().toString();
                snapshot.servers.insert(apart->key(), apart);
                snapshot.clusters.insert(apart->clusterName, std::make_shared<const Cluster>());
            }
            FleetPtr fleet = std::make_shared<const FleetSnapshot>(snapshot);
            Repairer::Parts parts = repairParts(
                clock, [&fleet] { return fleet; },
                [&](const ChangeOrder &order) { return done << order.command, result; });
            parts.reviewRepair = [&](const InstanceKey &) { return done << u"review"_s, isDue; };
            Repairer repairer(parts, policy);
            for (; times > 0; --times) {
                repairer.tick(admit);
                VirtualTime::pass(1s);
                clock.pass(1min);
            }
            failing = repairer.failing().value(keyOf(u"a"_s));
            repairer.stop();
            return done.join(u' ');
        }

        HandClock clock;
        Result<bool> isDue = true;
        Status result = Done{};
        QString failing;
    };

private Q_SLOTS:
    void initTestCase() { BATON_NEEDS_TIME_JUMPS(); }

    void itIsReviewedAlsoWhileItMayNotBeCarriedOut()
    {
        Site s;
        QCOMPARE(s.tick(), u"review repair");
        QCOMPARE(s.tick(refusing(AutoAction::Repair)), u"review");
        QCOMPARE(s.tick(refusing(AutoAction::Durability)), u"");
        s.isDue = false;
        QCOMPARE(s.tick(), u"review");
    }

    /// A detached replica is a cluster of its own, so a pause of the master's cluster does not name it.
    void aBlockerOfTheMasterCoversADetachedReplica()
    {
        Site s;
        s.instance("a").replication.master.host = u"//m"_s;
        const Admit notForMaster = [](AutoAction, const InstanceKey &server) { return server != keyOf(u"m"_s); };
        QCOMPARE(s.tick(), u"review repair");
        QCOMPARE(s.tick(notForMaster), u"review");
    }

    void aRefusedReviewIsAFailureOnlyWithoutABlocker()
    {
        const LogLines log;
        Site s;
        s.isDue = Error{ErrorCode::Refused, u"not now"_s};
        QCOMPARE(s.tick(refusing(AutoAction::Repair), 4), u"review review review review");
        QCOMPARE(s.failing, QString());
        QCOMPARE(log.all(), QStringList());
        QCOMPARE(s.tick(admitAll, 4), u"review review review review");
        QVERIFY2(s.failing.endsWith(u"has to wait: not now"), qPrintable(s.failing));
    }

    void whatKeepsItWaitingIsLogged()
    {
        const LogLines log;
        Site s;
        s.result = Error{ErrorCode::Refused, u"no privilege"_s};
        QCOMPARE(s.tick(), u"review repair");
        s.isDue = Error{ErrorCode::Storage, u"no backend"_s};
        QCOMPARE(s.tick(), u"review");
        const QString start = u"What an earlier plan could not do on a:3306 has "_s;
        QCOMPARE(log.all(), (QStringList{start + u"failed again: no privilege"_s, start + u"to wait: no backend"_s}));
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstStoredRepairs)
#include "tst_storedrepairs.moc"
