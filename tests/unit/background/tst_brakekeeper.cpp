// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/background/repair/brakekeeper.h"
#include "server/usecases/marking.h"
#include "server/usecases/pausing.h"
#include "tests/support/eventlog.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/handclock.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"
#include "tests/unit/store/tempstore.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstBrakeKeeper : public QObject
{
    Q_OBJECT

    /// Clusters are named by one letter. More than two failures within a minute engage the brake.
    struct Site {
        HandClock clock;
        TempStore backend;
        StoreDecisionLog log{backend.db()};
        Marking marking{backend.db(), log, clock, {}};
        EventLog events;
        LogLines lines;
        FleetSnapshot fleet;
        qint64 most = 2;

        template<typename Change>
        void put(char name, Change change)
        {
            const QString host(QChar::fromLatin1(name));
            FleetBuilder servers;
            ServerBuilder &master = servers.master(host);
            master.server().observation.lastSeenWall = clock.wall();
            change(master);
            servers.replica(host + u'2');
            Cluster cluster = servers.cluster();
            cluster.alias = host;
            const FleetSnapshot one = snapshotOf(cluster);
            fleet.servers.insert(one.servers);
            fleet.clusters.insert(one.clusters);
        }
        void kill(const QByteArray &names)
        {
            clock.pass(1s);
            for (const char name : names)
                put(name, [](ServerBuilder &master) { master.fails(); });
        }
        /// Each call has a new keeper, as after a restart or under another leader.
        bool admits(const char *host)
        {
            Policy policy;
            policy.brakeMasters = most;
            Finding finding;
            finding.code = AnalysisCode::DeadMaster;
            finding.facts.key = key(host);
            finding.facts.clusterName = key(host).toString();
            const auto snapshot = [this] { return std::make_shared<const FleetSnapshot>(fleet); };
            return BrakeKeeper({clock, backend.db(), log, events, u"node"_s, snapshot}, policy).admit(finding).open();
        }
        /// A recorded failover whose old master is back.
        bool failOver(const char *host, const QString &comment)
        {
            const Recovery done = recovery(host, key(host), host, clock.wall());
            put(*host, [](ServerBuilder &) {});
            return log.submit(decision::writeRecovery(u"node"_s, done, {})).applied()
                && log.submit(decision::resolveRecovery(u"node"_s, ended(done), {std::nullopt, comment})).applied();
        }
        static Recovery ended(Recovery recovery)
        {
            recovery.end = recovery.start;
            recovery.successful = true;
            return recovery;
        }
        FailoverBrake brake() const { return marking.book().failoverBrake().valueOr({}); }
        bool release(const QString &hints) { return marking.releaseFailoverBrake(u"anna"_s, hints, fleet).ok(); }
    };

private Q_SLOTS:
    void simultaneousFailuresStartNoFailover()
    {
        Site site;
        site.kill("ab");
        QVERIFY(site.admits("a") && !site.brake().isEngaged());
        site.kill("c");
        site.most = 0;
        QVERIFY(site.admits("a"));
        site.most = 2;
        QVERIFY(!site.admits("a") && !site.admits("b") && !site.admits("c"));
        QCOMPARE(site.lines.with(u"3 masters failed within 1 min"_s), 1);
        QCOMPARE(site.backend.value(u"select audit_type from audit"_s), u"engage-failover-brake"_s);
        QVERIFY(site.brake().isEngaged());
        site.clock.pass(24h);
        site.kill("d");
        QVERIFY2(!site.admits("d"), "only a person releases it");
    }

    void aDrillDoesNotCountUntilItsTagHasExpired()
    {
        for (const auto left : {60s, -60s}) {
            Site site;
            QVERIFY(site.failOver("d", kDrillTag.toString()));
            site.kill("ab");
            site.put('c', [&](ServerBuilder &master) {
                master.fails();
                master.server().marks.tags.insert(kDrillTag.toString(),
                                                  QString::number((site.clock.wall() + left).time_since_epoch() / 1s));
            });
            QCOMPARE(site.admits("a"), left > 0s);
            QCOMPARE(site.admits("c"), left > 0s);
        }
    }

    void mastersWhoseStorageFailsCount()
    {
        Site site;
        for (const char name : {'a', 'b', 'c'}) {
            site.put(name, [](ServerBuilder &master) {
                Observation &seen = master.server().observation;
                seen.writeTrouble = {WriteHindrance::Storage, seen.lastAnswered - 10s, {}};
            });
        }
        QVERIFY(!site.admits("a") && site.brake().isEngaged());
    }

    void failoversCountAfterTheirMastersAreBack()
    {
        Site site;
        QVERIFY(site.failOver("a", u"seen"_s) && site.failOver("p", Recovery::kPlanned.toString()));
        site.kill("c");
        QVERIFY(site.admits("c"));
        QVERIFY(site.failOver("b", {}));
        QVERIFY(!site.admits("c"));
    }

    void oldAndExpectedFailuresDoNotCount()
    {
        Site site;
        site.kill("ab");
        site.clock.pass(60s);
        site.put('d', [](ServerBuilder &master) { master.fails().downtimed(); });
        site.put('e', [](ServerBuilder &master) { master.fails().server().observation.contact = Contact::Alive; });
        site.kill("fg");
        QVERIFY(site.admits("f"));
    }

    void someOrAllAreReleased()
    {
        Site site;
        site.kill("abcd");
        QVERIFY(!site.admits("a"));
        QVERIFY(!site.release(u"a,unknown"_s) && !site.release({}) && !site.admits("a"));
        QVERIFY(site.release(u"a, b2:3306"_s));
        QVERIFY(site.admits("a") && site.admits("b") && !site.admits("c"));
        QCOMPARE(brakeJson(site.brake(), site.fleet).value(u"text").toString().section(u'\n', 1),
                 u"Held, with a failed master: c,d\nReleased: a,b"_s);
        QVERIFY(site.release(u"*"_s));
        QVERIFY(site.admits("c") && site.admits("d") && !site.brake().isEngaged());
        site.kill("ef");
        QVERIFY2(site.admits("e"), "released failures do not count again");
        site.kill("g");
        QVERIFY(!site.admits("g"));
        QVERIFY2(!site.admits("a"), "a release is for one engagement");
    }

    void theGroupIsTheLargestWithinOneWindow()
    {
        QRandomGenerator random(45);
        for (int round = 0; round < 300; ++round) {
            MasterFailures failures;
            for (int port = 1; port <= 8; ++port)
                failures.insert(key("m", port), test::at(qint64(random.bounded(40))));
            const Wall released = test::at(qint64(random.bounded(-10, 20)));
            qsizetype largest = 0;
            for (Wall start = failures.value(key("m", 1)) - 10s; start <= failures.value(key("m", 1)); start += 1s) {
                const auto isWithin = [&](Wall time) {
                    return time > released && time >= start && time <= start + 10s;
                };
                if (isWithin(failures.value(key("m", 1))))
                    largest = std::max(largest, qsizetype(std::count_if(failures.cbegin(), failures.cend(), isWithin)));
            }
            QCOMPARE(failedTogether(key("m", 1), failures, 10s, released).size(), largest);
        }
    }
};

BATON_TEST(TstBrakeKeeper)
#include "tst_brakekeeper.moc"
