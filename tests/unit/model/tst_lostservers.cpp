// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/lostservers.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

const Wall kNow(std::chrono::seconds(1'800'000'000));

/// Lost since `age`, until `left` from now.
ServerBuilder lost(const char *name, Duration age = 100s, Duration left = std::chrono::hours(24 * 365))
{
    ServerBuilder builder(QString::fromLatin1(name), 1);
    builder.with([=](Server &server) {
        server.marks.downtime =
            Downtime{QStringLiteral("orchestrator"), kLostInRecovery.toString(), kNow - age, kNow + left};
    });
    return builder;
}

void suggest(ServerBuilder &builder, const char *alias)
{
    builder.with([=](Server &server) { server.instance.suggestedClusterAlias = QString::fromLatin1(alias); });
}

FleetSnapshot fleetOf(const QList<ServerPtr> &servers)
{
    FleetSnapshot fleet;
    for (const ServerPtr &server : servers)
        fleet.servers.insert(server->key(), server);
    return fleet;
}

ServerPtr made(ServerBuilder builder)
{
    return std::make_shared<const Server>(builder.server());
}

} // namespace

class TstLostServers : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aReplicaThatIsSeenToReplicateNeedNotWaitAMinute()
    {
        for (const Duration ago : {1s, 11s}) {
            const auto seen = [ago](Server &server) { server.observation.lastSeenWall = kNow - ago; };
            const FleetSnapshot fleet = fleetOf({made(ServerBuilder(QStringLiteral("m"), 2).with(seen)),
                                                 made(lost("r", 10s).below(QStringLiteral("m")).with(seen))});
            QCOMPARE(foundAgain(fleet, {}, at(0s), kNow).size(), ago < 10s ? 1 : 0);
        }
    }

    void aReadOnlyMasterStaysLostWhateverItsAlias()
    {
        ServerBuilder master = lost("m");
        suggest(master, "m");
        master.server().instance.readOnly = true;
        QVERIFY(foundAgain(fleetOf({made(master)}), {}, at(0s), kNow).isEmpty());
    }

    void endsWhatIsWellAgain_data()
    {
        QTest::addColumn<QList<ServerPtr>>("servers");
        QTest::addColumn<bool>("ends");
        const auto row = [](const char *name, bool ends, ServerBuilder builder, const QList<ServerPtr> &others = {}) {
            QTest::newRow(name) << (QList<ServerPtr>{made(builder)} + others) << ends;
        };
        const QString n1 = QStringLiteral("n1");
        row("replicates", true, lost("n2").below(n1));
        row("replicates, a minute old", true, lost("n2", 60s).below(n1));
        row("replicates, not yet a minute old", false, lost("n2", 59s).below(n1));
        row("replicates from another lost one", false, lost("n2").below(n1), {made(lost("n1"))});
        row("stopped", false, lost("n2").below(n1).threads(ThreadState::Stopped, ThreadState::Running));
        row("unreachable", false, lost("n2").below(n1).fails());
        row("downtimed by a person", false, ServerBuilder(QStringLiteral("n2"), 2).below(n1).downtimed());
        ServerBuilder root = lost("n2");
        row("a root without alias", false, root);
        suggest(root, "shop");
        row("the only root with its alias", true, root);
        ServerBuilder other(n1, 1);
        suggest(other, "shop");
        row("a second root with its alias", false, root, {made(other)});
        other.below(QStringLiteral("n9"));
        row("a replica with its alias", true, root, {made(other)});
    }
    void endsWhatIsWellAgain()
    {
        QFETCH(QList<ServerPtr>, servers);
        QFETCH(bool, ends);
        const QList<InstanceKey> found = foundAgain(fleetOf(servers), {}, at(0s), kNow);
        QCOMPARE(found, ends ? QList<InstanceKey>{keyOf(QStringLiteral("n2"))} : QList<InstanceKey>{});
    }

    /// ClusterNameToAlias still gives the old master its alias, and after a failover no other root suggests it. That
    /// must not end its mark.
    void aReplacedMasterIsWellAgainBelowItsSuccessorOnly_data()
    {
        QTest::addColumn<QString>("below");
        QTest::addColumn<bool>("ends");
        QTest::newRow("alone") << QString() << false;
        QTest::newRow("below its successor") << QStringLiteral("n2") << true;
        QTest::newRow("below a replica of its successor") << QStringLiteral("n3") << true;
        QTest::newRow("below another one") << QStringLiteral("feed") << false;
    }
    void aReplacedMasterIsWellAgainBelowItsSuccessorOnly()
    {
        QFETCH(QString, below);
        QFETCH(bool, ends);
        FleetBuilder successors;
        successors.master(QStringLiteral("n2"));
        successors.replica(QStringLiteral("n3"));
        Cluster cluster = successors.cluster();
        cluster.formerNames = {QStringLiteral("n1:3306")};
        ServerBuilder old = lost("n1");
        suggest(old, "billing");
        if (!below.isEmpty())
            old.below(below);
        FleetSnapshot fleet =
            fleetOf(cluster.servers + QList{made(old), made(ServerBuilder(QStringLiteral("feed"), 9))});
        fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
        QCOMPARE(foundAgain(fleet, {}, at(0s), kNow).size(), ends ? 1 : 0);
    }

    void renewsOnceADay()
    {
        const auto year = std::chrono::hours(24 * 365);
        const FleetSnapshot fresh = fleetOf({made(lost("n2", 1s, year - 1h))});
        const FleetSnapshot old = fleetOf({made(lost("n2", 1s, year - 25h))});
        QVERIFY(!lostNeedRenewal(fresh, {}, kNow));
        QVERIFY(lostNeedRenewal(old, {}, kNow));
        QVERIFY(!lostNeedRenewal(fleetOf({}), {}, kNow));
        Policy short_;
        short_.lostDowntime = 2h; // MasterFailoverLostInstancesDowntimeMinutes gives an end: it stays
        QVERIFY(!lostNeedRenewal(old, short_, kNow));
    }
};

BATON_TEST(TstLostServers)
#include "tst_lostservers.moc"
