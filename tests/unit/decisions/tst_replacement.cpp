// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/failover/replacement.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

struct Scene {
    FleetBuilder fleet;
    Policy policy;
    ServerBuilder &at(const QString &name) { return fleet.find(name); }
};
using Change = void (*)(Scene &);

auto in(const QString &dataCenter, const QString &environment = u"prod"_s)
{
    return [=](Server &server) {
        server.instance.dataCenter = dataCenter;
        server.instance.physicalEnvironment = environment;
    };
}

auto version(const QString &text)
{
    return [text](Server &server) { server.instance.version = ServerVersion::parse(text); };
}

auto format(const QString &text)
{
    return [text](Server &server) { server.instance.binlogFormat = text; };
}

FleetSnapshot snapshot(const FleetBuilder &builder)
{
    FleetSnapshot fleet;
    const Cluster cluster = builder.cluster();
    fleet.clusters.insert(cluster.name, std::make_shared<const Cluster>(cluster));
    for (const ServerPtr &server : cluster.servers)
        fleet.servers.insert(server->key(), server);
    return fleet;
}

} // namespace

Q_DECLARE_METATYPE(Change)

/// x is dead, p was promoted, a, b and c replicate from p; all are in data centre "east", environment "prod".
class TstReplacement : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void suggests_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("who");
        const auto row = [](const char *name, Change change, const QString &who) {
            QTest::newRow(name) << change << who;
        };
        constexpr auto kPrefer = PromotionRule::Prefer;
        constexpr auto kPreferNot = PromotionRule::PreferNot;
        row(
            "nobody is preferred", [](Scene &) {}, u"p"_s);
        row(
            "two are: the last by name", [](Scene &s) { s.at(u"a"_s).rule(kPrefer), s.at(u"c"_s).rule(kPrefer); },
            u"c"_s);
        row(
            "must goes before prefer",
            [](Scene &s) { s.at(u"a"_s).rule(PromotionRule::Must), s.at(u"c"_s).rule(kPrefer); }, u"a"_s);
        row(
            "newer than p", [](Scene &s) { s.at(u"b"_s).rule(kPrefer).with(version(u"9.0.1"_s)); }, u"p"_s);
        row(
            "older than p", [](Scene &s) { s.at(u"b"_s).rule(kPrefer).with(version(u"8.0.36"_s)); }, u"b"_s);
        row(
            "statements, the rest rows", [](Scene &s) { s.at(u"a"_s).rule(kPrefer).with(format(u"STATEMENT"_s)); },
            u"a"_s);
        row(
            "rows, p statements",
            [](Scene &s) { s.at(u"a"_s).rule(kPrefer), s.at(u"p"_s).with(format(u"STATEMENT"_s)); }, u"p"_s);
        row(
            "ignored by name",
            [](Scene &s) {
                s.at(u"b"_s).rule(kPrefer);
                s.policy.promotionIgnoreHosts = {QRegularExpression(u"^b"_s)};
            },
            u"p"_s);
        row(
            "replicates from a",
            [](Scene &s) {
                s.at(u"b"_s).rule(kPrefer).with([](Server &b) { b.instance.replication.master = keyOf(u"a"_s); });
            },
            u"p"_s);
        row(
            "does not respond", [](Scene &s) { s.at(u"a"_s).rule(kPrefer).fails(); }, u"p"_s);
        row(
            "p preferred but away",
            [](Scene &s) { s.at(u"p"_s).rule(kPrefer).with(in(u"west"_s)), s.at(u"a"_s).rule(kPrefer); }, u"a"_s);
        row(
            "both preferred and away",
            [](Scene &s) {
                s.at(u"p"_s).rule(kPrefer).with(in(u"west"_s));
                s.at(u"a"_s).rule(kPrefer).with(in(u"west"_s));
            },
            u"p"_s);
        row(
            "preferred in another environment",
            [](Scene &s) { s.at(u"a"_s).rule(kPrefer).with(in(u"east"_s, u"stage"_s)); }, u"a"_s);
        row(
            "a preferred one far away before neutral ones here",
            [](Scene &s) { s.at(u"p"_s).rule(kPreferNot), s.at(u"c"_s).rule(kPrefer).with(in(u"north"_s)); }, u"c"_s);
        row(
            "nobody should",
            [](Scene &s) {
                for (const QString &name : {u"p"_s, u"a"_s, u"b"_s, u"c"_s})
                    s.at(name).rule(kPreferNot);
            },
            u"p"_s);
        row(
            "neutral ones far away",
            [](Scene &s) {
                s.at(u"p"_s).rule(kPreferNot).with(in(u"west"_s));
                for (const QString &name : {u"a"_s, u"c"_s})
                    s.at(name).with(in(u"north"_s));
                s.at(u"b"_s).with(in(u"south"_s));
            },
            u"c"_s);
        row(
            "the data centre is bound and kept", [](Scene &s) { s.policy.preventCrossDataCenter = true; }, u"p"_s);
        row(
            "the data centre is bound and left",
            [](Scene &s) {
                s.policy.preventCrossDataCenter = true;
                s.at(u"p"_s).with(in(u"west"_s)), s.at(u"c"_s).with(in(u"west"_s));
            },
            u"b"_s);
        row(
            "nobody preferred where it is bound",
            [](Scene &s) {
                s.policy.preventCrossDataCenter = true;
                s.at(u"a"_s).rule(kPrefer).with(in(u"west"_s));
            },
            u"p"_s);
        row(
            "the region is bound and left",
            [](Scene &s) {
                s.policy.preventCrossRegion = true;
                s.at(u"p"_s).with([](Server &p) { p.instance.region = u"moon"_s; });
            },
            u"c"_s);
        row(
            "banned", [](Scene &s) { s.at(u"p"_s).rule(kPreferNot), s.at(u"c"_s).rule(PromotionRule::MustNot); },
            u"b"_s);
    }

    void suggests()
    {
        QFETCH(Change, change);
        Scene scene;
        scene.fleet.master(u"x"_s);
        scene.fleet.replica(u"p"_s);
        for (const QString &name : {u"a"_s, u"b"_s, u"c"_s})
            scene.fleet.replica(name, u"p"_s);
        for (const QString &name : {u"x"_s, u"p"_s, u"a"_s, u"b"_s, u"c"_s})
            scene.at(name).with(in(u"east"_s));
        change(scene);
        const auto chosen = suggestReplacement(snapshot(scene.fleet), keyOf(u"x"_s), keyOf(u"p"_s), scene.policy);
        QVERIFY(chosen.ok());
        QTEST(chosen.value()->key().host, "who");
    }

    void theDeadNeedNotBeKnown()
    {
        Scene scene;
        scene.fleet.master(u"p"_s);
        scene.fleet.replica(u"a"_s);
        scene.fleet.replica(u"b"_s).rule(PromotionRule::Prefer);
        const auto chosen = suggestReplacement(snapshot(scene.fleet), keyOf(u"x"_s), keyOf(u"p"_s), {});
        QVERIFY(chosen.ok());
        QCOMPARE(chosen.value()->key().host, u"b"_s);
        const auto unknown = suggestReplacement(snapshot(scene.fleet), keyOf(u"p"_s), keyOf(u"x"_s), {});
        QVERIFY(!unknown.ok());
        QCOMPARE(unknown.error().message, u"Instance not found: x:3306"_s);
    }

    void choosesACandidate()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        fleet.replica(u"a"_s).rule(PromotionRule::MustNot);
        QCOMPARE(candidateReplica(snapshot(fleet), keyOf(u"a"_s), {}).error().message,
                 u"No replicas found for a:3306"_s);
        QCOMPARE(candidateReplica(snapshot(fleet), keyOf(u"nobody"_s), {}).error().message,
                 u"No replicas found for nobody:3306"_s);
        QCOMPARE(candidateReplica(snapshot(fleet), keyOf(u"m"_s), {}).error().message,
                 u"No replica of m:3306 may be promoted. a:3306: its promotion rule is must_not"_s);
        fleet.replica(u"b"_s);
        QCOMPARE(candidateReplica(snapshot(fleet), keyOf(u"m"_s), {}).value()->key().host, u"b"_s);
    }
};

BATON_TEST(TstReplacement)
#include "tst_replacement.moc"
