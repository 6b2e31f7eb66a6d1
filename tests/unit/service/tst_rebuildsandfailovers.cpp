// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "server/store/tables/serverrecordtable.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/memorysite.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// A copy can take hours. The cluster that the server has left must stay protected meanwhile, and get its failover.
class TstRebuildsAndFailovers : public QObject
{
    Q_OBJECT

    struct Site : PolicySite {
        Site(DurabilityPolicy wanted, const QString &hosts) : PolicySite(wanted, hosts)
        {
            settings = MemorySite::settings();
            around.hasProxy = false;
            servers.write(u"a"_s, 3);
            start(wanted);
        }
        ~Site() { service.reset(); }
        Q_DISABLE_COPY_MOVE(Site)

        /// Gives `c` a reason to be rebuilt.
        void spoil(const QString &how)
        {
            if (how == u"errant")
                servers.with(u"c"_s, [](MemoryServer &c) { c.commit(); });
            else if (how == u"reset")
                servers.with(u"c"_s, [](MemoryServer &c) { c.link = {}; });
            else
                (void)service->make(u"detach-replica-master-host"_s, u"c"_s);
            if (how == u"errant") // MariaDB's errant transactions are found by a later probe
                service->until([this] {
                    return !service->watch.fleet()->find({u"c"_s, 3306})->instance.gtidErrant.isEmpty();
                });
        }

        /// Rebuilds `c`, and runs `meanwhile` while its hook works.
        QString rebuild(const QString &donor, const std::function<void()> &meanwhile)
        {
            around.hookStarts = [&](const MemorySite::HookRun &) { meanwhile(); };
            return service->make(u"rebuild"_s, u"c"_s, donor);
        }

        /// The host that takes the next write, or what the service says if none does.
        QString writer(const QString &host)
        {
            return service->until([&] { return servers.write(host) == 1; }) ? host : service->described();
        }

        MemorySite around{world};
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void theMasterIsReplacedDuringACopy_data()
    {
        QTest::addColumn<bool>("hasPolicy");
        QTest::addColumn<QString>("how");
        QTest::addColumn<int>("pause");
        QTest::addColumn<bool>("isDown");
        for (const bool hasPolicy : {true, false}) {
            for (const char *how : {"errant", "reset", "detached"}) {
                for (const int pause : {0, 15}) {
                    for (const bool isDown : {true, false})
                        QTest::addRow("%s, %s %d s before, %s", hasPolicy ? "lossless" : "unmanaged", how, pause,
                                      isDown ? "down" : "running")
                            << hasPolicy << QString::fromLatin1(how) << pause << isDown;
                }
            }
        }
    }
    void theMasterIsReplacedDuringACopy()
    {
        QFETCH(bool, hasPolicy);
        QFETCH(QString, how);
        QFETCH(int, pause);
        QFETCH(bool, isDown);
        Site site(hasPolicy ? DurabilityPolicy::Lossless : DurabilityPolicy::Unmanaged, u"a b c"_s);
        if (hasPolicy)
            QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.spoil(how);
        VirtualTime::pass(std::chrono::seconds(pause));
        QString state;
        QString writer;
        const QString said = site.rebuild(u"b"_s, [&] {
            if (isDown)
                site.servers.kill(u"c"_s);
            state = hasPolicy ? site.becomes(u"a"_s, u"protected b"_s) : QString();
            site.servers.write(u"a"_s);
            site.servers.kill(u"a"_s);
            writer = site.writer(u"b"_s);
        });
        QVERIFY2(!site.around.hookRuns.isEmpty(), qPrintable(said));
        QCOMPARE(state, hasPolicy ? u"protected b"_s : QString());
        QCOMPARE(writer, u"b"_s);
        QVERIFY(site.servers.state(u"b"_s).executed.contains(site.servers.state(u"a"_s).executed));
    }

    void aCopyThatHasFinishedAcknowledgesAgain()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.spoil(u"errant"_s);
        QString state;
        QCOMPARE(site.rebuild(u"b"_s, [&] { state = site.becomes(u"a"_s, u"protected b"_s); }), QString());
        QCOMPARE(state, u"protected b"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
    }

    void aReplicaWhoseCopyIsRefusedIsRecordedBeforeItReconnects()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.spoil(u"errant"_s);
        bool hasLeft = false;
        bool isRecordedAtReturn = false;
        const auto isRecorded = [&site] {
            return site.service->plans.recordOf({u"a"_s, 3306})->record.durability->replicas.contains({u"c"_s, 3306});
        };
        QVERIFY(site.service->database
                    .write(u"create trigger refuse before insert on database_instance_tags "
                           "begin select raise(abort, 'no'); end"_s)
                    .ok());
        std::thread rebuild([&site] { (void)site.rebuild(u"b"_s, [] {}); });
        hasLeft = site.awaitBetweenStatements([&site] { return site.servers.state(u"c"_s).link.source.isDetached(); });
        StoredRecord stored = *site.service->plans.recordOf({u"a"_s, 3306});
        DurabilityRecord without = *stored.record.durability;
        without.replicas.remove({u"c"_s, 3306});
        ++without.revision;
        hasLeft = hasLeft
            && changeRecords(site.service->real.decisionLog, u"node"_s, site.world.clock.wall(),
                             {withDurability(stored, without)})
                   .ok();
        if (site.awaitBetweenStatements([&site] { return !site.servers.state(u"c"_s).link.source.isDetached(); }))
            isRecordedAtReturn = isRecorded();
        rebuild.join();
        QVERIFY(hasLeft);
        QVERIFY(isRecordedAtReturn);
    }

    void thePreviewWarnsIfNoOtherReplicaCanAcknowledge()
    {
        Site site(DurabilityPolicy::Lossless, u"a c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected c"_s), u"protected c"_s);
        site.spoil(u"errant"_s);
        const Result<Plan> plan = site.service->changes.preview({u"rebuild"_s, {u"c"_s, 3306}});
        QVERIFY(plan.ok());
        QVERIFY(plan->warnings.contains(u"until then, Baton does not replace a:3306 if it fails"_s));
        QCOMPARE(changedBy(*plan), (QList<InstanceKey>{{u"c"_s, 3306}}));
        QString writer;
        QCOMPARE(site.rebuild({}, [&] { writer = site.writer(u"a"_s); }), QString());
        QCOMPARE(writer, u"a"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected c"_s), u"protected c"_s);
    }

    /// Another process has started the rebuild, and this one last saw the server as a replica.
    void aServerThatWentDownForItsCopyUnseenHoldsUpNoFailover()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.spoil(u"reset"_s);
        QString writer;
        site.rebuild(u"b"_s, [&] {
            site.servers.with(u"c"_s, [&, link = site.servers.state(u"b"_s).link](MemoryServer &c) { c.link = link; });
            site.service->probeAll();
            site.servers.kill(u"c"_s);
            (void)site.becomes(u"a"_s, u"protected b"_s);
            site.servers.kill(u"a"_s);
            writer = site.writer(u"b"_s);
        });
        QCOMPARE(writer, u"b"_s);
    }

    void aCopyThatItsHookStartsDoesNotAcknowledgeForAReplacedMaster()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        const auto link = site.servers.state(u"b"_s).link;
        site.spoil(u"errant"_s);
        bool isStopped = false;
        site.rebuild(u"b"_s, [&] {
            (void)site.becomes(u"a"_s, u"protected b"_s);
            site.servers.kill(u"a"_s);
            (void)site.writer(u"b"_s);
            site.servers.with(u"c"_s, [&link](MemoryServer &c) { c.link = link; });
            isStopped = site.awaitBetweenStatements(
                [&site] { return site.servers.state(u"c"_s).link.receiver == MemoryServer::Thread::Stopped; });
        });
        QVERIFY(isStopped);
    }

    void aMasterThatHasMissedItsLastProbeIsAskedAgain()
    {
        Site site(DurabilityPolicy::Unmanaged, u"a c"_s);
        site.spoil(u"detached"_s);
        site.servers.kill(u"a"_s);
        QVERIFY(site.service->until([&] {
            return !site.service->watch.fleet()->find({u"a"_s, 3306})->observation.valid();
        }));
        site.servers.start(u"a"_s);
        site.servers.with(u"a"_s, [](MemoryServer &a) {
            a.variables[u"read_only"_s] = a.variables[u"super_read_only"_s] = u"OFF"_s;
        });
        const Result<Plan> plan = site.service->changes.preview({u"rebuild"_s, {u"c"_s, 3306}});
        QCOMPARE(plan.ok() ? QString() : QString(plan.error().message), QString());
    }

    void thePreviewCountsOnlyErrantTransactions()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c"_s);
        site.spoil(u"errant"_s);
        const Result<Plan> plan = site.service->changes.preview({u"rebuild"_s, {u"c"_s, 3306}});
        QVERIFY(plan.ok());
        const bool isMariaDb = site.servers.state(u"c"_s).isMariaDb();
        QCOMPARE(plan->knownLoss, isMariaDb ? 0 : 1);
        QCOMPARE(plan->unknownLoss.value_or(QString()).isEmpty(), !isMariaDb);
    }

    void theOldMasterRejoinsDuringTheCopy()
    {
        Site site(DurabilityPolicy::Lossless, u"a b c"_s);
        QCOMPARE(site.becomes(u"a"_s, u"protected b c"_s), u"protected b c"_s);
        site.spoil(u"errant"_s);
        QString state;
        const QString said = site.rebuild(u"b"_s, [&] {
            (void)site.becomes(u"a"_s, u"protected b"_s);
            site.servers.kill(u"a"_s);
            (void)site.writer(u"b"_s);
            site.servers.start(u"a"_s);
            state = site.becomes(u"b"_s, u"protected a"_s);
        });
        QCOMPARE(state, u"protected a"_s);
        QVERIFY2(said.contains(u"a:3306 was replaced meanwhile"), qPrintable(said));
    }
};

BATON_TEST(TstRebuildsAndFailovers)
#include "tst_rebuildsandfailovers.moc"
