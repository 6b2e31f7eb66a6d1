// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionhandlers.h"
#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"
#include "server/store/tables/instancetable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

const QString kMe = QStringLiteral("me");

struct Log : TempStore {
    StoreDecisionLog log{db()};
    DecisionTable table{db()};
    StandingDecisions read(Wall now)
    {
        const auto decisions = table.readAll(now);
        if (!decisions.ok())
            throw std::runtime_error(decisions.error().message.toStdString());
        return *decisions;
    }
};

} // namespace

/// What only the store's log has; what every log does is tested in tests/contract.
class TstStoreDecisionLog : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void theWordsAreUpstreams();
    void theRowsAreUpstreams();
    void marksEndByTime();
    void anAliasMovesAndAnOverrideWins();
    void anOverrideFollowsTheSuccessorOfALostMaster();
    void aStoreThatFailsSaysUnknown();
    void aNewerCommandIsRejected();
    void oldRecordsArePurged();
};

void TstStoreDecisionLog::theWordsAreUpstreams()
{
    QCOMPARE(toString(DecisionKind::PutTag), QStringLiteral("put-instance-tag"));
    QCOMPARE(toString(DecisionKind::SetClusterAliasOverride), QStringLiteral("set-cluster-alias-manual-override"));
    QSet<QString> words;
    for (int i = 0; i < decisionRows().size(); ++i) {
        QCOMPARE(int(decisionRows()[i].kind), i);
        words.insert(toString(DecisionKind(i)));
    }
    QCOMPARE(words.size(), int(DecisionKind::RenameCluster) + 1);
}

void TstStoreDecisionLog::theRowsAreUpstreams()
{
    Log store;
    const Downtime hour{kMe, QStringLiteral("upgrade"), at(0), at(3600)};
    QVERIFY(store.log.submit(decision::beginDowntime(kMe, at(0), key("db1"), hour)).applied());
    QCOMPARE(
        store.value(QStringLiteral("select downtime_active || begin_timestamp || end_timestamp || owner || reason from "
                                   "database_instance_downtime")),
        QStringLiteral("12026-03-01 12:00:002026-03-01 13:00:00meupgrade"));
    QVERIFY(store.log.submit(decision::registerCandidate(kMe, at(0), key("db1"), PromotionRule::PreferNot)).applied());
    QCOMPARE(store.value(QStringLiteral("select promotion_rule || last_suggested from candidate_database_instance")),
             QStringLiteral("prefer_not2026-03-01 12:00:00"));
    QVERIFY(store.log.submit(decision::beginMaintenance(kMe, at(0), key("db1"), hour)).applied());
    QVERIFY(store.log.submit(decision::endMaintenance(kMe, at(5), key("db1"))).applied());
    QCOMPARE(store.value(QStringLiteral("select maintenance_active from database_instance_maintenance")),
             QStringLiteral("(null)"));
    QVERIFY(store.log.submit(decision::discover(kMe, at(0), key("db7"))).applied());
    QCOMPARE(store.value(QStringLiteral("select cluster_name from database_instance")), QStringLiteral("db7:3306"));
}

void TstStoreDecisionLog::marksEndByTime()
{
    Log store;
    const Downtime minute{kMe, QStringLiteral("r"), at(0), at(60)};
    QVERIFY(store.log.submit(decision::beginDowntime(kMe, at(0), key("db1"), minute)).applied());
    QVERIFY(store.log.submit(decision::beginMaintenance(kMe, at(0), key("db1"), minute)).applied());
    QVERIFY(store.log.submit(decision::registerCandidate(kMe, at(0), key("db1"), PromotionRule::Must)).applied());
    QVERIFY(store.read(at(59)).marks[key("db1")].downtime.has_value());
    QVERIFY(!store.read(at(60)).marks[key("db1")].downtime.has_value());
    QCOMPARE(int(store.read(at(9999)).marks[key("db1")].promotionRule),
             int(PromotionRule::Must)); // until it is deleted
    // An overdue maintenance row still locks until it is removed, as upstream has it …
    QVERIFY(store.read(at(61)).marks[key("db1")].inMaintenance);
    VERIFY_OK(store.table.expire(at(61), 1h));
    QVERIFY(!store.read(at(61)).marks[key("db1")].inMaintenance);
    QCOMPARE(store.value(QStringLiteral("select count(*) from database_instance_downtime")), QStringLiteral("0"));
    QCOMPARE(store.value(QStringLiteral("select count(*) from candidate_database_instance")), QStringLiteral("1"));
    // … and does not stand in the way of the next one.
    QVERIFY(
        store.log.submit(decision::beginMaintenance(kMe, at(100), key("db1"), {kMe, {}, at(100), at(160)})).applied());
    QVERIFY(
        store.log.submit(decision::beginMaintenance(kMe, at(161), key("db1"), {kMe, {}, at(161), at(200)})).applied());
}

void TstStoreDecisionLog::anAliasMovesAndAnOverrideWins()
{
    Log store;
    const QString old = QStringLiteral("db1:3306");
    const QString now = QStringLiteral("db2:3306");
    const QString shop = QStringLiteral("shop");
    QVERIFY(store.log.submit(decision::setClusterAlias(kMe, at(0), old, shop)).applied());
    QVERIFY(store.log.submit(decision::setClusterAlias(kMe, at(1), now, shop)).applied());
    QVERIFY(!store.read(at(1)).clusterAlias.contains(old));
    QCOMPARE(store.read(at(1)).clusterAlias[now], shop);
    QVERIFY(store.log.submit(decision::setClusterAliasOverride(kMe, at(2), now, QStringLiteral("mine"))).applied());
    QCOMPARE(store.read(at(2)).clusterAlias[now], QStringLiteral("mine"));
    QVERIFY(store.log.submit(decision::setClusterAliasOverride(kMe, at(3), now, {})).applied());
    QCOMPARE(store.read(at(3)).clusterAlias[now], shop);
}

void TstStoreDecisionLog::anOverrideFollowsTheSuccessorOfALostMaster()
{
    Log store;
    const QString old = QStringLiteral("db1:3306");
    const QString now = QStringLiteral("db2:3306");
    const QString shop = QStringLiteral("shop");
    QVERIFY(store.log.submit(decision::setClusterAliasOverride(kMe, at(0), old, shop)).applied());
    QVERIFY(store.log.submit(decision::setClusterAlias(kMe, at(1), now, shop)).applied());
    QCOMPARE(store.read(at(1)).aliasOverride, (QHash<QString, QString>{{old, shop}})); // the old master lives
    const Downtime lost{kMe, kLostInRecovery.toString(), at(2), at(900)};
    QVERIFY(store.log.submit(decision::beginDowntime(kMe, at(2), key("db1"), lost)).applied());
    QVERIFY(store.log.submit(decision::setClusterAlias(kMe, at(3), now, shop)).applied());
    QCOMPARE(store.read(at(3)).aliasOverride, (QHash<QString, QString>{{now, shop}}));
    // A node that has not heard of it yet suggests the alias for the old cluster once more.
    QVERIFY(store.log.submit(decision::setClusterAlias(kMe, at(4), old, shop)).applied());
    QCOMPARE(store.read(at(4)).clusterAlias, (QHash<QString, QString>{{now, shop}}));
}

void TstStoreDecisionLog::aStoreThatFailsSaysUnknown()
{
    Log store;
    VERIFY_OK(store.db().write(QStringLiteral("alter table database_instance_tags rename to away")));
    const Decision tag = decision::putTag(kMe, at(0), key("db1"), QStringLiteral("n"), {});
    const Outcome unknown = store.log.submit(tag);
    QCOMPARE(int(unknown.state), int(Outcome::State::Unknown));
    QVERIFY2(unknown.message.startsWith(u"put-instance-tag: "), qPrintable(unknown.message));
    QVERIFY(!unknown.mayHold); // the backend said no, or nothing at all, before anything could have been stored
    VERIFY_OK(store.db().write(QStringLiteral("alter table away rename to database_instance_tags")));
    QVERIFY(store.log.submit(tag).applied());
}

void TstStoreDecisionLog::aNewerCommandIsRejected()
{
    Log store;
    Decision tag = decision::putTag(kMe, at(0), key("db1"), QStringLiteral("n"), {});
    tag.schemaVersion = Decision::kSchemaVersion + 1;
    QCOMPARE(int(store.log.submit(tag).state), int(Outcome::State::Rejected));
    QVERIFY(store.read(at(0)).tags.isEmpty());
}

void TstStoreDecisionLog::oldRecordsArePurged()
{
    Log store;
    QVERIFY(store.log.submit(decision::enableGlobalRecoveries(kMe, at(0))).applied());
    QVERIFY(store.log.submit(decision::enableGlobalRecoveries(kMe, at(10))).applied());
    VERIFY_OK(store.log.purge(at(5)));
    QCOMPARE(store.value(QStringLiteral("select count(*) from baton_command")), QStringLiteral("1"));
}

BATON_TEST(TstStoreDecisionLog)
#include "tst_storedecisionlog.moc"
