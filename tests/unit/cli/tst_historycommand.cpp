// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/recoveries/recoverytable.h"
#include "server/store/schema/schema.h"
#include "server/store/tables/audittable.h"
#include "server/store/tables/instancetable.h"
#include "tests/unit/cli/commandtest.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// db1 was replaced by db2, which db3 follows; db4 was lost.
class TstHistoryCommand : public CommandTest
{
    Q_OBJECT

    QStringList history(const QString &flag, const QString &name)
    {
        const QString said = runOn(
            {u"-c"_s, u"history"_s, flag, name}, [](const InstanceKey &) { return std::nullopt; },
            [](const InstanceKey &) { return nullptr; });
        return said.split(u'\n', Qt::SkipEmptyParts);
    }

private Q_SLOTS:
    void initTestCase()
    {
        configure({});
        const auto opened = Database::open(m_folder.filePath(u"s.sqlite3"_s));
        QVERIFY(opened.ok());
        Database &store = **opened;
        QVERIFY(migrate(store).ok());
        const auto keyOf = [](const QString &host) { return InstanceKey{host, 3306}; };
        QList<ServerPtr> servers;
        for (const QString &host : {u"db1"_s, u"db2"_s, u"db3"_s, u"db4"_s}) {
            Server server;
            server.instance.key = keyOf(host);
            if (host == u"db3")
                server.instance.replication.master = keyOf(u"db2"_s);
            server.observation.lastCheckedWall = server.observation.lastSeenWall = m_clock.wall();
            servers << std::make_shared<const Server>(server);
        }
        QVERIFY(InstanceTable(store).saveAll(servers).ok());
        Recovery failover;
        failover.uid = u"u1"_s;
        failover.code = AnalysisCode::DeadMaster;
        failover.oldMaster = keyOf(u"db1"_s);
        failover.clusterName = u"db1:3306"_s; // as it was called then
        failover.start = m_clock.wall() - 60s;
        RecoveryTable recoveries(store);
        QVERIFY(recoveries.registerRecovery(failover, RegistrationRules{1h, false}).ok());
        failover.end = m_clock.wall() - 59s;
        failover.successful = true;
        failover.successor = keyOf(u"db2"_s);
        failover.lostReplicas = {keyOf(u"db4"_s)};
        QVERIFY(recoveries.resolve(failover).ok());
        QVERIFY(AuditTable(store)
                    .add({0, m_clock.wall(), u"relocate"_s, keyOf(u"db3"_s), u"db2:3306"_s, u"below\ndb2"_s})
                    .ok());
    }

    void aServersRecoveriesAreThoseThatConcernIt_data()
    {
        QTest::addColumn<QStringList>("happened");
        const QString recovery = u"db1:3306\trecovery"_s;
        QTest::newRow("db1:3306") << QStringList{recovery};
        QTest::newRow("db2:3306") << QStringList{recovery};
        QTest::newRow("db3:3306") << QStringList{u"db3:3306\trelocate\tbelow db2"_s};
        QTest::newRow("db4:3306") << QStringList{recovery};
    }
    void aServersRecoveriesAreThoseThatConcernIt()
    {
        QFETCH(QStringList, happened);
        const QStringList lines = history(u"-i"_s, QString::fromLatin1(QTest::currentDataTag()));
        QCOMPARE(lines.size(), happened.size());
        for (qsizetype i = 0; i < lines.size(); ++i)
            QVERIFY2(lines.at(i).contains(happened.at(i)), qPrintable(lines.at(i)));
    }

    /// It had another name when its master died.
    void aClustersHistoryBeginsBeforeItsMasterWasReplaced()
    {
        const QString lines = history(u"-alias"_s, u"db2:3306"_s).join(u'\n');
        QVERIFY2(lines.contains(u"db3:3306\trelocate") && lines.contains(u"db1:3306\trecovery"), qPrintable(lines));
    }
};

BATON_TEST(TstHistoryCommand)
#include "tst_historycommand.moc"
