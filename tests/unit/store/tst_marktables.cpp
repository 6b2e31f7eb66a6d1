// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later

#include "server/store/decisions/decisionlog.h"
#include "server/store/decisions/decisions.h"
#include "server/store/recoveries/blockedtable.h"
#include "server/store/tables/accesstokentable.h"
#include "server/store/tables/attributetable.h"
#include "server/store/tables/candidatetable.h"
#include "server/store/tables/keyvaluetable.h"
#include "server/store/tables/maintenancetable.h"
#include "server/store/tables/pooltable.h"
#include "server/store/tables/tagtable.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

using namespace baton;
using namespace baton::test;

namespace {

const QString kMe = QStringLiteral("me");
const QString kEtl = QStringLiteral("etl");

/// A store and its door.
struct Marked {
    TempStore store;
    StoreDecisionLog log{store.db()};
    void decide(const Decision &decision)
    {
        const Outcome outcome = log.submit(decision);
        QVERIFY2(outcome.applied(), qPrintable(outcome.message));
    }
};

} // namespace

/// The tables of what people decide, read back as they were decided.
class TstMarkTables : public QObject
{
    Q_OBJECT
private Q_SLOTS:
    void tagsAreReadPerServerAndAltogether()
    {
        Marked m;
        for (const char *host : {"db1", "db2"})
            m.decide(decision::putTag(kMe, at(0), key(host), QStringLiteral("role"), kEtl));
        m.decide(decision::putTag(kMe, at(1), key("db1"), QStringLiteral("role"), QStringLiteral("web")));
        m.decide(decision::putTag(kMe, at(1), key("db1"), QStringLiteral("größe"), QString()));
        TagTable tags(m.store.db());
        const Tags expected = {{QStringLiteral("größe"), QString()}, {QStringLiteral("role"), QStringLiteral("web")}};
        QCOMPARE(*tags.of(key("db1")), expected);
        QCOMPARE(*tags.of(key("db1", 3307)), Tags());
        QCOMPARE(tags.all()->size(), 2);
        QCOMPARE(tags.all()->value(key("db2")), (Tags{{QStringLiteral("role"), kEtl}}));
    }

    void whatAPersonCallsAClusterGoesToItsNewMasterAtOnce()
    {
        Marked m;
        const QString db1 = QStringLiteral("db1:3306"), db2 = QStringLiteral("db2:3306"), shop = QStringLiteral("shop");
        m.decide(decision::setClusterAliasOverride(kMe, at(0), db1, shop));
        m.decide(decision::setClusterAlias(kMe, at(1), db2, shop)); // db1 is a living cluster
        QCOMPARE(DecisionTable(m.store.db()).readAll(at(1))->aliasOverride, (QHash<QString, QString>{{db1, shop}}));
        m.decide(decision::renameCluster(kMe, at(2), db2, {{db1}, {}, shop, {}}));
        QCOMPARE(DecisionTable(m.store.db()).readAll(at(2))->aliasOverride, (QHash<QString, QString>{{db2, shop}}));
        m.decide(decision::renameCluster(kMe, at(3), db1, {{db2}, {}, shop, {}}));
        QCOMPARE(DecisionTable(m.store.db()).readAll(at(3))->aliasOverride, (QHash<QString, QString>{{db1, shop}}));
    }

    /// The second renaming carries no names: it was decided before the first one was known.
    void namesOutliveTwoMastersInOneSecond()
    {
        Marked m;
        const QString db1 = QStringLiteral("db1:3306"), db2 = QStringLiteral("db2:3306"),
                      db3 = QStringLiteral("db3:3306");
        m.decide(decision::setClusterAliasOverride(kMe, at(0), db1, QStringLiteral("shop")));
        m.decide(decision::setClusterDomain(kMe, at(0), db1, QStringLiteral("shop.example")));
        m.decide(decision::renameCluster(kMe, at(1), db2,
                                         {{db1}, {}, QStringLiteral("shop"), QStringLiteral("shop.example")}));
        m.decide(decision::renameCluster(kMe, at(1), db3, {{db2}, {}, {}, {}}));
        const auto stored = DecisionTable(m.store.db()).readAll(at(1));
        QCOMPARE(stored->aliasOverride, (QHash<QString, QString>{{db3, QStringLiteral("shop")}}));
        QCOMPARE(stored->clusterDomain.value(db3), QStringLiteral("shop.example"));
        QCOMPARE(stored->formerNames.value(db3), (QStringList{db2, db1}));
    }

    /// Such a cluster is registered under its master's name, which must not pass to the next master.
    void aClusterWithoutANameCarriesNoneOver()
    {
        Marked m;
        const QString db1 = QStringLiteral("db1:3306"), db2 = QStringLiteral("db2:3306");
        m.decide(decision::setClusterAlias(kMe, at(0), db1, db1));
        m.decide(decision::renameCluster(kMe, at(1), db2, {{db1}, {}, {}, {}}));
        QCOMPARE(DecisionTable(m.store.db()).readAll(at(1))->clusterAlias.value(db2), QString());
    }

    void marksGoWithAServerToAnotherName()
    {
        Marked m;
        const InstanceKey was = key("127.0.0.1"), now = key("db1");
        const Downtime lost{kMe, kLostInRecovery.toString(), at(0), at(900)};
        m.decide(decision::beginDowntime(kMe, at(0), was, lost));
        m.decide(decision::registerCandidate(kMe, at(0), was, PromotionRule::MustNot));
        m.decide(decision::putTag(kMe, at(0), was, QStringLiteral("role"), kEtl));
        DecisionTable decisions(m.store.db());
        VERIFY_OK(decisions.rename(was, now, false));
        const Marks marks = decisions.readAll(at(1))->marks.value(now);
        QVERIFY(isLostInRecovery(marks) && marks.promotionRule == PromotionRule::MustNot && marks.tags.size() == 1);
        // An additional name of the same server must not be marked as a lost server.
        VERIFY_OK(decisions.rename(now, was, true));
        QVERIFY(!decisions.readAll(at(1))->marks.value(was).downtime);
        QCOMPARE(decisions.readAll(at(1))->marks.size(), 1);
    }

    void poolsAreReplacedAsAWhole()
    {
        Marked m;
        const QString readers = QStringLiteral("readers");
        m.decide(decision::submitPool(kMe, at(0), readers, {key("db2"), key("db1")}));
        m.decide(decision::submitPool(kMe, at(5), QStringLiteral("other"), {key("db1")}));
        PoolTable pools(m.store.db());
        QCOMPARE(*pools.members(readers, at(0)),
                 (QList<PoolMember>{{readers, key("db1"), at(0)}, {readers, key("db2"), at(0)}}));
        QCOMPARE(pools.members({}, at(0))->size(), 3);
        QCOMPARE(pools.members({}, at(1))->size(), 1);
        m.decide(decision::submitPool(kMe, at(6), readers, {key("db1")}));
        QCOMPARE(*pools.members(readers, at(0)), (QList<PoolMember>{{readers, key("db1"), at(6)}}));
        m.decide(decision::submitPool(kMe, at(7), readers, {}));
        QCOMPARE(pools.members(readers, at(0))->size(), 0);
        VERIFY_OK(pools.expire(at(6)));
        QCOMPARE(pools.members({}, at(0))->size(), 0);
    }

    void attributesAreOverwritten()
    {
        Marked m;
        const QString name = QStringLiteral("db.example");
        for (const char *value : {"db1:3306", "db2:3306"})
            m.decide(decision::putHostAttribute(kMe, at(0), QStringLiteral("*"), name, QString::fromLatin1(value)));
        m.decide(decision::putHostAttribute(kMe, at(3), QStringLiteral("db9"), name, QString()));
        AttributeTable attributes(m.store.db());
        QCOMPARE(**attributes.value(QStringLiteral("*"), name), QStringLiteral("db2:3306"));
        QVERIFY(!*attributes.value(QStringLiteral("*"), QStringLiteral("none")));
        QCOMPARE(*attributes.named(name),
                 (QList<HostAttribute>{{QStringLiteral("*"), name, QStringLiteral("db2:3306"), at(0), Wall{}},
                                       {QStringLiteral("db9"), name, QString(), at(3), Wall{}}}));
    }

    void locksHoldUntilTheyAreOverdueOrEnded()
    {
        Marked m;
        m.decide(decision::beginMaintenance(kMe, at(0), key("db1"), {kMe, QStringLiteral("müde"), at(0), at(60)}));
        MaintenanceTable locks(m.store.db());
        QCOMPARE(*locks.holds(key("db1"), at(59)), true);
        QCOMPARE(*locks.holds(key("db1"), at(60)), false);
        QCOMPARE(*locks.holds(key("db2"), at(1)), false);
        QCOMPARE(locks.active()->size(), 1);
        const Maintenance lock = locks.active()->first();
        QVERIFY(lock.id > 0);
        QCOMPARE(lock, (Maintenance{lock.id, key("db1"), at(0), at(60), kMe, QStringLiteral("müde")}));
        m.decide(decision::endMaintenance(kMe, at(10), lock.id));
        QVERIFY(locks.active()->isEmpty());
        VERIFY_OK(locks.purge(at(10)));
        QCOMPARE(m.store.value(QStringLiteral("select count(*) from database_instance_maintenance")),
                 QStringLiteral("1"));
        VERIFY_OK(locks.purge(at(11)));
        QCOMPARE(m.store.value(QStringLiteral("select count(*) from database_instance_maintenance")),
                 QStringLiteral("0"));
    }

    void promotionRulesHoldAsLongAsTheyAreThere()
    {
        Marked m;
        m.decide(decision::registerCandidate(kMe, at(0), key("db2"), PromotionRule::Prefer));
        m.decide(decision::registerCandidate(kMe, at(9), key("db1"), PromotionRule::MustNot));
        const PromotionMark one{key("db1"), PromotionRule::MustNot, at(9)};
        const PromotionMark two{key("db2"), PromotionRule::Prefer, at(0)};
        CandidateTable rules(m.store.db());
        QCOMPARE(*rules.all(), (QList<PromotionMark>{one, two}));
        DecisionTable decisions(m.store.db());
        QCOMPARE(int(decisions.readAll(at(99))->marks.value(key("db2")).promotionRule), int(PromotionRule::Prefer));
        VERIFY_OK(decisions.expire(at(10), 5s));
        QCOMPARE(*rules.all(), QList<PromotionMark>{one});
    }

    void tokensAreValidOnceAcquired()
    {
        Marked m;
        const QString one = QStringLiteral("one"), secret = QStringLiteral("secret");
        m.decide(decision::registerAccessToken(kMe, at(0), one, QStringLiteral("noise")));
        AccessTokenTable tokens(m.store.db());
        QCOMPARE(*tokens.isValid(one, secret, at(0)), false);
        m.decide(decision::acquireAccessToken(kMe, at(1), one, secret, 60s));
        const QString stored = m.store.value(QStringLiteral("select secret_token from access_token"));
        QVERIFY2(stored.startsWith(kHashedSecret) && !stored.contains(secret), qPrintable(stored));
        QCOMPARE(*tokens.isValid(one, stored, at(0)), false);
        QVERIFY(!*tokens.sharedSecretOf(one));
        QCOMPARE(*tokens.isValid(one, secret, at(0)), true);
        QCOMPARE(*tokens.isValid(one, secret, at(1)), false);
        QCOMPARE(*tokens.isValid(one, QStringLiteral("Secret"), at(0)), false);
        QCOMPARE(*tokens.isValid(one, QString(), at(0)), false);
        VERIFY_OK(m.store.db().write(QStringLiteral("update access_token set is_reentrant = 1")));
        QCOMPARE(*tokens.isValid(one, secret, at(99)), true);
        VERIFY_OK(tokens.purge(at(999)));
        for (const char *offered : {"first", "second"}) {
            m.decide(decision::acquireAccessToken(kMe, at(999), one, QString::fromLatin1(offered), 60s));
            QCOMPARE(**tokens.sharedSecretOf(one), QStringLiteral("first"));
        }
        QCOMPARE(*tokens.isValid(one, QStringLiteral("first"), at(999)), true);
    }

    void secretsOfEarlierVersionsAreHashed()
    {
        Marked m;
        for (const char *row : {"1, 'once', 'a', 0", "2, 'shared', 'b', 1"})
            VERIFY_OK(m.store.db().write(
                QStringLiteral("insert into access_token (access_token_id, public_token, secret_token, is_reentrant, "
                               "generated_at, generated_by, is_acquired) values (%1, '2026-03-01 12:00:00', '', 1)")
                    .arg(QString::fromLatin1(row))));
        AccessTokenTable tokens(m.store.db());
        for (int time = 0; time < 2; ++time) {
            VERIFY_OK(tokens.hashSecrets());
            QCOMPARE(*tokens.isValid(QStringLiteral("once"), QStringLiteral("a"), at(0)), true);
            QCOMPARE(*tokens.isValid(QStringLiteral("shared"), QStringLiteral("b"), at(0)), true);
            QCOMPARE(
                m.store.value(QStringLiteral("select count(*) from access_token where secret_token in ('a', 'b')")),
                QStringLiteral("1"));
        }
    }

    void keyValuesAreOverwritten()
    {
        Marked m;
        m.decide(decision::putKeyValues(kMe, at(0), {{QStringLiteral("a"), QStringLiteral("1")}}));
        m.decide(decision::putKeyValues(
            kMe, at(1), {{QStringLiteral("a"), QStringLiteral("2")}, {QStringLiteral("b"), QString()}}));
        VERIFY_OK(m.store.db().write(
            QStringLiteral(
                "insert into hostname_ips (hostname, ipv4, ipv6, last_updated) values ('db1', '10.0.0.1', '', ?)"),
            {sqlTimeNotNull(at(0))}));
        KeyValueTable store(m.store.db());
        QCOMPARE(**store.value(QStringLiteral("a")), QStringLiteral("2"));
        QCOMPARE(**store.value(QStringLiteral("b")), QString());
        QVERIFY(!*store.value(QStringLiteral("c")));
        QCOMPARE(store.addressesOf(QStringLiteral("db1"))->ipv4, QStringLiteral("10.0.0.1"));
        QCOMPARE(store.addressesOf(QStringLiteral("db2"))->ipv4, QString());
    }

    void aPrefixFindsItsKeysWhateverFollowsIt()
    {
        Marked m;
        QList<KeyValue> pairs;
        for (const char *key : {"a/", "a/b", "a/\U00020BB7", "a", "a0", "b/a/"})
            pairs << KeyValue{QString::fromUtf8(key), QString::number(pairs.size())};
        m.decide(decision::putKeyValues(kMe, at(0), pairs));
        QStringList found = KeyValueTable(m.store.db()).valuesUnder(QStringLiteral("a/"))->values();
        found.sort();
        QCOMPARE(found.join(u' '), QStringLiteral("0 1 2"));
    }

    void blockedRecoveriesAreListedByCluster()
    {
        Marked m;
        for (const char *host : {"db2", "db1"})
            VERIFY_OK(m.store.db().write(
                QStringLiteral("insert into blocked_topology_recovery (hostname, port, cluster_name, analysis, "
                               "last_blocked_timestamp, blocking_recovery_id) values (?, 3306, ?, 'DeadMaster', ?, 7)"),
                {QString::fromLatin1(host), QString::fromLatin1(host), sqlTimeNotNull(at(5))}));
        BlockedTable blocked(m.store.db());
        QCOMPARE(blocked.list({})->size(), 2);
        QCOMPARE(*blocked.list(QStringLiteral("db2")),
                 (QList<BlockedRecovery>{{key("db2"), QStringLiteral("db2"), QStringLiteral("DeadMaster"), at(5), 7}}));
        QVERIFY(blocked.list(QStringLiteral("db3"))->isEmpty());
    }

    void decisionsArePurgedWhenTheyAreOld()
    {
        Marked m;
        m.decide(decision::submitPool(kMe, at(0), QStringLiteral("p"), {key("db1")}));
        m.decide(decision::registerAccessToken(kMe, at(0), QStringLiteral("t"), QStringLiteral("s")));
        VERIFY_OK(DecisionTable(m.store.db()).purge(at(0), at(1), at(0)));
        QCOMPARE(m.store.value(QStringLiteral("select count(*) from database_instance_pool")), QStringLiteral("1"));
        QCOMPARE(m.store.value(QStringLiteral("select count(*) from access_token")), QStringLiteral("0"));
    }
};

BATON_TEST(TstMarkTables)
#include "tst_marktables.moc"
