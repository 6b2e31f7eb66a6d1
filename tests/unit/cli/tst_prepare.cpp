// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/verbs/verb.h"
#include "tests/unit/cli/preparesite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// `baton prepare` on servers in memory.
class TstPrepare : public QObject
{
    Q_OBJECT

    using Site = PrepareSite;
    struct Case {
        QString text; ///< a part of the error
        std::function<void(Site &)> arrange;
        QString words = u"--yes"_s;
        int exitCode = kExitFatal;
    };

    /// Each case begins with a key, and a variable on each server, that need a change.
    static void checkRefusals(const QList<Case> &cases)
    {
        for (const auto &[text, arrange, words, exitCode] : cases) {
            Site site;
            site.keys.remove(u"Durability");
            site.set(u"a b c"_s, u"sync_binlog"_s, u"0"_s);
            if (arrange)
                arrange(site);
            const int code = site.run(words);
            QVERIFY2(site.err.contains(text), qPrintable(text + u" is not in: "_s + site.err));
            QCOMPARE(code, exitCode);
            QCOMPARE(site.done, QStringList());
            QCOMPARE(Site::read(u"conf.json"_s).toUtf8(), QJsonDocument(site.keys).toJson());
        }
    }
    /// Runs the change to GTID, which has to stop with that error, and after that statement.
    static void checkStops(Site &site, const QString &error, const QString &last)
    {
        site.switchGtidOff();
        QCOMPARE(site.run(), kExitFatal);
        QVERIFY2(site.err.contains(error), qPrintable(site.err));
        QVERIFY(site.err.endsWith(u"\nThen run baton prepare again; it goes on from here.\n"));
        QCOMPARE(site.done.value(site.done.size() - 1), last);
        QVERIFY(!site.out.contains(u"steps are done"));
    }
    static void addCluster(Site &site, const QByteArray &alias)
    {
        site.add(u"x"_s);
        site.configure(
            QByteArray(R"("DiscoverySeeds": ["a", "x"], "ClusterNameToAlias": {"^a": "shop", "^x": "ALIAS"})")
                .replace("ALIAS", alias));
    }
    static void addUnknownReader(Site &site)
    {
        site.replies[u"Binlog Dump"_s] = {{{ResultSet({u"host"_s}, {{QString()}, {QString()}, {QString()}})}, {}}};
    }
    static void stopReplica(Site &site, const QString &host)
    {
        site.fleet.with(host, [](MemoryServer &server) { server.stopReplication(false, true); });
    }
    static void delay(Site &site, const QString &host)
    {
        site.fleet.with(host, [](MemoryServer &server) { server.lag = 1s; });
    }
    static inline const QString kPrepared =
        u"The servers are prepared. baton status shows whether the cluster is protected.\n"_s;
    static inline const QString kChangeOfB =
        u"b: STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION=1; START REPLICA;"_s;
    static inline const QString kRestart =
        u"\nBaton's steps are done. Restart its service: sudo systemctl restart baton\n"_s;
    static inline const QString kGtidChange =
        u"Warning: With GTID on, older backups can no longer be rolled forward, and a replica that is made from one lacks rows without an error. Take a new backup afterwards.\n\n"
        "a:3306: SET GLOBAL enforce_gtid_consistency=WARN;\n"
        "Waiting 3 s for statements that violate GTID consistency.\n"
        "b:3306: SET PERSIST enforce_gtid_consistency=ON;\n"
        "c:3306: SET PERSIST enforce_gtid_consistency=ON;\n"
        "a:3306: SET PERSIST enforce_gtid_consistency=ON;\n"
        "b:3306: SET PERSIST gtid_mode=OFF_PERMISSIVE;\n"
        "c:3306: SET PERSIST gtid_mode=OFF_PERMISSIVE;\n"
        "a:3306: SET PERSIST gtid_mode=OFF_PERMISSIVE;\n"
        "b:3306: SET PERSIST gtid_mode=ON_PERMISSIVE;\n"
        "c:3306: SET PERSIST gtid_mode=ON_PERMISSIVE;\n"
        "a:3306: SET PERSIST gtid_mode=ON_PERMISSIVE;\n"
        "Waiting for the transactions without a GTID on a:3306.\n"
        "Waiting for b:3306 to catch up.\n"
        "Waiting for c:3306 to catch up.\n"
        "b:3306: SET PERSIST gtid_mode=ON;\n"
        "c:3306: SET PERSIST gtid_mode=ON;\n"
        "a:3306: SET PERSIST gtid_mode=ON;\n"
        "b:3306: STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION=1; START REPLICA;\n"
        "c:3306: STOP REPLICA; CHANGE REPLICATION SOURCE TO SOURCE_AUTO_POSITION=1; START REPLICA;\n"_s;

private Q_SLOTS:
    void refusesAWrongRequest()
    {
        checkRefusals({
            {u"--observe: "_s, {}, u"--yes --observe soon"_s, kExitUsage},
            {u"--proxy takes only haproxy"_s, {}, u"--yes --proxy proxysql"_s, kExitUsage},
            {u"--admin-password-file: "_s, {}, u"--yes --admin-password-file missing"_s},
            {u"Nothing was changed. Add --yes"_s, {}, {}, verbs::kExitNotConfirmed},
            {u"Name one of these clusters: shop."_s, {}, u"blog --yes"_s},
            {u"Name one of these clusters: "_s, [](Site &s) { addCluster(s, "blog"); }},
            {u"has no login for the servers"_s, [](Site &s) { s.keys.remove(u"MySQLTopologyUser"); }},
            {u"gives a:3306 no alias"_s, [](Site &s) { s.keys.remove(u"ClusterNameToAlias"); }},
        });
    }

    void refusesAClusterThatIsNotWhole()
    {
        const auto hang = [](MemoryServer &server) { server.hangs = true; };
        const auto hideReader = [](Site &s) {
            s.switchGtidOff();
            addUnknownReader(s);
        };
        checkRefusals({
            {u"c denies the login.\nNothing was changed."_s, [](Site &s) { s.deniesAdmin = u"c"_s; }},
            {u"not all servers replicate from one master"_s, [](Site &s) { addCluster(s, "shop"); }},
            {u"Fix this first:\n  CRITICAL unreachable: c:3306"_s, [&](Site &s) { s.fleet.with(u"c"_s, hang); }},
            {u"Fix this first:\n  WARNING replication-stopped: c:3306"_s, [](Site &s) { stopReplica(s, u"c"_s); }},
            {u"Fix this first:\n  WARNING binlog-readers: a:3306"_s, hideReader},
            {u"Access denied."_s, [](Site &s) { s.refuse(u"AS who"_s); }},
        });
    }

    void goesOnIfAnIoThreadIsOnlyBeingRestarted()
    {
        Site site;
        site.fleet.with(u"c"_s, [](MemoryServer &server) { server.stopReplication(true, false); });
        site.before[u"sleep"_s] = [&site] {
            site.fleet.with(u"c"_s, [](MemoryServer &server) { server.startReplication(true, false); });
        };
        QVERIFY2(site.run() == kExitDone, qPrintable(site.err));
        QCOMPARE(site.out, kPrepared);
    }

    void refusesIfTheServersChangeWhileItAsks()
    {
        const auto meanwhile = [](const std::function<void(Site &)> &change) {
            return [change](Site &s) { s.before[u"AS who"_s] = [&s, change] { change(s); }; };
        };
        const auto switchOver = [](Site &s) {
            s.fleet.with(u"b"_s, [](MemoryServer &server) { server.link = {}; });
            s.moveBelow(u"a"_s, u"b"_s);
            s.moveBelow(u"c"_s, u"b"_s);
            s.set(u"a"_s, u"read_only"_s, u"ON"_s);
            s.fleet.with(u"b"_s, [](MemoryServer &server) { server.variables[u"read_only"_s] = u"OFF"_s; });
        };
        const QString changed = u"Nothing was changed, because the servers have changed meanwhile."_s;
        checkRefusals({
            {changed, meanwhile(switchOver)},
            {changed, meanwhile([](Site &s) { s.set(u"b"_s, u"sync_binlog"_s, u"1"_s); })},
            {u"replication-stopped"_s, meanwhile([](Site &s) { stopReplica(s, u"b"_s); })},
        });
    }

    void leavesAPreparedClusterAloneAndGivesNoOtherThePassword()
    {
        Site site;
        addCluster(site, "blog");
        for (const QString &words : {u"shop"_s, u"shop --dry-run"_s}) {
            QCOMPARE(site.run(words), kExitDone);
            COMPARE_TEXT(site.out, kPrepared);
        }
        QCOMPARE(site.done, QStringList());
        QCOMPARE(site.knowAdmin, QSet({u"a"_s, u"b"_s, u"c"_s}));
        QVERIFY(!QFile::exists(u"conf.json.before-init.1"_s));
    }

    void anUnknownBinlogReaderIsNoObstacleIfGtidIsOn()
    {
        Site site;
        addUnknownReader(site);
        site.set(u"b"_s, u"sync_binlog"_s, u"0"_s);
        QCOMPARE(site.run(), verbs::kExitStepsLeft);
        QCOMPARE(site.done, QStringList{u"b: SET PERSIST sync_binlog=1;"_s});
    }

    void switchesGtidOnStageByStageWithTheMasterLast()
    {
        Site site;
        site.moveBelow(u"c"_s, u"b"_s);
        site.switchGtidOff();
        delay(site, u"b"_s);
        delay(site, u"c"_s);
        site.before[u"a: SET PERSIST gtid_mode=ON_PERMISSIVE"_s] = [&site] { site.fleet.write(u"a"_s); };
        site.reply(u"'Ongoing_anonymous"_s, u"Value"_s, {u"2"_s, u"1"_s, u"0"_s});
        QCOMPARE(site.run(), kExitDone);
        QVERIFY(site.out.startsWith(
            u"Baton will take these steps. The master stays writable. Persisted values override my.cnf.\n\n1. "));
        COMPARE_TEXT(site.out.mid(site.out.indexOf(u"Warning: ")),
                     kGtidChange + kRestart + u"GTID is on. Take a new backup now.\n"_s + kPrepared);
        QCOMPARE(site.done, site.out.remove(u":3306"_s).split(u'\n').filter(QRegularExpression(u"^[abc]: "_s)));
        QCOMPARE(site.fleet.picture(), u"a* b<a c<b"_s);
        QCOMPARE(site.run({}), kExitDone);
        COMPARE_TEXT(site.out, kPrepared);
    }

    void switchesGtidOnForCoMasters()
    {
        Site site;
        site.moveBelow(u"a"_s, u"b"_s);
        site.switchGtidOff();
        site.run(); // the exit code tells of other remedies
        QVERIFY2(site.out.contains(u"GTID is on."), qPrintable(site.out + site.err));
    }

    void aDryRunShowsThePlanAndChangesNothing()
    {
        Site site;
        site.keys.remove(u"Durability");
        site.set(u"b"_s, u"sync_binlog"_s, u"0"_s);
        site.comment = "// of the DBAs\n";
        QCOMPARE(site.run(u"--dry-run --yes"_s), kExitDone);
        COMPARE_TEXT(site.out,
                     u"Baton will set these keys in conf.json:\n"
                     "  \"Durability\": {\n"
                     "    \"alias=shop\": \"lossless\"\n"
                     "  }\n\n"
                     "Comments other than \"#\" keys will remain only in the backup of that file.\n\n"
                     "Baton will take these steps. The master stays writable. Persisted values override my.cnf.\n\n"
                     "1. Run this on b:3306:\n"
                     "    SET PERSIST sync_binlog=1;\n\n"_s);
        QCOMPARE(site.run(u"--dry-run --json"_s), kExitDone);
        QCOMPARE(site.json().value(u"steps")[0][u"lines"][0].toString(), u"SET PERSIST sync_binlog=1;"_s);
        QCOMPARE(site.done, QStringList());
        QVERIFY(!Site::read(u"conf.json"_s).contains(u"Durability"));
    }

    void warnsThatAPolicyLowersTheWaitCount()
    {
        Site site;
        site.keys.remove(u"Durability");
        site.set(u"a"_s, u"rpl_semi_sync_source_wait_for_replica_count"_s, u"2"_s);
        QCOMPARE(site.run(u"--dry-run"_s), kExitDone);
        QVERIFY2(site.out.contains(u"is set to wait for 2 replicas"), qPrintable(site.out));
    }

    void writesTheKeysBeforeItChangesAServer()
    {
        Site site;
        site.keys.remove(u"Durability");
        site.configure(R"("RecoverMasterClusterFilters": ["*"])");
        site.set(u"b"_s, u"sync_binlog"_s, u"0"_s);
        site.refuse(u"SET PERSIST"_s);
        QCOMPARE(site.run(u"--yes --proxy haproxy"_s), kExitFatal);
        const QJsonValue written = QJsonDocument::fromJson(Site::read(u"conf.json"_s).toUtf8()).object();
        QCOMPARE(written[u"Durability"][u"alias=shop"].toString(), u"lossless"_s);
        QCOMPARE(written[u"HAProxyWriterServers"][u"shop"].toString(), u"shop/master"_s);
        QCOMPARE(written[u"RecoverIntermediateMasterClusterFilters"][0].toString(), u"alias=shop"_s);
        QVERIFY(written[u"RejoinOldMaster"].toBool());
        QVERIFY(site.out.contains(u"The keys are written. The previous file is conf.json.before-init.1.\n"));
        QVERIFY(!site.out.contains(u"Comments"));
        QCOMPARE(Site::read(u"conf.json.before-init.1"_s).toUtf8(), QJsonDocument(site.keys).toJson());
    }

    void onlyAClusterWithAPolicyIsSetToRepairItself()
    {
        for (const QByteArray &policy : QByteArrayList{"lossless", "unmanaged"}) {
            Site site;
            site.configure(QByteArray(R"("RecoverMasterClusterFilters": ["*"], "Durability": {"alias=shop": "POLICY"})")
                               .replace("POLICY", policy));
            QCOMPARE(site.run(u"--dry-run"_s), kExitDone);
            QCOMPARE(site.out.contains(u"RecoverIntermediateMasterClusterFilters"), policy == "lossless");
        }
    }

    void grantsWhatBatonsAccountLacksOnTheMasterOnly()
    {
        Site site;
        site.replies[u"SHOW GRANTS"_s] = {
            {{ResultSet({u"Grants"_s}, {{u"GRANT PROCESS ON *.* TO `baton`@`%`"_s}})}, {}}};
        QCOMPARE(site.run(), kExitDone);
        QVERIFY2(site.done.contains(u"a: GRANT RELOAD ON *.* TO 'baton'@'%'"_s), qPrintable(site.done.join(u'\n')));
        QCOMPARE(site.done.filter(u"a: GRANT "_s), site.done);
        QCOMPARE(site.done.filter(u" PROCESS "_s), QStringList());
        QVERIFY(site.out.startsWith(u"Baton will run this on the master:\n"_s
                                    + site.done.join(u'\n').replace(u"a: "_s, u"    "_s)));
        QVERIFY(site.out.endsWith(kRestart + kPrepared));
    }

    void leavesMyCnfAndRestartsToAPerson()
    {
        Site site(Flavor::MariaDB);
        site.set(u"a b c"_s, u"sync_binlog"_s, u"0"_s);
        site.fleet.with(u"a"_s, [](MemoryServer &server) { server.says[u"log_replica_updates"_s] = u"0"_s; });
        QCOMPARE(site.run(), verbs::kExitStepsLeft);
        const QString steps =
            u"\n1. Add these lines at the end of my.cnf on a:3306, b:3306, c:3306:\n"
            "    [mysqld]\n"
            "    log_slave_updates=ON\n"
            "    rpl_semi_sync_master_enabled=OFF\n"
            "    rpl_semi_sync_slave_enabled=OFF\n"
            "    sync_binlog=1\n\n"
            "2. Let a replica take over from a:3306. Applications must be able to follow, as through a proxy:\n"
            "    sudo baton switchover shop\n\n"
            "3. Restart a:3306, which is now a replica.\n"
            "    sudo systemctl restart mariadb\n"_s;
        const QString announced = u"These steps will be left for you:\n"_s + steps;
        const QString left =
            u"These steps are left for you. Afterwards, baton prepare shows whether any remain.\n"_s + steps;
        QVERIFY2(site.out.contains(announced) && site.out.endsWith(kRestart + left), qPrintable(site.out));
        QCOMPARE(site.run({}), verbs::kExitStepsLeft);
        COMPARE_TEXT(site.out, left);
        QCOMPARE(site.run(u"--dry-run"_s), kExitDone);
        COMPARE_TEXT(site.out, announced + u'\n');
        QCOMPARE(site.done, u"b: %1,c: %1,a: %1"_s.arg(u"SET GLOBAL sync_binlog=1;").split(u','));
    }

    void enablesSemiSyncOnTheMasterOnlyOnceAReplicaAcknowledges()
    {
        Site site;
        site.configure(R"("Durability": {"alias=shop": "unmanaged"})");
        site.reply(u"LIKE 'Rpl_semi_sync_%_clients'"_s, u"Value"_s, {u"0"_s, u"0"_s, u"1"_s});
        QCOMPARE(site.run(), verbs::kExitStepsLeft);
        QVERIFY2(site.out.contains(u"Waiting for the semi-sync replicas of a:3306.\na:3306: SET GLOBAL rpl_semi_sync_"),
                 qPrintable(site.out));
        QCOMPARE(site.done.last(), u"a: SET GLOBAL rpl_semi_sync_source_enabled=ON;"_s);
    }

    void stopsUnlessItKnowsThatNoStatementViolatesGtid()
    {
        for (const auto &[raised, error] : {std::pair(u"1"_s, u"Statements on a:3306 violate GTID consistency"_s),
                                            {QString(), u"a:3306 does not count violations"_s}}) {
            Site site;
            site.reply(u"SUM_ERROR_RAISED"_s, u"raised"_s, QStringList(10, u"0"_s) << raised);
            checkStops(site, error, u"a: SET GLOBAL enforce_gtid_consistency=WARN;"_s);
        }
    }

    void stopsIfAReplicaCannotCatchUp()
    {
        Site site;
        site.before[u"'Ongoing_anonymous"_s] = [&site] { stopReplica(site, u"c"_s); };
        checkStops(site, u"c:3306 has stopped replicating."_s, u"a: SET PERSIST gtid_mode=ON_PERMISSIVE;"_s);
    }

    void stopsIfAServerChangesItsRole()
    {
        Site site;
        site.before[u"sleep"_s] = [&site] { site.fleet.with(u"c"_s, [](MemoryServer &server) { server.link = {}; }); };
        checkStops(site, u"c:3306 has changed its role meanwhile."_s, u"b: SET PERSIST enforce_gtid_consistency=ON;"_s);
    }

    void stopsNoFurtherReplicaIfTheSourceRefusesOne()
    {
        Site site;
        site.before[u"b: START REPLICA"_s] = [&site] {
            site.before[u"sleep"_s] = [&site] { stopReplica(site, u"b"_s); };
        };
        checkStops(site, u"b:3306 does not replicate"_s, kChangeOfB);
    }

    void startsAReplicaAgainIfItsChangeFails()
    {
        Site site;
        site.refuse(u"CHANGE REPLICATION"_s);
        checkStops(site, u"Access denied."_s, u"b: START REPLICA;"_s);
        QCOMPARE(site.fleet.picture(), u"a* b<a c<a"_s);
    }

    void restoresSuperReadOnlyIfAPluginCannotBeInstalled()
    {
        Site site;
        site.fleet.with(u"b"_s,
                        [](MemoryServer &server) { server.variables.erase(u"rpl_semi_sync_source_enabled"_s); });
        site.refuse(u"INSTALL PLUGIN"_s);
        QCOMPARE(site.run(), kExitFatal);
        QCOMPARE(site.done.mid(1), QStringList{u"b: SET GLOBAL super_read_only=ON;"_s});
        QVERIFY(site.fleet.state(u"b"_s).isOn(u"super_read_only"_s));
    }

    void doesNotRepeatAStatementThatFails()
    {
        Site site;
        site.set(u"a b c"_s, u"sync_binlog"_s, u"0"_s);
        site.refuse(u"b: SET PERSIST"_s);
        QCOMPARE(site.run(), kExitFatal);
        QCOMPARE(site.done, QStringList{u"b: SET PERSIST sync_binlog=1;"_s});
    }

    void anInterruptEndsItAfterTheLineAndTheNextRunGoesOn()
    {
        for (const auto &[moment, last] : {std::pair(u"sleep"_s, u"a: SET GLOBAL enforce_gtid_consistency=WARN;"_s),
                                           {u"b: STOP REPLICA"_s, kChangeOfB}}) {
            Site site;
            site.before[moment] = [] { (void)std::raise(SIGINT); };
            checkStops(site, u"Interrupted."_s, last);
            QCOMPARE(site.fleet.picture(), u"a* b<a c<a"_s);
            QCOMPARE(site.run(), kExitDone);
            QCOMPARE(site.done.filter(u"gtid_mode=ON;"_s).size(), 3);
            QCOMPARE(site.done.filter(u"AUTO_POSITION=1"_s).size(), 2);
        }
    }
};

BATON_TEST(TstPrepare)
#include "tst_prepare.moc"
