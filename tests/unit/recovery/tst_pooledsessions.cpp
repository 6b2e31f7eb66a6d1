// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/switchover/heldtraffic.h"
#include "server/recovery/traffichold.h"
#include "tests/support/handclock.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/testmain.h"
#include "tests/support/timejumps.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Which sessions a TrafficHold ends on the master, and what is left of it afterwards.
class TstPooledSessions : public QObject
{
    Q_OBJECT

    static constexpr qint64 kClient = 21;

    /// Adds the list of transactions to a server in memory.
    class WithTransactions final : public Session
    {
    public:
        WithTransactions(std::unique_ptr<Session> session, std::function<Answer()> transactions)
            : m_session(std::move(session))
            , m_transactions(std::move(transactions))
        {
        }
        Answer ask(const QString &statements) override
        {
            return statements.contains(u"innodb_trx") ? m_transactions() : m_session->ask(statements);
        }
        Status execute(const QString &statement) override { return m_session->execute(statement); }
        std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }

    private:
        const std::unique_ptr<Session> m_session;
        const std::function<Answer()> m_transactions;
    };

    /// A proxy with one session to the master `a`. Each look at it takes 50 ms.
    struct Proxy final : TrafficControl {
        mutable HandClock clock;
        const InstanceKey master{u"a"_s, 3306};
        MemoryFleet servers;
        ProxySession session{u"app"_s, {u"10.0.0.8"_s, 4712}, true, true};
        Mono closes = Mono::max();
        Answer transactions{{ResultSet({u"id"_s}, {})}, {}};
        int transactionLists = 0;
        QStringList notes;
        std::atomic<bool> isHeld = false;
        WorkerPool pool{2};
        ServerJobs jobs{clock, pool, {}, [this](const InstanceKey &key, const LinkOptions &) {
                            return std::make_unique<WithTransactions>(servers.connect(key), [this] {
                                ++transactionLists;
                                return transactions;
                            });
                        }};

        Proxy()
        {
            servers.add(master.host);
            servers.with(master.host, [](MemoryServer &server) { server.clients[kClient] = u"app"_s; });
        }
        bool wasKilled() { return servers.state(master.host).clients.empty(); }
        QString hold(const QString &timeoutAction = {})
        {
            Step step;
            step.budget = 3s;
            step.text = timeoutAction;
            return TrafficHold(*this, jobs, master, [this](const QString &line) { notes << line; }).hold(step).text;
        }
        QList<HoldingProxy> proxiesOf(const InstanceKey &) const override
        {
            return {{u"haproxy"_s, [this](bool) -> Result<QList<ProxySession>> {
                         clock.pass(50ms);
                         return QList<ProxySession>(clock.now() < closes ? 1 : 0, session);
                     }}};
        }
        void setHeld(const InstanceKey &, bool holds) override { isHeld = holds; }
        QMap<QString, QString> awaitProxies(const InstanceKey &) const override { return {}; }
    };

private Q_SLOTS:
    void aPooledConnectionIsEndedBetweenTransactions()
    {
        Proxy proxy;
        QCOMPARE(proxy.hold(), u"traffic is held; pooled connections ended between transactions: 1"_s);
        QVERIFY(proxy.wasKilled() && proxy.notes.isEmpty());
    }

    void aShortSessionAndOneThatTheProxyCanMoveEndByThemselves()
    {
        for (const auto reason : {&ProxySession::isLongLived, &ProxySession::needsEnding}) {
            Proxy proxy;
            proxy.session.*reason = false;
            proxy.closes = proxy.clock.now() + 900ms;
            QCOMPARE(proxy.hold(), u"traffic is held"_s);
            QVERIFY(!proxy.wasKilled());
        }
    }

    /// The server renews its list of transactions only after a pause.
    void aTransactionIsKilledOnlyAtTheTimeLimitAndIfThatIsAllowed()
    {
        for (const QString &action : {QString(), kKillsSessions.toString()}) {
            Proxy proxy;
            proxy.transactions.sets = {ResultSet({u"id"_s}, {ResultSet::Row{QString::number(kClient)}})};
            QVERIFY(proxy.hold(action).contains(u"still open after 3 s: app"));
            QCOMPARE(proxy.wasKilled(), !action.isEmpty());
            QVERIFY(proxy.transactionLists <= 3s / kTransactionListPause);
        }
    }

    void aMasterThatRefusesIsNoted()
    {
        Proxy proxy;
        proxy.transactions.error = Error{ErrorCode::Refused, u"denied"_s};
        QVERIFY(proxy.hold().startsWith(u"still open after 3 s"));
        QCOMPARE(proxy.notes.value(0), u"Sessions on a:3306 could not be killed: denied"_s);
    }

    void aHoldThatHasEndedNeitherDelaysNorEndsTheNextOne()
    {
        BATON_NEEDS_TIME_JUMPS();
        Proxy proxy;
        const QDeadlineTimer limit(kLongestHold);
        proxy.hold();
        QVERIFY(!limit.hasExpired());
        TrafficHold released(proxy, proxy.jobs, proxy.master, [](const QString &) {});
        released.hold({});
        QVERIFY(released.release(proxy.master).status.ok());
        VirtualTime::pass(1ms);
        proxy.setHeld(proxy.master, true);
        VirtualTime::pass(2 * kLongestHold);
        QVERIFY(proxy.isHeld);
    }

    void aPlanThatEndsBeforeItsHoldLeavesTheProxiesAlone()
    {
        Proxy proxy;
        proxy.isHeld = true;
        std::make_unique<TrafficHold>(proxy, proxy.jobs, proxy.master, nullptr).reset();
        QVERIFY(proxy.isHeld);
    }

    void aProxyWithoutFactsCausesNoWarning()
    {
        const Proxy proxy;
        QCOMPARE(trafficWarnings(proxy, proxy.master), QStringList());
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstPooledSessions)
#include "tst_pooledsessions.moc"
