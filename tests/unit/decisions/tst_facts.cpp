// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/analysis/analyzer.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

Facts factsOf(const FleetBuilder &fleet, const QString &name, const Policy &policy = {})
{
    const Cluster cluster = fleet.cluster();
    return countFacts(cluster, *cluster.find(keyOf(name)), policy);
}

} // namespace

class TstFacts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void countsReplicas()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1"));
        fleet.replica(QStringLiteral("r2")).fails();
        fleet.replica(QStringLiteral("r3")).threads(ThreadState::Other, ThreadState::Running).ioError(2003);
        fleet.replica(QStringLiteral("r4")).downtimed().with([](Server &server) {
            server.instance.lagSeconds = 11;
            server.instance.replication.sqlDelay = 5;
            server.instance.gtidErrant = QStringLiteral("x:1");
        });
        fleet.replica(QStringLiteral("r5"), QStringLiteral("r1"));
        const Facts facts = factsOf(fleet, QStringLiteral("m"));
        QVERIFY(facts.isMaster && facts.isClusterMaster && facts.lastCheckValid);
        QCOMPARE(facts.countReplicas, 4);
        QCOMPARE(facts.countValidReplicas, 3);
        QCOMPARE(facts.countValidReplicatingReplicas, 2);
        QCOMPARE(facts.countReplicasFailingToConnectToMaster, 1);
        QCOMPARE(facts.countDowntimedReplicas, 1);
        QCOMPARE(facts.countLaggingReplicas, 1);
        QCOMPARE(facts.countDelayedReplicas, 1);
        QCOMPARE(facts.countLoggingReplicas, 4);
        QCOMPARE(facts.countRowBasedLoggingReplicas, 4);
        QCOMPARE(facts.countDistinctMajorVersionsLoggingReplicas, 1);
        QVERIFY(facts.mySqlGtidImmediateTopology && !facts.mariaDbGtidImmediateTopology);
        QCOMPARE(facts.maxReplicaGtidErrant, QString());
        QVERIFY(!facts.allReplicasDowntimed);
        QCOMPARE(facts.replicas.size(), 4);
        QCOMPARE(facts.clusterDomain, facts.clusterName);
    }

    void countsWhatReplicasHave()
    {
        const auto having = [](int semiSync, const QString &mode, const QString &errant) {
            return [=](Server &server) {
                server.instance.semiSync.replicaEnabled = semiSync != 0;
                server.instance.gtidMode = mode;
                server.instance.gtidErrant = errant;
            };
        };
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).with(having(1, QStringLiteral("ON"), {}));
        fleet.replica(QStringLiteral("r2")).with(having(1, QStringLiteral("OFF"), QStringLiteral("x:1")));
        fleet.replica(QStringLiteral("r3")).with(having(0, QStringLiteral("ON"), QStringLiteral("x:2")));
        const Facts facts = factsOf(fleet, QStringLiteral("m"));
        QCOMPARE(facts.countSemiSyncReplicasEnabled, 2);
        QCOMPARE(facts.minReplicaGtidMode, QStringLiteral("OFF"));
        QCOMPARE(facts.maxReplicaGtidMode, QStringLiteral("ON"));
        QCOMPARE(facts.maxReplicaGtidErrant, QStringLiteral("x:2"));
        QVERIFY(!facts.binlogServerImmediateTopology);
    }

    /// A replica without GTID that was attached at the end of the master's log has skipped what it lacked. Only the
    /// GTID sets show that.
    void knowsReplicasThatHavePassedOverTransactions()
    {
        const QString master = ServerBuilder::uuid(1);
        const auto lacking = [&](const QString &has, qint64 executed, const std::function<void(Server &)> &change) {
            FleetBuilder fleet;
            fleet.master(QStringLiteral("m")).gtids(master + QStringLiteral(":1-100")).with([](Server &server) {
                server.instance.binlog = {QStringLiteral("bin.000001"), 1000};
            });
            fleet.replica(QStringLiteral("r")).gtids(master + has).with([&](Server &server) {
                server.instance.replication.gtidUse = GtidUse::None;
                server.instance.replication.read =
                    server.instance.replication.executed = {QStringLiteral("bin.000001"), executed};
                change(server);
            });
            return factsOf(fleet, QStringLiteral("m")).incompleteReplicas.join(u' ');
        };
        const auto none = [](Server &) {};
        QCOMPARE(lacking(QStringLiteral(":60-100"), 1000, none), QString()); // a copy that was made without its GTIDs
        QCOMPARE(lacking(QStringLiteral(":1-70:90-95"), 900, none), QStringLiteral("r:3306 (%1:71-89)").arg(master));
        QCOMPARE(lacking(QStringLiteral(":1-70"), 900, none), QString()); // still catching up
        QCOMPARE(lacking(QStringLiteral(":1-100"), 1000, none), QString());
        QCOMPARE(lacking(QStringLiteral(":1-70:90-95"), 900,
                         [](Server &server) { server.instance.replication.gtidUse = GtidUse::MySql; }),
                 QString()); // with auto-positioning it would get them
    }

    void knowsReplicasThatAreAllBinlogServers()
    {
        const auto router = [](Server &server) {
            server.instance.version = ServerVersion::parse(QStringLiteral("22.08.4-maxscale"));
        };
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).with(router);
        QVERIFY(factsOf(fleet, QStringLiteral("m")).binlogServerImmediateTopology);
        fleet.replica(QStringLiteral("r2"));
        QVERIFY(!factsOf(fleet, QStringLiteral("m")).binlogServerImmediateTopology);
    }

    /// Validity is one rule: a hung probe is as bad as a failed one, for masters and for replicas.
    void gotcha_validityIsOneRule_data()
    {
        QTest::addColumn<int>("contact");
        QTest::addColumn<bool>("valid");
        QTest::newRow("answered") << int(Contact::Answered) << true;
        QTest::newRow("hanging") << int(Contact::Hanging) << false;
        QTest::newRow("unreachable") << int(Contact::Unreachable) << false;
        QTest::newRow("alive, but refuses") << int(Contact::Alive) << false;
        QTest::newRow("never asked") << int(Contact::Never) << false;
    }
    void gotcha_validityIsOneRule()
    {
        QFETCH(int, contact);
        QFETCH(bool, valid);
        FleetBuilder fleet;
        const auto set = [&](Server &server) { server.observation.contact = Contact(contact); };
        fleet.master(QStringLiteral("m")).with(set);
        fleet.replica(QStringLiteral("r1")).with(set);
        const Facts facts = factsOf(fleet, QStringLiteral("m"));
        QCOMPARE(facts.lastCheckValid, valid);
        QCOMPARE(facts.countValidReplicas, valid ? 1 : 0);
        QCOMPARE(facts.countValidReplicatingReplicas, valid ? 1 : 0);
    }

    void gotcha_failingToConnectIsNotAMatterOfWords_data()
    {
        QTest::addColumn<int>("number");
        QTest::addColumn<QString>("text");
        QTest::addColumn<int>("receiver");
        QTest::addColumn<bool>("failing");
        const int other = int(ThreadState::Other);
        QTest::newRow("2002") << 2002 << QString() << other << true;
        QTest::newRow("2003") << 2003 << QString() << other << true;
        QTest::newRow("2005") << 2005 << QString() << other << true;
        QTest::newRow("2013") << 2013 << QStringLiteral("Lost connection") << other << false;
        QTest::newRow("no error") << 0 << QString() << other << false;
        QTest::newRow("words of old servers")
            << 1045 << QStringLiteral("error connecting to master 'repl@m:3306'") << other << true;
        QTest::newRow("words of new servers")
            << 1045 << QStringLiteral("Error connecting to source 'repl@m:3306'.") << other << true;
        QTest::newRow("it runs") << 2003 << QString() << int(ThreadState::Running) << false;
    }
    void gotcha_failingToConnectIsNotAMatterOfWords()
    {
        QFETCH(int, number);
        QFETCH(QString, text);
        QFETCH(int, receiver);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).threads(ThreadState(receiver), ThreadState::Running).ioError(number, text);
        QTEST(factsOf(fleet, QStringLiteral("r1")).failingToConnectToMaster, "failing");
    }

    void gotcha_whoIsAMasterIsOneDefinition()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1"));
        fleet.replica(QStringLiteral("r2")).with([](Server &server) { server.instance.replication.read = {}; });
        fleet.replica(QStringLiteral("r3")).with([](Server &server) {
            server.instance.replication.master.host = QStringLiteral("//m");
        });
        fleet.master(QStringLiteral("g")).with([](Server &server) {
            server.instance.group.name = QStringLiteral("group");
            server.instance.group.memberState = QStringLiteral("OFFLINE");
            server.instance.group.memberRole = QStringLiteral("SECONDARY");
        });
        QVERIFY(factsOf(fleet, QStringLiteral("m")).isMaster);
        QVERIFY(!factsOf(fleet, QStringLiteral("r1")).isMaster);
        QVERIFY2(!factsOf(fleet, QStringLiteral("r2")).isMaster, "a replica that never connected is not a master");
        QVERIFY2(factsOf(fleet, QStringLiteral("r3")).isMaster, "a detached server is a master");
        QVERIFY2(!factsOf(fleet, QStringLiteral("g")).isMaster, "a secondary is not a master, even offline");
        QVERIFY(!factsOf(fleet, QStringLiteral("g")).isGroupMember);
    }

    /// Facts that a replica did not tell are not counted; known ones count, whether or not it answers now.
    void whatIsNotToldIsNotCounted_data()
    {
        QTest::addColumn<int>("lag"); // below 0: not told
        QTest::addColumn<bool>("answers");
        QTest::addColumn<int>("lagging");
        QTest::newRow("no lag told") << -1 << true << 0;
        QTest::newRow("no lag") << 0 << true << 0;
        QTest::newRow("as much as is reasonable") << 10 << true << 0;
        QTest::newRow("more") << 11 << true << 1;
        QTest::newRow("more, of one that does not respond") << 11 << false << 1;
    }
    void whatIsNotToldIsNotCounted()
    {
        QFETCH(int, lag);
        QFETCH(bool, answers);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).with([&](Server &server) {
            server.instance.lagSeconds = lag < 0 ? std::nullopt : std::optional<qint64>(lag);
            server.observation.contact = answers ? Contact::Answered : Contact::Unreachable;
        });
        QTEST(factsOf(fleet, QStringLiteral("m")).countLaggingReplicas, "lagging");
    }

    /// One replica of each kind, with what is counted of it: logging, statement, mixed, row, versions.
    void loggingReplicas_data()
    {
        QTest::addColumn<QString>("format");
        QTest::addColumn<QString>("logs"); // log_bin, log_slave_updates
        QTest::addColumn<QString>("counted");
        const auto row = [](const char *format, const char *logs, const char *counted) {
            QTest::addRow("%s %s", format, logs)
                << QString::fromLatin1(format) << QString::fromLatin1(logs) << QString::fromLatin1(counted);
        };
        row("STATEMENT", "yes yes", "1 1 0 0 1");
        row("MIXED", "yes yes", "1 0 1 0 1");
        row("ROW", "yes yes", "1 0 0 1 1");
        row("row", "yes yes", "1 0 0 1 1");
        row("", "yes yes", "1 0 0 0 1");
        row("ROW", "yes no", "0 0 0 0 0");
        row("ROW", "no yes", "0 0 0 0 0");
    }
    void loggingReplicas()
    {
        QFETCH(QString, format);
        QFETCH(QString, logs);
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).fails().with([&](Server &server) {
            server.instance.binlogFormat = format;
            server.instance.logBin = logs.startsWith(u"yes");
            server.instance.logReplicaUpdates = logs.endsWith(u"yes");
        });
        const Facts facts = factsOf(fleet, QStringLiteral("m"));
        const QString counted = QStringLiteral("%1 %2 %3 %4 %5")
                                    .arg(facts.countLoggingReplicas)
                                    .arg(facts.countStatementBasedLoggingReplicas)
                                    .arg(facts.countMixedBasedLoggingReplicas)
                                    .arg(facts.countRowBasedLoggingReplicas)
                                    .arg(facts.countDistinctMajorVersionsLoggingReplicas);
        QTEST(counted, "counted");
    }

    void coMasters()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        fleet.replica(QStringLiteral("r1")).with([](Server &server) { server.isCoMaster = true; });
        QVERIFY(factsOf(fleet, QStringLiteral("m")).isCoMaster);
    }

    void filtersDecideWhoIsRecovered()
    {
        FleetBuilder fleet;
        fleet.master(QStringLiteral("m"));
        Policy policy;
        policy.recoverMasterFilters = {QStringLiteral("alias=main")};
        const Facts facts = factsOf(fleet, QStringLiteral("m"), policy);
        QVERIFY(facts.hasAutomatedMasterRecovery);
        QVERIFY(!facts.hasAutomatedIntermediateMasterRecovery);
    }
};

BATON_TEST(TstFacts)
#include "tst_facts.moc"
