// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/clock.h"
#include "server/discovery/watch.h"
#include "tests/support/fakeserver.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// No server is asked a second time without a reason.
WatchOptions askingSeldom()
{
    WatchOptions options;
    options.pace.poll = options.pace.masterDeadline = options.pace.leafDeadline = 1h;
    options.pace.masterPoll = 1ms;
    options.mostWorkers = 4;
    return options;
}

struct AskingWatch {
    SystemClock clock;
    HostnameResolver names{clock, {}};
    Metrics metrics;
    Watch watch;

    explicit AskingWatch(const WatchOptions &options = askingSeldom()) : watch(clock, options, names, metrics)
    {
        metrics.discoveries.configure(1h, 100);
    }
    FleetPtr settled()
    {
        Latch latch;
        watch.settle([&latch] { latch.open(); });
        return latch.wait() ? watch.fleet() : nullptr;
    }
    qsizetype asked() const { return metrics.discoveries.since(clock.wall() - 1h).size(); }
};

/// At an address that refuses connections.
Server refusing(int port)
{
    Server server = ServerBuilder(u"127.0.0.1"_s, port).server();
    server.instance.key.port = port;
    return server;
}

} // namespace

/// A watch that asks servers by itself.
class TstWatching : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void whoIsIgnoredIsNotWatchedEvenWhenNamed()
    {
        WatchOptions options = askingSeldom();
        options.filters.ignore = {QRegularExpression(u":9$"_s)};
        AskingWatch asking(options);
        asking.watch.start({});
        asking.watch.seed({refusing(9).key(), refusing(8).key()});
        const FleetPtr fleet = asking.settled();
        QVERIFY(fleet && fleet->find(refusing(8).key()));
        QVERIFY(!fleet->find(refusing(9).key()));
    }

    /// It may return at any moment, and takes writes until it is closed. Its next probe was planned before it was replaced.
    void aMasterThatWasReplacedIsAskedSoon()
    {
        AskingWatch asking;
        const InstanceKey key = refusing(1).key();
        asking.watch.start({refusing(1)});
        Latch first;
        asking.watch.discover(key, [&first](const Result<ServerPtr> &) { first.open(); });
        QVERIFY(first.wait());
        const qsizetype before = asking.asked();
        FleetMarks marks;
        marks.marks[key].downtime = Downtime{{}, kLostInRecovery.toString(), {}, {}};
        asking.watch.setMarks(marks);
        QTRY_VERIFY(asking.asked() > before + 1);
    }

    void whoIsForgottenWhileItIsAskedStaysSo()
    {
        const int listener = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
        const Server master = refusing(listenAnywhere(listener));
        Server replica = refusing(1);
        replica.instance.replication.master = master.key(); // so that others still know of it

        AskingWatch asking;
        asking.watch.start({master, replica});
        Latch told;
        asking.watch.discover(master.key(), [&told](const Result<ServerPtr> &) { told.open(); });
        const int asks = ::accept4(listener, nullptr, nullptr, SOCK_CLOEXEC);
        ::close(listener);
        asking.watch.forget(master.key());
        const FleetPtr without = asking.settled();
        ::close(asks);
        QVERIFY(without && !without->find(master.key()));
        QVERIFY(told.wait());
        QVERIFY(!asking.watch.fleet()->find(master.key()));
    }
};

BATON_TEST(TstWatching)
#include "tst_watching.moc"
