// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/cli/commands/storedfleet.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A durability policy while Baton's own work is disturbed, and beside what operators do.
class TstPoliciesAndFaults : public QObject
{
    Q_OBJECT

    /// It is protected, and old masters do not rejoin by themselves, as by default.
    struct Site : PolicySite {
        Site()
        {
            policy.rejoinOldMaster = false;
            start(DurabilityPolicy::Lossless);
            if (becomes(u"a"_s, u"protected b c"_s) != u"protected b c")
                throw std::runtime_error("the policy does not begin");
        }

        void hangAsSoonAs(const QString &host, const std::function<bool(const MemoryServer &)> &holds)
        {
            awaitBetweenStatements([&] { return holds(servers.state(host)); });
            set(host, &MemoryServer::hangs, true);
        }

        std::optional<DurabilityRecord> record(const QString &host) const
        {
            return service->plans.recordOf({host, 3306})->record.durability;
        }
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void theMasterDoesNotGoOnAloneIfThatCannotBeRecorded()
    {
        Site site;
        QVERIFY(site.service->database
                    .write(u"create trigger refuse before insert on kv_store when new.store_value like '%alone%' "
                           "begin select raise(abort, 'no'); end"_s)
                    .ok());
        site.servers.kill(u"b"_s);
        site.servers.kill(u"c"_s);
        VirtualTime::pass(20s);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        QVERIFY(site.service->database.write(u"drop trigger refuse"_s).ok());
        QVERIFY(site.service->until([&site] { return !site.servers.state(u"a"_s).awaitsReplicas(); }));
    }

    void aCandidateThatTheRollbackCouldNotReachIsReattached()
    {
        Site site;
        site.servers.kill(u"a"_s);
        site.hangAsSoonAs(u"b"_s, [](const MemoryServer &b) { return b.link.source.isDetached(); });
        QVERIFY(site.service->until([&site] { return site.service->recorded().value(0).end != Wall(); }));
        QVERIFY(!site.service->recorded().first().successful && !site.record(u"b"_s));
        site.servers.start(u"a"_s);
        site.set(u"b"_s, &MemoryServer::hangs, false);
        QCOMPARE(site.service->becomes(u"a* b<a c<a"_s), u"a* b<a c<a"_s);
    }

    void aReplicaThatTheNewMasterRejectsIsLostAndStopsNoFailover()
    {
        Site site;
        site.set(u"c"_s, &MemoryServer::isCutOff, true);
        QCOMPARE(site.servers.write(u"a"_s), 1);
        site.servers.kill(u"a"_s);
        site.set(u"c"_s, &MemoryServer::isCutOff, false);
        site.awaitBetweenStatements([&site] { return site.record(u"b"_s).has_value(); });
        site.servers.with(u"b"_s, [](MemoryServer &b) { b.purged = b.executed; });
        QVERIFY(site.service->until([&site] { return site.service->recorded().value(0).end != Wall(); }));
        QVERIFY(site.service->recorded().first().successful);
        QCOMPARE(site.service->recorded().first().lostReplicas, (QList<InstanceKey>{{u"c"_s, 3306}}));
        QVERIFY(site.service->until([&site] { return !site.servers.state(u"b"_s).awaitsReplicas(); }));
    }

    void aRollbackNeedsNoConnectionToTheDeadMaster()
    {
        Site site;
        site.servers.refuse(u"SET GLOBAL read_only = OFF"_s, 1);
        site.servers.kill(u"a"_s);
        QVERIFY(site.service->until([&site] { return site.service->recorded().value(0).end != Wall(); }));
        const Recovery first = site.service->recorded().first();
        QVERIFY2(!first.successful && first.errors.filter(u"could not roll back").isEmpty(),
                 qPrintable(first.errors.join(u';')));
    }

    void aSwitchoverGoesOnIfItsNewMasterMayHaveAcceptedWrites()
    {
        Site site;
        site.servers.loseAnswer(u"SET GLOBAL read_only = OFF"_s, true);
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        site.hangAsSoonAs(u"b"_s, [](const MemoryServer &b) { return !b.isOn(u"read_only"_s); });
        switchover.join();
        QCOMPARE(site.service->recorded().last().successor.host, u"b"_s);
        QVERIFY(site.service->recorded().last().successful);
        site.servers.kill(u"b"_s);
        QCOMPARE(site.service->becomesQuiet().count(u'*'), 1);
    }

    void aRollbackThatHasBegunIsFinishedByTheNextLeader()
    {
        Site site;
        site.servers.refuse(u"SET GLOBAL read_only = OFF"_s, 1);
        std::thread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        for (const bool hasRecord : {true, false})
            site.awaitBetweenStatements([&] { return site.record(u"b"_s).has_value() == hasRecord; });
        site.service->kill();
        switchover.join();
        site.start(DurabilityPolicy::Lossless);
        QCOMPARE(site.service->becomesQuiet(), u"a* b<a c<a"_s);
    }

    void aReplicaThatOnlyBatonCannotReachGetsTimeToReconnect()
    {
        Site site;
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.isFar = c.reachesFarSide = c.isCutOff = true; });
        QVERIFY(site.service->until(
            [&site] { return site.servers.state(u"c"_s).link.receiver == MemoryServer::Thread::Connecting; }));
        VirtualTime::pass(4s);
        QCOMPARE(site.record(u"a"_s)->replicas.size(), 2);
        site.set(u"c"_s, &MemoryServer::isCutOff, false);
        VirtualTime::pass(1min);
        QCOMPARE(site.state(u"a"_s), u"replica-unreachable"_s);
    }

    void aFormerMasterDoesNotGoOnWaitingForAcknowledgements()
    {
        Site site;
        site.servers.with(u"b"_s, [](MemoryServer &b) { b.awaitReplicas(); });
        QCOMPARE(site.servers.write(u"a"_s, 2), 2);
        QVERIFY(site.service->until([&site] { return site.servers.state(u"b"_s).executed.count() == 2; }));
    }

    void aReplicaThatMayNotBeMovedCannotConnectToAReplacedMaster()
    {
        Site site;
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.acknowledge(); });
        site.servers.kill(u"c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        site.set(u"a"_s, &MemoryServer::isFar, true);
        QCOMPARE(site.service->becomes(u"a* b*"_s), u"a* b*"_s);
        QVERIFY(site.service->real.marking.disableGlobalRecoveries(u"dba"_s).ok());
        VirtualTime::pass(10s);
        site.servers.start(u"c"_s);
        VirtualTime::pass(5s);
        QCOMPARE(site.servers.state(u"c"_s).link.receiver, MemoryServer::Thread::Stopped);
        QVERIFY(site.service->real.marking.enableGlobalRecoveries(u"dba"_s).ok());
        QCOMPARE(site.becomes(u"b"_s, u"protected c"_s), u"protected c"_s);
    }

    void aReplicaWhoseMoveFailsCannotConnectToAReplacedMaster()
    {
        Site site;
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.acknowledge(); });
        site.servers.kill(u"c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        site.set(u"a"_s, &MemoryServer::isFar, true);
        QCOMPARE(site.service->becomes(u"a* b*"_s), u"a* b*"_s);
        VirtualTime::pass(10s);
        site.set(u"b"_s, &MemoryServer::hangs, true);
        site.servers.start(u"c"_s);
        VirtualTime::pass(3s);
        QCOMPARE(site.servers.state(u"c"_s).link.receiver, MemoryServer::Thread::Stopped);
        site.set(u"b"_s, &MemoryServer::hangs, false);
        VirtualTime::pass(1min);
        QCOMPARE(site.becomes(u"b"_s, u"protected c"_s), u"protected c"_s);
    }

    void aReplicaThatMissedTheFailoverFollowsTheNewMaster()
    {
        Site site;
        site.servers.kill(u"c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b*"_s), u"b*"_s);
        site.servers.start(u"c"_s);
        QCOMPARE(site.becomes(u"b"_s, u"protected c"_s), u"protected c"_s);
    }

    void aMasterThatAnOperatorHasMadeReadOnlyStaysSo()
    {
        Site site;
        VirtualTime::pass(5s);
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.variables[u"read_only"_s] = u"ON"_s; });
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.picture(), u"a b<a c<a"_s);
    }

    void aCommandOnTheBackendKnowsThatNobodyKeepsThePolicy()
    {
        Site site;
        VirtualTime::pass(10s);
        const auto reasonAfter = [&site](Duration time) {
            Database &database = site.service->database;
            return loadProtection(database, *loadFleet(database, site.world.clock.wall() + time), site.policy)
                ->value(u"a:3306"_s)
                .reason;
        };
        QCOMPARE(reasonAfter(0s), QString());
        QCOMPARE(reasonAfter(1min), u"no-leader"_s);
        site.servers.kill(u"b"_s);
        site.servers.kill(u"c"_s);
        VirtualTime::pass(20s);
        QCOMPARE(reasonAfter(0s), u"alone"_s);
    }

    void aSessionThatIgnoresReadOnlyIsEndedBeforeThePromotion()
    {
        Site site;
        site.servers.with(u"a"_s, [](MemoryServer &a) { a.clients[7] = u"admin"_s; });
        bool hasSession = true, hadSessionAtPromotion = false;
        site.servers.observe(this, [&](const MemoryServer &one) {
            hasSession = one.key.host == u"a" ? one.isMariaDb() && one.clients.contains(7) : hasSession;
            hadSessionAtPromotion |= one.key.host == u"b" && !one.isOn(u"read_only"_s) && hasSession;
        });
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        site.servers.observe(this, {});
        QVERIFY(!hadSessionAtPromotion);
    }

    void noCommandChangesSemiSync()
    {
        Site site;
        for (const QString &change : {u"enable"_s, u"disable"_s}) {
            QVERIFY(site.service->make(change + u"-semi-sync-master"_s, u"a"_s).contains(u"durability policy"));
            QVERIFY(site.service->make(change + u"-semi-sync-replica"_s, u"b"_s).contains(u"durability policy"));
        }
    }

    void aFormerMasterGetsItsSettingsBackToo()
    {
        Site site;
        QCOMPARE(site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        QCOMPARE(site.becomes(u"b"_s, u"protected a c"_s), u"protected a c"_s);
        QVERIFY(site.service->until([&site] { return !site.record(u"a"_s); }));
        site.start(DurabilityPolicy::Unmanaged);
        QVERIFY(site.service->until([&site] { return !site.record(u"b"_s); }));
        for (const QString &host : site.world.hosts) {
            MemoryServer server = site.servers.state(host);
            for (const QString &name : {u"read_only"_s, u"super_read_only"_s, u"read_only was set"_s}) {
                server.variables.erase(name);
                server.configured.erase(name);
            }
            QVERIFY2(server.variables == server.configured, qPrintable(host));
        }
    }
};

BATON_TEST(TstPoliciesAndFaults)
#include "tst_policiesandfaults.moc"
