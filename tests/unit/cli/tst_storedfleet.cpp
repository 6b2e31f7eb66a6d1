// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/storedfleet.h"
#include "server/discovery/probes/observing.h"
#include "server/store/decisions/decisions.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace Qt::StringLiterals;

static const Wall kWallNow{std::chrono::hours(24 * 365 * 56)};
static constexpr Mono kNow{std::chrono::hours(1)};

static Server server(const QString &host, const QString &master = {})
{
    Server server;
    server.instance.key = {host, 3306};
    server.instance.version = ServerVersion::parse(u"10.11.6-MariaDB"_s);
    if (!master.isEmpty()) {
        server.instance.replication.master = {master, 3306};
        server.instance.replication.ioThread = ThreadState::Running;
        server.instance.replication.sqlThread = ThreadState::Running;
        server.instance.replication.read = {u"bin.000001"_s, 4};
    }
    server.everSeen = true;
    server.observation.lastSeenWall = kWallNow - 2s;
    server.observation.lastCheckedWall = kWallNow - 2s;
    return server;
}

class TstStoredFleet : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void readsARecordAsAnObservation_data()
    {
        QTest::addColumn<int>("seenAgo"); // seconds; negative: never
        QTest::addColumn<int>("checkedAgo");
        QTest::addColumn<int>("contact");
        QTest::addColumn<int>("sentAgo"); // negative: never
        QTest::newRow("answered the last check") << 3 << 3 << int(Contact::Answered) << 3;
        QTest::newRow("answered after the check was noted") << 2 << 3 << int(Contact::Answered) << 3;
        QTest::newRow("failed the last check") << 9 << 3 << int(Contact::Unreachable) << 3;
        QTest::newRow("never responded") << -1 << 3 << int(Contact::Unreachable) << 3;
        QTest::newRow("never checked") << -1 << -1 << int(Contact::Never) << -1;
    }

    void readsARecordAsAnObservation()
    {
        QFETCH(int, seenAgo);
        QFETCH(int, checkedAgo);
        QFETCH(int, sentAgo);
        Observation recorded;
        if (seenAgo >= 0)
            recorded.lastSeenWall = kWallNow - std::chrono::seconds(seenAgo);
        if (checkedAgo >= 0)
            recorded.lastCheckedWall = kWallNow - std::chrono::seconds(checkedAgo);
        const Observation seen = observationFromRecord(recorded, kNow, kWallNow);
        QTEST(int(seen.contact), "contact");
        QCOMPARE(seen.lastSent, sentAgo < 0 ? kNever : kNow - std::chrono::seconds(sentAgo));
        QCOMPARE(seen.failingSince == kNever, seen.contact != Contact::Unreachable);
    }

    void rowsOlderThanTheMachineIsUpKeepTheirAge()
    {
        Server old = server(u"a"_s);
        old.observation.lastSeenWall = old.observation.lastCheckedWall = kWallNow - std::chrono::hours(24 * 400);
        const StoredFleet stored = assembleFleet({old}, {}, kWallNow);
        const ServerPtr found = stored.fleet->find({u"a"_s, 3306});
        QVERIFY(found);
        QCOMPARE(stored.now - found->observation.lastSent, Duration(std::chrono::hours(24 * 400)));
    }

    void placesServersAndCarriesDecisions()
    {
        StandingDecisions decisions;
        decisions.clusterAlias.insert(u"a:3306"_s, u"orders"_s);
        decisions.marks[{u"b"_s, 3306}].promotionRule = PromotionRule::MustNot;
        const StoredFleet stored = assembleFleet({server(u"b"_s, u"a"_s), server(u"a"_s)}, decisions, kWallNow);
        const ClusterPtr cluster = stored.fleet->findCluster(u"orders"_s);
        QVERIFY(cluster);
        QCOMPARE(cluster->name, u"a:3306"_s);
        QCOMPARE(cluster->servers.size(), 2);
        const ServerPtr replica = cluster->find({u"b"_s, 3306});
        QVERIFY(replica);
        QCOMPARE(replica->depth, 1);
        QCOMPARE(int(replica->marks.promotionRule), int(PromotionRule::MustNot));
    }
};

BATON_TEST(TstStoredFleet)
#include "tst_storedfleet.moc"
