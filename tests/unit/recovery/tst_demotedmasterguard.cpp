// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/recovery/demotedmasterguard.h"
#include "tests/support/latch.h"
#include "tests/support/testmain.h"

#include <arpa/inet.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;

namespace {

/// A port of this machine that takes connections and says nothing, as a server that hangs.
class Silent
{
public:
    Silent() : m_socket(::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0))
    {
        sockaddr_in place{};
        place.sin_family = AF_INET;
        place.sin_addr.s_addr = htonl(INADDR_LOOPBACK);
        socklen_t size = sizeof place;
        if (::bind(m_socket, reinterpret_cast<sockaddr *>(&place), size) != 0
            || ::getsockname(m_socket, reinterpret_cast<sockaddr *>(&place), &size) != 0)
            qFatal("no port");
        m_port = ntohs(place.sin_port);
    }
    ~Silent() { ::close(m_socket); }
    Silent(const Silent &) = delete;
    Silent &operator=(const Silent &) = delete;
    void listen() const { ::listen(m_socket, 100); }
    ServerPtr server() const
    {
        Server server;
        server.instance.key = InstanceKey{QStringLiteral("127.0.0.1"), m_port};
        return std::make_shared<const Server>(server);
    }

private:
    const int m_socket;
    int m_port = 0;
};

std::unique_ptr<Link> lineTo(const ServerPtr &server)
{
    LinkOptions options;
    options.patient = true;
    return std::make_unique<Link>(server->key(), options);
}

} // namespace

/// A demoted master is made read-only, and tried again until that holds.
class TstDemotedMasterGuard : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void oneThatIsAwayIsClosedWhenItReturnsAndTriedUntilItHolds()
    {
        const Silent old;
        std::atomic<int> tries{0}, complaints{0};
        Latch held;
        DemotedMasterGuard guard(old.server(), lineTo(old.server()),
                                 [&](const Server &, Session &, const InTheWay &) -> Result<WritingEnded> {
                                     if (++tries < 3)
                                         return Error{ErrorCode::Refused, QStringLiteral("a lock"), 1205};
                                     return WritingEnded{};
                                 },
                                 {[&](const InstanceKey &, const WritingEnded &) { held.open(); },
                                  [&](const InstanceKey &, const QString &) { ++complaints; }});
        QVERIFY(!guard.isOver());
        QCOMPARE(tries.load(), 0);
        old.listen();
        QVERIFY(held.wait());
        QTRY_VERIFY(guard.isOver());
        QVERIFY(guard.finish());
        QCOMPARE(tries.load(), 3);
        QCOMPARE(complaints.load(), 2);
    }

    /// Writes that queued behind a failed attempt go through until the next one: there must be no pause. After a lost connection it is short.
    void thereIsHardlyAPauseBetweenAttempts()
    {
        for (const Error &error : {Error{ErrorCode::Refused, QStringLiteral("a lock"), 1205},
                                   Error{ErrorCode::Unreachable, QStringLiteral("gone"), 2013}}) {
            const Silent old;
            old.listen();
            constexpr int kAttempts = 40; // 20 s, if each were followed by the pause after a refusal
            int tries = 0;
            std::atomic<int> complaints{0};
            DemotedMasterGuard guard(old.server(), lineTo(old.server()),
                                     [&](const Server &, Session &, const InTheWay &inTheWay) -> Result<WritingEnded> {
                                         if (++tries < kAttempts)
                                             return error;
                                         inTheWay(QStringLiteral("session 12"));
                                         return WritingEnded{};
                                     },
                                     {[](const InstanceKey &, const WritingEnded &) {},
                                      [&](const InstanceKey &, const QString &) { ++complaints; }});
            QTRY_VERIFY(guard.isOver());
            QCOMPARE(complaints.load(), error.native == 1205 ? kAttempts : 1);
        }
    }

    void whoHangsIsWaitedForUntilThatIsEnded()
    {
        const Silent old;
        old.listen();
        Latch connecting;
        DemotedMasterGuard guard(
            old.server(), lineTo(old.server()),
            [&](const Server &, Session &link, const InTheWay &) -> Result<WritingEnded> {
                connecting.open();
                BATON_CHECK(link.open());
                return WritingEnded{};
            },
            {[](const InstanceKey &, const WritingEnded &) {}, [](const InstanceKey &, const QString &) {}});
        QVERIFY(connecting.wait());
        QVERIFY(!guard.isOver());
        QVERIFY2(!guard.finish(), "it was never read-only");
        QVERIFY(guard.isOver());
    }

    void theLongerItIsAwayTheLessOftenItIsTried()
    {
        QVERIFY(pauseBetweenAttempts(1s) <= 10ms);
        QVERIFY(pauseBetweenAttempts(10min) > pauseBetweenAttempts(1s));
        QVERIFY(pauseBetweenAttempts(10min) < 100ms);
        QVERIFY(pauseBetweenAttempts(100h) >= 1s);
    }

    void aDistantServerGetsTheTimeThatItNeeds()
    {
        for (const Duration tried : {Duration(1s), Duration(10min), Duration(100h)}) {
            const Duration beat = pauseBetweenAttempts(tried);
            QVERIFY(connectTimeoutFor(100ms, beat) >= 50ms);
            QVERIFY(connectTimeoutFor(0ms, beat) <= beat);
            QVERIFY(connectTimeoutFor(10s, beat) == 250ms);
        }
    }
};

BATON_TEST(TstDemotedMasterGuard)
#include "tst_demotedmasterguard.moc"
