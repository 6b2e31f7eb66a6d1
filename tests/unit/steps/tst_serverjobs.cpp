// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/steps/serverjobs.h"
#include "tests/support/handclock.h"
#include "tests/support/latch.h"
#include "tests/support/scriptedsession.h"
#include "tests/support/testmain.h"

#include <sys/socket.h>
#include <unistd.h>

using namespace baton;
using namespace baton::test;

namespace {

const InstanceKey kA{QStringLiteral("a"), 3306};
const InstanceKey kB{QStringLiteral("b"), 3306};

/// Jobs that never connect; each leaves a mark on its job, by which later jobs tell which job they got.
struct Bench {
    HandClock clock;
    WorkerPool pool{4};
    std::atomic<Link *> newest = nullptr;
    ServerJobs jobs{clock, pool, {}, [this](const InstanceKey &key, const LinkOptions &options) {
                        auto link = std::make_unique<Link>(key, options);
                        newest = link.get();
                        return link;
                    }};

    quint32 markOf(const InstanceKey &key)
    {
        return jobs.with<quint32>(key, 20s, [](ServerJob &job) -> Result<quint32> { return job.instance.serverId; })
            .valueOr(~0u);
    }
    Result<quint32> mark(const InstanceKey &key, quint32 mark)
    {
        return jobs.with<quint32>(key, 20s, [mark](ServerJob &job) -> Result<quint32> {
            job.instance.serverId = mark;
            return mark;
        });
    }
};

ResultSet lockTaken(int isTaken)
{
    return oneRow(
        {{QStringLiteral("is_taken"), QString::number(isTaken)}, {QStringLiteral("holder"), QStringLiteral("7")}});
}

} // namespace

class TstServerJobs : public QObject
{
    Q_OBJECT

private Q_SLOTS:
    void workThatWasGivenUpBeforeItBeganNeverRuns()
    {
        Latch free, passed;
        std::atomic<bool> ran = false;
        HandClock clock;
        WorkerPool pool{1};
        ServerJobs jobs{clock, pool, {}};
        pool.post([&free] { free.wait(); });
        const Status done = jobs.with<Done>(kA, 1ms, [&ran](ServerJob &) -> Status {
            ran = true;
            return Done{};
        });
        pool.post([&passed] { passed.open(); });
        free.open();
        QVERIFY(passed.wait());
        QVERIFY(!done.ok() && !ran);
    }

    void aPrefetchedResultHoldsUntilSomethingMayHaveChanged()
    {
        const QString early = QStringLiteral("SELECT 1"), main = QStringLiteral("SELECT 2");
        const ResultSet one = oneRow({{QStringLiteral("n"), QStringLiteral("1")}});
        for (const bool reconnects : {false, true}) {
            auto made = std::make_unique<ScriptedSession>();
            ScriptedSession &script = made->then({one, ResultSet()}).then({});
            PermittedSession session(std::move(made));
            session.prefetch({{early}});
            QVERIFY(session.ask(main).sets.first().isEmpty());
            QCOMPARE(session.ask(early).sets.first().number(u"n"), 1);
            QCOMPARE(script.asked(), QStringList{QStringLiteral("SELECT 1; SELECT 2")});
            if (reconnects)
                script.reconnect();
            else
                QVERIFY(session.execute(QStringLiteral("DO 1")).ok());
            QVERIFY(session.ask(early).sets.isEmpty());
            QCOMPARE(script.asked().last(), early);
        }
    }

    /// The former holder of the lock may have changed the server.
    void nothingThatWasPrefetchedCountsOnceTheLockIsTaken()
    {
        const QString early = QStringLiteral("SELECT 1");
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = made->then({ResultSet(), ResultSet()}).then({lockTaken(1)});
        PermittedSession session(std::move(made));
        session.prefetch({{early}});
        QVERIFY(!session.ask(QStringLiteral("SELECT 2")).error);
        session.prefetch({{QStringLiteral("SELECT 3")}});
        QVERIFY(session.beginExclusive().ok() && session.holdsLock());
        QVERIFY(script.asked().last().startsWith(u"SELECT GET_LOCK"));
        (void)session.ask(early);
        QCOMPARE(script.asked().last(), early);
    }

    void aPrefetchedResultOutlastsNeitherItsConnectionNorItsWork()
    {
        const QString early = QStringLiteral("SELECT 1"), other = QStringLiteral("SELECT 2");
        auto made = std::make_unique<ScriptedSession>();
        ScriptedSession &script = made->then({ResultSet(), ResultSet()}).then({ResultSet(), ResultSet()});
        Bench b;
        ServerJobs jobs{
            b.clock, b.pool, {}, [&made](const InstanceKey &, const LinkOptions &) { return std::move(made); }};
        const auto ask = [&](ServerJob &job) -> Status {
            for (const QString &query : {early, other}) {
                script.reconnect();
                job.link.prefetch({{query}});
                (void)job.link.ask(QStringLiteral("SELECT 3"));
            }
            return Status(job.link.ask(early).error.value_or(Error()));
        };
        QVERIFY(!jobs.with<Done>(kA, 20s, ask).ok());
        QCOMPARE(script.asked().last(), early);
        QVERIFY(jobs.with<bool>(kA, 20s, [&](ServerJob &job) { return job.link.ask(other).sets.isEmpty(); })
                    .valueOr(false));
        QCOMPARE(script.asked().last(), other);
    }

    /// The server may not have noticed yet that the former connection is gone.
    void theLockIsTakenFromALostConnectionAndThenReleased()
    {
        auto made = std::make_unique<ScriptedSession>();
        ScriptedSession &script =
            made->then({lockTaken(1)}).then({lockTaken(0)}).then({}).then({lockTaken(1)}).then({});
        PermittedSession session(std::move(made));
        QVERIFY(session.beginExclusive().ok());
        script.reconnect();
        QVERIFY(session.beginExclusive().ok() && session.holdsLock());
        QVERIFY(session.releaseLock().ok() && !session.holdsLock());
        QVERIFY(script.allGiven());
    }

    void aRequestWhoseConnectionIsLostIsNotSentAgain()
    {
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = *made;
        PermittedSession session(std::move(made));
        session.takeLockInNextRequest();
        QVERIFY(session.ask(QStringLiteral("SELECT 2")).error);
        QCOMPARE(script.asked().size(), 1);
    }

    void noChangeIsSentAfterTheTimeLimit()
    {
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = made->then({});
        PermittedSession session(std::move(made));
        session.limitTo(-1min);
        QVERIFY(session.execute(QStringLiteral("DO 1")).error().code == ErrorCode::Timeout);
        session.limitTo(1min);
        QVERIFY(session.execute(QStringLiteral("DO 2")).ok());
        QCOMPARE(script.asked(), QStringList{QStringLiteral("DO 2")});
    }

    void aRefusedPrefetchDoesNotFailTheRequest()
    {
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = made->then({}, ScriptedSession::error(1142)).then({ResultSet()});
        PermittedSession session(std::move(made));
        session.prefetch({{QStringLiteral("SELECT 1")}});
        QVERIFY(!session.ask(QStringLiteral("SELECT 2")).error);
        QCOMPARE(script.asked().last(), QStringLiteral("SELECT 2"));
    }

    void aSemicolonInAPrefetchedQueryIsText()
    {
        const QString query = QStringLiteral("SELECT 1 FROM channels WHERE name = 'east; west'");
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = made->then({ResultSet(), lockTaken(1)});
        PermittedSession session(std::move(made));
        session.prefetch({{query}});
        QCOMPARE(session.ask(QStringLiteral("SELECT 2")).sets.size(), 1);
        QCOMPARE(session.ask(query).sets.size(), 1);
        QCOMPARE(script.asked().size(), 1);
    }

    void theLockCostsNoRequestOfItsOwnIfItIsFree()
    {
        auto made = std::make_unique<ScriptedSession>();
        ScriptedSession &script = made->then({lockTaken(1), ResultSet(), ResultSet()});
        PermittedSession session(std::move(made));
        session.takeLockInNextRequest();
        QCOMPARE(session.ask(QStringLiteral("SELECT 2")).sets.size(), 1);
        QCOMPARE(script.asked().size(), 1);
        QVERIFY(session.holdsLock());
        script.reconnect();
        QVERIFY(!session.holdsLock());
    }

    void aRequestIsSentAgainAfterTheHolderOfTheLockIsEnded()
    {
        constexpr int kWrongValue = 1231;
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = made->then({lockTaken(0)}, ScriptedSession::error(kWrongValue))
                                            .then({lockTaken(0)})
                                            .then({})
                                            .then({lockTaken(1)})
                                            .then({ResultSet()});
        PermittedSession session(std::move(made));
        session.takeLockInNextRequest();
        QVERIFY(!session.ask(QStringLiteral("SELECT 2")).error);
        QVERIFY(session.holdsLock());
        QCOMPARE(script.asked().at(2), QStringLiteral("KILL 7"));
        QCOMPARE(script.asked().last(), QStringLiteral("SELECT 2"));
    }

    void workThatWasGivenUpSendsNothingMore()
    {
        auto made = std::make_unique<ScriptedSession>();
        const ScriptedSession &script = *made;
        PermittedSession session(std::move(made));
        session.giveUp();
        QVERIFY(!session.beginExclusive().ok() && !session.execute(QStringLiteral("DO 1")).ok());
        QCOMPARE(script.asked(), QStringList());
    }

    void bringsTheReply()
    {
        Bench b;
        const auto reply = b.jobs.with<QString>(
            kA, 20s, [](ServerJob &job) -> Result<QString> { return job.instance.key.toString(); });
        QVERIFY(reply.ok());
        QCOMPARE(*reply, QStringLiteral("a:3306"));
    }

    void noConnectionIsOpenedAheadOfWorkThatHasBegun()
    {
        Bench b;
        int made = 0;
        ServerJobs jobs{b.clock, b.pool, {}, [&made](const InstanceKey &key, const LinkOptions &options) {
                            ++made;
                            return ServerJobs::connectLink(key, options);
                        }};
        const auto reply = jobs.with<Done>(kA, 20s, [&jobs](ServerJob &) -> Result<Done> {
            jobs.connectAhead(kA);
            return Done{};
        });
        QVERIFY(reply.ok());
        QCOMPARE(made, 1);
    }

    void bringsTheError()
    {
        Bench b;
        const Error error{ErrorCode::Refused, QStringLiteral("no"), 1227};
        const auto reply = b.jobs.with<int>(kA, 20s, [error](ServerJob &) -> Result<int> { return error; });
        QVERIFY(!reply.ok());
        QVERIFY(reply.error() == error);
    }

    void runsTheJobOnAnotherThread()
    {
        Bench b;
        const auto reply = b.jobs.with<bool>(kA, 20s, [here = std::this_thread::get_id()](ServerJob &) -> Result<bool> {
            return std::this_thread::get_id() != here;
        });
        QVERIFY(reply.valueOr(false));
    }

    void keepsASeatForTheNextJob()
    {
        Bench b;
        QVERIFY(b.mark(kA, 7).ok());
        QCOMPARE(b.markOf(kA), 7u);
        QCOMPARE(b.markOf(kB), 0u);
    }

    void onlyAStepGetsAConnectionThatIsReserved()
    {
        Bench b;
        QVERIFY(b.mark(kA, 7).ok());
        b.jobs.reserve({kA});
        QCOMPARE(b.markOf(kA), 0u);
        const auto read = [](ServerJob &job) -> Result<quint32> { return job.instance.serverId; };
        QCOMPARE(b.jobs.with<quint32>(kA, 20s, read, {}, ServerJobs::Work::Step).valueOr(0), 7u);
        QVERIFY(b.mark(kA, 5).ok());
        b.jobs.unreserve({kA});
        QCOMPARE(b.markOf(kA), 7u);
        b.jobs.reserve({kA});
        QVERIFY2(b.markOf(kA) == 0, "the extra connection has ended with its reservation");
    }

    void aFailedJobKeepsItsSeat()
    {
        Bench b;
        (void)b.jobs.with<int>(kA, 20s, [](ServerJob &job) -> Result<int> {
            job.instance.serverId = 5;
            return Error{};
        });
        QCOMPARE(b.markOf(kA), 5u);
    }

    void abandonsAJobThatOutlivesItsBudgetAndBreaksItsConnection()
    {
        std::array<int, 2> fds{};
        QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds.data()), 0);
        Latch broken;
        {
            Bench b;
            QVERIFY(b.mark(kA, 7).ok());
            b.newest.load()->breaker()->set(fds[0]); // not in the job, which may begin after its budget has ended
            const auto reply = b.jobs.with<int>(kA, 50ms, [&broken, near = fds[0]](ServerJob &) -> Result<int> {
                char byte = 0;
                // Nothing is ever written: only breaking the connection ends this.
                if (::read(near, &byte, 1) == 0)
                    broken.open();
                return 1;
            });
            QVERIFY(!reply.ok());
            QCOMPARE(reply.error().code, ErrorCode::Timeout);
            QCOMPARE(reply.error().message, QStringLiteral("a:3306 did not respond within 50 ms"));
            QVERIFY(broken.wait());
            QVERIFY2(b.markOf(kA) == 0, "its job is left to it");
        }
        ::close(fds[0]);
        ::close(fds[1]);
    }

    void twoJobsOnOneServerHaveTheirOwnSeats()
    {
        Bench b;
        QVERIFY(b.mark(kA, 7).ok());
        Latch inside, leave;
        std::thread first([&] {
            (void)b.jobs.with<int>(kA, 20s, [&](ServerJob &) -> Result<int> {
                inside.open();
                leave.wait();
                return 0;
            });
        });
        const bool entered = inside.wait();
        const quint32 other = b.markOf(kA);
        leave.open();
        first.join();
        QVERIFY(entered);
        QCOMPARE(other, 0u);
    }

    void aBreakerOutlivesItsLinkAndBreaksNothingElse()
    {
        std::array<int, 2> fds{};
        QCOMPARE(::socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, fds.data()), 0);
        LinkBreaker breaker;
        breaker.breakNow(); // there is no connection yet
        breaker.set(fds[0]);
        breaker.set(-1);
        breaker.breakNow();
        char byte = 'x';
        QCOMPARE(::write(fds[0], &byte, 1), ssize_t(1));
        QCOMPARE(::read(fds[1], &byte, 1), ssize_t(1));
        ::close(fds[0]);
        ::close(fds[1]);
    }
};

BATON_TEST(TstServerJobs)

#include "tst_serverjobs.moc"
