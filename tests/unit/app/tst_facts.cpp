// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/models/findingsmodel.h"
#include "app/state/facts.h"
#include "app/state/store.h"
#include "tests/support/testmain.h"
#include "tests/unit/app/messages.h"

using namespace baton;
using namespace baton::test;
using namespace baton::ui;

class TstFacts : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void states_data();
    void states();
    void verdicts_data();
    void verdicts();
    void theWorstOfTwoVerdictsCounts();
    void roles();
    void titles_data();
    void titles();
    void downtimeQuietens();
    void summary();
    void wantedDelayIsNoLag();
    void digestFollowsEveryChange();
};

static FleetState stateOf(const QList<QJsonObject> &servers)
{
    FleetState state;
    applyMessage(state, snapshotOf(servers), kNow);
    return state;
}

/// What the wire tells of a replica beyond the usual, and how it is shown.
void TstFacts::states_data()
{
    QTest::addColumn<QJsonObject>("more");
    QTest::addColumn<int>("state");
    QTest::addColumn<bool>("lagIsKnown");
    const auto row = [](const char *name, const QJsonObject &more, ServerState::Value state, bool lag) {
        QTest::newRow(name) << more << int(state) << lag;
    };
    const QString contact = words("contact"), problems = words("Problems");
    const QJsonValue none;
    row("well", {}, ServerState::Ok, true);
    row("lagging", {{problems, QJsonArray{words("replication_lag")}}}, ServerState::Lagging, true);
    row("SQL thread stopped", {{words("ReplicationSQLThreadState"), 0}}, ServerState::NotReplicating, false);
    row("IO thread stopped", {{words("ReplicationIOThreadState"), 0}}, ServerState::NotReplicating, false);
    row("connecting", {{words("ReplicationIOThreadState"), 2}}, ServerState::Connecting, false);
    row("refused", {{contact, words("unreachable")}}, ServerState::Unreachable, false);
    row("hanging", {{contact, words("hanging")}}, ServerState::Hanging, false);
    row("too many connections", {{contact, words("alive")}}, ServerState::Refusing, false);
    row("never seen", {{contact, words("never")}, {words("answeredAgoMs"), none}}, ServerState::Unknown, false);
    row("known from the store", {{contact, words("never")}}, ServerState::Ok, true);
    row("known from the store, lost", {{contact, words("never")}, {problems, QJsonArray{words("last_check_invalid")}}},
        ServerState::Unreachable, false);
    row("errant", {{words("GtidErrant"), words("3e11fa47-71ca-11e1-9e33-000000000666:1-3")}}, ServerState::Ok, true);
    row("a member that is out", {{problems, QJsonArray{words("group_replication_member_not_online")}}}, ServerState::Ok,
        true);
    row("a problem of the future", {{problems, QJsonArray{words("too_hot")}}}, ServerState::Ok, true);
}

void TstFacts::states()
{
    QFETCH(QJsonObject, more);
    const FleetState state =
        stateOf({serverJson(words("m"), {}, words("m")), serverJson(words("a"), words("m"), words("m"), more)});
    const ServerFacts facts = factsOf(state, *state.find(words("a:3306")));
    QTEST(int(facts.state), "state");
    QCOMPARE(facts.severity, Severity::Ok); // only the service grades
    QTEST(facts.lagSeconds.has_value(), "lagIsKnown");
}

void TstFacts::verdicts_data()
{
    QTest::addColumn<Severity::Value>("severity");
    QTest::newRow("ok") << Severity::Ok;
    QTest::newRow("notice") << Severity::Notice;
    QTest::newRow("warning") << Severity::Warning;
    QTest::newRow("not-ready") << Severity::Critical;
    QTest::newRow("failed") << Severity::Critical;
    QTest::newRow("a-later-word") << Severity::Warning;
}

void TstFacts::verdicts()
{
    Store store([] { return kNow; });
    store.take(smallFleet());
    const auto facts = [&store] { return store.digest(words("m:3306")).facts.value({words("a"), 3306}); };
    const ServerFacts before = facts();
    store.take(verdictsChange(1, "m", {verdictJson("a", QTest::currentDataTag(), {words("drained")}, "is-errant")}));
    QTEST(facts().severity, "severity");
    QCOMPARE(facts().roles, QStringList{words("drained")});
    QCOMPARE(facts().label.value(u"code").toString(), words("is-errant"));
    store.take(verdictsChange(2, "m", {}));
    QVERIFY(facts() == before);
}

/// A second writer is the healthy master of its own tree.
void TstFacts::theWorstOfTwoVerdictsCounts()
{
    FleetState state = stateOf({serverJson(words("m"), {}, words("m")), serverJson(words("w"), {}, words("w"))});
    const auto severity = [&state] { return factsOf(state, *state.find(words("w:3306"))).severity; };
    applyMessage(state, verdictsChange(1, "m", {verdictJson("w", "failed", {}, "is-one-of-two")}), kNow);
    applyMessage(state, verdictsChange(2, "w", {verdictJson("w", "ok", {words("master")})}), kNow);
    QCOMPARE(severity(), Severity::Critical);
    applyMessage(state, changeOf(3, "assessment-removed", {{words("cluster"), words("m:3306")}}), kNow);
    QCOMPARE(severity(), Severity::Ok);
}

void TstFacts::roles()
{
    const QJsonObject coMaster{{words("IsCoMaster"), true}};
    const FleetState state =
        stateOf({serverJson(words("m"), {}, words("m"), {{words("ReadOnly"), true}}),
                 serverJson(words("i"), words("m"), words("m")), serverJson(words("r"), words("i"), words("m")),
                 serverJson(words("o"), words("elsewhere"), words("m")),
                 serverJson(words("x"), words("y"), words("x"), coMaster),
                 serverJson(words("y"), words("x"), words("x"), coMaster)});
    const auto facts = [&](const char *key) { return factsOf(state, *state.find(words(key))); };
    QCOMPARE(facts("m:3306").role, ServerRole::Master);
    QCOMPARE(facts("i:3306").role, ServerRole::Intermediate);
    QCOMPARE(facts("i:3306").replicaCount, 1);
    QCOMPARE(facts("r:3306").role, ServerRole::Replica);
    QCOMPARE(facts("o:3306").role, ServerRole::Orphan);
    QCOMPARE(facts("x:3306").role, ServerRole::CoMaster);
    QCOMPARE(facts("r:3306").master, words("i:3306"));
    QVERIFY(facts("r:3306").gtid);
}

void TstFacts::titles_data()
{
    QTest::addColumn<QString>("host");
    QTest::addColumn<int>("port");
    QTest::addColumn<QString>("alias");
    QTest::addColumn<QString>("title");
    QTest::newRow("short host") << "db-1.shop.example" << 3306 << ""
                                << "db-1";
    QTest::newRow("another port") << "db-1.shop.example" << 3307 << ""
                                  << "db-1:3307";
    QTest::newRow("address") << "10.0.0.7" << 3306 << ""
                             << "10.0.0.7";
    QTest::newRow("v6") << "fe80::1" << 3306 << ""
                        << "fe80::1";
    QTest::newRow("alias") << "db-1.shop.example" << 3307 << "the big one"
                           << "the big one";
}

void TstFacts::titles()
{
    QFETCH(QString, host);
    QFETCH(int, port);
    QFETCH(QString, alias);
    QJsonObject server =
        serverJson(host, {}, host, {{words("InstanceAlias"), alias}, {words("Key"), keyJson(host, port)}});
    const FleetState state = stateOf({server});
    QCOMPARE(state.servers.size(), 1);
    QTEST(titleOf(state, InstanceKey{host, port}), "title");
}

void TstFacts::downtimeQuietens()
{
    const QJsonObject gone = serverJson(words("a"), words("m"), words("m"),
                                        {{words("contact"), words("unreachable")},
                                         {words("IsDowntimed"), true},
                                         {words("DowntimeReason"), words("disks")}});
    const FleetState state = stateOf({serverJson(words("m"), {}, words("m")), gone});
    const ServerFacts facts = factsOf(state, *state.find(words("a:3306")));
    QCOMPARE(facts.state, ServerState::Unreachable);
    QCOMPARE(facts.downtimeReason, words("disks"));
    const ClusterSummary summary = summaryOf(state, words("m:3306"));
    QCOMPARE(summary.downtimedCount, 1);
    QCOMPARE(summary.unreachableCount, 0);
    QCOMPARE(summary.problemCount, 0);
}

void TstFacts::summary()
{
    const auto lag = [](int seconds) {
        return QJsonObject{
            {words("ReplicationLagSeconds"), QJsonObject{{words("Int64"), seconds}, {words("Valid"), true}}},
            {words("Problems"), seconds > 10 ? QJsonArray{words("replication_lag")} : QJsonArray()}};
    };
    Store store([] { return kNow; });
    store.take(
        snapshotOf({serverJson(words("m"), {}, words("m")), serverJson(words("a"), words("m"), words("m"), lag(3)),
                    serverJson(words("b"), words("m"), words("m"), lag(70)),
                    serverJson(words("c"), words("b"), words("m"), {{words("ReplicationSQLThreadState"), 0}})}));
    const ClusterSummary summary = summaryOf(store.state(), words("m:3306"));
    QCOMPARE(store.digest(words("m:3306")).summary, summary);
    QCOMPARE(summary.serverCount, 4);
    QCOMPARE(summary.masterKey, words("m:3306"));
    QCOMPARE(summary.alias, words("m:3306"));
    QCOMPARE(summary.worstLagSeconds, std::optional<qint64>(70));
    QCOMPARE(summary.laggingCount, 1);
    QCOMPARE(summary.notReplicatingCount, 1);
    QCOMPARE(summary.problemCount, 2);
    QStringList troubled;
    for (const Trouble &trouble : troublesOf(store))
        troubled << trouble.id;
    QCOMPARE(troubled, (QStringList{words("c:3306"), words("b:3306")})); // the worst first
}

/// A digest that was updated in part equals one that is computed anew.
void TstFacts::digestFollowsEveryChange()
{
    const QString m = words("m"), cluster = words("m:3306");
    Store store([] { return kNow; });
    store.take(smallFleet());
    const auto isExact = [&] {
        const ClusterDigest digest = store.digest(cluster);
        const QHash<InstanceKey, int> counts = replicaCounts(store.state(), cluster);
        for (const InstanceKey &key : store.state().members.value(cluster)) {
            if (digest.facts.value(key) != factsOf(store.state(), *store.state().find(key), counts.value(key)))
                return false;
        }
        return digest.facts.size() == store.state().members.value(cluster).size()
            && digest.summary == summaryOf(store.state(), cluster);
    };
    QVERIFY(isExact());
    store.take(serverChange(1, serverJson(words("c"), m, m))); // b has no replica any more, m one more
    QVERIFY(isExact());
    store.take(serverChange(2, serverJson(words("a"), m, m, {{words("contact"), words("unreachable")}})));
    QVERIFY(isExact());
    QCOMPARE(store.digest(cluster).summary.unreachableCount, 1);
    store.take(changeOf(3, "instance-removed", {{words("key"), keyJson(m)}})); // all of them are orphans now
    QVERIFY(isExact());
    store.take(serverChange(4, serverJson(m, {}, m)));
    QVERIFY(isExact());
    store.take(smallFleet());
    QVERIFY(isExact());
}

/// A replica with a configured delay of an hour is not behind; only the lag beyond that counts.
void TstFacts::wantedDelayIsNoLag()
{
    const auto delayed = [](int lag) {
        return QJsonObject{
            {words("SQLDelay"), 3600},
            {words("ReplicationLagSeconds"), QJsonObject{{words("Int64"), lag}, {words("Valid"), true}}}};
    };
    const auto worst = [&](int lag) {
        return summaryOf(stateOf({serverJson(words("m"), {}, words("m")),
                                  serverJson(words("d"), words("m"), words("m"), delayed(lag))}),
                         words("m:3306"))
            .worstLagSeconds;
    };
    QCOMPARE(worst(3600), std::optional<qint64>(0));
    QCOMPARE(worst(3590), std::optional<qint64>(0)); // it cannot have applied anything yet
    QCOMPARE(worst(3900), std::optional<qint64>(300));
    const FleetState state = stateOf(
        {serverJson(words("m"), {}, words("m")), serverJson(words("d"), words("m"), words("m"), delayed(3605))});
    const KnownServerPtr known = state.find(words("d:3306"));
    QCOMPARE(factsOf(state, *known).delaySeconds, 3600);
    QCOMPARE(factsOf(state, *known).lagSeconds, std::optional<qint64>(5));
}

BATON_TEST(TstFacts)
#include "tst_facts.moc"
