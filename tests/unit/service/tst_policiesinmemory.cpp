// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/memoryanswers.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memoryshop.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

namespace {

/// Takes a while for each change, and is killed if another session takes the lock baton-change meanwhile.
class SlowLockHolder final : public Session
{
public:
    SlowLockHolder(std::unique_ptr<Session> session, std::atomic<const Session *> &holder)
        : m_session(std::move(session))
        , m_holder(holder)
    {
    }
    Answer ask(const QString &statements) override
    {
        if (statements.startsWith(u"SELECT GET_LOCK('baton-change'"))
            m_holder = this;
        return m_session->ask(statements);
    }
    Status execute(const QString &statement) override
    {
        const bool hadLock = m_holder == this;
        VirtualTime::pass(300ms);
        if (hadLock && m_holder != this)
            return Error{ErrorCode::Refused, u"the session was killed"_s};
        return m_session->execute(statement);
    }
    std::optional<std::chrono::steady_clock::time_point> opened() const override { return m_session->opened(); }

private:
    const std::unique_ptr<Session> m_session;
    std::atomic<const Session *> &m_holder;
};

} // namespace

/// The whole service under a durability policy, with the servers a, b and c in memory.
class TstPoliciesInMemory : public QObject
{
    Q_OBJECT

    using Site = PolicySite;
    static inline const QString kBoth = u"protected b c"_s;

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void aHealthyClusterCostsNoChangeAndNoRecord()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        VirtualTime::pass(10s);
        const auto stored = [&site] { return site.service->plans.recordOf({u"a"_s, 3306})->record; };
        const ServerRecord before = stored();
        site.servers.refuseChange(0);
        for (int second = 0; second < 30; ++second) {
            QCOMPARE(site.servers.write(u"a"_s), 1);
            VirtualTime::pass(1s);
        }
        QVERIFY(stored() == before);
        QCOMPARE(site.servers.changes(), 0);
    }

    void theMasterGoesOnAloneAndIsThenNotReplaced()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.servers.kill(u"b"_s);
        site.set(u"c"_s, &MemoryServer::hangs, true);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        VirtualTime::pass(5s);
        QCOMPARE(site.servers.write(u"a"_s), 1);
        QCOMPARE(site.state(u"a"_s), u"alone"_s);
        site.servers.kill(u"a"_s);
        site.servers.start(u"b"_s);
        site.set(u"c"_s, &MemoryServer::hangs, false);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.picture(), u"(b<a) (c<a)"_s);
        site.servers.start(u"a"_s);
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        QCOMPARE(site.service->becomesQuiet(), u"a* b<a c<a"_s);
        QCOMPARE(site.servers.write(u"a"_s), 1);
    }

    void underStrictCommitsWait()
    {
        Site site(DurabilityPolicy::Strict);
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.servers.kill(u"b"_s);
        site.servers.kill(u"c"_s);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        site.servers.start(u"b"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        QCOMPARE(site.servers.write(u"a"_s), 1);
    }

    void aShortChangeOfTheMasterSucceedsWhileCommitsWait()
    {
        std::atomic<const Session *> holder = nullptr;
        Site site(DurabilityPolicy::Strict);
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.servers.kill(u"b"_s);
        site.servers.kill(u"c"_s);
        site.world.equip = [&holder](Environment &environment, const KilledFlag &) {
            environment.connect = [&holder, direct = environment.connect](const InstanceKey &key,
                                                                          const LinkOptions &options) {
                return std::make_unique<SlowLockHolder>(direct(key, options), holder);
            };
        };
        site.start(DurabilityPolicy::Strict);
        QVERIFY(site.service->until([&holder] { return holder != nullptr; }));
        for (int attempt = 0; attempt < 5; ++attempt) {
            VirtualTime::pass(2s);
            QCOMPARE(site.service->make(u"flush-binary-logs"_s, u"a"_s), QString());
        }
    }

    void aDeadReplicaLeavesSoThatTheMasterCanBeReplaced()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.set(u"c"_s, &MemoryServer::hangs, true);
        VirtualTime::pass(30s);
        QCOMPARE(site.state(u"a"_s), u"protected b"_s);
        site.servers.kill(u"a"_s);
        QCOMPARE(site.service->becomes(u"b* (c<a)"_s), u"b* (c<a)"_s);
        QCOMPARE(site.servers.write(u"b"_s), 1);
        site.set(u"c"_s, &MemoryServer::hangs, false);
        QCOMPARE(site.becomes(u"b"_s, u"protected c"_s), u"protected c"_s);
    }

    void aReplicaThatReturnsToAReplacedMasterIsStopped()
    {
        Site site;
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.acknowledge(); });
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.servers.kill(u"c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        site.set(u"a"_s, &MemoryServer::isFar, true);
        QCOMPARE(site.servers.write(u"a"_s), 0);
        QCOMPARE(site.service->becomes(u"a* b*"_s), u"a* b*"_s);
        VirtualTime::pass(1min);
        site.set(u"c"_s, &MemoryServer::reachesFarSide, true);
        site.servers.start(u"c"_s);
        QCOMPARE(site.servers.write(u"a"_s), 1); // the manual lists this
        VirtualTime::pass(3s);
        QCOMPARE(site.servers.write(u"a"_s), 0);
    }

    void aReplicaThatHasRestartedIsConfirmedWithinSeconds()
    {
        Site site;
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.acknowledge(); });
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.servers.start(u"c"_s);
        VirtualTime::pass(2s);
        const auto record = site.service->plans.recordOf({u"a"_s, 3306}).valueOr({}).record.durability;
        QVERIFY(isSameRun(record->replicas.value({u"c"_s, 3306}).startedAt,
                          unixTimeAt(site.servers.state(u"c"_s).started)));
        QCOMPARE(site.state(u"a"_s), kBoth);
    }

    void theMasterIsReplacedWhileAJobRestartsAReplica()
    {
        Settings settings = MemorySite::settings();
        settings.policy.durability.byFilter = {{u"*"_s, DurabilityPolicy::Lossless}};
        settings.rollingRestartDrainSeconds = 0;
        MemoryShop shop(settings);
        for (const QString &host : shop.world.hosts)
            shop.world.servers.with(host, [](MemoryServer &server) { server.configured[u"read_only"_s] = u"ON"_s; });
        VirtualTime::pass(20s);
        bool wasRecorded = false;
        shop.site.hookStarts = [&](const MemorySite::HookRun &run) {
            wasRecorded |=
                shop.service->plans.recordOf({u"a"_s, 3306})->record.durability->replicas.contains({run.host, 3306});
        };
        QVERIFY(shop.roll().ok());
        QVERIFY(shop.service->until([&shop] { return !shop.world.servers.state(u"c"_s).runs; })); // the second one
        shop.world.servers.kill(u"a"_s);
        QVERIFY(!wasRecorded);
        QCOMPARE(shop.endOfJob(), u"aborted"_s);
        QCOMPARE(shop.service->becomes(u"b* c<b"_s), u"b* c<b"_s);
    }

    void aFailoverThatFindsNoOtherCandidateStartsTheIoThreadAgain()
    {
        Site site(DurabilityPolicy::Lossless, u"a b"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b"_s), u"protected b"_s);
        site.servers.with(u"b"_s, [](MemoryServer &b) {
            b.lag = 5s;
            b.link.applierError = u"Duplicate entry"_s;
        });
        QCOMPARE(site.servers.write(u"a"_s), 1);
        site.servers.kill(u"a"_s);
        QVERIFY(site.service->until([&site] { return site.service->recorded().value(0).end != Wall(); }));
        QVERIFY(!site.service->recorded().first().successful);
        QVERIFY(site.servers.state(u"b"_s).link.receiver != MemoryServer::Thread::Stopped);
    }

    void aFailoverWaitsUntilTheOnlyCopyIsApplied()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.set(u"c"_s, &MemoryServer::isCutOff, true);
        site.servers.with(u"b"_s, [](MemoryServer &b) { b.link.applierError = u"Duplicate entry"_s; });
        QCOMPARE(site.servers.write(u"a"_s), 1);
        const GtidSet acknowledged = site.servers.state(u"a"_s).executed;
        site.servers.kill(u"a"_s);
        site.set(u"c"_s, &MemoryServer::isCutOff, false);
        VirtualTime::pass(30s);
        QCOMPARE(site.state(u"a"_s), u"sql-thread-failed"_s);
        QVERIFY2(site.service->described().contains(u"start only its SQL thread"),
                 qPrintable(site.service->described()));
        site.servers.with(u"b"_s, [](MemoryServer &b) {
            b.link.applierError.clear();
            b.startReplication(false, true);
        });
        QCOMPARE(site.service->becomes(u"b* c<b"_s), u"b* c<b"_s);
        QVERIFY(site.servers.state(u"b"_s).executed.contains(acknowledged));
    }

    void aFailoverWaitsForTheReplicaThatMayHaveTheLastCommit()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.set(u"b"_s, &MemoryServer::isCutOff, true);
        QCOMPARE(site.servers.write(u"a"_s), 1);
        site.set(u"c"_s, &MemoryServer::hangs, true);
        site.servers.kill(u"a"_s);
        site.set(u"b"_s, &MemoryServer::isCutOff, false);
        site.start(DurabilityPolicy::Lossless); // a new process knows that too
        VirtualTime::pass(1min);
        QVERIFY(!site.servers.picture().contains(u'*'));
        site.set(u"c"_s, &MemoryServer::hangs, false);
        QCOMPARE(site.service->becomesQuiet().count(u'*'), 1);
        QCOMPARE(site.servers.state(u"b"_s).executed.toString(), site.servers.state(u"a"_s).executed.toString());
    }

    void aReplicaThatHasRestartedProvesNothing()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.servers.kill(u"a"_s);
        site.servers.start(u"c"_s);
        VirtualTime::pass(1min);
        QCOMPARE(site.servers.picture(), u"(b<a) (c<a)"_s);
        QCOMPARE(site.service->recover(u"a"_s), QString());
        QCOMPARE(site.servers.picture().count(u'*'), 1);
    }

    void semiSyncThatIsSwitchedOffByHandIsSwitchedOnAgain()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        QVERIFY(site.service->make(u"disable-semi-sync-master"_s, u"a"_s).contains(u"durability policy"));
        site.servers.with(u"a"_s, [](MemoryServer &server) {
            server.variables = server.configured;
            server.variables[u"read_only"_s] = u"OFF"_s;
        });
        QVERIFY(site.service->until([&] { return site.servers.state(u"a"_s).awaitsReplicas(); }));
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
    }

    void theEndOfThePolicyRestoresTheSettings()
    {
        Site site;
        QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
        site.start(DurabilityPolicy::Unmanaged);
        QCOMPARE(site.becomes(u"a"_s, u"unmanaged"_s), u"unmanaged"_s);
        QVERIFY(site.service->until([&] { return !site.service->plans.recordOf({u"a"_s, 3306})->record.durability; }));
        for (const QString &host : site.world.hosts) {
            MemoryServer server = site.servers.state(host);
            server.variables[u"read_only"_s] = u"ON"_s;
            QVERIFY2(server.variables == server.configured, qPrintable(host));
        }
    }

    /// Baton is killed at one statement after another, and the next process finds what is left.
    void anInterruptedChangeOfMasterEndsProtected_data()
    {
        QTest::addColumn<bool>("isSwitchover");
        QTest::newRow("failover") << false;
        QTest::newRow("switchover") << true;
    }
    void anInterruptedChangeOfMasterEndsProtected()
    {
        QFETCH(bool, isSwitchover);
        for (int statement = 1; statement < 400; statement += everyNth()) {
            Site site;
            QCOMPARE(site.becomes(u"a"_s, kBoth), kBoth);
            QCOMPARE(site.servers.write(u"a"_s, 3), 3);
            site.service->killAt(statement);
            if (isSwitchover)
                (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
            else
                site.servers.kill(u"a"_s);
            QVERIFY(site.service->until([&] { return site.service->isKilled(); }));
            site.start(DurabilityPolicy::Lossless);
            const QString picture = site.service->becomesQuiet();
            const QString master = picture.section(u'*', 0, 0).right(1);
            QVERIFY2(site.service->until([&] { return site.state(master).startsWith(u"protected"); }),
                     qPrintable(u"%1: %2"_s.arg(statement).arg(picture)));
            QCOMPARE(site.servers.state(master).executed.count(), 3);
            QCOMPARE(site.servers.write(master), 1);
            QCOMPARE(site.servers.mostWriters(), 1);
        }
    }
};

BATON_TEST(TstPoliciesInMemory)
#include "tst_policiesinmemory.moc"
