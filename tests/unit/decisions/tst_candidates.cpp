// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/claims.h"
#include "tests/unit/decisions/planscenario.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace baton::test::scenario;

namespace {

/// `a b(2) c!`: in order, what each lacks in brackets, `!` for those that may not be promoted.
QString ranking(const Cluster &cluster, const Policy &policy = {})
{
    QStringList names;
    for (const Candidate &candidate : rankCandidates(cluster, keyOf(QStringLiteral("m")), policy)) {
        names << candidate.server->key().host
                + (candidate.missing > 0 ? QStringLiteral("(%1)").arg(candidate.missing) : QString())
                + (candidate.eligible ? QString() : QStringLiteral("!"));
    }
    return names.join(u' ');
}

void claimFor(ServerBuilder &server, ClaimKind kind)
{
    server.server().marks.tags.insert(claimTag(kind), QStringLiteral("its holder"));
}

using Change = void (*)(FleetBuilder &);

} // namespace

Q_DECLARE_METATYPE(Change)

class TstCandidates : public QObject
{
    Q_OBJECT

    static void addOrderRows()
    {
        const auto row = [](const char *name, Change change, const char *order) {
            QTest::newRow(name) << change << QString::fromLatin1(order);
        };
        row(
            "equal: by key", [](FleetBuilder &) {}, "a b c");
        row(
            "most received", [](FleetBuilder &f) { f.find(b).gtids(upTo(100), upTo(110)); }, "b a(10) c(10)");
        row(
            "received counts before applied",
            [](FleetBuilder &f) {
                f.find(c).gtids(upTo(90), upTo(101));
                f.find(a).gtids(upTo(100), upTo(100));
            },
            "c a(1) b(1)");
        row(
            "numbers as numbers",
            [](FleetBuilder &f) {
                f.find(a).gtids(upTo(999), upTo(999));
                f.find(b).gtids(upTo(1000), upTo(1000));
                f.find(c).gtids(upTo(99), upTo(99));
            },
            "b a(1) c(901)");
        row(
            "incomparable: fewest missing",
            [](FleetBuilder &f) {
                f.find(a).gtids(upTo(100) + QStringLiteral(":102-103"));
                f.find(b).gtids(upTo(101));
                f.find(c).gtids(upTo(100));
            },
            "a(1) b(2) c(3)");
        row(
            "the rule, when what is lacking can be fetched",
            [](FleetBuilder &f) {
                f.find(a).gtids(upTo(101));
                f.find(b).rule(PromotionRule::Prefer);
            },
            "b(1) a c(1)");
        row(
            "durability before the rule, when it cannot",
            [](FleetBuilder &f) {
                f.find(a).gtids(upTo(101) + u',' + upTo(2, ServerBuilder::uuid(2))); // they would come along
                f.find(b).rule(PromotionRule::Prefer);
            },
            "a b(1) c(1)");
        row(
            "who is far behind does not take over, whatever its rule",
            [](FleetBuilder &f) {
                f.find(a).gtids(upTo(1101));
                f.find(b).rule(PromotionRule::Prefer);
                f.find(c).gtids(upTo(1100));
            },
            "a c(1) b(1001)");
        row(
            "rule",
            [](FleetBuilder &f) {
                f.find(b).rule(PromotionRule::Prefer);
                f.find(c).rule(PromotionRule::Must);
                f.find(a).rule(PromotionRule::PreferNot);
            },
            "c b a");
        row(
            "rule before format, unless siblings would be lost",
            [](FleetBuilder &f) {
                f.find(b).rule(PromotionRule::Prefer).with([](Server &s) {
                    s.instance.version = ServerVersion::parse(QStringLiteral("9.7.0"));
                });
            },
            "a c b");
        row(
            "a sibling that could not follow the preferred one counts",
            [](FleetBuilder &f) {
                f.find(a).rule(PromotionRule::Prefer);
                for (const QString &name : {b, c})
                    f.find(name).with([](Server &s) { s.instance.binlogFormat = QStringLiteral("STATEMENT"); });
            },
            "b c a");
        row(
            "unless it is dead",
            [](FleetBuilder &f) {
                f.find(a).rule(PromotionRule::Prefer);
                f.find(c).fails().with([](Server &s) { s.instance.binlogFormat = QStringLiteral("STATEMENT"); });
            },
            "a b c!");
        row(
            "lower version",
            [](FleetBuilder &f) {
                f.find(c).with([](Server &s) { s.instance.version = ServerVersion::parse(QStringLiteral("8.0.36")); });
            },
            "c a b");
        row(
            "versions compare as numbers",
            [](FleetBuilder &f) {
                f.find(a).with([](Server &s) { s.instance.version = ServerVersion::parse(QStringLiteral("10.2.0")); });
                f.find(b).with([](Server &s) { s.instance.version = ServerVersion::parse(QStringLiteral("10.2.0")); });
                f.find(c).with([](Server &s) { s.instance.version = ServerVersion::parse(QStringLiteral("5.6.0")); });
            },
            "c a b");
        row(
            "data centre",
            [](FleetBuilder &f) {
                for (const QString &name : {QStringLiteral("m"), b})
                    f.find(name).with([](Server &s) { s.instance.dataCenter = QStringLiteral("east"); });
            },
            "b a c");
        row(
            "errant transactions last, and not counted as received",
            [](FleetBuilder &f) { f.find(a).gtids(upTo(100) + u',' + upTo(5, ServerBuilder::uuid(2))); }, "b c a");
        row(
            "a former master's transactions are not errant",
            [](FleetBuilder &f) {
                for (const QString &name : {a, b, c})
                    f.find(name).gtids(upTo(100) + u',' + upTo(5, ServerBuilder::uuid(2)));
            },
            "a b c");
        row(
            "nor those that its master has got from it",
            [](FleetBuilder &f) {
                for (const QString &name : {QStringLiteral("m"), a})
                    f.find(name).gtids(upTo(100) + u',' + upTo(5, ServerBuilder::uuid(2)));
            },
            "a b(5) c(5)");
        row(
            "nor on MariaDB",
            [](FleetBuilder &f) {
                for (const QString &name : {a, b, c})
                    f.find(name).mariaDb(QStringLiteral("0-2-105"), QStringLiteral("0-1-100"));
            },
            "a b c");
        row(
            "applied", [](FleetBuilder &f) { f.find(a).gtids(upTo(99), upTo(100)); }, "b c a");
        row(
            "laggards after those who keep up",
            [](FleetBuilder &f) {
                f.find(a).rule(PromotionRule::Prefer).with([](Server &s) { s.instance.lagSeconds = 11; });
                f.find(b).with([](Server &s) { s.instance.replication.sqlDelay = 1; });
            },
            "c a b");
        row(
            "laggards that do not know their lag any more",
            [](FleetBuilder &f) {
                f.find(a).rule(PromotionRule::Prefer).gtids(upTo(99), upTo(100)).with([](Server &s) {
                    s.observation.knownLagSeconds = 11;
                });
            },
            "b c a");
        row(
            "whose applier stands after who applies, whatever its rule",
            [](FleetBuilder &f) {
                f.find(a)
                    .gtids(upTo(10), upTo(100))
                    .rule(PromotionRule::Prefer)
                    .threads(ThreadState::Running, ThreadState::Stopped);
            },
            "b c a");
        row(
            "much to apply is slow, where nobody knows the lag",
            [](FleetBuilder &f) {
                for (const QString &name : {a, b, c})
                    f.find(name).gtids(upTo(89'900), upTo(89'900));
                f.find(a).gtids(upTo(10), upTo(89'900)).rule(PromotionRule::Prefer);
            },
            "b c a");
        row(
            "appliers that stand or have much to do are last, whatever they say of their lag",
            [](FleetBuilder &f) {
                f.find(a).rule(PromotionRule::Prefer).gtids(upTo(99), upTo(100)).with([](Server &s) {
                    s.instance.replication.sqlThread = ThreadState::Stopped;
                });
                f.find(b).rule(PromotionRule::Prefer).with([](Server &s) {
                    s.instance.replication.executed.position = 0;
                });
                f.find(c).with([](Server &s) { s.instance.replication.read.position += 1 << 20; });
            },
            "b c a");
        row(
            "never one whose data are being replaced", [](FleetBuilder &f) { claimFor(f.find(a), ClaimKind::Seed); },
            "b c a!");
        row(
            "one that is being restarted after all others",
            [](FleetBuilder &f) {
                claimFor(f.find(a).gtids(upTo(100), upTo(2000)), ClaimKind::Restart);
                f.find(b).threads(ThreadState::Stopped, ThreadState::Stopped).downtimed();
            },
            "c(1900) b(1900) a");
        row(
            "downtimed after others", [](FleetBuilder &f) { f.find(a).downtimed(); }, "b c a");
        row(
            "in maintenance after others",
            [](FleetBuilder &f) { f.find(a).with([](Server &s) { s.marks.inMaintenance = true; }); }, "b c a");
        row(
            "whom somebody stopped after who runs, whatever its rule",
            [](FleetBuilder &f) {
                f.find(a).rule(PromotionRule::Prefer).threads(ThreadState::Stopped, ThreadState::Stopped);
            },
            "b c a");
        row(
            "MariaDB",
            [](FleetBuilder &f) {
                f.find(a).mariaDb(QStringLiteral("0-1-99"), QStringLiteral("0-1-100"));
                f.find(b).mariaDb(QStringLiteral("0-1-98"), QStringLiteral("0-1-102"));
                f.find(c).mariaDb(QStringLiteral("0-1-98,1-1-7"), QStringLiteral("0-1-100"));
            },
            "c(2) b(7) a(9)");
        row(
            "MariaDB's own transactions are errant",
            [](FleetBuilder &f) {
                for (const QString &name : {a, b, c})
                    f.find(name).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100"));
                f.find(a).mariaDb(QStringLiteral("0-2-105"), QStringLiteral("0-1-100"));
            },
            "b c a");
        row(
            "MariaDB's own transactions are errant, whatever its master wrote since",
            [](FleetBuilder &f) {
                for (const QString &name : {a, b, c})
                    f.find(name).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100")).with([](Server &s) {
                        s.instance.gtidBinlogState = QStringLiteral("0-1-100");
                    });
                f.find(a).with([](Server &s) {
                    s.instance.serverId = 2;
                    s.instance.gtidBinlogState = QStringLiteral("0-2-99,0-1-100");
                });
            },
            "b c a");
        row(
            "what a MariaDB master got from a dump is not errant",
            [](FleetBuilder &f) {
                for (const QString &name : {a, b, c})
                    f.find(name).mariaDb(QStringLiteral("0-1-100"), QStringLiteral("0-1-100")).with([](Server &s) {
                        s.instance.gtidBinlogState = QStringLiteral("0-1-100");
                    });
                f.find(m).with([](Server &s) { s.instance.gtidReplicaPos = QStringLiteral("0-2-99"); });
                f.find(a).with([](Server &s) {
                    s.instance.serverId = 2;
                    s.instance.gtidBinlogState = QStringLiteral("0-2-99,0-1-100");
                });
            },
            "a b c");
        row(
            "without GTID: furthest read",
            [](FleetBuilder &f) {
                f.find(a).noGtid(1000, 1000);
                f.find(b).noGtid(2000, 900);
                f.find(c).noGtid(1500, 1500);
            },
            "b c(1) a(1)");
    }

private Q_SLOTS:
    void order_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("order");
        addOrderRows();
    }
    void order()
    {
        QFETCH(Change, change);
        FleetBuilder fleet;
        build(fleet);
        change(fleet);
        QTEST(ranking(fleet.cluster()), "order");
    }

    void vetoes_data()
    {
        QTest::addColumn<Change>("change");
        QTest::addColumn<QString>("why");
        const auto row = [](const char *name, Change change, const char *why) {
            QTest::newRow(name) << change << QString::fromLatin1(why);
        };
        row(
            "unreachable", [](FleetBuilder &f) { f.find(a).fails(); }, "does not respond");
        row(
            "rule", [](FleetBuilder &f) { f.find(a).rule(PromotionRule::MustNot); }, "must_not");
        row(
            "no binary log", [](FleetBuilder &f) { f.find(a).with([](Server &s) { s.instance.logBin = false; }); },
            "no binary log");
        row(
            "no updates logged",
            [](FleetBuilder &f) { f.find(a).with([](Server &s) { s.instance.logReplicaUpdates = false; }); },
            "log_replica_updates");
        row(
            "unreadable GTID", [](FleetBuilder &f) { f.find(a).gtids(QStringLiteral("what")); }, "cannot be read");
        row(
            "replication filters",
            [](FleetBuilder &f) { f.find(a).with([](Server &s) { s.instance.replication.hasFilters = true; }); },
            "filters out part of the data");
        row(
            "broken applier",
            [](FleetBuilder &f) {
                f.find(a).gtids(upTo(99), upTo(100)).threads(ThreadState::Running, ThreadState::Stopped);
                f.find(a).with([](Server &s) { s.instance.replication.lastSqlErrno = 1062; });
            },
            "error 1062");
    }
    void vetoes()
    {
        QFETCH(Change, change);
        QFETCH(QString, why);
        FleetBuilder fleet;
        build(fleet);
        change(fleet);
        const QList<Candidate> candidates = rankCandidates(fleet.cluster(), keyOf(QStringLiteral("m")), {});
        QCOMPARE(candidates.last().server->key().host, a);
        QVERIFY(!candidates.last().eligible);
        QVERIFY2(candidates.last().why.contains(why), qPrintable(candidates.last().why));
    }

    void vetoesOfThePolicy()
    {
        FleetBuilder fleet;
        build(fleet);
        const auto place = [&fleet](const QString &name, const QString &dataCenter, const QString &region) {
            fleet.find(name).with([&](Server &s) { s.instance.dataCenter = dataCenter, s.instance.region = region; });
        };
        for (const QString &name : {QStringLiteral("m"), a, c})
            place(name, QStringLiteral("east"), QStringLiteral("us"));
        place(b, QStringLiteral("west"), QStringLiteral("eu"));
        fleet.find(c).with([](Server &s) { s.instance.lagSeconds = 120; });
        Policy policy;
        QCOMPARE(ranking(fleet.cluster(), policy), QStringLiteral("a b c"));
        policy.preventCrossDataCenter = true;
        QCOMPARE(ranking(fleet.cluster(), policy), QStringLiteral("a c b!"));
        policy.preventCrossDataCenter = false;
        policy.preventCrossRegion = true;
        QCOMPARE(ranking(fleet.cluster(), policy), QStringLiteral("a c b!"));
        fleet.find(a).with([](Server &s) { s.instance.lagSeconds = 119; });
        policy.failPromotionOnLagMinutes = 2;
        QCOMPARE(ranking(fleet.cluster(), policy), QStringLiteral("a b! c!"));
        policy.promotionIgnoreHosts = {QRegularExpression(QStringLiteral("^a:"))};
        QCOMPARE(ranking(fleet.cluster(), policy), QStringLiteral("b! a! c!"));
    }

    /// Whatever the servers and in whatever order they are given, the ranking is the same and complete.
    void rankingIsAStrictOrder()
    {
        QRandomGenerator random(7);
        for (int round = 0; round < 200; ++round) {
            FleetBuilder fleet;
            fleet.master(QStringLiteral("m")).fails().gtids(upTo(50));
            const int count = 2 + int(random.bounded(6));
            for (int i = 0; i < count; ++i) {
                ServerBuilder &replica = fleet.replica(QStringLiteral("r%1").arg(i));
                const int executed = 40 + int(random.bounded(10));
                replica.gtids(upTo(executed), upTo(executed + int(random.bounded(5))));
                replica.rule(PromotionRule(random.bounded(5)));
                replica.with([&](Server &s) {
                    s.instance.logBin = random.bounded(8) != 0;
                    s.instance.binlogFormat = random.bounded(2) ? QStringLiteral("ROW") : QStringLiteral("MIXED");
                    s.instance.version =
                        ServerVersion::parse(random.bounded(2) ? QStringLiteral("8.4.1") : QStringLiteral("9.7.0"));
                    s.instance.lagSeconds = random.bounded(20);
                });
                if (random.bounded(6) == 0)
                    replica.fails();
            }
            Cluster cluster = fleet.cluster();
            const QString expected = ranking(cluster);
            QCOMPARE(expected.count(u' ') + 1, count);
            std::reverse(cluster.servers.begin(), cluster.servers.end());
            // Only find() needs the order by key; the replicas may come in any.
            std::rotate(cluster.servers.begin(), cluster.servers.begin() + random.bounded(count),
                        cluster.servers.end());
            cluster.servers.removeIf([](const ServerPtr &s) { return s->key().host == u"m"; });
            Cluster without = fleet.cluster();
            without.servers.removeIf([](const ServerPtr &s) { return s->key().host == u"m"; });
            QCOMPARE(ranking(cluster), ranking(without));
            const QList<Candidate> ranked = rankCandidates(fleet.cluster(), keyOf(QStringLiteral("m")), {});
            for (int i = 1; i < ranked.size(); ++i) {
                QVERIFY(ranked[i - 1].eligible || !ranked[i].eligible);
                QVERIFY(ranked[i - 1].eligible != ranked[i].eligible || ranked[i - 1].lost <= ranked[i].lost);
            }
        }
    }
};

BATON_TEST(TstCandidates)
#include "tst_candidates.moc"
