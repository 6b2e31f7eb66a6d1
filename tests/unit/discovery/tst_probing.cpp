// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/discovery/probes/probing.h"
#include "tests/support/fakeserver.h"
#include "tests/support/handclock.h"
#include "tests/support/testmain.h"

#include <future>

using namespace baton;
using namespace baton::test;

namespace {

/// The order for a server that has been probed before, over an open connection.
ProbeOrder orderFor(const FakeServer &server)
{
    LinkOptions options;
    options.readTimeoutSeconds = 20;
    ProbeOrder order;
    order.key = server.key();
    order.channel = std::make_shared<ProbeChannel>(*socketNetwork({}), order.key, options, ProbeQuestions{});
    order.begun = std::make_shared<std::atomic<Duration::rep>>(0);
    order.isNeeded = std::make_shared<std::atomic<bool>>(false);
    Server known;
    known.instance.key = order.key;
    known.instance.version = ServerVersion::parse(QStringLiteral("8.4.6"));
    order.before = std::make_shared<const Server>(known);
    order.channel->memory.version = known.instance.version;
    order.channel->memory.untilSlowFacts = 60; // each question has as many statements
    return order;
}

/// Probes one server alone, and returns the channel to the order.
ProbeDone probeOnce(ProbeOrder &order, const Clock &clock = SystemClock())
{
    ProbeDone done = askOne(order, clock, [](const DiagnosisNote &) {});
    order.channel = done.channel;
    return done;
}

/// The same as a joint probe, with no other server in it.
ProbeDone probeTogether(const ProbeOrder &order, const Clock &clock = SystemClock())
{
    ProbeDone done;
    askTogether(
        {order}, clock, [&](std::vector<ProbeDone> all) { done = std::move(all.front()); },
        [&](ProbeOrder alone) { done = askOne(std::move(alone), clock, [](const DiagnosisNote &) {}); });
    return done;
}

/// The first call of now() waits until the server was asked, for at most 200 ms, and notes whether it was.
class WaitingClock final : public Clock
{
public:
    explicit WaitingClock(FakeServer &server) : m_server(server) {}
    Mono now() const override
    {
        if (!std::exchange(m_looked, true))
            m_wasAsked = m_server.isAsked(200ms);
        return m_clock.now();
    }
    Wall wall() const override { return m_clock.wall(); }
    bool wasAsked() const { return m_wasAsked; }

private:
    FakeServer &m_server;
    SystemClock m_clock;
    mutable bool m_looked = false;
    mutable bool m_wasAsked = false;
};

} // namespace

class TstProbing : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    /// An answer is dated by its question: its facts may be that old, and a later date would turn them into news.
    void anAnswerIsAsOldAsItsQuestion()
    {
        FakeServer server;
        const WaitingClock clock(server);
        std::vector<ProbeOrder> orders;
        orders.push_back(orderFor(server));
        QVERIFY(orders.front().channel->link->open().ok());
        qsizetype told = 0;
        askTogether(
            std::move(orders), clock, [&](const std::vector<ProbeDone> &all) { told += qsizetype(all.size()); },
            [](const ProbeOrder &) {});
        QCOMPARE(told, 1);
        QVERIFY2(!clock.wasAsked(), "the time is taken before the question is sent");
    }

    /// Otherwise askTogether() would wait for ever, on no socket.
    void aQueryOverABrokenConnectionDoesNotCountAsSent()
    {
        FakeServer server;
        const ProbeOrder order = orderFor(server);
        Link &link = *order.channel->link;
        QVERIFY(link.open().ok());
        link.breaker()->breakNow();
        QVERIFY(!link.askAhead(QStringLiteral("SELECT 1")));
        QVERIFY(!link.isOpen());
    }

    /// The fake server accepts new connections, so only the question hangs.
    void aQuestionThatHangsIsNotAServerThatHangs()
    {
        const SystemClock clock;
        FakeServer server(-1, 0);
        ProbeOrder order = orderFor(server);
        const std::shared_ptr<LinkBreaker> breaker = order.channel->link->breaker();
        std::thread watch([&] {
            if (server.isAsked(5s))
                breaker->breakNow(); // as at a missed deadline
        });
        QList<bool> told;
        const ProbeDone done =
            askOne(std::move(order), clock, [&](const DiagnosisNote &note) { told.append(note.lives); });
        watch.join();
        QCOMPARE(told, (QList<bool>{false, true}));
        QVERIFY(done.result.waits && !done.result.answered);
        QVERIFY2(done.result.error->message.contains(QStringLiteral("has not responded")),
                 qPrintable(done.result.error->message));
        QVERIFY(done.channel->unanswered != 0);
    }

    void whoStopsAmidItsAnswerKeepsNobodyWaiting()
    {
        const SystemClock clock;
        FakeServer stopping(2);
        FakeServer well;
        std::vector<ProbeOrder> orders;
        for (const FakeServer *server : {&stopping, &well})
            orders.push_back(orderFor(*server));
        QList<InstanceKey> told;
        QList<InstanceKey> left;
        const auto ask = [&] {
            std::vector<ProbeDone> done;
            told.clear();
            askTogether(
                std::exchange(orders, {}), clock,
                [&](std::vector<ProbeDone> all) {
                    for (ProbeDone &one : all) {
                        QVERIFY2(one.result.complete, qPrintable(one.result.error.value_or(Error{}).message));
                        QCOMPARE(one.result.instance.serverId, 7U);
                        told.append(one.key);
                        done.push_back(std::move(one));
                    }
                },
                [&](ProbeOrder order) {
                    left.append(order.key);
                    orders.push_back(std::move(order));
                });
            for (ProbeDone &one : done) {
                ProbeOrder next = orderFor(one.key == stopping.key() ? stopping : well);
                next.channel = std::move(one.channel);
                orders.push_back(std::move(next));
            }
        };
        for (ProbeOrder &order : orders)
            QVERIFY(order.channel->link->open().ok());
        ask();
        ask();
        QCOMPARE(told.size(), 2);
        QVERIFY(left.isEmpty());

        ask(); // returns although one server has not answered completely
        QCOMPARE(told, {well.key()});
        QCOMPARE(left, {stopping.key()});
        stopping.goOn();
        const auto rest = std::find_if(orders.begin(), orders.end(),
                                       [&](const ProbeOrder &order) { return order.key == stopping.key(); });
        const ProbeDone done = askOne(std::move(*rest), clock, [](const DiagnosisNote &) {});
        QVERIFY2(done.result.complete, "the rest of the same answer is read");
        orders.clear();
    }

    void theLagComesWithTheProbe()
    {
        FakeServer server;
        ProbeOrder order = orderFor(server);
        order.lag = QStringLiteral("SELECT lag");
        QCOMPARE(probeOnce(order).lag.kind, LagAnswer::Kind::None); // the first probe of a server does not ask for it
        for (const ProbeDone &done : {probeOnce(order), probeTogether(order), probeOnce(order)}) {
            QVERIFY(done.result.complete);
            QCOMPARE(done.lag.kind, LagAnswer::Kind::Answered);
            QCOMPARE(done.lag.seconds, 7);
        }
        order.lag.clear();
        QCOMPARE(probeOnce(order).lag.kind, LagAnswer::Kind::None);
    }

    void aLateLagIsNotWaitedFor()
    {
        FakeServer server(1);
        ProbeOrder order = orderFor(server);
        order.lag = QStringLiteral("SELECT lag");
        probeOnce(order);
        const auto opened = order.channel->link->opened();
        const ProbeDone done = probeTogether(order);
        QVERIFY(done.result.complete);
        QCOMPARE(done.result.instance.serverId, 7U);
        QCOMPARE(done.lag.kind, LagAnswer::Kind::Late);
        server.goOn();
        QVERIFY(order.channel->link->along(5000));
        QCOMPARE(probeOnce(order).lag.kind, LagAnswer::Kind::Answered);
        QCOMPARE(order.channel->link->opened(), opened); // the same connection goes on
    }

    void nobodyWaitsForTheLagOfAServerThatIsNeeded_data()
    {
        QTest::addColumn<bool>("together");
        QTest::newRow("asked alone") << false;
        QTest::newRow("asked together") << true;
    }
    void nobodyWaitsForTheLagOfAServerThatIsNeeded()
    {
        QFETCH(bool, together);
        const HandClock endless;
        FakeServer server(1);
        ProbeOrder order = orderFor(server);
        order.lag = QStringLiteral("SELECT lag");
        probeOnce(order);
        order.isNeeded->store(true);
        const ProbeDone done = together ? probeTogether(order, endless) : probeOnce(order, endless);
        QVERIFY(done.result.complete);
        QCOMPARE(done.lag.kind, LagAnswer::Kind::Late);
    }

    void aLagThatHangsCostsAConnectionAndNoAnswer_data()
    {
        QTest::addColumn<bool>("together");
        QTest::newRow("asked alone") << false;
        QTest::newRow("asked together") << true;
    }
    void aLagThatHangsCostsAConnectionAndNoAnswer()
    {
        QFETCH(bool, together);
        FakeServer server(1, 1);
        ProbeOrder order = orderFor(server);
        order.lag = QStringLiteral("SELECT lag");
        probeOnce(order);
        const auto opened = order.channel->link->opened();
        QCOMPARE(probeOnce(order).lag.kind, LagAnswer::Kind::Late);
        const ProbeDone done = together ? probeTogether(order) : probeOnce(order);
        QVERIFY2(done.result.complete, "it responds over a new connection");
        QCOMPARE(done.lag.kind, LagAnswer::Kind::Failed);
        QVERIFY(order.channel->link->opened() != opened);
    }
};

BATON_TEST(TstProbing)

#include "tst_probing.moc"
