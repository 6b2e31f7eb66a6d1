// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/topology/identity.h"
#include "tests/support/testmain.h"

using namespace baton;

using Change = void (*)(Instance &);
Q_DECLARE_METATYPE(Change)

static Instance server()
{
    Instance one;
    one.serverUuid = QStringLiteral("aaaa");
    one.reportedHost = QStringLiteral("db1");
    one.listenPort = 3306;
    one.dataDirectory = QStringLiteral("/var/lib/mysql/");
    one.serverId = 7;
    one.uptimeSeconds = 100;
    return one;
}

class TstIdentity : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void noReplicaIsInventedFromAHostAndAnotherOnesPort()
    {
        const QString db1 = QStringLiteral("db1"), db3 = QStringLiteral("db3");
        const QList<InstanceKey> listed{{db1, 3311}, {db1, 3313}, {db3, 3311}, {db3, 3313}};
        const auto left = [&listed](const QList<InstanceKey> &known) {
            return withoutWrongGuesses(listed, [&known](const InstanceKey &key) { return known.contains(key); });
        };
        QCOMPARE(left({listed[0], listed[3]}), (QList{listed[0], listed[3]}));
        QCOMPARE(left({listed[0]}), listed);
        QCOMPARE(left(listed), listed);
    }

    void aNameCanLeadToAnotherServer()
    {
        const QString name = QStringLiteral("db-0.shop");
        const auto pod = [](const char *hostname, const char *reportHost, quint32 serverId) {
            return ServerIdentity{
                QString::fromLatin1(hostname), QString::fromLatin1(reportHost), {}, {}, 3306, serverId};
        };
        const ServerIdentity own = pod("db-0", "db-0.shop", 100);
        QVERIFY(leadsToAnotherServer(name, own, pod("db-1", "db-1.shop", 101), false));
        QVERIFY(leadsToAnotherServer(name, own, pod("db-0", "db-0.blog", 100), true));
        QVERIFY2(!leadsToAnotherServer(name, own, pod("db-0", "db-0.shop", 200), false), "it was rebuilt");
        QVERIFY2(!leadsToAnotherServer(name, own, pod("new", "", 100), false), "it was renamed");
        QVERIFY2(!leadsToAnotherServer(QStringLiteral("writer"), own, pod("db-1", "", 101), true), "a virtual name");
        QVERIFY(!leadsToAnotherServer(QStringLiteral("10.0.0.1"), pod("a", "10.0.0.1", 1), pod("b", "", 2), true));
    }

    void whatTellsServersApart_data()
    {
        QTest::addColumn<Change>("change");
        QTest::newRow("uuid") << Change([](Instance &one) { one.serverUuid = QStringLiteral("bbbb"); });
        QTest::newRow("host name") << Change([](Instance &one) { one.reportedHost = QStringLiteral("db2"); });
        QTest::newRow("port") << Change([](Instance &one) { one.listenPort = 3307; });
        QTest::newRow("data directory") << Change([](Instance &one) { one.dataDirectory = QStringLiteral("/data/"); });
        QTest::newRow("server_id") << Change([](Instance &one) { one.serverId = 8; });
    }
    void whatTellsServersApart()
    {
        QFETCH(Change, change);
        Instance other = server();
        QVERIFY(isSameServer(server(), Mono(500s), other, Mono(500s)));
        change(other);
        QVERIFY(!isSameServer(server(), Mono(500s), other, Mono(500s)));
        QVERIFY(areDifferentServers(server(), other));
    }

    /// Containers made from one image say the same of themselves.
    void clonesStartedAtOtherTimes()
    {
        Instance later = server();
        later.uptimeSeconds = 130;
        QVERIFY(isSameServer(server(), Mono(500s), later, Mono(531s)));
        QVERIFY(!isSameServer(server(), Mono(500s), later, Mono(500s)));
        QVERIFY(!areDifferentServers(server(), later)); // one that restarted looks like this too
    }

    void whoSaysTooLittleIsNobodysTwin()
    {
        Instance silent = server();
        silent.dataDirectory.clear();
        QCOMPARE(identityOf(silent), size_t(0));
        QVERIFY(!isSameServer(silent, Mono(500s), silent, Mono(500s)));
        QVERIFY(!areDifferentServers(silent, server()));
    }
};

BATON_TEST(TstIdentity)
#include "tst_identity.moc"
