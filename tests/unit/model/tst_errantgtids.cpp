// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/gtid/errantgtids.h"
#include "tests/support/testmain.h"
#include "tests/unit/model/healthyservers.h"

using namespace baton;
using namespace baton::test;

namespace {

/// `m` stands for the master's UUID, `r` for the replica's, `x` for a third one.
QString gtids(QString text)
{
    const auto uuid = [](int number) {
        return QStringLiteral("%1-0000-0000-0000-000000000000").arg(number, 8, 10, QLatin1Char('0'));
    };
    return text.replace(u'm', uuid(1)).replace(u'r', uuid(2)).replace(u'x', uuid(3));
}

Server look(Server server, const QString &executed, int second)
{
    server.instance.gtidExecuted = gtids(executed);
    server.observation.lastComplete = Mono(std::chrono::seconds(1000 + second));
    return server;
}

Server masterAt(const QString &executed, int second)
{
    Server one = look(server("m"), executed, second);
    one.instance.serverUuid = gtids(QStringLiteral("m"));
    return one;
}

Server replicaAt(const QString &executed, int second)
{
    Server one = look(replica("r", "m"), executed, second);
    one.instance.serverUuid = gtids(QStringLiteral("r"));
    return one;
}

Server mariaDb(Server server, const QString &state, quint32 id)
{
    server.instance.version = ServerVersion::parse(QStringLiteral("10.11.6-MariaDB"));
    server.instance.serverId = id;
    server.instance.gtidBinlogState = state;
    return server;
}

} // namespace

class TstErrantGtids : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void gotcha_ofMySql_data()
    {
        QTest::addColumn<QString>("before"); // the replica's former answer, at 10 s
        QTest::addColumn<QString>("after");  // its newest, at 15 s
        QTest::addColumn<QString>("master");
        QTest::addColumn<int>("masterAsked");
        QTest::addColumn<QString>("errant");
        const auto row = [](const char *name, const char *before, const char *after, const char *master, int asked,
                            const char *errant) {
            QTest::newRow(name) << QString::fromLatin1(before) << QString::fromLatin1(after)
                                << QString::fromLatin1(master) << asked << gtids(QString::fromLatin1(errant));
        };
        row("nothing but the master's", "m:1-5", "m:1-9", "m:1-9", 14, "");
        row("the master was read before its newest", "m:1-5", "m:1-12", "m:1-9", 14, "");
        row("a hole in what the master made is none of its doing", "m:1-9", "m:1-9", "m:1-3:5-9", 14, "m:4");
        row("its own write counts at once", "m:1-5", "m:1-9,r:1", "m:1-9", 14, "r:1");
        row("the master has it too: it was the master once", "m:1-5,r:1-7", "m:1-9,r:1-7", "m:1-9,r:1-7", 14, "");
        row("a master that was not asked since proves nothing", "m:1-5", "m:1-9,r:1", "m:1-9", 9, "");
        row("a third one's, seen before the master was asked", "m:1,x:1-3", "m:1,x:1-4", "m:1", 14, "x:1-3");
        row("a third one's, seen now for the first time", "m:1", "m:1,x:1-4", "m:1", 14, "");
        row("a third one's, the master asked too soon after", "m:1,x:1-3", "m:1,x:1-3", "m:1", 10, "");
        row("nothing is known of the master's", "m:1,x:1", "m:1,x:1", "", 14, "");
        row("what cannot be read is no evidence", "m:1,x:1", "m:1,x:1", "rubbish", 14, "");
    }
    void gotcha_ofMySql()
    {
        QFETCH(QString, before);
        QFETCH(QString, after);
        QFETCH(QString, master);
        QFETCH(int, masterAsked);
        QTEST(errantGtids(replicaAt(before, 10), replicaAt(after, 15), masterAt(master, masterAsked)), "errant");
    }

    void whatWasErrantStaysSoWhileTheMasterIsAway()
    {
        Server before = replicaAt(QStringLiteral("m:1,x:1,r:1"), 10);
        before.instance.gtidErrant = gtids(QStringLiteral("r:1,x:1"));
        const Server after = replicaAt(QStringLiteral("m:1,x:1,r:1"), 15);
        QCOMPARE(errantGtids(before, after, masterAt(QStringLiteral("m:1"), 2)), gtids(QStringLiteral("r:1,x:1")));
        QCOMPARE(errantGtids(before, after, masterAt(QStringLiteral("m:1,x:1,r:1"), 14)), QString());
    }

    void aReplicaMayBeAheadOfASourceThatLags()
    {
        const Server before = replicaAt(QStringLiteral("x:1-9"), 0), after = replicaAt(QStringLiteral("x:1-9"), 5);
        Server source = masterAt(QStringLiteral("x:1-3:5-7"), 4);
        QCOMPARE(errantGtids(before, after, source), gtids(QStringLiteral("x:4:8-9")));
        source.ancestryUuid = gtids(QStringLiteral("x,m"));
        QCOMPARE(errantGtids(before, after, source), gtids(QStringLiteral("x:4")));
        Server below = after;
        below.instance.gtidErrant = gtids(QStringLiteral("x:4:9"));
        QCOMPARE(errantBelow(below, masterAt(QStringLiteral("x:1-8"), 4)), gtids(QStringLiteral("x:9")));
    }

    void aMasterJustDemotedIsNotBlamed()
    {
        Server before = replicaAt(QStringLiteral("r:1-9"), 10);
        before.instance.replication.master = {};
        const Server after = replicaAt(QStringLiteral("r:1-9"), 15);
        QCOMPARE(errantGtids(before, after, masterAt(QStringLiteral("r:1-8"), 14)), QString());
        QCOMPARE(errantGtids(after, replicaAt(QStringLiteral("r:1-9"), 20), masterAt(QStringLiteral("r:1-8"), 19)),
                 gtids(QStringLiteral("r:9")));
    }

    void coMastersWriteToEachOther()
    {
        Server master = masterAt(QStringLiteral("m:1"), 14);
        master.instance.replication = replica("m", "r").instance.replication;
        QCOMPARE(
            errantGtids(replicaAt(QStringLiteral("m:1,r:1"), 10), replicaAt(QStringLiteral("m:1,r:1-2"), 15), master),
            QString());
    }

    void furtherChannelsExcuseOthersWrites()
    {
        Server after = replicaAt(QStringLiteral("m:1,x:1,r:1"), 15);
        after.instance.otherChannels = {Replication{}};
        QCOMPARE(errantGtids(replicaAt(QStringLiteral("m:1,x:1"), 10), after, masterAt(QStringLiteral("m:1"), 14)),
                 gtids(QStringLiteral("r:1")));
    }

    void ofMariaDb_data()
    {
        QTest::addColumn<QString>("replica");
        QTest::addColumn<QString>("master");
        QTest::addColumn<QString>("errant");
        QTest::newRow("nothing of its own") << QStringLiteral("0-1-9") << QStringLiteral("0-1-9") << QString();
        QTest::newRow("a write of its own")
            << QStringLiteral("0-2-10,0-1-9") << QStringLiteral("0-1-9") << QStringLiteral("0-2-10");
        QTest::newRow("it was the master once")
            << QStringLiteral("0-2-7,0-1-9") << QStringLiteral("0-2-7,0-1-9") << QString();
        QTest::newRow("another's newest is on its way")
            << QStringLiteral("0-1-12") << QStringLiteral("0-1-9") << QString();
        QTest::newRow("in a domain of its own")
            << QStringLiteral("5-2-1,0-1-9") << QStringLiteral("0-1-9") << QStringLiteral("5-2-1");
    }
    void ofMariaDb()
    {
        QFETCH(QString, replica);
        QFETCH(QString, master);
        QTEST(errantGtids(mariaDb(replicaAt({}, 10), replica, 2), mariaDb(replicaAt({}, 15), replica, 2),
                          mariaDb(masterAt({}, 14), master, 1)),
              "errant");
    }

    /// A master that was seeded from a dump has not logged what the dump contained.
    void whatAMariaDbMasterHasAppliedIsNotErrant()
    {
        const auto errant = [](const char *wrote, const char *logged) {
            Server master = mariaDb(masterAt({}, 14), QString::fromLatin1(logged), 1);
            master.instance.gtidReplicaPos = QStringLiteral("0-2-28");
            const QString state = QString::fromLatin1(wrote);
            return errantGtids(mariaDb(replicaAt({}, 10), state, 2), mariaDb(replicaAt({}, 15), state, 2), master);
        };
        QCOMPARE(errant("0-2-28", ""), QString());
        QCOMPARE(errant("0-2-28,0-1-40", "0-1-40"), QString());
        QCOMPARE(errant("0-2-29", ""), QStringLiteral("0-2-29"));
        QCOMPARE(errant("0-2-29,0-1-40", "0-1-40"), QStringLiteral("0-2-29"));
    }

    void whoIsNoReplicaHasNoneAndNeitherHasWhoseMasterIsUnknown()
    {
        const Server lone = masterAt(QStringLiteral("m:1,x:1"), 10);
        QCOMPARE(errantGtids(lone, lone, lone), QString());
        Server stub = masterAt(QStringLiteral("m:1"), 14);
        stub.everSeen = false;
        QCOMPARE(errantGtids(replicaAt(QStringLiteral("x:1"), 10), replicaAt(QStringLiteral("x:1"), 15), stub),
                 QString());
    }
};

BATON_TEST(TstErrantGtids)
#include "tst_errantgtids.moc"
