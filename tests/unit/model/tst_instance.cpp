// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/recovery.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;

class TstInstance : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whoIsAReplica()
    {
        QVERIFY(!server("db1").instance.isReplica());
        QVERIFY(server("db1").instance.isMaster());
        Instance instance = replica("db2", "db1").instance;
        QVERIFY(instance.isReplica() && !instance.isMaster());
        instance.replication.read = {};
        QVERIFY2(instance.isReplica(), "GTID needs no file");
        instance.replication.gtidUse = GtidUse::None;
        QVERIFY2(!instance.isReplica(), "neither file nor GTID");
        instance = replica("db2", "//db1").instance;
        QVERIFY2(instance.isReplica(), "detached is reversible");
        QVERIFY(!replica("db2", "_").instance.isReplica());
        QVERIFY(!replica("db2", "").instance.isReplica());
        instance = replica("db2", "db1").instance;
        instance.replication.master.port = 0;
        QVERIFY(!instance.isReplica());
    }

    void groupMembers()
    {
        Instance instance = server("db1").instance;
        instance.group.name = QStringLiteral("grp");
        instance.group.memberState = QStringLiteral("ONLINE");
        instance.group.memberRole = QStringLiteral("SECONDARY");
        QVERIFY(!instance.isMaster());
        instance.group.memberRole = QStringLiteral("PRIMARY");
        QVERIFY(instance.isMaster());
        instance.group.memberRole = QStringLiteral("SECONDARY");
        instance.group.memberState = QStringLiteral("OFFLINE");
        QVERIFY2(instance.isMaster(), "an offline member belongs to no group");
    }

    void running()
    {
        Instance instance = replica("db2", "db1").instance;
        QVERIFY(instance.replicaRunning() && instance.threadsExist());
        instance.replication.ioThread = ThreadState::Other;
        QVERIFY(!instance.replicaRunning() && instance.threadsExist());
        instance.replication.ioThread = ThreadState::Running;
        instance.replication.sqlThread = ThreadState::Stopped;
        QVERIFY(!instance.replicaRunning());
        QVERIFY(!server("db1").instance.threadsExist());
        QVERIFY(!server("db1").instance.replicaRunning());
    }

    void gtid()
    {
        Instance instance = server("db1").instance;
        QVERIFY(instance.supportsMySqlGtid());
        instance.gtidMode = QStringLiteral("OFF");
        QVERIFY(!instance.supportsMySqlGtid());
        instance.gtidMode.clear();
        QVERIFY(!instance.supportsMySqlGtid());
    }

    void promotionRules_data()
    {
        QTest::addColumn<int>("rule");
        QTest::addColumn<QString>("text");
        QTest::newRow("must") << int(PromotionRule::Must) << QStringLiteral("must");
        QTest::newRow("prefer") << int(PromotionRule::Prefer) << QStringLiteral("prefer");
        QTest::newRow("neutral") << int(PromotionRule::Neutral) << QStringLiteral("neutral");
        QTest::newRow("prefer_not") << int(PromotionRule::PreferNot) << QStringLiteral("prefer_not");
        QTest::newRow("must_not") << int(PromotionRule::MustNot) << QStringLiteral("must_not");
    }

    void promotionRules()
    {
        QFETCH(int, rule);
        QFETCH(QString, text);
        QCOMPARE(toString(PromotionRule(rule)), text);
        QCOMPARE(int(parsePromotionRule(text).value()), rule);
    }

    void otherPromotionRulesAreRefused()
    {
        for (const char *bad : {"", "Must", "prefer-not", "always"}) {
            const auto refused = parsePromotionRule(QString::fromLatin1(bad));
            QVERIFY2(!refused.ok(), bad);
            QCOMPARE(refused.error().code, ErrorCode::InvalidArgument);
        }
    }

    void stepStatesHaveTheirOwnWords()
    {
        const QStringList words{toString(StepState::Planned), toString(StepState::Started),
                                toString(StepState::Done),    toString(StepState::Failed),
                                toString(StepState::Undone),  toString(StepState::Skipped)};
        QCOMPARE(words.join(u' '), QStringLiteral("planned started done failed undone skipped"));
    }
};

BATON_TEST(TstInstance)
#include "tst_instance.moc"
