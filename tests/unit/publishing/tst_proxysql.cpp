// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/publishing/memoryproxysql.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// The cluster `shop` has the servers `a`, `b` and `c`, and hostgroup 10.
class TstProxySql : public QObject
{
    Q_OBJECT

    using Proxy = MemoryProxySql;

    static PublishedMaster shop(const QString &host, bool isWithdrawn = false)
    {
        PublishedMaster entry{u"shop"_s, {host, 3306}};
        entry.isWithdrawn = isWithdrawn;
        entry.masterNames = {entry.master, {host + u".reported"_s, 3306}};
        entry.memberNames = {{u"a"_s, 3306}, {u"b"_s, 3306}, {u"c"_s, 3306}};
        return entry;
    }

private Q_SLOTS:
    void aReplacedMasterIsOfflineInEveryHostgroupUntilItReplicates()
    {
        const QString columns = u"hostgroup_id || hostname || status || comment"_s;
        for (int variant = 0; variant < 16; ++variant) {
            Proxy proxy(u"(10, 'a'), (20, 'b'), (30, 'a')"_s + ((variant & 1) != 0 ? u", (20, 'a')"_s : QString()));
            proxy.startMonitor();
            if ((variant & 2) != 0)
                proxy.options = {{}, {}, {}, {}, 10, 20};
            if ((variant & 4) != 0)
                proxy.demoteWriter();
            if ((variant & 8) != 0)
                QCOMPARE(proxy.deliver(shop(u"a"_s, true), u"hostgroup_id || hostname || status"_s),
                         u"20aOFFLINE_SOFT 20bONLINE 30aONLINE"_s);
            PublishedMaster entry = shop(u"b"_s);
            entry.replacedNames = {{u"a"_s, 3306}};
            QCOMPARE(proxy.deliver(entry), u"10b 20b"_s);
            QCOMPARE(proxy.rows(u"disk_"_s, u"DISTINCT hostname || status"_s), u"aOFFLINE_HARD bONLINE"_s);
            QCOMPARE(proxy.deliver(shop(u"b"_s)), u"10b 20b"_s); // as after `forget`
            std::swap(entry.replacedNames, entry.replicaNames);
            QCOMPARE(proxy.deliver(entry, columns), u"10bONLINE 20aONLINE 20bONLINE 30aONLINE"_s);
        }
    }

    void aForgottenMasterLeavesOnlyTheHostgroupsOfItsCluster()
    {
        Proxy proxy(u"(10, 'x'), (20, 'x'), (20, 'b'), (30, 'x')"_s);
        PublishedMaster entry = shop(u"b"_s);
        entry.replacedNames = {{u"x"_s, 3306}};
        QCOMPARE(proxy.deliver(entry), u"10b 20b 30x"_s);
    }

    void aReplacedMasterThatJoinsAnotherClusterStaysOffline()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (30, 'x')"_s);
        proxy.options.writerHostgroups.insert(u"blog"_s, 30);
        PublishedMaster entry = shop(u"b"_s), blog{u"blog"_s, {u"x"_s, 3306}};
        entry.replacedNames = blog.replicaNames = {{u"a"_s, 3306}};
        QCOMPARE(proxy.deliver(entry), u"10b 30x"_s);
        QCOMPARE(proxy.deliver(blog), u"10b 30x"_s);
    }

    void theMonitorGoesOnAskingAMasterThatIsNoReader()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s);
        proxy.startMonitor();
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        PublishedMaster entry = shop(u"a"_s);
        entry.readers = {{u"b"_s, 3306}};
        const QString columns = u"hostgroup_id || hostname || status"_s;
        proxy.run(u"INSERT INTO stats_mysql_connection_pool VALUES (20, 'a', 3306, 1, 0, 0, 0)"_s);
        QCOMPARE(proxy.deliver(entry, columns), u"10aONLINE 20aOFFLINE_SOFT 20bONLINE"_s);
        proxy.run(u"DELETE FROM stats_mysql_connection_pool"_s);
        QCOMPARE(proxy.deliver(entry), u"10a 20b"_s);
        proxy.demoteWriter();
        entry.isMasterUnavailable = true;
        QCOMPARE(proxy.deliver(entry, columns), u"20aONLINE 20bONLINE"_s);
    }

    void aNewMasterLeavesTheReadersIfProxySqlIsSetSo()
    {
        Proxy proxy(u"(10, 'a'), (20, 'b'), (20, 'c')"_s);
        proxy.startMonitor();
        proxy.run(u"INSERT INTO runtime_global_variables VALUES ('mysql-monitor_writer_is_also_reader', 'false')"_s);
        QCOMPARE(proxy.deliver(shop(u"b"_s)), u"10b 20a 20c"_s);
    }

    void aReaderHostgroupIsNotTakenForTheWriters()
    {
        for (const bool isMonitored : {true, false}) {
            Proxy proxy(u"(10, 'a'), (20, 'b'), (20, 'c')"_s);
            if (isMonitored)
                proxy.startMonitor();
            proxy.options.writerHostgroups = {{u"shop"_s, 20}};
            QVERIFY(proxy.deliver(shop(u"a"_s)).contains(u"correct ProxySQLWriterHostgroups"));
            QCOMPARE(proxy.rows({}), u"10a 20b 20c"_s);
            QCOMPARE(proxy.loads, 0);
        }
    }

    void swappedKeysAreRefusedJustAfterASwitchover()
    {
        for (const QString &writer : {u"a"_s, u"b"_s}) {
            Proxy proxy(u"(10, '%1'), (20, 'a'), (20, 'b'), (20, 'c')"_s.arg(writer),
                        u"status = 'OFFLINE_SOFT' WHERE hostgroup_id = 20 AND hostname <> 'c'"_s);
            proxy.options.writerHostgroups = {{u"shop"_s, 20}};
            proxy.options.readerHostgroups = {{u"shop"_s, 10}};
            PublishedMaster entry = shop(u"b"_s);
            entry.replicaNames = {{u"a"_s, 3306}, {u"c"_s, 3306}};
            QVERIFY(proxy.deliver(entry).contains(u"correct ProxySQLWriterHostgroups"));
            QCOMPARE(proxy.loads, 0);
        }
    }

    void anOfflineStandbyAmongTheWritersIsNoSignOfSwappedKeys()
    {
        Proxy proxy(u"(10, 'a'), (10, 'b'), (20, 'b')"_s, u"weight = 0 WHERE hostgroup_id = 10 AND hostname = 'b'"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        PublishedMaster entry = shop(u"a"_s);
        entry.replicaNames = {{u"b"_s, 3306}};
        QCOMPARE(proxy.deliver(entry), u"10a 20b"_s);
    }

    void theHostgroupsOfAnotherApplicationAreNotTakenOver()
    {
        Proxy proxy(u"(10, 'x'), (20, 'y')"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        PublishedMaster entry = shop(u"a"_s);
        entry.readers = {{u"b"_s, 3306}};
        QVERIFY(proxy.trouble(entry).startsWith(u"hostgroup 10 has x:3306"));
        QCOMPARE(proxy.rows({}), u"10x 20y"_s);
        proxy.options.writerHostgroups = {{u"shop"_s, 30}};
        QVERIFY(proxy.trouble(entry).startsWith(u"hostgroup 20 has y:3306"));
        QCOMPARE(proxy.rows({}, u"hostgroup_id || hostname || status"_s), u"10xONLINE 20yONLINE 30aONLINE"_s);
    }

    void aFailoverGoesOnBesideForeignRowsAndLeavesThem()
    {
        for (const bool isMonitored : {false, true}) {
            Proxy proxy(u"(10, 'a'), (10, 'x'), (20, 'c'), (20, 'x')"_s);
            if (isMonitored)
                proxy.startMonitor();
            proxy.options.readerHostgroups = {{u"shop"_s, 20}};
            QVERIFY(proxy.deliver(shop(u"a"_s, true)).startsWith(u"10x "));
            PublishedMaster entry = shop(u"b"_s);
            entry.readers = {{u"c"_s, 3306}};
            entry.replacedNames = {{u"a"_s, 3306}};
            QVERIFY(proxy.trouble(entry).startsWith(u"hostgroup 10 also sends traffic to x:3306"));
            QCOMPARE(proxy.rows(u"runtime_"_s, u"hostgroup_id || hostname || status || comment"_s),
                     u"10bONLINE 10xONLINE 20cONLINE 20xONLINE"_s);
        }
    }

    void anOldMasterIsKnownByItsAddressToo()
    {
        for (const QString &name : {u"10.0.0.1"_s, u"a.dns"_s})
            QCOMPARE(Proxy(u"(10, '%1')"_s.arg(name)).deliver(shop(u"b"_s)), u"10b"_s);
    }

    void besideTheMonitorAWritableReplicaIsNoReader()
    {
        Proxy proxy(u"(10, 'a'), (20, 'b'), (20, 'c')"_s);
        proxy.startMonitor();
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        PublishedMaster entry = shop(u"a"_s);
        entry.readers = {{u"b"_s, 3306}, {u"c"_s, 3306}};
        entry.writableNames = {{u"c"_s, 3306}};
        const QString columns = u"hostgroup_id || hostname || status"_s;
        QCOMPARE(proxy.deliver(entry, columns), u"10aONLINE 20bONLINE 20cOFFLINE_SOFT"_s);
        entry.writableNames.insert({u"b"_s, 3306});
        QCOMPARE(proxy.deliver(entry, columns), u"10aONLINE 20aONLINE 20bOFFLINE_SOFT 20cOFFLINE_SOFT"_s);
        entry.writableNames.clear();
        QCOMPARE(proxy.deliver(entry, columns), u"10aONLINE 20bONLINE 20cONLINE"_s);
    }

    void aWriterThatGetsNoTrafficIsReported()
    {
        for (const QString &change : {u"status = 'SHUNNED'"_s, u"status = 'OFFLINE_SOFT'"_s, u"weight = 0"_s}) {
            Proxy proxy(u"(10, 'a')"_s);
            QCOMPARE(proxy.trouble(shop(u"a"_s)), QString());
            proxy.run(u"UPDATE runtime_mysql_servers SET "_s + change);
            QVERIFY(proxy.trouble(shop(u"a"_s)).startsWith(u"a:3306 gets no traffic in hostgroup 10"));
        }
    }

    void failedConnectionsToTheMasterAreReportedUntilItResponds()
    {
        Proxy proxy(u"(10, 'a'), (20, 'b')"_s);
        proxy.run(
            u"INSERT INTO stats_mysql_connection_pool VALUES (10, 'a', 3306, 0, 5, 5, 5), (20, 'b', 3306, 0, 5, 5, 5)"_s);
        const auto destination = proxy.open();
        const auto isWellAfter = [&](const QString &counter, int hostgroup) {
            proxy.run(u"UPDATE stats_mysql_connection_pool SET %1 = %1 + 1 WHERE hostgroup = %2"_s.arg(counter).arg(
                hostgroup));
            return destination->checkRoute({}, shop(u"a"_s)).ok() && destination->checkTraffic(shop(u"a"_s)).ok();
        };
        QVERIFY(isWellAfter(u"ConnOK"_s, 10));
        QVERIFY(isWellAfter(u"ConnERR"_s, 20));
        for (const QString &success : {u"ConnOK"_s, u"Bytes_data_recv"_s}) {
            QVERIFY(!isWellAfter(u"ConnERR"_s, 10));
            QVERIFY(!isWellAfter(success, 20));
            QVERIFY(isWellAfter(success, 10));
        }
    }

    void onlyAClusterNodeThatSynchronisesCopiesItsServers()
    {
        Proxy proxy(u"(10, 'a')"_s);
        const auto copies = [&proxy] {
            return proxy.open()->settings(shop(u"a"_s)).value().value_or(ProxyFacts()).copiesServers;
        };
        proxy.run(u"CREATE TABLE runtime_proxysql_servers (hostname)"_s);
        proxy.run(
            u"INSERT INTO runtime_global_variables VALUES ('admin-cluster_mysql_servers_diffs_before_sync', '3')"_s);
        QVERIFY(!copies());
        proxy.run(u"INSERT INTO runtime_proxysql_servers VALUES ('proxy2')"_s);
        QVERIFY(copies());
        proxy.run(u"UPDATE runtime_global_variables SET variable_value = '0'"_s);
        QVERIFY(!copies());
    }

    void theNextLeaderSavesWhatWasOnlyLoaded()
    {
        Proxy proxy(u"(10, 'b')"_s);
        proxy.run(u"INSERT INTO disk_mysql_servers (hostgroup_id, hostname) VALUES (10, 'a')"_s);
        QCOMPARE(proxy.deliver(shop(u"b"_s)), u"10b"_s);
        QCOMPARE(proxy.rows(u"disk_"_s), u"10b"_s);
    }

    void aCheckNamesAWrongWriterAndChangesNothing()
    {
        Proxy proxy(u"(10, 'a')"_s);
        QVERIFY(proxy.open()->checkRoute({}, shop(u"a"_s)).ok());
        QCOMPARE(proxy.open()->checkRoute({}, shop(u"b"_s)).error().message, u"it leads to a:3306 instead of b:3306"_s);
        QCOMPARE(proxy.rows({}), u"10a"_s);
    }

    void aHoldIsNotSavedAndAnyNodeEndsIt()
    {
        PublishedMaster held = shop(u"a"_s);
        held.isHeld = true;
        const QString columns = u"hostname || ' ' || status || comment"_s;
        for (const QString &master : {u"a"_s, u"b"_s}) {
            Proxy proxy(u"(10, 'a')"_s);
            QVERIFY(proxy.deliver(held, columns).startsWith(u"a OFFLINE_SOFT"));
            QCOMPARE(proxy.rows(u"disk_"_s), QString());
            QCOMPARE(proxy.deliver(shop(master), columns), master + u" ONLINE"_s);
            proxy.options.holdsTraffic = false;
            held.master = shop(master).master;
            QCOMPARE(proxy.deliver(held, columns), master + u" ONLINE"_s);
        }
    }

    void onlyReadersAreOnlineInTheirHostgroup()
    {
        Proxy proxy(u"(10, 'a'), (20, 'b'), (30, 'b')"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        PublishedMaster entry = shop(u"a"_s);
        const QString columns = u"hostgroup_id || hostname || status"_s;
        const auto online = [&](const QString &reader) {
            entry.readers = {shop(reader).master};
            return proxy.deliver(entry, columns);
        };
        QCOMPARE(online(u"c"_s), u"10aONLINE 20bOFFLINE_SOFT 20cONLINE 30bONLINE"_s);
        QCOMPARE(online(u"b"_s), u"10aONLINE 20bONLINE 20cOFFLINE_SOFT 30bONLINE"_s);
    }

    void aLoadChangesNoOtherClusterWhereverTheConnectionBreaks()
    {
        bool wasWhole = false;
        for (int statements = 0; !wasWhole; ++statements) {
            Proxy proxy(u"(10, 'a'), (30, 'new'), (31, 'shunned')"_s, uR"(comment = 'it''s \%1')"_s);
            proxy.run(u"UPDATE mysql_servers SET hostname = 'old' WHERE hostgroup_id = 30"_s);
            proxy.run(u"UPDATE runtime_mysql_servers SET status = 'SHUNNED' WHERE hostgroup_id = 31"_s);
            const auto destination = proxy.open();
            proxy.statementsLeft = statements;
            wasWhole = destination->deliver({}, shop(u"b"_s)).ok();
            QVERIFY(proxy.rows(u"runtime_"_s).endsWith(u" 30new 31shunned"));
            proxy.statementsLeft = -1;
            QVERIFY(destination->deliver({}, shop(u"b"_s)).ok());
            QCOMPARE(proxy.rows(u"runtime_"_s), u"10b 30new 31shunned"_s);
            QCOMPARE(proxy.rows({}), u"10b 30old 31shunned"_s);
            QCOMPARE(proxy.rows(u"disk_"_s), u"10b 30new 31shunned"_s);
            QCOMPARE(proxy.rows(u"disk_"_s, u"DISTINCT status || comment"_s), uR"(ONLINEit's \%1)"_s);
        }
    }

    void anOldMasterInMemoryAloneIsRemovedWithoutALoad()
    {
        Proxy proxy(u"(10, 'b')"_s);
        proxy.run(u"UPDATE mysql_servers SET hostname = 'a'"_s);
        QCOMPARE(proxy.deliver(shop(u"b"_s)), u"10b"_s);
        QCOMPARE(proxy.rows({}), u"10b"_s);
        QCOMPARE(proxy.loads, 0);
    }

    void theFirstWriterHasTheSettingsOfItsReaderRow()
    {
        Proxy proxy(u"(20, 'a'), (20, 'b.reported')"_s, u"use_ssl = 1, weight = 0 WHERE hostname <> 'a'"_s);
        QCOMPARE(proxy.deliver(shop(u"b"_s), u"hostgroup_id || hostname || use_ssl || weight"_s),
                 u"10b.reported11 20a01 20b.reported10"_s);
        QCOMPARE(Proxy(u"(30, 'x')"_s).deliver(shop(u"b"_s)), u"10b 30x"_s);
    }

    void aRowThatMeansTheMasterStays()
    {
        for (const QString &name : {u"A.Reported"_s, u"10.0.0.1"_s, u"a.dns"_s}) {
            Proxy proxy(u"(10, '%1')"_s.arg(name));
            QCOMPARE(proxy.deliver(shop(u"a"_s)), u"10"_s + name);
            QCOMPARE(proxy.loads, 0);
            QCOMPARE(proxy.deliver(shop(u"a"_s, true)), QString());
        }
        QVERIFY(Proxy(u"(10, 'pool')"_s).deliver(shop(u"a"_s)).contains(u"is not in this cluster"));
    }

    void theMonitorCannotMakeAWriterOfAnOldMaster()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s);
        proxy.startMonitor();
        const QString columns = u"hostgroup_id || hostname || status"_s;
        QCOMPARE(proxy.deliver(shop(u"a"_s), columns), u"10aONLINE 20aONLINE 20bONLINE"_s);
        QCOMPARE(proxy.loads, 0);
        QCOMPARE(proxy.deliver(shop(u"a"_s, true), columns), u"20aOFFLINE_SOFT 20bONLINE"_s);
        PublishedMaster entry = shop(u"b"_s);
        QCOMPARE(proxy.deliver(entry, columns), u"10bONLINE 20aOFFLINE_SOFT 20bONLINE"_s);
        entry.replicaNames = {{u"a"_s, 3306}};
        QCOMPARE(proxy.deliver(entry, columns), u"10bONLINE 20aONLINE 20bONLINE"_s);
    }

    void aReadOnlyMasterIsLeftToTheMonitor()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s);
        proxy.startMonitor();
        proxy.run(u"DELETE FROM runtime_mysql_servers WHERE hostgroup_id = 10"_s);
        PublishedMaster entry = shop(u"a"_s);
        entry.isMasterUnavailable = true;
        QCOMPARE(proxy.deliver(entry), u"20a 20b"_s);
        QCOMPARE(proxy.loads, 0);
    }

    void aRowThatAnOperatorHasShunnedStaysSo()
    {
        Proxy proxy(u"(10, 'a'), (30, 'x')"_s, u"status = 'SHUNNED' WHERE hostname = 'x'"_s);
        QCOMPARE(proxy.deliver(shop(u"b"_s), u"hostname || status"_s), u"bONLINE xSHUNNED"_s);
    }

    void aWithdrawalLeavesNoTrace_data()
    {
        QTest::addColumn<QString>("meanwhile");
        QTest::newRow("offline_hard") << QString();
        QTest::newRow("offline_soft") << u"OFFLINE_SOFT7"_s;
        QTest::newRow("weight_zero") << u"ONLINE0"_s;
        QTest::newRow("none") << u"ONLINE7"_s;
    }
    void aWithdrawalLeavesNoTrace()
    {
        Proxy proxy(u"(10, 'a')"_s, u"weight = 7, comment = 'mine'"_s);
        proxy.options.withdrawal = QString::fromLatin1(QTest::currentDataTag());
        for (const QString &master : {u"a"_s, u"b"_s}) {
            QTEST(proxy.deliver(shop(u"a"_s, true), u"status || weight"_s), "meanwhile");
            QCOMPARE(proxy.deliver(shop(master), u"hostname || status || weight || comment"_s),
                     master + u"ONLINE7mine"_s);
        }
    }

    void anOperatorsStatusStays()
    {
        Proxy proxy(u"(10, 'a')"_s, u"status = 'OFFLINE_SOFT'"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s, true)), QString());
        QCOMPARE(proxy.deliver(shop(u"a"_s), u"status"_s), u"OFFLINE_SOFT"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s, true)), QString());
        proxy.run(u"UPDATE mysql_servers SET status = 'ONLINE'"_s);
        proxy.copyTo(u"runtime_"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s, true), u"status"_s), u"ONLINE"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s), u"status || comment"_s), u"ONLINE"_s);
    }

    void anUnconfirmedMasterIsRestoredButReplacesNoOther()
    {
        PublishedMaster unconfirmed = shop(u"a"_s);
        unconfirmed.onlyRestores = true;
        Proxy proxy(u"(10, 'a')"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s, true)), QString());
        QCOMPARE(proxy.deliver(unconfirmed), u"10a"_s);
        QCOMPARE(Proxy(u"(10, 'b')"_s).deliver(unconfirmed), u"10b"_s);
    }

    void aSingleHostgroupServesOnlyTheClusterThatIsInIt()
    {
        const LogLines log;
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s);
        proxy.options = {{}, {}, {}, {}, 10, 20};
        PublishedMaster blog{u"blog"_s, {u"x"_s, 3306}};
        blog.memberNames = {blog.master};
        const auto destination = proxy.open();
        for (int round = 0; round < 3; ++round)
            QVERIFY(destination->deliver({}, blog).ok());
        QCOMPARE(log.with(u"is not updated until hostgroup 10"_s), 1);
        QCOMPARE(proxy.deliver(shop(u"a"_s)), u"10a 20a 20b"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s, true)), u"20a 20b"_s);
        QCOMPARE(proxy.deliver(blog), u"20a 20b"_s);
        QCOMPARE(proxy.deliver(shop(u"b"_s)), u"10b 20a"_s);
        QCOMPARE(proxy.deliver(shop(u"a"_s)), u"10a 20a"_s);
        proxy.run(u"INSERT INTO runtime_mysql_servers (hostgroup_id, hostname) VALUES (10, 'x')"_s);
        QVERIFY(proxy.deliver(blog).contains(u"also has servers that are not in this cluster"));
        QCOMPARE(proxy.rows(u"runtime_"_s), u"10a 10x 20a"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstProxySql)
#include "tst_proxysql.moc"
