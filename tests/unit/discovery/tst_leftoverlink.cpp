// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/leftoverlink.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

using PairChange = void (*)(Server &server, Server &master);

const Wall kToday = Wall(1700000000s);

/// A master that once replicated from another server, which replicates from it now.
struct FormerReplica {
    Server server = ServerBuilder(u"new"_s, 1)
                        .below(u"old"_s)
                        .threads(ThreadState::Stopped, ThreadState::Stopped)
                        .with([](Server &one) {
                            one.instance.readOnly = false;
                            one.instance.replication.masterGiven = one.instance.replication.master;
                        })
                        .server();
    Server master = ServerBuilder(u"old"_s, 2).below(u"new"_s).server();
};

} // namespace

Q_DECLARE_METATYPE(PairChange)

/// Taken for a replica, a master would get no failover; and a replica that is taken for a master would be one of two.
class TstLeftOverLink : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void linksThatAreLeftOver_data()
    {
        QTest::addColumn<PairChange>("change");
        QTest::addColumn<bool>("leftOver");
        const auto row = [](const char *name, bool leftOver, PairChange change) {
            QTest::newRow(name) << change << leftOver;
        };
        row("it accepts writes, and its former master replicates from it", true, [](Server &, Server &) {});
        row("it takes no writes", false, [](Server &server, Server &) { server.instance.readOnly = true; });
        row("it still receives", false,
            [](Server &server, Server &) { server.instance.replication.ioThread = ThreadState::Running; });
        row("it still applies", false,
            [](Server &server, Server &) { server.instance.replication.sqlThread = ThreadState::Running; });
        row("it has several masters", false, [](Server &server, Server &) { server.instance.otherChannels = {{}}; });
        row("it is in a group", false, [](Server &server, Server &) { server.instance.group.name = u"group"_s; });
        row("its master has another one", false,
            [](Server &, Server &master) { master.instance.replication.master = keyOf(u"third"_s); });
        row("its master is stopped, too", false,
            [](Server &, Server &master) { master.instance.replication.ioThread = ThreadState::Stopped; });
        row("its master has been away for less than an hour", false, [](Server &, Server &master) {
            master.observation.failingSince = at(1s);
            master.observation.lastSeenWall = kToday - std::chrono::minutes(59);
        });
        row("its master has been away for longer", true, [](Server &, Server &master) {
            master.observation.failingSince = at(1s);
            master.observation.lastSeenWall = kToday - std::chrono::minutes(61);
        });
        row("its master was never there", true, [](Server &, Server &master) {
            master.observation.failingSince = at(1s);
            master.observation.lastSeenWall = kToday;
            master.everSeen = false;
        });
    }
    void linksThatAreLeftOver()
    {
        QFETCH(PairChange, change);
        QFETCH(bool, leftOver);
        FormerReplica former;
        change(former.server, former.master);
        const auto master = std::make_shared<const Server>(former.master);
        QCOMPARE(isLeftOver(former.server, true, master, kToday), leftOver);
        QVERIFY2(!isLeftOver(former.server, false, master, kToday), "nothing replicates from it");
        QVERIFY2(!isLeftOver(former.server, true, nullptr, kToday), "its master is not known");
        Server after = former.server;
        dropLeftOver(former.server, true, master, kToday, after);
        QCOMPARE(after.instance.replication.master.isValid(), !leftOver);
        QCOMPARE(describeLeftOver(after.instance).isEmpty(), !leftOver);
    }

    /// Its former master may be forgotten or restarted meanwhile.
    void itStaysAMasterUntilSomethingAboutItChanges()
    {
        const FormerReplica former;
        Server before = former.server;
        before.instance.replication.master = {};
        const auto staysOne = [&before](Server after) {
            dropLeftOver(before, true, nullptr, kToday, after);
            return !after.instance.replication.master.isValid();
        };
        QVERIFY(staysOne(former.server));
        Server closed = former.server, receives = former.server, applies = former.server, moved = former.server;
        closed.instance.readOnly = true;
        receives.instance.replication.ioThread = ThreadState::Running;
        applies.instance.replication.sqlThread = ThreadState::Running;
        moved.instance.replication.master = moved.instance.replication.masterGiven = keyOf(u"third"_s);
        for (const Server &changed : {closed, receives, applies, moved})
            QVERIFY(!staysOne(changed));
    }

    void theRemedyIsInTheServersOwnWords()
    {
        Server server = FormerReplica().server;
        QCOMPARE(describeLeftOver(server.instance), QString());
        server.instance.replication.master = {};
        const QString told = describeLeftOver(server.instance);
        QVERIFY2(told.contains(u"old:3306") && told.endsWith(u"RESET REPLICA ALL"), qPrintable(told));
    }
};

BATON_TEST(TstLeftOverLink)
#include "tst_leftoverlink.moc"
