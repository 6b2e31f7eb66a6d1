// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/usecases/town.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What each command makes of servers, from the order to their own state, without any real one.
class TstTendingInMemory : public QObject
{
    Q_OBJECT

    static qint64 count(Town &town, const QString &host) { return town.servers.state(host).executed.count(); }

private Q_SLOTS:
    void initTestCase_data() { addFlavors(); }

    void everyCommandDoesWhatItSays_data()
    {
        QTest::addColumn<QString>("command");
        QTest::addColumn<QString>("server");
        QTest::addColumn<QString>("destination");
        QTest::addColumn<QString>("picture");
        const auto row = [](const char *command, const QString &server, const QString &destination,
                            const QString &picture) {
            QTest::newRow(command) << QString::fromLatin1(command) << server << destination << picture;
        };
        row("relocate", u"d"_s, u"c"_s, u"a* b<a c<a d<c"_s);
        row("relocate-replicas", u"b"_s, u"c"_s, u"a* b<a c<a d<c"_s);
        row("move-up", u"d"_s, {}, u"a* b<a c<a d<a"_s);
        row("move-up-replicas", u"b"_s, {}, u"a* b<a c<a d<a"_s);
        row("move-below", u"c"_s, u"b"_s, u"a* b<a c<b d<b"_s);
        row("move-gtid", u"c"_s, u"b"_s, u"a* b<a c<b d<b"_s);
        row("move-replicas-gtid", u"b"_s, u"c"_s, u"a* b<a c<a d<c"_s);
        row("take-siblings", u"b"_s, {}, u"a* b<a c<b d<b"_s);
        row("take-master", u"d"_s, {}, u"a* b<d c<a d<a"_s);
        row("make-co-master", u"b"_s, {}, u"a*<b b<a c<a d<b"_s);
        row("make-local-master", u"d"_s, {}, u"a* b<a c<a d<a"_s);
        row("repoint", u"d"_s, {}, u"a* b<a c<a d<b"_s);
        row("repoint-replicas", u"b"_s, {}, u"a* b<a c<a d<b"_s);
        row("stop-replica", u"d"_s, {}, u"a* b<a c<a (d<b)"_s);
        row("stop-replica-nice", u"d"_s, {}, u"a* b<a c<a (d<b)"_s);
        row("restart-replica", u"d"_s, {}, u"a* b<a c<a d<b"_s);
        row("reset-replica", u"d"_s, {}, u"a* b<a c<a d"_s);
        row("detach-replica-master-host", u"d"_s, {}, u"a* b<a c<a (d<//b)"_s);
        row("set-read-only", u"a"_s, {}, u"a b<a c<a d<b"_s);
        row("set-writeable", u"d"_s, {}, u"a* b<a c<a d*<b"_s);
        row("disable-gtid", u"d"_s, {}, u"a* b<a c<a d<b"_s);
    }
    void everyCommandDoesWhatItSays()
    {
        QFETCH(QString, command);
        QFETCH(QString, server);
        QFETCH(QString, destination);
        QFETCH(QString, picture);
        Town town;
        town.add(u"d"_s, u"b"_s);
        town.servers.write(u"a"_s, 3);
        QCOMPARE(town.make(command, server, destination), QString());
        QCOMPARE(town.servers.picture(), picture);
        const bool goesOn = !town.servers.state(u"a"_s).isOn(u"read_only"_s);
        QCOMPARE(town.servers.write(u"a"_s), int(goesOn));
        for (const QString &host : {u"b"_s, u"c"_s, u"d"_s}) {
            if (picture.contains(QRegularExpression(u"(^| )%1\\*?<"_s.arg(host))))
                QCOMPARE(count(town, host), count(town, u"a"_s));
        }
    }

    /// The applier has stopped at a transaction, and goes on behind it.
    void skipQueryLeavesOutOneTransaction()
    {
        Town town;
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        town.servers.write(u"a"_s, 3);
        QCOMPARE(town.servers.picture(), u"a* (b<a) c<a"_s);
        town.lookAround();
        QCOMPARE(town.make(u"skip-query"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        QCOMPARE(count(town, u"b"_s), town.servers.state(u"b"_s).isMariaDb() ? 2 : 3);
        town.lookAround();
        QVERIFY2(town.make(u"skip-query"_s, u"b"_s).contains(u"nothing to skip"), "it runs");
    }

    /// After an error a client would try again, and skip a second transaction.
    void skipQuerySucceedsOnceItHasSkipped()
    {
        Town town;
        town.servers.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry '7'"_s; });
        town.servers.write(u"a"_s, 3);
        town.lookAround();
        town.servers.loseAnswer(u"START"_s, true);
        const ChangeOrder order{u"skip-query"_s, {u"b"_s, 3306}, {}};
        const ChangeRequest request{order.toString(), u"once"_s};
        const ChangeEnd end = town.changes.carryOut(order, {}, request);
        QVERIFY(end.status.ok());
        QVERIFY(end.errors.value(0).startsWith(u"the transaction was skipped, then "));
        const ChangeEnd again = town.changes.carryOut(order, {}, request);
        QVERIFY(again.repeated && again.status.ok() && !again.errors.isEmpty());
    }

    void errantTransactionsAreErasedOrWrittenAsEmptyOnes()
    {
        for (const QString &command : {u"gtid-errant-reset-master"_s, u"gtid-errant-inject-empty"_s}) {
            Town town;
            town.servers.write(u"a"_s, 3);
            town.servers.with(u"b"_s, [](MemoryServer &b) { b.commit(); });
            town.lookAround();
            const QString refused = town.make(command, u"b"_s);
            if (flavorOfRun() == Flavor::MariaDB) {
                QVERIFY2(refused.contains(u"it does not use the GTIDs of MySQL"), qPrintable(refused));
                continue;
            }
            QCOMPARE(refused, QString());
            QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
            QCOMPARE(town.servers.state(u"b"_s).executed.toString(), town.servers.state(u"a"_s).executed.toString());
            QCOMPARE(count(town, u"a"_s), command.endsWith(u"empty") ? 4 : 3);
        }
    }

    void aDelayIsSetAndEnds()
    {
        Town town;
        QCOMPARE(town.make(u"delay-replication"_s, u"b"_s, {}, u"600"_s), QString());
        town.servers.write(u"a"_s, 3);
        QCOMPARE(count(town, u"b"_s), 0);
        town.lookAround();
        QCOMPARE(town.make(u"delay-replication"_s, u"b"_s, {}, u"0"_s), QString());
        QCOMPARE(count(town, u"b"_s), 3);
    }

    /// The name of its master is unusable until it is attached again, also for others.
    void aDetachedReplicaIsAttachedAgain()
    {
        Town town;
        QCOMPARE(town.make(u"detach-replica-master-host"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* (b<//a) c<a"_s);
        town.servers.write(u"a"_s, 3);
        town.lookAround();
        QCOMPARE(town.make(u"reattach-replica-master-host"_s, u"b"_s), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        QCOMPARE(count(town, u"b"_s), 3);
    }

    /// What was confirmed is done, and nothing else.
    void aPlanIsSeenConfirmedAndCarriedOut()
    {
        Town town;
        const ChangeOrder order{u"relocate"_s, {u"c"_s, 3306}, {u"b"_s, 3306}};
        const Result<Plan> seen = town.changes.preview(order);
        QVERIFY(seen.ok());
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        const auto refused = [&](const QString &hash) {
            const ChangeEnd end = town.changes.carryOut(order, hash);
            return end.status.ok() ? QString() : QString(end.status.error().message);
        };
        QVERIFY(refused(u"seen"_s).contains(u"is no plan's hash"));
        const QString other(64, u'0');
        QVERIFY(refused(other).contains(u"the topology has changed"));
        Policy noop = Town::policy();
        noop.noop = true;
        town.changes.reconfigure(noop);
        QVERIFY(refused(seen->hash()).contains(u"--noop"));
        QCOMPARE(town.servers.picture(), u"a* b<a c<a"_s);
        town.changes.reconfigure(Town::policy());
        QCOMPARE(refused(seen->hash()), QString());
        QCOMPARE(town.servers.picture(), u"a* b<a c<b"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstTendingInMemory)
#include "tst_tendinginmemory.moc"
