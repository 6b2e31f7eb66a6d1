// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/replication/attaching.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

using Change = std::function<void(ServerBuilder &server)>;

/// `old` was replaced by `new`, which has no master, and is back.
class TstAttaching : public QObject
{
    Q_OBJECT

    static Instance serverAs(const QString &name, int number, const Change &change)
    {
        ServerBuilder server(name, number);
        change(server);
        return server.server().instance;
    }
    static Entrance entrance(const Change &change)
    {
        Entrance to;
        to.master = keyOf(u"new"_s);
        to.state = serverAs(u"new"_s, 2, change);
        to.account = {{u"%1_USER"_s, u"'repl'"_s}};
        return to;
    }
    static QString said(const Result<QStringList> &statements)
    {
        return statements.ok() ? statements->join(u"; "_s) : QString(statements.error().message);
    }
    static void mariaDb(ServerBuilder &server)
    {
        server.mariaDb(u"0-1-100"_s).with([](Server &s) { s.instance.replication.gtidUse = GtidUse::None; });
    }
    static void withoutGtid(ServerBuilder &server)
    {
        server.with([](Server &s) { s.instance.gtidMode = u"OFF"_s; });
    }
    static void asBuilt(ServerBuilder &) {}

private Q_SLOTS:
    void aReplicaKeepsItsDelayAndAnOldMasterHasNone()
    {
        Instance server = serverAs(u"old"_s, 1, mariaDb);
        server.replication.sqlDelay = 3600;
        QVERIFY(said(attachmentOf(server, entrance(mariaDb))).contains(u"MASTER_DELAY=0"));
        server.replication.master = {u"//dead"_s, 3306};
        QVERIFY(said(attachmentOf(server, entrance(mariaDb))).contains(u"MASTER_DELAY=3600"));
    }

    /// With coordinates it would begin at the present end of the master's log, and miss what was written meanwhile.
    void itGoesOnByGtidThoughNoLinkDoes()
    {
        const QString onMariaDb = said(attachmentOf(serverAs(u"old"_s, 1, mariaDb), entrance(mariaDb)));
        QVERIFY2(onMariaDb.startsWith(u"SET GLOBAL gtid_slave_pos = '0-1-100'; CHANGE MASTER TO MASTER_HOST='new'"),
                 qPrintable(onMariaDb));
        QVERIFY2(onMariaDb.contains(u"MASTER_USE_GTID=slave_pos"), qPrintable(onMariaDb));
        // It has written 0-1-100 only after its successor had taken over at 0-1-90.
        Entrance later = entrance(mariaDb);
        later.position = u"0-1-90"_s;
        Instance written = serverAs(u"old"_s, 1, mariaDb);
        written.gtidBinlogPos = u"0-1-100"_s;
        written.gtidBinlogState = u"0-2-80,0-1-100"_s;
        QVERIFY(said(attachmentOf(written, later)).startsWith(u"SET GLOBAL gtid_slave_pos = '0-1-90'; "_s));
        // What it has replicated since would be applied twice.
        written.gtidBinlogState = u"0-2-95,0-1-100"_s;
        QVERIFY(said(attachmentOf(written, later)).startsWith(u"SET GLOBAL gtid_slave_pos = '0-1-100'; "_s));
        // What its successor wrote last before it took over does not count as that.
        written.gtidBinlogState = u"0-2-90,0-1-100"_s;
        later.position = u"0-2-90"_s;
        QVERIFY(said(attachmentOf(written, later)).startsWith(u"SET GLOBAL gtid_slave_pos = '0-2-90'; "_s));
        // A copy has not written what its position tells.
        QVERIFY(said(attachmentOf(serverAs(u"old"_s, 1, mariaDb), later))
                    .startsWith(u"SET GLOBAL gtid_slave_pos = '0-1-100'; "_s));
        const QString onMySql = said(attachmentOf(serverAs(u"old"_s, 1, asBuilt), entrance(asBuilt)));
        QVERIFY2(onMySql.contains(u"SOURCE_AUTO_POSITION=1"), qPrintable(onMySql));
    }

    void ofSeveralAccountsItTakesTheOneOfTheChannel()
    {
        const QString first = u"SELECT User_name, User_password FROM mysql.slave_master_info WHERE User_name <> ''"_s;
        Instance replica;
        replica.replication.channel = u"east"_s;
        replica.version = ServerVersion::parse(u"9.7.4"_s);
        QCOMPARE(accountQuestion(replica), first + u" ORDER BY Channel_name = 'east' DESC LIMIT 1"_s);
        replica.version = ServerVersion::parse(u"5.6.51"_s); // it has no channels
        QCOMPARE(accountQuestion(replica), first + u" LIMIT 1"_s);
    }

    void aCopyIsToldWhoWroteItsData()
    {
        const Instance master = serverAs(u"new"_s, 2, [](ServerBuilder &server) {
            mariaDb(server);
            server.with([](Server &s) { s.instance.gtidBinlogState = u"0-1-70,0-2-120"_s; });
        });
        Instance copy = serverAs(u"old"_s, 1, mariaDb);
        copy.logBin = true;
        copy.gtidBinlogState.clear();
        QCOMPARE(logBeginningOf(copy, master), u"SET GLOBAL gtid_binlog_state = '0-1-100'"_s);
        copy.gtidExecuted = u"0-2-100"_s;
        QCOMPARE(logBeginningOf(copy, master), u"SET GLOBAL gtid_binlog_state = '0-1-70,0-2-100'"_s);
        copy.replicas = {keyOf(u"below"_s)};
        QCOMPARE(logBeginningOf(copy, master), QString());
        copy.replicas.clear();
        copy.gtidBinlogState = u"0-1-101"_s;
        QCOMPARE(logBeginningOf(copy, master), QString());
        QCOMPARE(logBeginningOf(serverAs(u"old"_s, 1, asBuilt), serverAs(u"new"_s, 2, asBuilt)), QString());
    }

    void withoutGtidsOnlyAKnownPlaceWillDo()
    {
        const Instance old = serverAs(u"old"_s, 1, withoutGtid);
        Entrance to = entrance(withoutGtid);
        QVERIFY2(said(attachmentOf(old, to)).contains(u"`baton rebuild old:3306`"),
                 qPrintable(said(attachmentOf(old, to))));
        to.place = {u"bin.000007"_s, 120};
        QVERIFY2(said(attachmentOf(old, to)).contains(u"SOURCE_LOG_FILE='bin.000007', SOURCE_LOG_POS=120"),
                 qPrintable(said(attachmentOf(old, to))));
        // `new` replicates from `old`, so its log has nothing new for `old`.
        Entrance pair = entrance([](ServerBuilder &server) {
            withoutGtid(server);
            server.below(u"old"_s);
        });
        QVERIFY2(said(attachmentOf(old, pair)).contains(u"SOURCE_LOG_FILE='bin.000001', SOURCE_LOG_POS=4"),
                 qPrintable(said(attachmentOf(old, pair))));
        pair.state.readOnly = false;
        QVERIFY(!attachmentOf(old, pair).ok());
    }

    void itConnectsAsItsSiblingsDo()
    {
        Entrance to = entrance(asBuilt);
        to.settings = {{u"%1_CONNECT_RETRY"_s, u"5"_s}, {u"%1_SSL"_s, u"0"_s, true}};
        to.heartbeat = u"2.5"_s;
        Instance old = serverAs(u"old"_s, 1, asBuilt);
        QVERIFY2(said(attachmentOf(old, to))
                     .endsWith(u"SOURCE_DELAY=0, SOURCE_CONNECT_RETRY=5, SOURCE_SSL=0, SOURCE_USER='repl', "
                               "SOURCE_HEARTBEAT_PERIOD=2.5"),
                 qPrintable(said(attachmentOf(old, to))));
        to.account << LinkSetting{u"%1_SSL"_s, u"1"_s}; // the query for credentials takes precedence
        QVERIFY2(!said(attachmentOf(old, to)).contains(u"SOURCE_SSL=0"), qPrintable(said(attachmentOf(old, to))));
        old.replication.hasCredentials = true;
        QVERIFY2(said(attachmentOf(old, to))
                     .endsWith(u"SOURCE_DELAY=0, SOURCE_CONNECT_RETRY=5, SOURCE_HEARTBEAT_PERIOD=2.5"),
                 qPrintable(said(attachmentOf(old, to))));
    }

    void whereNobodyCanBeAskedItNeverGivesUp()
    {
        Entrance to = entrance(asBuilt);
        QVERIFY2(said(attachmentOf(serverAs(u"old"_s, 1, asBuilt), to))
                     .endsWith(u"SOURCE_CONNECT_RETRY=1, SOURCE_RETRY_COUNT=86400, SOURCE_USER='repl'"),
                 qPrintable(said(attachmentOf(serverAs(u"old"_s, 1, asBuilt), to))));
        to.lacksTls = true;
        QVERIFY2(
            said(attachmentOf(serverAs(u"old"_s, 1, asBuilt), to)).contains(u"SOURCE_SSL=0, GET_SOURCE_PUBLIC_KEY=1"),
            qPrintable(said(attachmentOf(serverAs(u"old"_s, 1, asBuilt), to))));
    }
};

BATON_TEST(TstAttaching)
#include "tst_attaching.moc"
