// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "model/assessment/assessment.h"
#include "server/store/tables/serverrecordtable.h"
#include "tests/support/testmain.h"
#include "tests/unit/service/policysite.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What a power failure leaves behind: a backend without its last writes, and replicas that cannot open their relay logs.
class TstLostWrites : public QObject
{
    Q_OBJECT

    struct Site : PolicySite {
        explicit Site(DurabilityPolicy wanted = DurabilityPolicy::Lossless) : PolicySite(wanted), durability(wanted)
        {
            servers.write(u"a"_s, 3);
            VirtualTime::pass(10s);
        }

        /// Kills Baton as `b` becomes writable. Its backend has lost the record of that step, and with `losesMasters` also their records.
        void loseThePromotion(bool isSwitchover, bool losesMasters)
        {
            const StoredRecord oldMaster = *service->plans.recordOf({u"a"_s, 3306});
            std::jthread order([&] {
                if (isSwitchover)
                    (void)service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s);
                else
                    servers.kill(u"a"_s);
            });
            if (!awaitBetweenStatements([this] { return !servers.state(u"b"_s).isOn(u"read_only"_s); }))
                throw std::runtime_error("b is not promoted");
            (void)service->database.write(u"delete from baton_step where kind = 'set-writeable'"_s);
            if (losesMasters)
                (void)changeRecords(service->real.decisionLog, u"test"_s, world.clock.wall(),
                                    {{*service->plans.recordOf({u"a"_s, 3306}), oldMaster.record},
                                     {*service->plans.recordOf({u"b"_s, 3306}), {}}});
            service->kill();
        }

        /// `c` has a stored repair, because it hung during its move and the rollback.
        void failMove()
        {
            std::jthread move([this] { (void)service->make(u"relocate"_s, u"c"_s, u"b"_s); });
            awaitBetweenStatements(
                [this] { return servers.state(u"c"_s).link.receiver == MemoryServer::Thread::Stopped; });
            set(u"c"_s, &MemoryServer::hangs, true);
        }

        void storeRepair(const QString &host, const PendingRepair &repair)
        {
            (void)changeRecords(service->real.decisionLog, u"test"_s, world.clock.wall(),
                                {withRepair(*service->plans.recordOf({host, 3306}), repair)});
        }

        QString pictureAfterAMinute()
        {
            VirtualTime::pass(1min);
            return servers.picture();
        }

        QString problems() const
        {
            QStringList texts;
            for (const Assessment &assessment : service->real.assessments.all()) {
                for (const ClusterProblem &problem : assessment.problems)
                    texts << toSentence(problem.what) << toSentence(problem.action);
            }
            return texts.join(u' ');
        }

        const DurabilityPolicy durability;
    };
    static inline const InstanceKey a{u"a"_s, 3306};

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }
    void init() { setLogLevel(qEnvironmentVariableIsSet("BATON_LIFE") ? LogLevel::Info : LogLevel::Fatal); }
    void cleanup() { setLogLevel(LogLevel::Error); }

    void aPromotionIsFinishedWithoutItsRecord_data()
    {
        QTest::addColumn<bool>("hasPolicy");
        QTest::addColumn<bool>("isSwitchover");
        QTest::addColumn<QString>("more");
        for (const bool isSwitchover : {true, false}) {
            const char *name = isSwitchover ? "switchover" : "failover";
            QTest::addRow("%s, no policy", name) << false << isSwitchover << QString();
            for (const char *more : {"", "masters", "restart"})
                QTest::addRow("%s %s", name, more) << true << isSwitchover << QString::fromLatin1(more);
        }
    }
    void aPromotionIsFinishedWithoutItsRecord()
    {
        QFETCH(bool, hasPolicy);
        QFETCH(bool, isSwitchover);
        QFETCH(QString, more);
        Site site(hasPolicy ? DurabilityPolicy::Lossless : DurabilityPolicy::Unmanaged);
        site.loseThePromotion(isSwitchover, more == u"masters");
        QCOMPARE(site.servers.write(u"b"_s), 1);
        if (more == u"restart") { // only its commit still tells of the promotion
            site.servers.kill(u"b"_s);
            site.servers.start(u"b"_s);
        }
        site.start(site.durability);
        QCOMPARE(site.pictureAfterAMinute(), isSwitchover ? u"a<b b* c<b"_s : u"b* c<b"_s);
        QCOMPARE(site.servers.mostWriters(), 1);
        QCOMPARE(site.servers.write(u"b"_s), 1);
        if (hasPolicy)
            QCOMPARE(site.state(u"b"_s), isSwitchover ? u"protected a c"_s : u"protected c"_s);
    }

    void aServerThatHasTakenOverIsNotPutBelowAnotherMaster()
    {
        Site site;
        site.loseThePromotion(true, false);
        QCOMPARE(site.servers.write(u"b"_s), 1);
        site.servers.with(u"a"_s, [](MemoryServer &server) { server.variables[u"read_only"_s] = u"OFF"_s; });
        site.start(site.durability);
        VirtualTime::pass(1min);
        QVERIFY2(site.servers.state(u"b"_s).link.source != a, qPrintable(site.service->described()));
        QVERIFY(site.service->plans.unfinished()->isEmpty());
    }

    void aStoredRepairDoesNotHideADamagedRelayLog()
    {
        Site site;
        site.failMove();
        site.servers.kill(u"c"_s);
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.link.isDamaged = true, c.hangs = false; });
        site.servers.start(u"c"_s);
        QCOMPARE(site.pictureAfterAMinute(), u"a* b<a c<a"_s);
        QVERIFY(!site.service->plans.recordOf({u"c"_s, 3306})->record.repair);
    }

    void aDetachedReplicaWithADamagedRelayLogIsReattached()
    {
        Site site;
        const InstanceKey detached{u"//a"_s, 3306};
        site.servers.kill(u"c"_s);
        site.servers.with(u"c"_s, [&](MemoryServer &c) { c.link.isDamaged = true, c.link.source = detached; });
        site.storeRepair(u"c"_s,
                         {.since = site.world.clock.wall(),
                          .master = a,
                          .source = a,
                          .interimSources = {detached},
                          .isRollback = true,
                          .startsIoThread = true,
                          .startsSqlThread = true});
        site.servers.start(u"c"_s);
        QCOMPARE(site.pictureAfterAMinute(), u"a* b<a c<a"_s);
    }

    void aRepairThatKeepsFailingIsAProblem()
    {
        Site site(DurabilityPolicy::Unmanaged);
        site.failMove();
        site.servers.kill(u"c"_s);
        site.servers.with(u"c"_s, [](MemoryServer &c) { c.link.isDamaged = true, c.hangs = false; });
        site.servers.start(u"c"_s);
        VirtualTime::pass(1min);
        const QString said = site.problems();
        QVERIFY2(said.contains(u"The repair of c:3306 keeps failing") && said.contains(u"master info structure")
                     && !said.contains(u"Wait."),
                 qPrintable(said));
        QCOMPARE(site.service->make(u"rejoin"_s, u"c"_s), QString());
        QCOMPARE(site.pictureAfterAMinute(), u"a* b<a c<a"_s);
        QVERIFY2(!site.problems().contains(u"repair"), qPrintable(site.problems()));
    }

    /// The fleet then shows it without that source.
    void aNewMasterLosesASourceThatReplicatesFromIt()
    {
        Site site(DurabilityPolicy::Unmanaged);
        std::jthread switchover(
            [&site] { (void)site.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s); });
        QVERIFY(site.awaitBetweenStatements([&site] { return !site.servers.state(u"b"_s).isOn(u"read_only"_s); }));
        site.servers.cutOffBatonAt(1, 90s);
        switchover.join();
        site.servers.with(u"a"_s, [](MemoryServer &old) {
            old.link.source = {u"b"_s, 3306};
            old.startReplication(true, true);
        });
        QVERIFY(site.service->real.marking.disableGlobalRecoveries(u"dba"_s).ok());
        VirtualTime::pass(2min);
        QVERIFY(site.servers.state(u"b"_s).link.exists());
        QVERIFY(site.service->real.marking.enableGlobalRecoveries(u"dba"_s).ok());
        QCOMPARE(site.pictureAfterAMinute(), u"a<b b* c<b"_s);
    }
};

BATON_TEST(TstLostWrites)
#include "tst_lostwrites.moc"
