// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/connectionmonitor.h"
#include "tests/support/fleetbuilder.h"
#include "tests/support/testmain.h"

#include <atomic>
#include <condition_variable>
#include <sys/socket.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;

namespace {

/// A connection: `near` is ours, `far` the server's.
struct Pair {
    int near = -1, far = -1;
    Pair()
    {
        std::array<int, 2> fds{};
        if (::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds.data()) == 0)
            near = fds[0], far = fds[1];
    }
    ~Pair()
    {
        closeFar();
        ::close(near);
    }
    Pair(const Pair &) = delete;
    Pair &operator=(const Pair &) = delete;
    void closeFar()
    {
        if (far >= 0)
            ::close(far);
        far = -1;
    }
};

/// The servers reported as lost, in order.
class Told
{
public:
    void operator()(const InstanceKey &key)
    {
        const std::lock_guard lock(m_mutex);
        m_keys.append(key.host);
        m_changed.notify_all();
    }
    bool await(qsizetype count)
    {
        std::unique_lock lock(m_mutex);
        return m_changed.wait_for(lock, test::kHangLimit, [&] { return m_keys.size() >= count; });
    }
    QStringList keys()
    {
        const std::lock_guard lock(m_mutex);
        return m_keys;
    }

private:
    std::mutex m_mutex;
    std::condition_variable m_changed;
    QStringList m_keys;
};

InstanceKey key(const char *name)
{
    return keyOf(QString::fromLatin1(name));
}

} // namespace

class TstConnectionMonitor : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void aClosedPeerIsToldOnce()
    {
        Told told;
        Pair quiet, dies, last;
        {
            ConnectionMonitor monitor(std::ref(told));
            monitor.watch(key("quiet"), quiet.near);
            monitor.watch(key("dies"), dies.near);
            monitor.watch(key("last"), last.near);
            dies.closeFar();
            QVERIFY(told.await(1));
            // If the first loss were reported again and again, that would come before this one.
            last.closeFar();
            QVERIFY(told.await(2));
        }
        QCOMPARE(told.keys(), (QStringList{QStringLiteral("dies"), QStringLiteral("last")}));
    }

    void answersAreNoLoss()
    {
        Told told;
        Pair asked, marker;
        {
            ConnectionMonitor monitor(std::ref(told));
            monitor.watch(key("asked"), asked.near);
            QCOMPARE(::write(asked.far, "x", 1), ssize_t(1));
            monitor.watch(key("marker"), marker.near);
            marker.closeFar();
            QVERIFY(told.await(1));
            asked.closeFar(); // with its last answer still unread
            QVERIFY(told.await(2));
        }
        QCOMPARE(told.keys(), (QStringList{QStringLiteral("marker"), QStringLiteral("asked")}));
    }

    void aNewConnectionTakesTheFormersPlace()
    {
        Told told;
        Pair former, present;
        {
            ConnectionMonitor monitor(std::ref(told));
            monitor.watch(key("a"), former.near);
            monitor.watch(key("a"), present.near);
            former.closeFar();
            present.closeFar();
            QVERIFY(told.await(1));
        }
        QCOMPARE(told.keys(), QStringList{QStringLiteral("a")});
    }

    void whatIsNotWatchedAnyMoreIsNotTold()
    {
        Told told;
        Pair used, marker;
        ConnectionMonitor monitor(std::ref(told));
        monitor.watch(key("used"), used.near);
        monitor.unwatch(key("used"));
        used.closeFar();
        monitor.watch(key("marker"), marker.near);
        marker.closeFar();
        QVERIFY(told.await(1));
        QCOMPARE(told.keys(), QStringList{QStringLiteral("marker")});
    }

    void watchedAgainItIsToldAgain()
    {
        Told told;
        Pair pair;
        ConnectionMonitor monitor(std::ref(told));
        for (int i = 1; i <= 3; ++i) {
            monitor.watch(key("a"), pair.near);
            if (i == 1)
                pair.closeFar();
            QVERIFY(told.await(i));
            monitor.unwatch(key("a"));
        }
        QCOMPARE(told.keys().size(), 3);
    }

    void aNumberUsedAgainIsTheNewConnection()
    {
        Told told;
        ConnectionMonitor monitor(std::ref(told));
        auto first = std::make_unique<Pair>();
        monitor.watch(key("first"), first->near);
        monitor.unwatch(key("first"));
        first.reset();
        Pair second;
        monitor.watch(key("second"), second.near);
        second.closeFar();
        QVERIFY(told.await(1));
        QCOMPARE(told.keys(), QStringList{QStringLiteral("second")});
    }

    /// A server that dies while its answer is being read is as dead as one that dies between two probes.
    void whatEndsWhileItIsUsed()
    {
        using Next = WatchedConnection::Next;
        const WatchedConnection::Opened first{std::chrono::steady_clock::time_point(1s)}, second{*first + 1s};
        WatchedConnection connection;
        QVERIFY(connection.returned(first) == Next::Watch);
        QVERIFY(connection.returned(first) == Next::Nothing);
        QVERIFY(connection.ended(false));
        QVERIFY(connection.returned(first) == Next::Nothing);
        // It ended after the answer had arrived, so the worker does not notice.
        QVERIFY(!connection.ended(true));
        QVERIFY(connection.returned(first) == Next::Lost);
        QVERIFY(connection.returned(first) == Next::Nothing);
        // The worker noticed the end, and has connected again or failed to.
        QVERIFY(!connection.ended(true));
        QVERIFY(connection.returned(second) == Next::Watch);
        QVERIFY(!connection.ended(true));
        QVERIFY(connection.returned(std::nullopt) == Next::Watch);
        QVERIFY(!connection.ended(true));
        QVERIFY(connection.returned(std::nullopt) == Next::Nothing);
    }

    void noSocketAndNoWatchAreNothing()
    {
        Told told;
        ConnectionMonitor monitor(std::ref(told));
        monitor.watch(key("a"), -1);
        monitor.unwatch(key("a"));
        monitor.unwatch(key("never"));
        QVERIFY(told.keys().isEmpty());
    }

    void manyAtOnceFromSeveralThreads()
    {
        constexpr int kThreads = 4, kEach = 50;
        Told told;
        std::vector<std::unique_ptr<Pair>> pairs(kThreads * kEach);
        for (auto &pair : pairs)
            pair = std::make_unique<Pair>();
        ConnectionMonitor monitor(std::ref(told));
        std::vector<std::thread> threads;
        for (int t = 0; t < kThreads; ++t) {
            threads.emplace_back([&, t] {
                for (int i = t * kEach; i < (t + 1) * kEach; ++i) {
                    const InstanceKey name = keyOf(QString::number(i));
                    monitor.watch(name, pairs[size_t(i)]->near);
                    if (i % 2 == 0)
                        monitor.unwatch(name);
                    pairs[size_t(i)]->closeFar();
                }
            });
        }
        for (std::thread &thread : threads)
            thread.join();
        QVERIFY(told.await(kThreads * kEach / 2));
        const QStringList keys = told.keys();
        QCOMPARE(QSet<QString>(keys.begin(), keys.end()).size(), keys.size());
        for (const QString &name : keys)
            QVERIFY2(name.toInt() % 2 == 1, qPrintable(name));
    }
};

BATON_TEST(TstConnectionMonitor)

#include "tst_connectionmonitor.moc"
