// SPDX-FileCopyrightText: 2026 The Baton authors
// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/support/testmain.h"
#include "tests/unit/service/memoryshop.h"

using namespace baton;
using namespace baton::test;
using namespace Qt::StringLiterals;

/// What the clients of a proxy notice of jobs, switchovers and restarts of Baton, with the whole service.
class TstJobsAndProxies : public QObject
{
    Q_OBJECT

    static inline const InstanceKey kB{u"b"_s, 3306};

    /// Counts the moments at which `a` is read-only while the proxy still sends it traffic.
    class WriteErrors
    {
    public:
        explicit WriteErrors(MemoryShop &shop) : m_servers(shop.world.servers)
        {
            m_servers.observe(this, [this, &shop](const MemoryServer &server) {
                const PublishedMaster entry = shop.published();
                m_count += int(server.key == entry.master && server.isOn(u"read_only"_s) && !entry.isHeld);
            });
        }
        ~WriteErrors() { m_servers.observe(this, {}); }
        Q_DISABLE_COPY_MOVE(WriteErrors)
        int count() const { return m_count; }

    private:
        MemoryFleet &m_servers;
        int m_count = 0;
    };

private Q_SLOTS:
    void initTestCase_data() { addFlavorsOfService(); }

    void aSwitchoverHoldsTheTraffic()
    {
        MemoryShop shop;
        const WriteErrors errors(shop);
        QCOMPARE(shop.service->make(u"graceful-master-takeover-auto"_s, u"a"_s, u"b"_s), QString());
        QCOMPARE(errors.count(), 0);
        QVERIFY(shop.published().master == kB && !shop.published().isHeld);
    }

    void aReplicaThatWasBeingRestartedFollowsTheNewMaster()
    {
        Settings settings = MemorySite::settings();
        settings.policy.rejoinOldMaster = false;
        MemoryShop shop(settings);
        shop.site.hookStarts = [&shop](const MemorySite::HookRun &run) {
            shop.world.servers.kill(run.host);
            shop.world.servers.kill(u"a"_s);
            VirtualTime::pass(10s);
        };
        VERIFY_OK(shop.roll());
        QCOMPARE(shop.service->becomes(u"b<c c*"_s), u"b<c c*"_s);
        QVERIFY(shop.service->until([&shop] { return shop.service->watch.fleet()->find(kB)->marks.tags.isEmpty(); }));
    }

    /// The new process knows of no proxy until it has probed and published the master.
    void aSwitchoverThatIsDueAtStartupHoldsTheTraffic()
    {
        MemoryShop shop;
        const Wall at = std::chrono::floor<std::chrono::seconds>(shop.world.clock.wall()) + 5s;
        VERIFY_OK(
            shop.jobs().submit({.kind = JobKind::Switchover, .cluster = u"shop"_s, .destination = kB, .at = at}, {}));
        const WriteErrors errors(shop);
        shop.restartBaton(10s);
        QCOMPARE(shop.endOfJob(), u"done"_s);
        QCOMPARE(errors.count(), 0);
    }

    void aReaderIsRestartedOnlyAfterItsDrainTime()
    {
        Settings settings = MemorySite::settings();
        settings.rollingRestartDrainSeconds = 7;
        MemoryShop shop(settings);
        QHash<QString, Mono> removed;
        shop.site.onPublished = [&, before = shop.published().readers](const PublishedMaster &entry) mutable {
            for (const InstanceKey &reader : std::exchange(before, entry.readers))
                removed.insert(reader.host, entry.readers.contains(reader) ? Mono::max() : shop.world.clock.now());
        };
        QStringList drained;
        shop.site.hookStarts = [&](const MemorySite::HookRun &run) {
            if (removed.value(run.host, kNever) <= shop.world.clock.now() - 7s)
                drained << run.host;
        };
        VERIFY_OK(shop.roll());
        QCOMPARE(shop.endOfJob(), u"done"_s);
        QCOMPARE(drained, (QStringList{u"b"_s, u"c"_s, u"a"_s}));
    }

    void aReaderThatTheProxyStillHasIsNotRestarted()
    {
        MemoryShop shop;
        shop.site.isProxyDown = true;
        VERIFY_OK(shop.roll());
        QCOMPARE(shop.endOfJob(), u"paused"_s);
        QVERIFY(shop.jobs().find(1)->status.contains(u"still has it as a reader"));
        QCOMPARE(shop.site.hookRuns.size(), 0);
    }

    /// Its threads run, and it shows no lag.
    void theJobWaitsForARestartedReplicaThatReceivesNothing()
    {
        MemoryShop shop;
        shop.site.hookEnds = [&shop](const MemorySite::HookRun &run) {
            shop.world.servers.with(run.host, [](MemoryServer &server) { server.isCutOff = true; });
            shop.world.servers.write(u"a"_s);
            return 0;
        };
        VERIFY_OK(shop.roll());
        QCOMPARE(shop.endOfJob(), u"paused"_s);
        QCOMPARE(shop.site.hookRuns.size(), 1);
    }

    void theJobEndsOnlyItsOwnDowntimes()
    {
        MemoryShop shop;
        shop.site.hookStarts = [&shop](const MemorySite::HookRun &run) {
            if (run.host == u"a")
                VERIFY_OK(shop.marking().beginDowntime(u"dba"_s, {run.host, 3306}, u"anna"_s, u"new disk"_s, 1h));
        };
        VERIFY_OK(shop.roll());
        QCOMPARE(shop.endOfJob(), u"done"_s);
        VirtualTime::pass(3s);
        QCOMPARE(readersText(shop.published().readers), u"b:3306"_s);
    }

    void aRestartOfBatonDoesNotBringAReaderBackEarly()
    {
        MemoryShop shop;
        shop.world.servers.kill(u"b"_s);
        QVERIFY(shop.service->until([&] { return !shop.published().readers.contains(kB); }));
        shop.world.servers.start(u"b"_s);
        shop.restartBaton();
        VirtualTime::pass(5s);
        QCOMPARE(readersText(shop.published().readers), u"c:3306"_s);
        VirtualTime::pass(15s);
        QCOMPARE(readersText(shop.published().readers), u"b:3306,c:3306"_s);
    }
};

BATON_TEST(TstJobsAndProxies)
#include "tst_jobsandproxies.moc"
