// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assess.h"
#include "model/assessment/replicationtrouble.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using LinkEdit = std::function<void(Replication &)>;

/// What is wrong with a replica's replication, and the command that mends it.
class TstReplicationTrouble : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// Starting or rebuilding the replica can delete its relay log.
    void nothingIsAdvisedThatDeletesTheOnlyCopyOfACommit()
    {
        for (const bool isSourceDown : {false, true}) {
            FleetBuilder fleet;
            fleet.master(u"m"_s);
            Replication &link = fleet.replica(u"r1"_s).server().instance.replication;
            link.ioThread = link.sqlThread = ThreadState::Stopped;
            link.lastSqlErrno = 1062;
            link.lastSqlError = u"Duplicate entry"_s;
            if (isSourceDown)
                fleet.find(u"m"_s).fails();
            const auto cluster = std::make_shared<Cluster>(fleet.cluster());
            const Explanation told{false, cluster->find({u"r1"_s, 3306}), cluster, {}, {}};
            const QString advice = nextStepLines(nextStepsJson(assess(told, OpenItems())).at(0)).join(u' ');
            QVERIFY2(advice.contains(u"Duplicate entry"), qPrintable(advice));
            QCOMPARE(advice.contains(u"baton start-replica"), !isSourceDown);
            QCOMPARE(advice.contains(u"baton rebuild"), !isSourceDown);
        }
    }

    void theCommandThatMendsItIsNamed_data()
    {
        QTest::addColumn<LinkEdit>("change");
        QTest::addColumn<QString>("trouble"); // a part of it; empty: there is none
        QTest::addColumn<QString>("remedy");
        const auto row = [](const char *name, const LinkEdit &change, const QString &trouble, const QString &remedy) {
            QTest::newRow(name) << change << trouble << remedy;
        };
        const auto receiver = [](ThreadState state, int number, const QString &text) {
            return [=](Replication &link) {
                link.ioThread = state;
                link.lastIoErrno = number;
                link.lastIoError = text;
            };
        };
        row("well", [](Replication &) {}, {}, {});
        row("its IO thread is stopped", receiver(ThreadState::Stopped, 0, {}),
            u"r1:3306 receives nothing from m:3306"_s, u"baton start-replica r1:3306"_s);
        row("it connects", receiver(ThreadState::Other, 0, {}), {}, {});
        row("it cannot connect", receiver(ThreadState::Other, 2003, u"error connecting to master"_s),
            u"error connecting to master (error 2003)"_s, u"tries again by itself"_s);
        row("it lacks the master's key",
            receiver(ThreadState::Other, 2061, u"Authentication requires secure connection."_s), u"(error 2061)"_s,
            u"baton start-replica r1:3306"_s);
        row("the master has purged what it needs",
            receiver(ThreadState::Stopped, 13114, u"Got fatal error 1236 from source"_s), u"stopped receiving"_s,
            u"baton rebuild r1:3306"_s);
        row(
            "its SQL thread is stopped", [](Replication &link) { link.sqlThread = ThreadState::Stopped; },
            u"applies nothing of what m:3306 writes"_s, u"baton start-replica r1:3306"_s);
        row(
            "a transaction cannot be applied",
            [](Replication &link) {
                link.sqlThread = ThreadState::Stopped;
                link.lastSqlErrno = 1062;
                link.lastSqlError = u"Duplicate entry"_s;
            },
            u"Duplicate entry (error 1062)"_s, u"baton rebuild r1:3306"_s);
        row(
            "it is detached", [](Replication &link) { link.master.host = u"//m"_s; }, u"is detached"_s,
            u"baton reattach-replica r1:3306"_s);
    }
    void theCommandThatMendsItIsNamed()
    {
        QFETCH(LinkEdit, change);
        QFETCH(QString, trouble);
        QFETCH(QString, remedy);
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        Server replica = fleet.replica(u"r1"_s).server();
        change(replica.instance.replication);
        const Explanation told{false, std::make_shared<Server>(replica), std::make_shared<Cluster>(), {}, {}};
        const QString advice = nextStepLines(nextStepsJson(assess(told, OpenItems())).at(0)).join(u' ');
        const QString said = replicationTrouble(replica);
        QCOMPARE(said.isEmpty(), trouble.isEmpty());
        QVERIFY2(advice.contains(trouble) && advice.contains(remedy), qPrintable(advice));
        replica.observation.contact = Contact::Unreachable;
        QVERIFY2(replicationTrouble(replica).isEmpty(), "what it said last may be over");
    }

    /// Each thread has its own error, and so has each channel.
    void everyTroubleIsTold()
    {
        FleetBuilder fleet;
        fleet.master(u"m"_s);
        Server replica = fleet.replica(u"r1"_s).threads(ThreadState::Stopped, ThreadState::Stopped).server();
        const Replication stopped = replica.instance.replication;
        QCOMPARE(replicationTrouble(replica).count(u"is stopped"), 1);
        replica.instance.replication.lastSqlError = u"Duplicate entry"_s;
        const QString both = replicationTrouble(replica);
        QVERIFY2(both.contains(u"Duplicate entry") && both.contains(u"receives nothing from m:3306"), qPrintable(both));
        replica.instance.replication.ioThread = replica.instance.replication.sqlThread = ThreadState::Running;
        replica.instance.replication.lastSqlError.clear();
        replica.instance.otherChannels = {stopped};
        replica.instance.otherChannels.first().master = keyOf(u"n"_s);
        const QString other = replicationTrouble(replica);
        QVERIFY2(other.contains(u"does not replicate from n:3306") && other.contains(u"FOR CHANNEL"),
                 qPrintable(other));
    }
};

BATON_TEST(TstReplicationTrouble)
#include "tst_replicationtrouble.moc"
