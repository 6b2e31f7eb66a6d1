// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/publishing/notices.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/recordedsnapshot.h"
#include "tests/support/testmain.h"

#include <QRandomGenerator>

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstServerNotices : public QObject
{
    Q_OBJECT

    /// `a` and `b` replicate from `m`.
    struct Watched {
        FleetBuilder servers;
        ServerBuilder &m = servers.master(u"m"_s), &a = servers.replica(u"a"_s), &b = servers.replica(u"b"_s);
        ServerNotices notices;
        ToldServers told;
        Mono now = at(0s);

        /// The notices of so many seconds: `replica.lost a unreachable out`.
        QStringList after(int seconds)
        {
            QStringList lines;
            for (int second = 0; second < seconds; ++second) {
                now += 1s;
                for (const Notice &one : notices.look(snapshotOf(servers.cluster()), 10, now, {}, told))
                    lines << u"%1 %2 %3 %4"_s
                                 .arg(one.type, one.data[u"server"].toString().section(u':', 0, 0),
                                      one.data[u"reason"].toString(),
                                      one.data[u"takeOut"].toBool() ? u"out"_s : QString())
                                 .simplified();
            }
            return lines;
        }
    };
    static void answers(Server &server) { server.observation.contact = Contact::Answered; }

private Q_SLOTS:
    void eachChangeIsToldOnce()
    {
        Watched fleet;
        QCOMPARE(fleet.after(30), QStringList());
        fleet.a.fails();
        QCOMPARE(fleet.after(5), QStringList());
        QCOMPARE(fleet.after(30), QStringList{u"replica.lost a unreachable out"_s});
        fleet.a.with(answers).downtimed();
        QCOMPARE(fleet.after(15), QStringList{u"downtime.begun a backup"_s});
        fleet.a.server().marks.downtime.reset();
        QCOMPARE(fleet.after(30), (QStringList{u"downtime.ended a"_s, u"replica.returned a"_s}));
    }

    void aReplicaThatWasForgottenMeanwhileReturnsToo()
    {
        Watched fleet;
        fleet.a.fails();
        fleet.after(10);
        QVERIFY(fleet.notices.look({}, 10, fleet.now, {}, fleet.told).isEmpty());
        fleet.a.with(answers);
        QCOMPARE(fleet.after(30), QStringList{u"replica.returned a"_s});
    }

    void aReplicaThatComesAndGoesStaysLost()
    {
        Watched fleet;
        QStringList all;
        for (int round = 0; round < 5; ++round) {
            fleet.a.server().instance.lagSeconds = 11;
            all << fleet.after(8);
            fleet.a.server().instance.lagSeconds = 0;
            all << fleet.after(8);
        }
        QCOMPARE(all, QStringList{u"replica.lost a lagging out"_s});
    }

    void neitherADeadMasterNorADelayLosesAReplica()
    {
        Watched fleet;
        fleet.m.fails();
        fleet.a.threads(ThreadState::Stopped, ThreadState::Running);
        fleet.b.server().instance.lagSeconds = fleet.b.server().instance.replication.sqlDelay = 3600;
        QCOMPARE(fleet.after(30), QStringList());
        fleet.m.with(answers);
        QCOMPARE(fleet.after(30), QStringList{u"replica.lost a not-replicating out"_s});
    }

    void theLastReaderIsTakenOutOnlyWhenAnotherIsBack()
    {
        Watched fleet;
        fleet.a.fails();
        fleet.after(10);
        fleet.b.fails();
        QCOMPARE(fleet.after(30), QStringList{u"replica.lost b unreachable"_s});
        fleet.a.with(answers);
        QCOMPARE(fleet.after(30), (QStringList{u"replica.returned a"_s, u"replica.lost b unreachable out"_s}));
    }

    void whatAFailoverLeftBehindIsTakenOutOfItsSuccessorsCluster()
    {
        FleetBuilder now, former, detached;
        now.master(u"new"_s);
        now.replica(u"reader"_s);
        former.master(u"old"_s).server().instance.readOnly = true;
        former.replica(u"dead"_s).fails();
        Instance &apart = detached.master(u"apart"_s).server().instance;
        apart.replication.master = {u"//old"_s, 3306};
        apart.readOnly = true;
        Cluster successor = now.cluster();
        successor.alias = u"shop"_s;
        successor.formerNames = {u"old:3306"_s};
        FleetSnapshot fleet = snapshotOf(successor);
        for (const FleetBuilder *left : {&former, &detached}) {
            Cluster tree = left->cluster();
            tree.alias = tree.name;
            fleet.servers.insert(snapshotOf(tree).servers);
            fleet.clusters.insert(snapshotOf(tree).clusters);
        }
        ServerNotices notices;
        ToldServers told;
        QVERIFY(notices.look(withRecords(fleet), 10, at(0s), {}, told).isEmpty());
        QStringList reasons;
        for (const Notice &one : notices.look(withRecords(fleet), 10, at(5s), {}, told)) {
            QVERIFY(one.data[u"takeOut"].toBool() && one.data[u"cluster"] == u"shop"_s);
            reasons << one.data[u"server"].toString() + u' ' + one.data[u"reason"].toString();
        }
        QCOMPARE(reasons,
                 (QStringList{u"apart:3306 left-behind"_s, u"dead:3306 unreachable"_s, u"old:3306 left-behind"_s}));
    }

    void whateverHappensOneReaderStaysIn()
    {
        QRandomGenerator dice(27);
        Watched fleet;
        QSet<QString> out;
        for (int act = 0; act < 500; ++act) {
            ServerBuilder &one = dice.bounded(2) ? fleet.a : fleet.b;
            dice.bounded(2) ? one.fails() : one.with(answers);
            for (const QString &line : fleet.after(dice.bounded(25))) {
                if (line.endsWith(u" out"))
                    out.insert(line.section(u' ', 1, 1));
                else if (line.startsWith(u"replica.returned"))
                    out.remove(line.section(u' ', 1, 1));
                QVERIFY2(out.size() < 2, qPrintable(line));
            }
        }
    }
};

BATON_TEST(TstServerNotices)
#include "tst_notices.moc"
