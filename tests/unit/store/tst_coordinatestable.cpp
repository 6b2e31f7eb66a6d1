// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/coordinatestable.h"

#include "server/store/decisions/decisionlog.h"
#include "server/store/tables/clusternametable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

class TstCoordinatesTable : public QObject
{
    Q_OBJECT

private:
    static ServerPtr server(const char *host, const char *binlog, const char *relay)
    {
        Server one;
        one.instance.key = key(host);
        one.instance.binlog = {QString::fromLatin1(binlog), 100};
        one.instance.replication.relayLog = {QString::fromLatin1(relay), 200};
        return std::make_shared<const Server>(one);
    }

private Q_SLOTS:
    void samplesAreKeptUntilTheyArePurged()
    {
        TempStore store;
        CoordinatesTable table(store.db());
        QVERIFY(
            table.record({server("db1", "bin.1", ""), server("db2", "bin.1", "relay.1"), server("db3", "", "")}, at(0))
                .ok());
        QVERIFY(table.record({server("db1", "bin.2", "")}, at(60)).ok());
        const QString count = QStringLiteral("select count(*) from database_instance_coordinates_history");
        QCOMPARE(store.value(count), QStringLiteral("3"));
        QVERIFY(table.purge(at(60)).ok());
        QCOMPARE(store.value(count), QStringLiteral("1"));
        QCOMPARE(store.value(QStringLiteral("select binary_log_file from database_instance_coordinates_history")),
                 QStringLiteral("bin.2"));
    }

    void sinceWhenAnApplierStandsStill()
    {
        TempStore store;
        CoordinatesTable table(store.db());
        const InstanceKey db1 = key("db1");
        const Coordinates here{QStringLiteral("relay.2"), 200};
        QVERIFY2(*table.stoodSince(db1, here) == Wall{}, "nothing is recorded");
        for (int minute = 0; minute < 4; ++minute)
            QVERIFY(table
                        .record({server("db1", "", minute < 2 ? "relay.1" : "relay.2"), server("db2", "", "relay.1")},
                                at(60 * minute))
                        .ok());
        QCOMPARE(*table.stoodSince(db1, here), at(120));
        QCOMPARE(*table.stoodSince(key("db2"), {QStringLiteral("relay.1"), 200}), at(0));
        QVERIFY2(*table.stoodSince(db1, {QStringLiteral("relay.2"), 300}) == Wall{}, "it has moved since");
    }

    void theTableSaysWhoIsStuckNow()
    {
        TempStore store;
        CoordinatesTable table(store.db());
        const CoordinatesTable::Stuck one{key("db1"), {QStringLiteral("bin.1"), 7}, at(0)};
        const CoordinatesTable::Stuck moved{key("db1"), {QStringLiteral("bin.1"), 9}, at(5)};
        const CoordinatesTable::Stuck other{key("db2"), {QStringLiteral("bin.4"), 1}, at(3)};
        QVERIFY(table.replaceStuck({one}).ok());
        QCOMPARE(*table.stuck(), QList<CoordinatesTable::Stuck>{one});
        QVERIFY(table.replaceStuck({moved, other}).ok());
        QCOMPARE(*table.stuck(), (QList<CoordinatesTable::Stuck>{moved, other}));
        QVERIFY(table.replaceStuck({}).ok());
        QVERIFY(table.stuck()->isEmpty());
    }

    void clusterNamesAreReadWithTheirAgeAndExpire()
    {
        TempStore store;
        StoreDecisionLog log(store.db());
        ClusterNameTable table(store.db());
        const QString cluster = QStringLiteral("db1:3306"), me = QStringLiteral("me");
        QVERIFY(log.submit(decision::setClusterAlias(me, at(10), cluster, QStringLiteral("shop"))).applied());
        QVERIFY(log.submit(decision::setClusterDomain(me, at(20), cluster, QStringLiteral("shop.example"))).applied());
        QCOMPARE(table.aliases()->value(cluster).name, QStringLiteral("shop"));
        QCOMPARE(table.aliases()->value(cluster).at, at(10));
        QCOMPARE(table.domains()->value(cluster).name, QStringLiteral("shop.example"));
        QVERIFY(table.expireAliases(at(10)).ok() && table.expireDomains(at(21)).ok());
        QCOMPARE(table.aliases()->size(), 1);
        QVERIFY(table.domains()->isEmpty());
        QVERIFY(table.expireAliases(at(11)).ok());
        QVERIFY(table.aliases()->isEmpty());
    }
};

BATON_TEST(TstCoordinatesTable)
#include "tst_coordinatestable.moc"
