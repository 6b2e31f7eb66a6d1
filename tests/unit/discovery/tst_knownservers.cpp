// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/knownservers.h"
#include "server/discovery/unfollowed.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

const InstanceKey kMaster = keyOf(QStringLiteral("m"));
const InstanceKey kFirst = keyOf(QStringLiteral("r1"));
const InstanceKey kSecond = keyOf(QStringLiteral("r2"));

/// A master with two replicas.
struct KnownCluster {
    HandClock clock;
    QList<InstanceKey> masters; ///< as they were told
    KnownServers servers{clock, [this](const InstanceKey &key) { masters << key; }};

    KnownCluster()
    {
        servers.record(ServerBuilder(kMaster.host, 1).server());
        servers.record(ServerBuilder(kFirst.host, 2).below(kMaster.host).server());
        servers.record(ServerBuilder(kSecond.host, 3).below(kMaster.host).server());
    }
};

} // namespace

class TstKnownServers : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aMasterIsToldWithItsFirstReplica()
    {
        KnownCluster cluster;
        QCOMPARE(cluster.masters, QList<InstanceKey>{kMaster});
        cluster.servers.record(ServerBuilder(kSecond.host, 3).below(kFirst.host).server());
        QCOMPARE(cluster.masters, (QList<InstanceKey>{kMaster, kFirst}));
        QCOMPARE(cluster.servers.replicasOf(kMaster), QSet<InstanceKey>{kFirst});
        cluster.servers.remove(kFirst);
        QVERIFY(cluster.servers.replicasOf(kMaster).isEmpty());
    }

    void aFailingMasterMakesItsReplicasUrgent()
    {
        KnownCluster cluster;
        QVERIFY(cluster.servers.urgencyOf(kMaster).hasReplicas);
        QCOMPARE(cluster.servers.urgencyOf(kFirst).troubleSince, kNever);
        cluster.servers.record(ServerBuilder(kMaster.host, 1).fails().server());
        cluster.servers.countCrowd();
        QVERIFY(cluster.servers.urgencyOf(kMaster).failing);
        QCOMPARE(cluster.servers.urgencyOf(kFirst).troubleSince, at(1s));
        QCOMPARE(cluster.servers.urgencyOf(kFirst).crowd, 3);
    }

    void theStoredLatencyStandsForTheRoundTripUntilAProbeMeasuresIt()
    {
        KnownCluster cluster;
        Server master = ServerBuilder(kMaster.host, 1).server();
        master.observation.latency = 200ms;
        cluster.servers.record(master);
        QCOMPARE(cluster.servers.urgencyOf(kMaster).roundTrip, Duration(200ms));
        master.observation.roundTrip = 80ms;
        cluster.servers.record(master);
        QCOMPARE(cluster.servers.urgencyOf(kMaster).roundTrip, Duration(80ms));
    }

    /// A crowd in trouble is asked less often each.
    void onlyWhoFailsNowIsInTrouble()
    {
        KnownCluster cluster;
        const Server failing = ServerBuilder(kMaster.host, 1).fails().server();
        const auto crowd = [&cluster] {
            cluster.servers.countCrowd();
            return cluster.servers.urgencyOf(kFirst).crowd;
        };
        cluster.servers.record(failing);
        QCOMPARE(crowd(), 3);
        cluster.servers.record(ServerBuilder(kMaster.host, 1).server());
        QCOMPARE(crowd(), 0);
        cluster.servers.record(failing);
        cluster.servers.remove(kMaster);
        QCOMPARE(crowd(), 0);
        cluster.servers.record(ServerBuilder(kFirst.host, 2).below(kMaster.host).fails().server());
        QVERIFY(cluster.servers.urgencyOf(kFirst).failing);
        QVERIFY2(cluster.servers.urgencyOf(kFirst).troubleSince == kNever, "nothing replicates from it");
    }

    /// The analysis waits for the replicas' word.
    void whileAMasterFailsEveryAnswerIsPublishedAtOnce()
    {
        KnownCluster cluster;
        const Mono now = cluster.clock.now();
        const Server replica = ServerBuilder(kFirst.host, 2).below(kMaster.host).server();
        const auto isPublished = [&] {
            cluster.servers.commit({});
            cluster.servers.notePublication(now, now);
            cluster.servers.record(replica, false);
            return cluster.servers.isPublicationDue(now);
        };
        QVERIFY(!isPublished());
        cluster.servers.record(ServerBuilder(kMaster.host, 1).fails().server());
        QVERIFY(isPublished());
    }

    void eachTroubleIsLoggedOnce()
    {
        const LogLines log;
        KnownCluster cluster;
        Server server = ServerBuilder(kMaster.host, 1).server();
        server.observation.troubles = {QStringLiteral("its query fails")};
        server.instance.refused = {QStringLiteral("SHOW REPLICAS")};
        for (int answers = 0; answers < 2; ++answers)
            cluster.servers.record(server);
        server.observation.contact = Contact::Alive;
        server.observation.errorText = QStringLiteral("access denied");
        for (int answers = 0; answers < 2; ++answers)
            cluster.servers.record(server);
        server.observation.errorText = QStringLiteral("too many connections");
        cluster.servers.record(server);
        QCOMPARE(log.all(),
                 (QStringList{QStringLiteral("m:3306: its query fails"),
                              QStringLiteral("m:3306 refuses a query: SHOW REPLICAS"), QStringLiteral("access denied"),
                              QStringLiteral("too many connections")}));
    }

    void aReplacedMasterIsMetSoonAfterItsReturn()
    {
        KnownCluster cluster;
        FleetMarks marks;
        marks.marks[kSecond].downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        cluster.servers.setMarks(marks);
        QVERIFY(cluster.servers.urgencyOf(kSecond).demoted);
        QVERIFY(!cluster.servers.urgencyOf(kFirst).demoted);
    }

    /// A replica's replica may have been moved below the master since it was last asked.
    void aMasterConcernsItsWholeCluster()
    {
        KnownCluster cluster;
        cluster.servers.record(ServerBuilder(kSecond.host, 3).below(kFirst.host).server());
        QCOMPARE(cluster.servers.concernedBy(kMaster), QSet<InstanceKey>{kFirst});
        cluster.servers.commit({});
        QCOMPARE(cluster.servers.concernedBy(kMaster), (QSet<InstanceKey>{kFirst, kSecond}));
        QVERIFY(cluster.servers.concernedBy(kSecond).isEmpty());
    }

    void aRemovalIsPublishedAtOnce()
    {
        KnownCluster cluster;
        const Mono now = cluster.clock.now();
        QVERIFY(cluster.servers.isPublicationDue(now));
        QCOMPARE(cluster.servers.commit({}).fleet->servers.size(), 3);
        cluster.servers.notePublication(now, now);
        QVERIFY(!cluster.servers.isChanged());
        QVERIFY(!cluster.servers.isPublicationDue(now));
        cluster.servers.remove(kSecond);
        QVERIFY(cluster.servers.isPublicationDue(now));
    }

    void whatIsForgottenIsNotFollowedForAWhile()
    {
        Unfollowed unfollowed;
        unfollowed.forget(kFirst, at(10s));
        unfollowed.noteSilent(kSecond, at(20s));
        QVERIFY(unfollowed.isForgotten(kFirst, at(9s)));
        QVERIFY(!unfollowed.isForgotten(kSecond, at(9s)));
        QVERIFY(unfollowed.has(kFirst, at(9s)));
        unfollowed.tidy(at(10s));
        QVERIFY(!unfollowed.has(kFirst, at(9s)));
        QVERIFY(unfollowed.has(kSecond, at(19s)));
        QVERIFY(!unfollowed.has(kSecond, at(20s)));
        unfollowed.forget(kFirst, at(10s));
        unfollowed.remember(kFirst);
        QVERIFY(!unfollowed.has(kFirst, at(0s)));
    }
};

BATON_TEST(TstKnownServers)

#include "tst_knownservers.moc"
