// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/publishing/readers.h"
#include "model/topology/replicationfilters.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstReaders : public QObject
{
    Q_OBJECT

    /// `a` and `b` replicate from `m`.
    struct Shop {
        FleetBuilder servers;
        ServerBuilder &m = servers.master(u"m"_s), &a = servers.replica(u"a"_s), &b = servers.replica(u"b"_s);
        ReaderRules rules{10, true};
        ReaderChoice choice;
        QList<InstanceKey> readers;
        Mono now = at(0s);

        /// The hosts of the readers after so many seconds.
        QString after(int seconds)
        {
            for (int second = 0; second < seconds; ++second)
                readers = choice.choose(snapshotOf(servers.cluster()), keyOf(u"m"_s), readers, rules, now += 1s);
            QString hosts;
            for (const InstanceKey &reader : std::as_const(readers))
                hosts += reader.host;
            return hosts;
        }
    };

private Q_SLOTS:
    void aLaggingReplicaLeavesAndReturnsWithoutFlapping()
    {
        Shop shop;
        QCOMPARE(shop.after(1), u"ab"_s);
        shop.a.server().instance.lagSeconds = 11;
        QCOMPARE(shop.after(5), u"ab"_s);
        QCOMPARE(shop.after(1), u"b"_s);
        for (const int lag : {0, 11, 0}) {
            shop.a.server().instance.lagSeconds = lag;
            QCOMPARE(shop.after(15), u"b"_s);
        }
        QCOMPARE(shop.after(1), u"ab"_s);
    }

    void whatAnOperatorDoesCountsAtOnce()
    {
        Shop shop;
        shop.after(1);
        shop.a.downtimed();
        QCOMPARE(shop.after(1), u"b"_s);
        shop.b.server().marks.tags.insert(kDrainedTag.toString(), {});
        QCOMPARE(shop.after(1), u"m"_s);
        shop.a.server().marks = shop.b.server().marks = {};
        QCOMPARE(shop.after(1), u"ab"_s);
        shop.a.server().instance.replication.sqlDelay = 3600;
        QCOMPARE(shop.after(1), u"b"_s);
    }

    void theBestReplicaIsKeptByRuleOrWhenTheMasterIsDown()
    {
        Shop shop;
        shop.after(1);
        shop.a.server().instance.lagSeconds = 90;
        shop.b.server().instance.lagSeconds = 60;
        QCOMPARE(shop.after(6), u"m"_s);
        shop.rules.fallsBackToMaster = false;
        QCOMPARE(shop.after(1), u"b"_s);
        shop.b.server().instance.lagSeconds = 120;
        QCOMPARE(shop.after(30), u"b"_s);
        shop.rules.fallsBackToMaster = true;
        shop.m.fails();
        shop.b.fails();
        QCOMPARE(shop.after(30), u"a"_s);
    }

    void aReplicaBelowAStoppedOneIsNoReader()
    {
        Shop shop;
        shop.servers.replica(u"c"_s, u"b"_s);
        QCOMPARE(shop.after(1), u"abc"_s);
        shop.b.threads(ThreadState::Running, ThreadState::Stopped);
        QCOMPARE(shop.after(6), u"a"_s);
    }

    void aNewLeaderGoesOnFromThePublishedReaders()
    {
        Shop shop;
        shop.readers = {keyOf(u"b"_s)};
        shop.b.server().observation.contact = Contact::Never;
        QCOMPARE(shop.after(15), u"b"_s);
        QCOMPARE(shop.after(1), u"ab"_s);
    }

    void aReplicaWithFiltersAndThoseBelowItAreReadersOnlyByTag()
    {
        Shop shop;
        Server &below = shop.servers.replica(u"c"_s, u"b"_s).server();
        shop.b.server().instance.replication.hasFilters = true;
        shop.b.server().instance.replication.filters = u"Replicate_Do_DB=shop"_s;
        QCOMPARE(shop.after(1), u"a"_s);
        below.marks.tags.insert(kFilteredReaderTag.toString(), {});
        QCOMPARE(shop.after(1), u"ac"_s);
    }

    void aReaderStaysWhileAFailoverHasItOutsideTheCluster()
    {
        Shop shop;
        shop.after(1);
        Cluster rest = shop.servers.cluster();
        const ServerPtr outside = rest.servers.takeFirst();
        FleetSnapshot fleet = snapshotOf(rest);
        fleet.servers.insert(outside->key(), outside);
        QCOMPARE(shop.choice.choose(fleet, keyOf(u"m"_s), shop.readers, shop.rules, shop.now), shop.readers);
    }

    void theReadersStayWhileTheMasterIsNotProbedOrAllAreDown()
    {
        Shop shop;
        shop.m.server().observation.contact = Contact::Never;
        QCOMPARE(shop.after(1), QString());
        shop.m.fails();
        QCOMPARE(shop.after(1), u"ab"_s);
        shop.a.fails();
        shop.b.fails();
        QCOMPARE(shop.after(30), u"ab"_s);
    }

    void thereIsAlwaysAReader()
    {
        QRandomGenerator random(44);
        Shop shop;
        for (int round = 0; round < 2000; ++round) {
            Server &server = std::array{&shop.m, &shop.a, &shop.b}.at(random.bounded(3U))->server();
            server.observation.contact = random.bounded(2) == 0 ? Contact::Answered : Contact::Unreachable;
            server.instance.lagSeconds = random.bounded(20);
            server.marks.downtime = random.bounded(3) == 0 ? std::optional(Downtime()) : std::nullopt;
            shop.rules.fallsBackToMaster = random.bounded(2) == 0;
            const QString readers = shop.after(1 + random.bounded(8));
            QVERIFY2((QStringList{u"a"_s, u"b"_s, u"ab"_s, u"m"_s}.contains(readers)), qPrintable(readers));
        }
    }
};

BATON_TEST(TstReaders)
#include "tst_readers.moc"
