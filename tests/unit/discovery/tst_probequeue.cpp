// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/core/clock.h"
#include "server/discovery/watch.h"
#include "tests/support/fakeserver.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

#include <array>

using namespace baton;
using namespace baton::test;

namespace {

ProbeOrder firstOrderFor(const InstanceKey &key)
{
    ProbeOrder order;
    order.key = key;
    order.channel = std::make_shared<ProbeChannel>(*socketNetwork({}), key, LinkOptions{}, ProbeQuestions{});
    order.begun = std::make_shared<std::atomic<Duration::rep>>(0);
    order.isNeeded = std::make_shared<std::atomic<bool>>(false);
    Server known;
    known.instance.key = key;
    order.before = std::make_shared<const Server>(known);
    return order;
}

} // namespace

/// What `discoveries.queue_length` counts: servers whose probe is due and waits for a worker.
class TstProbeQueue : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aJointProbeCountsAsManyServers()
    {
        FakeServer slow(0), second, third;
        const SystemClock clock;
        std::counting_semaphore<> answered{0};
        ProbeWorkers workers(clock, 1,
                             {[&](std::vector<ProbeDone> all) {
                                  const auto count = std::ptrdiff_t(all.size());
                                  all.clear(); // disconnects
                                  answered.release(count);
                              },
                              [](const DiagnosisNote &) {}});
        workers.ask(firstOrderFor(slow.key()), ProbeWorkers::Lane::Routine);
        QVERIFY(slow.isAsked(20s));
        std::vector<ProbeOrder> others;
        others.push_back(firstOrderFor(second.key()));
        others.push_back(firstOrderFor(third.key()));
        workers.askTogether(std::move(others));
        const int active = workers.active(), queued = workers.queued();
        slow.goOn();
        for (int i = 0; i < 3; ++i)
            QVERIFY(answered.try_acquire_for(20s));
        QCOMPARE(active, 1);
        QCOMPARE(queued, 2);
        QCOMPARE(workers.active(), 0);
        QCOMPARE(workers.queued(), 0);
    }

    void routineProbesDoNotWaitForServersThatHang()
    {
        FakeServer hanging(0), healthy;
        const SystemClock clock;
        std::counting_semaphore<> answered{0};
        ProbeWorkers workers(
            clock, 1, {[&](const std::vector<ProbeDone> &) { answered.release(); }, [](const DiagnosisNote &) {}});
        std::vector<ProbeOrder> routine{firstOrderFor(healthy.key())};
        QVERIFY(routine.front().channel->link->open());
        workers.ask(firstOrderFor(hanging.key()));
        QVERIFY(hanging.isAsked(20s));
        workers.askTogether(std::move(routine));
        const bool isAnswered = answered.try_acquire_for(20s);
        const int active = workers.active();
        hanging.goOn();
        QVERIFY(isAnswered);
        QCOMPARE(active, 1);
    }

    /// A quarter of the threads is for servers that do not answer, so three of four ask the others.
    void theWatchMeasuresIt()
    {
        std::array<FakeServer, 4> servers{FakeServer(0), FakeServer(0), FakeServer(0), FakeServer(0)};
        HandClock clock;
        HostnameResolver names(clock, {});
        Metrics metrics;
        WatchOptions options;
        options.asks = false;
        options.mostWorkers = 4;
        Watch watch(clock, options, names, metrics);
        watch.start({});
        std::counting_semaphore<> told{0};
        for (const FakeServer &server : servers)
            watch.discover(server.key(), [&](const Result<ServerPtr> &) { told.release(); });
        const auto asked = [&] {
            return std::count_if(servers.begin(), servers.end(), [](FakeServer &one) { return one.isAsked(0ms); });
        };
        qsizetype begun = 0;
        QTRY_COMPARE(begun += asked(), 3);
        clock.pass(1s); // the next sample
        QTRY_COMPARE(metrics.queue.since(clock.wall()).size(), 1);
        const QueueSample sample = metrics.queue.since(clock.wall()).first();
        for (FakeServer &server : servers)
            server.goOn();
        for (size_t i = 0; i < servers.size(); ++i)
            QVERIFY(told.try_acquire_for(20s));
        watch.stop();
        QCOMPARE(sample.active, 3);
        QCOMPARE(sample.queued, 1);
    }
};

BATON_TEST(TstProbeQueue)

#include "tst_probequeue.moc"
