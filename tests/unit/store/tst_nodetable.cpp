// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/tables/audittable.h"
#include "server/store/tables/nodetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

Node node(const char *host, const char *token)
{
    Node n;
    n.host = QString::fromLatin1(host);
    n.token = QString::fromLatin1(token);
    n.mode = QStringLiteral("HttpMode");
    n.version = QStringLiteral("0.1.0");
    return n;
}

const QString kA = QStringLiteral("a");
const QString kB = QStringLiteral("b");

} // namespace

class TstNodeTable : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void aNodeIsAvailableForTwoSeconds();
    void theLeaseIsOneNodes();
    void aLeaseCanBeGrabbedAndGivenUp();
    void onlyItsHolderRenewsALease();
    void theClockIsTheBackends();
    void auditIsListedNewestFirst();
};

void TstNodeTable::aNodeIsAvailableForTwoSeconds()
{
    TempStore store;
    NodeTable table(store.db());
    VERIFY_OK(table.heartbeat(node("a", "t1"), at(0)));
    VERIFY_OK(table.heartbeat(node("b", "t2"), at(0)));
    VERIFY_OK(table.heartbeat(node("b", "t2"), at(3)));
    QCOMPARE(table.available(at(2))->size(), 2);
    const auto now = table.available(at(3));
    VERIFY_OK(now);
    QCOMPARE(now->size(), 1);
    QCOMPARE(now->first().host, kB);
    QVERIFY(now->first().firstSeen == at(0) && now->first().lastSeen == at(3));
    QCOMPARE(store.value(QStringLiteral("select incrementing_indicator from node_health where hostname = 'b'")),
             QStringLiteral("2"));
    QCOMPARE(store.value(QStringLiteral("select count(*) from node_health_history")), QStringLiteral("2"));
    VERIFY_OK(table.purge(at(3)));
    QCOMPARE(store.value(QStringLiteral("select count(*) from node_health")), QStringLiteral("1"));
}

void TstNodeTable::theLeaseIsOneNodes()
{
    TempStore store;
    NodeTable table(store.db());
    QVERIFY(!table.active()->has_value());
    QVERIFY(*table.attemptElection(kA, kA, at(0)));
    QVERIFY(!*table.attemptElection(kB, kB, at(1)));
    QVERIFY(!*table.attemptElection(kA, kB, at(1))); // another process on the same host
    QVERIFY(*table.attemptElection(kA, kA, at(2)));
    QVERIFY(!*table.attemptElection(kB, kB, at(7))); // five seconds old is not yet older than five
    QVERIFY(*table.attemptElection(kB, kB, at(8)));
    QVERIFY(!*table.attemptElection(kA, kA, at(9)));
    const auto active = table.active();
    VERIFY_OK(active);
    QCOMPARE((*active)->host, kB);
    QVERIFY((*active)->firstSeen == at(8));
}

void TstNodeTable::aLeaseCanBeGrabbedAndGivenUp()
{
    TempStore store;
    NodeTable table(store.db());
    QVERIFY(*table.attemptElection(kA, kA, at(0)));
    VERIFY_OK(table.grabElection(kB, kB, at(1)));
    QVERIFY(!*table.attemptElection(kA, kA, at(2)));
    VERIFY_OK(table.reelect());
    QVERIFY(*table.attemptElection(kA, kA, at(3)));
}

void TstNodeTable::onlyItsHolderRenewsALease()
{
    TempStore store;
    NodeTable table(store.db());
    QVERIFY(!*table.renew({kA, kA}));
    QVERIFY(*table.attemptElection(kA, kA, at(0)));
    QVERIFY(*table.renew({kA, kA}));
    QVERIFY(!*table.renew({kA, kB}));
    QVERIFY(!*table.renew({kB, kA}));
    const auto active = table.active();
    VERIFY_OK(active);
    // By the backend's clock, which is far beyond the simulated one.
    QVERIFY((*active)->host == kA && (*active)->lastSeen > at(0) && (*active)->firstSeen == at(0));
    QVERIFY(!*table.attemptElection(kB, kB, at(6)));
}

void TstNodeTable::theClockIsTheBackends()
{
    TempStore store;
    const auto now = NodeTable(store.db()).now(at(0));
    VERIFY_OK(now);
    const Wall real = std::chrono::time_point_cast<Duration>(std::chrono::system_clock::now());
    if (store.backend.isSqlite())
        QVERIFY(*now == at(0));
    else
        QVERIFY(*now <= real && *now > real - 60s);
}

void TstNodeTable::auditIsListedNewestFirst()
{
    TempStore store;
    AuditTable table(store.db());
    for (int i = 0; i < 25; ++i) {
        AuditEntry entry;
        entry.at = at(i);
        entry.type = QStringLiteral("discover");
        entry.key = key(i % 2 ? "db1" : "db2");
        entry.message = QString::number(i);
        VERIFY_OK(table.add(entry));
    }
    QCOMPARE(table.list(0)->size(), 20);
    QCOMPARE(table.list(0)->first().message, QStringLiteral("24"));
    QCOMPARE(table.list(1)->size(), 5);
    QCOMPARE(table.list(0, key("db1"))->size(), 12);
    QVERIFY(table.list(0)->last().at == at(5));
}

BATON_TEST(TstNodeTable)
#include "tst_nodetable.moc"
