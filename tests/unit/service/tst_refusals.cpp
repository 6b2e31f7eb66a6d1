// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/bothflavors.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/drainsite.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// Under a durability policy, neither planned work nor Baton itself keeps a master from being replaced, or commits waiting.
class TstRefusals : public QObject
{
    Q_OBJECT

    static bool isWritable(MemoryFleet &servers, const QString &host)
    {
        const MemoryServer server = servers.state(host);
        return server.runs && !server.isOn(u"read_only"_s);
    }

    /// Switches over from a to b, and kills b once a request with these words has returned from `host`.
    static QString switchAndKill(PolicySite &site, const QString &host, const QString &words,
                                 const QString &acknowledgers)
    {
        site.world.aroundChange = [&site, host, words](const QString &target, const QString &request, bool isSent) {
            if (isSent && target == host && request.contains(words) && site.servers.state(u"b"_s).restarts == 0)
                site.servers.kill(u"b"_s);
        };
        for (const QString &one : std::as_const(site.world.hosts))
            site.servers.with(one, [](MemoryServer &server) { server.acknowledge(); });
        site.start(site.policy.durability.byFilter.first());
        if (QString state = site.becomes(u"a"_s, u"protected "_s + acknowledgers); !state.startsWith(u"protected"))
            return state;
        site.servers.write(u"a"_s, 3);
        return site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
    }

    static QStringList problemsOf(const MemoryService &service)
    {
        QStringList codes;
        for (const Assessment &one : service.real.assessments.all()) {
            for (const ClusterProblem &problem : one.problems)
                codes << problem.what.code();
        }
        return codes;
    }

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aNewMasterThatDiesBeforeTheOldOneIsAttachedIsReplaced()
    {
        PolicySite site(DurabilityPolicy::Strict);
        (void)switchAndKill(site, u"b"_s, u"read_only = OFF"_s, u"b c"_s);
        QCOMPARE(site.becomes(u"c"_s, u"protected a"_s), u"protected a"_s);
        QCOMPARE(site.servers.write(u"c"_s), 1);
        QVERIFY(!isWritable(site.servers, u"a"_s));
    }

    void aSwitchoverOfTwoServersIsRolledBackWithoutItsCandidate()
    {
        PolicySite site(DurabilityPolicy::Lossless, u"a b"_s);
        const QString said = switchAndKill(site, u"a"_s, u"START "_s, u"b"_s);
        QVERIFY2(isWritable(site.servers, u"a"_s), qPrintable(said));
        QVERIFY(!site.servers.state(u"a"_s).link.exists());
        QCOMPARE(site.becomes(u"a"_s, u"alone"_s), u"alone"_s);
        site.servers.start(u"b"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
    }

    void aReplicaThatReturnsDuringAFailoverDelaysItOnlyBySeconds()
    {
        PolicySite site;
        site.world.aroundChange = [&servers = site.servers](const QString &, const QString &request, bool isSent) {
            if (isSent && request.contains(u"STOP ") && !servers.state(u"a"_s).runs && !servers.state(u"c"_s).runs)
                servers.start(u"c"_s);
        };
        site.start(DurabilityPolicy::Lossless);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.servers.kill(u"c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        site.servers.kill(u"a"_s);
        VirtualTime::pass(7s);
        QVERIFY2(site.service->recorded().size() == 2
                     && isWritable(site.servers, u"b"_s) != isWritable(site.servers, u"c"_s),
                 qPrintable(site.service->described()));
    }

    void aWritableDrainedReplicaBlocksNoFailover()
    {
        DrainSite site(u"e1 e2 e3"_s);
        QCOMPARE(site.drain(u"e3"_s), u"safe"_s);
        site.servers.with(u"e3"_s, [](MemoryServer &one) {
            one.stopReplication(true, true);
            one.variables[u"read_only"_s] = one.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        VirtualTime::pass(20s);
        site.servers.kill(u"e1"_s);
        QVERIFY2(site.service->until([&] { return isWritable(site.servers, u"e2"_s); }),
                 qPrintable(site.service->described()));
    }

    void anUndrainWaitsUntilTheReplicaIsReadOnly()
    {
        DrainSite site(u"e1 e2 e3"_s);
        QCOMPARE(site.drain(u"e3"_s), u"safe"_s);
        site.servers.with(u"e3"_s, [](MemoryServer &one) {
            one.variables[u"read_only"_s] = one.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        QCOMPARE(site.undrain(u"e3"_s), u"blocked undrain-writable"_s);
        site.servers.kill(u"e1"_s);
        QVERIFY2(site.service->until([&] { return isWritable(site.servers, u"e2"_s); }),
                 qPrintable(site.service->described()));
    }

    void anyOtherWritableReplicaPages()
    {
        DrainSite site(u"e1 e2 e3"_s);
        site.servers.with(u"e3"_s, [](MemoryServer &one) {
            one.variables[u"read_only"_s] = one.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        const auto pages = [&] { return !site.site.openAlerts().filter(u"alert.durability"_s).isEmpty(); };
        QVERIFY(site.service->until(pages));
        site.servers.with(u"e3"_s, [](MemoryServer &one) { one.variables[u"read_only"_s] = u"ON"_s; });
        QVERIFY(site.service->until(std::not_fn(pages)));
    }

    void aServerThatNobodyWasToldIsSafeAcknowledgesAgain()
    {
        DrainSite site(u"e1 e2 e3"_s, DurabilityPolicy::Strict);
        QVERIFY(site.service->real.drainBook.submit(DrainSite::orderOf(u"e2"_s), false, {}).ok());
        for (const Mono end = site.world.clock.now() + 1min;
             site.world.clock.now() < end && !site.statusOf(u"e2"_s).isReady;)
            VirtualTime::pass(10ms);
        site.servers.kill(u"e3"_s);
        QVERIFY2(site.service->until([&] { return site.servers.state(u"e2"_s).link.acknowledges; }),
                 qPrintable(site.service->described()));
        QVERIFY(!site.statusOf(u"e2"_s).drain.wasSafe);
        QVERIFY(site.service->until([&] { return site.servers.write(u"e1"_s) == 1; }));
    }

    void theLastReplicaIsEnabledAtOnceAfterItsRestartAlsoInMaintenance()
    {
        PolicySite site(DurabilityPolicy::Strict, u"a b"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        QVERIFY(site.service->real.marking.beginMaintenance(u"dba"_s, {u"b"_s, 3306}, u"dba"_s, u"work"_s, 1h).ok());
        site.servers.kill(u"b"_s);
        VirtualTime::pass(8s);
        site.servers.start(u"b"_s);
        QVERIFY(!site.servers.state(u"b"_s).mayAcknowledge());
        VirtualTime::pass(8s);
        QCOMPARE(site.servers.write(u"a"_s), 1);
    }

    void aRaisedConnectionLimitIsRestoredByTheNextProcess()
    {
        PolicySite site(DurabilityPolicy::Lossless, u"a b"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        VirtualTime::pass(5s);
        site.servers.with(u"a"_s, [](MemoryServer &one) { one.variables[u"max_connections"_s] = u"1"_s; });
        site.servers.kill(u"b"_s);
        site.servers.write(u"a"_s, 3);
        const auto limit = [&site] { return site.servers.state(u"a"_s).maxConnections(); };
        QVERIFY(site.awaitBetweenStatements([&] { return limit() == 501; }));
        site.start(DurabilityPolicy::Lossless);
        QCOMPARE(site.becomes(u"a"_s, u"alone"_s), u"alone"_s);
        QVERIFY(site.service->until([&] { return limit() == 1; }));
    }

    void remoteReplicasBelowALocalOneAreAWarning()
    {
        DrainSite site(u"e1 e2 w1"_s, DurabilityPolicy::Lossless,
                       [](DrainSite &one) { one.settings.policy.durability.acrossDataCenters = {u"*"_s}; });
        VirtualTime::pass(10s);
        QCOMPARE(problemsOf(*site.service), QStringList());
        QCOMPARE(site.service->make(u"relocate"_s, u"w1"_s, u"e2"_s), QString());
        QVERIFY(site.service->until([&] { return problemsOf(*site.service) == QStringList{u"shares-data-center"_s}; }));
    }

    void readinessNamesTheOutageWhileTheNextProcessRepeatsAFailover()
    {
        for (int statement = 1; statement < 400; statement += everyNth()) {
            PolicySite site;
            QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
            site.service->killAt(statement);
            site.servers.kill(u"a"_s);
            QVERIFY(site.service->until([&] { return site.service->isKilled(); }));
            site.start(DurabilityPolicy::Lossless);
            QStringList untrue;
            QVERIFY(site.awaitBetweenStatements([&] {
                if (isWritable(site.servers, u"b"_s) || isWritable(site.servers, u"c"_s))
                    return true;
                for (const Readiness &one : site.service->real.readiness.all()) {
                    if (one.ready() && !one.isMasterDown && !one.isFailingOver)
                        untrue = {u"%1: %2"_s.arg(statement).arg(toText(one))};
                }
                return false;
            }));
            QCOMPARE(untrue, QStringList());
        }
    }

    void aPartitionInTwoStepsDelaysTheFailoverOnlyBySeconds()
    {
        PolicySite site;
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.set(u"a"_s, &MemoryServer::isCutFromBaton, true);
        for (int second = 0; second < 10; ++second) {
            QCOMPARE(site.servers.write(u"a"_s), 1);
            VirtualTime::pass(1s);
        }
        QVERIFY(site.service->recorded().isEmpty());
        site.set(u"a"_s, &MemoryServer::hangs, true);
        VirtualTime::pass(12s);
        QVERIFY2(isWritable(site.servers, u"b"_s), qPrintable(site.service->described()));
    }
};

BATON_TEST(TstRefusals)
#include "tst_refusals.moc"
