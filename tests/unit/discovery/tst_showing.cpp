// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/clock.h"
#include "server/discovery/watch.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/latch.h"
#include "tests/support/loglines.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;

namespace {

WatchOptions withoutAsking()
{
    WatchOptions options;
    options.asks = false;
    options.pace.poll = 1ms;
    options.mostWorkers = 1;
    return options;
}

const InstanceKey kOther{QStringLiteral("127.0.0.1"), 9};

/// A watch whose servers the test sets; their addresses refuse connections.
struct Shown {
    SystemClock clock;
    HostnameResolver names{clock, {}};
    Metrics metrics;
    Watch watch{clock, withoutAsking(), names, metrics};

    Shown() { metrics.discoveries.configure(1h, 100); }
    /// The fleet once everything requested before is done.
    FleetPtr settled()
    {
        Latch latch;
        watch.settle([&latch] { latch.open(); });
        return latch.wait() ? watch.fleet() : nullptr;
    }
    /// Whether the server answers. There is one worker, so earlier probes have ended by then.
    bool ask(const InstanceKey &key)
    {
        Latch done;
        bool answers = false;
        watch.discover(key, [&](const Result<ServerPtr> &found) {
            answers = found.ok();
            done.open();
        });
        return done.wait() && answers;
    }
    /// How often the server was asked.
    qsizetype asked(const InstanceKey &key) const
    {
        const QList<DiscoverySample> all = metrics.discoveries.since(clock.wall() - 1h);
        return std::count_if(all.begin(), all.end(), [&](const DiscoverySample &each) { return each.key == key; });
    }
};

Server local(int port, const QString &alias = {})
{
    Server server = ServerBuilder(QStringLiteral("127.0.0.1"), port).server();
    server.instance.key.port = port;
    server.instance.alias = alias;
    return server;
}

} // namespace

/// A watch that probes no server by itself.
class TstShowing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void itIsWhatItIsTold()
    {
        Shown shown;
        shown.watch.start({local(1), local(2)});
        shown.watch.show({local(1, QStringLiteral("first")), local(3)});
        const FleetPtr fleet = shown.settled();
        QVERIFY(fleet);
        QCOMPARE(fleet->servers.size(), 2);
        QCOMPARE(fleet->find(local(1).key())->instance.alias, QStringLiteral("first"));
        QVERIFY(fleet->find(local(3).key()));
    }

    /// One that was away when Baton ended may be a master that is to be replaced.
    void whoDidNotAnswerBeforeIsKnownAfterARestart()
    {
        Shown shown;
        Server away = local(1);
        away.observation.lastSeenWall = Wall(1h);
        away.observation.lastCheckedWall = away.observation.lastAttemptedWall = Wall(2h);
        shown.watch.start({away, local(2)});
        QVERIFY(shown.settled()->find(away.key()));
    }

    void nobodyIsAsked()
    {
        Shown shown;
        shown.watch.start({local(1)});
        shown.watch.probeSoon({local(1).key()});
        QVERIFY(!shown.ask(kOther));
        QCOMPARE(shown.asked(kOther), 1);
        QCOMPARE(shown.asked(local(1).key()), 0);
        QVERIFY(shown.settled()->find(local(1).key())->observation.contact == Contact::Answered);
    }

    void whoIsNamedIsAskedOnce()
    {
        Shown shown;
        shown.watch.start({local(1)});
        QVERIFY(!shown.ask(local(1).key()));
        QVERIFY(shown.settled()->find(local(1).key())->observation.contact == Contact::Unreachable);
        for (int i = 0; i < 20; ++i) // longer than the pause between two looks at a server that fails
            QVERIFY(!shown.ask(kOther));
        QCOMPARE(shown.asked(local(1).key()), 1);
    }

    /// When discover() reports its result, fleet() has it already.
    void whoIsToldFindsItInTheFleet()
    {
        Shown shown;
        shown.watch.start({local(1)});
        QVERIFY(shown.settled());
        Latch done;
        Contact seen = Contact::Never;
        shown.watch.discover(local(1).key(), [&](const Result<ServerPtr> &) {
            seen = shown.watch.fleet()->find(local(1).key())->observation.contact;
            done.open();
        });
        QVERIFY(done.wait());
        QCOMPARE(seen, Contact::Unreachable);
    }

    /// When a server with replicas stops answering, the log has one line, not one for each probe.
    void aLossIsToldOnce()
    {
        const LogLines lines(LogLevel::Info);
        Server replica = local(2);
        replica.instance.replication.master = local(1).key();
        bool answered = false;
        {
            Shown shown;
            shown.watch.start({local(1), replica});
            for (int i = 0; i < 3; ++i)
                answered = shown.ask(local(1).key()) || answered;
            answered = shown.ask(replica.key()) || answered; // it has no replicas
        }
        QVERIFY(!answered);
        QCOMPARE(lines.all(),
                 QStringList{QStringLiteral(
                     "127.0.0.1:1 does not respond: asking it and its replica again, at once and often.")});
    }

    void newSettingsDoNotMakeItAsk()
    {
        Shown shown;
        shown.watch.start({local(1)});
        WatchOptions options = withoutAsking();
        options.asks = true;
        shown.watch.reconfigure(options);
        QVERIFY(!shown.ask(local(1).key()));
        for (int i = 0; i < 20; ++i)
            QVERIFY(!shown.ask(kOther));
        QCOMPARE(shown.asked(local(1).key()), 1);
    }
};

BATON_TEST(TstShowing)

#include "tst_showing.moc"
