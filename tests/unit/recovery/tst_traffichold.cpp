// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/planning/switchover/heldtraffic.h"
#include "server/recovery/traffichold.h"
#include "tests/support/distantsession.h"
#include "tests/support/handclock.h"
#include "tests/support/memoryfleet.h"
#include "tests/support/testmain.h"
#include "tests/support/virtualtime.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

class TstTrafficHold : public QObject
{
    Q_OBJECT

    /// One proxy in front of the master `a`. Each look at its sessions takes a second, and ends one of them.
    struct Proxy final : TrafficControl {
        mutable HandClock clock;
        const InstanceKey master{u"a"_s, 3306};
        MemoryFleet servers;
        WorkerPool pool{2};
        Duration roundTrip{};
        ServerJobs jobs{clock, pool, {}, [this](const InstanceKey &key, const LinkOptions &) {
                            return std::make_unique<DistantSession>(servers.connect(key), roundTrip);
                        }};
        std::atomic<bool> isHeld = false;
        mutable int openSessions = 0;
        bool listsSessions = true;
        QMap<QString, QString> failures;
        QStringList notes;
        std::optional<TrafficHold> traffic;

        StepOutcome hold(const QString &timeoutAction = {})
        {
            servers.add(master.host);
            traffic.emplace(*this, jobs, master, [this](const QString &line) { notes << line; });
            Step step;
            step.budget = 3s;
            step.text = timeoutAction;
            return traffic->hold(step);
        }
        Result<QList<ProxySession>> sessions() const
        {
            if (!listsSessions)
                return Error{ErrorCode::Unreachable, u"no response"_s};
            clock.pass(1s);
            return QList<ProxySession>(std::max(0, openSessions--), ProxySession{u"app"_s, {}, true});
        }
        QList<HoldingProxy> proxiesOf(const InstanceKey &) const override
        {
            return {
                {u"haproxy"_s, [this](bool) { return sessions(); },
                 [this] {
                     return ProxyFacts{u"haproxy"_s, listsSessions ? QString() : QString(sessions().error().message)};
                 }}};
        }
        void setHeld(const InstanceKey &, bool holds) override { isHeld = holds; }
        QMap<QString, QString> awaitProxies(const InstanceKey &) const override { return failures; }
    };

private Q_SLOTS:
    void itWaitsForOpenSessionsAndCountsDownUntilTheRelease()
    {
        Proxy proxy;
        proxy.openSessions = 1;
        QCOMPARE(proxy.hold().text, u"traffic is held"_s);
        QVERIFY(proxy.isHeld);
        QVERIFY(proxy.traffic->timeLeft() == kLongestHold - 2s);
        proxy.clock.pass(1min);
        QVERIFY(proxy.traffic->timeLeft() == Duration::zero());
        QVERIFY(proxy.traffic->release(proxy.master).status.ok());
        QVERIFY(!proxy.isHeld && !proxy.traffic->timeLeft());
    }

    void sessionsThatStayOpenFailTheStepUnlessTheyMayBeKilled()
    {
        for (const QString &action : {QString(), kKillsSessions.toString()}) {
            Proxy proxy;
            proxy.openSessions = 10;
            const StepOutcome outcome = proxy.hold(action);
            QCOMPARE(outcome.status.ok(), !action.isEmpty());
            QVERIFY2(outcome.text.contains(u"still open after 3 s: app"), qPrintable(outcome.text));
        }
    }

    void theClientsOfADistantMasterGetMoreTime()
    {
        Proxy proxy;
        proxy.roundTrip = 500ms;
        proxy.openSessions = 4;
        const StepOutcome outcome = proxy.hold();
        QVERIFY2(outcome.status.ok(), qPrintable(outcome.text));
    }

    void itsEndReleasesTheTraffic()
    {
        Proxy proxy;
        QVERIFY(proxy.hold().status.ok() && proxy.isHeld);
        proxy.traffic.reset();
        QVERIFY(!proxy.isHeld);
    }

    void aPlanThatHangsDoesNotHoldTheTrafficForEver()
    {
        Proxy proxy;
        QVERIFY(proxy.hold().status.ok() && proxy.isHeld);
        QTRY_VERIFY(!proxy.isHeld);
    }

    void aProxyThatFailsIsNamedAndSetsNoTimeLimit()
    {
        Proxy proxy;
        proxy.failures.insert(u"haproxy"_s, u"no response"_s);
        QCOMPARE(proxy.hold(kKillsSessions.toString()).text, u"no proxy holds traffic"_s);
        QCOMPARE(proxy.traffic->remarks(), proxy.notes);
        QCOMPARE(proxy.notes.join(u'\n'),
                 u"haproxy does not hold traffic, so its clients may get errors: no response"_s);
        QVERIFY(!proxy.traffic->timeLeft());
        VirtualTime::pass(500ms);
        QVERIFY2(proxy.isHeld, "a proxy that is only late holds until the end");
        const StepOutcome released = proxy.traffic->release(proxy.master);
        QVERIFY(!released.status.ok() && released.text.endsWith(u"keeps trying to release it at haproxy: no response"));
    }

    void aProxyThatFailsCausesARollbackIfNoSessionMayBeKilled()
    {
        for (const bool holds : {true, false}) {
            Proxy proxy;
            proxy.listsSessions = false;
            if (!holds)
                proxy.failures.insert(u"haproxy"_s, u"no response"_s);
            const StepOutcome outcome = proxy.hold();
            QVERIFY(!outcome.status.ok() && outcome.text.contains(u"no response. Fix that proxy"));
        }
    }

    void aProxyThatListsNoSessionsIsNotWaitedFor()
    {
        Proxy proxy;
        proxy.listsSessions = false;
        QVERIFY(proxy.hold(kKillsSessions.toString()).status.ok());
        QCOMPARE(proxy.traffic->remarks(), proxy.notes);
        QCOMPARE(proxy.notes.join(u'\n'), u"Not waiting for the sessions of haproxy: no response"_s);
        QCOMPARE(trafficWarnings(proxy, proxy.master).join(u'\n'),
                 u"traffic may not be held at haproxy: no response"_s);
    }
};

BATON_TEST_IN_VIRTUAL_TIME(TstTrafficHold)
#include "tst_traffichold.moc"
