// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"
#include "tests/unit/publishing/memoryproxysql.h"
#include "tests/unit/publishing/outcomes.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What one node does to ProxySQL from one delivery to the next, and what it reports.
class TstProxySqlRounds : public QObject
{
    Q_OBJECT

    using Proxy = MemoryProxySql;
    static InstanceKey db(const char *host) { return {QString::fromLatin1(host), 3306}; }
    static PublishedMaster shop(const char *master, const QList<InstanceKey> &readers = {})
    {
        PublishedMaster entry{u"shop"_s, db(master)};
        entry.masterNames = {entry.master};
        entry.memberNames = {db("a"), db("b"), db("c")};
        entry.readers = readers;
        return entry;
    }
    /// The rows at runtime after the delivery, or the error.
    static QString after(Proxy &proxy, Destination &node, const PublishedMaster &entry)
    {
        const Status done = node.deliver({}, entry);
        return done.ok() ? proxy.rows(u"runtime_"_s, u"hostgroup_id || hostname || replace(status, 'ONLINE', '')"_s)
                         : QString(done.error().message);
    }

private Q_SLOTS:
    void aClusterWithoutAHostgroupIsNeitherChangedNorReported()
    {
        PublishedMaster blog{u"blog"_s, db("x")};
        for (const int singleHostgroup : {0, 10}) {
            Proxy proxy(u"(10, 'a')"_s);
            proxy.options = {{}, {}, {}, {}, singleHostgroup};
            const auto node = proxy.open();
            QCOMPARE(after(proxy, *node, blog), u"10a"_s);
            QCOMPARE(troubleIn(node->checkRoute({}, blog)) + troubleIn(node->checkTraffic(blog)), QString());
            QVERIFY(!node->settings(blog).value());
            QCOMPARE(proxy.statements.isEmpty(), singleHostgroup == 0);
        }
    }

    void aRecheckOnlyReadsAndSharesItsReadingForAMoment()
    {
        BATON_NEEDS_TIME_JUMPS();
        Proxy proxy(u"(10, 'a')"_s);
        const auto node = proxy.open();
        QCOMPARE(after(proxy, *node, shop("b")), u"10b"_s);
        QVERIFY(node->checkTraffic(shop("b")).ok());
        proxy.statements.clear();
        QCOMPARE(after(proxy, *node, shop("b")), u"10b"_s);
        QVERIFY(node->checkTraffic(shop("b")).ok());
        QCOMPARE(proxy.statements, QStringList());
        proxy.run(u"UPDATE runtime_mysql_servers SET hostname = 'a'"_s);
        VirtualTime::pass(1s);
        QCOMPARE(after(proxy, *node, shop("b")), u"10b"_s);
    }

    void aChangeThatDoesNotLastIsReportedWithItsLikelyCause()
    {
        for (const bool isMonitored : {false, true}) {
            Proxy proxy(u"(10, 'a'), (20, 'b')"_s);
            proxy.run(u"INSERT INTO mysql_replication_hostgroups VALUES (30, 40)"_s);
            if (isMonitored)
                proxy.startMonitor();
            proxy.afterLoad = [&proxy] {
                proxy.run(u"UPDATE runtime_mysql_servers SET hostname = 'a' WHERE hostgroup_id = 10"_s);
            };
            QCOMPARE(proxy.deliver(shop("b")).section(u';', 0, 0),
                     isMonitored ? u"its monitor does not keep b:3306 as the only writer of hostgroup 10"_s
                                 : u"hostgroup 10 does not keep the change for b:3306"_s);
        }
    }

    void aRefusedLoadIsReportedAndLeavesPendingEditsAsTheyWere()
    {
        Proxy proxy(u"(10, 'a'), (30, 'x')"_s);
        proxy.run(u"UPDATE mysql_servers SET hostname = 'y' WHERE hostgroup_id = 30"_s);
        proxy.refused = u"LOAD"_s;
        QCOMPARE(proxy.deliver(shop("b")), u"refused"_s);
        QCOMPARE(proxy.rows({}), u"10b 30y"_s);
    }

    void anEditThatCannotBePutBackBlocksNoLaterFailover()
    {
        Proxy proxy(u"(10, 'a')"_s);
        proxy.run(u"INSERT INTO mysql_servers (hostgroup_id, hostname) VALUES (30, 'y')"_s);
        proxy.refused = u"REPLACE INTO mysql_servers (comment, hostgroup_id, hostname, port, status, use_ssl, weight) "
                        "VALUES ('', 30"_s;
        const auto node = proxy.open();
        QCOMPARE(after(proxy, *node, shop("b")), u"refused"_s);
        QCOMPARE(after(proxy, *node, shop("c")), u"10c"_s);
    }

    void aPairOfTheMonitorIsNotUsedTheWrongWayRound()
    {
        Proxy proxy(u"(10, 'a'), (20, 'b')"_s);
        proxy.startMonitor();
        proxy.options.writerHostgroups = {{u"shop"_s, 20}};
        QVERIFY(proxy.deliver(shop("a")).startsWith(u"hostgroup 20 is for readers in mysql_replication_hostgroups"));
        proxy.options.writerHostgroups = {{u"shop"_s, 30}};
        proxy.options.readerHostgroups = {{u"shop"_s, 10}};
        QVERIFY(proxy.deliver(shop("a")).startsWith(u"hostgroup 10 is for writers in mysql_replication_hostgroups"));
        QCOMPARE(proxy.loads, 0);
    }

    void aWriterThatIsShunnedWhileItIsDownIsNoFaultOfTheProxy()
    {
        Proxy proxy(u"(10, 'a')"_s);
        proxy.run(u"UPDATE runtime_mysql_servers SET status = 'SHUNNED'"_s);
        PublishedMaster entry = shop("a");
        entry.isMasterUnavailable = true;
        QCOMPARE(proxy.trouble(entry), QString());
    }

    void aFormerReaderWithPinnedSessionsIsRemovedAfterItsTime()
    {
        BATON_NEEDS_TIME_JUMPS();
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b'), (20, 'c')"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        proxy.run(u"INSERT INTO stats_mysql_connection_pool VALUES (20, 'c', 3306, 1, 0, 0, 0), "
                  "(20, 'b', 3306, 1, 0, 0, 0)"_s);
        const auto node = proxy.open();
        QCOMPARE(after(proxy, *node, shop("a", {db("b"), db("c")})), u"10a 20aOFFLINE_SOFT 20b 20c"_s);
        VirtualTime::pass(1min);
        for (int round = 0; round < 2; ++round) {
            QCOMPARE(after(proxy, *node, shop("a", {db("b")})), u"10a 20aOFFLINE_SOFT 20b 20cOFFLINE_SOFT"_s);
            VirtualTime::pass(3s);
        }
        QCOMPARE(after(proxy, *node, shop("a", {db("b")})), u"10a 20aOFFLINE_SOFT 20b"_s);
        QCOMPARE(proxy.rows({}, u"hostname || status"_s), u"aOFFLINE_SOFT aONLINE bONLINE cOFFLINE_HARD"_s);
    }

    void aNewReaderGetsTheSettingsOfAnotherOneAndAWeight()
    {
        for (const int weight : {0, 7}) {
            Proxy proxy(u"(10, 'a'), (20, 'b')"_s, u"weight = %1, comment = 'b' WHERE hostname = 'b'"_s.arg(weight));
            proxy.options.readerHostgroups = {{u"shop"_s, 20}};
            QCOMPARE(proxy.deliver(shop("a", {db("c")}), u"hostname || weight || comment"_s),
                     u"a1 b%1b c%2"_s.arg(weight).arg(std::max(1, weight)));
        }
    }

    void theMasterServesReadsWhileTheReadersAreShunnedAndForAWhileAfterwards()
    {
        BATON_NEEDS_TIME_JUMPS();
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        const auto node = proxy.open();
        PublishedMaster entry = shop("a", {db("b")});
        QCOMPARE(after(proxy, *node, entry), u"10a 20aOFFLINE_SOFT 20b"_s);
        proxy.run(u"UPDATE runtime_mysql_servers SET status = 'SHUNNED' WHERE hostname = 'b'"_s);
        entry.isMasterUnavailable = true;
        QCOMPARE(after(proxy, *node, entry), u"10a 20aOFFLINE_SOFT 20bSHUNNED"_s);
        entry.isMasterUnavailable = false;
        for (const QString &rows : {u"10a 20a 20b"_s, u"10a 20a 20b"_s, u"10a 20aOFFLINE_SOFT 20b"_s}) {
            QCOMPARE(after(proxy, *node, entry), rows); // the load has lifted the shunning
            VirtualTime::pass(10s);
        }
    }

    void theMasterServesReadsWhileNoReaderHasAWeightAndGetsOneMeanwhile()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b'), (20, 'c')"_s,
                    u"weight = 0, comment = 'x' WHERE hostgroup_id = 20 AND hostname <> 'c'"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        const QString columns = u"hostgroup_id || hostname || weight || replace(status, 'ONLINE', '') || comment"_s;
        for (const InstanceKey &reader : {db("b"), db("a")}) {
            QVERIFY(proxy.deliver(shop("a", {reader}), columns).startsWith(u"10a1 20a1[Baton: was weight 0]x 20b0"));
            QCOMPARE(proxy.trouble(shop("a", {reader})), QString());
            QCOMPARE(proxy.deliver(shop("a", {db("b"), db("c")}), columns), u"10a1 20a0OFFLINE_SOFTx 20b0x 20c1"_s);
        }
    }

    void aReaderHostgroupInWhichEvenTheMasterIsShunnedIsReported()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s);
        proxy.options.readerHostgroups = {{u"shop"_s, 20}};
        proxy.run(u"UPDATE runtime_mysql_servers SET status = 'SHUNNED' WHERE hostgroup_id = 20"_s);
        QVERIFY(proxy.trouble(shop("a", {db("b")})).startsWith(u"no server of hostgroup 20 gets reads"));
    }

    void aDrainedServerLeavesEachHostgroupThatHasAnotherOneAndTheRestIsNamed()
    {
        Proxy proxy(u"(10, 'a'), (30, 'b'), (30, 'c'), (40, 'c')"_s);
        PublishedMaster entry = shop("a");
        entry.replicaNames = {db("b"), db("c")};
        entry.drainedNames = {{db("c"), {db("c")}}};
        const auto node = proxy.open();
        QCOMPARE(after(proxy, *node, entry), u"10a 30b 30cOFFLINE_SOFT 40c"_s);
        QVERIFY(
            troubleIn(node->checkDrained(entry, db("c"))).startsWith(u"hostgroup 40 still sends traffic to c:3306"));

        proxy.run(u"UPDATE mysql_servers SET status = 'OFFLINE_SOFT' WHERE hostgroup_id = 40"_s);
        proxy.copyTo(u"runtime_"_s);
        entry.drainedNames.insert(db("b"), {db("b")});
        QCOMPARE(after(proxy, *node, entry), u"10a 30b 30cOFFLINE_SOFT 40cOFFLINE_SOFT"_s);
        QVERIFY(node->checkDrained(entry, db("c")).ok() && !node->checkDrained(entry, db("b")).ok());

        entry.drainedNames.clear();
        entry.replicaNames.remove(db("c"));
        QCOMPARE(after(proxy, *proxy.open(), entry), u"10a 30b 30cOFFLINE_SOFT 40cOFFLINE_SOFT"_s);
        entry.replicaNames << db("c");
        QCOMPARE(after(proxy, *proxy.open(), entry), u"10a 30b 30c 40cOFFLINE_SOFT"_s);
        QCOMPARE(proxy.rows(u"disk_"_s, u"comment"_s).trimmed(), QString());
    }

    void theReadersStayWhileTheMasterIsInDoubt()
    {
        for (const auto doubt : {&PublishedMaster::isWithdrawn, &PublishedMaster::onlyRestores}) {
            Proxy proxy(u"(10, 'a'), (20, 'b')"_s);
            proxy.options.readerHostgroups = {{u"shop"_s, 20}};
            PublishedMaster entry = shop("a", {db("c")});
            entry.*doubt = true;
            QVERIFY(after(proxy, *proxy.open(), entry).endsWith(u"20b"));
        }
    }

    void aSwitchoverCountsUsedConnectionsAndAsksForTheirClientsOnlyIfNeeded()
    {
        Proxy proxy(u"(10, 'a')"_s);
        proxy.run(u"INSERT INTO stats_mysql_connection_pool VALUES (10, 'a', 3306, 2, 0, 0, 0), "
                  "(20, 'b', 3306, 5, 0, 0, 0)"_s);
        proxy.run(u"CREATE TABLE stats_mysql_processlist AS SELECT 'app' user, 'web' cli_host, 7 cli_port, "
                  "'proxy' l_srv_host, 8 l_srv_port, 5000 time_ms, 10 hostgroup, 'a' srv_host"_s);
        for (const bool withDetails : {false, true}) {
            const QList<ProxySession> open = proxy.open()->sessions(shop("a"), withDetails).valueOr({});
            QCOMPARE(open.size(), 2);
            QCOMPARE(open.first().client, withDetails ? u"app@web:7"_s : QString());
        }
    }

    void onlyTheChangedRowsAreWrittenAndADeletedOneDoesNotReturn()
    {
        Proxy proxy(u"(10, 'a'), (30, 'x')"_s);
        proxy.run(
            u"INSERT INTO runtime_mysql_servers (hostgroup_id, hostname, status) VALUES (30, 'y', 'OFFLINE_HARD')"_s);
        QCOMPARE(proxy.deliver(shop("b")), u"10b 30x"_s);
        QCOMPARE(proxy.rows(u"disk_"_s), u"10b 30x"_s);
        QCOMPARE(proxy.statements.filter(u"REPLACE"_s).size(), 1);
    }

    void aMasterThatIsMissingOnlyAtRuntimeIsLoadedAgain()
    {
        Proxy proxy(u"(10, 'a')"_s);
        proxy.copyTo(u"disk_"_s);
        proxy.run(u"DELETE FROM runtime_mysql_servers"_s);
        QCOMPARE(proxy.deliver(shop("a")), u"10a"_s);
    }

    void aRestartOfTheProxyDoesNotBringAHoldBack()
    {
        Proxy proxy(u"(10, 'a')"_s);
        proxy.copyTo(u"disk_"_s);
        PublishedMaster held = shop("a");
        held.isHeld = true;
        QCOMPARE(proxy.deliver(held, u"status"_s), u"OFFLINE_SOFT"_s);
        QCOMPARE(proxy.rows(u"disk_"_s, u"status"_s), u"ONLINE"_s);
    }

    void aRollbackDoesNotRestoreTheMasterOfAnotherCluster()
    {
        Proxy proxy(u"(10, 'a'), (30, 'x')"_s);
        proxy.options.writerHostgroups.insert(u"blog"_s, 30);
        PublishedMaster blog{u"blog"_s, db("x")}, restored = shop("a");
        blog.isWithdrawn = restored.onlyRestores = true;
        QCOMPARE(proxy.deliver(blog), u"10a"_s);
        QCOMPARE(proxy.deliver(restored), u"10a"_s);
    }

    void anOfflineStandbyComesOnlineAsTheMasterAndOnlyANewMasterLeavesTheReaders()
    {
        for (const auto &[master, rows] : {std::pair("a", u"10a 20a 20b"_s), std::pair("b", u"10b 20a"_s)}) {
            Proxy proxy(u"(10, 'a'), (10, 'b'), (20, 'a'), (20, 'b')"_s,
                        u"status = 'OFFLINE_SOFT' WHERE hostgroup_id = 10 AND hostname = 'b'"_s);
            proxy.options = {{}, {}, {}, {}, 10, 20};
            QCOMPARE(after(proxy, *proxy.open(), shop(master)), rows);
        }
    }

    void besideTheMonitorAnOldMasterGetsReadsOnlyIfItWasHeld()
    {
        for (const bool wasHeld : {false, true}) {
            Proxy proxy(u"(10, 'a'), (20, 'b')"_s);
            proxy.startMonitor();
            PublishedMaster before = shop("a");
            before.isHeld = wasHeld;
            proxy.deliver(before);
            QCOMPARE(after(proxy, *proxy.open(), shop("b")), wasHeld ? u"10b 20a 20b"_s : u"10b 20aOFFLINE_SOFT 20b"_s);
        }
    }

    void theReaderRowOfAReplacedMasterKeepsItsWeightAndNotesItsFormerStatus()
    {
        Proxy proxy(u"(10, 'a'), (20, 'a'), (20, 'b')"_s, u"weight = 7 WHERE hostgroup_id = 20"_s);
        proxy.startMonitor();
        PublishedMaster entry = shop("b");
        entry.replacedNames = {db("a")};
        QCOMPARE(proxy.deliver(entry), u"10b 20b"_s);
        QCOMPARE(proxy.rows({}, u"hostname || weight || comment"_s),
                 u"a7[Baton failover: was ONLINE, weight 7, writers 10] b1 b7"_s);
    }

    void foreignRowsAreNoSignOfSwappedKeys()
    {
        QCOMPARE(Proxy(u"(10, 'a'), (10, 'x'), (30, 'y')"_s).deliver(shop("b")), u"10b 10x 30y"_s);
    }

    void aServerThatWasForgottenIsStillTheClustersOwn()
    {
        Proxy proxy(u"(10, 'a')"_s);
        const auto node = proxy.open();
        QCOMPARE(after(proxy, *node, shop("a")), u"10a"_s);
        PublishedMaster entry = shop("b");
        entry.memberNames.remove(db("a"));
        QCOMPARE(after(proxy, *node, entry), u"10b"_s);
    }

    void namesAreResolvedBeforeAFailoverNeedsThem()
    {
        std::atomic<bool> isResolved = false;
        Proxy proxy(u"(10, 'a'), (20, 'b.dns')"_s);
        proxy.resolve = [&isResolved](const QString &host) {
            isResolved = isResolved || host == u"b.dns";
            return QStringList();
        };
        const auto node = proxy.open();
        QVERIFY(node->checkRoute({}, shop("a")).ok());
        QTRY_VERIFY(isResolved);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstProxySqlRounds)
#include "tst_proxysqlrounds.moc"
